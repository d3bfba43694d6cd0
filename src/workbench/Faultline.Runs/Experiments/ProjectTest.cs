using System.Diagnostics;
using Faultline.Checking.Verdicts;
using Faultline.Programs.Probing;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Snapshots;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Experiments;

/// <summary>What <c>faultline test</c> does: a baseline, an experiment for each fault, and second faults.</summary>
public sealed class ProjectTest
{
    private readonly Stopwatch _watch;
    private readonly BoundCluster _cluster;
    private readonly ProbeResult _baseline;
    private readonly CallExperiments _calls;
    private readonly List<Experiment> _all;
    private readonly List<(Experiment Experiment, ExperimentTrial Trial)> _chosen = [];
    private readonly List<RunNote> _notes = [];

    private ProjectTest(ExperimentRunner runner, RunSetup setup, TestOptions options, Stopwatch watch)
    {
        (Runner, Setup, Options, _watch, _baseline) = (runner, setup, options, watch, runner.Baseline());
        var (name, start) = (setup.Settings.System, ExperimentRunner.StartAfter(_baseline));
        (_cluster, Tally) = (setup.Settings.Programs!.With(setup.Settings), new CampaignTally($"{name}, test"));
        _calls = new CallExperiments(_cluster, _baseline, start);
        _all = WithOwnNames(
            new ExperimentList(_cluster, _baseline, start, new EngineCommands(_cluster, name)).With(_calls));
        if (_all.Count == 0)
            throw new BadInputException($"{name} has no service that keeps running: use `faultline run`");

        // A second fault needs its first one.
        string[] wanted = [.. options.Only.Select(static pattern => pattern.Split(CallExperiments.Then)[0])];
        if (Array.Find(wanted, pattern => !_all.Exists(one => one.Matches(pattern))) is { } unknown)
        {
            throw new BadInputException($"--only cannot be \"{unknown}\": there are experiments such as "
                + string.Join(", ", _all.DistinctBy(static one => one.Kind).Select(static one => one.Name)));
        }

        Choose(_all, wanted);
    }

    /// <summary>Gets what the experiments have shown so far.</summary>
    public TestReport Report => new()
    {
        System = Setup.Settings.System,
        Seed = Setup.Settings.Seed,
        Findings =
            FindingGroups.Of(_cluster, _baseline.Links, _chosen.Select(static one => (one.Experiment, ResultOf(one)))),
        Experiments = [.. _chosen.Select(ResultOf)],
        AllNotes = [.. BaselineNotes.Of(_cluster, _baseline, Setup.Settings, _all), .. _notes, .. Happened],
        DataChecked = BaselineNotes.ChecksData(_baseline, Setup),
        IsBlind = BaselineNotes.IsBlind(_baseline),
        Tally = Tally,
    };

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
        var deadline = new RunDeadline(options.TimeLimit, options.Timers);
        for (var watch = Stopwatch.StartNew(); ;)
        {
            var setup = RunSetup.Create(settings with { Faults = "none", Profile = null }, FaultPlan.Empty);
            var common = new RunOptions
            {
                Snapshots = options.UsesSnapshot ? new SnapshotStore() : null,
                Results = options.Results,
                Notice = options.Notice,
                Cancellation = options.Cancellation,
            };
            ExperimentRunner runner = new((ProgramSystem)setup.System, setup.Settings, common) { Deadline = deadline };
            var (probes, once) = (settings.Probes!, ExperimentRunner.PassedOnce(runner.Baseline()).ToList());
            if (once.Count == 0) return new ProjectTest(runner, setup, options, watch);
            string[] names = [.. probes.OnlyAfter ?? [], .. once.Select(setup.Naming.NameOf)];
            settings = settings with { Probes = probes with { OnlyAfter = names } };
        }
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
            var (first, second) = (_chosen.Count, WithOwnNames(_calls.After(_chosen
                .Where(static one => one.Trial.Result.Outcome == ExperimentOutcome.Recovered)
                .Select(static one => (one.Experiment, one.Trial.NewCalls)))));
            _all.AddRange(second);
            Choose(second, Options.Only);
            RunFrom(first, farm);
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

