using Faultline.Model.Operations;

namespace Faultline.Workbench.Judging;

/// <summary>Lets a counter lag during an experiment, as a set may: only its final reads must count all.</summary>
/// <remarks>An application may acknowledge an increment, and leave it to a worker. No read may count more.</remarks>
internal static class LateReads
{
    /// <summary>Gets a history without the reads of a counter that are only late.</summary>
    /// <param name="history">The history.</param>
    /// <param name="finalFrom">The time at which the final reads began; null if they have not.</param>
    /// <param name="mayGoBack">Whether a read may also be behind an earlier read, as after a restart.</param>
    public static History Remove(History history, TimeSpan? finalFrom, bool mayGoBack)
    {
        var done = history.Entries.Where(static entry => entry.Outcome == OperationOutcome.Ok).ToList();
        return done.Exists(IsLate) ? new History([.. history.Entries.Where(entry => !IsLate(entry))]) : history;

        bool IsLate(HistoryEntry read)
        {
            if (ValueOf(read) is not { } value || read.Invoked.Time >= finalFrom) return false;
            var earlier = done.Where(entry => entry.Completed < read.Invoked);
            return value < earlier.Sum(static entry => (entry.Operation as CounterAdd)?.By ?? 0)
                && (mayGoBack || !earlier.Any(entry => ValueOf(entry) > value));
        }
    }

    private static long? ValueOf(HistoryEntry entry) =>
        entry is { Operation: CounterRead, Result: CounterValue counter } ? counter.Value : null;
}
