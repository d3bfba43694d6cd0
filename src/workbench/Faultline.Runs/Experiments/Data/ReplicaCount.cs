using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Judging.Data;
using Faultline.Workbench.References;
using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.Experiments.Data;

/// <summary>Compares an operation with one replica, if its trace has the same write from several.</summary>
internal sealed class ReplicaCount() : DataKind("replicas")
{
    public override DataCheckKind Check => DataCheckKind.Replicas;

    public override bool CanBeSwept => false;

    public override IEnumerable<Experiment> List(ProjectOutline project, DataSubject subject, OperationStudy study)
    {
        if (subject.IsRepetition || study.OneReplica.Repeaters is not [var first, ..]) yield break;
        var service = project.Cluster.ServiceOf(first);
        yield return Create(
            subject, service, $"`{subject.Step.Operation}` is compared with one replica of {service}",
            new ExperimentScript(study.Rehearsal.Text));
    }

    protected override ScriptEvidence Perform(ScriptedRun run, OperationStudy study)
    {
        if (study.OneReplica.Run is not { } single)
            return ScriptEvidence.Missing($"`{study.Step.Operation}` does not work with one replica");

        var (trial, story, start) = (new DataTrial(study, run.Branch, []), new DataStory(run), run.Session.Now);
        story.Tell(1, trial.RequestOf(study.Move) ?? study.Sent.Request!);
        if (!study.Success.Fits(trial.Send(study.Move))) return ScriptEvidence.NoEffect;
        trial.Settle(TimeSpan.Zero);
        story.Tell(study.CallsSince(run.Session, start), request: 1);

        var comparison = new DataComparison(trial, hasFailure: false);
        var verdict = comparison.Await([single], ifGivenUp: []);
        if (comparison.Blindness is { } gap) return ScriptEvidence.Missing(gap);
        var names = study.OneReplica.Repeaters.ConvertAll(run.Cluster.NameOf);
        return new RepeatedWork(story.Facts, names, verdict) { Masked = comparison.Masked };
    }
}
