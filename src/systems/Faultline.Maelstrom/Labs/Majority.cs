using Faultline.Simulation.Faults;
using Faultline.Simulation.Networks;

namespace Faultline.Maelstrom.Labs;

/// <summary>The conditions under which both parts of the Paxos lab must make progress.</summary>
internal static class Majority
{
    public const int Timeout = 10_000;

    public const string Liveness = "a node responds within 10 s once it has reached a majority for 10 s";

    public static LatencyDistribution Latency { get; } =
        LatencyDistribution.Uniform(new LatencyRange(TimeSpan.FromMilliseconds(2), TimeSpan.FromMilliseconds(8)));

    /// <summary>Returns whether a request's node was in an undisturbed majority, from 10 s before to its end.</summary>
    public static bool WasStable(LabHistory history, HistoryEntry request)
    {
        var node = history.NodeOf(request);
        var since = request.Invoked.Time - LabHistory.TimeToSettle;
        var away = new HashSet<NodeId>();
        foreach (var fault in history.FaultsDuring(since, request.Completed.Time))
        {
            var isSteady = fault.When is null && fault.Start <= since && request.Completed.Time <= fault.End;
            if (!isSteady || CutOffBy(fault, node, history.Nodes) is not { } others) return false;
            away.UnionWith(others);
        }

        return !away.Contains(node) && 2 * away.Count < history.Nodes;
    }

    /// <summary>Gets the nodes that a fault takes from a node; null if it disturbs the rest too.</summary>
    private static IReadOnlyList<NodeId>? CutOffBy(Fault fault, NodeId node, int nodes) => fault switch
    {
        OutageFault outage => outage.Nodes,
        PartitionFault { OneWay: false } cut when cut.Side.Count + cut.Other.Count == nodes =>
            cut.Side.Contains(node) ? cut.Other : cut.Side,
        _ => null,
    };
}
