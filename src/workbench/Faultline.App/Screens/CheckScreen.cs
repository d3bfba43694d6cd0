using Faultline.Checking.Transactions;
using Faultline.Checking.Verdicts;
using Faultline.Workbench.Checks;
using Faultline.Workbench.Comparisons;
using Spectre.Console;

namespace Faultline.App.Screens;

/// <summary>Prints the result of checking a history.</summary>
internal static class CheckScreen
{
    public static void Show(CheckReport report)
    {
        if (Console.IsOutputRedirected) AnsiConsole.Profile.Width = OutputWidth.Current;

        var result = report.Result;
        AnsiConsole.MarkupLine(result.Verdict switch
        {
            Verdict.Held => $"[bold green]HELD[/]: the history {CheckWords.Verb(report.Consistency, isHeld: true)}",
            Verdict.Broken => $"[bold red]BROKEN[/]: the history {CheckWords.Verb(report.Consistency, isHeld: false)}",
            _ => "[bold yellow]UNDECIDED[/]: the check was inconclusive",
        });
        AnsiConsole.MarkupLineInterpolated($"[grey]{report.File}[/]: {result.Detail}");
        if (report.Isolation is { Strongest.Count: > 0 } isolation)
        {
            var levels = string.Join(", ", isolation.Strongest.Select(IsolationLevels.NameOf));
            AnsiConsole.MarkupLineInterpolated($"strongest isolation level that holds: [bold]{levels}[/]");
        }

        AnsiConsole.WriteLine();
        if (report.Consistency is not null) RunScreen.ShowEvidence(report.Consistency, result);
        ShowCheck(report);
    }

    private static void ShowCheck(CheckReport report)
    {
        var table = Words.Table("this check", "");
        if (report.Model is { } model) table.AddRow("model", $"{model}, read as {report.Format}");
        var known = report.Operations - report.Failed - report.Unknown;
        table.AddRow("operations", Words.Operations(known, report.Failed, report.Unknown));
        if (report.Methods.Count > 0)
        {
            table.AddRow("decided by", string.Join(", ", report.Methods.Select(
                static found => $"{CheckWords.NameOf(found.Method)}: {Figures.Count(found.Parts, "part")}")));
        }

        table.AddRow("took", ComparisonWords.Milliseconds(report.Elapsed.TotalMilliseconds));
        if (!report.HasTimes) table.AddRow("times", "the file has no readable times: one second stands for one line");
        Words.Show(table);
    }
}
