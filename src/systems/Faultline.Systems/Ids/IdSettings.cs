using Faultline.Ids;

namespace Faultline.Systems.Ids;

/// <summary>The settings from the options of <see cref="IdsSystem"/>.</summary>
internal sealed class IdSettings(SystemOptions options)
{
    /// <summary>The option for the clock difference that the guarantee "sorted" allows. The default covers all clock faults.</summary>
    public const string SortedWithin = "sorted-within";

    public const string TrustClock = "trust-clock";
    public const string NoBound = "no-bound";
    public const string SharedWorker = "shared-worker";
    public const string ClockSeed = "clock-seed";
    public const string NoFence = "no-fence";

    public static IReadOnlyList<SystemOption> Options { get; } =
    [
        new("kind", "snowflake", "kind of ids", "snowflake", "uuid7", "ulid", "uuid4", "sequence", "ticket"),
        new("clock-back", "borrow", "if the clock goes back: use times ahead of it, wait for it, or refuse",
            "borrow", "wait", "refuse"),
        new("workers", "fixed", "worker numbers of snowflake ids: one per node, or leased from a kv-paxos cluster on the same nodes",
            "fixed", "leased"),
        new(SortedWithin, "130000", "minimum time between ids of different nodes that must be in order, in milliseconds"),
        new("mistake", "none", "plant a bug, to see the checks find it",
            "none", TrustClock, NoBound, SharedWorker, ClockSeed, NoFence),
    ];

    public string Kind { get; } = options["kind"];

    public string Mistake { get; } = options["mistake"];

    public bool LeasesWorkers { get; } = options["kind"] == "snowflake" && options["workers"] == "leased";

    /// <summary>Whether the ids contain a time, rather than only a sequence number.</summary>
    public bool HasTime => Kind is "snowflake" or "uuid7" or "ulid";

    /// <summary>Whether the ids must be in order.</summary>
    public bool IsSorted => HasTime || Kind == "sequence";

    public IdPolicy Policy { get; } = Choice.Parse<IdPolicy>(options["clock-back"]);

    /// <summary>Checks that the options fit together.</summary>
    /// <exception cref="ArgumentException">They do not. The message is for the user.</exception>
    public void Validate()
    {
        if (Mistake == NoFence && !LeasesWorkers)
            throw new ArgumentException("option mistake=no-fence needs kind=snowflake and workers=leased");
    }
}