    /// <summary>Saves the run of an experiment, and lets go of it.</summary>
    internal ExperimentTrial Save(int place, ExperimentTrial trial)
    {
        var name = _chosen[place].Experiment.Name;
        if (trial.Run is not { } run || Options.Save is null) return trial with { Run = null };
        Options.Save(name, run);
        return trial with { Run = null, Result = trial.Result with { Folder = name } };
    }

    /// <summary>Takes the result of an experiment, without the victims that the file accepts.</summary>
    internal void Take(int place, ExperimentTrial trial)
    {
        var (experiment, result) = (_chosen[place].Experiment, trial.Result);
        bool IsKnown(Victim victim) => _cluster.Spec.Accepted
            .Concat(_cluster.Naming.Find(victim.Name) is { IsClient: false } node ? _cluster.SpecOf(node).Accepted : [])
            .Any(pattern => experiment.Matches(pattern.Text));
        result = result.Victims.Count > 0 && result.Victims.All(IsKnown)
            ? result with { Outcome = ExperimentOutcome.Accepted }
            : result with { Victims = [.. result.Victims.Where(victim => !IsKnown(victim))] };
        _chosen[place] = (experiment, trial with { Result = result });
        Options.Progress?.Invoke(ResultOf(_chosen[place]), _chosen.Count);
    }

    private static ExperimentResult ResultOf((Experiment Experiment, ExperimentTrial Trial) one) =>
        one.Trial.Result with { Name = one.Experiment.Name, Fault = one.Experiment.Words, Cell = one.Experiment.Cell };

    /// <summary>Two calls can differ only in letters that a name leaves out.</summary>
    private static List<Experiment> WithOwnNames(IEnumerable<Experiment> experiments)
    {
        var counts = new Dictionary<string, int>();
        return
        [
            .. experiments.Select(one =>
                (counts[one.Name] = counts.GetValueOrDefault(one.Name) + 1) is > 1 and var number
                    ? one with { Name = $"{one.Name}.{number}" }
                    : one),
        ];
    }

    private void Choose(IEnumerable<Experiment> experiments, IReadOnlyList<string> patterns) => _chosen.AddRange(
        experiments.Where(one => patterns.Count == 0 || patterns.Any(one.Matches))
            .Select(static one => (one, new ExperimentTrial(new(ExperimentOutcome.NotRun), one.Plan))));

    private void RunFrom(int first, FarmChoice? farm)
    {
        Experiment[] experiments = [.. _chosen.Skip(first).Select(static one => one.Experiment)];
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
        while (Report.Findings.Select(static one => one.Experiments[0]).Where(confirmed.Add).ToList() is [_, ..] names)
        {
            var places = names.ConvertAll(name => _chosen.FindIndex(one => one.Experiment.Name == name));
            foreach (var (place, trial) in places.Zip(Threads.Select(places, Options.Threads, Confirm, progress: null)))
                _chosen[place] = (_chosen[place].Experiment, trial);
        }
    }

    private ExperimentTrial Confirm(int place)
    {
        var (experiment, trial) = _chosen[place];
        var run = Runner.Repeat(trial);
        if (run.Report.TraceHash == trial.Result.TraceHash)
            return trial.Result.Folder is null ? Save(place, trial with { Run = run }) : trial;
        var reason = $"{experiment.Name} ran differently when it was repeated without the snapshot";
        lock (_notes) _notes.Add(new(NoteKind.Happened, run.Warning is { } warning ? $"{reason}: {warning}" : reason));
        trial = Save(place, trial with { Run = run, Result = trial.Result with { TraceHash = run.Report.TraceHash } });
        return run.Report.Verdict == Verdict.Broken ? trial : trial.Undecided(reason);
    }
}
