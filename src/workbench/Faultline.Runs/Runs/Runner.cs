using System.Diagnostics;
using Faultline.Programs.Lines;
using Faultline.Simulation.Networks;
using Faultline.Simulation.Worlds;
using Faultline.Workbench.Checks;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Stepping;

namespace Faultline.Workbench.Runs;

/// <summary>Runs a system in the simulator and checks its guarantees.</summary>
public static class Runner
{
    private const int Slices = 400;

    /// <summary>Runs the simulation to its end.</summary>
    /// <param name="setup">The run.</param>
    /// <param name="options">The options.</param>
    /// <returns>The completed run.</returns>
    /// <exception cref="OperationCanceledException">The run was cancelled.</exception>
    public static CompletedRun Run(RunSetup setup, RunOptions options)
    {
        if (setup.System is ProgramSystem programs)
        {
            var run = ProgramRun.Run(programs, setup, options);
            options.Moments?.Keep(RecordedRun.From(run));
            return run;
        }

        var watch = Stopwatch.StartNew();
        var (world, load) = setup.Build(options);
        var observer = new RunWatch(setup);
        world.Observe(observer);
        if (options.Observer is { } own) world.Observe(own);
        var steps = setup.System is ILinePrograms ? new Simulation.Tracing.Recording() : null;
        if (steps is not null) world.Observe(steps);
        var keeps = options.Moments is { } && steps is null;
        var notes = Simulate(setup, keeps ? Keeping(options.Moments!, new WorldScene(world, load), options) : options, world);

        var finished = new FinishedRun
        {
            Setup = setup,
            End = EndOf(world),
            History = load.History,
            Wanted = load.Wanted,
            Watch = observer,
            Effects = world.Effects,
            Network = Report(world.NetworkCounters),
            Duration = world.Now,
            Clock = watch,
        };
        var terms = new CheckTerms(options.CheckLimits, options.Cancellation);
        var report = finished.Report(stage => Tell(options, stage, setup, world), terms) with
        {
            StoppedAt = world.IsStopped ? world.Now : null,
            TraceHash = WordsOf(world.Trace.Hash),
            Events = world.Trace.Events,
            DiskBytesWritten = world.DiskBytesWritten,
        };
        var completed = new CompletedRun(setup, report, world.Trace.Fingerprints.ToArray(), DivergenceOf(world));
        if (notes is null) return completed;
        completed = completed with { Logs = notes.Logs, Warning = notes.Warning, Steps = steps };
        if (notes.RanInRealTime) completed = completed with { Report = report with { IsReal = true, TraceHash = "" }, Fingerprints = [] };
        options.Moments?.Keep(RecordedRun.From(completed));
        return completed;
    }

    /// <summary>Runs for the observer alone: nothing is checked.</summary>
    /// <param name="setup">The run.</param>
    /// <param name="options">The options for observing it.</param>
    /// <param name="until">The virtual time at which to stop; null for the end of the run.</param>
    /// <returns>The trace.</returns>
    /// <exception cref="OperationCanceledException">It was stopped.</exception>
    internal static Simulation.Tracing.Trace Watch(RunSetup setup, RunOptions options, TimeSpan? until = null)
    {
        var (world, _) = setup.Build(options);
        if (options.Observer is { } observer) world.Observe(observer);
        Simulate(setup, options, world, until);
        return world.Trace;
    }

    /// <summary>Runs to the end for an observer alone: nothing is checked.</summary>
    /// <param name="setup">The run.</param>
    /// <param name="create">Creates the observer, which may look into the world.</param>
    /// <param name="cancellation">Stops it; it then throws <see cref="OperationCanceledException"/>.</param>
    /// <returns>The observer.</returns>
    public static T Observe<T>(RunSetup setup, Func<World, T> create, CancellationToken cancellation)
        where T : WorldObserver
    {
        var options = new RunOptions { Cancellation = cancellation };
        var (world, _) = setup.Build(options);
        var observer = create(world);
        world.Observe(observer);
        Simulate(setup, options, world);
        return observer;
    }

    /// <summary>Runs to the end for the results of users; nothing is checked.</summary>
    /// <param name="setup">The run.</param>
    /// <param name="cancellation">Stops it; it then throws <see cref="OperationCanceledException"/>.</param>
    /// <returns>The operations that were asked, and when users wanted one, asked or not.</returns>
    public static (History History, IReadOnlyList<TimeSpan> Wanted) Serve(RunSetup setup, CancellationToken cancellation)
    {
        var options = new RunOptions { Cancellation = cancellation };
        var (world, load) = setup.Build(options);
        Simulate(setup, options, world);
        return (load.History, load.Wanted);
    }

    /// <summary>Leaves a moment whenever there is progress.</summary>
    private static RunOptions Keeping(RunMoments moments, WorldScene run, RunOptions options) => options with
    {
        Progress = progress =>
        {
            moments.Keep(run);
            options.Progress?.Invoke(progress);
        },
    };

    /// <summary>A trace hash as reports and run files have it: 16 hexadecimal digits.</summary>
    internal static string WordsOf(ulong hash) => hash.ToString("x16", System.Globalization.CultureInfo.InvariantCulture);

    /// <summary>Runs a world to its end, or to an earlier time.</summary>
    /// <returns>What its programs have to say; null if its nodes are no programs.</returns>
    /// <exception cref="BadInputException">A program cannot run, or does something that cannot be simulated.</exception>
    internal static ProgramNotes? Simulate(RunSetup setup, RunOptions options, World world, TimeSpan? until = null)
    {
        if (setup.System is not ILinePrograms system)
        {
            RunInSlices(world.RunUntil);
            return null;
        }

        return ProgramRun.Guard(() =>
        {
            var log = new ClientLog(clients: 0);
            using var programs = LineRun.Create(world, system, setup.Cluster, log.Add, options.Cancellation);
            RunInSlices(programs.RunUntil);
            return new ProgramNotes(log.Logs, programs.Warning, programs.IsInRealTime);
        });

        void RunInSlices(Action<TimeSpan> runUntil)
        {
            var end = until ?? setup.Settings.Duration;
            for (var slice = 1; slice <= Slices && world.Finding is null && !world.IsStopped; slice++)
            {
                options.Cancellation.ThrowIfCancellationRequested();
                runUntil(new TimeSpan((long)((Int128)end.Ticks * slice / Slices)));
                Tell(options, "running", setup, world);
            }
        }
    }

    private static void Tell(RunOptions options, string stage, RunSetup setup, World world) =>
        options.Progress?.Invoke(new RunProgress(stage, world.Now, setup.Settings.Duration, world.Trace.Events));

    internal static NetworkReport Report(NetworkCounters counters) =>
        new(counters.Sent, counters.Delivered, counters.Dropped, counters.Duplicated, counters.Bytes)
        {
            Losses =
            [
                .. Enum.GetValues<LossReason>().Where(reason => counters[reason] > 0)
                    .Select(reason => new LossCount(Loss.Words(reason), counters[reason])),
            ],
        };

    internal static RunEnd EndOf(World world) => new(
        world.Finding is { } finding
            ? $"{finding.Node} at {Duration.Format(finding.Time)}, handling {finding.Event}: {finding.Message}"
            : null,
        world.Finding?.Time, world.IsStopped);

    private static Divergence? DivergenceOf(World world) =>
        world.Divergence is { } what ? new Divergence(world.Trace.DivergedAt, world.DivergedAt, what) : null;
}
