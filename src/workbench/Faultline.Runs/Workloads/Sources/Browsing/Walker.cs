using Faultline.Programs;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Entering;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.Workloads.Sources.Browsing;

/// <summary>Uses the front end of a site as a new user would: it gets in, tries controls, and sends forms.</summary>
internal sealed class Walker : IDisposable
{
    /// <summary>The counted work of the browser, which takes about three minutes of a CPU.</summary>
    private const long MaxWork = 35 * ProgramWork.PerSecond;

    private const int MaxSteps = 600, MaxStepsWithoutGain = 120, MaxBrowsers = 3, MaxUndos = 8, WritesBetweenSaves = 5;

    private const int MaxLogins = 12;

    /// <summary>A dialog that has come up so often is left by a load.</summary>
    private const int MaxExits = 25;

    /// <summary>A page with more controls is a part of the application, even if it asks for a password.</summary>
    private const int ControlsOfEntry = 25, ControlsOfLogin = 12, ControlsOfMessage = 4;

    /// <summary>The share of the time for generating after which the replay needs the rest.</summary>
    private const double End = 0.7;

    private readonly Site _site;
    private readonly Gateway _gateway;
    private readonly KeyRing _keys;
    private readonly Chooser _chooser;
    private readonly Lifeline _lifeline;
    private readonly Tab _tab;
    private readonly FormFiller _forms;
    private readonly Tally _exits = new();
    private readonly HashSet<string> _writes = [];

    /// <summary>The operations that were blocked since the last write, each with its page.</summary>
    private readonly OrderedDictionary<string, string> _blocked = [];

    private BrowserState _state = new("", [], null);
    private Cause? _lastWrite;
    private int _lastGain, _savedWrites, _undos, _logins, _writesAtLoad = -1;
    private long _earlierWork;
    private bool _hasEntered, _isOver;

    /// <param name="site">The site.</param>
    /// <param name="gateway">Serves and records the requests.</param>
    /// <param name="keys">The accounts.</param>
    public Walker(Site site, Gateway gateway, KeyRing keys)
    {
        (_site, _gateway, _keys) = (site, gateway, keys);
        _chooser = new Chooser(gateway.Origin);
        _lifeline = new Lifeline(gateway);
        _tab = new Tab(gateway, _chooser, _lifeline);
        _forms = new FormFiller(_tab, gateway, _chooser);
    }

    /// <inheritdoc cref="Tab.Actions"/>
    public IReadOnlyList<string> Actions => _tab.Actions;

    /// <inheritdoc cref="Tab.Troubles"/>
    public IReadOnlyList<string> Troubles => _tab.Troubles;

    public PageView View => _tab.View;

    public IEnumerable<string> Places => _chooser.Places;

    /// <summary>Gets whether a form with a password has let it in.</summary>
    public bool HasLoggedIn => _hasEntered && (_lifeline.HasSession || HasWritten);

    /// <summary>Gets whether it has met a form with a password, and has not got past it.</summary>
    public bool IsLockedOut => _chooser.SeeksAccount;

    public bool HasWritten => _writes.Count > 0;

    /// <summary>Gets the expressions for the values that it has taken from mails.</summary>
    public OrderedDictionary<string, string> Mailed { get; } = [];

    private long Work => _earlierWork + (_tab.Browser?.Work ?? 0);

    private int Steps => Actions.Count;

    private bool GoesOn => !_isOver && Steps < MaxSteps && Steps - _lastGain < MaxStepsWithoutGain && Work < MaxWork
        && !_site.Explorer.IsPast(End);

    /// <summary>Walks from a page until nothing is left, or its budget is spent.</summary>
    public void Run(BrowserFile file, BrowserState start)
    {
        _state = start;
        _lifeline.Save(step: 0, start);
        for (var browsers = 0; browsers < MaxBrowsers && GoesOn; browsers++)
        {
            try
            {
                var first = _gateway.Requests.Count;
                _tab.Browser = Browser.Start(file, _gateway, _site.Explorer.Branches.Options.Cancellation);
                _tab.Browser.Restore(_state);
                _tab.Look(first);
                while (GoesOn) TakeStep();
            }
            catch (Exception error) when (error is BrowserException or ProgramException)
            {
                Abandon(error switch
                {
                    BrowserException => error.Message,
                    ProgramException { IsPastLimit: true } => "needs too much memory or too many processes",
                    _ => $"cannot be simulated ({Page.Excerpt(error.Message, longest: 160)})",
                });
            }
        }
    }

    /// <summary>Gets a picture of the page at which it could not go on; null if there is none.</summary>
    public string? TakePicture()
    {
        if (_tab.Browser is not { } browser) return null;
        try
        {
            if (IsLockedOut && View.Url != _state.Url) browser.Load(_state.Url);
            browser.Look();
            return browser.TakePicture();
        }
        catch (Exception error) when (error is BrowserException or ProgramException)
        {
            return null;
        }
    }

