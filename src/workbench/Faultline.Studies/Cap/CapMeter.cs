using Faultline.Model.Operations;
using Faultline.Workbench.Traces;

namespace Faultline.Workbench.Cap;

/// <summary>The effects of a partition, found in a history.</summary>
internal sealed record CapFindings(
    CapPhase Before, CapPhase Majority, CapPhase Minority, CapPhase After, int LostWrites, int ConflictingKeys, TimeSpan? Converged,
    IReadOnlyList<CapSecond> Seconds);

/// <summary>Measures availability and consistency from the users' operations and their results, in the same way for every system.</summary>
internal sealed class CapMeter
{
    /// <summary>The time at the end of a phase whose operations may be answered in the next one.</summary>
    private static readonly TimeSpan LastAnswers = TimeSpan.FromMilliseconds(100);

    private readonly CapRequest _request;
    private readonly History _history;
    private readonly Dictionary<string, KeyHistory> _keys;
    private readonly Dictionary<HistoryEntry, (int Versions, TimeSpan Age)> _stale = [];

    private CapMeter(CapRequest request, History history)
    {
        (_request, _history) = (request, history);
        _keys = history.Entries.GroupBy(static entry => KeyOf(entry), StringComparer.Ordinal)
            .ToDictionary(static key => key.Key, static key => new KeyHistory(key), StringComparer.Ordinal);
        foreach (var key in _keys.Values)
            foreach (var read in key.Reads)
                if (key.Missed(read) is { Versions: > 0 } missed)
                    _stale.Add(read, missed);
    }

    public static CapFindings Measure(CapRequest request, History history)
    {
        var meter = new CapMeter(request, history);
        var seconds = new List<CapSecond>();
        for (var start = CapRequest.First; start < request.End; start += TimeSpan.FromSeconds(1))
        {
            var end = start + TimeSpan.FromSeconds(1);
            var (majority, reads) = meter.Phase(start, end, isInMinority: false);
            var (minority, readsOfMinority) = meter.Phase(start, end, isInMinority: true);
            seconds.Add(new CapSecond(
                start, majority.Asked == 0 ? null : majority.Answered, minority.Asked == 0 ? null : minority.Answered,
                reads == 0 ? null : majority.StaleReads, readsOfMinority == 0 ? null : minority.StaleReads));
        }

        return new CapFindings(
            meter.Phase(CapRequest.First, CapRequest.Cut, isInMinority: null).Phase,
            meter.Phase(CapRequest.Cut, request.Healed, isInMinority: false).Phase,
            meter.Phase(CapRequest.Cut, request.Healed, isInMinority: true).Phase,
            meter.Phase(request.Healed, request.End, isInMinority: null).Phase,
            meter.LostWrites(), meter._keys.Values.Count(meter.IsConflicting),
            meter.Converged(), seconds);
    }

    private static string KeyOf(HistoryEntry entry) => ((KvOperation)entry.Operation).Key;

    private bool IsInMinority(HistoryEntry entry) => CapRequest.IsInMinority(entry.Process % _request.Clients);

    private (CapPhase Phase, long Reads) Phase(TimeSpan start, TimeSpan end, bool? isInMinority)
    {
        // The last answers of the whole run never come.
        var until = end - (end - start > TimeSpan.FromSeconds(1) || end == _request.End ? LastAnswers : TimeSpan.Zero);
        var (asked, reads, stale, versions, age) = (0L, 0L, 0L, 0, TimeSpan.Zero);
        var latencies = new List<TimeSpan>();
        foreach (var entry in _history.Entries)
        {
            if (entry.Scheduled < start || entry.Scheduled >= until || (isInMinority is { } side && IsInMinority(entry) != side)) continue;
            asked++;

            // An operation answered only after the partition does not count as available during it.
            var inTime = start < _request.Healed && start >= CapRequest.Cut ? _request.Healed : end + LastAnswers;
            if (entry.Outcome != OperationOutcome.Ok || entry.Completed.Time >= inTime) continue;
            latencies.Add(entry.Completed.Time - entry.Invoked.Time);
            if (entry.Operation is not KvGet) continue;
            reads++;
            if (!_stale.TryGetValue(entry, out var missed)) continue;
            stale++;
            versions = Math.Max(versions, missed.Versions);
            if (missed.Age > age) age = missed.Age;
        }

        latencies.Sort();
        return (new CapPhase(
            asked, asked == 0 ? 0 : (double)latencies.Count / asked, reads == 0 ? 0 : (double)stale / reads,
            latencies.Count == 0 ? null : latencies[latencies.Count / 2], versions, age), reads);
    }

    /// <summary>
    /// The last acknowledged write of each side to each resting key: lost where it is not among the final values, and nothing there
    /// can have replaced it knowingly.
    /// </summary>
    private int LostWrites()
    {
        var lost = 0;
        foreach (var (name, key) in _keys)
        {
            if (!CapScript.IsResting(name) || key.Last is null) continue;
            var final = KeyHistory.ValuesOf(key.Last).Select(key.WriteOf).OfType<HistoryEntry>().ToList();
            foreach (var side in (bool[])[false, true])
            {
                if (key.Writes.LastOrDefault(write => IsInMinority(write) == side) is not { } last) continue;
                if (!final.Exists(kept => kept == last || MayReplace(kept, last))) lost++;
            }
        }

        return lost;
    }

    /// <summary>
    /// Whether a key has values of both sides at the end, and the partition is why. Two users who write at the same moment after it get
    /// both values as well, until one of them writes again.
    /// </summary>
    private bool IsConflicting(KeyHistory key)
    {
        if (key.Last is null) return false;
        HistoryEntry[] writes = [.. KeyHistory.ValuesOf(key.Last).Select(key.WriteOf).OfType<HistoryEntry>()];
        return writes.Select(IsInMinority).Distinct().Count() > 1
            && Array.Exists(writes, write => write.Completed.Time >= CapRequest.Cut && write.Invoked.Time < _request.Healed);
    }

    /// <summary>Whether a write may have been made with knowledge of another, or at the same time and in the same place.</summary>
    private bool MayReplace(HistoryEntry write, HistoryEntry other) =>
        write.Completed.Time >= _request.Healed
        || (write.Completed > other.Invoked && (IsInMinority(write) == IsInMinority(other) || other.Completed.Time < CapRequest.Cut));

    /// <summary>The time after the partition and the last write until all reads of an idle key returned its last value.</summary>
    private TimeSpan? Converged()
    {
        var longest = TimeSpan.Zero;
        foreach (var (name, key) in _keys)
        {
            if (!CapScript.IsResting(name) || key.Last is null) continue;
            var rest = key.AllWrites.Where(static write => write.HasEnded).Select(static write => write.Completed.Time)
                .Append(_request.Healed).Max();
            var final = KeyHistory.ValuesOf(key.Last).ToHashSet(StringComparer.Ordinal);
            var differing = key.Reads.LastOrDefault(read => read.Invoked.Time >= rest && !final.SetEquals(KeyHistory.ValuesOf(read)));
            if (differing is null) continue;
            if (_request.End - differing.Completed.Time < TimeSpan.FromSeconds(1)) return null;
            if (differing.Completed.Time - rest > longest) longest = differing.Completed.Time - rest;
        }

        return longest;
    }
}
