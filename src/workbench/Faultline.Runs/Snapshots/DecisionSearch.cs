using Faultline.Checking.Verdicts;
using Faultline.Programs.Snapshots;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Traces;

namespace Faultline.Workbench.Snapshots;

/// <summary>Finds when the failure of a run of programs was decided, by trying other futures of its moments.</summary>
/// <remarks>
/// A future has the faults that have begun, each later one with a chance of one half, and other delays and turns of
/// threads. So the share of failures rises with each thing that the failure needs.
/// </remarks>
public static class DecisionSearch
{
    /// <summary>The most futures of one moment.</summary>
    public const int MaxFutures = 1_000;

    /// <summary>After so many moments at equal distances, the highest step is halved a few times.</summary>
    private const int FirstMoments = 5, Halvings = 4;

    /// <summary>Tries the futures.</summary>
    /// <param name="run">A run of programs that has broken a guarantee.</param>
    /// <param name="futures">The number of futures of each moment.</param>
    /// <param name="options">Progress and cancellation; other options are ignored.</param>
    /// <returns>The run with its <see cref="RunReport.Decision"/>.</returns>
    /// <exception cref="BadInputException">It is no such run, or one of its programs cannot be copied.</exception>
    public static CompletedRun Run(CompletedRun run, int futures, RunOptions options)
    {
        ArgumentNullException.ThrowIfNull(run);
        ArgumentNullException.ThrowIfNull(options);
        Check(run.Setup);
        var broken = run.Report.Promises.FirstOrDefault(static one => one.Result.Verdict == Verdict.Broken)
            ?? throw new BadInputException("--futures needs a failure, and this run breaks no guarantee: leave it out");
        var setup = RunSetup.Create(run.Setup.System, run.Setup.Settings, run.Plan);
        var quietly = new RunOptions { Snapshots = new SnapshotStore(), Cancellation = options.Cancellation };
        var failure = DecisiveMoments.NoticedAt(broken.Result) ?? run.Report.VirtualTime;
        var end = (failure < setup.Settings.Duration ? failure : setup.Settings.Duration) - ProgramRun.Lead;
        var start = run.Plan.Faults.Select(static fault => fault.Start - ProgramRun.Lead)
            .Where(static time => time > TimeSpan.Zero).Append(end / FirstMoments).Min();
        var moments = new List<DecisionMoment>();
        for (var i = 0; i < FirstMoments; i++) Try(start + ((end - start) * i / (FirstMoments - 1)));
        for (var i = 0; i < Halvings && new Decision(moments).FindStep() is var (before, after); i++)
            if (after.Time - before.Time > 2 * ProgramRun.Lead)
                Try((before.Time + after.Time) / 2);
        return moments.Count > 0
            ? run with { Report = run.Report with { Decision = new Decision(moments) } }
            : throw new BadInputException("--futures finds no moment of this run that can be saved: leave it out");

        void Try(TimeSpan time)
        {
            options.Progress?.Invoke(new RunProgress("trying other futures", time, end, 0));
            RunSnapshot? snapshot;
            using (var past = new ProgramRun(setup, quietly, latest: time)) snapshot = past.SaveAt(time);
            if (quietly.Snapshots.Obstacle is { } obstacle)
                throw new BadInputException($"{obstacle}: leave --futures out");
            if (snapshot is null) return;
            var fails = new bool[futures];
            Threads.ForEach(futures, Environment.ProcessorCount, number =>
                fails[number] = Fails(setup, snapshot, (ulong)number, broken, quietly));
            moments.Add(new DecisionMoment(snapshot.Time, futures, fails.Count(static one => one)));
            moments.Sort(static (one, other) => one.Time.CompareTo(other.Time));
        }
    }

    /// <summary>Refuses a run that has no snapshots, without repeating it.</summary>
    /// <param name="setup">The run.</param>
    /// <exception cref="BadInputException">Its nodes are no Linux programs.</exception>
    public static void Check(RunSetup setup)
    {
        ArgumentNullException.ThrowIfNull(setup);
        if (setup.System is not ProgramSystem)
            throw new BadInputException($"--futures is for programs, and {setup.System.Name} has none: leave it out");
    }

    private static bool Fails(
        RunSetup setup, RunSnapshot snapshot, ulong seed, PromiseReport broken, RunOptions options)
    {
        // Each moment draws the same for a fault, so that its neighbours differ only by what lies between them.
        var random = Prng.Stream(seed, "futures");
        var faults = setup.Plan.Faults.Where(fault => random.Below(2) == 0 || fault.Start <= snapshot.Time);
        var other = RunSetup.Create(setup.System, setup.Settings, new FaultPlan([.. faults]));
        try
        {
            using var future = new ProgramRun(other, options, snapshot, seed);
            return future.Finish().Report.Promises.Any(one => setup.Engine.Shrinking.IsSameFailure(broken, one));
        }
        catch (SnapshotException error)
        {
            throw new BadInputException($"{error.Message}: leave --futures out", error);
        }
    }
}
