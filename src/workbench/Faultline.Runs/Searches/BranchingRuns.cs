using Faultline.Checking.Verdicts;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Searches;

/// <summary>Performs the runs of a search of programs that branches: runs from nothing, and short futures.</summary>
/// <remarks>
/// A future goes on to the end of its run, where all is healed and checked, only if something new has happened in it
/// or its operations look wrong.
/// </remarks>
/// <param name="source">Makes the futures.</param>
/// <param name="futures">The number of futures after each run.</param>
/// <param name="random">Chooses the moments.</param>
/// <param name="gate">Guards the search and its source.</param>
internal sealed class BranchingRuns(TrialSource source, int futures, Prng random, Lock gate)
{
    private readonly Branches _branches = new(source, futures, random);

    /// <summary>Chooses the next future; null if a run from nothing is next. Call it within the gate.</summary>
    public Branch? Next() => _branches.Next();

    /// <summary>Performs a run or a future.</summary>
    /// <returns>The run; null for a future that was dropped.</returns>
    public CompletedRun? Run(Trial trial, RunSetup setup, Branch? branch, RunOptions options)
    {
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
        }

        return completed;
    }
}
