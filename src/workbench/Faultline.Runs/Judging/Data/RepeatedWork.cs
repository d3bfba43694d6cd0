namespace Faultline.Workbench.Judging.Data;

/// <summary>One request without a fault. With several replicas, it must do no more than with one.</summary>
/// <param name="Write">The write.</param>
/// <param name="Replicas">The names of the replicas that make the same call.</param>
/// <param name="Verdict">How its data differs from that with one replica.</param>
internal sealed record RepeatedWork(WriteFacts Write, IReadOnlyList<string> Replicas, DataVerdict Verdict)
    : ScriptEvidence
{
    /// <summary>Gets the changes that show more work: further records or requests, and other numbers.</summary>
    public static List<DataChange> In(DataVerdict verdict) =>
    [
        .. verdict.Visible.Where(change => !verdict.Nearest.Data.Failed.Contains(change.View))
            .Where(static change => !change.View.IsOnTheSide && (change.Surplus > 0 || change.IsOfNumber)),
    ];

    public override ScriptResult Judge()
    {
        var repeated = Verdict with { Visible = In(Verdict) };
        if (repeated.LooksRight) return ScriptResult.Passed;
        var sentence = $"one `{Write.Operation}` makes {string.Join(" and ", Replicas)} do the same work. "
            + $"Compared with one replica, {WriteFacts.Clearest(repeated)}";
        return Write.Accuse(
            repeated, DataBug.Repeated, sentence,
            "let one replica claim each piece of work before it begins, as with FOR UPDATE SKIP LOCKED, "
                + "a conditional write or a consumer group",
            isAcknowledged: true);
    }
}
