using Faultline.Programs.Probing;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Judging.States;
using Faultline.Workbench.Requests.Generating;

namespace Faultline.Workbench.Branching;

/// <summary>Sends the requests of one reference or experiment, and reads the data that they leave.</summary>
internal sealed class DataTrial
{
    /// <summary>The pauses between two looks. They add up to the time that a correct system may need.</summary>
    private static readonly int[] Pauses = [10, 50, 300];

    private readonly OperationStudy _study;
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
        _study = study;
        _branch = branch;
        _start = Session.Now;
        _requests = moves.Prepend(study.Move).Distinct().ToDictionary(static move => move, Prepare);
        _startsOfNodes = study.Rehearsal.Cluster.Programs.Hosts.Nodes.Where(Session.IsUp)
            .ToDictionary(static node => node, StartOf);
    }

    public Session Session => _branch.Session;

    /// <summary>Gets why the last look could not see the data; null if it could.</summary>
    public string? Blindness { get; private set; }

    /// <summary>Gets whether a look has begun a new session, which the prepared requests do not belong to.</summary>
    public bool HasNewSession { get; private set; }

    public NodeRequest? RequestOf(Move move) => _requests[move];

    public Reply Send(Move move) =>
        Take(move, RequestOf(move) is { } request ? _branch.Send(request) : SentStep.NotSent);

    /// <summary>Sends a request again, after a new login if the session is lost.</summary>
    public Reply Retry(Move move)
    {
        var reply = Send(move);
        if (!Site.IsDenial(reply)) return reply;
        _study.Rehearsal.LogIn(_branch);
        _study.Rehearsal.ReloadForm(_branch, _study.Rehearsal.StepOf(move.Step));
        _requests[move] = Prepare(move);
        return Send(move);
    }

    /// <summary>Notes the reply to a request.</summary>
    public Reply Take(Move move, Reply reply)
    {
        _sent.Add((move, reply));
        if (RequestOf(move) is var (node, _, http))
            Session.Say(node, $"{http.Method} {http.Target} gets {reply.Outcome}");
        return reply;
    }

    public void SendAndSettle(Move move)
    {
        Send(move);
        Settle(move.Step == _study.Move.Step ? TimeSpan.Zero : _study.Rehearsal.Branches.Idle.Horizon);
    }

    /// <summary>Waits until all services are up, and none has written for the usual time or a longer one.</summary>
    public void Settle(TimeSpan least)
    {
        _branch.AwaitNodes([.. _startsOfNodes.Keys.Where(node => Session.ProgramsOf(node).Result is null)]);
        _study.Rehearsal.Settle(_branch, least > _study.Quiet ? least : _study.Quiet);
    }

    public void Restart(IEnumerable<NodeId> nodes)
    {
        _branch.Restart([.. nodes.DefaultIfEmpty(_study.Sent.Request!.Node)]);
        Settle(TimeSpan.FromSeconds(15));
    }

    /// <summary>Reads the data of a reference.</summary>
    public SerialRun Conclude() => new(
        _sent.ConvertAll(static one => one.Move), _sent.ConvertAll(static one => one.Reply),
        _study.Observer.WithRows(_branch, Look(mayLogIn: _sent.Count > 0)));

    /// <summary>Compares the data with references once, without its rows.</summary>
    public DataVerdict Glance(IEnumerable<SerialRun> allowed) => _study.Judge.Judge(Look(mayLogIn: true), allowed, []);

    /// <summary>Waits until the data equals a reference. Late is not lost, so only the full wait can accuse.</summary>
    public DataVerdict Await(IEnumerable<SerialRun> allowed, IEnumerable<SerialRun> ifGivenUp)
    {
        var judge = _study.Judge;
        var data = Look(mayLogIn: true);
        if (!LooksRight()) judge = _study.Overlooking(judge, [_study.Move], Variation.OtherIds);
        foreach (var pause in Pauses.TakeWhile(_ => !LooksRight() || !UsesAllStores(data)))
        {
            Session.Wait(TimeSpan.FromSeconds(pause));
            data = Look(mayLogIn: true);
        }

        data = _study.Observer.WithRows(_branch, data);
        var verdict = judge.Judge(data, allowed, ifGivenUp);
        foreach (var (moves, variation) in DoubtsAbout(verdict))
        {
            if (verdict is { LooksRight: true, InRows: [] } or { Excuse: not null }) break;
            judge = _study.Overlooking(judge, moves, variation);
            verdict = judge.Judge(data, allowed, ifGivenUp);
        }

        Blindness = BlindnessOf(data, verdict);
        return verdict;

        bool LooksRight() => judge.Judge(data, allowed, ifGivenUp).LooksRight;
    }

    /// <summary>Gets the variations that might explain a difference just as well.</summary>
    private IEnumerable<(IReadOnlyList<Move>, Variation)> DoubtsAbout(DataVerdict verdict)
    {
        yield return ([_study.Move], Variation.OtherIds);
        if (verdict.LooksRight) yield break;

        var hasOthers = verdict.Nearest.Moves.Any(move => move.Step != _study.Move.Step);
        if (hasOthers) yield return (verdict.Nearest.Moves, Variation.OtherIds);
        yield return (hasOthers ? verdict.Nearest.Moves : [_study.Move], Variation.Later);
        if (_startsOfNodes.Any(node => StartOf(node.Key) > node.Value + Probe.Tick))
            yield return ([_study.Move], Variation.Restarted);
    }

    /// <summary>A read that fails shows wrong data only if the rows are wrong too.</summary>
    private string? BlindnessOf(Observation data, DataVerdict verdict)
    {
        if (Session.HasEnded) return "a service has run away, so the run has ended before its data could be read";
        var failed = data.Failed.Except(verdict.Nearest.Data.Failed).FirstOrDefault();
        var isWrongElsewhere = verdict.InRows.Any(static change => !change.View.IsOnTheSide)
            && verdict.Visible.Any(change => !data.Failed.Contains(change.View));
        return failed is null || isWrongElsewhere
            ? null
            : $"`{failed.Name}` does not work afterwards, so the data cannot be read";
    }

    /// <summary>While a client reconnects to its cache, reads go past a stale entry.</summary>
    private bool UsesAllStores(Observation data)
    {
        var usual = CachesOf(_study.Run([]).Data).Intersect(CachesOf(_study.Run([_study.Move]).Data));
        return !usual.Except(CachesOf(data)).Any();

        IEnumerable<NodeId> CachesOf(Observation some) => some.Calls
            .Where(read =>
                read.Call is { IsSql: false, Http: null } && _study.Observer.Reads.Any(kept => kept.View == read.View))
            .Select(static read => read.Call.Point.Callee);
    }

    private TimeSpan StartOf(NodeId node) => Session.Now - Session.ProgramsOf(node).Uptime;

    /// <summary>Each gets a copy of the user, so that its random values do not depend on the others.</summary>
    private NodeRequest? Prepare(Move move) => move.Prepare(_study.Rehearsal, _branch.Client.Copy());

    private Observation Look(bool mayLogIn)
    {
        Reply[] replies = [.. _sent.Where(one => one.Move.Step == _study.Move.Step).Select(static one => one.Reply)];
        var data = _study.Observer.Observe(_branch, _start, replies);
        if (data.Failed.Count == 0 || !mayLogIn) return data;
        _study.Rehearsal.LogIn(_branch);
        HasNewSession = _study.Rehearsal.Requests.Steps.Any(static step => step.IsLogin);
        return _study.Observer.Observe(_branch, _start, replies);
    }
}
