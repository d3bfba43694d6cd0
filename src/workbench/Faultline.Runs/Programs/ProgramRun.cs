using System.Diagnostics;
using System.Globalization;
using Faultline.Checking.Formats;
using Faultline.Programs;
using Faultline.Simulation.Tracing;
using Faultline.Workbench.Checks;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Programs;

/// <summary>Runs a system of programs, and checks what its clients have printed.</summary>
internal static class ProgramRun
{
    /// <summary>The exit code with which programs say that they were used wrongly (<c>EX_USAGE</c>).</summary>
    private const int WrongUse = 64;

    /// <summary>The beginning of a step in which a program prints a line.</summary>
    public const string Printed = "prints ";

    private const int MaxSteps = 1_000_000;

    /// <summary>Runs the programs. An observer gets the steps after the run.</summary>
    /// <exception cref="BadInputException">A program cannot run, or clients print what is no history.</exception>
    public static CompletedRun Run(ProgramSystem system, RunSetup setup, RunOptions options)
    {
        var watch = Stopwatch.StartNew();
        system = system.With(setup.Settings);
        var steps = new Recording(TimeSpan.Zero, TimeSpan.MaxValue, MaxSteps);
        var log = new ClientLog(system.Clients.Count, (host, time, line) => steps.OnTrace(new TraceEntry(
            steps.Entries is [.., var last] ? last.Event : 0, time, TraceKind.Said, host, default, 0,
            new NodeEvent(NodeEventKind.Note, Text: Printed + line))));
        var cluster = new ProgramCluster
        {
            Nodes = system.Nodes,
            Clients = system.Clients,
            Seed = setup.Settings.Seed,
            Limit = setup.Settings.Duration,
            Plan = setup.Plan,
            Latency = setup.Settings.Latency,
            DiskModel = setup.Settings.DiskModel,
            Output = log.Add,
            Observer = steps,
            Progress = (time, events) => options.Progress?.Invoke(new RunProgress("running", time, setup.Settings.Duration, events)),
        };
        var result = Guard(() => ProgramRunner.Run(cluster, options.Cancellation));
        if (options.Observer is { } observer)
            foreach (var step in steps.Entries)
                observer.OnTrace(step);
        var history = ReadHistory(system, log.History.Text);
        var finished = new FinishedRun
        {
            Setup = setup,
            End = EndOf(system, setup, result, log),
            History = history,
            Wanted = [.. history.Entries.Select(static entry => entry.Invoked.Time)],
            Watch = new RunWatch(setup),
            Effects = result.Effects,
            Network = Runner.Report(result.Network),
            Duration = result.VirtualTime,
            Clock = watch,
        };
        var report = finished.Report(static _ => { }, new CheckTerms(options.CheckLimits, options.Cancellation)) with
        {
            TraceHash = result.TraceHash.ToString("x16", CultureInfo.InvariantCulture),
            Events = result.Events,
            Differences = result.Differences,
        };
        return new CompletedRun(setup, report, [], Divergence: null)
        {
            Logs = log.Logs.Texts,
            Steps = steps,
            Warning = result.Warning,
            Invocations = log.History.Invocations,
        };
    }

    /// <summary>Does something with programs. What they cannot do is the user's bad input.</summary>
    public static T Guard<T>(Func<T> act)
    {
        try
        {
            return act();
        }
        catch (ProgramException error) when (!error.IsInternal)
        {
            throw new BadInputException(error.Message, error);
        }
    }

    private static History ReadHistory(ProgramSystem system, string text)
    {
        if (text.Length == 0) return History.Empty;
        try
        {
            return HistoryFile.Read(new StringReader(text), model: system.Model).History;
        }
        catch (HistoryFormatException error)
        {
            var line = error.Line > 0 ? text.Split('\n')[error.Line - 1] : "";
            throw new BadInputException($"the clients of {system.Name} print what is no history: {error.Message}: {line}", error);
        }
    }

    private static RunEnd EndOf(ProgramSystem system, RunSetup setup, ProgramResult result, ClientLog log)
    {
        if (result.Exits.FirstOrDefault(static exit => exit.ExitCode != 0) is { } failed)
        {
            var words = log.Logs.LastWords(failed.Host.ToString());
            if (failed is { Host.IsClient: true, ExitCode: WrongUse } && words.Length > 0)
                throw new BadInputException($"client {failed.Host} refuses its input: {words}");
            var end = $"the program of {system.Describe(failed.Host)} ended at {Duration.Format(failed.Time)} "
                + $"with exit code {failed.ExitCode}" + (words.Length > 0 ? $": {words}" : "");

            // Only the program can tell whether it accepts a value such as a file with its configuration.
            var suspects = system.Declared
                .Where(option => option.Values.Count == 0 && setup.Settings.Options.ContainsKey(option.Option.Name))
                .Select(static option => option.Option.Name).ToList();
            if (suspects.Count > 0 && result.NotReady.Count > 0 && setup.Plan.Faults.All(fault => fault.Start > failed.Time))
                throw new BadInputException($"{system.Name} does not start with this {string.Join(" and ", suspects)}: {end}");
            return new RunEnd(end, failed.Time, IsStopped: false);
        }

        var notReady = $"no client has started, because {string.Join(" and ", result.NotReady.Select(system.Describe))} did not get ready";

        // Few systems promise to form a cluster under faults.
        if (result.NotReady.Count > 0 && result.Effects.Any(static effect => effect.Count > 0))
        {
            return new RunEnd(null, null, IsStopped: false)
            {
                Obstacle = $"{notReady} under faults: try --faults none, or give the nodes more time without faults with the entry `calm`",
            };
        }

        var finding = result.NotReady.Count > 0 ? $"{notReady}: a node is ready when it listens at a port, or as its entry `ready` says"
            : result.End == ProgramEnd.Deadlock ? "every program waits, and nothing can wake one: a deadlock"
            : null;
        return new RunEnd(finding, finding is null ? null : result.VirtualTime, IsStopped: false);
    }
}