    public void Dispose() => _tab.Browser?.Dispose();

    private void Abandon(string trouble)
    {
        var place = View.Url is "" ? PageView.PlaceOf(_state.Url) : View.Place;
        _tab.Note($"the browser {trouble}" + (_tab.Browser is null ? "" : $" at `{Printable.Line(place)}`"));
        _earlierWork = Work;
        _tab.Browser?.Dispose();
        _tab.Browser = null;
        _gateway.ForgetPage();

        // Without a step to avoid, the same would happen again.
        _isOver = _tab.LastControl is null;
        _chooser.Ban(_tab.LastControl);
        _tab.LastControl = null;
    }

    private void TakeStep()
    {
        var first = _gateway.Requests.Count;
        if (TryEnter()) return;
        if (_forms.DueField() is { } field) _forms.Try(field, _hasEntered || HasWritten ? null : _keys.Likeliest);
        else if (_chooser.NextControl() is { } control) _tab.Click(control);
        else if (!TryLeaveDialog()) GoElsewhere();
        Review(first);
    }

    private bool TryLeaveDialog()
    {
        if (!View.IsInDialog) return false;
        var dialog = View.Controls[0].Dialog;
        var exits = View.Controls.Where(static control => control.IsClickable && ControlNames.Leaves(control.Name));
        if (exits.LastOrDefault() is { } exit) _tab.Click(exit);
        if (IsStillOpen()) _tab.Act("press Escape", static browser => browser.PressEscape());
        return !IsStillOpen() && _exits.Add($"{View.Place} {dialog}") <= MaxExits;

        bool IsStillOpen() => View.IsInDialog && View.Controls[0].Dialog == dialog;
    }

    private void GoElsewhere()
    {
        var url = _chooser.NextPage();

        // Some pages show a new object only after a load.
        if (url is null && _writesAtLoad < _writes.Count) (url, _writesAtLoad) = (_state.Url, _writes.Count);
        _isOver = url is null;
        if (url is null) return;

        var before = View;
        if (before.CanRouteTo(url))
            _tab.Act($"go to {PageView.PlaceOf(url)}", browser => browser.Route(url));
        var hasRouted = View.Place != before.Place && View.Controls.Any(control => before.Find(control) is null);
        if (!hasRouted) _tab.Act($"load {PageView.PlaceOf(url)}", browser => browser.Load(url));
    }

    /// <summary>Gets whether a form with a password logs in or signs up. A user's settings have one too.</summary>
    private bool IsEntry(int fields)
    {
        if (fields <= KeyRing.FieldsOfLogin && View.Controls.Count <= ControlsOfLogin && !View.IsInDialog) return true;
        var isInside = HasWritten && !IsLockedOut && View.Controls.Count > ControlsOfEntry;
        return !_lifeline.HasSession && !isInside;
    }

    /// <summary>Tries the next account, if the page asks for one.</summary>
    private bool TryEnter()
    {
        var password = _forms.Password ?? BeginLoginAgain();
        if (password is null || View.FieldsOf(password) is var fields && !IsEntry(fields.Count)) return false;
        if (_lifeline.HasSession) _chooser.Ban(_tab.LastControl);
        else _chooser.SeeksAccount = true;
        fields.ForEach(_forms.Exclude);
        var (place, first) = (View.Place, _gateway.Requests.Count);
        var form = $"{place} {(fields.Count == 1 ? "" : password.Key)} {fields.Count}";
        if (_keys.Next(form, fields.Count) is not { } account) return false;

        _lifeline.Forget();
        if (fields.Count == 1 && _forms.AsksAgainFor(account))
        {
            _tab.Act($"load {PageView.PlaceOf(_state.Url)}", browser => browser.Load(_state.Url));
            if (_forms.SendName(account) is not { } next) return true;
            password = next;
        }

        _forms.Enter(password, account);
        var writes = _gateway.WritesSince(first);
        if (View.Place == place) DismissMessage();
        var isGone = View.Place != place || View.Find(password) is null;
        var hasSignedUp = fields.Count > KeyRing.FieldsOfLogin && writes.Exists(static write => write.HasWorked);
        if (isGone || hasSignedUp)
        {
            GoOnAs(account, form);
            return true;
        }

        // Failed logins may lock an account, or count against the address.
        if (writes.Count > 0 && !HasWritten && _keys.Accepted is null) _lifeline.ReturnBefore(Steps);
        _gateway.Requests.RemoveAll(writes.Contains);
        return true;
    }

    /// <summary>A page that keeps its session only in memory asks for the name after each load.</summary>
    /// <returns>The field for the password; null if the page asks for no name.</returns>
    private Control? BeginLoginAgain() =>
        _keys.Accepted is { } account && _forms.ShowsFirstStep && _logins++ < MaxLogins
            ? _forms.SendName(account)
            : null;

