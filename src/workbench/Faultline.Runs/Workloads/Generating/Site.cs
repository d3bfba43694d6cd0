using Faultline.Programs.Probing;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Entering;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.Workloads.Generating;

/// <summary>A port of a service that speaks HTTP, with the headers that each request to it needs.</summary>
internal sealed class Site(Explorer explorer, NodeId node, string origin)
{
    private const string AgentOfBrowser = "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0";

    private IReadOnlyList<Reply>? _startPages;

    public Explorer Explorer => explorer;

    public NodeId Node => node;

    public string Name => explorer.Cluster.NameOf(node);

    public string Origin => origin;

    /// <summary>Gets the origin as the service itself sees it.</summary>
    public string OwnOrigin => Get("/")["Host"] is { } host ? $"{origin.Split(':')[0]}://{host}" : origin;

    public IReadOnlyList<(string Name, string Value)> Headers { get; set; } = [];

    /// <summary>Gets who sends its requests; empty for the first user.</summary>
    public string User { get; private init; } = "";

    /// <summary>Gets or sets the tokens of the session that go into bodies.</summary>
    public SessionTokens Tokens { get; set; } = new();

    /// <summary>Gets the paths that the user has given for it, and those that the project mentions.</summary>
    public Leads Leads { get; set; } = new([], [], []);

    /// <summary>Gets the pages at which an application may begin.</summary>
    public IReadOnlyList<Reply> StartPages => _startPages ??= Generating.StartPages.Of(this);

    /// <summary>Gets or sets a read that works only with a session, and shows whether that is still valid.</summary>
    public SentStep? Guard { get; set; }

    /// <summary>Gets whether its requests have credentials, or come after a login or a sign-up.</summary>
    public bool MayHaveSession => Headers.Any(static header => HeaderNames.IsCredential(header.Name))
        || explorer.Steps.Any(static step => !step.IsRead);

    /// <summary>Gets its response to <c>GET /</c>.</summary>
    public Reply Root { get; private set; } = SentStep.NotSent;

    /// <summary>Opens the site that a probe of the baseline has found, with its scheme and its host name.</summary>
    public static Site Of(Explorer explorer, ProbeState probe, IEnumerable<(string, string)> headers)
    {
        var url = new Uri(probe.Url!);
        var authority = Routes.AuthorityOf(explorer.Cluster, probe.Host, probe.Port);
        var site = new Site(explorer, probe.Host, $"{url.Scheme}://{authority}") { Headers = [.. headers] };
        if (url.Authority != authority) site.Headers = site.Get("/").WithDefaults([("Host", url.Authority)]).Headers;
        site.Reload();
        site.PassAsBrowserIfNeeded();
        return site;
    }

    /// <summary>Gets whether a reply asks for a login.</summary>
    public static bool IsDenial(Reply reply) =>
        Page.StatusOf(reply) is 401 or 403 || (reply is { IsRedirected: true, IsHtml: true } && HasLoginForm(reply));

    /// <summary>Gets whether a reply shows a login. Servers of files also send 403, as for a directory.</summary>
    public static bool AsksForLogin(Reply reply) =>
        Page.StatusOf(reply) == 401 || (reply.IsHtml && HasLoginForm(reply));

    /// <summary>Gets whether a page asks for little more than a name and a password.</summary>
    public static bool HasLoginForm(Reply reply) => new Page(reply.Body).Document.Forms.Any(static form =>
        form.QuerySelectorAll("input[type=password]").Length == 1
        && form.QuerySelectorAll("input[type=text], input[type=email], input:not([type])").Length is 1 or 2);

    /// <summary>Gets whether a reply is the start page, which many servers send for any unknown path.</summary>
    public bool IsFallback(SentStep sent) =>
        sent is { Request.Http.Target: not "/", Reply.IsHtml: true } && sent.Reply.Body == Root.Body
        && (!sent.Reply.IsRedirected || (!sent.HasWritten && Read("/no-such-page").Body == Root.Body));

    /// <summary>Reads the start pages again, since a session may change them.</summary>
    public void Reload()
    {
        Root = Read("/");
        _startPages = null;
    }

