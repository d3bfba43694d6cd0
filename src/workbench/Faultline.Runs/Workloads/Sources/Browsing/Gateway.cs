using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Faultline.Programs.Http;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sending;
using Faultline.Workbench.Workloads.Sources.Recording;

namespace Faultline.Workbench.Workloads.Sources.Browsing;

/// <summary>Answers the requests of a browser from a branch of the project, and records them.</summary>
/// <remarks>It is the browser's only way out, and leads only to the services of the run.</remarks>
/// <param name="site">The site whose pages are walked.</param>
/// <param name="origin">That site as the browser names it.</param>
/// <param name="inRun">Gives a step a host of the run; it returns null for one that leads elsewhere.</param>
internal sealed class Gateway(Site site, string origin, Func<Step, Step?> inRun) : IDisposable
{
    private const string BlankPath = "/faultline-blank-page";

    /// <summary>A request that takes longer goes on beside the others, since it may be a long poll.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    /// <summary>A page has drawn a response after this time.</summary>
    private static readonly TimeSpan Reaction = TimeSpan.FromMilliseconds(120);

    private static readonly string[] FileKinds = ["Script", "Stylesheet", "Font", "Image", "Manifest"];

    /// <summary>The browser gets the body without its encodings.</summary>
    private static readonly string[] Framing = ["content-length", "content-encoding", "transfer-encoding"];

    private readonly Dictionary<string, CachedFile> _files = [];
    private readonly HashSet<(string Url, string Body)> _reads = [];
    private readonly HashSet<string> _slow = [];
    private readonly List<OpenRequest> _open = [];
    private DateTimeOffset _lastResponse;

    public string Origin => origin;

    /// <summary>Gets the URL of an empty page of the site, which the gateway serves itself.</summary>
    public string BlankPage => origin + BlankPath;

    public SampleValues Values => site.Explorer.Values;

    public Branch Branch { get; private set; } = site.Explorer.Fork();

    public DateTimeOffset Date => Branch.Session.Date;

    /// <summary>Gets what the pages have sent for data, without the reads that show nothing new.</summary>
    public List<PageRequest> Requests { get; } = [];

    /// <summary>Gets the origins outside the run that the pages have called for data.</summary>
    public SortedSet<string> Foreign { get; } = new(StringComparer.Ordinal);

    /// <summary>Gets whether the scripts of the present page have asked for data.</summary>
    public bool PageHasData { get; private set; }

    /// <summary>Gets whether a write is under way, or the page may still be drawing a response.</summary>
    public bool IsBusy(DateTimeOffset now) =>
        now < _lastResponse + Reaction || _open.Exists(open => !open.Step.IsRead && !_slow.Contains(open.Step.Key));

    /// <summary>Gets the writes from one of the <see cref="Requests"/> on.</summary>
    public List<PageRequest> WritesSince(int first) =>
        [.. Requests.Skip(first).Where(static request => request.IsWrite)];

    /// <summary>Takes an event <c>Fetch.requestPaused</c>.</summary>
    public void Serve(DevTools tools, JsonElement paused)
    {
        var (id, kind) = (paused.Member("requestId")?.Text() ?? "", paused.Member("resourceType")?.Text() ?? "");
        var step = StepOf(paused.Member("request") ?? default);
        if (kind == "EventSource") return;
        var file = step.IsRead ? _files.GetValueOrDefault(step.Url) : null;
        if (step.Url == BlankPage) Fulfill(tools, id, new Reply(200, "") { Head = "Content-Type: text/html\n" }, "");
        else if (file is not null) Fulfill(tools, id, file.Reply, file.Content);
        else if (kind == "Media" || !TryBegin(tools, id, kind, step)) Abort(tools, id);
    }

    /// <summary>Lets the project catch up with the browser, and passes on the responses that have come.</summary>
    public void Proceed(DevTools tools)
    {
        if (_open.Count == 0) return;
        CatchUp(tools);
        foreach (var open in _open.FindAll(static open => open.Fetch.Reply is not null)) Finish(tools, open);
    }

    /// <summary>Sends a request that is no part of the recording.</summary>
    public Reply Check(Step step) => Prepare(step) is var (_, request)
        ? Branch.Session.Await(Branch.Session.Begin(request, new CookieJar()))
        : SentStep.NotSent;

    /// <summary>Goes on from a checkpoint.</summary>
    /// <returns>False if it cannot be restored.</returns>
    public bool Resume(Checkpoint? moment)
    {
        if (site.Explorer.Branches.Resume(moment) is not { } resumed) return false;
        Branch.Dispose();
        Branch = resumed;
        ForgetPage();
        return true;
    }

    /// <summary>The page goes away, and its requests with it.</summary>
    public void ForgetPage()
    {
        _open.Clear();
        _reads.Clear();
        _lastResponse = default;
    }

    public void Dispose() => Branch.Dispose();

    private static Step StepOf(JsonElement request)
    {
        var headers = (request.Member("headers")?.Members() ?? []).Select(static one => (one.Name, one.Value.Text()));
        var entries = request.Member("postDataEntries")?.Items() ?? [];
        var parts = entries.Select(static entry => Convert.FromBase64String(entry.Member("bytes")?.Text() ?? ""));
        return new Step("page", request.Member("method")?.Text() ?? "GET", request.Member("url")?.Text() ?? "")
        {
            Headers = [.. headers],
            Body = Encoding.UTF8.GetString([.. parts.SelectMany(static part => part)]),
            FollowsRedirects = false,
        };
    }

    private static void Abort(DevTools tools, string id) =>
        tools.Send("Fetch.failRequest", new() { ["requestId"] = id, ["errorReason"] = "Aborted" });

