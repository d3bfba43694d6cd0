using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Entering;

namespace Faultline.Workbench.Workloads.Sources.Browsing;

/// <summary>Fills in the forms of a walk and sends them.</summary>
internal sealed class FormFiller(Tab tab, Gateway gateway, Chooser chooser)
{
    private const int MaxRounds = 3, MaxLists = 3, MaxFills = 2;

    /// <summary>A form with an address or a name, and no more controls may be the first page of a login.</summary>
    private const int ControlsOfSmallForm = 6;

    /// <summary>An editor saves by itself after such a pause.</summary>
    private static readonly TimeSpan TypingPause = TimeSpan.FromSeconds(3.5);

    /// <summary>How often each field was filled in, by its page and its key.</summary>
    private readonly Tally _fills = new();

    /// <summary>The fills without a write, by the field's name. A footer has the same form on each page.</summary>
    private readonly Tally _inVain = new();

    /// <summary>The first page of a login in two steps, with the account that it has got; null for none.</summary>
    private (Control Field, Account Account)? _firstStep;

    /// <summary>Gets the first field for a password on the page; null for none.</summary>
    public Control? Password => View.Controls.FirstOrDefault(static one => one is { IsPassword: true, IsField: true });

    /// <summary>Gets whether the page is the first one of a login in two steps.</summary>
    public bool ShowsFirstStep =>
        _firstStep is var (name, _) && View.Find(name) is { } again && View.FormOf(again).Count <= ControlsOfSmallForm;

    private PageView View => tab.View;

    /// <summary>Gets a field that has not been filled in. One that comes again empty gets a second object.</summary>
    public Control? DueField() => View.Controls.FirstOrDefault(field => field.IsField
        && _inVain[field.Name + field.Hint] < MaxFills
        && _fills[View.SpotOf(field)] < (field.Value is "" && chooser.IsFresh(field) ? MaxFills : 1));

    /// <summary>Keeps a field from becoming due.</summary>
    public void Exclude(Control field) => _fills.Add(View.SpotOf(field), MaxFills);

    /// <summary>Lets the forms of a page be filled in again.</summary>
    public void Forget(string place) => _fills.RemoveBeginning(place + " ");

    /// <summary>Sends the form of a field with invented values.</summary>
    /// <param name="field">The field.</param>
    /// <param name="likeliest">The account for a form that may ask for it before the password; null for none.</param>
    public void Try(Control field, Account? likeliest)
    {
        var (first, steps) = (gateway.Requests.Count, tab.Actions.Count);
        var mayAskForAccount = FormChoices.NamesAccount(field) && View.FormOf(field).Count <= ControlsOfSmallForm;
        var account = mayAskForAccount ? likeliest : null;
        Send(field, account, isEntry: false);
        if (account is not null && Password is not null) _firstStep = (field, account);
        if (tab.Actions.Count > steps && gateway.ChangesSince(first).Count == 0) _inVain.Add(field.Name + field.Hint);
    }

    /// <summary>Gets whether a login in two steps has got the name of another account, and must begin again.</summary>
    public bool AsksAgainFor(Account account) => _firstStep is var (_, named) && named.User != account.User;

    /// <summary>Sends the first page of such a login.</summary>
    /// <returns>The field for the password; null if none comes.</returns>
    public Control? SendName(Account account)
    {
        var field = _firstStep!.Value.Field;
        _firstStep = (field, account);
        Send(field, account, isEntry: true);
        return Password;
    }

    /// <summary>Sends a form that logs in or signs up.</summary>
    public void Enter(Control password, Account account) => Send(password, account, isEntry: true);

