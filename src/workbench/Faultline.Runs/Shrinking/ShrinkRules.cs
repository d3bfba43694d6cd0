using Faultline.Workbench.Runs;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Shrinking;

/// <summary>How the runs of an engine are made smaller.</summary>
internal abstract class ShrinkRules
{
    /// <summary>How many other seeds to try for each candidate: few while runs are dear, many once cheap.</summary>
    protected static readonly int[] OtherSeeds = [2, 8, 32];

    /// <summary>The least time whose removal is worth a run.</summary>
    public abstract TimeSpan Resolution { get; }

    /// <summary>Whether runs are cheap enough to remove operations one by one.</summary>
    public abstract bool AreRunsCheap { get; }

    /// <summary>Whether clients choose their operations themselves, unless they are given a script.</summary>
    public abstract bool DoClientsChoose { get; }

    /// <summary>The option through which clients take a script; null if there is none.</summary>
    public virtual DeclaredOption? ScriptOption => null;

    /// <summary>Writes down everything that was drawn in a run.</summary>
    public abstract Candidate CandidateOf(CompletedRun run);

    /// <summary>Applies the passes in the order that suits the engine.</summary>
    public abstract void Shrink(Search search, Oracle oracle);

    /// <summary>Runs a candidate; null if it turns out to be impossible.</summary>
    public virtual CompletedRun? TryRun(RunSetup setup, RunOptions options) => Runner.Run(setup, options);

    /// <summary>Gets whether a candidate's result for a guarantee is the failure of the original run.</summary>
    public virtual bool IsSameFailure(PromiseReport original, PromiseReport other) =>
        other.Name == original.Name && other.Result.Verdict == original.Result.Verdict;

    protected static void RunUntilNothingGoes(
        Search search, Oracle oracle, int otherSeeds, IReadOnlyList<Pass> removals)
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

    protected static void Run(Search search, IReadOnlyList<Pass> passes, int otherSeeds)
    {
        foreach (var pass in passes)
        {
            search.OtherSeeds = pass.OtherSeeds ?? otherSeeds;
            search.Pass = pass.Name;
            pass.Run(search);
        }
    }
}
