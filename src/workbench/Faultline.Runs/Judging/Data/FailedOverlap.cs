using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;

namespace Faultline.Workbench.Judging.Data;

/// <summary>A request that has failed in an overlap without any fault. Some serial order must fail too.</summary>
/// <param name="Write">The write that is checked.</param>
/// <param name="Events">What has happened, as the beginning of a sentence.</param>
/// <param name="Reply">What the request has got.</param>
/// <param name="Serial">What the requests get in each serial order.</param>
internal sealed record FailedOverlap(
    WriteFacts Write, string Events, Reply Reply, Lazy<List<IReadOnlyList<Reply>>> Serial) : ScriptEvidence
{
    /// <summary>Gets whether it has failed before the other actor was released.</summary>
    public bool FailedDuringHold { get; init; }

    /// <summary>Gets by how much a request can be slower than in a reference without having waited.</summary>
    public TimeSpan Slack { get; init; } = TimeSpan.FromMilliseconds(50);

    /// <summary>Gets whether it also fails if it is held as long, and nobody overlaps it.</summary>
    public Lazy<bool> FailsWhenOnlyHeld { get; init; } = new(static () => false);

    /// <summary>Gets whether one request was held between two locks, and the other has waited for it.</summary>
    public bool WaitedBetweenLocks { get; init; }

    /// <summary>Gets whether one of the two requests deletes.</summary>
    public bool HasDeletion { get; init; }

    /// <summary>Gets the line of a log that says most about it; null for none.</summary>
    public string? Log { get; init; }

    /// <summary>Gets whether the server has failed. A 503 or a 504 is a refusal or a timeout.</summary>
    public static bool IsServerError(Reply reply) => Page.StatusOf(reply) is 0 or 500 or 502;

    public override ScriptResult Judge()
    {
        if (!IsServerError(Reply)) return ScriptResult.Passed;
        var replies = Serial.Value.SelectMany(static order => order).ToList();
        if (replies.Count == 0 || replies.Exists(IsServerError)) return ScriptResult.Passed;

        var hasWaited = Reply.Duration > replies.Max(static reply => reply.Duration) + Slack;
        if ((FailedDuringHold && hasWaited) || FailsWhenOnlyHeld.Value)
        {
            return ScriptResult.Noting(
                $"timeout {Write.Key}", $"{Events}. This is no finding: the hold itself has caused a timeout");
        }

        var sentence = $"{Events}. One after the other, {Describe(Serial.Value[0])}";
        return Write.AccuseService(DataBug.Error, sentence, Advise(), Log);
    }

    /// <summary>Gets words such as <c>get 201 and 500</c>.</summary>
    public static string OutcomesOf(Reply first, Reply second) => Page.OutcomeOf(first) == Page.OutcomeOf(second)
        ? $"both get {Page.OutcomeOf(first)}"
        : $"get {Page.OutcomeOf(first)} and {Page.OutcomeOf(second)}";

    private static string Describe(IReadOnlyList<Reply> order) =>
        Page.OutcomeOf(order[^2]) == Page.OutcomeOf(order[^1])
            ? OutcomesOf(order[^2], order[^1])
            : $"they {OutcomesOf(order[^2], order[^1])}";

    private string Advise()
    {
        var error = StoreErrors.In(Log ?? "");
        if (error == StoreError.Unknown && WaitedBetweenLocks) error = StoreError.Deadlock;
        if (error == StoreError.Unknown && !HasDeletion && Write.Order.ReadsThenInserts) error = StoreError.Duplicate;
        return error switch
        {
            StoreError.Deadlock =>
                "take the locks in one order in all requests, such as by id, and before any insert that needs them",
            StoreError.Duplicate => "another request can come between the check and the insert: "
                + "insert with ON CONFLICT or an upsert, or catch the duplicate and respond with 409",
            StoreError.Conflict => "run the transaction again when the database gives it up",
            StoreError.Busy => "begin the transaction with BEGIN IMMEDIATE, and set a busy timeout",
            _ when HasDeletion => "lock the object when reading it, or respond with 404 if it is gone in between",
            _ => "",
        };
    }
}
