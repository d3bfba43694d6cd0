using Faultline.Workbench.Conventions;

namespace Faultline.Workbench.Workloads.Sources.Browsing;

/// <summary>Chooses what a walk does next. It prefers what it has not tried, and what promises a write.</summary>
/// <param name="origin">The site. Links to others are never followed.</param>
internal sealed class Chooser(string origin)
{
    private const int Never = -1_000, Tried = -40, MaxDepth = 2;

    /// <summary>So many controls of one list without a write show that the rest has none either.</summary>
    private const int LargeFamily = 10;

    /// <summary>After so many steps on one page without a new write, other pages become more attractive.</summary>
    private const int Boredom = 8;

    private const int CostOfLeaving = 8;

    private readonly OrderedDictionary<string, KnownPage> _pages = [];
    private readonly Tally _tries = new(), _anywhere = new(), _families = new();
    private readonly HashSet<string> _banned = [];

    /// <summary>The controls that each one has brought up, as a menu or a dialog does.</summary>
    private readonly Dictionary<string, List<Control>> _revealed = [];

    private PageView _view = new("", []), _before = new("", []);
    private Control? _clicked;
    private string _previousPlace = "";
    private int _sinceGain, _unsaved;

    /// <summary>Gets the places at which the walk has been.</summary>
    public IEnumerable<string> Places =>
        _pages.Where(static page => page.Value.Visits > 0).Select(static page => page.Key);

    /// <summary>Gets or sets whether the walk still looks for a way to an account.</summary>
    public bool SeeksAccount { get; set; }

    private bool HasMoved => _view.Place != _before.Place;

    /// <summary>Takes what the page offers after an action.</summary>
    public void See(PageView view)
    {
        (_before, _view) = (_view, view);
        var page = PageAt(view.Url);
        if (HasMoved) (_previousPlace, _sinceGain, _unsaved, page.Visits) = (_before.Place, 0, 0, page.Visits + 1);
        (page.Url, page.MayHaveChanged) = (view.Url, false);
        if (!view.IsInDialog) page.Controls = view.Controls;
        if (_clicked is not null && !HasMoved && view.Controls.Any(IsFresh))
            _revealed[view.SpotOf(_clicked)] = [.. view.Controls.Where(IsFresh)];
        _clicked = null;
        foreach (var link in view.Controls.Where(control => control.Link is not "" && IsAllowed(control)))
            PageAt(link.Link).Promise = Math.Max(PageAt(link.Link).Promise ?? Tried, ScoreOfLink(link));
    }

    /// <summary>Gets whether a control has come with the last action.</summary>
    public bool IsFresh(Control control) => _before.Find(control) is null;

    public void NoteClick(Control control)
    {
        _clicked = control;
        _sinceGain++;
        if (ControlNames.Commits(control.Name)) _unsaved = 0;
        else if (control.Role is ControlRole.Toggle or ControlRole.Item) _unsaved++;
        _tries.Add(_view.SpotOf(control));
        _anywhere.Add(control.Key);
        _families.Add(_view.Place + control.Family);
        if (control.Link is not "") PageAt(control.Link).Tries++;
    }

    /// <summary>A new write has worked. The page before this one may list its object now.</summary>
    public void NoteGain(Control? cause)
    {
        _sinceGain = 0;
        if (cause is not null) _families.Remove(_view.Place + cause.Family);
        foreach (var place in (string[])[_previousPlace, _before.Place])
            if (place != _view.Place && _pages.TryGetValue(place, out var page))
                page.MayHaveChanged = true;
    }

    public void Ban(Control? control)
    {
        if (control is not null) _banned.Add(control.Key);
    }

    /// <summary>Forgets the tries on a page whose writes were blocked.</summary>
    public void Forget(string place)
    {
        _tries.RemoveBeginning(place + " ");
        if (!_pages.TryGetValue(place, out var page)) return;
        foreach (var control in page.Controls) _anywhere.Remove(control.Key);
        (page.MayHaveChanged, page.Tries) = (true, 0);
    }

    /// <summary>Forgets the tries before a login, since the same pages now offer more.</summary>
    public void Restart()
    {
        _anywhere.Clear();
        foreach (var page in _pages.Values) (page.Controls, page.Promise, page.Tries) = ([], null, 0);
        foreach (var place in _pages.Keys.Where(place => _pages[place].Visits == 0).ToList()) _pages.Remove(place);
    }

    /// <summary>Gets the control to click; null if another page promises more, or nothing is left.</summary>
    public Control? NextControl()
    {
        var best = _view.Controls.Where(static control => control.IsClickable).MaxBy(ScoreNow);
        if (best is null || ScoreNow(best) <= 0) return null;
        var elsewhere = _view.IsInDialog ? 1 : BestPage()?.Value ?? 0;
        var boredom = best.Link is "" ? Math.Max(0, _sinceGain - Boredom) : 0;
        return elsewhere <= 0 || ScoreNow(best) - boredom > elsewhere - CostOfLeaving ? best : null;
    }

    /// <summary>Gets the URL of the page that promises most; null if nothing is left.</summary>
    public string? NextPage()
    {
        if (BestPage() is not { Value: > 0, Page: var page }) return null;
        page.Tries++;
        page.MayHaveChanged = false;
        return page.Url;
    }

