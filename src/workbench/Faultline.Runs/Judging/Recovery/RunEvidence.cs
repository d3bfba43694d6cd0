using Faultline.Programs;
using Faultline.Programs.Probing;
using Faultline.Simulation.Faults;

namespace Faultline.Workbench.Judging.Recovery;

/// <summary>What was observed in an experiment or in a control run. It is plain data, without logs or traces.</summary>
/// <param name="Hosts">What the project's file says about each host.</param>
/// <param name="Plan">The faults.</param>
/// <param name="Probed">What the probes have observed.</param>
internal sealed record RunEvidence(IReadOnlyList<HostFacts> Hosts, FaultPlan Plan, ProbeResult Probed)
{
    /// <summary>Gets the service that the faults disturb, or a callee and then its caller; none for all.</summary>
    public IReadOnlyList<NodeId> Targets { get; init; } = [];

    /// <summary>Gets the crashes of processes, and the reports of sanitizers.</summary>
    public IReadOnlyList<SurvivedCrash> Crashes { get; init; } = [];

    /// <summary>Gets what the checks of the history, the assertions and the last commands have found.</summary>
    public IReadOnlyList<Finding> DataFailures { get; init; } = [];

    /// <summary>Gets whether test commands have waited until all other probes had recovered.</summary>
    public bool HaveCommandsWaited { get; init; }

    /// <summary>Gets whether a command that keeps failing said the same at its first try after the faults.</summary>
    public bool CommandFailsAlike { get; init; }

    /// <summary>Gets whether it has waited only for the background calls that its fault disturbs.</summary>
    public bool IsBrief { get; init; }

    public string TraceHash { get; init; } = "";

    /// <inheritdoc cref="ProgramInputs.Paths"/>
    public IReadOnlyList<string> OpenedFiles { get; init; } = [];

    /// <summary>Gets the time from the first fault to the end of the probes.</summary>
    public TimeSpan Length => Probed.Ended - Probed.Begun;

    /// <summary>Gets whether timers that follow the wall clock are rightly late.</summary>
    public bool IsClockSetBack => Plan.Faults.Any(static fault => fault is ClockJumpFault);

    /// <summary>Gets the probes that still failed when a correct system had had its time.</summary>
    public IEnumerable<ProbeState> Failing => Probed.Probes.Where(static probe => probe.Standing == Standing.Failing);

    public HostFacts FactsOf(NodeId host) => Hosts.First(facts => facts.Id == host);

    public string NameOf(NodeId host) => FactsOf(host).Name;

    public ServiceState StateOf(NodeId node) => Probed.Services.First(service => service.Host == node);

    /// <summary>Gets whether two nodes run one program, so that either may do the work of the other.</summary>
    public bool AreReplicas(NodeId node, NodeId other) => FactsOf(node).Program == FactsOf(other).Program;

    /// <summary>Creates a finding about a host.</summary>
    public Finding Accuse(NodeId host, Symptom symptom, string description) =>
        new(NameOf(host), symptom, description) { Host = host, IsDependency = FactsOf(host).IsDependency };

    /// <summary>Gets how long after the faults a run must be watched to reach a time; null if this one has.</summary>
    public TimeSpan? WatchToReach(TimeSpan time) => Probed.Ended < time ? time - Probed.Healed : null;
}

/// <summary>What the file of a project says about a node or a client.</summary>
/// <param name="Id">The host.</param>
/// <param name="Name">Its name.</param>
/// <param name="Program">What tells its program from others, whatever its arguments are.</param>
internal sealed record HostFacts(NodeId Id, string Name, string Program)
{
    /// <summary>Gets whether it is software of others, which the project only uses.</summary>
    public bool IsDependency { get; init; }

    public bool HasRestartPolicy { get; init; }

    /// <summary>Gets the nodes for which its first start waits.</summary>
    public IReadOnlyList<NodeId> Needs { get; init; } = [];
}
