using Faultline.Programs;
using Faultline.Programs.Probing;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Branching;
using Faultline.Workbench.Experiments.Kinds;
using Faultline.Workbench.Experiments.Scripted;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Requests.Generating;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Experiments.Deployments;

/// <summary>
/// A service gets a new container, which keeps only its volumes. What was acknowledged must be there.
/// </summary>
internal sealed class NewContainer() : ScriptKind("new-container")
{
    public override IEnumerable<Experiment> List(ProjectOutline project) =>
        from node in project.Services.DistinctBy(project.Cluster.ServiceOf)
        where project.Cluster.SpecOf(node) is { Image: not null, Upgrade: null }
            && !project.IsSpared(node, DeployFault.Name)
            && StoredData.ReadsOf(project.Workload).Any()
        select OfDeployment(
            project, node, "", $"{project.NameOf(node)} gets a new container", new(project.Workload.Text));

    public override ScriptResult Perform(ScriptedRun run)
    {
        var (node, service) = (run.Target, run.Cluster.ServiceOf(run.Target));
        var data = new StoredData(run.Rehearsal, run.Branch);
        var isUp = run.Cluster.ReplicasOf(node).TrueForAll(replica => StoredData.Deploy(run.Branch, replica));
        if (!isUp && !run.Session.HasEnded)
        {
            return run.Accuse(node, Symptom.NotReady, $"{service} does not start in a new container",
                $"let {service} start with the data that its volumes and the other services already have");
        }

        if (data.FindLoss(run) is not var (loss, reply)) return ScriptResult.Passed;
        var sentence = $"after {service} gets a new container, {loss}";
        var isStore = run.Cluster.SpecOf(node).IsDependency
            || run.Rehearsal.Sent.All(sent => !sent.Servers.Contains(node));
        if (isStore && !HasVolume(run.Cluster.SpecOf(node).Image!))
            return ScriptResult.Noting($"volume {service}", $"{sentence}: {service} has no volume");
        if (reply.Status == 0 || (isStore && reply.IsFailure) || Site.IsDenial(reply))
            return new ScriptResult { Gap = $"{sentence}, so its data cannot be read" };
        return run.Accuse(
            node, Symptom.WrongData, sentence,
            $"keep the data of {service} in a volume or a database, and check the path of its volume");
    }

    private static bool HasVolume(ImageSpec image) => image.Volumes.Count > 0
        || image.Mounts.Any(static mount => mount is { Kind: MountKind.Volume or MountKind.Bind, IsReadOnly: false }
            && !mount.Target.Contains("init", StringComparison.Ordinal) && !Path.HasExtension(mount.Target));
}
