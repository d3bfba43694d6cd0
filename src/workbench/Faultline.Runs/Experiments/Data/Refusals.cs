using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Judging;
using Faultline.Workbench.References;

namespace Faultline.Workbench.Experiments.Data;

/// <summary>Lets an operation be refused more often than a pool is large.</summary>
internal sealed class Refusals() : DataKind("refusals")
{
    public override DataCheckKind Check => DataCheckKind.Refusal;

    public override bool NeedsOnlyStatuses => true;

    /// <summary>In a heavy server, only a suspicion from the trace is worth the requests.</summary>
    public override IEnumerable<Experiment> List(ProjectOutline project, DataSubject subject, OperationStudy study)
    {
        if (subject.IsRepetition || study.Refusal is not { } refusal) yield break;
        var isCheap = !study.Sent.Servers.Any(project.IsCostly);
        if (!refusal.MayLeak && !(isCheap && refusal.UsesPool)) yield break;

        var script = new ExperimentScript(study.Rehearsal.Text);
        yield return Create(subject, "", $"`{subject.Step.Operation}` is refused many times", script) with
        {
            CanWait = !refusal.MayLeak,
        };
    }

    protected override ScriptEvidence Perform(ScriptedRun run, OperationStudy study) => new RefusedWrite(run).Perform();
}
