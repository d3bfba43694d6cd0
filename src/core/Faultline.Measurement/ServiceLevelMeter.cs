using Faultline.Model.Operations;

namespace Faultline.Measurement;

/// <summary>Measures availability and latency from a recorded history.</summary>
/// <remarks>
/// <para>
/// Latency runs from <see cref="HistoryEntry.Scheduled"/> to <see cref="HistoryEntry.Completed"/>, and covers only answered operations.
/// Percentiles have a resolution of one microsecond and three significant digits. The maximum is exact.
/// </para>
/// <para>
/// Operations without a completion count as unknown, regardless of their outcome. Results are deterministic. Thread-safe as long as the
/// history does not change.
/// </para>
/// </remarks>
public static class ServiceLevelMeter
{
    /// <summary>The maximum number of buckets: slightly more than the 300 s of a typical run, so that its last seconds also fit.</summary>
    public const int MaxBuckets = 320;

    /// <inheritdoc cref="MaxBuckets"/>
    [Obsolete("Use MaxBuckets.")]
    public const int MostBuckets = MaxBuckets;

    /// <summary>Round bucket widths, shortest first.</summary>
    private static readonly TimeSpan[] Widths =
    [
        .. new[] { 1, 2, 5, 10, 20, 50, 100, 200, 500 }.Select(number => TimeSpan.FromMilliseconds(number)),
        .. new[] { 1, 2, 5, 10, 15, 30 }.Select(number => TimeSpan.FromSeconds(number)),
        .. new[] { 1, 2, 5, 10, 15, 30 }.Select(number => TimeSpan.FromMinutes(number)),
        .. new[] { 1, 2, 6, 12 }.Select(number => TimeSpan.FromHours(number)),
    ];

    /// <summary>Computes the counts, availability and latency of a whole history.</summary>
    /// <param name="history">The recorded operations.</param>
    /// <returns>The service levels. The availability of an empty history is 1.</returns>
    public static ServiceLevels Measure(History history)
    {
        var latencies = new LatencyHistogram(LongestLatency(history));
        var (ok, failed, unknown) = Count(history.Entries, latencies);
        var all = ok + failed + unknown;
        var summary = new LatencySummary(latencies.Percentile(50), latencies.Percentile(90), latencies.Percentile(99),
            latencies.Percentile(99.9), latencies.Max.TotalMilliseconds);
        return new ServiceLevels(ok, failed, unknown, all == 0 ? 1 : (double)ok / all, summary);
    }

    /// <summary>Computes the service levels over time.</summary>
    /// <param name="history">The recorded operations.</param>
    /// <param name="duration">The duration of the run. Operations that ended later count in the last bucket.</param>
    /// <param name="wanted">The scheduled starts of operations; null if the history contains all of them.</param>
    /// <returns>Buckets from the start of the run to its end, including empty ones.</returns>
    public static ServiceLevelSeries MeasureOverTime(History history, TimeSpan duration, IReadOnlyList<TimeSpan>? wanted = null)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(duration, TimeSpan.Zero);
        var width = BucketWidth(duration);
        var ended = EndedByBucket(history, width, BucketCount(duration, width));
        var latencies = new LatencyHistogram(LongestLatency(history));
        var buckets = new ServiceLevelBucket[ended.Length];
        for (var bucket = 0; bucket < buckets.Length; bucket++)
            buckets[bucket] = MeasureBucket(width * bucket, ended[bucket], latencies);
        foreach (var time in wanted ?? history.Entries.Select(static entry => entry.Scheduled))
        {
            ref var bucket = ref buckets[BucketOf(time, width, buckets.Length)];
            bucket = bucket with { Offered = bucket.Offered + 1 };
        }

        return new ServiceLevelSeries(width, buckets);
    }

    /// <summary>Gets the width of the buckets for a run, such as 1 s for five minutes.</summary>
    /// <param name="duration">The duration of the run.</param>
    /// <returns>
    /// The shortest of 1, 2, 5, 10, ... 500 ms, 1 to 30 s, 1 to 30 min, 1 to 12 h or a whole number of days that needs at most
    /// <see cref="MaxBuckets"/> buckets.
    /// </returns>
    public static TimeSpan BucketWidth(TimeSpan duration)
    {
        foreach (var width in Widths)
        {
            if (BucketCount(duration, width) <= MaxBuckets) return width;
        }

        return TimeSpan.FromDays(Math.Ceiling(duration.TotalDays / MaxBuckets));
    }

    private static int BucketCount(TimeSpan duration, TimeSpan width)
    {
        var whole = Math.DivRem(duration.Ticks, width.Ticks, out var rest);
        return (int)Math.Clamp(rest == 0 ? whole : whole + 1, 1, int.MaxValue);
    }

    private static List<HistoryEntry>[] EndedByBucket(History history, TimeSpan width, int count)
    {
        var ended = new List<HistoryEntry>[count];
        for (var bucket = 0; bucket < count; bucket++) ended[bucket] = [];
        foreach (var entry in history.Entries) ended[BucketOf(entry.Completed.Time, width, count)].Add(entry);
        return ended;
    }

    private static int BucketOf(TimeSpan time, TimeSpan width, int count) => (int)Math.Clamp(time.Ticks / width.Ticks, 0, count - 1);

    private static ServiceLevelBucket MeasureBucket(TimeSpan start, List<HistoryEntry> ended, LatencyHistogram latencies)
    {
        var (ok, failed, unknown) = Count(ended, latencies);
        return ok == 0
            ? new ServiceLevelBucket(start, ok, failed, unknown, null, null)
            : new ServiceLevelBucket(start, ok, failed, unknown, latencies.Percentile(50), latencies.Percentile(99));
    }

    /// <summary>Counts operations by outcome. If any succeeded, their latencies replace those in the histogram.</summary>
    private static (long Ok, long Failed, long Unknown) Count(IReadOnlyList<HistoryEntry> entries, LatencyHistogram latencies)
    {
        long ok = 0, failed = 0, unknown = 0;
        foreach (var entry in entries)
        {
            switch (OutcomeOf(entry))
            {
                case OperationOutcome.Ok:
                    if (ok++ == 0) latencies.Clear();
                    latencies.Record(LatencyOf(entry));
                    break;
                case OperationOutcome.Fail:
                    failed++;
                    break;
                default:
                    unknown++;
                    break;
            }
        }

        return (ok, failed, unknown);
    }

    private static TimeSpan LongestLatency(History history)
    {
        var longest = TimeSpan.Zero;
        foreach (var entry in history.Entries)
        {
            if (OutcomeOf(entry) != OperationOutcome.Ok) continue;
            var latency = LatencyOf(entry);
            if (latency > longest) longest = latency;
        }

        return longest;
    }

    private static OperationOutcome OutcomeOf(HistoryEntry entry) =>
        entry.Completed < HistoryMoment.Never ? entry.Outcome : OperationOutcome.Info;

    private static TimeSpan LatencyOf(HistoryEntry entry) => entry.Completed.Time - entry.Scheduled;
}
