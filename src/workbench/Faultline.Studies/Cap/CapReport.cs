using Faultline.Simulation.Faults;

namespace Faultline.Workbench.Cap;

/// <summary>The client results of several systems during the same partition.</summary>
/// <param name="Request">The request that was measured.</param>
/// <param name="Systems">The systems, in the order of the request.</param>
/// <param name="Partition">The partition.</param>
public sealed record CapReport(CapRequest Request, IReadOnlyList<CapSystem> Systems, FaultReport Partition)
{
    /// <summary>The end of the run.</summary>
    public TimeSpan End => Request.End;
}

/// <summary>The client results of one system.</summary>
/// <param name="Subject">The system with its options.</param>
/// <param name="Before">Before the partition.</param>
/// <param name="Majority">During the partition, on the side with most nodes.</param>
/// <param name="Minority">During the partition, on the other side.</param>
/// <param name="After">After the partition.</param>
/// <param name="LostWrites">Acknowledged writes that disappeared, although no client that had seen them replaced them.</param>
/// <param name="ConflictingKeys">Keys that still had values from both sides of the partition at the end, for users to decide.</param>
/// <param name="Converged">The time from the end of the partition until all reads of a key agreed; null if they never did.</param>
/// <param name="Choice">What the system gave up, and by which rules.</param>
public sealed record CapSystem(
    SystemVariant Subject, CapPhase Before, CapPhase Majority, CapPhase Minority, CapPhase After, int LostWrites, int ConflictingKeys,
    TimeSpan? Converged, CapChoice Choice)
{
    /// <summary>The same over time: one entry for each second.</summary>
    public IReadOnlyList<CapSecond> Seconds { get; init; } = [];
}

/// <summary>The client results in one phase.</summary>
/// <param name="Asked">The number of operations that users wanted.</param>
/// <param name="Answered">The share of them that was answered in the same phase.</param>
/// <param name="StaleReads">The share of the reads that missed an acknowledged write.</param>
/// <param name="MedianLatency">The median latency of what was answered; null if nothing was.</param>
/// <param name="MaxVersions">The maximum number of acknowledged writes that a read had missed.</param>
/// <param name="MaxAge">For how long the most outdated read had been outdated.</param>
public sealed record CapPhase(long Asked, double Answered, double StaleReads, TimeSpan? MedianLatency, int MaxVersions, TimeSpan MaxAge);

/// <summary>The client results in one second.</summary>
/// <param name="Start">When it begins.</param>
/// <param name="MajorityAnswered">The share answered on the side with most nodes; null if nobody asked.</param>
/// <param name="MinorityAnswered">The same on the other side.</param>
/// <param name="MajorityStale">The share of stale reads on the side with most nodes; null if nothing was read.</param>
/// <param name="MinorityStale">The same on the other side.</param>
public sealed record CapSecond(
    TimeSpan Start, double? MajorityAnswered, double? MinorityAnswered, double? MajorityStale, double? MinorityStale);
