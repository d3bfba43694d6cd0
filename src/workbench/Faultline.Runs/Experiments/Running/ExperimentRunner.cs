using Faultline.Programs.Probing;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Judging.Recovery;
using Faultline.Workbench.Objectives;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Snapshots;

namespace Faultline.Workbench.Experiments.Running;

/// <summary>Runs the baseline of a project, and its experiments from the snapshot after that.</summary>
/// <remarks>Several threads can use it. No result depends on which experiments have run before.</remarks>
internal sealed class ExperimentRunner
{
    /// <summary>A longer run can show the need for another one, as when TCP begins to retransmit in it.</summary>
    /// <remarks>TCP gives up after 15 minutes, a recovery may take six more, and each run adds only six.</remarks>
    private const int MaxReruns = 4;

    /// <summary>The duration of a run that is only wanted up to its snapshot.</summary>
    private static readonly TimeSpan Open = ProbedCluster.Limit / 2;

    private readonly ProgramSystem _system;
    private readonly RunSettings _settings;
    private readonly RunOptions _options;
    private readonly Lazy<ProbeResult> _baseline;

    /// <param name="setup">The project and its settings, with probes.</param>
    /// <param name="options">The options of all runs. Without snapshots, each starts from nothing.</param>
    public ExperimentRunner(RunSetup setup, RunOptions options)
    {
        _system = (ProgramSystem)setup.System;
        _settings = setup.Settings;
        Controls = new ControlRuns(_system, _settings, options);
        _options = options with { Controls = Controls };
        _baseline = new Lazy<ProbeResult>(RunBaseline);
    }

    public ControlRuns Controls { get; }

    /// <inheritdoc cref="TestOptions.SaveBaseline"/>
    public Func<CompletedRun, string>? SaveBaseline { get; init; }

    /// <summary>Gets the start that its baseline shares with another; null for none.</summary>
    public SavedBoot? Boot { get; init; }

    public RunOptions Options => _options;

    public SnapshotStore? Snapshots => _options.Snapshots;

    /// <summary>Gets the time at which faults begin after a baseline. Its snapshot is taken just before.</summary>
    public static TimeSpan StartAfter(ProbeResult baseline) =>
        TimeSpan.FromSeconds(Math.Ceiling(baseline.BaselineEnd!.Value.TotalSeconds));

    /// <summary>Gets the clients that have passed their first attempt, and no later one.</summary>
    public static IEnumerable<NodeId> PassedOnce(ProbeResult baseline) => baseline.Probes
        .Where(static probe => probe is { Kind: ProbeKind.Command, Standing: Standing.Failing, Passes: 1 })
        .Select(static probe => probe.Host);

    /// <summary>Runs the baseline, unless that was done.</summary>
    /// <returns>It, also if it has failed only because of commands that pass once.</returns>
    /// <exception cref="BadInputException">The project does not work without faults.</exception>
    public ProbeResult Baseline() => _baseline.Value;

    /// <summary>Runs the shortest control run, unless that was done.</summary>
    public RunEvidence Control() => Controls.WithoutFault(StartAfter(Baseline()), TimeSpan.Zero);

    /// <summary>Runs an experiment, and a longer one if its verdict asks for that.</summary>
    /// <returns>The report of the last run, with the result of the experiment.</returns>
    public SeedReport Try(PlannedRun planned)
    {
        try
        {
            Baseline();
            var trial = RunUntilDecided(planned);
            var hasNotes = trial.Result.Victims.Count == 0 && planned.Spec.Script is null;
            var report = SeedReport.From(trial.Run!.Report, ObjectiveChoice.None);
            return report with { Experiment = trial, Notes = hasNotes ? report.Notes : [] };
        }
        catch (BadInputException error)
        {
            // Under this fault, a program has done something that the simulator refuses.
            return WithoutVerdict(planned, error.Message);
        }
    }

    /// <summary>Runs an experiment again: from a snapshot, or from nothing as <c>replay</c> does.</summary>
    public ExperimentTrial Repeat(PlannedRun planned, bool isFromNothing) =>
        ExperimentTrial.Of(planned, Run(planned, isFromNothing ? _options with { Snapshots = null } : _options));

    public RunSetup SetupOf(PlannedRun planned)
    {
        var settings = _settings with
        {
            Experiment = planned.Spec,
            Duration = planned.Plan.Faults.Select(static fault => fault.End).Append(planned.Spec.Schedule.Start).Max(),
        };
        return RunSetup.Create(_system, settings, planned.Plan);
    }

    private ProbeResult RunBaseline()
    {
        var setup = RunSetup.Create(_system, _settings with { Duration = Open }, FaultPlan.Empty);
        using var run = Boot?.Open(setup, _options) ?? new ProgramRun(setup, _options);
        var hasPassed = run.RunUntil(TimeSpan.Zero);
        if (hasPassed) run.SaveAt(StartAfter(run.Probed!) - (2 * ProgramRun.Lead));
        if (hasPassed || PassedOnce(run.Probed!).Any()) return run.Probed!;

        // Once the project is fixed, a replay of this run must not go on for hours.
        var failed = run.FinishAsFailedBaseline(out var reason);
        var settings = failed.Report.Settings with { Duration = _settings.Duration };
        var hint = SaveBaseline?.Invoke(failed with { Report = failed.Report with { Settings = settings } });
        throw new BadInputException(reason + hint);
    }

    private ExperimentTrial RunUntilDecided(PlannedRun planned)
    {
        for (var reruns = 0; ; reruns++)
        {
            var run = Run(planned, _options);
            if (reruns == MaxReruns || run.Report.Judgement?.Rerun is not var (plan, watch))
                return ExperimentTrial.Of(planned, run);
            var schedule = planned.Spec.Schedule with { Watch = watch };
            planned = new PlannedRun(planned.Spec with { Schedule = schedule }, plan);
        }
    }

    private CompletedRun Run(PlannedRun planned, RunOptions options)
    {
        var setup = SetupOf(planned);
        if (planned.Spec.Script is not null) return ProgramRun.Guard(() => ScriptRunner.Run(setup, options));
        using var run = new ProgramRun(setup, options);
        return run.Finish();
    }

    /// <summary>Such an experiment is undecided. It is no refusal, which could end the whole test.</summary>
    private SeedReport WithoutVerdict(PlannedRun planned, string reason) => SeedReport.Refused(_settings, reason) with
    {
        Refusal = null,
        Experiment = ExperimentTrial.Undecided(planned, reason),
    };
}
