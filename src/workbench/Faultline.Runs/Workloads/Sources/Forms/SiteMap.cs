using AngleSharp.Dom;
using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.Workloads.Sources.Forms;

/// <summary>A page that a crawl has read.</summary>
/// <param name="Step">The step that reads it.</param>
/// <param name="Reply">Its response.</param>
/// <param name="Parent">The page from which its URL takes a value; null if it takes none.</param>
internal sealed record SitePage(Step Step, Reply Reply, SitePage? Parent)
{
    /// <summary>Gets the target of a link. One with a random id is read from the page in each run.</summary>
    public string Refer(string target, Page html, IElement element, string attribute)
    {
        if (!ValueShapes.HasRandomPart(target)) return target;
        var link = element.GetAttribute(attribute) ?? "";
        if (link is "") return Step.Url[Routes.OriginOf(Step.Url).Length..];
        var isWhole = link.EndsWith(target, StringComparison.Ordinal);
        return isWhole ? Expressions.OfBody(Step.Name, $"{html.PathOf(element)}/@{attribute}") : target;
    }
}

/// <summary>Follows the links of a site, and reads one page of each route. So a calendar has an end.</summary>
internal sealed class SiteMap(Site site)
{
    public const int MaxPages = 150;

    /// <summary>Slugs look like routes, so the pages directly below one path are limited too.</summary>
    private const int MaxSiblings = 25, MaxSegments = 7;

    private const int GuardCandidates = 12, LeastPages = 15;

    /// <summary>A framework's administration has the same pages for each table. These few stand for them.</summary>
    private const int MaxAdministration = 40, LeastOwnForms = 5;

    private readonly Queue<(string Target, string Route, SitePage? Parent)> _due = [], _ofAdministration = [];
    private readonly HashSet<string> _routes = [], _harmful = [], _followed = [];
    private readonly Dictionary<string, int> _siblings = [];
    private string _lastRoute = "";
    private int _ownRoutes, _administrationPages;

    /// <summary>Gets the largest form of each operation.</summary>
    public OrderedDictionary<string, WebForm> Forms { get; } = [];

    /// <summary>Gets the pages that have worked.</summary>
    public List<(SitePage Page, SentStep Sent)> Pages { get; } = [];

    /// <summary>Gets the first operation that has asked for a login; null for none.</summary>
    public string? Denied { get; private set; }

    /// <summary>
    /// Gets whether pages of a framework's administration are left, since the application has its own.
    /// </summary>
    public bool OmitsAdministration => _ofAdministration.Count > 0 && _administrationPages >= MaxAdministration
        && Forms.Keys.Count(static operation => !PathNames.IsAdministration(operation)) >= LeastOwnForms;

    private Explorer Explorer => site.Explorer;

    /// <summary>Gets the route of a target. Some applications have their routes in the query.</summary>
    public static string RouteOf(string target) => Step.RouteOf(target) + string.Concat(
        PathNames.RoutingIn(target).Select(static (pair, index) => (index == 0 ? '?' : '&') + Names.Stable(pair)));

    /// <summary>Gets whether a page loads a script from its own site, or has one that sends requests.</summary>
    public static bool HasFrontEnd(Page html, Reply reply) => html.Document.Scripts.Any(script =>
        script.GetAttribute("src") is { } link
            ? Site.TargetOf(link, reply) is not null
            : ScriptNames.SendsRequests(script.Text));

    /// <summary>Forgets all pages, and begins again at some targets.</summary>
    public void Restart(params IEnumerable<string> targets)
    {
        _due.Clear();
        _ofAdministration.Clear();
        _ownRoutes = _administrationPages = 0;
        _routes.Clear();
        _siblings.Clear();
        Forms.Clear();
        Pages.Clear();
        foreach (var target in targets) Enqueue(target, target, null);
    }

    /// <summary>Reads the pages that are due, and those to which they lead.</summary>
    /// <param name="until">The share of the time after which it stops, once it has a few pages.</param>
    /// <param name="most">The most pages.</param>
    public void Crawl(double until, int most = MaxPages)
    {
        while (most-- > 0 && !Explorer.IsExhausted && _due.Count + _ofAdministration.Count > 0 && !IsLate())
        {
            if (_due.Count == 0 && (OmitsAdministration || ++_administrationPages > MaxPages)) break;
            var (target, route, parent) = _due.Count > 0 ? _due.Dequeue() : _ofAdministration.Dequeue();
            Visit(target, route, parent);
        }

        bool IsLate() => Pages.Count >= LeastPages && Explorer.IsPast(until);
    }

    /// <summary>Goes on from the page that has followed a form, since it may show a new object.</summary>
    public void Follow(Reply reply)
    {
        if (!reply.IsRedirected || Site.TargetOf(reply.Url, reply) is not { } target) return;
        if (ValueShapes.HasRandomPart(target)) return;
        if (_routes.Remove(KeyOf(target)) && !PathNames.IsAdministration(RouteOf(target))) _ownRoutes--;
        _followed.Add(RouteOf(target));
        Enqueue(target, target, null);
    }

