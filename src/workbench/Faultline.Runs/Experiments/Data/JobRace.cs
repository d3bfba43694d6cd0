using Faultline.Workbench.Conventions;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Judging;
using Faultline.Workbench.References;
using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.Experiments.Data;

/// <summary>Sends a request for the object of a job, before the job's first read and between its calls.</summary>
internal sealed class JobRace() : DataKind("race-with-job")
{
    private const int MaxPartners = 3;

    public override DataCheckKind Check => DataCheckKind.Race;

    public override bool CanBeSwept => false;

    protected override string Column => "race";

    public override IEnumerable<Experiment> List(ProjectOutline project, DataSubject subject, OperationStudy study)
    {
        if (subject.IsRepetition || study.JobCalls is not [var first, ..]) yield break;

        // A heavy server has small jobs after most requests, such as notifications.
        var isCostly = project.IsCostly(first.Point.Caller) && !study.MayRepeatJob(first.Point.Caller);
        var stages = new JobStages(study).List();
        foreach (var partner in PartnersOf(study).Take(isCostly ? 1 : MaxPartners))
        {
            var step = study.Rehearsal.StepOf(partner.Step);
            var script = new ExperimentScript(study.Rehearsal.Text) { Moves = [study.Move, partner] };
            foreach (var call in stages.Take(isCostly ? 1 : stages.Count))
            {
                var description =
                    $"`{step.Operation}` comes while the job of `{study.Step.Operation}` is at {WordsOf(call)}";
                var suffix = $"{Slug(step.Key)}.{SlugOf(call)}";
                var experiment = Create(subject, suffix, description, script with { Call = call });
                yield return experiment with { CanWait = isCostly };
            }
        }
    }

    protected override ScriptEvidence Perform(ScriptedRun run, OperationStudy study) =>
        new JobOverlap(run, WordsOf(run.Call)).Perform();

    /// <summary>Gets the writes of the new object, and then those of the objects that the request names.</summary>
    /// <remarks>The deletion of an object comes before those of its parts, which have longer paths.</remarks>
    private static IEnumerable<Move> PartnersOf(OperationStudy study)
    {
        var (step, requests) = (study.Step, study.Rehearsal.Requests);
        var writes = requests.Steps
            .Where(static other => other is { IsRead: false, IsLogin: false, User: "", Variant: null })
            .Where(other => other.Key != step.Key && !OperationNames.IsLogout(other.Key))
            .OrderBy(static other => (!other.IsDeletion, other.Key.Count('/'))).ToList();
        var ofNew = writes.Where(other => NewObjects.IdIn(other with { Body = "" }, step, requests) is not null);
        var ofNamed = writes.Where(other => ChangesObject(other) && step.Objects.Contains(ObjectOf(other)));
        return ofNew.Select(other => (other.Key, Move: new Move(other.Name) { NewObjectOf = step.Name }))
            .Concat(ofNamed.Select(static other => (other.Key, Move: new Move(other.Name))))
            .DistinctBy(static partner => partner.Key).Select(static partner => partner.Move);

        static string? ObjectOf(Step other) => (other with { Body = "" }).Objects.LastOrDefault();

        // Any other request below the path of an object adds a part to it.
        static bool ChangesObject(Step other) => other.Key.EndsWith('*') || other.Body is "" or "{}";
    }
}
