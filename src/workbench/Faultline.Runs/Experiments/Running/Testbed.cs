using Faultline.Programs.Probing;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Experiments.Caching;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Experiments.Predicting;
using Faultline.Workbench.Judging.Recovery;
using Faultline.Workbench.Masking;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Snapshots;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sources.Files;
using Faultline.Workbench.Workloads.Sources.Recording;

namespace Faultline.Workbench.Experiments.Running;

/// <summary>A project with one choice of probes and images, whose baseline has passed.</summary>
/// <param name="Setup">The project and its settings.</param>
/// <param name="Runner">Runs its experiments.</param>
/// <param name="Project">What it does without faults.</param>
internal sealed record Testbed(RunSetup Setup, ExperimentRunner Runner, ProjectOutline Project)
{
    public ExperimentSchedule Schedule { get; } = new(Project.Start, RecurringCallCheck.WatchFor(Project.Control));

    /// <summary>Gets the real time since its programs began to start, which may be in a shared boot.</summary>
    public required RealPeriod Lifetime { get; init; }

    /// <summary>Gets the passes of its commands, also of those that pass only once.</summary>
    private IReadOnlyList<CommandPass> Passes { get; init; } = Project.Baseline.Passes;

    /// <summary>Runs the baseline, and again without the commands that pass only once.</summary>
    /// <exception cref="BadInputException">The project does not work without faults.</exception>
    public static Testbed Start(RunSettings settings, TestOptions options, SavedBoot? boot = null)
    {
        var setup = RunSetup.Create(settings, FaultPlan.Empty);
        var common = new RunOptions
        {
            Snapshots = options.UsesSnapshot ? new SnapshotStore() : null,
            Results = options.Results,
            Notice = options.Notice,
            Cancellation = options.Cancellation,
        };
        var runner = new ExperimentRunner(setup, common) { SaveBaseline = options.SaveBaseline, Boot = boot };
        var lifetime = new RealPeriod();
        var baseline = runner.Baseline();
        if (ExperimentRunner.PassedOnce(baseline).Select(setup.Naming.NameOf).ToList() is [_, ..] passedOnce)
        {
            var probes = settings.Probes! with { OnlyAfter = [.. settings.Probes.OnlyAfter ?? [], .. passedOnce] };
            return Start(settings with { Probes = probes }, options) with { Passes = baseline.Passes };
        }

        var cluster = setup.Settings.Programs!.With(setup.Settings);
        var engine = new EngineCommands(cluster, setup.Settings);
        var project = new ProjectOutline(
            cluster, baseline, runner.Control(), ExperimentRunner.StartAfter(baseline), engine);
        return project.Services.Count > 0
            ? new Testbed(setup, runner, project) { Lifetime = lifetime }
            : throw new BadInputException($"{settings.System} has no service that keeps running: use `faultline run`");
    }

    /// <summary>Gets a schedule that waits only for the background calls of the disturbed service or caller.</summary>
    public ExperimentSchedule BriefScheduleOf(Experiment experiment)
    {
        var services = experiment.Targets.TakeLast(1).Union(experiment.Restarted).ToList();
        return Schedule with { Brief = true, Watch = RecurringCallCheck.WatchFor(Project.Control, IsDisturbed) };

        bool IsDisturbed(CallHistory call) => Project.Control.Probed.IsInBackground(call)
            && (services is [] || services.Contains(call.Caller) || services.Contains(call.Callee));
    }

    /// <summary>Makes the workload, and rehearses it.</summary>
    /// <param name="given">What the user has given.</param>
    /// <param name="spent">Gets the share of the time for generating that has passed.</param>
    /// <param name="cache">Has the workloads of earlier tests, and takes this one; null for none.</param>
    public Testbed WithWorkload(GivenRequests given, Func<double> spent, WorkloadCache? cache = null)
    {
        var key = cache is null ? null : WorkloadKey.Of(Setup, Project, given);
        if (key is not null && cache!.Find(key) is { } cached)
        {
            // The secrets of a test must be masked all the same.
            RequestSource.Try("the test", () => ReadTest(), gaps: []);
            return With(cached.Text, Reach.Of(Project.Cluster, cached.Reach));
        }

        var branches = Runner.Controls.BranchesAt(Project.Start);
        var ports = new ProjectPorts(Project.Baseline, Project.Usage.Needs, Project.Links);
        var (requests, reach) = WorkloadGenerator.Run(branches, ports, given, ReadTest, spent);
        var text = HttpFileWriter.Write(requests);
        if (key is not null && !reach.IsHurried) cache!.Add(key, new CachedWorkload(text, reach.Save(requests)));
        return With(text, reach);

        Testbed With(string steps, Reach reached)
        {
            var workload = Runner.Controls.RehearsalOf(steps, Project.Start);
            var forecast = new Forecast(workload, reached);
            return this with { Project = Project with { Workload = workload, Reach = reached, Forecast = forecast } };
        }

        RecordedTest? ReadTest()
        {
            var test = RecordedTest.Of(Project.Cluster, Passes);
            new RequestSecrets(Mask.Values, RequestOrigin.Project, file: null).Add(test?.Requests.Steps ?? []);
            return test;
        }
    }

    /// <summary>
    /// Gets the same project with some requests of its workload among its probes, if those reach more.
    /// </summary>
    public Testbed WithRequestProbes(TestOptions options, SavedBoot boot)
    {
        if (ProbeSelection.Choose(Project) is not { } requests) return this;
        try
        {
            var probes = Setup.Settings.Probes! with { Requests = HttpFileWriter.Write(requests) };
            var probed = Start(Setup.Settings with { Probes = probes }, options with { SaveBaseline = null }, boot);
            if (probed.Project.Control.Probed.Probes.All(static probe => probe.Standing == Standing.Steady))
                return probed with { Lifetime = Lifetime };
        }
        catch (BadInputException)
        {
            // The other probes have passed, so the test goes on with those.
        }

        Project.Reach!.Gaps.Add(
            "whether the requests of the workload work again after each fault: they fail when they are repeated");
        return this;
    }
}
