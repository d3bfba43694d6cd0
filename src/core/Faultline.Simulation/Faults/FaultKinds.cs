namespace Faultline.Simulation.Faults;

/// <summary>A kind of fault that can be generated.</summary>
public sealed record FaultKind
{
    internal FaultKind(string name, string group, string summary, Func<FaultDraw, Fault?> draw) =>
        (Name, Group, Summary, Draw) = (name, group, summary, draw);

    /// <summary>The name, such as <c>partition</c>.</summary>
    public string Name { get; }

    /// <summary>The group, such as <c>network</c>.</summary>
    public string Group { get; }

    /// <summary>A short description.</summary>
    public string Summary { get; }

    /// <summary>The mean pause between two faults of this kind. Default: 40 s.</summary>
    public TimeSpan MeanPause { get; init; } = TimeSpan.FromSeconds(40);

    /// <summary>The minimum duration of a fault. Default: 0.2 s.</summary>
    public TimeSpan Shortest { get; init; } = TimeSpan.FromMilliseconds(200);

    /// <summary>The maximum duration of a fault. Default: 8 s.</summary>
    public TimeSpan Longest { get; init; } = TimeSpan.FromSeconds(8);

    /// <summary>Whether the profile <c>all</c> includes this kind for a system with the given tolerance. Default: always.</summary>
    public Func<FaultTolerance, bool> InAll { get; init; } = static _ => true;

    /// <summary>Whether the fault damages durable data. Default: false.</summary>
    public bool DamagesDisks { get; init; }

    /// <summary>What the fault needs of a host. Default: nothing, so it strikes every kind of host.</summary>
    public HostFeatures Needs { get; init; }

    /// <summary>Makes one that takes a node away; null for kinds that do not.</summary>
    internal Func<FaultDraw, NodeId, Fault>? TakeAway { get; init; }

    /// <summary>Makes one that keeps a node away from the start of the run; null for kinds that do not.</summary>
    internal Func<FaultDraw, NodeId, Fault>? KeepAway { get; init; }

    /// <summary>Draws one of this kind; null if the run has nothing that it could strike.</summary>
    internal Func<FaultDraw, Fault?> Draw { get; init; }

    /// <summary>Gets whether the fault can strike a kind of host.</summary>
    /// <param name="features">The features of the host, such as <see cref="HostFeatures.OfServices"/>.</param>
    /// <returns>True if the host has all that the fault needs.</returns>
    public bool CanStrike(HostFeatures features) => features.HasFlag(Needs);

    /// <summary>Scales the pauses and durations of the kind.</summary>
    /// <param name="times">The factor, 1 or more.</param>
    /// <returns>The scaled kind.</returns>
    public FaultKind Slower(int times) => times == 1 ? this : this with
    {
        MeanPause = times * MeanPause,
        Shortest = times * Shortest,
        Longest = times * Longest,
    };

    /// <summary>The same kind at another rate.</summary>
    internal FaultKind At(FaultRate rate) => this with
    {
        MeanPause = rate.Pause ?? MeanPause,
        Shortest = rate.Shortest ?? Shortest,
        Longest = rate.Longest ?? Longest,
    };
}

/// <summary>All kinds of faults.</summary>
public static class FaultKinds
{
    /// <summary>The group of the kinds with which single nodes lie.</summary>
    internal const string Lies = "byzantine";

