using System.CommandLine;
using Faultline.App.Screens;
using Faultline.Workbench.Orders;
using Spectre.Console;

namespace Faultline.App.Commands;

/// <summary><c>faultline order</c>: shows the order of a run's events by each kind of clock.</summary>
internal static class OrderCommand
{
    public const string Help = "Count the pairs of events in a run that its wall clocks put in the wrong order.";

    public static Command Create()
    {
        var path = RunFileArgument.Create("The run.json of a run, or its folder");
        var (from, until) = WindowOptions.Create();
        var command = new Command("order", Help) { path, from, until };
        command.SetAction((parsed, cancellation) =>
        {
            var window = WindowOptions.Read(parsed, from, until);
            Show(ProgressLine.DuringRun(options => OrderReport.Create(parsed.GetValue(path)!, window, options), cancellation));
            return Task.FromResult(ExitCode.Held);
        });
        return command;
    }

    private static void Show(OrderReport report)
    {
        AnsiConsole.MarkupLineInterpolated($"{Figures.Count(report.Events)} events on {report.Hosts} hosts");
        AnsiConsole.MarkupLineInterpolated(
            $"{Figures.Count(report.Pairs)} pairs of cause and effect, {Figures.Count(report.Concurrent)} concurrent pairs");
        AnsiConsole.WriteLine();
        var table = Words.Table("clock", "pairs in the wrong order", "");
        foreach (var clock in report.Clocks)
            table.AddRow(new Text(clock.Clock), Words.Cell(Figures.Count(clock.Wrong)), new Text(clock.Note));
        AnsiConsole.Write(table);
        if (report.First is null) return;
        AnsiConsole.WriteLine();
        Console.Out.WriteLine($"first: {report.First}");
    }
}
