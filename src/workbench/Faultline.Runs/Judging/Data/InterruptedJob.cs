namespace Faultline.Workbench.Judging.Data;

/// <summary>A request that was acknowledged while a job was under way. The job must not undo it.</summary>
/// <remarks>
/// The data need not equal a serial order: a job that is cancelled halfway rightly keeps its start time, and a mail
/// that is on its way cannot be stopped.
/// </remarks>
/// <param name="Write">The write that has started the job.</param>
/// <param name="Events">What has happened, as the beginning of a sentence.</param>
/// <param name="Verdict">How the data differs from the nearest order in which the request is acknowledged.</param>
internal sealed record InterruptedJob(WriteFacts Write, string Events, DataVerdict Verdict) : ScriptEvidence
{
    public const string JobAdvice =
        "let the job write only its own fields, and only if the object is still as it was: UPDATE … WHERE status = …";

    /// <summary>Gets how the data has differed from that order before the request; null if that is unknown.</summary>
    public required Lazy<DataVerdict?> BeforeRequest { get; init; }

    /// <summary>Gets how it has differed right after the request; null if the request has waited for the job.</summary>
    public DataVerdict? AfterRequest { get; init; }

    /// <summary>Gets whether the job was held at its last write.</summary>
    public bool IsAtEnd { get; init; }

    public bool IsDeletion { get; init; }

    public override ScriptResult Judge()
    {
        if (WriteFacts.Excuse(Verdict, Events) is { } excused) return excused;
        var wrong = Verdict with { Visible = [.. Verdict.Visible.Where(IsWrong)] };
        if (wrong.LooksRight) return WriteFacts.Note(Verdict, Events, "the job has not undone the request");

        var fields = wrong.Visible.Select(static change => change.Field);
        wrong = wrong with { InRows = [.. Verdict.InRows.Where(row => fields.Contains(row.Field))] };
        var advice = AfterRequest is null
            ? "put the check of the state into the request's own write, as in UPDATE … WHERE status = …"
            : JobAdvice;
        var sentence = $"{Events}, and then {WriteFacts.Clearest(wrong)}";
        return Write.Accuse(wrong, DataBug.Race, sentence, advice, isAcknowledged: true);
    }

    private static bool Has(DataVerdict? verdict, DataChange change) =>
        verdict is not null && verdict.Visible.Any(other => other.Subject == change.Subject);

    private bool IsWrong(DataChange change)
    {
        if (change.View.IsOnTheSide) return false;

        // A request that has waited for the whole job comes after it.
        if (AfterRequest is null) return IsAtEnd;
        if (Has(AfterRequest, change)) return false;

        var isOrphan = IsDeletion && change is { Surplus: > 0, View.IsOfCallee: false };
        return isOrphan || Has(BeforeRequest.Value, change);
    }
}