    /// <summary>Gets the same site for another user, who has no session yet.</summary>
    public Site For(string user) => new(explorer, node, origin)
    {
        User = user,
        Headers = [.. Headers.Where(static one => !HeaderNames.IsCredential(one.Name) && !TokenNames.IsCsrf(one.Name))],
        Root = Root,
        Leads = Leads,
        _startPages = StartPages,
    };

    /// <summary>Sets headers for all later requests.</summary>
    public void Set(params IEnumerable<(string Name, string Value)> headers) =>
        Headers = (Get("/") with { Headers = [.. headers] }).WithDefaults(Headers).Headers;

    /// <summary>Names the site as the origin of its requests from now on, if a refusal asks for that.</summary>
    public bool LearnOrigin(Reply refusal)
    {
        if (refusal.Status is not (400 or 403) || Get("/")["Origin"] is not null) return false;
        if (!ErrorWords.AsksForOrigin(refusal.IsHtml ? string.Join(' ', new Page(refusal.Body).Texts) : refusal.Body))
            return false;
        Set(("Origin", OwnOrigin), ("Referer", $"{OwnOrigin}/"));
        return true;
    }

    /// <summary>Keeps the steps and the session that some work makes only if it succeeds.</summary>
    public bool KeepIf(Func<bool> succeeds)
    {
        var before = (Headers, Tokens);
        if (explorer.KeepIf(succeeds)) return true;
        (Headers, Tokens) = before;
        return false;
    }

    /// <summary>Sends a <c>GET</c> that is no part of the workload.</summary>
    public Reply Read(string target) => Check(Get(target));

    /// <summary>Sends a step again, so that no later one takes values from this reply.</summary>
    public Reply Check(Step step) => explorer.Send(step with { Name = "check" }).Reply;

    public Step Get(string target, string? route = null) => Request("GET", target, route);

    public Step Request(string method, string target, string? route = null)
    {
        var operation = $"{method} {route ?? Step.RouteOf(target)}";
        return new Step(explorer.NameFor(operation), method, origin + target)
        {
            Operation = operation,
            Headers = Headers,
            User = User,
            IsGenerated = true,
        };
    }

    /// <summary>Gets the path and query of a link on a page; null if the link leads to another site.</summary>
    public static string? TargetOf(string link, Reply page)
    {
        if (!Uri.TryCreate(page.Url, UriKind.Absolute, out var from) || !Uri.TryCreate(from, link.Trim(), out var url))
            return null;
        var isOwn = url.Authority == from.Authority || (url.IsLoopback && url.Port == from.Port);
        return isOwn && url.Scheme is "http" or "https" ? url.PathAndQuery : null;
    }

    /// <summary>Gets whether the session has outlived the last request.</summary>
    public bool IsIntact() => Guard is null || (Check(Guard.Step) is { IsSuccess: true } reply && !IsDenial(reply));

    /// <summary>Gets whether the last request has ended the session, or has moved or removed an object.</summary>
    /// <param name="proofs">The reads that have shown the object and its owners.</param>
    public bool IsSpoiled(IReadOnlyList<Step> proofs)
    {
        if (!IsIntact()) return true;
        if (proofs is not [.., var read]) return false;
        var reply = Check(read);
        return reply.IsRedirected || !reply.IsSuccess
            || (read.IsQuery && (Page.StatusOf(reply) == 404 || ApiErrors.HasNoResult(reply.Body)));
    }

    /// <summary>Takes a read that has worked as the <see cref="Guard"/>, if a stranger is denied it.</summary>
    public void OfferAsGuard(SentStep read)
    {
        if (Guard is null && read.HasWorked && !IsDenial(read.Reply) && IsDenial(explorer.SendAnonymously(read.Step)))
            Guard = read;
    }

    /// <summary>Some servers send their scripts only to a client whose name they know.</summary>
    private void PassAsBrowserIfNeeded()
    {
        if (!Root.IsHtml || new Page(Root.Body).Document.Scripts.Length > 0) return;
        (string, string) agent = (HeaderNames.UserAgent, AgentOfBrowser);
        var other = Check(Get("/").WithDefaults([agent]));
        if (!other.IsHtml || new Page(other.Body).Document.Scripts.Length == 0) return;
        Set(agent);
        Root = other;
    }
}