    /// <summary>A message about a wrong password may cover the form, which then only seems to be gone.</summary>
    private void DismissMessage()
    {
        if (_lifeline.HasSession || View.Controls.Count > ControlsOfMessage) return;
        if (View.Controls.Any(static control => control.IsField)) return;
        var exit = View.Controls.FirstOrDefault(static control => control is { IsClickable: true, Name: var name }
            && (ControlNames.Leaves(name) || ControlNames.Commits(name)));
        if (exit is not null) _tab.Click(exit);
    }

    private void GoOnAs(Account account, string form)
    {
        _keys.Accept(account);
        FollowMail(account);
        if (View.Controls.Any(static control => control.IsPassword)) return;
        _keys.Reuse(form);
        if (!_hasEntered) (_lastGain, _hasEntered) = (Steps, true);
        _chooser.SeeksAccount = false;
        _chooser.Restart();
        _chooser.See(View);
        Save();
    }

    private void FollowMail(Account account)
    {
        if (_lifeline.HasSession || Mailed.Count > 0 || !MailLinks.CanArrive(_site)) return;
        var session = _gateway.Branch.Session;
        session.WaitFor(() => MailText.LatestTo(account.Email, session.Mails) is not null, MailLinks.UsualDelay);
        if (MailText.LatestTo(account.Email, session.Mails) is not { } mail || !mail.Links.Any()) return;
        foreach (var (index, token) in mail.Tokens.Index())
        {
            var expression = FormattableString.Invariant($"{Expressions.Mail}{account.Email} token {index + 1}");
            Mailed.TryAdd(token, Expressions.Of(expression));
        }

        var link = mail.Links.First();
        var url = _gateway.Origin + link[Routes.OriginOf(link).Length..];
        _tab.Act("follow the link in a mail", browser => browser.Load(url));
    }

    /// <summary>Counts the new writes since a request, and undoes them if they have done harm.</summary>
    private void Review(int first)
    {
        var writes = _gateway.WritesSince(first);
        if (writes.Count == 0) return;
        var worked = writes.FindAll(static write => write.HasWorked);
        var isOlder = worked.Exists(static write => !SampleValues.IsOwn(write.Step.Url + write.Step.Body));
        var cause = new Cause(Steps, _tab.LastControl, first, isOlder);
        if (worked.Exists(RemovesFromAccount) || !_lifeline.IsIntact(_tab.Browser!))
        {
            Undo(cause);
            return;
        }

        worked.RemoveAll(_gateway.Effects.IsIdle);
        if (worked.Count == 0)
        {
            foreach (var write in writes.Where(IsBlocked)) _blocked[write.Step.Key] = View.Place;
            if (_blocked.Count > 1 && _lastWrite is not null) Undo(_lastWrite);
            return;
        }

        _blocked.Clear();
        _lastWrite = cause;
        var known = _writes.Count;
        _writes.UnionWith(worked.Select(static write => SharedRoutes.KeyOf(write.Step)));
        if (_writes.Count == known) return;
        _lastGain = Steps;
        _chooser.NoteGain(_tab.LastControl);
        if (_writes.Count >= _savedWrites + WritesBetweenSaves) Save();
    }

    /// <summary>A user may lack rights from the start, so a denial counts only after a change of older data.</summary>
    private bool IsBlocked(PageRequest write) =>
        write.Reply.Status is 423 or 503 || (write.IsDenied && _lastWrite is { IsOfOlderData: true });

    /// <summary>Gets whether a write deletes the walk's own user, or something of it, such as its rights.</summary>
    private bool RemovesFromAccount(PageRequest write) => write.Step.IsDeletion && _keys.Accepted is { } account
        && Routes.SegmentsOf(write.Url) is [.., var last]
        && Uri.UnescapeDataString(last) == _gateway.Branch.Client.Fill(account.User);

    private void Save()
    {
        _savedWrites = _writes.Count;
        _state = _tab.Browser!.Save(View.Url);
        _lifeline.Save(Steps, _state);
    }

    private void Undo(Cause harm)
    {
        _chooser.Ban(harm.Control);
        var requests = _gateway.Requests;
        if (harm.FirstRequest < requests.Count)
            requests.RemoveRange(harm.FirstRequest, requests.Count - harm.FirstRequest);
        foreach (var place in _blocked.Values)
        {
            _chooser.Forget(place);
            _forms.Forget(place);
        }

        _blocked.Clear();
        _lastWrite = null;
        if (++_undos > MaxUndos || _lifeline.ReturnBefore(harm.Step) is not { } state)
        {
            _tab.Note($"a step at {_tab.Quoted} has locked the walk out, and could not be undone");
            _isOver = true;
            return;
        }

        _state = state;
        _tab.Act("undo a step that did harm", browser => browser.Restore(state));
    }

    /// <summary>A step that has written. Its data is older if the walk has not made it up.</summary>
    private sealed record Cause(int Step, Control? Control, int FirstRequest, bool IsOfOlderData);
}
