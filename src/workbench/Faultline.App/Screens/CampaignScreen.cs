using System.Globalization;
using Faultline.Checking.Verdicts;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Files;
using Spectre.Console;

namespace Faultline.App.Screens;

/// <summary>Prints the result of a campaign.</summary>
internal static class CampaignScreen
{
    private const int MaxFindings = 20;

    public static void Show(CampaignReport report, RunFolder? folder)
    {
        var notHeld = report.Runs.Count(static run => run.NotHeld.Count > 0);
        var seeds = $"{Figures.Count(notHeld)} of {Figures.Count(report.Runs.Count)} seeds";
        var all = report.Runs.Count == 1 ? "1 seed" : $"all {Figures.Count(report.Runs.Count)} seeds";
        AnsiConsole.MarkupLine(report.Verdict switch
        {
            Verdict.Held => $"[bold green]HELD[/]: every guarantee held with {all}",
            Verdict.Broken => $"[bold red]BROKEN[/]: a guarantee failed with {seeds}",
            Verdict.Exceeded => $"[bold blue]EXCEEDED[/]: a guarantee failed with {seeds}, under more faults than the system tolerates",
            _ => $"[bold yellow]UNDECIDED[/]: some checks were inconclusive with {seeds}",
        });
        AnsiConsole.WriteLine();
        ShowFindings(report, notHeld);
        var faults = Words.Table("fault", "count", "effect");
        foreach (var kind in report.FaultKinds)
        {
            var on = report.Settings.Swarm ? $"on in {Figures.Count(report.SeedsWith(kind.Kind))} seeds: " : "";
            faults.AddRow(new Text(kind.Kind), Words.Cell(Figures.Count(kind.Count)), new Text(on + Words.Effect(kind)));
        }

        if (report.FaultKinds.Count > 0) AnsiConsole.Write(faults);
        AnsiConsole.WriteLine();

        ObjectiveScreen.Show(report.Objectives);
        var operations = report.Operations;
        var virtualSeconds = report.Runs.Sum(static run => run.VirtualTime.TotalSeconds);
        var table = Words.Table("these runs", "");
        table.AddRow("operations", Words.Operations(operations.Ok, operations.Failed, operations.Unknown));
        table.AddRow("time", Words.Speed(TimeSpan.FromSeconds(virtualSeconds), report.WallTime));
        table.AddRow("seeds", report.Seeds.ToString());
        table.AddRow("trace hash", report.TraceHash);
        if (folder is not null) table.AddRow("first finding", folder.Path);
        AnsiConsole.Write(table);
    }

    private static void ShowFindings(CampaignReport report, int notHeld)
    {
        if (notHeld == 0) return;
        var table = Words.Table("seed", "guarantee", "verdict", "finding");
        foreach (var run in report.Runs.Where(static run => run.NotHeld.Count > 0).Take(MaxFindings))
            foreach (var guarantee in run.NotHeld)
            {
                table.AddRow(
                    new Text(run.Seed.ToString(CultureInfo.InvariantCulture)), new Text(guarantee.Name),
                    new Markup(Words.Verdict(guarantee.Result.Verdict)), new Text(guarantee.Result.Detail));
            }

        AnsiConsole.Write(table);
        if (notHeld > MaxFindings) AnsiConsole.MarkupLineInterpolated($"  [grey]and {notHeld - MaxFindings} more seeds[/]");
        AnsiConsole.WriteLine();
    }
}
