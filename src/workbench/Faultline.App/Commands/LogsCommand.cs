using System.CommandLine;
using Faultline.App.Screens;
using Faultline.Workbench.Bundles;
using Faultline.Workbench.Traces;

namespace Faultline.App.Commands;

/// <summary><c>faultline logs</c>: prints the one log of a run.</summary>
internal static class LogsCommand
{
    public const string Help = "Print what all hosts wrote, with faults and operations, in the order of virtual time.";

    public static Command Create()
    {
        var path = RunFileArgument.Create("The run.json of a run, its folder, or a bundle");
        var hosts = CommandOption.Create<string[]>(
            "--host", "NAME", "Print only this host and the faults; may be repeated", []);
        var (from, until) = WindowOptions.Create();
        until.Aliases.Add("--to");
        var command = new Command("logs", Help) { path, hosts, from, until };
        command.SetAction((parsed, cancellation) => Task.FromResult(
            Print(parsed.GetValue(path)!, parsed.GetValue(hosts)!, WindowOptions.Read(parsed, from, until),
                cancellation)));
        return command;
    }

    private static int Print(string path, string[] hosts, TraceWindow window, CancellationToken cancellation)
    {
        using var run = OpenedRun.Open(path);
        var names = Array.ConvertAll(hosts, name => run.Setup.Naming.NameOf(HostOption.Find(run.Setup, name)));
        var stored = Path.Combine(Path.GetDirectoryName(run.Path) ?? "", RunLog.FileName);
        var lines = File.Exists(stored)
            ? File.ReadLines(stored)
            : RunLog.Of(ProgressLine.DuringRun(options => TraceExport.Repeat(path, options), cancellation))
                .Select(static line => $"{line}");
        var count = 0;
        foreach (var some in lines.Where(line => RunLog.IsOf(line, names, window)).Chunk(1_000))
        {
            cancellation.ThrowIfCancellationRequested();
            Terminal.Line(string.Join('\n', some));
            count += some.Length;
        }

        if (count == 0) Words.Note("the log has no such lines");
        return ExitCode.Held;
    }
}
