using Faultline.App.Commands;
using Faultline.Workbench.Files;
using Faultline.Workbench.Shrinking;
using Spectre.Console;

namespace Faultline.App.Screens;

/// <summary>Prints the result of shrinking.</summary>
internal static class ShrinkScreen
{
    private const int MaxOperations = 20;

    public static void Show(ShrunkRun shrunk, RunFolder folder)
    {
        AnsiConsole.MarkupLineInterpolated($"[bold red]SHRUNK[/]: the smallest run found that still violates {shrunk.Promise}");
        AnsiConsole.WriteLine();
        ShowSizes(shrunk.Before, shrunk.After);
        var removed = Words.Table("removed");
        foreach (var sentence in shrunk.Removed) removed.AddRow(new Text(sentence));
        if (shrunk.Removed.Count > 0) AnsiConsole.Write(removed);
        if (shrunk.Kept is { } kept) AnsiConsole.Write(Words.Table("not removed").AddRow(new Text(kept)));
        AnsiConsole.WriteLine();
        ShowPlan(shrunk);
        ShowOperations(shrunk);
        var guarantee = shrunk.Run.Report.Promises.First(guarantee => guarantee.Name == shrunk.Promise);
        AnsiConsole.MarkupLineInterpolated($"[bold]{guarantee.Name}[/]: {guarantee.Result.Detail}");
        AnsiConsole.WriteLine();
        RunScreen.ShowEvidence(guarantee.Name, guarantee.Result);
        ShowWork(shrunk, folder);
    }

    private static void ShowSizes(RunSize before, RunSize after)
    {
        var table = Words.Table("", "before", "after");
        void Row(string name, string was, string now) =>
            table.AddRow(new Text(name), Words.Cell(was), Words.Cell(now));

        Row("faults", Figures.Count(before.Faults), Figures.Count(after.Faults));
        Row("time under faults", Duration.Format(before.FaultTime), Duration.Format(after.FaultTime));
        if (before.Operations > 0) Row("operations", Figures.Count(before.Operations), Figures.Count(after.Operations));
        Row("clients", Figures.Count(before.Clients), Figures.Count(after.Clients));
        Row("nodes", Figures.Count(before.Nodes), Figures.Count(after.Nodes));
        Row("virtual time", Duration.Format(before.VirtualTime), Duration.Format(after.VirtualTime));
        Words.Show(table);
    }

    private static void ShowPlan(ShrunkRun shrunk)
    {
        if (shrunk.Run.Report.Faults.Count == 0) return;
        var table = Words.Table("fault", "from", "to", "where", "effect");
        table.Columns[3].NoWrap = false;
        foreach (var fault in shrunk.Run.Report.Faults)
        {
            table.AddRow(
                new Text(fault.Kind), new Text(Duration.Format(fault.Start)), new Text(Duration.Format(fault.End)),
                new Text(fault.Where), new Text(fault.Effect));
        }

        Words.Show(table);
    }

    private static void ShowOperations(ShrunkRun shrunk)
    {
        var history = shrunk.Run.Report.History.Entries;
        if (history.Count == 0) return;
        var table = Words.Table("wanted at", "client", "operation", "outcome");
        foreach (var entry in history.Take(MaxOperations))
        {
            table.AddRow(
                new Text(Duration.Format(entry.Scheduled)), new Text($"c{(entry.Process % shrunk.After.Clients) + 1}"),
                new Text(entry.Operation.ToString()!), Words.Answer(entry));
        }

        AnsiConsole.Write(table);
        if (history.Count > MaxOperations) AnsiConsole.MarkupLineInterpolated($"  [grey]and {history.Count - MaxOperations} more[/]");
        AnsiConsole.WriteLine();
    }

    private static void ShowWork(ShrunkRun shrunk, RunFolder folder)
    {
        var settings = shrunk.Run.Report.Settings;
        var table = Words.Table("this work", "");
        table.AddRow("tried", $"{Figures.Count(shrunk.Tries)} runs in {Figures.Count((long)shrunk.WallTime.TotalSeconds)} s");
        table.AddRow("seed", settings.Seed.ToString(System.Globalization.CultureInfo.InvariantCulture));
        table.AddRow("trace hash", shrunk.Run.Report.TraceHash);
        table.AddRow("ended", shrunk.End switch
        {
            ShrinkEnd.Minimal => "nothing more can be removed",
            ShrinkEnd.OutOfTries => "stopped at the limit of --tries",
            _ => "stopped at the time limit: a longer --time-limit may find a smaller run",
        });
        table.AddRow("report", Path.Combine(folder.Path, RunFiles.ReportName));
        Words.Show(table);
        AnsiConsole.MarkupLine("[grey]repeat the small run:[/]");
        Console.Out.WriteLine("  " + Words.Command($"faultline replay {Path.Combine(folder.Path, RunFolder.RunName)}"));
    }
}
