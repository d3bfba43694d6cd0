using System.Collections.Concurrent;
using Faultline.Checking.Verdicts;
using Faultline.Programs.Probing;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Objectives;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Snapshots;

namespace Faultline.Workbench.Experiments;

/// <summary>
/// Runs experiments from the snapshot after their baseline, and tests each failure against a twin run.
/// </summary>
/// <remarks>Several threads can use it. No result depends on which experiments have run before.</remarks>
/// <param name="system">The project.</param>
/// <param name="settings">Its settings, with probes.</param>
/// <param name="options">The options of all runs. Without snapshots, each starts from nothing.</param>
internal sealed class ExperimentRunner(ProgramSystem system, RunSettings settings, RunOptions options)
{
    /// <summary>The duration of a run that is only wanted up to its snapshot.</summary>
    private static readonly TimeSpan Open = ProbedCluster.Limit / 2;

    /// <summary>Leases and retries of jobs commonly take up to five minutes.</summary>
    private static readonly TimeSpan SettlingTime = TimeSpan.FromMinutes(6);

    private readonly ConcurrentDictionary<bool, Lazy<ProbeResult>> _baselines = [];
    private readonly ConcurrentDictionary<(bool, TimeSpan), Lazy<Victim[]>> _twins = [];

    /// <summary>Gets what stops an experiment that takes far too long. Default: nothing does.</summary>
    public RunDeadline Deadline { get; init; } = new(limit: null, TimeProvider.System);

    public SnapshotStore? Snapshots => options.Snapshots;

    /// <summary>Gets the time at which faults begin after a baseline. Its snapshot is taken just before.</summary>
    public static TimeSpan StartAfter(ProbeResult baseline) =>
        TimeSpan.FromSeconds(Math.Ceiling(baseline.BaselineEnd!.Value.TotalSeconds));

    /// <summary>Runs the baseline, unless that was done.</summary>
    /// <returns>It, also if it has failed only because of commands that pass once.</returns>
    /// <exception cref="BadInputException">The project does not work without faults.</exception>
    public ProbeResult Baseline(bool sparesCommands = false) => _baselines.GetOrAdd(sparesCommands, _ => new(() =>
    {
        using var run = new ProgramRun(SetupOf(FaultPlan.Empty, sparesCommands, Open), options);
        if (run.RunUntil(TimeSpan.Zero)) run.SaveAt(StartAfter(run.Probed!) - (2 * ProgramRun.Lead));
        else if (!PassedOnce(run.Probed!).Any()) run.Finish();
        return run.Probed!;
    })).Value;

    /// <summary>Gets the clients that have passed their first attempt, and no later one.</summary>
    public static IEnumerable<NodeId> PassedOnce(ProbeResult baseline) => baseline.Probes
        .Where(static probe => probe is { Kind: ProbeKind.Command, Standing: Standing.Lasting, Passes: 1 })
        .Select(static probe => probe.Host);

    /// <summary>
    /// Runs an experiment, and as many variations as it takes to tell whether the project is to blame.
    /// </summary>
    /// <returns>The report of the run that shows its result, with that result.</returns>
    public SeedReport Try(FaultPlan plan)
    {
        try
        {
            var trial = Judge(plan, sparesCommands: false);
            trial = IsOnlyCommand(trial) ? Blame(trial)
                : trial is { Result.Victims: [], Run.Report.Probed.IsDeceived: true } ? Settle(trial)
                : trial;
            var report = SeedReport.From(trial.Run!.Report, ObjectiveChoice.None);
            return report with { Experiment = trial, Notes = trial.Result.Victims.Count > 0 ? [] : report.Notes };
        }
        catch (BadInputException error)
        {
            // Under this fault, a program has done something that the simulator refuses, or has taken too long.
            var trial = new ExperimentTrial(new(ExperimentOutcome.Undecided), plan).Undecided(error.Message);
            return SeedReport.Refused(settings, error) with { Experiment = trial };
        }
    }

    /// <summary>Runs an experiment again from nothing, as <c>replay</c> does.</summary>
    public CompletedRun Repeat(ExperimentTrial trial) =>
        Runner.Run(SetupOf(trial.Plan, trial.SparesCommands), options with { Snapshots = null });

    private static bool IsOnlyCommand(ExperimentTrial trial) =>
        trial.Result.Victims is [_, ..] victims && victims.All(static one => one.Harm == HarmKind.Command);

    private static Victim[] VictimsOf(RunReport report) => [.. report.Probed!.Victims, .. DataVictims.Of(report)];

