using Faultline.Checking.Verdicts;
using Faultline.Exploring;
using Faultline.Workbench.Proofs;
using Spectre.Console;

namespace Faultline.App.Screens;

/// <summary>Prints the result of exploring a small case.</summary>
internal static class ProofScreen
{
    public static void Show(ProofReport report, string? file)
    {
        var states = Figures.Count(report.Result.States, "state");
        AnsiConsole.MarkupLine(report.Verdict switch
        {
            Verdict.Held when report.Result.Limits == ExplorationLimits.None => $"[bold green]HELD[/]: all {states} hold every guarantee",
            Verdict.Held => $"[bold green]NO VIOLATION[/] within these bounds: {states}",
            Verdict.Undecided => $"[bold yellow]UNDECIDED[/]: no violation in the first {states}, and there are more",
            Verdict.Exceeded => "[bold blue]EXCEEDED[/]: a guarantee failed, but the faults exceeded what the system tolerates",
            _ => $"[bold red]BROKEN[/]: {report.Result.Violation!.Guarantee}, found after {states}",
        });
        AnsiConsole.WriteLine();
        if (report.Result.Violation is { } violation) Show(report, violation, file);
        ShowCase(report);
    }

    private static void Show(ProofReport report, StateViolation violation, string? file)
    {
        AnsiConsole.MarkupLineInterpolated($"[bold]{violation.Guarantee}[/]: {report.Detail}");
        AnsiConsole.WriteLine();
        AnsiConsole.MarkupLine($"[grey]{(violation.IsShortest ? "the shortest" : "a short")} run that breaks it:[/]");
        foreach (var step in report.Story) Console.Out.WriteLine("  " + step);
        AnsiConsole.WriteLine();
        if (!report.IsRepeated) AnsiConsole.MarkupLine("[yellow]note[/]: the simulator did not repeat this violation in the run file");
        AnsiConsole.MarkupLine("[grey]enter this run, or repeat it:[/]");
        Console.Out.WriteLine("  " + Words.Command($"faultline step {file}"));
        Console.Out.WriteLine("  " + Words.Command($"faultline replay {file}"));
        AnsiConsole.WriteLine();
    }

    private static void ShowCase(ProofReport report)
    {
        var (request, result) = (report.Request, report.Result);
        var table = Words.Table("this case", "");
        table.AddRow(new Text("system"), new Text($"{request.Settings.System}, {Figures.Count(request.Settings.Nodes, "node")}"));
        foreach (var (number, asked) in report.Operations.Index())
            table.AddRow(new Text(number == 0 ? "operations" : ""), new Text($"{asked.Client}: {asked.Operation}"));
        if (result.IsTimed) table.AddRow("begins", $"after {Duration.Format(request.Calm)} without faults");
        table.AddRow("crashes", Most(request.Crashes));
        if (report.Liar is { } liar) table.AddRow("liar", $"{liar.Node} runs as two copies; {Sides(liar, result)}");
        table.AddRow("messages", $"any order, each lost or not, {Most(request.Duplicates)} twice");
        table.AddRow("timers", Most(request.Timers) + (result.IsTimed ? ", in the order of their times, and all clocks are equal" : ""));
        if (!request.HasInnerDelays) table.AddRow("in a node", "disks and messages to itself take no time");
        if (request.ChecksProgress)
            table.AddRow("afterwards", "from each state, messages in flight are lost, nothing else fails, and timers fire in their order");
        foreach (var nodes in result.Interchangeable)
            table.AddRow("symmetry", $"{string.Join(", ", nodes)} are interchangeable");
        table.AddRow("checked", string.Join(", ", report.Checked));
        if (report.NotChecked.Count > 0) table.AddRow("not checked", string.Join(", ", report.NotChecked));
        if (Unexplored(request, result.Limits) is { Length: > 0 } unexplored) table.AddRow("not explored", unexplored);
        if (report.Verdict == Verdict.Held)
            foreach (var asked in result.Unanswered)
                table.AddRow(new Text("no answer"), new Text($"in any run, to {asked.Client}: {asked.Operation}"));
        table.AddRow("work", $"{Figures.Count(result.Steps)} steps tried in {report.WallTime.TotalSeconds:N1} s");
        Words.Show(table);
    }

    private static string Sides(Liar liar, ExplorationResult result) => result.Violation is null
        ? "the other nodes are split between them in every way, and clients take turns"
        : $"the second one talks to {string.Join(", ", liar.Towards)}";

    private static string Most(int count) => count == 0 ? "none" : $"at most {count}";

    private static string Unexplored(ProofRequest request, ExplorationLimits limits)
    {
        var runs = new List<string>();
        if (limits.HasFlag(ExplorationLimits.Timers)) runs.Add($"runs in which more timers fire (--timers {request.Timers + 1})");
        if (limits.HasFlag(ExplorationLimits.Depth)) runs.Add("runs with more steps (--depth)");
        if (limits.HasFlag(ExplorationLimits.States)) runs.Add("further states (--states)");
        if (limits.HasFlag(ExplorationLimits.RandomNumbers)) runs.Add("other random numbers than the few that were tried");
        return string.Join("; ", runs);
    }
}