    /// <summary>The kinds, in display order.</summary>
    public static IReadOnlyList<FaultKind> All { get; } =
    [
        new(LossFault.Name, "network", "message loss", LossFault.Draw),
        new(DuplicationFault.Name, "network", "duplicated messages", DuplicationFault.Draw),
        new(ReorderingFault.Name, "network", "messages arrive out of order", ReorderingFault.Draw),
        new(SlowLinksFault.Name, "network", "higher latency", SlowLinksFault.Draw),
        new(PrioritiesFault.Name, "ordering", "messages of some types are always late", PrioritiesFault.Draw)
        {
            Needs = HostFeatures.Messages,
            InAll = static _ => false,
        },
        new(PartitionFault.Name, "network", "network partition: complete, one-way, or with one node that still reaches both sides",
            static draw => PartitionFault.Draw(draw, style: null))
        {
            MeanPause = TimeSpan.FromSeconds(25),
            TakeAway = PartitionFault.Create,
        },
        new(FlappingFault.Name, "network", "nodes are cut off one after another, briefly", FlappingFault.Draw),
        new(PartialPartitionFault.Name, "network", "some pairs of nodes cannot reach each other",
            PartialPartitionFault.Draw),
        new(CorruptionFault.Name, "network", "flipped bits in messages", CorruptionFault.Draw),
        new(CongestedLinksFault.Name, "network", "low bandwidth, so queues fill up", CongestedLinksFault.Draw),
        new(RouterDeathFault.Name, "network", "a router fails; routing reacts after a delay", RouterDeathFault.Draw)
        {
            Needs = HostFeatures.Routers,
        },
        new(BlackHoleFault.Name, "network", "a router or forwarding node silently drops messages", BlackHoleFault.Draw)
        {
            Needs = HostFeatures.Routers,
        },
        new(RoutingLoopFault.Name, "network", "two neighbours send messages back and forth until they expire",
            RoutingLoopFault.Draw)
        {
            Needs = HostFeatures.Routers,
        },
        new(StaleRoutesFault.Name, "network", "routes are not updated after failures and recoveries", StaleRoutesFault.Draw)
        {
            Needs = HostFeatures.Routers,
            Longest = TimeSpan.FromSeconds(20),
        },
        new(AsymmetricPathFault.Name, "network", "the path to a node is longer than the path back",
            AsymmetricPathFault.Draw)
        {
            Needs = HostFeatures.Routers,
        },
        Connection(ConnectionResetFault.Name, "connections are reset while they carry data", ConnectionResetFault.Draw),
        Connection(IdleTimeoutFault.Name, "a firewall forgets idle connections and drops their packets",
            IdleTimeoutFault.Draw),
        Connection(DnsOutageFault.Name, "names do not resolve", DnsOutageFault.Draw),
        new(CallFault.Name, "calls", "the request or the response of one call is lost, or late", CallFault.Draw)
        {
            Needs = HostFeatures.Calls,
            InAll = static _ => false,
        },
        new(CrashFault.Name, "node", "a process crashes and restarts", CrashFault.Draw)
        {
            MeanPause = TimeSpan.FromSeconds(25),
            TakeAway = static (draw, node) => draw.At<CrashFault>(node),
        },
        new(AbsentFault.Name, "node", "a node shuts down gracefully and returns, or joins late", AbsentFault.Draw)
        {
            Needs = HostFeatures.Shutdown | HostFeatures.LateStart,
            Longest = TimeSpan.FromSeconds(60),
            TakeAway = static (draw, node) => draw.At<AbsentFault>(node),
            KeepAway = static (draw, node) => draw.At<AbsentFault>(node),
            InAll = static tolerance => tolerance.AbsentNodes > 0,
        },
        new(DeployFault.Name, "deployment", "nodes shut down gracefully and start again, one after another", DeployFault.Draw)
        {
            Needs = HostFeatures.Shutdown,
            Longest = TimeSpan.FromSeconds(30),
            InAll = static _ => false,
        },
        new(ActionFault.Name, "operator", "an operator runs one of the `actions` of a node", static _ => null)
        {
            Needs = HostFeatures.Commands,
            MeanPause = TimeSpan.FromSeconds(10),
            Shortest = TimeSpan.FromMilliseconds(100),
            Longest = TimeSpan.FromMilliseconds(200),
            InAll = static _ => false,
        },
        new(PowerLossFault.Name, "node", "power loss of a node, a rack or all; unsynced writes are lost or torn", PowerLossFault.Draw)
        {
            Longest = TimeSpan.FromSeconds(4),
        },
        new(PauseFault.Name, "node", "a process pauses", PauseFault.Draw)
        {
            Longest = TimeSpan.FromSeconds(4),
            TakeAway = static (draw, node) => draw.At<PauseFault>(node),
        },
        new(MemoryPressureFault.Name, "node", "low memory; a process that exceeds its limit is killed",
            MemoryPressureFault.Draw)
        {
            Needs = HostFeatures.MemoryUse,
        },
        new(DiskFullFault.Name, "disk", "a full disk", DiskFullFault.Draw),
        new(IoErrorFault.Name, "disk", "failing reads and syncs; unsynced writes may be lost", IoErrorFault.Draw),
        new(SlowDiskFault.Name, "disk", "a disk is many times slower", SlowDiskFault.Draw),
        new(DiskCorruptionFault.Name, "disk", "corrupted sectors", DiskCorruptionFault.Draw)
        {
            Needs = HostFeatures.Sectors,
            DamagesDisks = true,
            InAll = static tolerance => tolerance.DamagedDisks > 0,
        },
        new(DiskLossFault.Name, "disk", "a disk is lost; the node returns with an empty one", DiskLossFault.Draw)
        {
            Needs = HostFeatures.Sectors,
            TakeAway = static (draw, node) => draw.At<DiskLossFault>(node),
            DamagesDisks = true,
            InAll = static tolerance => tolerance.DamagedDisks > 0,
        },
        new(SlowCpuFault.Name, "node", "each step of a node takes up to 10 ms longer", SlowCpuFault.Draw)
        {
            Needs = HostFeatures.Steps,
        },
        new(FloodFault.Name, "overload", "a node is flooded with useless requests", FloodFault.Draw)
        {
            Needs = HostFeatures.Requests,
            InAll = static _ => false,
        },
        new(ClockJumpFault.Name, "clock", "a wall clock jumps, and back later", ClockJumpFault.Draw),
        new(ClockDriftFault.Name, "clock", "a clock runs up to 0.5% fast or slow", ClockDriftFault.Draw)
        {
            Longest = TimeSpan.FromSeconds(20),
        },
        Byzantine(SilentFault.Name, "a running node sends nothing", SilentFault.Draw),
        Byzantine(SilentTowardsFault.Name, "a node sends nothing to some of the others", SilentTowardsFault.Draw),
        Byzantine(EquivocationFault.Name, "a node sends different messages to different receivers", EquivocationFault.Draw),
        Byzantine(AlterFault.Name, "a node sends messages with one wrong field", AlterFault.Draw),
        Byzantine(OldContentFault.Name, "a node sends messages with content of earlier ones", OldContentFault.Draw),
        Byzantine(ReplayFault.Name, "a node resends its own old messages to anyone", ReplayFault.Draw),
        Byzantine(ForgedSenderFault.Name, "a node sends messages under another's name", ForgedSenderFault.Draw),
        Byzantine(WrongComputationFault.Name, "a node returns wrong results in valid messages", WrongComputationFault.Draw),
        Byzantine(HeldBackFault.Name, "a node delays its messages by up to 1 s, in order", HeldBackFault.Draw),
        Lie(TwinsFault.Name, "collusion", "each liar runs as two copies; some nodes only see the second one",
            TwinsFault.Draw) with
        {
            Needs = HostFeatures.Copies,
        },
    ];

