using Faultline.Simulation.Worlds;

namespace Faultline.Maelstrom;

/// <summary>Watches a run of <see cref="MaelstromSystem"/> for what cannot wait until its result.</summary>
/// <param name="world">The world of the run.</param>
/// <param name="cluster">The nodes and clients.</param>
/// <param name="notice">Takes a sentence that says why the run is slow; null for nobody.</param>
public sealed class MaelstromWatch(World world, Cluster cluster, Action<string>? notice) : WorldObserver
{
    /// <summary>
    /// Gets whether a client waits for an answer. As in the original, the run is not over until none does.
    /// </summary>
    public bool IsWaiting => cluster.Clients.Any(client => world.NodeOn(client) is MaelstromClient { IsWaiting: true });

    public override void OnNodeEvent(TimeSpan time, NodeId node, in NodeEvent nodeEvent)
    {
        if (Problem.IsUrgent(nodeEvent)) notice?.Invoke(nodeEvent.Text!);
    }
}
