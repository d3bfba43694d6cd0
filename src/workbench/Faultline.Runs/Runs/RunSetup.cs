using Faultline.Programs;
using Faultline.Simulation.Clients;
using Faultline.Simulation.Disks;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Networks;
using Faultline.Simulation.Worlds;
using Faultline.Workbench.Engines;
using Faultline.Workbench.Files;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Scenarios;

namespace Faultline.Workbench.Runs;

/// <summary>A validated run: its settings, cluster, guarantees and fault plan.</summary>
public sealed class RunSetup
{
    /// <summary>The maximum number of clients.</summary>
    public const int MaxClients = 1_000;

    /// <summary>The minimum rate in operations per second: one operation in eleven days.</summary>
    public const decimal MinRate = 0.000001m;

    /// <summary>The maximum rate in operations per second.</summary>
    public const int MaxRate = 1_000_000;

    /// <summary>The maximum number of operations. The history is kept in memory, with about 200 bytes per operation.</summary>
    public const long MaxOperations = 10_000_000;

    /// <summary>The time without faults at the start of a run.</summary>
    private static readonly TimeSpan Calm = TimeSpan.FromSeconds(2);

    private RunSetup(RunSettings settings, SystemDefinition system, Cluster cluster, FaultPlan? plan, WorkloadScript? script)
    {
        (Settings, System, Cluster) = (settings, system, cluster);
        Engine = RunEngine.Of(system);
        Promises = Guarantees.Of(system, cluster, settings);
        if (Promises.Select(Guarantees.Validate).OfType<string>().FirstOrDefault() is { } unknown) throw new BadInputException(unknown);
        HasClientHosts = Engine.HasClientHosts(cluster);
        Hosts = HasClientHosts ? cluster : cluster with { Clients = [] };

        // After the last fault there must be time to see progress, and to spare.
        var quiet = Promises.Select(static guarantee => guarantee.Bound).DefaultIfEmpty().Max() + TimeSpan.FromSeconds(2);
        HasDrawnPlan = plan is null;
        if (plan is null || settings.Swarm) Kinds = KindsOf(settings, cluster);
        Graph = NetworkGraph.Create(settings.Topology, Hosts, settings.Links, settings.Seed, settings.Latency);
        var times = Engine.Times;
        var start = settings.Profile?.Calm ?? times?.Calm ?? Calm;
        var end = settings.Duration - Longer(quiet, times?.QuietIn(settings) ?? settings.Profile?.Quiet);
        FaultTime = end - start;
        FaultPlan Draw(IReadOnlyList<FaultKind> kinds) => FaultPlan.Draw(
            kinds, settings.Seed, system.HasLocalClients ? Hosts with { Clients = [] } : Hosts, start, end,
            system.Tolerates(cluster), Graph);
        Plan = plan?.Settled(settings.Seed, Hosts, Graph) ?? Engine.Complete(Draw(Kinds), settings, Hosts);
        PlanOfSeed = Plan;
        if (plan is null) Plan = NamedFaults.In(settings).AddTo(Plan, Kinds, FaultTime, kind => Draw([kind]));
        if (Plan.Validate(Hosts, settings.Duration, Graph) is { } objection) throw new BadInputException(objection);
        if (system is not ProgramSystem { Spec.Section: not null }
            && Plan.Faults.Any(
                static one => one is PowerLossFault { NewAddress: true } or CrashFault { NewAddress: true }))
        {
            throw new BadInputException(
                "only a service of a compose file or of a .NET test can get a new address: remove `newAddress`");
        }

        if (system.Flood(1) is null && Plan.Faults.Any(static fault => fault is FloodFault))
        {
            throw new BadInputException(
                $"{system.Name} cannot be flooded: remove {FloodFault.Name}");
        }

        IEnumerable<Fault> unexcused = system.Tolerates(cluster).LyingHashShare is null ? [] : Plan.Faults;
        Unbound = unexcused.SelectMany(static fault => fault.Liars.Concat(fault.Withholders)).ToHashSet();
        Script = script;
        if (script?.Validate(cluster) is { } unasked) throw new BadInputException(unasked);
    }

    /// <summary>The settings.</summary>
    public RunSettings Settings { get; private set; }

    /// <summary>The system.</summary>
    public SystemDefinition System { get; }

