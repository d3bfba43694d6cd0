using Faultline.Simulation.Tracing;
using Faultline.Simulation.Worlds;

namespace Faultline.Programs.Supervision;

/// <summary>Tells from the messages between replicas which of them leads, and how long a failover takes.</summary>
/// <remarks>
/// A leader takes part in most exchanges, and it begins them: the others only answer its heartbeats. Replicas that all
/// talk to each other alike have no leader.
/// </remarks>
/// <param name="replicas">The replicas.</param>
/// <param name="seemsToLead">Is told of each new leader; null if the programs say who leads.</param>
internal sealed class LeaderTraffic(IReadOnlyList<NodeId> replicas, Action<NodeId>? seemsToLead) : WorldObserver
{
    private const int MessagesOfAReplica = 8, MaxFailovers = 16;

    /// <summary>The percentage of the next replica's score that a leader has at least.</summary>
    private const int Lead = 130;

    /// <summary>What a replica sends so soon after a message of the same peer is an answer.</summary>
    private static readonly TimeSpan Prompt = TimeSpan.FromMilliseconds(5);

    /// <summary>A leader that is not heard for so long may be gone, and an answer takes less time.</summary>
    private static readonly TimeSpan Silence = TimeSpan.FromMilliseconds(200);

    /// <summary>The last messages that have arrived. Lost ones say nothing of who leads the others.</summary>
    private readonly Queue<(NodeId From, NodeId To, int Weight)> _last = [];

    private readonly Dictionary<NodeId, int> _scores = replicas.ToDictionary(static one => one, static _ => 0);
    private readonly Dictionary<(NodeId From, NodeId To), TimeSpan> _heard = [];
    private readonly HashSet<(NodeId From, NodeId To)> _answering = [];
    private NodeId _leader;

    public override bool WantsTrace => true;

    /// <inheritdoc cref="ProgramWork.Failovers"/>
    public List<TimeSpan> Failovers { get; } = [];

    public override void OnNodeEvent(TimeSpan time, NodeId node, in NodeEvent nodeEvent)
    {
        if (nodeEvent.Kind != NodeEventKind.BecameLeader) return;
        var (former, lost) = (_leader, _heard.GetValueOrDefault((_leader, node), time));
        if (former != node && time - lost > Silence / 2 && Failovers.Count < MaxFailovers) Failovers.Add(time - lost);

        // The scores of the former leader's time would bring it back.
        _leader = node;
        _last.Clear();
        foreach (var replica in replicas) _scores[replica] = 0;
    }

    public override void OnTrace(in TraceEntry entry)
    {
        if (entry.Host == entry.Peer || !_scores.ContainsKey(entry.Host) || !_scores.ContainsKey(entry.Peer)) return;
        if (entry.Kind == TraceKind.Arrived) Arrive(entry.Peer, entry.Host, entry.Time);
        else if (_heard.TryGetValue((entry.Peer, entry.Host), out var asked) && entry.Time - asked < Prompt)
            _answering.Add((entry.Host, entry.Peer));
        else _answering.Remove((entry.Host, entry.Peer));
    }

    internal override bool Wants(TraceKind kind) => kind is TraceKind.Sent or TraceKind.Arrived;

    /// <summary>
    /// Gets whether a replica has asked another one and gets its answer, while both miss their leader.
    /// </summary>
    /// <remarks>That is the moment of an election. The scores would show it only several heartbeats later.</remarks>
    private bool HasTakenOver(NodeId asker, NodeId answerer, TimeSpan now) =>
        !_leader.IsNone && _leader != asker && _leader != answerer && !_answering.Contains((asker, answerer))
        && _heard.TryGetValue((asker, answerer), out var asked) && now - asked < Silence
        && asked - _heard.GetValueOrDefault((_leader, asker)) > Silence
        && asked - _heard.GetValueOrDefault((_leader, answerer)) > Silence;

    private void Arrive(NodeId from, NodeId to, TimeSpan time)
    {
        _heard[(from, to)] = time;
        if (seemsToLead is null) return;
        if (HasTakenOver(to, from, time)) seemsToLead(to);
        var weight = _answering.Contains((from, to)) ? 1 : 2;
        _last.Enqueue((from, to, weight));
        (_scores[from], _scores[to]) = (_scores[from] + weight, _scores[to] + 1);
        if (_last.Count <= MessagesOfAReplica * replicas.Count) return;
        var old = _last.Dequeue();
        (_scores[old.From], _scores[old.To]) = (_scores[old.From] - old.Weight, _scores[old.To] - 1);
        if (from != _leader && replicas.All(other => other == from || 100 * _scores[from] >= Lead * _scores[other]))
            seemsToLead(from);
    }
}
