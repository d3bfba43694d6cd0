using Faultline.Simulation.Faults;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Programs;

/// <summary>
/// Keeps drawn and aimed faults away from the nodes that ask for that. A list of faults strikes what it names.
/// </summary>
/// <param name="excluded">Each host with each group of faults from which it is excluded.</param>
internal sealed class SparedHosts(IReadOnlySet<(NodeId Host, string Group)> excluded)
{
    private const string All = "all";

    /// <summary>One run of an application out of so many can restart it.</summary>
    private const ulong RestartShare = 3;

    /// <summary>Whether the draw alone spares some hosts, so that an aim could still choose them.</summary>
    private bool DropsAims { get; init; }

    /// <summary>Gets the hosts that the drawn faults of a run spare.</summary>
    /// <remarks>
    /// The default faults of an application leave the disks of marked dependencies alone: its authors can mend
    /// nothing there. And most seeds never restart the application, since that cures a stuck worker or a leaked pool
    /// before anybody looks.
    /// </remarks>
    public static SparedHosts In(ProgramSystem system, RunSettings run)
    {
        var cluster = system.With(run);
        if (cluster.Application is [] || run.Faults != system.Defaults.Faults) return new(cluster.Excluded);
        var keepsRunning = run.Seed % RestartShare != 1;
        string[] GroupsOf(NodeId node) => cluster.SpecOf(node).IsDependency ? ["disk", PowerLossFault.Name]
            : keepsRunning && cluster.Application.Contains(node) ? ["disk", "kill", "stop"]
            : [];
        var more = cluster.Programs.Hosts.Nodes.SelectMany(GroupsOf, static (node, group) => (node, group));
        return new(cluster.Excluded.Concat(more).ToHashSet()) { DropsAims = true };
    }

    /// <summary>Gets whether faults of a kind must keep away from a host.</summary>
    public bool Has(NodeId host, FaultKind kind) =>
        Array.Exists([All, GroupOf(kind), kind.Group, kind.Name], group => excluded.Contains((host, group)));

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
        if (DropsAims && Open(hosts.Nodes).Length < hosts.Nodes.Count) fault = fault with { Aim = null };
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