    /// <summary>The nodes and clients.</summary>
    public Cluster Cluster { get; }

    /// <summary>The hosts on the network. Clients are missing if operations go directly to the nodes.</summary>
    public Cluster Hosts { get; }

    /// <summary>The guarantees of the system, and those that the settings name besides.</summary>
    public IReadOnlyList<Promise> Promises { get; private set; }

    /// <summary>The fault plan.</summary>
    public FaultPlan Plan { get; private set; }

    /// <summary>
    /// The fault kinds from which the plan was generated; for a swarm, those enabled for this seed. Empty for a plan from a file.
    /// </summary>
    public IReadOnlyList<FaultKind> Kinds { get; } = [];

    /// <summary>Whether the plan was generated from the profile and seed, so that the settings alone repeat the run.</summary>
    public bool HasDrawnPlan { get; }

    /// <summary>The plan without the faults that were added only because the user has named their kinds.</summary>
    internal FaultPlan PlanOfSeed { get; }

    /// <summary>The length of the period in which faults are drawn; negative in a very short run.</summary>
    internal TimeSpan FaultTime { get; }

    /// <summary>For a recorded run, its <see cref="RunReport.MissingFaults"/>; otherwise null.</summary>
    internal string? RecordedMissingFaults { get; set; }

    /// <summary>Whether faults were asked for, even if the plan has none.</summary>
    internal bool AsksForFaults =>
        RecordedMissingFaults is not null || Plan.Faults.Count > 0 || (HasDrawnPlan && Kinds.Count > 0);

    /// <summary>The scripted operations; null if they are generated from the rate and seed.</summary>
    public WorkloadScript? Script { get; }

    /// <summary>The engine that performs the run.</summary>
    internal RunEngine Engine { get; }

    private bool HasClientHosts { get; }

    /// <summary>
    /// The lying nodes, for which and for whose users nothing is guaranteed; empty unless the system tolerates liars by their hash rate.
    /// </summary>
    internal IReadOnlySet<NodeId> Unbound { get; }

    /// <summary>The network; null for a mesh.</summary>
    internal NetworkGraph? Graph { get; }

    /// <summary>Whether nodes are programs, whose state nobody can see or copy.</summary>
    public bool HasPrograms => Engine.IsRecorded;

    /// <summary>The names that the file of a system gives its hosts.</summary>
    public HostNaming Naming => field ??= Engine.NamingIn(Settings);

    /// <summary>The hashes that all miners compute in a second; zero for a system without proof of work.</summary>
    public double HashesPerSecond => ProofOfWork.HashesPerSecond(System, Cluster);

    /// <summary>The host that each user asks.</summary>
    public IReadOnlyList<NodeId> UserHosts => HasClientHosts
        ? Cluster.Clients
        : [.. Enumerable.Range(0, Settings.Clients).Select(user => Cluster.Nodes[user % Cluster.Nodes.Count])];

    /// <summary>Gets the default settings of a system.</summary>
    /// <param name="name">The name of the system.</param>
    /// <returns>The settings.</returns>
    /// <exception cref="BadInputException">The system is unknown.</exception>
    public static RunSettings DefaultsOf(string name) => DefaultsOf(SystemRegistry.Find(name));

    /// <summary>Gets the default settings of a system.</summary>
    /// <param name="system">The system.</param>
    /// <returns>The settings.</returns>
    public static RunSettings DefaultsOf(SystemDefinition system)
    {
        ArgumentNullException.ThrowIfNull(system);
        return RunEngine.Of(system).Defaults;
    }

    /// <summary>Validates a run and generates its fault plan.</summary>
    /// <param name="settings">The settings.</param>
    /// <param name="plan">The fault plan; null to generate it from the profile and seed.</param>
    /// <param name="script">The scripted operations; null to generate them from the rate and seed.</param>
    /// <returns>The run.</returns>
    /// <exception cref="BadInputException">The settings are invalid.</exception>
    public static RunSetup Create(RunSettings settings, FaultPlan? plan = null, WorkloadScript? script = null) =>
        Create(SystemRegistry.Of(settings), settings, plan, script);

