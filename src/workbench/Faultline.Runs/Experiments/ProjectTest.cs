using System.Diagnostics;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Experiments.Kinds;
using Faultline.Workbench.Experiments.Reporting;
using Faultline.Workbench.Experiments.Running;
using Faultline.Workbench.Judging.Oracles;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Scripts;
using Faultline.Workbench.Snapshots;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Experiments;

/// <summary>What <c>faultline test</c> does: a baseline, an experiment for each fault, and second faults.</summary>
public sealed class ProjectTest
{
    private readonly Stopwatch _watch;
    private readonly ProjectOutline _project;
    private readonly List<Experiment> _all = [];
    private readonly List<ChosenExperiment> _chosen = [];
    private readonly List<RunNote> _notes = [];

    private ProjectTest(
        ExperimentRunner runner, RunSetup setup, ProjectOutline project, TestOptions options, Stopwatch watch)
    {
        Runner = runner;
        Setup = setup;
        Options = options;
        Tally = new CampaignTally($"{setup.Settings.System}, test");
        _project = project;
        _watch = watch;
    }

    /// <summary>Gets what the experiments have shown so far.</summary>
    public TestReport Report => new()
    {
        System = Setup.Settings.System,
        Seed = Setup.Settings.Seed,
        Findings = FindingGroups.Of(_project, _chosen),
        Experiments = [.. _chosen.Select(static chosen => chosen.Result)],
        AllNotes = [.. BaselineNotes.Of(_project, Setup.Settings, _all), .. _notes, .. Happened],
        DataChecked = BaselineNotes.ChecksData(_project.Baseline, Setup),
        Gap = TestCoverage.GapOf(_project, _chosen),
        Tally = Tally,
    };

    /// <summary>Gets why the run of an experiment could not be saved; null if all were.</summary>
    internal BadInputException? SaveError { get; private set; }

    internal ExperimentRunner Runner { get; }

    internal RunSetup Setup { get; }

    internal TestOptions Options { get; }

    internal CampaignTally Tally { get; }

    private IEnumerable<RunNote> Happened => Tally.Notes.Where(static note => note.Kind == NoteKind.Happened)
        .Concat(Runner.Snapshots?.Obstacle is { } obstacle
            ? [new(NoteKind.Happened, $"each experiment started from nothing, because {obstacle}")]
            : []);

    /// <summary>Reads the file of a project, and gets its images.</summary>
    /// <param name="name">Its file or files, or the name of an installed system.</param>
    /// <param name="probes">What the user wants probed.</param>
    /// <param name="profiles">More profiles of a compose project, joined by commas; null for none.</param>
    /// <returns>Its default settings and its notes.</returns>
    /// <exception cref="BadInputException">The file is invalid, or has no programs.</exception>
    public static Scenario Read(string name, ProbeChoice probes, string? profiles = null) =>
        SystemRegistry.FindPrograms(name, probes, profiles).Scenario;

    /// <summary>Runs the baseline of a project, and lists its experiments.</summary>
    /// <param name="settings">The settings that <see cref="Read"/> has returned, perhaps changed.</param>
    /// <param name="options">The options.</param>
    /// <returns>The test, of which no experiment has run.</returns>
    /// <exception cref="BadInputException">The project does not work without faults.</exception>
    public static ProjectTest Prepare(RunSettings settings, TestOptions options)
    {
        ArgumentNullException.ThrowIfNull(settings);
        ArgumentNullException.ThrowIfNull(options);
        var watch = Stopwatch.StartNew();
        var deadline = new RunDeadline(options.TimeLimit, options.Timers);
        var (setup, runner) = RunBaseline(settings with { Faults = "none", Profile = null }, options, deadline);
        var cluster = setup.Settings.Programs!.With(setup.Settings);
        var baseline = runner.Baseline();
        var engine = new EngineCommands(cluster, setup.Settings);
        var control = runner.Control();
        var project = new ProjectOutline(cluster, baseline, control, ExperimentRunner.StartAfter(baseline), engine);
        var test = new ProjectTest(runner, setup, project, options, watch);
        test.ChooseFirstFaults();
        return test;
    }

    /// <summary>
    /// Runs the experiments. Call it once. If it is stopped, the <see cref="Report"/> has what is done.
    /// </summary>
    /// <param name="farm">The farm that performs them; null for this machine.</param>
    /// <exception cref="Jobs.FarmException">The farm cannot be used.</exception>
    public void Run(FarmChoice? farm = null)
    {
        try
        {
            RunFrom(0, farm);
            var done = _chosen.Count;
            var survived = _chosen.Where(static chosen => chosen.Result.Outcome == ExperimentOutcome.Recovered)
                .Select(static chosen => (chosen.Experiment, chosen.Trial.NewCalls));
            Choose(SecondFaults.List(_project, survived), Options.Only);
            RunFrom(done, farm);
            ConfirmFindings();
        }
        catch (OperationCanceledException) when (Options.Cancellation.IsCancellationRequested)
        {
            Tally.IsStopped = true;
        }
        finally
        {
            Tally.WallTime = _watch.Elapsed;
        }
    }

