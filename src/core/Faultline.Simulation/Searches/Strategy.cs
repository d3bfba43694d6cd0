namespace Faultline.Simulation.Searches;

/// <summary>A way in which a search makes its runs. Reports count them, so that none is off without a word.</summary>
/// <param name="Name">Its name in reports.</param>
/// <param name="Needs">What a system or a search must have for it; empty if any has.</param>
internal sealed record Strategy(string Name, string Needs = "")
{
    private const string Replicas = "three replicas, and partition, crash, power-loss or pause";
    private const string NoReplicas = "a system without replicas, or the key `search`";

    // Each run has one of these.
    public static readonly Strategy Ordinary = new("ordinary seeds");
    public static readonly Strategy Variations = new("variations of earlier runs", "a corpus of eight runs");
    public static readonly Strategy Random = new("random faults", "faults");
    public static readonly Strategy Majorities = new("changing majorities", "a minority that can be taken away");
    public static readonly Strategy Few = new("one fault or none", NoReplicas);
    public static readonly Strategy Long = new("long faults", $"faults, and {NoReplicas}");
    public static readonly Strategy Absences = new("long absences", "two nodes that faults can take away");
    public static readonly Strategy Handovers = new("handovers at an event", Replicas);
    public static readonly Strategy Roles =
        new("failures of a role", "two nodes, and partition, crash, power-loss or pause");
    public static readonly Strategy Aimed = new("faults at calls and functions", "faults that can be aimed");
    public static readonly Strategy RareEvents =
        new("restarts at rare events", "crash or power-loss, and files or logs");
    public static readonly Strategy Acks = new("restarts after an ack", "crash or power-loss, and operations");
    public static readonly Strategy Overtaken = new("restarts while a thread pauses", "pause, and crash or power-loss");
    public static readonly Strategy Unsynced = new("power losses while disks stall", "slow-disk and power-loss");
    public static readonly Strategy ClockSteps = new("clock steps", "clock-jump");
    public static readonly Strategy Starved = new("starved threads", "pause, and threads");
    public static readonly Strategy Lasting = new("faults for good", "`mayLose: minority`");
    public static readonly Strategy FirstStart = new("faults in the first start", "`firstStart: true` under `search`");

    // A run can have any of these besides.
    public static readonly Strategy Crowds = new("more clients", "a number of clients that may change");
    public static readonly Strategy Sizes = new("other cluster sizes", "a number of nodes that may change");
    public static readonly Strategy SlowDisks = new("slow disks", "the default of --disk");
    public static readonly Strategy DiskModels = new("other disk models", "power-loss, and no --disk-model");
    public static readonly Strategy Busy = new("busy periods", "clients");
    public static readonly Strategy Locks = new("thread switches at locks", "threads");
    public static readonly Strategy Blocks = new("thread switches at basic blocks", "threads");
    public static readonly Strategy Actions = new("actions of an operator", "`actions` of a node");

    /// <summary>Gets those of a system whose nodes are part of the simulator.</summary>
    public static IReadOnlyList<Strategy> OfNodes { get; } =
        [Ordinary, Variations, Random, Majorities, Crowds, Sizes, SlowDisks];

    /// <summary>Gets those of a cluster of Linux programs.</summary>
    public static IReadOnlyList<Strategy> OfPrograms { get; } =
    [
        Ordinary, Variations, Few, Long, Absences, Majorities, Handovers, Roles, Aimed, RareEvents, Acks,
        Overtaken, Unsynced, ClockSteps, Starved, Lasting, FirstStart, Crowds, Sizes, SlowDisks, DiskModels, Busy,
        Locks, Blocks, Actions,
    ];
}
