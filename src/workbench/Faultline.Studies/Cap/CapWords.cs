using System.Globalization;
using Faultline.Workbench.Comparisons;
using Faultline.Workbench.Studies;

namespace Faultline.Workbench.Cap;

/// <summary>The texts of partition results, for the terminal and the page.</summary>
public static class CapWords
{
    private static readonly (string Name, Func<CapSystem, string> Cell)[] Rows =
    [
        ("kept in a partition", static system => system.Choice.InPartition),
        ("preferred otherwise", static system => system.Choice.Otherwise),
        ("during the partition", Heading),
        ("  majority answered", static system => Share(system.Majority.Answered)),
        ("  minority answered", static system => Share(system.Minority.Answered)),
        ("  majority stale reads", static system => Share(system.Majority.StaleReads)),
        ("  minority stale reads", static system => Share(system.Minority.StaleReads)),
        ("  majority missed writes", static system => Outdated(system.Majority)),
        ("  minority missed writes", static system => Outdated(system.Minority)),
        ("  majority latency", static system => Latency(system.Majority)),
        ("  minority latency", static system => Latency(system.Minority)),
        ("after it", Heading),
        ("  answered", static system => Share(system.After.Answered)),
        ("  stale reads", static system => Share(system.After.StaleReads)),
        ("  missed writes", static system => Outdated(system.After)),
        ("  lost writes", static system => Figures.Count(system.LostWrites)),
        ("  conflicting keys", static system => Figures.Count(system.ConflictingKeys)),
        ("  all replicas agree", Converged),
        ("without a partition", Heading),
        ("  stale reads", static system => Share(system.Before.StaleReads)),
        ("  latency", static system => Latency(system.Before)),
    ];

    /// <summary>Describes a comparison.</summary>
    /// <param name="report">The comparison.</param>
    /// <returns>Its table and explanations.</returns>
    public static Study StudyOf(CapReport report)
    {
        ArgumentNullException.ThrowIfNull(report);
        var request = report.Request;
        return new Study(
            "Through a partition", "The same users and the same partition on each system",
            string.Create(
                CultureInfo.InvariantCulture, $"{request.Nodes} nodes, {request.Clients} users, {request.Rate} operations/s; ")
                + $"partition of {Duration.Format(request.Partition)}: {report.Partition.Where}",
            [StudyTable.Of(report.Systems, static system => system.Subject.ToString(), Rows)])
        {
            Notes = CapChoice.Rules,
        };
    }

    /// <summary>A share: only nothing is 0%, and only all is 100%.</summary>
    /// <param name="share">0 to 1.</param>
    /// <returns>Such as <c>97.5%</c>.</returns>
    public static string Share(double share) => share switch
    {
        0 => "0%",
        1 => "100%",
        _ => Math.Clamp(100 * share, 0.1, 99.9).ToString("0.#", CultureInfo.InvariantCulture) + "%",
    };

    /// <summary>The age of the most outdated read.</summary>
    /// <param name="phase">The phase.</param>
    /// <returns>Such as <c>40 (19.8 s)</c>: so many writes missed, the first of them so long ago.</returns>
    public static string Outdated(CapPhase phase)
    {
        ArgumentNullException.ThrowIfNull(phase);
        return phase.MaxVersions == 0
            ? "-"
            : string.Create(CultureInfo.InvariantCulture, $"{phase.MaxVersions} ({ComparisonWords.Time(phase.MaxAge)})");
    }

    /// <summary>When all replicas agreed.</summary>
    /// <param name="system">The system.</param>
    /// <returns>Such as <c>0.9 s</c>.</returns>
    public static string Converged(CapSystem system)
    {
        ArgumentNullException.ThrowIfNull(system);
        return system.Converged is { } time ? time == TimeSpan.Zero ? "at once" : ComparisonWords.Time(time) : "not by the end";
    }

    private static string Latency(CapPhase phase) => phase.MedianLatency is { } latency ? ComparisonWords.Time(latency) : "-";

    private static string Heading(CapSystem system) => "";
}
