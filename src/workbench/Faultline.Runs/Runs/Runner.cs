using Faultline.Simulation.Networks;
using Faultline.Simulation.Worlds;
using Faultline.Workbench.Engines;

namespace Faultline.Workbench.Runs;

/// <summary>Runs a system in the simulator and checks its guarantees.</summary>
public static class Runner
{
    /// <summary>Runs the simulation to its end.</summary>
    /// <param name="setup">The run.</param>
    /// <param name="options">The options.</param>
    /// <returns>The completed run.</returns>
    /// <exception cref="OperationCanceledException">The run was cancelled.</exception>
    public static CompletedRun Run(RunSetup setup, RunOptions options) => setup.Engine.Run(setup, options);

    /// <summary>Repeats a run of Linux programs up to a moment, and lets somebody look at one of its hosts.</summary>
    /// <param name="setup">The run.</param>
    /// <param name="visit">The host and the moment.</param>
    /// <param name="options">Progress and cancellation.</param>
    /// <exception cref="BadInputException">Its nodes are no such programs, or a program cannot run.</exception>
    public static void Visit(RunSetup setup, Faultline.Programs.HostVisit visit, RunOptions options)
    {
        ArgumentNullException.ThrowIfNull(setup);
        setup.Engine.Visit(setup, visit, options);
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

    /// <summary>A trace hash as reports and run files have it: 16 hexadecimal digits.</summary>
    internal static string WordsOf(ulong hash) => hash.ToString("x16", System.Globalization.CultureInfo.InvariantCulture);

    /// <summary>Runs a world to its end, or to an earlier time.</summary>
    /// <exception cref="BadInputException">A program cannot run, or does something that cannot be simulated.</exception>
    internal static void Simulate(RunSetup setup, RunOptions options, World world, TimeSpan? until = null) =>
        ((NodeEngine)setup.Engine).Simulate(setup, options, world, until);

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
            ? new RunFinding(
                FindingId.OfEnd(FindingKind.Invariant, said: finding.Message),
                $"{finding.Node} at {Duration.Format(finding.Time)}, handling {finding.Event}: {finding.Message}")
            : null,
        world.Finding?.Time, world.IsStopped);
}
