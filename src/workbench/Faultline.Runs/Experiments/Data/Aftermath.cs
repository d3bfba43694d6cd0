using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Judging.Data;
using Faultline.Workbench.References;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.Experiments.Data;

/// <summary>Records what a comparison of data cannot show, after that comparison has found nothing.</summary>
/// <param name="run">The experiment.</param>
/// <param name="trial">Its requests so far.</param>
/// <param name="story">Its story.</param>
internal sealed class Aftermath(ScriptedRun run, DataTrial trial, DataStory story)
{
    /// <summary>Gets the line of a log that explains a failure since some time; null for none.</summary>
    public static string? LogOf(ScriptedRun run, TimeSpan since) =>
        Complaints.Find(run.Branch, run.Cluster, run.Study.Sent.Servers, since);

    /// <summary>Opens the new objects that lists show.</summary>
    /// <param name="events">What has happened, as the beginning of a sentence.</param>
    public ScriptEvidence OpenListedObjects(string events)
    {
        var (objects, start) = (new ListedObjects(run.Study), run.Session.Now);
        if (!objects.HasReads) return ScriptEvidence.AsUsual;
        var opened = objects.Await(trial, run.Branch);
        var log = opened.Exists(static one => one.Reply.IsFailure) ? LogOf(run, start) : null;
        return new BrokenObjects(story.Facts, events, opened, objects.Usual) { Log = log };
    }

    /// <summary>Looks for a read that fails, if the fault has met the service's own disk.</summary>
    /// <param name="events">What has happened, as the beginning of a sentence.</param>
    public ScriptEvidence FindUnreadable(string events)
    {
        if (run.Script.Call is not { IsLocal: true } || run.Session.HasEnded) return ScriptEvidence.AsUsual;
        var study = run.Study;
        if (trial.Look().Failed.Except(study.Once.Data.Failed).FirstOrDefault() is not { } read)
            return ScriptEvidence.AsUsual;
        return new UnreadableData(story.Facts, events, read, new(WorksAfterRestart)) { Log = LogOf(run, trial.Start) };

        bool WorksAfterRestart() => !study.Run([study.Move], MaskReason.Restart).Data.Failed.Contains(read);
    }

    /// <summary>Starts one more job of the same kind.</summary>
    /// <param name="events">What has happened, as the beginning of a sentence.</param>
    /// <param name="serial">The requests of the reference that the data is nearest to.</param>
    /// <param name="start">When the experiment has begun.</param>
    public ScriptEvidence RunLaterJob(string events, IReadOnlyList<Move> serial, TimeSpan start)
    {
        var job = new LaterJob(run.Study);
        if (job.LastWrite is not { } last) return ScriptEvidence.AsUsual;
        var isStuck = job.IsStuckIn(run.Branch);
        return new StuckJobs(story.Facts, events, last.Name, isStuck, new(() => job.FinishesAfter(serial)))
        {
            Log = isStuck ? Complaints.Find(run.Branch, run.Cluster, [last.Point.Caller], start) : null,
        };
    }

    /// <summary>Lets daily jobs run, if the evidence shows a wrong counter.</summary>
    public ScriptEvidence WithNextDay(ScriptEvidence evidence, DataComparison comparison, DataVerdict verdict) =>
        new CountedAgain(evidence, new(() => NextDay.Repairs(trial, comparison, verdict)))
        {
            Masked = comparison.Masked,
        };
}
