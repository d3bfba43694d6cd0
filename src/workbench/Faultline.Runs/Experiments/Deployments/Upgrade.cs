using Faultline.Programs.Http;
using Faultline.Programs.Probing;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Branching;
using Faultline.Workbench.Experiments.Kinds;
using Faultline.Workbench.Experiments.Scripted;
using Faultline.Workbench.Judging;

namespace Faultline.Workbench.Experiments.Deployments;

/// <summary>Creates data with the old image of a service, and replaces its replicas one by one.</summary>
/// <remarks>
/// Old data must stay readable, and old replicas must work beside new ones. A rollback is only reported.
/// </remarks>
internal sealed class Upgrade() : ScriptKind("upgrade")
{
    private const int MaxOperations = 12;

    public override IEnumerable<Experiment> List(ProjectOutline project)
    {
        Move[] moves =
        [
            .. Traffic.Operations(project.Workload).Take(MaxOperations).Select(static sent => new Move(sent.Step.Name)),
        ];
        var script = new ExperimentScript(project.Workload.Text) { Moves = moves };
        return NodesOf(project.Cluster).OrderBy(node => !project.Services.Contains(node)).Take(1)
            .Select(node => OfDeployment(project, node, "", $"{project.Cluster.ServiceOf(node)} is upgraded", script));
    }

    public override ScriptResult Perform(ScriptedRun run)
    {
        var service = run.Cluster.ServiceOf(run.Target);
        if (run.Script.Moves is not [_, ..])
            return new ScriptResult { Gap = $"no request works with the old {service}" };
        var load = Traffic.Repeatable(run, run.Branch);
        var data = new StoredData(run.Rehearsal, run.Branch);
        var nodes = NodesOf(run.Cluster).OrderBy(run.Session.IsUp).ToList();
        foreach (var (index, node) in nodes.Index())
        {
            if (!Replace(run, node, load))
            {
                return run.Accuse(
                    node, Symptom.NotReady,
                    $"the new version of {run.Cluster.NameOf(node)} does not start with the data of the old one",
                    "let its migration handle the rows and files that the old version has written");
            }

            if (FindFailureOfOld(run, nodes[(index + 1)..], load) is not { } failure) continue;
            return run.Accuse(node, Symptom.BadResponse, $"after {run.Cluster.NameOf(node)} is upgraded, {failure}",
                "change the data in steps that both versions understand: add first, "
                    + "and remove only in a later release");
        }

        if (data.FindLoss(run) is var (loss, _))
            return run.Accuse(
                run.Target, Symptom.WrongData, $"after {service} is upgraded, {loss}",
                "migrate the data of the old version, or let the new one read it");

        var trouble = nodes.TrueForAll(node => Replace(run, node, []))
            ? data.FindLoss(run)?.Words
            : "the old version does not start";
        return ScriptResult.Noting(
            $"rollback {service}",
            $"a rollback of {service} {(trouble is null ? "works" : $"does not work: {trouble}")}");
    }

    private static IEnumerable<NodeId> NodesOf(BoundCluster cluster) =>
        cluster.Programs.Hosts.Nodes.Where(
            node => cluster.Spec.Probes?.UpgradeFrom?.ContainsKey(cluster.ServiceOf(node)) == true);

    /// <summary>Gives a node its next version while reads are open. A job, such as a migration, runs again.</summary>
    private static bool Replace(ScriptedRun run, NodeId node, List<SentStep> load)
    {
        foreach (var sent in load.Where(static sent => sent.Step.IsRead)) run.Branch.Begin(sent.Request!);
        return run.Session.ProgramsOf(node).Result is null
            ? StoredData.Deploy(run.Branch, node)
            : run.Session.RunNextVersion(node, Recovery.UsualPatience);
    }

    /// <summary>Sends each request to an old replica, and describes one that keeps failing; null for none.</summary>
    private static string? FindFailureOfOld(ScriptedRun run, List<NodeId> old, List<SentStep> load)
    {
        const int tries = 4;
        foreach (var sent in load)
        {
            if (ToOld(run.Cluster, sent, old) is not { } request) continue;
            var reply = run.Branch.Send(request);
            for (var again = 1; again < tries && reply.IsFailure; again++)
            {
                run.Session.Wait(TimeSpan.FromSeconds(10));
                reply = run.Branch.Send(request);
            }

            if (reply.IsFailure)
                return $"the old version on {run.Cluster.NameOf(request.Node)} responds to `{sent.Step.Operation}` "
                    + $"with {reply.Outcome}";
        }

        return null;
    }

    /// <summary>
    /// Gets the request as an old replica would get it, from its user or from a proxy; null if none would.
    /// </summary>
    private static NodeRequest? ToOld(BoundCluster cluster, SentStep sent, List<NodeId> old)
    {
        var request = sent.Request!;
        var hops = sent.Calls.Where(call => call.Http?.Method == request.Http.Method)
            .Select(static call => (Node: call.Point.Callee, call.Port, call.Http!.Target))
            .Prepend((request.Node, request.Port, request.Http.Target));
        return (
            from hop in hops
            from node in cluster.ReplicasOf(hop.Node).Intersect(old)
            where request.Http.Target.EndsWith(hop.Target, StringComparison.Ordinal)
            let url = hop.Node == request.Node
                ? request.Http.Url
                : HttpRequest.UrlOf($"http://{request.Http.Url.Authority}{hop.Target}")
            select new NodeRequest(node, hop.Port, request.Http with { Url = url })).FirstOrDefault();
    }
}
