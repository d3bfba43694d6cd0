using Faultline.Simulation.Moments;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Labs;

/// <summary>Runs the nodes of one solution.</summary>
/// <param name="program">The command that starts a node.</param>
/// <param name="folder">The directory in which it starts.</param>
internal sealed class LabRunner(string program, string folder)
{
    /// <summary>Runs a case, and returns how it has failed; null if it has passed.</summary>
    /// <exception cref="BadInputException">The program cannot be started.</exception>
    public LabFailure? Run(LabCase tried, CancellationToken cancellation)
    {
        using var guard = new RunawayGuard(cancellation);
        try
        {
            var run = Runner.Run(tried.SetUp(program, folder), guard.Options with { KeepFingerprints = true });
            return run.Report.FirstFailure() is { } rule ? new BrokenRule(tried, run, rule) : null;
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            return new LabFailure(guard.Reason);
        }
        catch (BadInputException error) when (error.IsPastLimit)
        {
            return new LabFailure(error.Message);
        }
    }

    /// <summary>Repeats a case that has passed, and returns the time of each change to a file and each fsync.</summary>
    public IReadOnlyList<TimeSpan> FindDiskSteps(LabCase passed, CancellationToken cancellation)
    {
        var setup = passed.SetUp(program, folder);
        var options = new RunOptions { Cancellation = cancellation };
        var (world, _) = setup.Build(options);
        var steps = new List<TimeSpan>();

        // Only those who wait for a step are told of it. This wait lets none count, so it sees all.
        world.Await(new Moment { Event = Moment.Disk }, come: static _ => { }, counts: _ =>
        {
            steps.Add(world.Now);
            return false;
        });
        Runner.Simulate(setup, options, world);
        return steps;
    }
}

/// <summary>The reason why a solution fails a stage.</summary>
internal record LabFailure(string Reason);

/// <summary>A failure with a whole run that shows it.</summary>
internal sealed record BrokenRule(LabCase Case, CompletedRun Run, PromiseReport Rule) : LabFailure(Rule.Result.Detail)
{
    public TimeSpan Time => Rule.Result.ShownAt ?? Run.Report.VirtualTime;

    /// <summary>False for a node that exits or writes invalid lines without any fault.</summary>
    public bool IsAboutLesson => Rule.Result.Witness is not null || Case.Faults.Count > 0;
}