    /// <summary>If the first try does nothing, the second has all fields, and the third another button.</summary>
    private void Send(Control field, Account? account, bool isEntry)
    {
        var start = View;
        foreach (var member in start.FieldsOf(field).DistinctBy(static member => member.Key))
            _fills.Add(start.SpotOf(member));

        string? format = null;
        var clicked = new List<string>();
        for (var round = 0; round < MaxRounds; round++)
        {
            var hasLeft = View.Place != start.Place && field.Dialog is "";
            if (hasLeft || View.Find(field) is not { } present) return;

            var first = gateway.Requests.Count;
            var mayType = round < (isEntry ? 1 : 2);
            var hasTyped = mayType && Fill(present, account, wantsAll: isEntry || round > 0, format);
            if (mayType && round > 0) hasTyped |= ChooseAll(field);
            if (round == 0 && !hasTyped) return;
            if (hasTyped) clicked.Clear();
            var submit = FormChoices.SubmitsOf(field, start, View).FirstOrDefault(one => !clicked.Contains(one.Key));
            Submit(present, submit);
            clicked.Add(submit?.Key ?? "");

            var writes = gateway.WritesSince(first);
            var wantsRetry = isEntry ? MayRetryEntry(first) : MayRetry(gateway.ChangesSince(first), round);
            if (!wantsRetry) return;

            // A lone field without a button needs no second try.
            var wasIdle = submit is null && writes.Count == 0;
            if (wasIdle && !View.FormOf(field).Exists(IsOpen)) return;
            format = writes.Select(static write => ErrorWords.FormatIn(Page.Describe(write.Reply))).LastOrDefault();
        }
    }

    /// <summary>An account that the server has seen is not typed again.</summary>
    private bool MayRetryEntry(int firstRequest) =>
        !gateway.Requests.Skip(firstRequest).Any(static request => request.IsWrite || request.IsDenied);

    /// <summary>Only the first refusal may be for lack of a field.</summary>
    private static bool MayRetry(List<PageRequest> writes, int round)
    {
        if (writes.Count == 0) return true;
        return round == 0 && writes.TrueForAll(static write => !write.HasWorked && !write.Reply.IsFailure);
    }

    private static bool IsOpen(Control control) => control.Value is "" && (control.IsField || IsList(control));

    private static bool IsList(Control control) =>
        control is { Role: ControlRole.Chooser, IsDisabled: false } && !ControlNames.IsAvoided(control.Name);

    private void Submit(Control field, Control? button)
    {
        if (button is not null) tab.Click(button);
        else if (field.Type is "" or "textarea") tab.Act("pause", static browser => browser.Wait(TypingPause));
        else tab.Act("press Enter", browser => browser.PressEnter(View.Find(field) ?? field));
    }

    /// <returns>Whether it has typed anything.</returns>
    private bool Fill(Control field, Account? account, bool wantsAll, string? format)
    {
        var form = View.FormOf(field);
        var wanted = FormChoices.FieldsToFill(form, wantsAll);
        var fields = form.FindAll(one => wanted.Contains(one) || (one.IsField && OfAccount(one) is not null));
        var selects = form.FindAll(static one => one is { Role: ControlRole.Select, IsDisabled: false, Value: "" });
        var boxes = form.FindAll(static one => one is { Role: ControlRole.Toggle, IsChecked: false, IsDisabled: false }
            && (one.IsRequired || ControlNames.IsConsent(one.Name)));
        if (fields.Count == 0 && (!wantsAll || selects.Count + boxes.Count == 0)) return false;

        tab.Act($"fill in {string.Join(", ", fields.Select(static one => one.Name))}", browser =>
        {
            selects.ForEach(browser.Choose);
            boxes.ForEach(browser.Click);
            foreach (var one in fields)
            {
                var value = OfAccount(one) is { } given ? gateway.Branch.Client.Fill(given) : Invent(one, format);
                if (one.Role == ControlRole.File) browser.Upload(one, value);
                else browser.Type(one, value);
            }
        });
        return fields.Count > 0;

        string? OfAccount(Control one) => account is null ? null : FormChoices.ValueOf(one, form, account);
    }

    private string Invent(Control field, string? format)
    {
        var isRefused = field is { IsInvalid: true, Value: not "" };
        return FormChoices.Invent(field, gateway.Values, format ?? (isRefused ? "letters" : null));
    }

    /// <summary>Takes the first choice in each empty list that the page draws itself.</summary>
    /// <returns>Whether the form has such a list.</returns>
    private bool ChooseAll(Control field)
    {
        var lists = View.FormOf(field).Where(IsList).OrderBy(static list => list.Value is not "").ToList();
        foreach (var list in lists.Take(MaxLists))
        {
            if (View.Find(list) is not { } present) continue;
            tab.Click(present);
            var choices = View.Controls.Where(one => one.IsClickable && chooser.IsFresh(one));
            var choice = choices.OrderBy(static one => one.Role != ControlRole.Item).FirstOrDefault();
            if (choice is not null) tab.Click(choice);
        }

        return lists.Count > 0;
    }
}
