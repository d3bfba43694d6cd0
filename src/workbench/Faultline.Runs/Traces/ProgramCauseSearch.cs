using System.Collections.Concurrent;
using Faultline.Checking.Verdicts;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Traces;

/// <summary>Finds the cause of a failure of programs.</summary>
/// <remarks>
/// Without a fault, such clients choose other operations. So each trial is a new run, and the answer counts as right if
/// the guarantee holds in it until soon after the failure. Later faults are left out: they could trigger the same bug.
/// A right answer can be luck, so a fault is only named if it also breaks the guarantee without the others.
/// </remarks>
internal sealed class ProgramCauseSearch(CompletedRun run, PromiseReport broken, RunOptions options)
    : CauseSearch(
        run,
        broken.Result.Evidence.Max(entry => (TimeSpan?)(entry.HasEnded ? entry.Completed.Time : run.Report.VirtualTime))
            ?? run.Report.VirtualTime)
{
    /// <summary>The maximum number of events of all trials: about a minute of work.</summary>
    public const long MaxEvents = 200_000;

    private const int MaxTrials = 12;

    /// <summary>A failure that needs luck gets so many seeds to show that one fault is enough.</summary>
    private const int Seeds = 4;

    /// <summary>A trial goes on for so long after the time of the failure.</summary>
    private static readonly TimeSpan Margin = TimeSpan.FromSeconds(2);

    /// <summary>The result for each choice of faults and seed, so that none runs twice.</summary>
    private readonly ConcurrentDictionary<string, Verdict?> _verdicts = [];

    private readonly RunOptions _quietly = new() { Snapshots = new(), Cancellation = options.Cancellation };

    /// <summary>Whether operations show the failure in the middle of the run, so that trials can stop there.</summary>
    private bool EndsEarly => broken.Result.Evidence.Count > 0 && Time + Margin < Run.Setup.Settings.Duration;

    private int Left => (int)Math.Min(
        MaxTrials, MaxEvents / (1 + (Run.Report.Events * (EndsEarly ? (Time + Margin) / Run.Report.VirtualTime : 1))))
        - _verdicts.Count;

    /// <summary>Finds the cause of the first broken guarantee.</summary>
    /// <returns>The cause; null if there is no such guarantee, or if a few runs do not show it.</returns>
    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    public static FaultCause? Find(CompletedRun run, RunOptions options)
    {
        var broken = run.Report.Promises.FirstOrDefault(static guarantee => guarantee.Result.Verdict == Verdict.Broken);
        if (broken is null || run.Warning is not null) return null;
        options.Progress?.Invoke(new RunProgress("finding the cause", default, run.Report.VirtualTime, 0));
        var search = new ProgramCauseSearch(run, broken, options);
        var cause = search.FindLatest() ?? search.Find();

        // Faults without an effect in this run can have one in a trial. Only an empty plan tells that none is needed.
        return cause is null or { Role: FaultRole.PartOfCause }
            || (cause.Role == FaultRole.NotNeeded && run.Plan.Faults.Count > 0
                && search.VerdictWith([]) != Verdict.Broken)
            ? null
            : cause with { IsOfAnswer = broken.Result.Evidence.Count > 0 };
    }

    /// <summary>Half of the runs are left to confirm what the first ones suggest.</summary>
    protected override int Reserve(int wanted, TimeSpan until) => Math.Clamp((Left + 1) / 2, 0, wanted);

    protected override bool IsRightWithout(List<Fault> faults) => VerdictWith(Earlier.Except(faults)) == Verdict.Held;

    protected override bool IsWrongWithout(List<Fault> faults) => VerdictWith(Earlier.Except(faults)) == Verdict.Broken;

    protected override bool AreEnough(List<Fault> faults) =>
        !Begun().Except(faults).Any() || (OneMore(Time) && VerdictWith(faults) == Verdict.Broken);

    private IEnumerable<Fault> Earlier => Run.Plan.Faults.Where(fault => fault.Start < Time);

    /// <summary>
    /// Tries the last fault before the failure, which most often is its cause. To leave out an earlier one changes all
    /// that follows, so that each would seem to be needed.
    /// </summary>
    private FaultCause? FindLatest()
    {
        if (Begun() is not [_, .., var last] || Left < 2 || !IsRightWithout([last])) return null;
        return Enumerable.Range(0, Math.Min(Seeds, Left)).Any(seed => VerdictWith([last], seed) == Verdict.Broken)
            ? Cause(FaultRole.Cause, [last])
            : null;
    }

    /// <summary>Repeats the run with some of its faults; null if it fails in another way.</summary>
    private Verdict? VerdictWith(IEnumerable<Fault> faults, int laterSeed = 0) => _verdicts.GetOrAdd(
        string.Concat(Run.Plan.Faults.Select(fault => faults.Contains(fault) ? '1' : '0')) + laterSeed,
        _ => Repeat(faults, unchecked(Run.Setup.Settings.Seed + (ulong)laterSeed)));

    private Verdict? Repeat(IEnumerable<Fault> faults, ulong seed)
    {
        try
        {
            var setup = RunSetup.Create(Run.Setup.System, Run.Setup.Settings with { Seed = seed }, new([.. faults]));
            using var trial = new ProgramRun(setup, _quietly);
            var all = EndsEarly && trial.RunUntil(Time + Margin) ? trial.CheckSoFar() : trial.Finish().Report.Promises;
            return all.Any(one => one.Name == broken.Name && one.Result.Verdict == Verdict.Broken) ? Verdict.Broken
                : all.All(static one => one.Result.Verdict == Verdict.Held || one.Id.Kind == FindingKind.Untested)
                    ? Verdict.Held
                : null;
        }
        catch (BadInputException)
        {
            return null;
        }
    }
}
