using System.Globalization;
using Faultline.App.Commands;
using Faultline.Checking.Verdicts;
using Faultline.Workbench.Comparisons;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;
using Spectre.Console;

namespace Faultline.App.Screens;

/// <summary>Prints the result of a run.</summary>
internal static class RunScreen
{
    private const int MaxEvidence = 12;

    public static void Show(CompletedRun run, RunFolder? folder)
    {
        var report = run.Report;
        var settings = report.Settings;
        AnsiConsole.MarkupLineInterpolated($"[bold]{settings.System}[/]: {report.SystemSummary}");
        var operations = report.ScriptedOperations is { } listed
            ? Figures.Count(listed, "listed operation")
            : settings.HasPrograms ? Figures.Count(report.History.Entries.Count, "operation")
            : $"{settings.Rate.ToString("#,0.######", CultureInfo.InvariantCulture)} operations/s";
        var spares = run.Setup.Hosts.Nodes.Count - settings.Nodes;
        var nodes = Figures.Count(settings.Nodes, "node") + (spares > 0 ? $" and {Figures.Count(spares, "spare")}" : "");
        var load = $"{nodes}, {Figures.Count(settings.Clients, "client")}, {operations}";
        AnsiConsole.MarkupLineInterpolated($"[grey]{load}, {Duration.Format(settings.Duration)}, faults: {Faults(run)}[/]");
        if (settings.NetworkWords != RunSetup.DefaultsOf(run.Setup.System).NetworkWords)
            AnsiConsole.MarkupLineInterpolated($"[grey]network: {settings.NetworkWords}[/]");
        AnsiConsole.WriteLine();
        AnsiConsole.MarkupLine(report.Verdict switch
        {
            Verdict.Held => "[bold green]HELD[/]: every guarantee held",
            Verdict.Broken => "[bold red]BROKEN[/]: a guarantee failed",
            Verdict.Exceeded => "[bold blue]EXCEEDED[/]: a guarantee failed, but the faults exceeded what the system tolerates",
            _ => $"[bold yellow]UNDECIDED[/]: {VerdictWords.Sentence(report)}",
        });
        if (report.StoppedAt is { } stopped)
        {
            var when = $"{Duration.Format(stopped)} of {Duration.Format(settings.Duration)}";
            AnsiConsole.MarkupLineInterpolated($"Stopped at {when}, at the first linearizability violation.");
        }

        if (report.NotCovered is { } notCovered) AnsiConsole.MarkupLineInterpolated($"{notCovered}");
        if (report.Attack is { } attack) AnsiConsole.MarkupLineInterpolated($"[bold]attack[/]: {attack}");
        AnsiConsole.WriteLine();
        ShowGuarantees(report);
        foreach (var guarantee in report.Promises) ShowEvidence(guarantee.Name, guarantee.Result);
        ShowClocks(report);
        ShowService(report);
        ObjectiveScreen.Show(report.Objectives);
        ShowFaults(report);
        ShowRun(report, folder);
    }

    /// <summary>The operations that prove a finding.</summary>
    public static void ShowEvidence(string guarantee, CheckResult result)
    {
        if (result.Evidence.Count == 0) return;
        AnsiConsole.MarkupLineInterpolated($"[bold]These operations violate the guarantee {guarantee}:[/]");
        var table = Words.Table("from", "to", "process", "operation", "outcome");
        foreach (var entry in result.Evidence.Take(MaxEvidence))
        {
            table.AddRow(
                new Text(Duration.Format(entry.Invoked.Time)),
                new Text(entry.Outcome == Model.Operations.OperationOutcome.Ok ? Duration.Format(entry.Completed.Time) : "open"),
                new Text(entry.ProcessName),
                new Text(entry.Operation.ToString()!),
                Words.Answer(entry));
        }

        AnsiConsole.Write(table);
        if (result.Evidence.Count > MaxEvidence)
            AnsiConsole.MarkupLineInterpolated($"  [grey]and {result.Evidence.Count - MaxEvidence} more[/]");
        AnsiConsole.WriteLine();
    }

    private static string Faults(CompletedRun run) => run switch
    {
        { Setup.HasDrawnPlan: false } => $"{run.Plan.Faults.Count} as listed",
        { Report.Swarm: { } swarm } => $"{run.Report.Settings.Faults}, enabled for this seed: {string.Join(", ", swarm)}",
        _ => run.Report.Settings.Faults,
    };