    private static void Fulfill(DevTools tools, string id, Reply reply, string content)
    {
        var headers = reply.Fields.Where(static one => !Framing.Contains(one.Name.ToLowerInvariant()))
            .Select(static one => (JsonNode)new JsonObject { ["name"] = one.Name, ["value"] = one.Value });
        tools.Send("Fetch.fulfillRequest", new()
        {
            ["requestId"] = id,
            ["responseCode"] = reply.Status,
            ["responsePhrase"] = "Response",
            ["responseHeaders"] = new JsonArray([.. headers]),
            ["body"] = content,
        });
    }

    private Step AtSite(Step asked)
    {
        var moved = asked with { Url = site.Origin + asked.Url[origin.Length..] };
        return moved.WithDefaults([("Host", new Uri(origin).Authority)]);
    }

    /// <returns>The step with a host of the run, and its request; null if it leads elsewhere.</returns>
    private (Step Step, NodeRequest Request)? Prepare(Step asked)
    {
        var isOwn = asked.Url.StartsWith(origin + "/", StringComparison.Ordinal);
        if ((isOwn ? AtSite(asked) : inRun(asked)) is not { } step) return null;

        var bare = step with { Headers = [.. step.Headers.Where(static one => one.Name == "Host")] };
        if (isOwn) bare = bare.WithDefaults(site.Headers.Where(IsGiven));
        if (Branch.Client.Prepare(bare) is not { } request) return null;
        var isOpen = isOwn || site.Explorer.Cluster.SpecOf(request.Node) is { GetsRequests: true, Stub: null };
        if (!isOpen) return null;

        // What the page has sent has no expressions, whatever it looks like.
        var headers = step.WithDefaults(request.Http.Headers).Headers.Where(static one => one.Name != "Host");
        var http = request.Http with { Headers = [.. headers], Body = step.Body };
        var secrets = ReplySecrets.Of(step, step.Text);
        return (step, request with { Http = http, KeepsContent = true, Watcher = secrets.Take });

        static bool IsGiven((string Name, string Value) header) =>
            !Expressions.SourcesIn(header.Value).Any() && !TokenNames.IsCsrf(header.Name);
    }

    private bool TryBegin(DevTools tools, string id, string kind, Step asked)
    {
        if (Prepare(asked) is not var (step, request))
        {
            if (kind is "XHR" or "Fetch") Foreign.Add(Routes.OriginOf(asked.Url));
            return false;
        }

        if (kind is "Document" or "XHR" or "Fetch") PageHasData = kind != "Document";
        CatchUp(tools);
        var session = Branch.Session;
        var fetch = session.Begin(request, new CookieJar());
        var open = new OpenRequest(id, FileKinds.Contains(kind), asked.Url, step, fetch);
        _open.Add(open);
        var patience = _slow.Contains(step.Key) ? Patience / 40 : Patience;
        if (session.WaitFor(() => open.Fetch.Reply is not null, patience)) Finish(tools, open);
        else if (step.IsRead || OperationNames.IsTracking(step.Operation)) _slow.Add(step.Key);
        session.Calls.Clear();
        return true;
    }

    private void CatchUp(DevTools tools)
    {
        if (tools.Date > Date) Branch.Session.Wait(tools.Date - Date);
    }

    private void Finish(DevTools tools, OpenRequest open)
    {
        _open.Remove(open);
        var (reply, step) = (open.Fetch.Reply!, open.Step);
        var content = Convert.ToBase64String(open.Fetch.Content);
        if (reply.Status == 0) Abort(tools, open.Id);
        else Fulfill(tools, open.Id, reply, content);
        if (!_slow.Contains(step.Key)) _lastResponse = tools.Date;
        if (open.IsFile || (step.IsRead && PathNames.IsStatic(step.Url)))
        {
            if (reply.Status == 200 && reply["Set-Cookie"] is null)
                _files[open.Url] = new CachedFile(reply with { Body = "" }, content);
            return;
        }

        var isNew = !step.IsRead || _reads.Add((step.Url, reply.Body)) || reply["Set-Cookie"] is not null;
        if (!isNew) return;
        Requests.Add(new PageRequest(open.Url, step with { IsQuery = SharedRoutes.IsGraphQlQuery(step) }, reply));
    }

    private sealed record CachedFile(Reply Reply, string Content);

    private sealed record OpenRequest(string Id, bool IsFile, string Url, Step Step, Fetch Fetch);
}

/// <summary>A request of a page, with its reply.</summary>
/// <param name="Url">Its URL as the browser has it.</param>
/// <param name="Step">It with a host of the run. It has no expressions.</param>
/// <param name="Reply">Its reply.</param>
internal sealed record PageRequest(string Url, Step Step, Reply Reply)
{
    public bool HasWorked { get; } =
        Step is { IsRead: true, IsQuery: false } ? Reply.IsSuccess : Page.Acknowledges(Reply);

    /// <summary>Gets whether it may change the application's data.</summary>
    public bool IsWrite => !Step.IsRead && Step.Method != "OPTIONS" && !OperationNames.IsTracking(Step.Operation)
        && !OperationNames.IsRenewal(Step.Operation) && !OperationNames.IsQuery(Step.Operation);

    public bool IsDenied => Site.IsDenial(Reply);

    /// <summary>Gets its operation and its status.</summary>
    public string Outcome => $"{SharedRoutes.KeyOf(Step)} gets {Reply.Outcome}";

    public RecordedRequest AsRecorded()
    {
        var origin = Routes.OriginOf(Step.Url);
        var head = string.Concat(Step.Headers.Select(static header => $"{header.Name}: {header.Value}\n"));
        var exchange = new SeenExchange(Step.Method, Step.Url[origin.Length..], head, Step.Body, Reply);
        return new RecordedRequest(origin, exchange, TimeSpan.Zero) { Place = "the browser" };
    }
}
