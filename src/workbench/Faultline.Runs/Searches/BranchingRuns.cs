using Faultline.Checking.Verdicts;
using Faultline.Simulation.Searches;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Snapshots;

namespace Faultline.Workbench.Searches;

/// <summary>Performs the runs of a search of programs that branches: runs from nothing, and short futures.</summary>
/// <remarks>
/// A future goes on to the end of its run, where all is healed and checked, only if something new has happened in it
/// or its operations look wrong.
/// </remarks>
/// <param name="system">The system.</param>
/// <param name="source">Makes the futures.</param>
/// <param name="search">The options of the search.</param>
/// <param name="random">Chooses the moments.</param>
/// <param name="gate">Guards the search and its source.</param>
internal sealed class BranchingRuns(
    ProgramSystem system, TrialSource source, SearchOptions search, Prng random, Lock gate)
{
    private readonly Branches _branches = new(source, search.Futures, random);
    private readonly SnapshotStore _store = new();

    /// <summary>The kinds of failures that a run from nothing has repeated.</summary>
    private readonly HashSet<FindingId> _confirmed = [];

    /// <summary>Gets why the search no longer branches; null if it does.</summary>
    public string? Obstacle => _store.Obstacle;

    /// <summary>Chooses the next future; null if a run from nothing is next. Call it within the gate.</summary>
    public Branch? Next() => Obstacle is null ? _branches.Next() : null;

    /// <summary>Performs a run or a future.</summary>
    /// <returns>The run; null for a future that was dropped.</returns>
    public CompletedRun? Run(Trial trial, Branch? branch, RunOptions options)
    {
        var setup = RunSetup.Create(system, trial.Settings, trial.Plan);
        options = options with { Snapshots = _store };
        TimeSpan from;
        lock (gate) from = branch?.From ?? source.BranchTimes(trial).Start;
        using var run = new ProgramRun(setup, options, latest: from + ProgramRun.Lead);
        run.SaveAt(from);
        List<TimeSpan> news = [];
        if (branch is not null && run.RunUntil(branch.Until))
        {
            var looksBroken = run.LooksBroken();
            lock (gate) news = _branches.Notice(run, from, branch.Until);
            if (news.Count == 0 && !looksBroken) return null;
        }

        var completed = run.Finish();
        lock (gate)
        {
            news.AddRange(_branches.Notice(run, branch?.Until ?? from, completed.Report.VirtualTime));
            if (completed.Report.Verdict != Verdict.Broken) _branches.Keep(trial, news, isRoot: branch is null);
            else if (branch is not null) _branches.Drop(branch);
            var failures = SearchFinding.AllOf(trial, completed, [], search, 0, default);
            var known = _confirmed.Count;
            _confirmed.UnionWith(failures.Select(static one => one.Id));
            if (!run.IsResumed || _confirmed.Count == known) return completed;
        }

        (options.Observer as RunFeatures)?.Clear();
        return _store.Confirm(completed, setup, options);
    }
}
