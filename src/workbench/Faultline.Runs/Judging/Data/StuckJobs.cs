namespace Faultline.Workbench.Judging.Data;

/// <summary>One more request after an experiment. Its job must finish, if it does so without the experiment.</summary>
/// <param name="Write">The write.</param>
/// <param name="Events">What the experiment has done, as the beginning of a sentence.</param>
/// <param name="LastWrite">The name of the last write of the job.</param>
/// <param name="IsStuck">Whether the request is acknowledged, and its job does not make that write.</param>
/// <param name="FinishesUsually">Whether it does after the same requests without an overlap or a fault.</param>
internal sealed record StuckJobs(
    WriteFacts Write, string Events, string LastWrite, bool IsStuck, Lazy<bool> FinishesUsually) : ScriptEvidence
{
    /// <summary>Gets the line of a log that says most about it; null for none.</summary>
    public string? Log { get; init; }

    public override ScriptResult Judge() => IsStuck && FinishesUsually.Value
        ? Write.AccuseService(
            DataBug.Stuck,
            $"{Events}. The job of a later `{Write.Operation}` then does not get to `{LastWrite}` within six minutes",
            "catch the error of each job, and set a job aside that keeps failing, so that the next one can run", Log)
        : ScriptResult.Passed;
}
