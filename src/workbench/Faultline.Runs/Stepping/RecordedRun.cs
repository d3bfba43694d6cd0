using Faultline.Simulation.Tracing;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Stepping;

/// <summary>A completed run of programs, which <see cref="RecordedScene"/> plays.</summary>
/// <param name="Steps">All steps in order. Those of one moment have the same number, and the numbers have no gaps.</param>
/// <param name="History">The operations of the clients.</param>
/// <param name="Duration">The time at which the run ended.</param>
internal sealed record RecordedRun(IReadOnlyList<TraceEntry> Steps, History History, TimeSpan Duration)
{
    /// <summary>Runs the programs.</summary>
    /// <exception cref="BadInputException">They cannot run.</exception>
    public static RecordedRun Create(RunSetup setup) => From(Runner.Run(setup, new RunOptions()));

    /// <summary>Takes over a run.</summary>
    public static RecordedRun From(CompletedRun run)
    {
        // What a program prints belongs to no event of the world, and its time may be later than that of the next one.
        TraceEntry[] steps = [.. run.Steps!.Entries.OrderBy(static step => step.Time)];
        var (number, before) = (-1L, default(TraceEntry));
        foreach (ref var step in steps.AsSpan())
        {
            if (number < 0 || (step.Event, step.Time) != (before.Event, before.Time)) number++;
            before = step;
            step = step with { Event = number };
        }

        return new RecordedRun(steps, run.Report.History, run.Report.VirtualTime);
    }
}