    /// <summary>Validates a run of a given system and generates its fault plan.</summary>
    /// <param name="system">The system. It need not be in the <see cref="SystemRegistry"/>.</param>
    /// <param name="settings">The settings.</param>
    /// <param name="plan">The fault plan; null to generate it from the profile and seed.</param>
    /// <param name="script">The scripted operations; null to generate them from the rate and seed.</param>
    /// <returns>The run.</returns>
    /// <exception cref="BadInputException">The settings are invalid.</exception>
    public static RunSetup Create(SystemDefinition system, RunSettings settings, FaultPlan? plan = null, WorkloadScript? script = null)
    {
        OwnOperations.Include(system);
        if (system is ProgramSystem read && settings.Programs != read) settings = settings with { Programs = read };
        if (settings is { ComposeProfiles: null, Programs.Profiles: { } profiles })
            settings = settings with { ComposeProfiles = profiles };
        CheckNodes(system, settings.Nodes);
        if (RunEngine.Of(system).Validate(settings, plan) is { } impossible) throw new BadInputException(impossible);
        if (RunSettingTable.All.Select(setting => setting.Validate(settings)).OfType<string>().FirstOrDefault() is { } objection)
            throw new BadInputException(objection);
        var operations = (long)(settings.Duration.Ticks * settings.Rate / TimeSpan.TicksPerSecond);
        if (operations > MaxOperations)
        {
            throw new BadInputException(
                $"a run of {Duration.Format(settings.Duration)} at {settings.Rate} operations a second has {operations} operations, and "
                + $"{MaxOperations} are possible: give a lower rate or a shorter time");
        }

        try
        {
            // In a network that is not a mesh, spare machines would change the topology.
            var options = new SystemOptions(system.Options, settings.Options);
            var spares = settings.Topology.Shape == TopologyShape.Mesh && system.SparesOption is { } name ? options.Number(name) : 0;
            var cluster = Cluster.Create(settings.Nodes + spares, settings.Clients, options);
            if (spares > 0) cluster = cluster with { Members = [.. cluster.Nodes.Take(settings.Nodes)] };
            CheckFit(system, cluster);
            return new RunSetup(settings, system, cluster, plan, script);
        }
        catch (ArgumentException error)
        {
            throw new BadInputException(error.Message, error);
        }
    }

    /// <summary>Removes spare nodes from the settings unless they are set explicitly, so that the members do not change.</summary>
    /// <param name="settings">The settings.</param>
    /// <returns>The changed settings.</returns>
    /// <exception cref="BadInputException">The system is unknown.</exception>
    public static RunSettings WithFixedMembers(RunSettings settings) =>
        WithFixedMembers(SystemRegistry.Of(settings), settings);

    /// <inheritdoc cref="WithFixedMembers(RunSettings)"/>
    internal static RunSettings WithFixedMembers(SystemDefinition system, RunSettings settings) =>
        system.SparesOption is { } spares && !settings.Options.ContainsKey(spares)
            ? settings.WithOption(spares, "0")
            : settings;

    /// <summary>The same run with its faults as they were seen. They may overlap as no plan may.</summary>
    internal RunSetup AsItHappened(IReadOnlyList<Fault> faults)
    {
        var happened = (RunSetup)MemberwiseClone();
        happened.Plan = Plan with { Faults = faults };
        return happened;
    }

    /// <summary>The same run without the guarantees of its history.</summary>
    internal RunSetup WithoutGuarantees()
    {
        var without = (RunSetup)MemberwiseClone();
        without.Promises = [];
        return without;
    }

    /// <summary>The same run with its faults and its end later, as after a long set-up.</summary>
    internal RunSetup Postponed(TimeSpan delay)
    {
        if (delay == TimeSpan.Zero) return this;
        var later = AsItHappened(Plan.Postponed(delay).Faults);
        later.Settings = Settings with
        {
            Duration = Settings.Duration + delay,
            Busy = BusyPeriods.Of(Settings.Busy)?.Postponed(delay).ToString(),
            QuietFrom = Settings.QuietFrom + delay,
        };
        return later;
    }

