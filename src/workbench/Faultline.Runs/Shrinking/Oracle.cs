using System.Collections.Concurrent;
using System.Diagnostics;
using Faultline.Checking.Verdicts;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Snapshots;
using Faultline.Workbench.Traces;

namespace Faultline.Workbench.Shrinking;

/// <summary>Runs a candidate and checks whether it fails like the original run: the same guarantee with the same verdict.</summary>
/// <remarks>
/// Candidates run on several threads, and the first in their order counts, so that the answer does not depend on the threads. A
/// candidate that is not possible, that holds, that is undecided or that breaks only another guarantee does not fail.
/// </remarks>
internal sealed class Oracle(PromiseReport guarantee, ShrinkOptions options)
{
    private readonly Stopwatch _watch = Stopwatch.StartNew();
    private readonly RunDeadline _deadline = new(options.TimeLimit, options.Timers);
    private readonly ConcurrentDictionary<ulong, bool> _known = [];

    /// <summary>The moments that candidates of programs share; null if each starts from nothing.</summary>
    public SnapshotStore? Snapshots { get; } = options.UsesSnapshots ? new() : null;

    /// <summary>The time at which the original run has shown its failure; null if that is unknown.</summary>
    public TimeSpan? NoticedAt => DecisiveMoments.NoticedAt(guarantee.Result);

    /// <summary>The number of candidates tried.</summary>
    public int Tries { get; private set; }

    /// <summary>The reason why no more candidates are tried; <see cref="ShrinkEnd.Minimal"/> while there may be more.</summary>
    public ShrinkEnd End { get; private set; } = ShrinkEnd.Minimal;

    public TimeSpan Elapsed => _watch.Elapsed;

    /// <summary>The index of the first candidate that fails, from 0; -1 if none does, or if no more are tried.</summary>
    public int FirstFailing(IEnumerable<Candidate> candidates)
    {
        using var source = candidates.GetEnumerator();
        var gate = new Lock();
        var taken = 0;
        var found = int.MaxValue;

        void Work()
        {
            while (true)
            {
                Candidate candidate;
                int index;
                lock (gate)
                {
                    // The candidates before the first failing one have all started by then, and finish.
                    if (found < int.MaxValue || IsOver(taken) || !source.MoveNext()) return;
                    candidate = source.Current;
                    index = taken++;
                }

                if (!Fails(candidate)) continue;
                lock (gate) found = Math.Min(found, index);
            }
        }

        Threads.Run(Work, options.Threads);
        Tries += found == int.MaxValue ? taken : found + 1;
        return found == int.MaxValue ? -1 : found;
    }

    private bool IsOver(int taken)
    {
        options.Cancellation.ThrowIfCancellationRequested();
        if (End == ShrinkEnd.Minimal && Tries + taken >= options.Tries) End = ShrinkEnd.OutOfTries;
        if (End == ShrinkEnd.Minimal && _watch.Elapsed >= options.TimeLimit) End = ShrinkEnd.OutOfTime;
        return End != ShrinkEnd.Minimal;
    }

    private bool Fails(Candidate candidate)
    {
        var digest = candidate.Digest();
        if (_known.TryGetValue(digest, out var known)) return known;
        if (_deadline.TryRun(stop => Run(candidate, stop), options.Cancellation, out var run))
            return _known[digest] = run is not null && Fails(candidate.Rules, run);
        End = ShrinkEnd.OutOfTime;
        return false;
    }

    /// <summary>Whether a run fails like the original one.</summary>
    public bool Fails(ShrinkRules rules, CompletedRun run) =>
        run.Report.Promises.Any(one => rules.IsSameFailure(guarantee, one));

    /// <summary>Runs a candidate; null if such a run is not possible.</summary>
    public CompletedRun? Run(Candidate candidate) => Run(candidate, options.Cancellation);

    private CompletedRun? Run(Candidate candidate, CancellationToken cancellation)
    {
        RunSetup setup;
        try
        {
            setup = candidate.Setup();
        }
        catch (BadInputException)
        {
            return null;
        }

        return candidate.Rules.TryRun(setup, new RunOptions { Snapshots = Snapshots, Cancellation = cancellation });
    }

    /// <summary>The result of a run for the guarantee; null if it was not checked.</summary>
    public CheckResult? ResultOf(CompletedRun run) => run.Report.Promises.FirstOrDefault(one => one.Name == guarantee.Name)?.Result;
}
