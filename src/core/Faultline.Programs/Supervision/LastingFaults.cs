using Faultline.Simulation.Faults;
using Faultline.Simulation.Tracing;
using Faultline.Simulation.Worlds;

namespace Faultline.Programs.Supervision;

/// <summary>Knows which nodes have a fault that never ends, and which clients still ask the others.</summary>
/// <param name="world">The world.</param>
internal sealed class LastingFaults(World world) : WorldObserver
{
    private readonly OrderedDictionary<(NodeId Client, NodeId Node), TimeSpan> _asked = [];

    public override bool WantsTrace => true;

    /// <summary>
    /// Gets the hosts that such faults have struck; null if one of them cannot be laid to a few hosts.
    /// </summary>
    public IReadOnlyList<NodeId>? Faulty
    {
        get
        {
            var struck = world.Plan.Faults.Zip(world.Effects, static (fault, effect) => effect.Struck ?? fault)
                .Where(static fault => fault.IsEndless).Select(HostsOf).ToList();
            return struck.Contains(null) ? null : [.. struck.SelectMany(static hosts => hosts!).Distinct()];
        }
    }

    /// <summary>Gets the clients whose requests have reached a node without such a fault since a time.</summary>
    public IReadOnlyList<NodeId> AskingOthers(TimeSpan since) => Faulty is not { } faulty ? [] :
    [
        .. _asked.Where(one => one.Value >= since && !faulty.Contains(one.Key.Node))
            .Select(static one => one.Key.Client).Distinct(),
    ];

    public override void OnTrace(in TraceEntry entry)
    {
        if (entry.Peer.IsClient && !entry.Host.IsClient) _asked[(entry.Peer, entry.Host)] = entry.Time;
    }

    internal override bool Wants(TraceKind kind) => kind == TraceKind.Arrived;

    private static IReadOnlyList<NodeId>? HostsOf(Fault fault) => fault switch
    {
        HostFault some => some.Nodes,
        PartitionFault => fault.Lost,
        LinkFault { Node: { } node } => [node],
        PartialPartitionFault { Cuts: [var first, ..] cuts } => new[] { first.From, first.To }
            .Where(host => cuts.All(cut => cut.From == host || cut.To == host)).ToArray() is [var common, ..]
                ? [common]
                : null,
        _ => null,
    };
}
