using Faultline.Checking.Transactions;
using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;

namespace Faultline.Checking.Properties;

/// <summary>Finds operations on logs of which each must precede the next, and the last one the first.</summary>
/// <remarks>
/// Each record becomes a register that is written once. The check of transactions then finds exactly the cycles of polled records and real
/// time. Offsets do not count, because Kafka interleaves the records of transactions.
/// </remarks>
internal static class LogCircles
{
    public static CheckResult? Find(History history, KnownRecords records)
    {
        var transactions = new List<HistoryEntry>();
        foreach (var entry in history.Entries)
        {
            TransactionStep[] steps =
            [
                .. KnownRecords.SentBy(entry).Where(record => records.SenderOf(record) == entry)
                    .Select(static record => new TransactionStep(StepKind.Write, NameOf(record), record.Value)),
                .. KnownRecords.PolledBy(entry).Select(static record => new TransactionStep(StepKind.Read, NameOf(record), record.Value)),
            ];
            if (steps.Length == 0) continue;
            var transaction = entry.With(new Transaction(steps));
            transaction.Result = entry.Outcome == OperationOutcome.Ok ? new TransactionResult(steps) : null;
            transactions.Add(transaction);
        }

        var options = new TransactionOptions
        {
            HasRealTime = history.HasRealTime,
            Level = history.HasRealTime ? IsolationLevel.StrictSerializable : IsolationLevel.StrongSessionSerializable,
        };
        var found = TransactionChecker.Check(new History([.. transactions]) { HasRealTime = history.HasRealTime }, options);
        if (found.Anomalies.FirstOrDefault(static anomaly => anomaly.Cycle.Count > 0) is not { } circle) return null;
        var originals = history.Entries.ToDictionary(static entry => entry.Invoked);
        return Blame.Broken(
            "operations must precede each other in a circle: " + string.Join("; ", circle.Cycle.Select(Describe)),
            [.. circle.Transactions.Select(entry => originals[entry.Invoked])]);

        string Describe(CycleStep step) => step.Kind == DependencyKind.Read
            ? $"{Named(step.To)} polled {step.Key}, which {Named(step.From)} sent"
            : $"{Named(step.From)} had completed before {Named(step.To)} began";

        string Named(HistoryEntry entry) => $"`{originals[entry.Invoked].Operation}` by {entry.Who}";
    }

    private static string NameOf(LogRecord record) => $"{record.Value} in log {record.Log}";
}
