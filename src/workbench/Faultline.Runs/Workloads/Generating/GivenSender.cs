using Faultline.Programs.Http;
using Faultline.Programs.Probing;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Entering;
using Faultline.Workbench.Workloads.Sending;
using Faultline.Workbench.Workloads.Sources.Recording;

namespace Faultline.Workbench.Workloads.Generating;

/// <summary>Sends the user's own requests, and notes what generated ones can learn from them.</summary>
/// <param name="explorer">Takes the steps.</param>
/// <param name="ports">The ports that speak HTTP.</param>
/// <param name="headers">The headers of all requests.</param>
internal sealed class GivenSender(
    Explorer explorer, IReadOnlyList<ProbeState> ports, IReadOnlyList<(string Name, string Value)> headers)
{
    /// <summary>Gets the headers by which generated requests go on in the user's session at each node.</summary>
    public Dictionary<NodeId, List<(string Name, string Value)>> Sessions { get; } = [];

    /// <summary>Gets the last login that has worked at each node.</summary>
    public Dictionary<NodeId, SentStep> Logins { get; } = [];

    /// <summary>Gets the paths to which GraphQL was sent, each with its node.</summary>
    public List<(NodeId Node, string Path)> Endpoints { get; } = [];

    /// <summary>Gets the steps of long recordings that have worked.</summary>
    public List<SentStep> Replayed { get; } = [];

    private BoundCluster Cluster => explorer.Cluster;

    /// <exception cref="BadInputException">None of them works.</exception>
    public void SendFile(string path, RequestList requests)
    {
        var sent = Send(requests, path);
        if (sent.Exists(static step => step.HasWorked)) return;
        throw new BadInputException(sent is [var first, ..]
            ? $"no request of {path} works: correct `{first.Step.Operation}`, which gets {Page.Describe(first.Reply)}"
            : $"no request of {path} goes to a service: use the hosts {Routes.Describe(Cluster)}");
    }

    /// <param name="requests">The requests.</param>
    /// <param name="source">What notes call them.</param>
    /// <param name="isPlanned">Whether even a short recording gets a <see cref="RecordingPlan"/>.</param>
    public List<SentStep> Send(RequestList requests, string source, bool isPlanned = false)
    {
        var steps = new List<Step>();
        var skipped = requests.Skipped.ToList();
        foreach (var written in SharedRoutes.TellApart(requests.Steps))
        {
            if (InRun(written) is { } step) steps.Add(step.WithDefaults(step.User is "" ? headers : []));
            else skipped.Add($"{Printable.Line(Routes.OriginOf(written.Url).Split('@')[^1])} is not in the project");
        }

        explorer.Reach.NoteSkipped($"some requests of {source}", skipped);
        return isPlanned || RecordingPlan.IsWorthMaking(steps) ? SendPlanned(steps, source) : steps.ConvertAll(Send);
    }

    /// <summary>A file for a program on the user's machine has <c>localhost</c> and the program's own port.</summary>
    /// <returns>The step with a host of the run; null if it leads elsewhere.</returns>
    public Step? InRun(Step step)
    {
        var origin = Routes.OriginOf(step.Url);
        if (origin is "") return step;
        if (HttpRequest.UrlOf(origin) is not { } url) return null;
        if (Routes.Find(Cluster, url) is not null) return step;
        if (!url.IsLoopback || ports.FirstOrDefault(probe => probe.Port == url.Port) is not { } server) return null;
        var moved = $"{url.Scheme}://{Cluster.NameOf(server.Host)}:{url.Port}{step.Url[origin.Length..]}";
        return (step with { Url = moved }).WithDefaults([("Host", url.Authority)]);
    }

    private static List<(string, string)> SessionOf(SentStep sent) =>
    [
        .. SessionTokens.InBody(sent).Where(_ => sent.Step.IsLogin).Take(1)
        .Select(static token => (Name: "Authorization", $"Bearer {token}"))
            .Concat(sent.Step.Headers.Where(
                static header => HeaderNames.IsCredential(header.Name) || header.Name == "Host"))
            .DistinctBy(static header => header.Name.ToLowerInvariant()),
    ];

    private List<SentStep> SendPlanned(List<Step> steps, string source)
    {
        var plan = new RecordingPlan(steps);
        explorer.Reach.NoteSkipped(
            $"some writes of {source}", plan.Tracking.Select(static name => $"`{name}` only seems to track the user"));
        var all = new RecordingReplay(explorer, plan).Run();
        foreach (var sent in all.Where(static sent => sent.HasWorked))
        {
            Learn(sent, sent.Request!);
            Replayed.Add(sent);
        }

        return all;
    }

    private SentStep Send(Step step)
    {
        var isLogin = !step.IsRead && OperationNames.IsLogin(step.Operation) && AccountNames.IsPassword(step.Body);
        if (isLogin || step.IsLogin) step = step with { IsLogin = true, IsSetup = true };
        if (OperationNames.IsLogout(step.Operation)) step = step with { IsAlone = true };

        // A read that runs alone belongs to the write before it.
        var followsAlone = explorer.HasUnkeptEffect && !(step.IsAlone && step.IsRead);
        if (followsAlone) explorer.Undo();
        var sent = explorer.Send(step);
        explorer.Keep(sent.Step);
        explorer.Reach.Take(sent);
        if (sent.Request is null && !step.IsRead && Routes.NodeOf(Cluster, step) is { } server)
            explorer.Reach.Skip(server, step.Operation, WriteGap.NoObject);
        if (sent is { HasWorked: true, Step.User: "", Request: { } request }) Learn(sent, request);
        return sent;
    }

    private void Learn(SentStep sent, NodeRequest request)
    {
        if (SessionOf(sent) is [_, ..] session) Sessions[request.Node] = session;
        if (sent.Step is { IsLogin: true, IsRead: false }) Logins[request.Node] = sent;
        var endpoint = (request.Node, request.Http.Target.Split('?')[0]);
        if (SharedRoutes.IsGraphQl(sent.Step) && !Endpoints.Contains(endpoint)) Endpoints.Add(endpoint);
    }
}
