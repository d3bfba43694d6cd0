using Faultline.Programs.Probing;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Judging.Oracles;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Scripts;

namespace Faultline.Workbench.Experiments.Kinds;

/// <summary>The services, links and calls that a project has without faults. Experiments are made from it.</summary>
/// <param name="Cluster">The project.</param>
/// <param name="Baseline">Its baseline.</param>
/// <param name="Control">Its shortest control run, which also has the calls of slow jobs.</param>
/// <param name="Start">The time at which each fault begins.</param>
/// <param name="Engine">Writes the commands for a real engine.</param>
internal sealed record ProjectOutline(
    BoundCluster Cluster, ProbeResult Baseline, RunEvidence Control, TimeSpan Start, EngineCommands Engine)
{
    /// <summary>Gets the nodes that still run after the baseline.</summary>
    public IReadOnlyList<NodeId> Services { get; } =
        [.. Baseline.Probes.Where(static probe => probe.Kind == ProbeKind.Process).Select(static probe => probe.Host)];

    public IReadOnlyList<ServiceLink> Links => Control.Probed.Links;

    public Usage Usage { get; } = new(Control);

    public IReadOnlyList<RecurringCall> RecurringCalls { get; } = [.. RecurringCall.In(Control)];

    /// <summary>Gets the distinct calls between services that do more than prepare a connection.</summary>
    public IReadOnlyList<SeenCall> Calls => field ??=
    [
        .. Baseline.Calls.Concat(Control.Probed.BackgroundCalls.Where(IsOfSlowJob))
            .Where(static call => !call.Site.Caller.IsClient && !call.IsSetup),
    ];

    public string NameOf(NodeId node) => Cluster.NameOf(node);

    /// <summary>Gets the words <c>from A to B</c>.</summary>
    public string Between(ServiceLink link) => $"from {NameOf(link.Caller)} to {NameOf(link.Callee)}";

    public TimeSpan After(int seconds) => Start + TimeSpan.FromSeconds(seconds);

    /// <summary>Gets the longest time between two successes of a call; null if it does not recur.</summary>
    public TimeSpan? PeriodOf(SeenCall call) => RecurringCalls
        .FirstOrDefault(other => other.IsSame(new(call.Site.Caller, call.Site.Callee, call.Site.Name, [])))?.Period;

    /// <summary>Gets whether the file keeps a kind of fault away from a node.</summary>
    public bool IsSpared(NodeId node, string kind) =>
        new SparedHosts(Cluster.Excluded).Has(node, FaultKinds.All.First(known => known.Name == kind));

    /// <summary>Creates a fault that shuts services down gracefully.</summary>
    public AbsentFault Stop(int seconds, params NodeId[] nodes) =>
        new() { Start = Start, End = After(seconds), Nodes = nodes };

    /// <summary>Creates a fault that resets the connections of a link, idle ones too.</summary>
    public ConnectionResetFault Reset(ServiceLink link) => new()
    {
        Start = Start,
        End = After(ExperimentKind.Short),
        Nodes = [link.Caller],
        Peer = link.Callee,
        Idle = true,
    };

    private bool IsOfSlowJob(SeenCall call) =>
        PeriodOf(call) is not null && Baseline.Calls.All(known => known.Site with { During = null } != call.Site);
}
