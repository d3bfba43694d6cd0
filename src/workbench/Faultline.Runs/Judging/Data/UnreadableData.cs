namespace Faultline.Workbench.Judging.Data;

/// <summary>A read that keeps failing after a fault at a file or at SQLite, which leaves no other suspect.</summary>
/// <param name="Write">The write.</param>
/// <param name="Events">What has happened, as the beginning of a sentence.</param>
/// <param name="Read">The read.</param>
/// <param name="WorksAfterRestart">Whether it works if the service restarts after the write, without the fault.</param>
internal sealed record UnreadableData(WriteFacts Write, string Events, DataView Read, Lazy<bool> WorksAfterRestart)
    : ScriptEvidence
{
    /// <summary>Gets the line of a log that says most about it; null for none.</summary>
    public string? Log { get; init; }

    public override ScriptResult Judge() => WorksAfterRestart.Value
        ? Write.AccuseService(
            DataBug.Unreadable, $"{Events}. Six minutes later, `{Read.Name}` still fails",
            Write.UsesFiles ? RetriedWrite.FileAdvice : "", Log)
        : ScriptResult.Passed;
}
