using Faultline.Checking.Linearizability;
using Faultline.Checking.Reduction;
using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Checks;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Traces;

/// <summary>Finds the faults that caused a wrong answer, by repeating the run without them.</summary>
/// <remarks>
/// The answer may also become right because other messages now arrive in another order. So those faults are wanted that break the guarantee
/// without all others, too.
/// </remarks>
internal sealed class CauseSearch(CompletedRun run, WrongRead wrong, Promise guarantee, CancellationToken cancellation)
{
    /// <summary>A key that cannot be decided quickly proves nothing.</summary>
    private static readonly SearchLimits Limits = new() { Steps = 1_000_000, States = 200_000, ShrinkSteps = 0 };

    private readonly FaultTrials _trials = new(run, cancellation);
    private bool _isOver;

    private TimeSpan Time => wrong.Read.Completed.Time;

    /// <summary>Finds the cause of the wrong answer that a run's report begins with.</summary>
    /// <param name="run">The run.</param>
    /// <param name="cancellation">Cancels the search.</param>
    /// <returns>The cause; null if there is no wrong answer, or if the run is too large to find out.</returns>
    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    public static FaultCause? Find(CompletedRun run, CancellationToken cancellation)
    {
        if (WrongRead.In(run.Report) is not { } wrong) return null;
        var guarantee = run.Setup.Promises.FirstOrDefault(guarantee => guarantee.Name == wrong.Guarantee);
        return guarantee is null || Guarantees.Watch(guarantee, run.Setup) is not null
            ? null
            : new CauseSearch(run, wrong, guarantee, cancellation).Find();
    }

    private FaultCause? Find()
    {
        List<Fault> begun =
            [.. run.Plan.Faults.Where((_, place) => run.Report.Faults[place] is { IsInert: false } fault && fault.Start < Time)];
        if (begun.Count == 0) return new FaultCause(FaultRole.NotNeeded, []);

        // The last ones before the wrong answer matter most.
        var tried = begun[^_trials.Reserve(begun.Count, Time)..];
        if (tried.Count == 0) return null;
        var isNeeded = new bool[tried.Count];
        Threads.ForEach(tried.Count, Environment.ProcessorCount, place => isNeeded[place] = IsRightWithout([tried[place]]));
        List<Fault> needed = [.. tried.Where((_, place) => isNeeded[place])];
        if (needed.Count == 0) return tried.Count == begun.Count ? FindTogether(begun) : null;
        return AreEnough(needed)
            ? Cause(FaultRole.Cause, DeltaDebugging.Shrink(needed, AreEnough))
            : Cause(FaultRole.PartOfCause, [needed[^1]]);
    }

    /// <summary>Finds the fewest faults that must all be missing for a right answer.</summary>
    private FaultCause? FindTogether(List<Fault> begun)
    {
        var isRight = OneMore(Time) && IsRightWithout(begun);
        var fewest = isRight ? DeltaDebugging.Shrink(begun, without => OneMore(Time) && IsRightWithout(without)) : [];
        return _isOver ? null : Cause(isRight ? FaultRole.EachEnough : FaultRole.NotNeeded, fewest);
    }

    private FaultCause Cause(FaultRole role, List<Fault> faults) =>
        new(role, [.. run.Report.Faults.Where((_, place) => faults.Contains(run.Plan.Faults[place]))]);

    /// <summary>Whether the same operation gets a right answer without some of the faults.</summary>
    private bool IsRightWithout(List<Fault> faults)
    {
        var history = _trials.Repeat(run.Plan.Faults.Except(faults), 2 * Time, wrong.Read);
        return history?.Entries.FirstOrDefault(entry => _trials.IsSame(wrong.Read, entry)) is { Outcome: OperationOutcome.Ok }
            && Check(new History([.. history.Entries.Where(wrong.IsOnItsKeys)])) == Verdict.Held;
    }

    /// <summary>Whether the guarantee fails with only these faults.</summary>
    private bool AreEnough(List<Fault> faults) =>
        OneMore(2 * Time) && _trials.Repeat(faults, 2 * Time) is { } history && Check(history) == Verdict.Broken;

    private Verdict Check(History history) =>
        Guarantees.Check(guarantee, run.Setup, history, new CheckTerms(Limits, cancellation)).Verdict;

    private bool OneMore(TimeSpan until)
    {
        if (_trials.Reserve(1, until) == 0) _isOver = true;
        return !_isOver;
    }
}
