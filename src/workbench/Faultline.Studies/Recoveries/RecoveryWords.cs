using System.Globalization;
using Faultline.Workbench.Comparisons;
using Faultline.Workbench.Studies;

namespace Faultline.Workbench.Recoveries;

/// <summary>The texts of a comparison of recovery strategies, for the terminal and the page.</summary>
public static class RecoveryWords
{
    /// <summary>The rows of the table, without the name of the strategy.</summary>
    public static IReadOnlyList<(string Name, Func<StrategyReport, string> Cell)> Rows { get; } =
    [
        ("machines", static one => one.Machines.ToString(CultureInfo.InvariantCulture)),
        ("write, median", static one => ComparisonWords.Time(one.Costs.Median)),
        ("  above a round trip", static one => ComparisonWords.Time(one.Costs.Added)),
        ("write, p99", static one => ComparisonWords.Time(one.Costs.P99)),
        ("bytes sent/write", static one => ComparisonWords.Number(one.Costs.BytesSent)),
        ("bytes stored/write", static one => ComparisonWords.Number(one.Costs.BytesStored)),
        .. Of("crash", static one => one.Crash),
        .. Of("lost machine", static one => one.Loss),
    ];

    /// <summary>Explanations of the terms in the table.</summary>
    public static IReadOnlyList<string> Notes { get; } =
    [
        "lost: acknowledged writes that were gone afterwards, and how long before the failure the oldest was acknowledged (RPO)",
        "served after: time from the failure until users were served again (RTO), and its parts",
        "detection: until a node missed the failed one, or until that one was started again",
        "lost machine: it is replaced by one with an empty disk",
    ];

    /// <summary>Describes a comparison.</summary>
    /// <param name="report">The comparison.</param>
    /// <returns>Its table, explanations and recommendations.</returns>
    public static Study StudyOf(RecoveryReport report)
    {
        ArgumentNullException.ThrowIfNull(report);
        return new Study(
            "Recovery strategies", "The same writes, and the same failures of the machine that serves the users",
            $"seeds {report.Request.Seeds}, worst result shown; a failed machine is back after {Duration.Format(report.Request.Outage)}",
            [StudyTable.Of(report.Strategies, static one => one.Strategy.ToString(), Rows)])
        {
            Notes = Notes,
            Advice = report.Advice,
        };
    }

    /// <summary>Describes the lost writes.</summary>
    /// <param name="outcome">The result of a failure.</param>
    /// <returns>Such as <c>nothing</c> or <c>97 writes, 980 ms</c>.</returns>
    public static string Lost(FailureOutcome outcome)
    {
        ArgumentNullException.ThrowIfNull(outcome);
        return outcome.LostWrites == 0
            ? "nothing"
            : string.Create(CultureInfo.InvariantCulture, $"{outcome.LostWrites:N0} writes, {ComparisonWords.Time(outcome.LostTime)}");
    }

    /// <summary>Formats the time until users were served again.</summary>
    /// <param name="outcome">The result of a failure.</param>
    /// <returns>Such as <c>1.3 s</c> or <c>never</c>.</returns>
    public static string Served(FailureOutcome outcome)
    {
        ArgumentNullException.ThrowIfNull(outcome);
        return ComparisonWords.Time(outcome.Served?.Total);
    }

    private static IEnumerable<(string, Func<StrategyReport, string>)> Of(string name, Func<StrategyReport, FailureOutcome> outcome) =>
    [
        ($"{name}: lost", one => Lost(outcome(one))),
        ($"{name}: served after", one => Served(outcome(one))),
        ("  detection", one => Part(outcome(one), static time => time.Detection)),
        ("  decision", one => Part(outcome(one), static time => time.Decision)),
        ("  replay", one => Part(outcome(one), static time => time.Replay)),
        ("  client retry", one => Part(outcome(one), static time => time.ClientRetry)),
    ];

    private static string Part(FailureOutcome outcome, Func<RecoveryTime, TimeSpan> part) =>
        outcome.Served is { } served ? ComparisonWords.Time(part(served)) : "-";
}
