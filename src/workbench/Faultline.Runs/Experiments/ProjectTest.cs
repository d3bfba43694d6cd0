using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Experiments.Baselines;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Experiments.Reporting;
using Faultline.Workbench.Experiments.Running;
using Faultline.Workbench.Experiments.Sweeping;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Specs;
using Faultline.Workbench.Workloads.Sources.Files;

namespace Faultline.Workbench.Experiments;

/// <summary>What <c>faultline test</c> does: a baseline, a workload, and rounds of experiments.</summary>
[SuppressMessage("Design", "CA1001", Justification = "Its source of cancellation has no timer and no handle.")]
public sealed class ProjectTest
{
    /// <summary>After each operation, so many other experiments have their turn.</summary>
    private const int RecoveryOfTurn = 2, DeploymentsOfTurn = 1;

    /// <summary>The workers of a farm run the baseline for each batch, so they get large ones.</summary>
    private const int TurnsOnFarm = 64;

    /// <summary>About so many runs belong to one operation, and so many if it is swept.</summary>
    private const int RunsOfOperation = 14, RunsOfSweep = 4;

    /// <summary>A large project spends this share of a time limit on data, before the groups take turns.</summary>
    private const double ShareOfData = 0.75;

    private readonly Stopwatch _watch = Stopwatch.StartNew();
    private readonly CancellationTokenSource _stop = new();
    private readonly CancellationToken _byUser;
    private readonly RunSettings _settings;
    private readonly TestOptions _options;
    private readonly CampaignTally _tally;
    private ExperimentBatches? _batches;

    private ProjectTest(RunSettings settings, TestOptions options)
    {
        _settings = settings with { Faults = "none", Profile = null };
        _byUser = options.Cancellation;
        _options = options with { Cancellation = _stop.Token };
        _tally = new CampaignTally($"{settings.System}, test");
    }

    /// <summary>Gets what the experiments have shown so far.</summary>
    public TestReport Report => TestSummary.Of(_settings, Plan, _options, _tally, _batches?.Notes ?? []);

    /// <summary>Gets the experiments; null if the time limit has passed before they were known.</summary>
    internal TestPlan? Plan { get; private set; }

    /// <inheritdoc cref="ExperimentBatches.SaveError"/>
    internal BadInputException? SaveError => _batches?.SaveError;

