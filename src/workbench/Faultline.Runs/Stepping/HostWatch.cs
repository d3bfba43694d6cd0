using Faultline.Simulation.Worlds;
using Faultline.Workbench.Stages;
using Faultline.Workbench.Traces;

namespace Faultline.Workbench.Stepping;

/// <summary>Tracks the leader and the length of each log.</summary>
internal sealed class HostWatch : WorldObserver
{
    private readonly SortedDictionary<NodeId, StageHost> _hosts = [];

    /// <summary>The state of a host.</summary>
    public StageHost Of(NodeId id, World world) =>
        _hosts.GetValueOrDefault(id, new StageHost(id, IsUp: false, null, 0)) with { IsUp = world.IsUp(id) };

    public override void OnNodeEvent(TimeSpan time, NodeId node, in NodeEvent nodeEvent)
    {
        if (nodeEvent.Kind is not (NodeEventKind.BecameLeader or NodeEventKind.SteppedDown or NodeEventKind.Decided)) return;
        var host = _hosts.GetValueOrDefault(node, new StageHost(node, IsUp: true, null, 0));
        _hosts[node] = nodeEvent.Kind switch
        {
            NodeEventKind.BecameLeader => host with { Leads = TraceWords.Of(nodeEvent) },
            NodeEventKind.SteppedDown => host with { Leads = null },
            _ => host with { Index = Math.Max(host.Index, nodeEvent.Index) },
        };
    }

    public override void OnDown(TimeSpan time, NodeId node)
    {
        if (_hosts.TryGetValue(node, out var host)) _hosts[node] = host with { Leads = null };
    }
}
