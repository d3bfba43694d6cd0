using Faultline.Workbench.Conventions;

namespace Faultline.Workbench.Judging.Data;

/// <summary>A request that has met a fault and was acknowledged. Its data must equal the reference "once".</summary>
/// <param name="Write">The write.</param>
/// <param name="Events">What has happened, as the beginning of a sentence.</param>
/// <param name="Verdict">How its data differs from that reference, after the full wait.</param>
internal sealed record AcknowledgedWrite(WriteFacts Write, string Events, DataVerdict Verdict) : ScriptEvidence
{
    /// <summary>The advice for an entry of a cache that stays stale.</summary>
    public const string CacheAdvice =
        "put the version of the data into the key of the cache, or let entries expire within minutes";

    /// <summary>Gets whether the data is as if the request had not been sent.</summary>
    public required Lazy<bool> EqualsNever { get; init; }

    /// <summary>Gets whether the data is as if it had been sent twice.</summary>
    public required Lazy<bool> EqualsTwice { get; init; }

    /// <summary>Gets whether the fault has met a job, for which the response does not wait.</summary>
    public bool IsOfJob { get; init; }

    /// <summary>Gets whether that job runs in another service than the request.</summary>
    public bool IsOfWorker { get; init; }

    /// <summary>Gets whether the fault has met a call to a cache.</summary>
    public bool IsOfCache { get; init; }

    /// <summary>Gets the columns of the records that each request adds, such as the record of its job.</summary>
    public IReadOnlySet<Column> OwnColumns { get; init; } = new HashSet<Column>();

    /// <summary>Gets whether a call was only slow. Nothing has failed then, so no work may be missing.</summary>
    public bool IsOnlySlow { get; init; }

    /// <summary>Gets whether a job has made a write that had taken effect once more.</summary>
    public bool HasRepeatedWrite { get; init; }

    /// <summary>Gets whether a job has never made one of its writes.</summary>
    public bool LacksWrite { get; init; }

    /// <summary>Gets the likely fix that the experiment implies; null to choose one by the calls.</summary>
    public string? Advice { get; init; }

    private bool IsDoubled => Verdict.Visible.Any(static change => change.Surplus > 0) && !EqualsNever.Value;

    public override ScriptResult Judge()
    {
        if (WriteFacts.Excuse(Verdict, Events) is { } excused) return excused;
        if ((WhyRepeatedMessage() ?? WhyCountOfTries() ?? WhySideEffect()) is { } excuse)
            return WriteFacts.Note(Verdict, Events, excuse);

        var sentence = $"{Events}. Six minutes later, {WriteFacts.Clearest(Verdict)}";
        return Write.Accuse(Verdict, DataBug.Fault, sentence, Advice ?? Advise(), isAcknowledged: true);
    }

    /// <summary>A welcome mail that is sent twice is normal for delivery at least once. A charge is not.</summary>
    private string? WhyRepeatedMessage()
    {
        var kinds = Verdict.Visible.Select(KindOfMessage).ToList();
        return kinds.Contains(null) || !IsDoubled ? null : $"{kinds[0]} may be delivered more than once";

        static string? KindOfMessage(DataChange change)
        {
            if (change.View.IsMail) return "a mail";
            if (change.View.Kind != ViewKind.Outside || OutsideNames.MessageIn(change.Path) is not { } word)
                return null;
            return $"the word `{word}` suggests a message, which";
        }
    }

    /// <summary>
    /// A job has run again. Its own record says 2 where that of any other job says 1, or has an error where others have
    /// nothing.
    /// </summary>
    private string? WhyCountOfTries()
    {
        if (!IsOfJob || !Verdict.Visible.All(change => IsOwn(change) && TellsOfTries(change))) return null;
        return $"`{Verdict.Visible[0].Field}` belongs to the job's own record, and only tells of its tries";

        bool IsOwn(DataChange change) => change.Column is { } column && OwnColumns.Contains(column);

        static bool TellsOfTries(DataChange change) =>
            (change.Expected, change.Actual) is (DataRecord.Null, _) or ("0" or "1", "2" or "3") or ("0", "1");
    }

    /// <summary>The comment is stored, but the count in a list of posts has missed it.</summary>
    private string? WhySideEffect()
    {
        if (IsOfWorker || IsOnlySlow || Verdict.Visible.Any(IsMain) || IsDoubled) return null;
        return EqualsNever.Value || EqualsTwice.Value ? null : "the written object itself is right";

        static bool IsMain(DataChange change) => change.View.IsDirect || (change.View.IsOfCallee && !IsMessage(change));

        static bool IsMessage(DataChange change) =>
            change.View.IsMail || OutsideNames.MessageIn(change.Subject.Split(' ', 2)[^1]) is not null;
    }

    private string Advise() => (IsOfJob, IsDoubled) switch
    {
        (true, false) when LacksWrite =>
            "mark a job as done only after its work, take up unfinished jobs again, and make them idempotent",
        (true, false) when !HasRepeatedWrite => "",
        (true, _) => "make the job idempotent: record the id of its message in the same transaction as its effect",
        _ when IsOfCache => CacheAdvice,
        (false, true) => "make the call idempotent with a unique key, or do not let the client library send it again",
        _ => "report the failure of this call, or make it safe to repeat and retry it until it succeeds",
    };
}
