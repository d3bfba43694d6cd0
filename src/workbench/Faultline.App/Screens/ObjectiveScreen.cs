using System.Globalization;
using Faultline.Measurement.Objectives;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Comparisons;
using Faultline.Workbench.Objectives;
using Faultline.Workbench.Objectives.Sla;
using Spectre.Console;

namespace Faultline.App.Screens;

/// <summary>The results of objectives, in the terminal.</summary>
internal static class ObjectiveScreen
{
    private const int MaxAlerts = 4;

    private const int MaxFaults = 5;

    /// <summary>The objectives of a run, with the faults that have spent their budgets.</summary>
    public static void Show(IReadOnlyList<RunObjective> objectives)
    {
        if (objectives.Count == 0) return;
        ShowTable([.. objectives.Select(static objective => objective.Report)]);
        foreach (var objective in objectives)
        {
            if (!ShowDetails(objective.Report)) continue;
            var spent = objective.Report.BudgetSpent;
            Show("spent by", [.. objective.Spenders.Select(fault => ObjectiveWords.Spender(fault, spent))], MaxFaults);
            Show("during", [.. objective.Others.Select(ObjectiveWords.Fault)], MaxFaults);
        }

        AnsiConsole.WriteLine();
    }

    /// <summary>The objectives of a recorded history.</summary>
    public static void Show(IReadOnlyList<ObjectiveReport> reports)
    {
        ShowTable(reports);
        foreach (var report in reports) ShowDetails(report);
        AnsiConsole.WriteLine();
    }

    /// <summary>The objectives over the seeds of a campaign.</summary>
    public static void Show(IReadOnlyList<CampaignObjective> objectives)
    {
        if (objectives.Count == 0) return;
        var table = Words.Table("objective", "achieved", "seeds that missed", "median budget spent", "worst", "worst seed");
        foreach (var objective in objectives)
        {
            table.AddRow(
                new Text(objective.Name), Words.Cell(ObjectiveWords.Share(objective.Achieved)),
                Words.Cell(objective.Seeds == 0 ? "no data" : ObjectiveWords.Spent(objective.Missed)),
                Words.Cell(ObjectiveWords.Spent(objective.MedianBudgetSpent)), Words.Cell(ObjectiveWords.Spent(objective.WorstBudgetSpent)),
                Words.Cell(objective.WorstSeed?.ToString(CultureInfo.InvariantCulture) ?? "-"));
        }

        Words.Show(table);
    }

    /// <summary>The months of an agreement.</summary>
    public static void Show(SlaReport report)
    {
        var table = Words.Table("month", "objective", "target", "achieved", "budget spent", "downtime", "credit", "result");
        foreach (var month in report.Months)
        {
            var measured = month.Report;
            var downtime = measured.Achieved is { } share ? ComparisonWords.Time(ErrorBudget.Downtime((decimal)share, month.Length)) : "-";
            table.AddRow(
                new Text(month.IsWhole ? month.Month : month.Month + " (part)"), new Text(measured.Objective.Name),
                Words.Cell(ObjectiveWords.Share((double)measured.Objective.Target)), Words.Cell(ObjectiveWords.Share(measured.Achieved)),
                Words.Cell(ObjectiveWords.Spent(measured.BudgetSpent)), Words.Cell(downtime),
                Words.Cell(ObjectiveWords.Spent((double)month.Credit)), Result(measured.IsMet));
        }

        AnsiConsole.Write(table);
    }

    private static void ShowTable(IReadOnlyList<ObjectiveReport> reports)
    {
        var table = Words.Table("objective", "target", "achieved", "budget spent", "highest burn rate", "result");
        foreach (var report in reports)
        {
            table.AddRow(
                new Text(report.Objective.Name), Words.Cell(ObjectiveWords.Share((double)report.Objective.Target)),
                Words.Cell(ObjectiveWords.Share(report.Achieved)), Words.Cell(ObjectiveWords.Spent(report.BudgetSpent)),
                Words.Cell(ObjectiveWords.Rate(report.BurnRate)), Result(report.IsMet));
        }

        foreach (var composite in CompositeReport.From(reports))
        {
            table.AddRow(
                new Text(composite.Name), Words.Cell("-"), Words.Cell("-"), Words.Cell(ObjectiveWords.Spent(composite.BudgetSpent)),
                Words.Cell("-"), Result(composite.IsMet));
        }

        AnsiConsole.Write(table);
    }

    /// <summary>Shows what went wrong; returns false if nothing did.</summary>
    private static bool ShowDetails(ObjectiveReport report)
    {
        if (report is { Alerts.Count: 0, IsMet: not false }) return false;
        AnsiConsole.MarkupLineInterpolated($"  [bold]{report.Objective.Name}[/]: {report.Objective.Indicator.Meaning}");
        if (report.Latencies is { } latencies)
        {
            var share = ObjectiveWords.Share((double)report.Objective.Target);
            AnsiConsole.MarkupLineInterpolated(latencies.Percentile(report.Objective.Target) is { } time
                ? (FormattableString)$"    {share} were answered within {ComparisonWords.Time(time)}"
                : $"    fewer than {share} were answered at all");
        }

        if (report.Achieved is { } achieved)
            AnsiConsole.MarkupLineInterpolated($"    as much as a downtime of {ObjectiveWords.Downtime(achieved)}");
        Show("alerts", [.. report.Alerts.Select(ObjectiveWords.Alert)], MaxAlerts);
        return true;
    }

    private static void Show(string name, IReadOnlyList<string> lines, int most)
    {
        foreach (var (number, line) in lines.Take(most).Index())
            AnsiConsole.MarkupLineInterpolated($"    [grey]{(number == 0 ? name : "").PadRight(8)}[/] {line}");
        if (lines.Count > most) AnsiConsole.MarkupLineInterpolated($"    {new string(' ', 8)} [grey]and {lines.Count - most} more[/]");
    }

    private static Markup Result(bool? isMet) => new(isMet switch
    {
        true => "[green]met[/]",
        false => "[red]missed[/]",
        _ => "[yellow]no data[/]",
    });
}
