using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;

namespace Faultline.Workbench.Traces;

/// <summary>A change that was confirmed, and a later read in the same proof that contradicts it.</summary>
/// <param name="Change">The last such change before the read.</param>
/// <param name="Read">The read.</param>
internal sealed record Harm(HistoryEntry Change, HistoryEntry Read)
{
    /// <summary>
    /// Gets whether so much time lies between them that a diagram of the read would not show the harm.
    /// </summary>
    public bool IsNoticedLate => Read.Invoked.Time - Change.Completed.Time > TimeSpan.FromSeconds(1);

    /// <summary>Finds it in the proof of a failure; null if that does not end with a read after a change.</summary>
    public static Harm? In(CheckResult result)
    {
        var answered = result.Evidence.Where(static entry => entry is { Outcome: OperationOutcome.Ok, HasEnded: true })
            .ToList();
        if (answered.MaxBy(static entry => entry.Completed) is not { } read || !IsRead(read.Operation)) return null;
        return answered.Where(entry => !IsRead(entry.Operation) && entry.Completed < read.Invoked)
            .MaxBy(static entry => entry.Completed) is { } change
            ? new Harm(change, read)
            : null;
    }

    private static bool IsRead(Operation operation) => operation is KeyedOperation keyed
        ? IsRead(keyed.Operation)
        : operation is KvGet or RegisterRead or SetRead or SetContains or CounterRead or Drain;
}