    private static void ShowGuarantees(RunReport report)
    {
        var table = Words.Table("guarantee", "verdict", "finding");
        foreach (var guarantee in report.Promises)
        {
            table.AddRow(
                new Text(guarantee.Name), new Markup(Words.Verdict(guarantee.Result.Verdict)), new Text(guarantee.Result.Detail));
        }

        Words.Show(table);
    }

    private static void ShowClocks(RunReport report)
    {
        if (report.Clocks.Count == 0) return;
        var table = Words.Table("clock", "largest error", "at");
        foreach (var clock in report.Clocks.Take(MaxEvidence))
        {
            var (error, at) = (clock.Largest.Error, TimeSpan.FromMilliseconds(Math.Round(clock.Largest.Time.TotalMilliseconds)));
            table.AddRow(
                new Text(clock.Node), Words.Cell(ComparisonWords.Milliseconds(error.TotalMilliseconds)), new Text(Duration.Format(at)));
        }

        Words.Show(table);
    }

    private static void ShowService(RunReport report)
    {
        var levels = report.ServiceLevels;
        var table = Words.Table("client results", "");
        table.AddRow("operations", Words.Operations(levels.Ok, levels.Failed, levels.Unknown));
        table.AddRow("availability", Figures.Share(levels.Availability));
        var latency = levels.Latency;
        table.AddRow(
            "latency",
            $"p50 {ComparisonWords.Milliseconds(latency.P50)}, p99 {ComparisonWords.Milliseconds(latency.P99)}, "
            + $"max {ComparisonWords.Milliseconds(latency.Max)}");
        Words.Show(table);
    }

    private static void ShowFaults(RunReport report)
    {
        if (report.MissingFaults is { } missing) AnsiConsole.MarkupLineInterpolated($"[yellow]{missing}[/]");
        if (report.FaultKinds.Count == 0) return;
        var table = Words.Table("fault", "count", "effect");
        foreach (var kind in report.FaultKinds)
            table.AddRow(new Text(kind.Kind), Words.Cell(Figures.Count(kind.Count)), new Text(Words.Effect(kind)));
        AnsiConsole.Write(table);
        if (InertFaults.Sentence(report.Faults) is { } inert) AnsiConsole.MarkupLineInterpolated($"  [yellow]{inert}[/]");
        AnsiConsole.WriteLine();
    }

    private static void ShowRun(RunReport report, RunFolder? folder)
    {
        var table = Words.Table("this run", "");
        var network = report.Network;
        table.AddRow("time", Words.Speed(report.VirtualTime, report.WallTime));
        table.AddRow(
            "work",
            (report.IsReal ? "" : $"{Figures.Count(report.Events)} events, ")
            + $"{Figures.Count(network.Sent)} messages, {Figures.Count(network.Bytes)} bytes");
        if (network.Losses.Count > 0)
            table.AddRow("lost", string.Join(", ", network.Losses.Select(static loss => $"{Figures.Count(loss.Messages)} {loss.Reason}")));
        table.AddRow("seed", report.Settings.Seed.ToString(CultureInfo.InvariantCulture));
        if (report.IsReal) table.AddRow("ran on", "real processes, in real time");
        else table.AddRow("trace hash", report.TraceHash);
        table.AddRow("build", report.Build);
        if (folder is not null) table.AddRow("report", Path.Combine(folder.Path, RunFiles.ReportName));
        if (folder is not null && report.Evidence.Count > 0)
            table.AddRow("evidence against liars", Path.Combine(folder.Path, RunFolder.EvidenceName));
        Words.Show(table);
        if (folder is null) return;

        // Commands go out as they are: a broken line could not be pasted.
        AnsiConsole.MarkupLine(report.IsReal ? "[grey]run it again:[/]" : "[grey]repeat this run:[/]");
        if (!report.Command.EndsWith(" --real", StringComparison.Ordinal))
            Console.Out.WriteLine("  " + Words.Command($"faultline replay {Path.Combine(folder.Path, RunFolder.RunName)}"));
        if (report.Command.StartsWith($"{ThisProgram.Command} run", StringComparison.Ordinal))
            Console.Out.WriteLine("  " + Words.Command(report.Command));
        if (report.Settings.System != "arena" || report.IsReal) return;
        AnsiConsole.MarkupLine("[grey]watch this game in the browser:[/]");
        Console.Out.WriteLine("  " + Words.Command($"faultline arena --replay {Path.Combine(folder.Path, RunFolder.RunName)}"));
    }
}
