using Faultline.Programs.Probing;
using Faultline.Programs.Sessions;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Judging.Deployments;
using Faultline.Workbench.References;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.Experiments.Deployments;

/// <summary>Cuts one replica behind a proxy from a dependency, while requests keep coming.</summary>
internal sealed class LoneCut() : ScriptKind("while-cut")
{
    /// <summary>Docker's default health check needs 90 s to give up a replica.</summary>
    private const int SecondsForHealthChecks = 100, SecondsOfLook = 6, PerSecond = 2;

    public override IEnumerable<Experiment> List(ProjectOutline project)
    {
        var cluster = project.Cluster;
        var uses = Traffic.Operations(project.Workload).OrderBy(static sent => !sent.Step.IsRead)
            .SelectMany(static sent => sent.Calls, static (sent, call) => (Sent: sent, Call: call))
            .Where(use => IsOfReplicaBehindProxy(use.Sent, use.Call))
            .DistinctBy(use => cluster.ServiceOf(use.Call.Point.Caller));
        foreach (var (sent, call) in uses)
        {
            var (replica, dependency, _, _) = call.Point;
            Move[] moves = [new(sent.Step.Name)];
            var script = new ExperimentScript(project.Workload.Text) { Call = call.Site, Moves = moves };
            var description = $"{project.NameOf(replica)} alone cannot reach {project.NameOf(dependency)}";
            yield return OfDeployment(project, replica, project.NameOf(dependency), description, script);
        }

        bool IsOfReplicaBehindProxy(SentStep sent, MadeCall call) =>
            sent.Servers.Skip(1).Contains(call.Point.Caller) && cluster.ReplicasOf(call.Point.Caller).Count > 1
            && !project.IsSpared(call.Point.Caller, PartialPartitionFault.Name)
            && !project.IsSpared(call.Point.Callee, PartialPartitionFault.Name);
    }

    public override ScriptEvidence Perform(ScriptedRun run)
    {
        if (Traffic.Repeatable(run, run.Branch) is not [var sent]) return ScriptEvidence.NoEffect;
        var (now, request) = (run.Session.Now, sent.Request! with { Timeout = ServiceOutage.Patience });
        run.Session.Inject(new PartialPartitionFault
        {
            Start = now,
            End = now + RecoveryWatch.UsualPatience,
            Cuts = [new(run.Call.Caller, run.Call.Callee)],
        });
        Traffic.Arrive(run.Branch, [request], perSecond: 0.2, SecondsForHealthChecks);
        var replies = Traffic.Arrive(run.Branch, [request], PerSecond, SecondsOfLook).ConvertAll(run.Session.Await);
        return new CutReplica(
            run.ServiceOf(run.Target), run.Cluster.NameOf(run.Call.Callee), sent.Step.Operation, replies,
            run.Session.PassesHealthCheck(run.Target));
    }
}
