using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;

namespace Faultline.Workbench.Judging.Data;

/// <summary>A request that was refused many times. The service must go on working.</summary>
/// <param name="Write">The write.</param>
/// <param name="Refusal">What it has got at first.</param>
/// <param name="Count">How often it was sent.</param>
/// <param name="Probe">The operation that was sent afterwards, and that has not failed before.</param>
/// <param name="Replies">What that has got, at once and a while later.</param>
internal sealed record RepeatedRefusal(
    WriteFacts Write, Reply Refusal, int Count, string Probe, IReadOnlyList<Reply> Replies) : ScriptEvidence
{
    /// <summary>Gets the refused operation: the write itself, or a read of its objects.</summary>
    public string Refused { get; init; } = Write.Operation;

    /// <summary>Gets whether the refused requests have left more connections open than there were before.</summary>
    public bool KeepsConnections { get; init; }

    /// <summary>Gets the line of a log that says most about it; null for none.</summary>
    public string? Log { get; init; }

    /// <summary>A 429 or a 503 may be a defence against the many mistakes.</summary>
    public static bool IsDown(Reply reply) => FailedOverlap.IsServerError(reply) || reply.Status == 504;

    public override ScriptResult Judge()
    {
        if (!Replies.All(IsDown)) return ScriptResult.Passed;
        var requests = Count == 1 ? $"one `{Refused}` has" : $"{Count} `{Refused}` have";
        var sentence = $"after {requests} got {Page.OutcomeOf(Refusal)}, "
            + $"`{Probe}` gets {Page.OutcomeOf(Replies[^1])}";
        var advice = KeepsConnections
            ? "give the connection back on every path, also when the request is refused: use finally, defer or using"
            : "";
        return Write.AccuseService(DataBug.Leak, sentence, advice, Log);
    }
}
