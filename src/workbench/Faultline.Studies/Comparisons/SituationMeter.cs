using Faultline.Model.Operations;

namespace Faultline.Workbench.Comparisons;

/// <summary>Measures what users got during a fault, and after it.</summary>
internal static class SituationMeter
{
    /// <summary>Counts the operations answered within a time span.</summary>
    public static long Answered(History history, TimeSpan start, TimeSpan end) =>
        history.Entries.LongCount(entry => IsAnswered(entry) && entry.Completed.Time >= start && entry.Completed.Time < end);

    /// <summary>The longest time in which no user had an answer.</summary>
    public static TimeSpan Pause(History history, TimeSpan start, TimeSpan end)
    {
        var (longest, last) = (TimeSpan.Zero, start);
        foreach (var time in history.Entries.Where(IsAnswered).Select(static entry => entry.Completed.Time).Order().Append(end))
        {
            if (time < start || time > end) continue;
            if (time - last > longest) longest = time - last;
            last = time;
        }

        return longest;
    }

    /// <summary>The time until the last operation that was waiting at a given moment was answered; null if none was.</summary>
    public static TimeSpan? Back(History history, TimeSpan healed) => history.Entries
        .Where(entry => IsAnswered(entry) && entry.Scheduled < healed && entry.Completed.Time >= healed)
        .Max(entry => (TimeSpan?)(entry.Completed.Time - healed));

    /// <summary>The times from a user's wish to the answer of each write, shortest first.</summary>
    public static IEnumerable<TimeSpan> Writes(History history) => history.Entries
        .Where(static entry => IsAnswered(entry) && entry.Operation is not (KvGet or RegisterRead or SetRead or SetContains))
        .Select(static entry => entry.Completed.Time - entry.Scheduled).Order();

    /// <summary>A percentile of some times that are in order; null if there are none.</summary>
    public static TimeSpan? Percentile(IReadOnlyList<TimeSpan> inOrder, int percent) =>
        inOrder.Count == 0 ? null : inOrder[(int)Math.Min(inOrder.Count - 1, (long)inOrder.Count * percent / 100)];

    public static bool IsAnswered(HistoryEntry entry) => entry.HasEnded && entry.Outcome == OperationOutcome.Ok;
}
