using Faultline.Simulation.Faults;

namespace Faultline.Workbench.Programs;

/// <summary>
/// Keeps drawn and aimed faults away from the nodes that ask for that. A list of faults strikes what it names.
/// </summary>
/// <param name="excluded">Each host with each group of faults from which it is excluded.</param>
internal sealed class SparedHosts(IReadOnlySet<(NodeId Host, string Group)> excluded)
{
    private const string All = "all";

    /// <summary>Gets whether faults of a kind must keep away from a host.</summary>
    public bool Has(NodeId host, FaultKind kind) =>
        excluded.Contains((host, All)) || excluded.Contains((host, GroupOf(kind)));

    /// <summary>Gets a kind whose faults are drawn as if the spared hosts were not there.</summary>
    public FaultKind Apply(FaultKind kind) => excluded.Count == 0 ? kind : kind with
    {
        Draw = draw =>
        {
            NodeId[] nodes = [.. draw.Cluster.Nodes.Where(node => !Has(node, kind))];
            if (nodes.Length == draw.Cluster.Nodes.Count) return kind.Draw(draw);
            if (nodes.Length == 0) return null;
            draw = draw with
            {
                Cluster = draw.Cluster with { Nodes = nodes, Members = nodes },
                Victims = [.. draw.Victims.Intersect(nodes).DefaultIfEmpty(nodes[0])],
            };
            var fault = kind.Draw(draw);
            return fault is LinkFault { Node: null } ofAll ? ofAll with { Node = draw.OneNode() } : fault;
        },
    };

    /// <summary>
    /// Takes the spared hosts out of a fault that a search has made or changed; null if nothing is left of it.
    /// </summary>
    public Fault? Narrow(Fault fault, Cluster hosts)
    {
        if (excluded.Count == 0) return fault;
        var kind = FaultKinds.Of(fault);
        NodeId[] Open(IEnumerable<NodeId> some) => [.. some.Where(host => !Has(host, kind))];

        // Its first node only stands for the one that the aim will choose.
        if (fault is { Aim: { } aim, First: { } first } && Has(first, kind) && Open(hosts.Nodes) is [var other, ..])
            fault = fault.AimedAt(other) with { Aim = aim };
        return fault switch
        {
            HostFault some => Open(some.Nodes) is [_, ..] nodes ? some with { Nodes = nodes } : null,
            PartitionFault { Shape: null } cut => (Open(cut.Side), Open(cut.Other)) is ([_, ..] side, [_, ..] rest)
                ? cut with { Side = side, Other = rest }
                : null,
            _ => fault,
        };
    }

    private static string GroupOf(FaultKind kind) => kind.Name switch
    {
        CrashFault.Name or PowerLossFault.Name or DiskLossFault.Name => "kill",
        PauseFault.Name or SlowCpuFault.Name => "pause",
        DeployFault.Name or AbsentFault.Name => "stop",
        _ => kind.Group is "network" or "connections" ? "network" : All,
    };
}
