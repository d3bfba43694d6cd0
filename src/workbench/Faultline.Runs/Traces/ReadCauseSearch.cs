using Faultline.Checking.Linearizability;
using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Checks;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Traces;

/// <summary>Finds the cause of a wrong read where the load is generated: each run has the same operations.</summary>
internal sealed class ReadCauseSearch(
    CompletedRun run, WrongRead wrong, Promise guarantee, CancellationToken cancellation)
    : CauseSearch(run, wrong.Read.Completed.Time)
{
    /// <summary>A key that cannot be decided quickly proves nothing.</summary>
    private static readonly SearchLimits Limits = new() { Steps = 1_000_000, States = 200_000, ShrinkSteps = 0 };

    private readonly FaultTrials _trials = new(run, cancellation);

    /// <summary>Finds the cause of the wrong answer that a run's report begins with.</summary>
    /// <param name="run">The run.</param>
    /// <param name="cancellation">Cancels the search.</param>
    /// <returns>The cause; null if there is no wrong answer, or if the run is too large to find out.</returns>
    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    public static FaultCause? Find(CompletedRun run, CancellationToken cancellation)
    {
        if (WrongRead.In(run.Report) is not { } wrong) return null;
        var guarantee = run.Setup.Promises.FirstOrDefault(guarantee => guarantee.Name == wrong.Guarantee);
        if (guarantee is null || Guarantees.Watch(guarantee, run.Setup) is not null) return null;
        var search = new ReadCauseSearch(run, wrong, guarantee, cancellation);
        var cause = search.Find();

        // Without a fault that is needed, the read may get no answer instead of the right one.
        return cause?.Role is FaultRole.PartOfCause or FaultRole.EachEnough ? search.FindJoint() ?? cause : cause;
    }

    protected override int Reserve(int wanted, TimeSpan until) => _trials.Reserve(wanted, until);

    protected override bool IsRightWithout(List<Fault> faults)
    {
        var history = _trials.Repeat(Run.Plan.Faults.Except(faults), 2 * Time, wrong.Read);
        var read = history?.Entries.FirstOrDefault(entry => _trials.IsSame(wrong.Read, entry));
        return read is { Outcome: OperationOutcome.Ok }
            && Check(new History([.. history!.Entries.Where(wrong.IsOnItsKeys)])) == Verdict.Held;
    }

    protected override bool AreEnough(List<Fault> faults) =>
        OneMore(2 * Time) && _trials.Repeat(faults, 2 * Time) is { } history && Check(history) == Verdict.Broken;

    private Verdict Check(History history) =>
        Guarantees.Check(guarantee, Run.Setup, history, new CheckTerms(Limits, cancellation)).Verdict;
}
