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
        var printed = new PrintedHistory(system.Clients.Count, new Liveness(system.Recovery, system.Allowed))
        {
            SkipsBadLines = system.Allowed.Has(Allowances.BadLines),
        };
        var log = new ClientLog(printed, (host, time, line) => steps.OnTrace(new TraceEntry(
            steps.Entries is [.., var last] ? last.Event : 0, time, TraceKind.Said, host, default, 0,
            new NodeEvent(NodeEventKind.Note, Text: Printed + line))));
        string? stall = null;
        var cluster = new ProgramCluster
        {
            Setup = system.Setup,
            Finally = system.Finally,
            StopsClients = system.StopsClients,
            ReadyBy = ReadyBy(system, setup),
            EndsAt = system.Allowed.Forbidden,
            OutlastsNodes = system.Allowed.Has(Allowances.Exits),
            Overtime = system.Recovery,
            IsUnsettled = state =>
            {
                var checking = setup.Promises.Count == 0 && !system.StopsClients ? state.Limit : (TimeSpan?)null;
                (var isOpen, stall) =
                    printed.Liveness.Judge(state.Now, state.Plan, state.Running, checking, system.NameOf);
                return isOpen;
            },
            Nodes = system.Nodes,
            Clients = system.Clients,
            Seed = setup.Settings.Seed,
            Limit = setup.Settings.Duration,
            Plan = setup.Plan,
            Latency = setup.Settings.Latency,
            DiskModel = setup.Settings.DiskModel,
            Output = options.Output + log.Add,
            Calls = options.Calls,
            Watch = new ProgramWatch { Notice = options.Notice, Results = options.Results },
            Observer = steps,
            Progress = (time, events) => options.Progress?.Invoke(new RunProgress("running", time, setup.Settings.Duration, events)),
        };
        var result = Guard(() => ProgramRunner.Run(cluster, options.Cancellation));
        if (options.Observer is { } observer)
            foreach (var step in steps.Entries)
                observer.OnTrace(step);
        var history = ReadHistory(system, printed.Text);
        var command = CommandLine.Of(setup);
        setup = setup.Postponed(result.Delay);
        var finished = new FinishedRun
        {
            Setup = setup,
            End = new ProgramEnding(system, setup, result, printed, log.Logs).Judge(stall),
            History = history,
            Wanted = [.. history.Entries.Select(static entry => entry.Invoked.Time)],
            Watch = new RunWatch(setup),
            Effects = result.Effects,
            Network = Runner.Report(result.Network),
            Duration = result.VirtualTime,
            Clock = watch,
        };
        var report = finished.Report(static _ => { }, new CheckTerms(options.CheckLimits, options.Cancellation));
        var naming = system.Naming;
        report = report with
        {
            Command = command,
            Faults =
            [
                .. report.Faults.Select(fault =>
                    fault with { Where = naming.Rename(fault.Where), Details = [.. fault.Details.Select(naming.Rename)] }),
            ],
            TraceHash = result.TraceHash.ToString("x16", CultureInfo.InvariantCulture),
            Events = result.Events,
            Differences = result.Differences,
        };
        return new CompletedRun(setup, report, [], Divergence: null)
        {
            Logs = log.Logs.Texts,
            Steps = steps,
            Warning = result.Warning,
            Invocations = printed.Invocations,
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

    /// <summary>
    /// Gets the time by which the plan expects the set-up to have ended; null if it does not wait for that.
    /// </summary>
    /// <remarks>
    /// A run is recorded with its faults postponed. Such a list is not postponed again, so its replay is the same.
    /// </remarks>
    private static TimeSpan? ReadyBy(ProgramSystem system, RunSetup setup) => (system.Start, setup.HasDrawnPlan) switch
    {
        (FaultStart.DrawnAfterSetUp, true) when setup.Settings.Profile?.Calm is null => system.Times.Calm,
        (FaultStart.AfterSetUp, true) => setup.Settings.Profile?.Calm ?? system.Times.Calm,
        (FaultStart.AfterSetUp, false) => setup.Plan.Faults.Where(static fault => fault.NotYetThere.Count == 0)
            .Select(static fault => fault.Start).DefaultIfEmpty(setup.Settings.Duration).Min(),
        _ => null,
    };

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
}