    /// <summary>Gets the smallest number of nodes from 3 up with which a system goes on when one is lost.</summary>
    /// <param name="system">The system.</param>
    /// <returns>The number; if no number of nodes is enough, 3 or the nearest number that the system allows.</returns>
    public static int NodesToLoseOne(SystemDefinition system)
    {
        ArgumentNullException.ThrowIfNull(system);
        var least = Math.Clamp(3, system.LeastNodes, system.MostNodes);
        for (var nodes = least; nodes <= Math.Min(least + 2, system.MostNodes); nodes++)
            if (system.Tolerates(Cluster.Create(nodes, 1, new SystemOptions(system.Options))).LostNodes > 0)
                return nodes;
        return least;
    }

    /// <summary>Throws if the system does not run with the given number of nodes.</summary>
    /// <exception cref="BadInputException">It does not.</exception>
    public static void CheckNodes(SystemDefinition system, int nodes)
    {
        if (nodes >= system.LeastNodes && nodes <= system.MostNodes) return;
        throw new BadInputException(system.LeastNodes == system.MostNodes
            ? $"{nodes} nodes are not possible: {system.Name} has {system.LeastNodes}"
            : $"{nodes} nodes are not possible: {system.Name} runs with {system.LeastNodes} to {system.MostNodes}");
    }

    /// <summary>Throws if options do not fit together, which a system checks when it uses them.</summary>
    /// <exception cref="ArgumentException">They do not; the message is for the user.</exception>
    public static void CheckFit(SystemDefinition system, Cluster cluster) => RunEngine.Of(system).CheckFit(cluster);

    private IReadOnlyList<FaultKind> KindsOf(RunSettings settings, Cluster cluster)
    {
        if (settings.Profile?.Validate() is { } objection) throw new BadInputException($"profile {settings.Faults}: {objection}");
        var kinds = Engine.KindsOf(settings, cluster);
        var faults = kinds.Sum(kind => settings.Duration / (kind.MeanPause + ((kind.Shortest + kind.Longest) / 2)));
        if (faults > InputLimits.DrawnFaults)
        {
            throw new BadInputException(
                $"the faults {settings.Faults} would come more than {Figures.Count(InputLimits.DrawnFaults)} times in "
                + $"{Duration.Format(settings.Duration)}: give longer pauses, fewer kinds or a shorter time");
        }

        return settings.Swarm ? Simulation.Faults.Swarm.Of(kinds, settings.Seed) : kinds;
    }

    private static TimeSpan Longer(TimeSpan time, TimeSpan? other) => other > time ? other.Value : time;

    /// <summary>The world at its start.</summary>
    /// <param name="options">The options of the run.</param>
    /// <returns>The world and its load.</returns>
    /// <exception cref="BadInputException">Its nodes are programs, whose state nobody can enter.</exception>
    public (World World, ClientLoad Load) Build(RunOptions options)
    {
        Settings.RequireNodes();

        // Systems keep what the nodes of one run have in common by the cluster, and several runs of this setup can be under way.
        var cluster = Cluster with { };
        var world = new World(
            new WorldOptions
            {
                Seed = Settings.Seed,
                Cluster = Hosts,
                CreateNode = id => id.IsClient ? System.CreateClient(cluster, id)! : System.CreateNode(cluster, id),
                Format = id => System.Format(cluster, id),
                Codec = System.Codec,
                SignsMessages = System.SignsMessages,
                Seal = (liar, altered) => System.Seal(cluster, liar, altered),
                Plan = Plan,
                Latency = Settings.Latency,
                Topology = Settings.Topology,
                Links = Settings.Links,
                Bandwidth = Settings.Bandwidth,
                Queue = Settings.Queue,
                Convergence = Settings.Convergence,
                FrameChecksum = Settings.FrameChecksum,
                DiskLatency = new DiskLatency { Sync = Settings.Disk },
                DiskModel = Settings.DiskModel,
                Service = Settings.Service,
                Inbox = Settings.Inbox ?? int.MaxValue,
                Flood = number => System.Flood(number)!,
                CarryBytes = options.CarryBytes,
            },
            options.KeepFingerprints,
            options.Expected);
        var load = Script is { } script
            ? new ClientLoad(world, script, UserHosts)
            : new ClientLoad(
                world, System.CreateWorkload(cluster), UserHosts, Settings.Seed, Settings.Rate, Settings.Duration, Settings.Bursts);
        if (Settings.FailFast && Promises.Any(static guarantee => guarantee.Name == Promise.Linearizable.Name))
            FirstViolation.Watch(world, load);
        return (world, load);
    }
}
