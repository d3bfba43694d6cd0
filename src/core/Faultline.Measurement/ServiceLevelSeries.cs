namespace Faultline.Measurement;

/// <summary>Availability and latency over time, in buckets of equal width.</summary>
/// <remarks>
/// There are at least one and at most <see cref="ServiceLevelMeter.MaxBuckets"/> buckets. Bucket k starts at k times the width. Each
/// operation counts in exactly one bucket.
/// </remarks>
/// <param name="Width">The width of a bucket.</param>
/// <param name="Buckets">The buckets, in order. The last one may extend beyond the end of the run.</param>
public sealed record ServiceLevelSeries(TimeSpan Width, IReadOnlyList<ServiceLevelBucket> Buckets);

/// <summary>The operations that ended within one bucket of a run.</summary>
/// <param name="Start">The start of the bucket, relative to that of the run.</param>
/// <param name="Ok">The number of successful operations.</param>
/// <param name="Failed">The number of operations that definitely had no effect.</param>
/// <param name="Unknown">The number of operations that timed out. Those that never ended are in the last bucket.</param>
/// <param name="P50Milliseconds">The median latency of successful operations; null if there were none.</param>
/// <param name="P99Milliseconds">The 99th percentile of the latency of successful operations; null if there were none.</param>
public readonly record struct ServiceLevelBucket(
    TimeSpan Start, long Ok, long Failed, long Unknown, double? P50Milliseconds, double? P99Milliseconds)
{
    /// <summary>
    /// The offered load: the number of operations that users wanted within the bucket, regardless of when and how they ended.
    /// </summary>
    public long Offered { get; init; }
}
