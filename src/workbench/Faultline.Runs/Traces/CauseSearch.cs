using Faultline.Checking.Reduction;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Traces;

/// <summary>Finds the faults that caused a wrong answer, by repeating the run without them.</summary>
/// <remarks>
/// The answer may also become right because other messages now arrive in another order. So those faults are wanted that break the guarantee
/// without all others, too.
/// </remarks>
/// <param name="run">The run.</param>
/// <param name="time">The time of the wrong answer.</param>
internal abstract class CauseSearch(CompletedRun run, TimeSpan time)
{
    /// <summary>The maximum number of faults among which a joint cause is looked for.</summary>
    private const int MaxJoint = 4;

    private bool _isOver;

    protected CompletedRun Run => run;

    protected TimeSpan Time => time;

    /// <summary>Reserves runs that are needed up to a time, and returns for how many there is room.</summary>
    protected abstract int Reserve(int wanted, TimeSpan until);

    /// <summary>Whether the answer is right without some of the faults. The run has been reserved.</summary>
    protected abstract bool IsRightWithout(List<Fault> faults);

    /// <summary>Whether a run without some faults, in which the answer was not right, shows that it is wrong.</summary>
    protected virtual bool IsWrongWithout(List<Fault> faults) => true;

    /// <summary>Whether the guarantee fails with only these faults. It reserves its run itself.</summary>
    protected abstract bool AreEnough(List<Fault> faults);

    /// <summary>Returns the cause; null if there are too few runs to find it out.</summary>
    protected FaultCause? Find()
    {
        var begun = Begun();
        if (begun.Count == 0) return new FaultCause(FaultRole.NotNeeded, []);

        // The last ones before the wrong answer matter most.
        var tried = begun[^Reserve(begun.Count, Time)..];
        if (tried.Count == 0) return null;
        var isNeeded = new bool[tried.Count];
        Threads.ForEach(tried.Count, Environment.ProcessorCount, place => isNeeded[place] = IsRightWithout([tried[place]]));
        List<Fault> needed = [.. tried.Where((_, place) => isNeeded[place])];
        if (needed.Count == 0) return tried.Count == begun.Count ? FindTogether(begun) : null;
        return AreEnough(needed)
            ? Cause(FaultRole.Cause, DeltaDebugging.Shrink(needed, AreEnough))
            : Cause(FaultRole.PartOfCause, [needed[^1]]);
    }

    /// <summary>
    /// Finds faults that break the guarantee only together; null if one is enough, or if it is unknown.
    /// </summary>
    protected FaultCause? FindJoint()
    {
        if (Begun() is not { Count: > 1 and <= MaxJoint } begun || !AreEnough(begun)) return null;
        var fewest = DeltaDebugging.Shrink(begun, AreEnough);
        return _isOver || fewest.Count < 2 ? null : Cause(FaultRole.Joint, fewest);
    }

    /// <summary>Reserves one more run, if there is room.</summary>
    protected bool OneMore(TimeSpan until)
    {
        if (Reserve(1, until) == 0) _isOver = true;
        return !_isOver;
    }

    /// <summary>Gets the faults that had an effect, and began before the wrong answer.</summary>
    protected List<Fault> Begun() =>
    [
        .. run.Plan.Faults.Where((_, place) => run.Report.Faults[place] is { IsInert: false } one && one.Start < Time),
    ];

    protected FaultCause Cause(FaultRole role, List<Fault> faults) =>
        new(role, [.. run.Report.Faults.Where((_, place) => faults.Contains(run.Plan.Faults[place]))]);

    /// <summary>Finds the fewest faults that must all be missing for a right answer.</summary>
    private FaultCause? FindTogether(List<Fault> begun)
    {
        if (!OneMore(Time)) return null;
        if (!IsRightWithout(begun)) return IsWrongWithout(begun) ? Cause(FaultRole.NotNeeded, []) : null;
        var fewest = DeltaDebugging.Shrink(begun, without => OneMore(Time) && IsRightWithout(without));
        return _isOver ? null : Cause(FaultRole.EachEnough, fewest);
    }
}
