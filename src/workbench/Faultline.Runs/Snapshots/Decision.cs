using Faultline.Simulation.Faults;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Snapshots;

/// <summary>Says when a failure was decided: how many other futures of earlier moments still fail.</summary>
/// <param name="Moments">The moments, in order.</param>
public sealed record Decision(IReadOnlyList<DecisionMoment> Moments)
{
    /// <summary>Gets the two neighbours between which the share rises most; null if it hardly rises.</summary>
    public (DecisionMoment Before, DecisionMoment After)? FindStep()
    {
        const double leastRise = 0.25;
        var steps = Moments.Zip(Moments.Skip(1)).Where(static step => step.Second.Share - step.First.Share > leastRise);
        return steps.Any() ? steps.MaxBy(static step => step.Second.Share - step.First.Share) : null;
    }

    /// <summary>Gets a sentence that says where the step is, and which faults begin there.</summary>
    /// <param name="faults">The faults of the run.</param>
    /// <returns>The sentence.</returns>
    public string Sentence(IEnumerable<FaultReport> faults)
    {
        if (FindStep() is not var (before, after))
        {
            return Moments[0].Share >= 0.5
                ? $"No moment decides it: {Moments[0]} futures fail from {TimeWords.Of(Moments[0].Time)} on already."
                : $"No single moment decides it: {Moments[^1]} futures fail from {TimeWords.Of(Moments[^1].Time)} on.";
        }

        var begun = faults.Where(fault => !fault.IsInert && fault.Start > before.Time && fault.Start <= after.Time)
            .Select(static fault => $"{fault.Kind} ({fault.Where})").ToList();
        return $"It was decided between {TimeWords.Of(before.Time)} and {TimeWords.Of(after.Time)}: "
            + $"{before} futures fail before, and {after} after."
            + (begun.Count > 0 ? $" In that time began: {string.Join(", ", begun)}." : "");
    }
}

/// <summary>The futures of one moment of a run.</summary>
/// <param name="Time">The moment.</param>
/// <param name="Futures">The number of futures.</param>
/// <param name="Failed">The number of those that failed like the run.</param>
public sealed record DecisionMoment(TimeSpan Time, int Futures, int Failed)
{
    /// <summary>Gets the share of the futures that failed, from 0 to 1.</summary>
    internal double Share => (double)Failed / Futures;

    /// <summary>Gets the two numbers, as in "3 of 8".</summary>
    /// <returns>The words.</returns>
    public override string ToString() => FormattableString.Invariant($"{Failed} of {Futures}");
}
