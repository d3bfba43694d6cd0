using Faultline.Checking.Linearizability;
using Faultline.Checking.Verdicts;

namespace Faultline.Checking.Causal;

/// <summary>Checks causal consistency of single values, such as the keys of a store.</summary>
/// <remarks>
/// Implements the bad patterns of Bouajjani, Enea, Guerraoui and Hamza, "On Verifying Causal Consistency" (POPL 2017). Each value that is
/// read must have been written to its key only once. Real time between processes is ignored. After an operation with an unknown outcome,
/// a client continues as a new process, and the order of the two is unknown. An operation with an unknown outcome counts if its value was
/// read; otherwise it cannot matter. For reads and writes the answer is exact. A successful compare-and-set counts as one operation that
/// reads and writes, and for causal memory "held" then means only that no bad pattern was found. A failed compare-and-set is ignored.
/// Cost for n operations of k processes: O(n k log n) time and 4 n k bytes for causal consistency and convergence. Causal memory needs as
/// much again per process and round of inference; there are few rounds in practice.
/// </remarks>
public static class CausalConsistencyChecker
{
    internal const long MaxClocks = 500_000_000;

    /// <summary>Checks a history for causal consistency.</summary>
    /// <typeparam name="TState">The state type of the model.</typeparam>
    /// <param name="history">The history.</param>
    /// <param name="model">Determines which values operations read and write (<see cref="SequentialModel{TState}.AccessOf"/>).</param>
    /// <param name="meaning">The variant of causal consistency.</param>
    /// <param name="limits">The limits after which the result is undecided; null for the defaults.</param>
    /// <param name="cancellation">Cancels the check.</param>
    /// <returns>The result, which is the same for the same history, model and limits.</returns>
    /// <exception cref="HistoryFormatException">
    /// A value that was read was written twice, or the model does not hold single values.
    /// </exception>
    /// <exception cref="OperationCanceledException">The check was cancelled before it found a violation.</exception>
    public static CausalResult Check<TState>(
        History history,
        SequentialModel<TState> model,
        CausalModel meaning,
        SearchLimits? limits = null,
        CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(history);
        ArgumentNullException.ThrowIfNull(model);
        limits ??= SearchLimits.Default;
        var reads = ReadsFrom.Create(history, model);
        var clocks = (long)reads.Count * reads.Order.Processes.Length;
        if (clocks > MaxClocks)
        {
            return new CausalResult(new CheckResult(Verdict.Undecided,
                $"{Figures.Count(reads.Count, "operation")} of {Figures.Count(reads.Order.Processes.Length, "process", "processes")} need "
                + $"{Figures.Count(clocks)} clock values, more than the maximum of {Figures.Count(MaxClocks)}; "
                + "check a shorter history"), null);
        }

        var isOutOfSteps = false;
        if (Proof.TryFind(reads, Find, cancellation) is { } proof) return new CausalResult(proof.Result, proof.Pattern);
        var what = $"{Figures.Count(reads.Count, "operation")} of {Figures.Count(reads.Order.Processes.Length, "process", "processes")}";
        return new CausalResult(isOutOfSteps
            ? new CheckResult(Verdict.Undecided, $"no violation found in {what}, but the check is incomplete "
                + $"after {Figures.Count(limits.Steps)} steps; raise the limits, or check a shorter history")
            : new CheckResult(Verdict.Held, $"no violation of {Name(meaning)} in {what}{LeftOut(reads)}"), null);

        Contradiction? Find(ReadsFrom part, CancellationToken stop, out Precedence precedence)
        {
            var search = new CausalSearch(part, limits.Steps, stop);
            var found = search.Find(meaning);
            precedence = search.Precedence;
            isOutOfSteps |= search.IsOutOfSteps;
            return found;
        }
    }

    private static string Name(CausalModel meaning) => meaning switch
    {
        CausalModel.CausalConsistency => "causal consistency",
        CausalModel.CausalConvergence => "causal convergence",
        _ => "causal memory",
    };

    private static string LeftOut(ReadsFrom history) => history.LeftOut == 0 ? "" :
        $"; ignored: {Figures.Count(history.LeftOut, "failed compare-and-set")}";
}
