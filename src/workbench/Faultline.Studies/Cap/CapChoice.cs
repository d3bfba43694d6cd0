using Faultline.Workbench.Comparisons;

namespace Faultline.Workbench.Cap;

/// <summary>The system's choice in the partition and without one (PACELC, Abadi 2012).</summary>
/// <param name="InPartition">Whether consistency or availability was kept; both, or neither, where the measurements say so.</param>
/// <param name="Otherwise">Whether reads are consistent without a partition, or may be stale so that they are faster.</param>
/// <param name="Reasons">The measured values behind the choice.</param>
public sealed record CapChoice(string InPartition, string Otherwise, IReadOnlyList<string> Reasons)
{
    private const double AllAnswered = 0.99;

    /// <summary>The rules, as they are applied.</summary>
    public static IReadOnlyList<string> Rules { get; } =
    [
        "A (availability) is kept if at least 99% of the operations were answered on each side during the partition",
        "C (consistency) is kept if no read was stale, no acknowledged write is lost, and no key has conflicting values",
        "without a partition, C is preferred if a client's read is guaranteed to find its last write, else L (low latency)",
    ];

    internal static CapChoice Create(CapFindings found, bool readsFindWrites)
    {
        var worst = Math.Min(found.Majority.Answered, found.Minority.Answered);
        var stale = Math.Max(found.Majority.StaleReads, Math.Max(found.Minority.StaleReads, found.After.StaleReads));
        var isAvailable = worst >= AllAnswered;
        var isConsistent = stale == 0 && found.LostWrites + found.ConflictingKeys == 0;
        return new CapChoice(
            (isAvailable, isConsistent) switch
            {
                (true, true) => "both",
                (true, false) => "A",
                (false, true) => "C",
                _ => "neither",
            },
            readsFindWrites ? "C" : "L",
            [
                $"{CapWords.Share(worst)} answered on the worse side",
                $"{CapWords.Share(stale)} stale reads, {found.LostWrites} lost writes, "
                    + $"{found.ConflictingKeys} keys with conflicting values",
                $"median latency without a partition: {ComparisonWords.Time(found.Before.MedianLatency)}",
            ]);
    }

    public override string ToString() => $"P: {InPartition}, else {Otherwise}";
}
