using Faultline.Programs.Sessions;

namespace Faultline.Workbench.Judging.Data;

/// <summary>
/// A request that has met a fault, has failed, and was sent again. Its data must equal "once" or "twice".
/// </summary>
/// <param name="Write">The write.</param>
/// <param name="Events">What has happened until it failed, as the beginning of a sentence.</param>
/// <param name="Retry">The reply to its last retry.</param>
/// <param name="Verdict">How its data differs from the references in the end.</param>
internal sealed record RetriedWrite(WriteFacts Write, string Events, Reply Retry, DataVerdict Verdict) : ScriptEvidence
{
    public const string FileAdvice =
        "write each file under a temporary name and rename it, before anything refers to it";

    /// <summary>Gets how the data has differed from "never" and "once" before the retry.</summary>
    public required Lazy<DataVerdict> BeforeRetry { get; init; }

    /// <summary>Gets the columns that one request changes, but no longer on the next day.</summary>
    public required Lazy<IReadOnlySet<Column>> Passing { get; init; }

    /// <summary>Gets whether the retry is refused as a conflict, although the request has had no effect.</summary>
    public bool IsBlocked { get; init; }

    /// <inheritdoc cref="KeyedRequest.IsHalfRepeated"/>
    public bool IsHalfRepeated { get; init; }

    public override ScriptResult Judge()
    {
        if (IsBlocked)
        {
            return Write.Accuse(
                Verdict, DataBug.Blocked,
                $"{Events} and has no visible effect. Six minutes later, it is still refused with {Retry.Outcome}",
                "let the lock or the idempotency key of a failed request expire, or write it in the same transaction",
                isAcknowledged: false);
        }

        if (Verdict.LooksRight && WasHalfDone(BeforeRetry.Value))
            return WriteFacts.Note(BeforeRetry.Value, Events, "it is right after a retry");

        var events = $"{Events}. Sent again, it gets {Retry.Outcome}";
        if (WriteFacts.Excuse(Verdict, events) is { } excused) return excused;
        if (OnlyCountsTries())
            return WriteFacts.Note(
                Verdict, events, "that value only counts recent tries, and forgets them within a day");

        var sentence = $"{events}, and {WriteFacts.Clearest(Verdict)}";
        return Write.Accuse(Verdict, DataBug.Fault, sentence, Advise(), isAcknowledged: false);
    }

    /// <summary>A read that fails right after the fault shows nothing about the data.</summary>
    private static bool WasHalfDone(DataVerdict before) =>
        !before.LooksRight && before.Visible.All(static change => change.Path != DataRecord.StatusPath);

    /// <summary>A failed try uses up a quota, which comes back by itself. A stock does not.</summary>
    private bool OnlyCountsTries() => Verdict.Visible.All(static change => change.Field is [_, ..])
        && Verdict.Visible.All(change => Passing.Value.Contains(change.Column!));

    private string Advise()
    {
        if (IsHalfRepeated) return "if the idempotency key is known, return the stored response and do nothing else";
        if (Verdict.Visible.Any(static change => change.View.IsOfCallee))
            return "store the intent before the call, give the call an idempotency key that a retry repeats, "
                + "and let a job finish what was begun";
        if (Write.UsesFiles) return FileAdvice;
        return Write.Stores > 1
            ? "write to one store in one transaction, and let a job carry the change to the others (an outbox)"
            : "make all writes of the request in one transaction";
    }
}