    /// <summary>Makes a page a part of the workload, because a step takes values from it.</summary>
    public void Keep(SitePage? page)
    {
        if (page is null || Explorer.IsKept(page.Step)) return;
        Keep(page.Parent);
        Explorer.Keep(page.Step with { IsSetup = true });
    }

    /// <summary>Reads a page again, as a user does before sending its form.</summary>
    public void Refresh(SitePage? page)
    {
        if (page is null || Explorer.IsKept(page.Step)) return;
        Refresh(page.Parent);
        Explorer.Send(page.Step);
    }

    /// <summary>Of the targets with one key, only the first is read. One object is enough for an action.</summary>
    private static string KeyOf(string target) => PathNames.WithoutObject(RouteOf(target));

    private void Enqueue(string target, string text, SitePage? from)
    {
        var route = RouteOf(target);
        var segments = Routes.SegmentsOf(route);
        var folder = string.Join('/', segments.SkipLast(1));
        var mayBeSlug = segments.Length > 1 && !PathNames.IsServerScript(route) && !_followed.Contains(route);
        var isCrowded = mayBeSlug && _siblings.GetValueOrDefault(folder) >= MaxSiblings;
        if (PathNames.IsStatic(target) || OperationNames.IsLogout(target)) return;
        if (_harmful.Contains(route) || isCrowded) return;
        var isOwn = !PathNames.IsAdministration(route);
        if (segments.Length > MaxSegments || (isOwn && _ownRoutes >= MaxPages) || !_routes.Add(KeyOf(target))) return;
        if (isOwn) _ownRoutes++;
        _siblings[folder] = _siblings.GetValueOrDefault(folder) + 1;
        (isOwn ? _due : _ofAdministration).Enqueue((text, route, text == target ? null : from));
    }

    private void Visit(string target, string route, SitePage? parent)
    {
        var sent = Explorer.Send(Explorer.Reserve(site.Get(target, route)));
        if (sent.Reply is { IsRedirected: true } or { Status: 401 or 403 } && !site.IsIntact())
        {
            // This link or the one before it has ended the session.
            Explorer.Undo();
            sent = Explorer.Send(sent.Step);
            var culprit = site.IsIntact() ? _lastRoute : route;
            _harmful.Add(culprit);
            Pages.RemoveAll(page => page.Sent.Step.Operation == $"GET {culprit}");
            if (culprit == route) Explorer.Undo();
            if (culprit == route) return;
        }

        _lastRoute = route;
        if (parent is null && Pages.Count < GuardCandidates && site.MayHaveSession) site.OfferAsGuard(sent);
        if (Site.IsDenial(sent.Reply)) Denied ??= sent.Step.Operation;
        if (Site.AsksForLogin(sent.Reply)) Explorer.Reach.Signs |= WriteSigns.Login;
        var isFallback = route != "/" && sent.Reply.Body == site.Root.Body;
        if (sent.Reply.Status is not (404 or 405 or 501) && !isFallback) Explorer.Reach.Take(sent);
        if (!sent.HasWorked && !sent.Reply.IsHtml) return;
        var page = new SitePage(sent.Step, sent.Reply, parent);
        if (sent.HasWorked && !sent.Reply.IsCut) Pages.Add((page, sent));
        Read(page);
    }

    private void Read(SitePage page)
    {
        var mentioned = JsonText.Leaves(page.Reply.Body).Select(static leaf => leaf.Value)
            .Where(static value => value is ['/', ..] or ['h', 't', 't', 'p', ..])
            .Concat(ScriptNames.PathsReadBy(page.Reply.Body));
        foreach (var target in mentioned.Select(link => Site.TargetOf(link, page.Reply)).OfType<string>())
            Enqueue(target, target, page);
        if (!page.Reply.IsHtml) return;

        var html = new Page(page.Reply.Body);
        if (HasFrontEnd(html, page.Reply)) Explorer.Reach.Signs |= WriteSigns.Scripts;
        foreach (var link in html.Document
            .QuerySelectorAll("a[href]:not([data-method], [data-turbo-method], [data-remote])"))
        {
            if (Site.TargetOf(link.GetAttribute("href")!, page.Reply) is { } target
                && !_routes.Contains(KeyOf(target)))
                Enqueue(target, page.Refer(target, html, link, "href"), page);
        }

        foreach (var form in WebForm.In(page, html))
        {
            if (Forms.TryGetValue(form.Operation, out var first)) form.SetApartFrom(first);
            if (!(Forms.GetValueOrDefault(form.Operation)?.Size >= form.Size)) Forms[form.Operation] = form;
        }
    }
}