    /// <summary>
    /// A test that fails halfway can leave data behind, and then fail because of that forever. So the project is to
    /// blame only if the test fails alike from its first attempt on, or if a restart of the project cures it.
    /// </summary>
    private ExperimentTrial Blame(ExperimentTrial trial)
    {
        var runsOnlyAfter = settings.Probes!.OnlyAfter is not null;
        var careful = runsOnlyAfter ? trial : Judge(trial.Plan, sparesCommands: true);
        if (IsOnlyCommand(careful) && careful.Run!.Report.Probed!.FailsAlike) return careful;
        var cure = new FaultPlan([.. trial.Plan.Faults, ExperimentList.Cure(system.With(settings), trial.Plan)]);
        return !runsOnlyAfter && Run(cure, sparesCommands: false).Report.Verdict == Verdict.Held ? trial
            : trial.Undecided(
            $"{trial.Result.Victims[0]}, perhaps only because of data that an interrupted attempt has left behind");
    }

    /// <summary>
    /// A test has failed, although the project has reported no error to it. That counts if it also fails with a pause
    /// in which late effects can arrive, and if it does not fail of that pause alone.
    /// </summary>
    private ExperimentTrial Settle(ExperimentTrial trial)
    {
        if (trial.Plan.Faults is not [CallFault { Times: null } fault]) return trial;
        fault = fault with { Settle = SettlingTime, End = fault.End + SettlingTime };
        var settled = Judge(new FaultPlan([fault]), sparesCommands: false);
        if (settled.Result.Victims is not [{ Harm: HarmKind.HiddenFailure }]) return trial;
        var twin = Run(new FaultPlan([fault with { Failure = CallFailure.None }]), sparesCommands: false);
        return twin.Report.Probed!.HasCommandFailed ? trial : settled;
    }

    private ExperimentTrial Judge(FaultPlan plan, bool sparesCommands)
    {
        var run = Run(plan, sparesCommands);
        var (report, victims, start) = (run.Report, VictimsOf(run.Report), plan.Faults[0].Start);
        var twin = victims is [] ? [] : Twin(sparesCommands, start, report.VirtualTime);
        Victim[] own = [.. victims.Where(one => !Array.Exists(twin, other => other.Name == one.Name))];
        var isInert = plan.Faults[^1] is CallFault ? report.Faults[^1].IsInert
            : plan.Faults.All(static one => one is ConnectionFault) && report.Faults.All(static one => one.IsInert);
        var outcome = own is [_, ..] ? ExperimentOutcome.Broken
            : isInert ? ExperimentOutcome.NoEffect
            : ExperimentOutcome.Recovered;
        var result = new ExperimentResult(outcome)
        {
            Victims = own,
            RecoverySeconds = outcome == ExperimentOutcome.Recovered ? (int)report.Probed!.Recovery.TotalSeconds : null,
            CallRepeated = report.Probed!.IsRepeated,
            VirtualSeconds = Math.Round((report.VirtualTime - start).TotalSeconds),
            TraceHash = report.TraceHash,
        };
        var trial = new ExperimentTrial(result, plan, sparesCommands) { Run = run, NewCalls = report.Probed.NewCalls };

        // A service that exits with 0 by itself was a job.
        return own is [_, ..] ? trial
            : Array.Find(twin, static one => !one.IsFinishedJob) is { } anyway
                ? trial.Undecided($"{anyway}, also without the fault")
            : report.Promises.FirstOrDefault(static one => one.Result.Verdict == Verdict.Undecided) is { } open
                ? trial.Undecided(open.Result.Detail)
            : trial;
    }

    /// <summary>Gets what fails without a fault in as long a time. A few lengths serve all experiments.</summary>
    private Victim[] Twin(bool sparesCommands, TimeSpan start, TimeSpan end)
    {
        var length = TimeSpan.FromMinutes(2);
        while (start + length < end) length *= 2;
        return _twins.GetOrAdd((sparesCommands, length), _ => new(() =>
            VictimsOf(Runner.Run(SetupOf(FaultPlan.Empty, sparesCommands, start + length), options).Report))).Value;
    }

    private CompletedRun Run(FaultPlan plan, bool sparesCommands)
    {
        if (options.Snapshots is not null) Baseline(sparesCommands);
        return Deadline.Run(Finish, options.Cancellation);

        CompletedRun Finish(CancellationToken stop)
        {
            using var run = new ProgramRun(SetupOf(plan, sparesCommands), options with { Cancellation = stop });
            return run.Finish();
        }
    }

    private RunSetup SetupOf(FaultPlan plan, bool sparesCommands, TimeSpan? duration = null) => RunSetup.Create(
        system,
        settings with
        {
            Probes = settings.Probes! with { SparesCommands = sparesCommands },
            Duration = duration ?? plan.Faults.Max(static fault => fault.End),
        },
        plan);
}
