using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;

namespace Faultline.Checking.Properties;

/// <summary>Checks that each process moves forward in each log, when it polls and when it sends.</summary>
internal static class LogPositions
{
    /// <summary>Finds a process that polled a record twice, went back, or skipped a known record.</summary>
    public static CheckResult? FindPoll(History history, KnownRecords records)
    {
        return Find(history, KnownRecords.PolledBy, static record => record.Offset, Compare);

        CheckResult? Compare(HistoryEntry poll, LogRecord record, long offset, long before, HistoryEntry earlier)
        {
            var who = $"{poll.Who} polled offset {offset} of log {record.Log}";
            if (offset <= before) return Blame.Broken($"{who} after offset {before}", earlier, poll);
            return records.FirstBetween(record.Log, before, offset) is not var (skipped, value, by) ? null
                : Blame.Broken($"{who} right after offset {before}: it skipped {value} at offset {skipped}", earlier, by, poll);
        }
    }

    /// <summary>Finds a process whose later record got an earlier offset.</summary>
    public static CheckResult? FindSend(History history, KnownRecords records)
    {
        return Find(history, KnownRecords.SentBy, records.OffsetOf, Compare);

        static CheckResult? Compare(HistoryEntry send, LogRecord record, long offset, long before, HistoryEntry earlier) =>
            offset > before ? null : Blame.Broken(
                $"{send.Who} sent {record.Value} to log {record.Log} and got offset {offset}, "
                    + $"but the record that it had sent before is at offset {before}", earlier, send);
    }

    private static CheckResult? Find(
        History history, Func<HistoryEntry, IReadOnlyList<LogRecord>> recordsOf, Func<LogRecord, long?> offsetOf,
        Func<HistoryEntry, LogRecord, long, long, HistoryEntry, CheckResult?> compare)
    {
        var positions = new Dictionary<int, Dictionary<string, (long Offset, HistoryEntry By)>>();
        var subscribed = new HashSet<int>();
        foreach (var entry in history.Entries)
        {
            if (!positions.TryGetValue(entry.Process, out var known)) positions.Add(entry.Process, known = new(StringComparer.Ordinal));
            if (entry.Operation is LogAssign assign && entry.Outcome != OperationOutcome.Fail)
            {
                foreach (var log in known.Keys.Except(assign.Logs).ToList()) known.Remove(log);
                if (assign.IsSubscription) subscribed.Add(entry.Process);
                else subscribed.Remove(entry.Process);
            }

            var now = subscribed.Contains(entry.Process)
                ? new(StringComparer.Ordinal)
                : new Dictionary<string, (long, HistoryEntry)>(known);
            foreach (var record in recordsOf(entry))
            {
                if (offsetOf(record) is not { } offset) continue;
                if (now.TryGetValue(record.Log, out var before) && compare(entry, record, offset, before.Item1, before.Item2) is { } broken)
                    return broken;
                now[record.Log] = (offset, entry);
            }

            // A consumer whose transaction fails goes back to where it was.
            if (entry.Outcome == OperationOutcome.Ok) positions[entry.Process] = now;
        }

        return null;
    }
}
