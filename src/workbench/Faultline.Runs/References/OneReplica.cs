using Faultline.Programs.Probing;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Judging.Data;
using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.References;

/// <summary>What an operation does if the service that runs its job has only one replica.</summary>
/// <param name="study">The operation.</param>
internal sealed class OneReplica(OperationStudy study)
{
    private static readonly TimeSpan Downtime = TimeSpan.FromHours(1);

    private readonly Lazy<SerialRun?> _run = new(() => RunAlone(study));

    /// <summary>Gets the replicas of one service that make the same write for one request; none if none do.</summary>
    public List<NodeId> Repeaters => RepeatersOf(study);

    /// <summary>Gets the reference; null if no work is repeated, or the operation fails with one replica.</summary>
    public SerialRun? Run => _run.Value;

    /// <summary>Gets why a difference says nothing, if only repeated work has it; otherwise null.</summary>
    public string? Explain(DataVerdict verdict)
    {
        if (Run is not { } single || ReferenceEquals(single, verdict.Nearest)) return null;
        var repeated = RepeatedWork.In(study.Judge.Judge(study.Once.Data, [single])).Select(static one => one.Subject);
        return verdict.Visible.All(change => repeated.Contains(change.Subject))
            ? "the replicas repeat this work without any fault, so the references are wrong here"
            : null;
    }

    private static List<NodeId> RepeatersOf(OperationStudy study)
    {
        var cluster = study.Rehearsal.Cluster;
        var writes = study.Sent.Calls.Where(call => study.Matters(call) && !study.Sent.IsRelay(call))
            .Where(call => !cluster.SpecOf(call.Point.Caller).IsDependency)
            .GroupBy(call => (cluster.ServiceOf(call.Point.Caller), call.Name), static call => call.Point.Caller);
        return writes.Select(static callers => callers.Distinct().Order().ToList())
            .FirstOrDefault(static callers => callers.Count > 1) ?? [];
    }

    private static SerialRun? RunAlone(OperationStudy study)
    {
        if (RepeatersOf(study) is not [var first, ..]) return null;
        var replicas = study.Rehearsal.Cluster.ReplicasOf(first);
        var kept = replicas.FirstOrDefault(study.Sent.Servers.Contains, first);
        using var branch = study.Rehearsal.Open(study.Step);
        var (session, now) = (branch.Session, branch.Session.Now);
        session.Inject(new CrashFault { Start = now, End = now + Downtime, Nodes = [.. replicas.Except([kept])] });
        session.Wait(2 * Probe.Tick);

        var trial = new DataTrial(study, branch, []);
        if (!study.Success.Fits(trial.Send(study.Move))) return null;

        // The work may wait for a lease of a replica that is gone.
        session.Wait(RecoveryWatch.UsualPatience);
        return trial.Conclude();
    }
}
