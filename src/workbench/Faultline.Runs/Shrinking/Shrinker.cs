using Faultline.Checking.Verdicts;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Shrinking;

/// <summary>
/// Shrinks a failing run to a minimal one that breaks the same guarantee, with fewer and shorter faults, operations, clients and nodes.
/// </summary>
/// <remarks>
/// Every candidate is executed. The same run and options give the same result unless the time limit is reached. Minimal means that no
/// single item can be removed, not that no smaller run exists.
/// </remarks>
public static class Shrinker
{
    /// <summary>The number of other seeds to try for each candidate: few while runs are expensive, many once they are cheap.</summary>
    private static readonly int[] OtherSeeds = [2, 8, 32];

    /// <summary>Shrinks a run.</summary>
    /// <param name="run">The failing run.</param>
    /// <param name="options">The options.</param>
    /// <returns>The minimal run.</returns>
    /// <exception cref="BadInputException">The run broke no guarantee, or not the requested one.</exception>
    /// <exception cref="OperationCanceledException">Shrinking was cancelled.</exception>
    public static ShrunkRun Shrink(CompletedRun run, ShrinkOptions options)
    {
        if (run.Report.IsReal) throw new BadInputException("a run in real time cannot be shrunk, because it does not repeat");
        var guarantee = GuaranteeOf(run.Report, options.Promise);
        var oracle = new Oracle(guarantee, options);
        var search = new Search(Candidate.From(run), oracle, options.Progress) { ChosenOperations = run.Invocations.Count };
        var original = search.Current;
        if (original.Settings.HasPrograms) ShrinkPrograms(search, oracle);
        else ShrinkNodes(search, oracle);
        var shrunk = Runner.Run(
            search.Current.Setup(), new RunOptions { KeepFingerprints = true, Cancellation = options.Cancellation });
        return new ShrunkRun(guarantee.Name, (original, run), (search.Current, shrunk), oracle.Tries, oracle.End, oracle.Elapsed);
    }

    private static void ShrinkNodes(Search search, Oracle oracle)
    {
        var original = search.Current;
        Run(search, Passes.First, otherSeeds: 0);
        Run(search, Passes.Removals, otherSeeds: 0);
        var early = search.Current;
        RunUntilNothingGoes(search, oracle, 0, Passes.Removals);
        Run(search, Passes.Leaps, otherSeeds: 0);
        LowerThresholds(search, oracle, early);
        foreach (var otherSeeds in OtherSeeds) RunUntilNothingGoes(search, oracle, otherSeeds, Passes.Removals);
        RunUntilNothingGoes(search, oracle, OtherSeeds[^1], [.. Passes.Last, .. Passes.Removals]);
        search.OtherSeeds = 0;
        search.Simplify(candidate => Thresholds.Restore(candidate, original.Settings.Options));
    }

    /// <summary>Faults and operations go before any time is spent on making the rest look simple.</summary>
    private static void ShrinkPrograms(Search search, Oracle oracle)
    {
        Run(search, ProgramPasses.Removals, otherSeeds: 0);
        Run(search, ProgramPasses.Removals, OtherSeeds[0]);
        RunUntilNothingGoes(search, oracle, 0, ProgramPasses.Removals);
    }

    /// <summary>
    /// If many operations are still needed, something may have to accumulate: tries the opposite order, in which thresholds are lowered
    /// early, and keeps the result with fewer operations.
    /// </summary>
    private static void LowerThresholds(Search search, Oracle oracle, Candidate early)
    {
        var without = search.Current;
        if (without.Operations.Count <= Thresholds.ManyOperations) return;
        (search.Current, search.OtherSeeds) = (early, 0);
        search.Simplify(Thresholds.LowerAny);
        RunUntilNothingGoes(search, oracle, 0, Passes.Removals);
        Run(search, Passes.Leaps, otherSeeds: 0);
        if (search.Current.Operations.Count >= without.Operations.Count) search.Current = without;
    }

    private static void RunUntilNothingGoes(Search search, Oracle oracle, int otherSeeds, IReadOnlyList<Pass> removals)
    {
        Candidate last;
        do
        {
            last = search.Current;
            Run(search, removals, otherSeeds);
            Run(search, Passes.Simplifications, otherSeeds: 0);
        }
        while (search.Current != last && oracle.End == ShrinkEnd.Minimal);
    }

    /// <summary>Refuses a run file in which every guarantee held, without repeating its run.</summary>
    /// <param name="file">The run file. If another build has recorded it, its run can end in another way now.</param>
    /// <exception cref="BadInputException">There is nothing to shrink.</exception>
    public static void Validate(RunFile file)
    {
        ArgumentNullException.ThrowIfNull(file);
        if (file.Plan.Timetable is not null)
            throw new BadInputException("there is nothing to shrink: this run is from `prove`, which tries short runs first");
        if (file.IsOfThisBuild && file.Result.Verdict == RunSummary.NameOf(Verdict.Held)) throw NothingFailed();
    }

    private static BadInputException NothingFailed() => new("there is nothing to shrink: every guarantee held");

    private static void Run(Search search, IReadOnlyList<Pass> passes, int otherSeeds)
    {
        foreach (var pass in passes)
        {
            search.OtherSeeds = pass.OtherSeeds ?? otherSeeds;
            search.Pass = pass.Name;
            pass.Run(search);
        }
    }

    /// <summary>The guarantee that failed: a broken one before one that was exceeded.</summary>
    private static PromiseReport GuaranteeOf(RunReport report, string? wanted)
    {
        var broken = report.Promises.Where(static guarantee => guarantee.Result.Verdict is Verdict.Broken or Verdict.Exceeded)
            .OrderBy(static guarantee => guarantee.Result.Verdict).ToArray();
        if (broken.Length == 0)
        {
            throw report.Verdict == Verdict.Held
                ? NothingFailed()
                : new BadInputException("there is nothing to shrink: no guarantee failed");
        }

        if (wanted is null) return broken[0];
        return broken.FirstOrDefault(guarantee => guarantee.Name == wanted) ?? throw new BadInputException(
            $"the guarantee {wanted} did not fail in this run. These failed: {string.Join(", ", broken.Select(static p => p.Name))}");
    }
}
