using Faultline.Measurement.Objectives;

namespace Faultline.Workbench.Objectives;

/// <summary>An objective in JSON.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Target">The share of good operations that was wanted, 0 to 1; absent for a composite objective.</param>
/// <param name="Achieved">The share that there was; absent if there was nothing to measure.</param>
/// <param name="BudgetSpent">The spent part of the error budget: 1 for all of it, more if it was overspent; absent without data.</param>
/// <param name="Met">Whether it was met; absent if there was nothing to measure.</param>
public sealed record ObjectiveSummary(string Name, decimal? Target, double? Achieved, double? BudgetSpent, bool? Met)
{
    /// <summary>The highest burn rate over five minutes.</summary>
    public double? BurnRate { get; init; }

    /// <summary>For a latency objective: the latency in milliseconds at its percentile; absent if fewer were answered.</summary>
    public double? PercentileMs { get; init; }

    /// <summary>Seconds of downtime in 30 days, if it went on like that.</summary>
    public double? DowntimeMonthSeconds { get; init; }

    /// <summary>Seconds of downtime in 365 days.</summary>
    public double? DowntimeYearSeconds { get; init; }

    /// <summary>The alerts that fired.</summary>
    public IReadOnlyList<AlertSummary>? Alerts { get; init; }

    /// <summary>The faults that may have spent the budget.</summary>
    public IReadOnlyList<FaultShareSummary>? Faults { get; init; }

    /// <summary>The summaries of the objectives of a run.</summary>
    /// <param name="objectives">The objectives.</param>
    /// <returns>One for each, and for each composite objective; null if there are none.</returns>
    public static IReadOnlyList<ObjectiveSummary>? From(IReadOnlyList<RunObjective> objectives)
    {
        ArgumentNullException.ThrowIfNull(objectives);
        if (objectives.Count == 0) return null;
        return
        [
            .. objectives.Select(static objective => From(objective.Report) with
            {
                Faults =
                [
                    .. objective.Faults.Select(static share => new FaultShareSummary(
                        share.Fault?.Kind, share.Fault?.Where, share.Fault?.Start.TotalSeconds, share.Fault?.End.TotalSeconds,
                        Math.Round(share.Share, 6))
                    {
                        SpentWithout = Rounded(share.SpentWithout, 6),
                    }),
                ],
            }),
            .. Composites([.. objectives.Select(static objective => objective.Report)]),
        ];
    }

    /// <summary>The summaries of objectives, however they were measured.</summary>
    /// <param name="reports">The objectives.</param>
    /// <returns>One for each, and for each composite objective.</returns>
    public static IReadOnlyList<ObjectiveSummary> From(IReadOnlyList<ObjectiveReport> reports) =>
        [.. reports.Select(From), .. Composites(reports)];

    private static ObjectiveSummary From(ObjectiveReport report) => new(
        report.Objective.Name, report.Objective.Target, Rounded(report.Achieved, 9), Rounded(report.BudgetSpent, 6), report.IsMet)
    {
        BurnRate = Rounded(report.BurnRate, 3),
        PercentileMs = Rounded(report.Latencies?.Percentile(report.Objective.Target)?.TotalMilliseconds, 3),
        DowntimeMonthSeconds = Downtime(report.Achieved, 30),
        DowntimeYearSeconds = Downtime(report.Achieved, 365),
        Alerts =
        [
            .. report.Alerts.Select(static fired => new AlertSummary(
                fired.Alert.Severity, new RollingWindow(fired.Alert.LongWindow).ToString(), fired.Alert.BurnRate,
                fired.FiredAt.TotalSeconds, fired.ClearedAt?.TotalSeconds)),
        ],
    };

    private static IEnumerable<ObjectiveSummary> Composites(IReadOnlyList<ObjectiveReport> reports) => CompositeReport.From(reports)
        .Select(static composite => new ObjectiveSummary(composite.Name, null, null, Rounded(composite.BudgetSpent, 6), composite.IsMet));

    private static double? Rounded(double? number, int digits) => number is { } known ? Math.Round(known, digits) : null;

    private static double? Downtime(double? achieved, int days) =>
        achieved is { } share ? Math.Round(ErrorBudget.Downtime((decimal)share, TimeSpan.FromDays(days)).TotalSeconds, 3) : null;
}

/// <summary>An alert that fired.</summary>
/// <param name="Severity"><c>page</c> or <c>ticket</c>.</param>
/// <param name="Window">Its long window, such as <c>1h</c>.</param>
/// <param name="BurnRate">The burn rate above which it fires.</param>
/// <param name="FiredAtSeconds">When it fired.</param>
/// <param name="ClearedAtSeconds">When it ended; absent if it still fired at the end.</param>
public sealed record AlertSummary(string Severity, string Window, double BurnRate, double FiredAtSeconds, double? ClearedAtSeconds);

/// <summary>A fault, and what it may have to do with an error budget.</summary>
/// <param name="Kind">Its kind; absent for bad operations without a fault at that time.</param>
/// <param name="Where">The target of the fault.</param>
/// <param name="StartSeconds">When it began.</param>
/// <param name="EndSeconds">When it ended.</param>
/// <param name="Share">The estimated share of the bad operations that are its doing, 0 to 1.</param>
public sealed record FaultShareSummary(string? Kind, string? Where, double? StartSeconds, double? EndSeconds, double Share)
{
    /// <summary>The spent part of the budget in the same run without the fault; absent if that was not tested.</summary>
    public double? SpentWithout { get; init; }
}
