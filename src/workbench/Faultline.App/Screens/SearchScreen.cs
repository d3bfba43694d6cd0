using Faultline.Workbench.Searches;
using Spectre.Console;

namespace Faultline.App.Screens;

/// <summary>Prints the result of a search.</summary>
internal static class SearchScreen
{
    public static void Show(string system, SearchReport report, string corpus)
    {
        var progress = report.Progress;
        AnsiConsole.MarkupLine(report.Findings.Count == 0
            ? $"[bold green]NOTHING FOUND[/]: every guarantee held in {Figures.Count(progress.Runs)} runs"
            : $"[bold red]FOUND[/]: a guarantee failed in run {Figures.Count(report.Findings[0].Run)}");
        AnsiConsole.WriteLine();
        if (report.Findings.Count > 0)
        {
            var findings = Words.Table("guarantee", "run", "runs with this failure", "finding");
            foreach (var found in report.Findings)
            {
                findings.AddRow(
                    new Text(found.Guarantee), Words.Cell(Figures.Count(found.Run)), Words.Cell(Figures.Count(found.Count)),
                    new Text(found.Detail));
            }

            Words.Show(findings);
        }

        var table = Words.Table("this search", "");
        table.AddRow("system", system);
        table.AddRow("runs", Figures.Count(progress.Runs));
        table.AddRow("time", Words.Speed(progress.VirtualTime, report.WallTime));
        table.AddRow("behaviours", $"{Figures.Count(progress.Behaviors)}, the last new one in run {Figures.Count(progress.LastNew)}");
        table.AddRow("corpus", $"{Figures.Count(progress.Kept)} runs in {corpus}");
        Words.Show(table);
    }
}
