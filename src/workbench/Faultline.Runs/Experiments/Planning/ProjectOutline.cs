using Faultline.Programs;
using Faultline.Programs.Probing;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Experiments.Predicting;
using Faultline.Workbench.Judging.Recovery;
using Faultline.Workbench.Programs;
using Faultline.Workbench.References;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Generating;

namespace Faultline.Workbench.Experiments.Planning;

/// <summary>The services, links and calls that a project has without faults. Experiments are made from it.</summary>
/// <param name="Cluster">The project.</param>
/// <param name="Baseline">Its baseline.</param>
/// <param name="Control">Its shortest control run, which also has the calls of slow jobs.</param>
/// <param name="Start">The time at which each fault begins.</param>
/// <param name="Engine">Writes the commands for a real engine.</param>
internal sealed record ProjectOutline(
    BoundCluster Cluster, ProbeResult Baseline, RunEvidence Control, TimeSpan Start, EngineCommands Engine)
{
    /// <summary>A start with more counted work takes several times as long as an experiment without one.</summary>
    private const long CostlyStart = 2 * ProgramWork.PerSecond;

    /// <summary>Gets its workload. Only the groups of data and of deployments ask for it.</summary>
    public Rehearsal Workload { get => field ?? throw new InvalidOperationException("There is no workload."); init; }

    /// <summary>Gets the models of the writes in its workload.</summary>
    public Forecast Forecast { get => field ?? throw new InvalidOperationException("There is no workload."); init; }

    /// <summary>Gets what became of each operation while the workload was made; null without a workload.</summary>
    public Reach? Reach { get; init; }

    /// <summary>Gets one node of each service that the team deploys: no dependency, and no database.</summary>
    public IEnumerable<NodeId> Deployed =>
        Services.DistinctBy(Cluster.ServiceOf).Where(node => !Cluster.SpecOf(node).IsDependency
        && (Links.Any(link => link.Caller == node && !Cluster.ReplicasOf(node).Contains(link.Callee))
            || Workload.Sent.Any(sent => sent.HasWorked && sent.Servers.Contains(node))));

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

    public bool IsCostly(NodeId node) => Baseline.StartWork.ElementAtOrDefault(node.Number - 1) > CostlyStart;

    /// <summary>Gets the names of the calls by which the operation of a step writes.</summary>
    public IEnumerable<string> WritesOf(Step step) =>
        Forecast.ModelOf(step).Writes.Select(static write => write.Call.Name).Distinct();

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