    /// <summary>Gets the workload as a file for <c>--requests</c>; null if there is none.</summary>
    internal string? RequestsFile =>
        Plan?.Used.Project is { Reach: not null } project && project.Workload.Requests.Steps.Count > 0
        ? HttpFileWriter.WriteForUsers(project.Workload.Requests)
        : null;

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
        var earlier = options.Baseline is { } path ? new BaselineFile(path).Read() : null;
        earlier?.CheckServices(TestSummary.ServicesOf(settings));
        var test = new ProjectTest(settings, options with { Earlier = earlier });
        test.WithinLimit(() => test.Plan = ProgramRun.Guard(test.MakePlan));
        options.Cancellation.ThrowIfCancellationRequested();
        return test;
    }

    /// <summary>
    /// Runs the experiments. Call it once. If it is stopped, the <see cref="Report"/> has what is done.
    /// </summary>
    /// <param name="farm">The farm that performs them; null for this machine.</param>
    /// <exception cref="Jobs.FarmException">The farm cannot be used.</exception>
    public void Run(FarmChoice? farm = null)
    {
        if (Plan is not { } plan) return;
        var batches = _batches = new ExperimentBatches(plan, _options, _tally, farm);
        var turns = farm is null ? _options.Threads : TurnsOnFarm;
        WithinLimit(() =>
        {
            var start = _watch.Elapsed;
            var cheap = plan.FirstRound.FindAll(
                chosen => !plan.IsLarge || !chosen.Experiment.Restarted.Any(plan.Probed.Project.IsCostly));
            batches.Run(cheap);
            Estimate(plan, (_watch.Elapsed - start) / Math.Max(1, cheap.Count));

            var endOfData = ShareOfData * _options.TimeLimit ?? TimeSpan.MaxValue;
            while (plan is { IsLarge: true, HasDataToDo: true } && _watch.Elapsed < endOfData)
                batches.Run(plan.NextOfData(turns));
            batches.Run(plan.FirstRound);
            TakeTurns(plan, batches, turns);
            batches.Run(plan.AddSecondFaults());
            batches.RepeatScripts();
            while (_options.TimeLimit is not null && plan.NextOfSwept(turns) is [_, ..] swept) batches.RunInFull(swept);
        });
    }

    /// <summary>Gets the settings of runs that send the requests of a file as a probe, under any faults.</summary>
    /// <exception cref="BadInputException">The file is invalid, or none of its requests can be a probe.</exception>
    internal static RunSettings WithRequests(RunSettings settings, string[] sources, CancellationToken cancellation)
    {
        var file = string.Join(" or ", sources);
        var options =
            new TestOptions { Checks = TestChecks.Recovery, MoreRequests = sources, Cancellation = cancellation };
        return Prepare(settings, options).Plan!.Probed.Setup.Settings.Probes is { Requests: not null } probes
            ? settings with { Probes = probes }
            : throw new BadInputException(
                $"no request of {file} can be repeated, or the project has clients of its own: leave out --requests");
    }

    /// <summary>Studies each operation, so that all experiments with one fault are known. It runs none.</summary>
    internal IEnumerable<ExperimentResult> List()
    {
        WithinLimit(() =>
        {
            while (Plan?.Waiting.Count > 0) Plan.AddOperations(_options.Threads, maySweep: false);
        });
        _byUser.ThrowIfCancellationRequested();
        return Plan is { Waiting.Count: 0 }
            ? Plan.Chosen.Select(static chosen => chosen.Result with { CoveredBy = chosen.Cover?.Experiment.Name })
            : throw new BadInputException("the list is not complete at the time limit: give a longer --time-limit");
    }

    private static void TakeTurns(TestPlan plan, ExperimentBatches batches, int turns)
    {
        while (plan.HasDataToDo || plan.Chosen.Any(static chosen => chosen.IsDue))
        {
            var share = plan.HasDataToDo ? turns : 2 * turns;
            batches.Run(plan.NextOfData(turns));
            var recovery = Due(plan.LaterRounds, RecoveryOfTurn * share);
            batches.Run([.. recovery, .. Due(plan.Deployments, DeploymentsOfTurn * share)]);
        }

        static IEnumerable<ChosenExperiment> Due(List<ChosenExperiment> all, int count) =>
            all.Where(static chosen => chosen.IsDue).Take(count);
    }

    private TestPlan MakePlan()
    {
        // Mistakes in these must not cost a baseline.
        var given = ReadGiven();
        var oldSettings = WithOldImages();

        var wantsWorkload = _options.Checks != TestChecks.Recovery || !given.IsEmpty;
        var wantsRecovery = _options.Checks.HasFlag(TestChecks.Recovery)
            && (_options.Only.Count == 0 || !_options.Only.All(Catalog.IsScripted));
        var boot = wantsWorkload && wantsRecovery ? new SavedBoot() : null;
        var used = Testbed.Start(_settings, _options, boot);
        if (!wantsWorkload) return new TestPlan(used, used, null, _options);

        _options.Stage?.Invoke("finding requests that work");
        used = used.WithWorkload(given, HalfOfRest(), _options.Cache);
        if (_options.Earlier is { } earlier) used = EarlierWorkload.Restore(earlier, used, given, HalfOfRest());
        var probed = boot is null ? used : used.WithRequestProbes(_options, boot);
        boot?.Forget();
        var old = oldSettings is null ? null : Testbed.Start(oldSettings, _options).WithWorkload(given, HalfOfRest());
        return new TestPlan(used, probed, old, _options);
    }

    /// <summary>
    /// Reads the sources of the project's file, and those of the options. A whole workload needs no others.
    /// </summary>
    private GivenRequests ReadGiven()
    {
        var given = GivenRequests.Read(_options.RequestSources, _options.Headers);
        var spec = _settings.Programs!.With(_settings).Spec;
        if (given.IsComplete || spec.Requests.Count == 0) return given;
        var ofProject = spec.Requests.Select(source =>
            GivenRequests.IsUrl(source) ? source : Path.GetRelativePath(".", Path.Combine(spec.Folder, source)));
        return GivenRequests.Read([.. ofProject, .. _options.RequestSources], _options.Headers);
    }

    /// <summary>Gets a function that rises from 0 to 1 during half of the time that is left now.</summary>
    private Func<double> HalfOfRest()
    {
        var start = _watch.Elapsed;
        var half = (_options.TimeLimit - start) / 2;
        return () => (_watch.Elapsed - start) / half ?? 0;
    }

    /// <summary>Reads the project again with its old images; null if no upgrade is tested.</summary>
    private RunSettings? WithOldImages()
    {
        if (_options.UpgradeFrom.Count == 0) return null;
        if (!_options.Checks.HasFlag(TestChecks.Deployments))
            throw new BadInputException("--upgrade-from belongs to the group deployments: add that to --checks");
        var probes = _settings.Probes! with { UpgradeFrom = _options.UpgradeFrom };
        var system = SystemRegistry.FindPrograms(_settings.System, probes, _settings.ComposeProfiles);
        return _settings with { Programs = system, Probes = system.Scenario.Settings.Probes };
    }

    private void Estimate(TestPlan plan, TimeSpan runOfFirstRound)
    {
        var maySweep = plan.IsLarge && !_options.IsExhaustive;
        var ofData = plan.Waiting.Sum(
            subject => maySweep && WriteSweep.Suits(plan.Used.Project, subject.Step) ? RunsOfSweep : RunsOfOperation);
        var runs = plan.Chosen.Count(static chosen => chosen.IsDue) + ofData;

        // The first round of a small project restarts each service, so it is about twice as slow as the rest.
        var left = runOfFirstRound * runs / (plan.IsLarge ? 1 : 2);
        if (left >= TimeSpan.FromMinutes(1))
            _options.Announce?.Invoke(
                $"estimate: about {Figures.Count((int)Math.Ceiling(left.TotalMinutes), "more minute")} for the "
                    + "whole test");
    }

    /// <summary>Does some work until the user or the time limit stops it.</summary>
    private void WithinLimit(Action work)
    {
        var left = _options.TimeLimit - _watch.Elapsed is { TotalDays: < 40 } time
            ? TimeSpan.FromTicks(Math.Max(0, time.Ticks))
            : Timeout.InfiniteTimeSpan;
        using var timer = _options.Timers.CreateTimer(_ => _stop.Cancel(), null, left, Timeout.InfiniteTimeSpan);
        using var registration = _byUser.Register(_stop.Cancel);
        try
        {
            work();
        }
        catch (OperationCanceledException) when (_stop.IsCancellationRequested)
        {
            // The experiments that were under way do not count.
            _tally.IsStopped = _byUser.IsCancellationRequested;
        }
        finally
        {
            _tally.WallTime = _watch.Elapsed;
        }
    }
}