    private KnownPage PageAt(string url)
    {
        var place = PageView.PlaceOf(url);
        return _pages.GetValueOrDefault(place) ?? (_pages[place] = new KnownPage { Url = url });
    }

    private (KnownPage Page, int Value)? BestPage()
    {
        var others = _pages.Where(page => page.Key != _view.Place && IsOfSite(page.Value.Url))
            .Select(page => (page.Value, ValueOf(page.Key, page.Value))).ToList();
        return others.Count == 0 ? null : others.MaxBy(static other => other.Item2);
    }

    private int ValueOf(string place, KnownPage page)
    {
        if (page.Visits == 0) return page.Tries > 0 ? Tried : page.Promise ?? Tried;
        var best = page.Controls.Where(static control => control is { IsClickable: true, Link: "" })
            .Select(control => Score(place, control, depth: 0)).Append(page.MayHaveChanged ? 24 : Tried).Max();
        return best - (3 * page.Tries);
    }

    private bool IsAllowed(Control control) =>
        !_banned.Contains(control.Key) && !ControlNames.IsAvoided($"{control.Name} {control.Link}")
        && (control.Link is "" || (IsOfSite(control.Link) && !PathNames.IsStatic(control.Link)));

    private bool IsOfSite(string url) => url.StartsWith(origin + "/", StringComparison.Ordinal);

    private int ScoreOfLink(Control link) =>
        (_view.IsPlain ? 4 : 18) + ScoreOfName(link) + (SampleValues.IsOwn(link.Link) && !_view.IsPlain ? 6 : 0);

    private int ScoreOfName(Control control)
    {
        var name = control.Name;
        if (SeeksAccount && ControlNames.LeadsIn(name)) return 30;
        if (ControlNames.Leaves(name) || ControlNames.OnlyShows(name)) return -14;
        if (SampleValues.IsOwn(name)) return 8;
        return (ControlNames.Opens(name) ? 14 : 0) + (control.IsPrimary ? 6 : 0) + (ControlNames.Removes(name) ? 3 : 0);
    }

    /// <summary>Gets what a control promises, whatever has just happened.</summary>
    private int Score(string place, Control control, int depth)
    {
        if (!IsAllowed(control)) return Never;
        if (control.Link is not "")
        {
            var target = _pages.GetValueOrDefault(PageView.PlaceOf(control.Link));
            return target is { Visits: 0, Tries: 0 } ? ScoreOfLink(control) : Tried;
        }

        var spot = control.SpotAt(place);
        if (_tries[spot] is > 0 and var tries)
        {
            // A menu is worth as much as the best of its items.
            var inner = depth < MaxDepth ? _revealed.GetValueOrDefault(spot) ?? [] : [];
            var untried = inner.Where(static one => one is { IsClickable: true, Link: "" });
            return untried.Select(one => Score(place, one, depth + 1)).Append(Tried).Max() - (3 * tries);
        }

        var ofRole = control.Role switch
        {
            ControlRole.Button or ControlRole.Item or ControlRole.Tab => 12,
            ControlRole.Toggle => 10,
            ControlRole.Pointer => 8,
            _ => 4,
        };
        var relatives = _families[place + control.Family];
        var ofFamily = relatives < LargeFamily ? Math.Min(3 * relatives, ofRole - 1) : ofRole;

        // "Edit" means something else on each page, but "Invite people" does not.
        var ofRepeat = control.Section is "" && !control.Name.Contains(' ') ? 5 : 20;
        return ofRole + ScoreOfName(control) - (ofRepeat * _anywhere[control.Key]) - ofFamily;
    }

    private int ScoreNow(Control control)
    {
        var score = Score(_view.Place, control, depth: 0);
        if (score == Never) return score;
        if (control.Link is not "") return control.Dialog is "" ? score : score - 10;
        var (name, isFresh) = (control.Name, IsFresh(control) && !HasMoved);
        if (ControlNames.Leaves(name)) return score;

        // A page may come to the same question or the same button several times.
        var tries = _tries[_view.SpotOf(control)];
        var confirmsRemoval = control.Dialog is not "" && ControlNames.Removes(name);
        var confirms = control.Role == ControlRole.Button
            && (control.IsPrimary || ControlNames.MaySubmit(name) || confirmsRemoval);
        var isDue = (isFresh && confirms) || (!HasMoved && _before.Find(control) is { IsDisabled: true })
            || (_unsaved > 1 && ControlNames.Commits(name));
        if (control is { IsPrimary: true, Dialog: not "" } && tries == 0) score += 15;
        if (isDue && tries < 3) return Math.Max(score, 0) + 45 - (20 * tries);
        return score + (isFresh ? 10 : 0);
    }

    private sealed class KnownPage
    {
        public required string Url { get; set; }

        public IReadOnlyList<Control> Controls { get; set; } = [];

        /// <summary>Gets or sets the score of the first link to it; null for none.</summary>
        public int? Promise { get; set; }

        public int Visits { get; set; }

        /// <summary>Gets or sets how often the walk has set out for it. It may have arrived elsewhere.</summary>
        public int Tries { get; set; }

        public bool MayHaveChanged { get; set; }
    }
}
