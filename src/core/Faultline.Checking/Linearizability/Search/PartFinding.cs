using Faultline.Checking.Verdicts;

namespace Faultline.Checking.Linearizability.Search;

/// <summary>The finding for one part.</summary>
/// <param name="Part">The part.</param>
/// <param name="Name">The part's name for messages.</param>
/// <param name="Method">The method that decided it.</param>
/// <param name="Outcome">The outcome of the search and its cost.</param>
/// <param name="Broken">The violation and its evidence; null if there is none.</param>
internal sealed record PartFinding(
    HistoryPart Part, string Name, CheckMethod Method, SearchOutcome Outcome, CheckResult? Broken = null)
{
    public Verdict Verdict =>
        Broken is not null ? Verdict.Broken : Outcome.End == SearchEnd.Linearizable ? Verdict.Held : Verdict.Undecided;

    public PartResult ToResult() => new(
        Name, Method, Verdict, Part.Entries.Count,
        Verdict == Verdict.Held ? new OrderView(Part.Entries, Outcome.Order!) : []);

    /// <summary>Explains an undecided result: how far the check got, and which limit stopped it.</summary>
    public string HowFar(SearchLimits limits)
    {
        var unknown = Part.Entries.Count - Outcome.Known;
        return $"no result for {Name} after {Figures.Count(Outcome.States, "state")} and {Figures.Count(Outcome.Steps, "step")}; "
            + $"longest legal prefix {Figures.Count(Outcome.Longest)} of {Figures.Count(Outcome.Known, "operation")}, with "
            + $"{Figures.Count(unknown, "more operation")} of unknown outcome; {Outcome.End switch
            {
                SearchEnd.OutOfTime => "the time limit was reached: raise it",
                SearchEnd.OutOfStates => $"the limit of {Figures.Count(limits.States, "state")} was reached: raise it",
                _ => $"the limit of {Figures.Count(limits.Steps, "step")} was reached: raise it",
            }}, or check a shorter history";
    }
}
