using Faultline.Workbench.Cap;

namespace Faultline.Workbench.Files;

/// <summary>The JSON output of <c>cap --json</c>.</summary>
/// <param name="Seed">The random seed.</param>
/// <param name="Nodes">The number of nodes.</param>
/// <param name="PartitionSeconds">The length of the partition.</param>
/// <param name="Systems">The systems, in the order of the command.</param>
/// <param name="Rules">The rules that say what a system has chosen.</param>
public sealed record CapSummary(
    ulong Seed, int Nodes, double PartitionSeconds, IReadOnlyList<CapSystemSummary> Systems, IReadOnlyList<string> Rules)
{
    /// <summary>Creates the summary of a report.</summary>
    /// <param name="report">The report.</param>
    /// <returns>The summary.</returns>
    public static CapSummary From(CapReport report)
    {
        ArgumentNullException.ThrowIfNull(report);
        return new CapSummary(
            report.Request.Seed, report.Request.Nodes, report.Request.Partition.TotalSeconds,
            [.. report.Systems.Select(CapSystemSummary.From)], CapChoice.Rules);
    }
}

/// <summary>The results of one system's clients.</summary>
/// <param name="Name">The name of the system.</param>
/// <param name="Settings">The options that differ from the defaults.</param>
/// <param name="Before">Before the partition.</param>
/// <param name="During">During the partition, by side.</param>
/// <param name="After">After the partition.</param>
/// <param name="LostWrites">The number of acknowledged writes that are lost.</param>
/// <param name="ConflictingKeys">The number of keys with values from both sides of the partition, for users to decide.</param>
/// <param name="ConvergedAfterSeconds">The time after the partition until all reads agreed; absent if they did not by the end.</param>
/// <param name="InPartition"><c>C</c>, <c>A</c>, <c>both</c> or <c>neither</c>: what was kept in the partition.</param>
/// <param name="Otherwise"><c>C</c> or <c>L</c>: what is preferred without a partition.</param>
public sealed record CapSystemSummary(
    string Name, IReadOnlyDictionary<string, string> Settings, CapPhaseSummary Before, CapSidesSummary During, CapPhaseSummary After,
    int LostWrites, int ConflictingKeys, double? ConvergedAfterSeconds, string InPartition, string Otherwise)
{
    internal static CapSystemSummary From(CapSystem system) => new(
        system.Subject.System, system.Subject.Options, CapPhaseSummary.From(system.Before),
        new CapSidesSummary(CapPhaseSummary.From(system.Majority), CapPhaseSummary.From(system.Minority)),
        CapPhaseSummary.From(system.After), system.LostWrites, system.ConflictingKeys, system.Converged?.TotalSeconds,
        system.Choice.InPartition, system.Choice.Otherwise);
}

/// <summary>The client results on each side of the partition.</summary>
/// <param name="Majority">The side with most nodes.</param>
/// <param name="Minority">The other side.</param>
public sealed record CapSidesSummary(CapPhaseSummary Majority, CapPhaseSummary Minority);

/// <summary>The client results in one phase.</summary>
/// <param name="Answered">The share of the operations that was answered, 0 to 1.</param>
/// <param name="StaleReads">The share of the reads that missed an acknowledged write, 0 to 1.</param>
/// <param name="LatencyMs">The median latency in milliseconds; absent if nothing was answered.</param>
/// <param name="MaxVersionsBehind">The maximum number of acknowledged writes that a read had missed.</param>
/// <param name="MaxSecondsBehind">For how long the most outdated read had been outdated.</param>
public sealed record CapPhaseSummary(
    double Answered, double StaleReads, double? LatencyMs, int MaxVersionsBehind, double MaxSecondsBehind)
{
    internal static CapPhaseSummary From(CapPhase phase) => new(
        Math.Round(phase.Answered, 4), Math.Round(phase.StaleReads, 4), phase.MedianLatency?.TotalMilliseconds, phase.MaxVersions,
        Math.Round(phase.MaxAge.TotalSeconds, 3));
}
