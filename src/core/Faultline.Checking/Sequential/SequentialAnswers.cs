using Faultline.Checking.Causal;
using Faultline.Checking.Verdicts;

namespace Faultline.Checking.Sequential;

/// <summary>Converts the outcome of a search to a result.</summary>
internal static class SequentialAnswers
{
    public static SequentialConsistencyResult Held(ProcessOrder order, List<int> found, long steps, long states) => new(
        new CheckResult(Verdict.Held, $"{Figures.Count(found.Count, "operation")} of "
            + $"{Figures.Count(order.Processes.Length, "process", "processes")} are sequentially consistent "
            + $"({Figures.Count(states, "state")} explored)"),
        steps,
        states,
        [.. found.Select(i => order.Entries[i])]);

    public static SequentialConsistencyResult Undecided<TMachine>(SequentialSearch<TMachine> search, long steps)
        where TMachine : struct, ISequentialMachine => new(
        new CheckResult(Verdict.Undecided,
            $"no result after {Figures.Count(search.States, "state")} and {Figures.Count(search.Steps, "step")}; "
            + $"longest legal order {Figures.Count(search.Longest)} of {Figures.Count(search.Needed, "operation")}; "
            + "raise the limits, or check a shorter history"),
        steps,
        search.States,
        []);

    public static CheckResult Broken(ProcessOrder proof) => new(Verdict.Broken,
        Blame.Sentence(proof.Entries, "if each process keeps its order"),
        proof.Entries);
}
