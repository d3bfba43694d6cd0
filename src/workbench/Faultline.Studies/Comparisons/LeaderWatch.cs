using Faultline.Simulation.Worlds;

namespace Faultline.Workbench.Comparisons;

/// <summary>Finds the leader at a moment: the last node before it that reported its election.</summary>
internal sealed class LeaderWatch(TimeSpan moment) : WorldObserver
{
    /// <summary>The current leader; the first node if there is none.</summary>
    public NodeId Leader { get; private set; } = NodeId.Node(1);

    public override void OnNodeEvent(TimeSpan time, NodeId node, in NodeEvent nodeEvent)
    {
        if (nodeEvent.Kind == NodeEventKind.BecameLeader && time < moment) Leader = node;
    }
}
