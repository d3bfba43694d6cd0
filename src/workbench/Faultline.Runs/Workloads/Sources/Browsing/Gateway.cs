using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Faultline.Programs.Http;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sending;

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

    /// <summary>The browser answers no command while it waits for a page, so its clock stops for this long.</summary>
    private static readonly TimeSpan PatienceWithPage = TimeSpan.FromSeconds(60);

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

    public RequestEffects Effects { get; } = new(site.Explorer.Branches.Idle);

    /// <summary>Gets or sets whether the present page has had no input since it was loaded.</summary>
    public bool IsLoading { get; set; }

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

    /// <summary>Gets those of them that have failed or have changed something.</summary>
    public List<PageRequest> ChangesSince(int first) => WritesSince(first).FindAll(write => !Effects.IsIdle(write));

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
        foreach (var open in _open.FindAll(static open => open.Fetch.Reply is not null))
            Finish(tools, open, footprint: null);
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
        IsLoading |= kind == "Document" && step.IsRead;
        CatchUp(tools);
        var session = Branch.Session;
        var start = session.Now;
        session.TakeChangedFiles();
        var fetch = session.Begin(request, new CookieJar());
        var open = new OpenRequest(id, kind, asked.Url, step, fetch);
        _open.Add(open);
        var patience = _slow.Contains(step.Key) ? Patience / 40 : Patience;
        var isDone = session.WaitFor(() => open.Fetch.Reply is not null, open.IsPage ? PatienceWithPage : patience);
        if (isDone) Finish(tools, open, open.IsFile ? null : FootprintOf(open, request, start));
        else if (step.IsRead || OperationNames.IsTracking(step.Operation)) _slow.Add(step.Key);
        session.Calls.Clear();
        return true;
    }

    private Footprint FootprintOf(OpenRequest done, NodeRequest request, TimeSpan start)
    {
        var calls = Branch.Session.Calls.WithLocalSince(start).FindAll(static call => !call.IsLocal || call.IsSqlite);
        var files = Branch.Session.TakeChangedFiles();
        return Effects.Take(new(done.Step, request, done.Fetch.Reply!, calls) { ChangedFiles = files }, IsLoading);
    }

    private void CatchUp(DevTools tools)
    {
        if (tools.Date > Date) Branch.Session.Wait(tools.Date - Date);
    }

    private void Finish(DevTools tools, OpenRequest open, Footprint? footprint)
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

        var request = new PageRequest(open.Url, step, reply) { Footprint = footprint };
        var isQuery = SharedRoutes.IsGraphQlQuery(step) || Effects.IsQuery(request);
        var isNew = !step.IsRead || _reads.Add((step.Url, reply.Body)) || reply["Set-Cookie"] is not null;
        if (isNew) Requests.Add(isQuery ? request.AsQuery() : request);
    }

    private sealed record CachedFile(Reply Reply, string Content);

    private sealed record OpenRequest(string Id, string Kind, string Url, Step Step, Fetch Fetch)
    {
        public bool IsFile => FileKinds.Contains(Kind);

        public bool IsPage => Kind == "Document";
    }
}
