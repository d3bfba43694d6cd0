using System.Collections.Concurrent;
using Faultline.Checking.Verdicts;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Assertions;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Traces;

/// <summary>Finds the cause of a failure of programs.</summary>
/// <remarks>
/// Without a fault, such clients choose other operations. So each trial is a whole run, and the answer counts as right
/// if the guarantee holds in it. That can be luck, so a fault is only named if it also breaks the guarantee without the
/// others.
/// </remarks>
internal sealed class ProgramCauseSearch(CompletedRun run, PromiseReport broken, RunOptions options)
    : CauseSearch(
        run,
        broken.Result.Evidence.Max(entry => (TimeSpan?)(entry.HasEnded ? entry.Completed.Time : run.Report.VirtualTime))
            ?? run.Report.VirtualTime)
{
    /// <summary>The maximum number of events of all trials: about a minute of work.</summary>
    public const long MaxEvents = 200_000;

    private const int MaxTrials = 8;

    /// <summary>The result for each choice of faults, so that none runs twice.</summary>
    private readonly ConcurrentDictionary<string, Verdict?> _verdicts = [];

    private int _left = (int)Math.Min(MaxTrials, MaxEvents / (run.Report.Events + 1));

    /// <summary>Finds the cause of the first broken guarantee.</summary>
    /// <returns>The cause; null if there is no such guarantee, or if a few runs do not show it.</returns>
    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    public static FaultCause? Find(CompletedRun run, RunOptions options)
    {
        var broken = run.Report.Promises.FirstOrDefault(static guarantee => guarantee.Result.Verdict == Verdict.Broken);
        if (broken is null || run.Warning is not null) return null;
        options.Progress?.Invoke(new RunProgress("finding the cause", default, run.Report.VirtualTime, 0));
        var search = new ProgramCauseSearch(run, broken, options);
        var cause = search.Find();

        // Without the faults before the failure, later ones can break the guarantee. Only an empty plan tells.
        return cause is null or { Role: FaultRole.PartOfCause }
            || (cause.Role == FaultRole.NotNeeded && run.Plan.Faults.Count > 0
                && search.VerdictWith([]) != Verdict.Broken)
            ? null
            : cause with { IsOfAnswer = broken.Result.Evidence.Count > 0 };
    }

    /// <summary>Half of the runs are left to confirm what the first ones suggest.</summary>
    protected override int Reserve(int wanted, TimeSpan until)
    {
        var count = Math.Min(wanted, (_left + 1) / 2);
        _left -= count;
        return count;
    }

    protected override bool IsRightWithout(List<Fault> faults) =>
        VerdictWith(Run.Plan.Faults.Except(faults)) == Verdict.Held;

    protected override bool IsWrongWithout(List<Fault> faults) =>
        VerdictWith(Run.Plan.Faults.Except(faults)) == Verdict.Broken;

    protected override bool AreEnough(List<Fault> faults) =>
        faults.Count == Run.Plan.Faults.Count || (OneMore(Time) && VerdictWith(faults) == Verdict.Broken);

    /// <summary>Repeats the run with some of its faults; null if it fails in another way.</summary>
    private Verdict? VerdictWith(IEnumerable<Fault> faults) => _verdicts.GetOrAdd(
        string.Concat(Run.Plan.Faults.Select(fault => faults.Contains(fault) ? '1' : '0')), _ => Repeat(faults));

    private Verdict? Repeat(IEnumerable<Fault> faults)
    {
        var setup = RunSetup.Create(Run.Setup.System, Run.Setup.Settings, new FaultPlan([.. faults]));
        var quietly = new RunOptions { Cancellation = options.Cancellation };
        var report = setup.Engine.Shrinking.TryRun(setup, quietly)?.Report;
        var verdict = report?.Promises.FirstOrDefault(guarantee => guarantee.Name == broken.Name)?.Result.Verdict;
        if (report is not null && RunAssertions.IsOne(broken.Name)) verdict ??= Verdict.Held;
        return verdict == Verdict.Held && report!.Verdict != Verdict.Held ? null : verdict;
    }
}
