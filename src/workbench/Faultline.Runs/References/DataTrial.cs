using Faultline.Programs.Probing;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Judging.Data;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.References;

/// <summary>Sends the requests of one reference or experiment, and reads the data that they leave.</summary>
internal sealed class DataTrial
{
    private readonly Branch _branch;
    private readonly Dictionary<Move, NodeRequest?> _requests;
    private readonly List<(Move Move, Reply Reply)> _sent = [];
    private readonly TimeSpan _start;
    private readonly Dictionary<NodeId, TimeSpan> _startsOfNodes;

    /// <param name="study">The operation.</param>
    /// <param name="branch">A branch in the state before it.</param>
    /// <param name="moves">The requests that may follow. Each has the same values whenever it is sent.</param>
    public DataTrial(OperationStudy study, Branch branch, IEnumerable<Move> moves)
    {
        Study = study;
        _branch = branch;
        _start = Session.Now;
        _requests = moves.Prepend(study.Move).Distinct().ToDictionary(static move => move, Prepare);
        _startsOfNodes = study.Rehearsal.Cluster.Programs.Hosts.Nodes.Where(Session.IsUp)
            .ToDictionary(static node => node, StartOf);
    }

    public OperationStudy Study { get; }

    /// <summary>Gets when it has begun.</summary>
    public TimeSpan Start => _start;

    public Session Session => _branch.Session;

    /// <summary>Gets whether a look has begun a new session, which the prepared requests do not belong to.</summary>
    public bool HasNewSession { get; private set; }

    /// <summary>Gets whether a service has started again since the first request.</summary>
    public bool HasRestart => _startsOfNodes.Any(node => StartOf(node.Key) > node.Value + Probe.Tick);

    public NodeRequest? RequestOf(Move move) => _requests[move];

    public Reply Send(Move move) =>
        Take(move, RequestOf(move) is { } request ? _branch.Send(request) : SentStep.NotSent);

    /// <summary>Sends a request again, after a new login if the session is lost.</summary>
    public Reply Retry(Move move)
    {
        var reply = Send(move);
        if (!Site.IsDenial(reply)) return reply;
        Study.Rehearsal.LogIn(_branch);
        Study.Rehearsal.ReloadForm(_branch, Study.Rehearsal.StepOf(move.Step));
        _requests[move] = Prepare(move);
        return Send(move);
    }

    /// <summary>Notes the reply to a request.</summary>
    public Reply Take(Move move, Reply reply)
    {
        _sent.Add((move, reply));
        foreach (var partner in _requests.Keys.Where(other => other.NewObjectOf == move.Step).ToList())
            _requests[partner] = PrepareForNewObject(partner, reply);
        Study.Rehearsal.Sweep?.Hear(reply);
        if (RequestOf(move) is var (node, _, http))
            Session.Say(node, $"{http.Method} {http.Target} gets {reply.Outcome}");
        return reply;
    }

    public void SendAndSettle(Move move)
    {
        Send(move);
        Settle(move.Step == Study.Move.Step ? TimeSpan.Zero : Study.Rehearsal.Branches.Idle.Horizon);
    }

    /// <summary>Waits until all services are up, and none has written for the usual time or a longer one.</summary>
    public void Settle(TimeSpan least)
    {
        _branch.AwaitNodes([.. _startsOfNodes.Keys.Where(node => Session.ProgramsOf(node).Result is null)]);
        Study.Rehearsal.Settle(_branch, least > Study.Quiet ? least : Study.Quiet);
    }

    /// <summary>Restarts the services that write for the operation.</summary>
    public void RestartWriters()
    {
        var writers = Study.Durable.Select(static call => call.Point.Caller).Distinct();
        _branch.Restart([.. writers.DefaultIfEmpty(Study.Sent.Request!.Node)]);
        Settle(TimeSpan.FromSeconds(15));
    }

    /// <summary>Reads the data of a reference.</summary>
    public SerialRun Conclude() => new(
        _sent.ConvertAll(static sent => sent.Move), _sent.ConvertAll(static sent => sent.Reply),
        WithRows(Look(mayLogIn: _sent.Count > 0)));

    /// <summary>Sends the reads.</summary>
    /// <param name="mayLogIn">Whether it logs in and tries again if one fails.</param>
    public Observation Look(bool mayLogIn = true)
    {
        Reply[] replies = [.. _sent.Where(sent => sent.Move.Step == Study.Move.Step).Select(static sent => sent.Reply)];
        var data = Study.Observer.Observe(_branch, _start, replies);
        if (data.Failed.Count == 0 || !mayLogIn) return data;
        Study.Rehearsal.LogIn(_branch);
        HasNewSession = Study.Rehearsal.Requests.Steps.Any(static step => step.IsLogin);
        return Study.Observer.Observe(_branch, _start, replies);
    }

    /// <inheritdoc cref="DataObserver.WithRows"/>
    public Observation WithRows(Observation data) => Study.Observer.WithRows(_branch, data);

    private TimeSpan StartOf(NodeId node) => Session.Now - Session.ProgramsOf(node).Uptime;

    private NodeRequest? PrepareForNewObject(Move move, Reply ofCreator)
    {
        var client = _branch.Client.Copy();
        client.Take(Study.Rehearsal.StepOf(move.NewObjectOf), ofCreator);
        return move.Prepare(Study.Rehearsal.Requests, Study.Rehearsal.Cluster, client);
    }

    /// <summary>Each gets a copy of the user, so that its random values do not depend on the others.</summary>
    private NodeRequest? Prepare(Move move) =>
        move.Prepare(Study.Rehearsal.Requests, Study.Rehearsal.Cluster, _branch.Client.Copy());
}
