using Faultline.Checking.Properties;
using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;

namespace Faultline.Checking.Anomalies;

/// <summary>Names the anomaly in a proof about a counter that only grows.</summary>
/// <remarks>
/// A value that is too large gets no name: a duplicate, a failed addition and a wrong start all look the same.
/// </remarks>
internal static class CounterAnomaly
{
    /// <summary>The name; null if none is certain.</summary>
    /// <param name="proof">The operations of the proof.</param>
    /// <param name="all">All operations on the counter.</param>
    public static AnomalyName? Of(IReadOnlyList<HistoryEntry> proof, IReadOnlyList<HistoryEntry> all)
    {
        if (all.Any(static entry => AmountOf(entry) < 0)) return null;
        var range = new SumRange(all.Select(static entry => (entry, AmountOf(entry))));
        if (!proof.Any(IsTooSmall)) return null;

        // Later additions with an unknown outcome can hide a loss, so that a good last read decides less.
        var last = all.Where(static entry => ValueOf(entry) is not null).MaxBy(static entry => entry.Invoked)!;
        return IsTooSmall(last) ? AnomalyName.LostWrite
            : ValueOf(last) == range.At(last).Greatest ? AnomalyName.StaleRead
            : null;

        bool IsTooSmall(HistoryEntry read) => ValueOf(read) is >= 0 and var value && value < range.At(read).Least;
    }

    private static long AmountOf(HistoryEntry entry) =>
        (KeyedOperation.WithoutKey(entry.Operation) as CounterAdd)?.By ?? 0;

    private static long? ValueOf(HistoryEntry entry) =>
        entry is { Outcome: OperationOutcome.Ok, Result: CounterValue read } ? read.Value : null;
}
