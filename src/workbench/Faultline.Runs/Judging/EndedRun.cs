using Faultline.Programs;
using Faultline.Programs.Probing;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Judging;

/// <summary>All that is known of a run of programs when it is judged.</summary>
/// <param name="Cluster">The programs.</param>
/// <param name="Setup">The run, with its faults at the times at which they were injected.</param>
/// <param name="Result">Its end.</param>
/// <param name="Record">What its programs have printed.</param>
/// <param name="History">The operations of the clients.</param>
internal sealed record EndedRun(
    BoundCluster Cluster, RunSetup Setup, ProgramResult Result, ProgramRecord Record, History History)
{
    public ClusterSpec Spec => Cluster.Spec;

    public HostLogs Logs => Record.Log.Logs;

    /// <summary>Gets whether the nodes became ready and were set up, so that the clients could start.</summary>
    public bool HasFormed => Result.Phase >= RunPhase.Serving;

    /// <summary>Gets when the first fault with an effect began; null if there was none.</summary>
    public TimeSpan? FirstEffect => Setup.Plan.Faults
        .Zip(Result.Effects, (fault, effect) => FaultReport.Create(fault, effect, Result.VirtualTime))
        .Where(static fault => !fault.IsInert).Min(static fault => (TimeSpan?)fault.Start);

    /// <summary>Gets whether a fault never ends. Nodes need not recover then.</summary>
    public bool HasEndlessFault => Setup.Plan.HasEndlessFault;

    /// <summary>
    /// Gets the processes that a memory limit has killed while the run went on, unless the file allows that. No program
    /// means to be killed, so neither a parent nor a restart policy excuses it.
    /// </summary>
    public IEnumerable<ProgramCrash> OomKills => Result.Survived.Select(static one => one.First)
        .Where(one => one.Kind == CrashKinds.OutOfMemory && !Spec.Allowed.Has(Allowances.OomKills));

    /// <summary>Gets the end of a sentence that says when the faults ended; empty if there were none.</summary>
    public static string AfterFaults(TimeSpan healed) =>
        healed > TimeSpan.Zero ? $", although the last fault ended at {TimeWords.Of(healed)}" : "";

    public string NameOf(NodeId host) => Cluster.NameOf(host);

    /// <summary>Gets the name by which a user knows the host of a probe.</summary>
    public string SubjectOf(ProbeState probe) =>
        probe.Kind == Faultline.Programs.Probing.ProbeKind.Workload ? "clients" : NameOf(probe.Host);

    public ContainerOptions PolicyOf(NodeId node) => Cluster.Programs.Containers[node];

    /// <summary>Gets the end of a sentence that quotes the last output of a node's probe; empty for none.</summary>
    public string Quote(NodeId node, string probe) => probe is "" ? ""
        : (PolicyOf(node).HealthCheck is null ? ", and `ready`" : ": its check")
            + $" says \"{Printable.Line(probe.Split('\n')[^1])}\"";
}
