using Faultline.Checking.Verdicts;
using Faultline.Programs;
using Faultline.Programs.Points;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Searches;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Searches;
using Faultline.Workbench.Snapshots;

namespace Faultline.Workbench.Campaigns;

/// <summary>A range of seeds as the trials of a campaign. They count in order, whichever ends first.</summary>
/// <param name="system">The system.</param>
/// <param name="settings">The settings; their seed is ignored.</param>
/// <param name="seeds">The seeds, and how to run them.</param>
/// <param name="progress">Called after each seed, one call at a time; null for none.</param>
/// <exception cref="BadInputException">The settings are invalid.</exception>
public sealed class SeedSource(
    SystemDefinition system, RunSettings settings, CampaignSeeds seeds, Action<SeedReport>? progress)
    : CampaignSource(RunSetup.Create(system, settings, seeds.Plan), CampaignTally.For(settings, seeds))
{
    private readonly List<SeedReport> _runs = [];
    private readonly SortedList<int, (SeedReport Run, int[] Behaviors)> _uncounted = [];
    private readonly HashSet<int> _behaviors = [];
    private readonly SnapshotStore _roots = new() { KeepsOnlyRoots = true };

    private readonly CodeCoverage? _coverage = !seeds.MeasuresCoverage ? null
        : system is Programs.ProgramSystem ? new CodeCoverage()
        : throw new BadInputException($"--coverage is for Linux programs: leave it out for {system.Name}");

    /// <summary>Gets the result, after <see cref="CampaignSource.Run"/>.</summary>
    public CampaignReport Report =>
        new(Setup.Settings, seeds, _runs, Tally.WallTime) { Tally = Tally, Coverage = Tally.Coverage };

    internal override (int, TimeSpan?, bool, int) Limits => (seeds.Count, null, seeds.KeepGoing, seeds.Threads);

    internal override FarmOrder Order =>
        new(Setup.Settings, seeds.First, seeds.Objectives.Words) { Vary = seeds.Vary, Plan = seeds.Plan };

    /// <summary>Runs all seeds for a caller that has no use for a part of them.</summary>
    internal CampaignReport RunAll(FarmChoice? farm, CancellationToken cancellation)
    {
        Run(farm, cancellation);
        cancellation.ThrowIfCancellationRequested();
        return Report;
    }

    internal override void Receive(int number, SeedReport run)
    {
        Tally.Add(run);

        // Kept for each seed, the effects of the faults of a million seeds would take gigabytes.
        _runs.Add(run with { FaultKinds = [] });
        progress?.Invoke(run);
    }

    private protected override Action Choose(int number, CancellationToken cancellation)
    {
        var options = new RunOptions
        {
            Notice = seeds.Notice,
            Coverage = _coverage,
            Snapshots = _roots,
            Cancellation = cancellation,
        };
        if (number == 0 && _coverage is not null)
        {
            // All seeds wait for this run, which shows the code that needs no fault.
            Runner.Run(seeds.SetupOf(Setup, number, FaultPlan.Empty), options);
            _coverage.BeginFaults();
        }

        return () => Try(number, options);
    }

    private protected override void Finish()
    {
        Count(skipsGaps: true);
        Tally.Coverage = _coverage?.Programs;
    }

    /// <summary>Logs are the behaviour that a run has anyway: to watch its messages would slow seeds down.</summary>
    private static int[] BehaviorsOf(CompletedRun run)
    {
        if (run.Logs.Count == 0) return [];
        var features = new RunFeatures(ReflectedShape.Of);
        BugSearch.Hear(run, features);
        return [.. features.Met.Select(static met => met.Feature)];
    }

    private void Try(int number, RunOptions options)
    {
        var setup = seeds.SetupOf(Setup, number);
        var run = Runner.Run(setup, options);
        if (run is { IsResumed: true, Report.Verdict: Verdict.Broken }) run = _roots.Confirm(run, setup, options);
        var (report, behaviors) = (SeedReport.From(run.Report, seeds.Objectives), BehaviorsOf(run));
        lock (Gate)
        {
            IsOver |= Stops(report);
            Tally.HasSlowStart |= run.Work is { Start: >= ProgramWork.WorthASnapshot } work
                && 4 * work.Start > work.Total;
            _uncounted.Add(number, (report, behaviors));
            Count(skipsGaps: false);
            progress?.Invoke(report);
        }
    }

    private bool Stops(SeedReport run) => run.Verdict == Verdict.Broken && !seeds.KeepGoing;

    /// <summary>Counts seeds up to the first failure, so that the result does not depend on the threads.</summary>
    /// <param name="skipsGaps">Whether lower seeds that are missing will never end.</param>
    private void Count(bool skipsGaps)
    {
        while (_uncounted.Count > 0 && (skipsGaps || _uncounted.GetKeyAtIndex(0) == _runs.Count)
            && !(_runs is [.., var last] && Stops(last)))
        {
            var (run, behaviors) = _uncounted.GetValueAtIndex(0);
            _uncounted.RemoveAt(0);
            _behaviors.UnionWith(behaviors);
            _runs.Add(run);
            Tally.Add(run, behaviors: _behaviors.Count);
        }
    }
}
