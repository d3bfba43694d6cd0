using System.Diagnostics;
using Faultline.Simulation.Clients;
using Faultline.Simulation.Disks;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Searches;
using Faultline.Simulation.Worlds;
using Faultline.Workbench.Checks;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Shrinking;
using Faultline.Workbench.Stepping;
using Faultline.Workbench.Traces;

namespace Faultline.Workbench.Engines;

/// <summary>Runs a system whose nodes are objects in a simulated world, under a generated load.</summary>
internal class NodeEngine(SystemDefinition system) : RunEngine
{
    private const int Slices = 400;

    public override HostFeatures Features => HostFeatures.OfNodes;

    public override RunSettings Defaults => new()
    {
        System = system.Name,
        Nodes = system.DefaultNodes,
        Rate = system.DefaultRate,
        Duration = system.DefaultDuration,
    };

    public override string Build => BuildIdentity.With(system.GetType().Assembly);

    public override bool IsRecorded => false;

    public override long MaxTrialEvents => FaultTrials.MaxEvents;

    public override ShrinkRules Shrinking => new NodeShrinkRules();

    /// <summary>Nodes that are objects use no file system. Those that are recorded are programs.</summary>
    public override string? Validate(RunSettings settings, FaultPlan? plan) =>
        plan?.Faults.FirstOrDefault(static fault => fault is CallFault or ActionFault) is { } other
            ? Refusal(other.Kind)
        : IsRecorded ? null
        : settings.DiskModel != DiskModel.Ext4
            ? $"{system.Name} uses its disk without a file system, so --disk-model has no meaning: leave it out"
        : settings.Date is not null ? $"--date is for Linux programs, and {system.Name} has none: leave it out"
        : plan?.Faults.Select(ProgramFaults.RefusalOf).OfType<string>().FirstOrDefault();

    public override void CheckFit(Cluster cluster)
    {
        system.CreateNode(cluster, cluster.Nodes[0]);
        system.CreateWorkload(cluster);
    }

    public override bool HasClientHosts(Cluster cluster) =>
        system.CreateClient(cluster, cluster.Clients[0]) is not null;

    public override IReadOnlyList<FaultKind> KindsOf(RunSettings settings, Cluster cluster)
    {
        var kinds = settings.Profile?.Rated() ??
        [
            .. FaultKinds.OfProfile(settings.Faults, system.Tolerates(cluster))
                .Select(kind => kind.Slower(system.FaultTimeScale)),
        ];
        return kinds.FirstOrDefault(kind => !kind.CanStrike(Features)) is { } impossible
            ? throw new BadInputException(Refusal(impossible.Name))
            : kinds;
    }

    public override TimeSpan SearchDuration(RunSettings asked, TimeSpan wanted) =>
        FaultVariation.Shorter(wanted, asked.Duration);

    public override CompletedRun Run(RunSetup setup, RunOptions options) => Run(setup, options, (world, load) =>
        Simulate(setup, Following(world, load, options), world));

    public override FaultCause? FindCause(CompletedRun run, RunOptions options) =>
        ReadCauseSearch.Find(run, options.Cancellation);

    /// <summary>Runs a world to its end, or to an earlier time.</summary>
    public virtual void Simulate(RunSetup setup, RunOptions options, World world, TimeSpan? until = null) =>
        RunInSlices(setup, options, world, until, world.RunUntil);

    /// <summary>Builds a world, lets it run, and checks the guarantees.</summary>
    protected static CompletedRun Run(RunSetup setup, RunOptions options, Action<World, ClientLoad> simulate)
    {
        var watch = Stopwatch.StartNew();
        var (world, load) = setup.Build(options);
        var observer = new RunWatch(setup);
        world.Observe(observer);
        if (options.Observer is { } own) world.Observe(own);
        simulate(world, load);
        var finished = new FinishedRun
        {
            Setup = setup,
            End = Runner.EndOf(world),
            History = load.History,
            Wanted = load.Wanted,
            Watch = observer,
            Effects = world.Effects,
            Network = Runner.Report(world.NetworkCounters),
            Duration = world.Now,
            Clock = watch,
        };
        var terms = new CheckTerms(options.CheckLimits, options.Cancellation);
        var report = finished.Report(stage => Tell(options, stage, setup, world), terms) with
        {
            StoppedAt = world.IsStopped ? world.Now : null,
            TraceHash = Runner.WordsOf(world.Trace.Hash),
            Events = world.Trace.Events,
            DiskBytesWritten = world.DiskBytesWritten,
        };
        return new CompletedRun(setup, report, world.Trace.Fingerprints.ToArray(), DivergenceOf(world));
    }

    /// <summary>Advances a world a little at a time, so that it can be watched and cancelled.</summary>
    protected static void RunInSlices(
        RunSetup setup, RunOptions options, World world, TimeSpan? until, Action<TimeSpan> runUntil)
    {
        var end = until ?? setup.Settings.Duration;
        for (var slice = 1; slice <= Slices && world.Finding is null && !world.IsStopped; slice++)
        {
            options.Cancellation.ThrowIfCancellationRequested();
            runUntil(new TimeSpan((long)((Int128)end.Ticks * slice / Slices)));
            Tell(options, "running", setup, world);
        }
    }

    /// <summary>Leaves a moment, and shows the history, whenever there is progress.</summary>
    private static RunOptions Following(World world, ClientLoad load, RunOptions options)
    {
        var run = options.Moments is null ? null : new WorldScene(world, load);
        return options with
        {
            Progress = progress =>
            {
                options.Moments?.Keep(run!);
                options.HistorySoFar?.Invoke(load.History);
                options.Progress?.Invoke(progress);
            },
        };
    }

    private string Refusal(string kind) => $"the fault {kind} is for clusters of Linux programs, and {system.Name} is "
        + $"none: {(kind == CallFault.Name ? "use loss" : "leave it out")}";

    private static void Tell(RunOptions options, string stage, RunSetup setup, World world) =>
        options.Progress?.Invoke(new RunProgress(stage, world.Now, setup.Settings.Duration, world.Trace.Events));

    private static Divergence? DivergenceOf(World world) =>
        world.Divergence is { } what ? new Divergence(world.Trace.DivergedAt, world.DivergedAt, what) : null;
}