    /// <summary>Saves the run of an experiment, and lets go of it. A full disk must not cost the verdict.</summary>
    internal ExperimentTrial Save(ExperimentTrial trial)
    {
        var name = trial.Planned.Spec.Name;
        var unsaved = trial with { Run = null };
        if (trial.Run is not { } run || Options.Save is null) return unsaved;
        try
        {
            Options.Save(name, run);
            return unsaved with { Result = trial.Result with { Folder = name } };
        }
        catch (BadInputException error) when (Options.SurvivesSaveErrors)
        {
            SaveError ??= error;
            return unsaved;
        }
    }

    /// <summary>Takes the result of an experiment.</summary>
    internal void Take(int index, ExperimentTrial trial)
    {
        _chosen[index].Trial = trial;
        Options.Progress?.Invoke(_chosen[index].Result, _chosen.Count);
    }

    /// <summary>Runs the baseline, and again without the commands that pass only once.</summary>
    private static (RunSetup, ExperimentRunner) RunBaseline(
        RunSettings settings, TestOptions options, RunDeadline deadline)
    {
        var setup = RunSetup.Create(settings, FaultPlan.Empty);
        var common = new RunOptions
        {
            Snapshots = options.UsesSnapshot ? new SnapshotStore() : null,
            Results = options.Results,
            Notice = options.Notice,
            Cancellation = options.Cancellation,
        };
        var runner = new ExperimentRunner(setup, common) { Deadline = deadline, SaveBaseline = options.SaveBaseline };
        var passedOnce = ExperimentRunner.PassedOnce(runner.Baseline()).Select(setup.Naming.NameOf).ToList();
        if (passedOnce.Count == 0) return (setup, runner);
        var probes = settings.Probes! with { OnlyAfter = [.. settings.Probes.OnlyAfter ?? [], .. passedOnce] };
        return RunBaseline(settings with { Probes = probes }, options, deadline);
    }

    private void ChooseFirstFaults()
    {
        if (_project.Services.Count == 0)
        {
            throw new BadInputException(
                $"{Setup.Settings.System} has no service that keeps running: use `faultline run`");
        }

        // A second fault needs its first one.
        var experiments = Catalog.List(_project);
        string[] patterns = [.. Options.Only.Select(SecondFaults.FirstOf)];
        var unknown = Array.Find(patterns, pattern => !experiments.Exists(experiment => experiment.Matches(pattern)));
        if (unknown is not null)
        {
            var examples = experiments.DistinctBy(static experiment => experiment.Kind.Name);
            throw new BadInputException($"--only cannot be \"{unknown}\": there are experiments such as "
                + string.Join(", ", examples.Select(static experiment => experiment.Name)));
        }

        Choose(experiments, patterns);
    }

    private void Choose(List<Experiment> experiments, IReadOnlyList<string> patterns)
    {
        var schedule = new ExperimentSchedule(_project.Start, RecurringCallCheck.WatchFor(_project.Control));
        _all.AddRange(experiments);
        _chosen.AddRange(experiments.Where(experiment => patterns.Count == 0 || patterns.Any(experiment.Matches))
            .Select(experiment => new ChosenExperiment(experiment, schedule)));
    }

    private void RunFrom(int first, FarmChoice? farm)
    {
        PlannedRun[] experiments = [.. _chosen.Skip(first).Select(static chosen => chosen.Trial.Planned)];
        var time = Options.TimeLimit - _watch.Elapsed;
        if (experiments.Length > 0 && !(time <= TimeSpan.Zero))
            new TestSource(this, first, experiments, time).Run(farm, Options.Cancellation);
        Options.Cancellation.ThrowIfCancellationRequested();
    }

    /// <summary>
    /// Repeats the first experiment of each finding from nothing, so that none rests on a snapshot or a worker.
    /// </summary>
    private void ConfirmFindings()
    {
        var confirmed = new HashSet<string>();
        while (true)
        {
            var names = Report.Findings.Select(static finding => finding.Experiments[0]).Where(confirmed.Add).ToList();
            var due = _chosen.FindAll(chosen => names.Contains(chosen.Experiment.Name));
            if (due.Count == 0) return;
            var repeated = Threads.Select(due, Options.Threads, chosen => Confirm(chosen.Trial), progress: null);
            foreach (var (chosen, trial) in due.Zip(repeated)) chosen.Trial = trial;
        }
    }

    private ExperimentTrial Confirm(ExperimentTrial trial)
    {
        var again = Runner.Repeat(trial.Planned);
        if (again.Result.TraceHash == trial.Result.TraceHash) return trial.Result.Folder is null ? Save(again) : trial;
        var reason = $"{trial.Planned.Spec.Name} ran differently when it was repeated without the snapshot";
        var warning = again.Run?.Warning;
        lock (_notes) _notes.Add(new(NoteKind.Happened, warning is null ? reason : $"{reason}: {warning}"));
        return Save(again.Findings.Count > 0
            ? again
            : ExperimentTrial.Undecided(trial.Planned, reason) with { Run = again.Run });
    }
}