    /// <summary>Gets the kind of a fault.</summary>
    /// <param name="fault">The fault.</param>
    /// <returns>Its entry in <see cref="All"/>.</returns>
    public static FaultKind Of(Fault fault) => All.First(kind => kind.Name == fault.Kind);

    /// <summary>Gets the kinds that a profile includes.</summary>
    /// <param name="profile">
    /// <c>none</c>, or kinds, groups and <c>all</c> joined by commas, such as <c>clock,partition</c> or <c>all,byzantine</c>. <c>all</c>
    /// means all kinds that the system tolerates, except lies, which must be named.
    /// </param>
    /// <param name="tolerance">The tolerance of the system; null for no lying node and no damaged disk.</param>
    /// <returns>The kinds, in the order of <see cref="All"/>.</returns>
    /// <exception cref="ArgumentException">The profile contains an unknown name; the message is for users.</exception>
    public static IReadOnlyList<FaultKind> OfProfile(string profile, FaultTolerance? tolerance = null)
    {
        if (profile == "none") return [];
        var parts = profile.Split(',', StringSplitOptions.TrimEntries);
        foreach (var part in parts)
            if (part != "all" && !All.Any(kind => kind.Name == part || kind.Group == part))
                throw new ArgumentException(Unknown(part, ["all", "none", .. All.Select(static kind => kind.Group).Distinct()]));
        tolerance ??= new FaultTolerance();
        return
        [
            .. All.Where(kind => parts.Contains(kind.Name) || parts.Contains(kind.Group)
                || (parts.Contains("all") && kind.InAll(tolerance))),
        ];
    }

    /// <summary>Creates an error message for an unknown fault kind, with a suggestion.</summary>
    /// <param name="name">The unknown name.</param>
    /// <param name="others">Valid names besides the kinds.</param>
    /// <returns>The message.</returns>
    public static string Unknown(string name, params IEnumerable<string> others)
    {
        string[] names = [.. others, .. All.Select(static kind => kind.Name)];
        var guess = Spelling.Nearest(name, names) is { } nearest ? $" did you mean {nearest}?" : "";
        return $"there are no faults \"{name}\":{guess} there are {string.Join(", ", names)}";
    }

    /// <summary>These are in no older profile, so that a seed keeps its faults.</summary>
    private static FaultKind Connection(string name, string summary, Func<FaultDraw, Fault?> draw) =>
        new(name, "connections", summary, draw) { Longest = TimeSpan.FromSeconds(20), InAll = static _ => false };

    private static FaultKind Byzantine(string name, string summary, Func<FaultDraw, Fault?> draw) => Lie(name, Lies, summary, draw);

    private static FaultKind Lie(string name, string group, string summary, Func<FaultDraw, Fault?> draw) => new(name, group, summary, draw)
    {
        Needs = HostFeatures.Messages,
        Longest = TimeSpan.FromSeconds(15),
        InAll = static _ => false,
    };
}
