using Faultline.Workbench.Conventions;

namespace Faultline.Workbench.Judging.Data;

/// <summary>A request that has come before the first call of a job. What it has cancelled must stay so.</summary>
/// <remarks>
/// A job may rightly change what it finds when it begins, and no reference has an earlier request. Only the state that
/// users were shown tells that this job was not to finish.
/// </remarks>
/// <param name="Write">The write that has started the job.</param>
/// <param name="Events">What has happened, as the beginning of a sentence.</param>
/// <param name="Verdict">How the data differs from that right after the request.</param>
/// <param name="Finished">The data of a job that nobody has disturbed.</param>
internal sealed record IgnoredCancellation(WriteFacts Write, string Events, DataVerdict Verdict, Observation Finished)
    : ScriptEvidence
{
    public override ScriptResult Judge()
    {
        var finished = new DataColumns(Finished.Records);
        var wrong = Verdict with { Visible = [.. Verdict.Visible.Where(IsFinishedAnyway)] };
        if (wrong.LooksRight) return ScriptResult.Passed;
        var sentence = $"{Events}, and then {WriteFacts.Clearest(wrong)}";
        return Write.Accuse(wrong, DataBug.Race, sentence, InterruptedJob.JobAdvice, isAcknowledged: true);

        bool IsFinishedAnyway(DataChange change) => change is { Column: { } column, View.IsOnTheSide: false }
            && StateNames.IsCancelled(change.Expected) && !StateNames.IsCancelled(change.Actual)
            && finished.Has(column, change.Actual);
    }
}
