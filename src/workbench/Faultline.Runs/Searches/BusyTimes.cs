using Faultline.Programs;
using Faultline.Simulation.Faults;

namespace Faultline.Workbench.Searches;

/// <summary>Draws the periods around the faults of a run in which its clients hardly pause.</summary>
/// <remarks>
/// A fault shows a bug through the operations that are under way when it begins, that meet it while it lasts, and that
/// come right after it.
/// </remarks>
/// <param name="random">Decides everything.</param>
internal sealed class BusyTimes(Prng random)
{
    private const int MaxPeriods = 24;

    /// <summary>Draws them.</summary>
    /// <param name="plan">The faults.</param>
    /// <param name="frame">The time in which clients work.</param>
    /// <param name="total">About how long they last together.</param>
    /// <returns>The periods; null if there is no time for any.</returns>
    public BusyPeriods? Draw(FaultPlan plan, (TimeSpan Start, TimeSpan End) frame, TimeSpan total)
    {
        var count = Math.Clamp((int)(total / TimeSpan.FromMilliseconds(random.Pick([100, 250, 600]))), 1, MaxPeriods);
        var length = total / count;
        TimeSpan[] near = [.. plan.Faults.SelectMany(fault => StartsNear(fault, length))];
        random.Shuffle<TimeSpan>(near);
        var periods = near.Concat(Enumerable.Range(0, count).Select(_ => random.Between(frame.Start, frame.End)))
            .Take(count).Select(start => (Start: Round(start), End: Round(start + length)))
            .Where(static period => period.Start >= TimeSpan.Zero && period.End > period.Start).ToList();
        return periods is [] ? null : new BusyPeriods(periods);
    }

    private static TimeSpan Round(TimeSpan time) => TimeSpan.FromMilliseconds((long)time.TotalMilliseconds);

    /// <summary>A fault that waits for an event mostly meets it as soon as the clients are busy.</summary>
    private IEnumerable<TimeSpan> StartsNear(Fault fault, TimeSpan length)
    {
        yield return fault.Start - (fault.When is null ? length * 3 / 4 : TimeSpan.Zero);
        if (fault.When is not null || fault.Forever) yield break;
        if (fault.End - fault.Start > 2 * length) yield return random.Between(fault.Start, fault.End - length);
        yield return fault.End
            + (random.Below(2) == 0 ? TimeSpan.Zero : random.Between(default, TimeSpan.FromSeconds(2)));
    }
}
