using System.Globalization;
using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;

namespace Faultline.Workbench.Checks;

/// <summary>
/// Converts a history of keys so that each value was written once, as checks of the origin of reads require: all deletions leave the same
/// empty value.
/// </summary>
internal static class Deletions
{
    /// <summary>Checks a history in which each deletion writes a value of its own, and shows deletions again in the findings.</summary>
    public static CheckResult Check(History history, Func<History, CheckResult> check)
    {
        var result = check(AsValues(history));
        if (result.Verdict == Verdict.Held) return result;
        var detail = result.Detail;
        foreach (var entry in history.Entries)
            if (entry.Operation is KvDelete delete)
                detail = detail.Replace($"{AsPut(entry, delete)}", $"{delete}", StringComparison.Ordinal);
        return result with { Detail = detail, Evidence = Restore(result.Evidence), LongestOrder = Restore(result.LongestOrder) };

        HistoryEntry[] Restore(IReadOnlyList<HistoryEntry> entries) =>
        [
            .. entries.Select(entry =>
                entry.Operation is KvPut { Key: var key } put && new KvDelete(key) is var delete && put == AsPut(entry, delete)
                    ? entry.With(delete)
                    : entry),
        ];
    }

    /// <summary>
    /// Converts a history of values. A read that found nothing, and may have seen any deletion, is left out; if there was no deletion, it
    /// has read the initial value.
    /// </summary>
    private static History AsValues(History history)
    {
        var deleted = new Dictionary<string, HistoryMoment>(StringComparer.Ordinal);
        foreach (var entry in history.Entries)
            if (entry.Operation is KvDelete delete)
                deleted.TryAdd(delete.Key, entry.Invoked);
        if (deleted.Count == 0) return history;
        return new History(
        [
            .. from entry in history.Entries
               where !(entry is { Operation: KvGet get, Result: KvResult { Value: null } }
                   && deleted.TryGetValue(get.Key, out var first) && first < entry.Completed)
               select entry.Operation is KvDelete delete ? entry.With(AsPut(entry, delete)) : entry,
        ])
        { HasRealTime = history.HasRealTime };
    }

    private static KvPut AsPut(HistoryEntry entry, KvDelete delete) =>
        new(delete.Key, string.Create(CultureInfo.InvariantCulture, $"(deleted at {entry.Invoked.Index})"));
}
