namespace Faultline.Systems.Clocks;

/// <summary>The settings from the options of <see cref="ClocksSystem"/>.</summary>
internal sealed class ClockSettings(Cluster cluster)
{
    public const string MaxDriftName = "max-drift";

    public static IReadOnlyList<SystemOption> Options { get; } =
    [
        new("algorithm", "ntp", "how the nodes synchronise", "none", "cristian", "berkeley", "ntp", "interval", "averaging"),
        new("references", "3", "number of nodes with a reference clock, for ntp and interval"),
        new("liars", "0", "number of reference clocks that are ten minutes ahead"),
        new("poll", "1000", "time between synchronisations in milliseconds"),
        new("offset", "100", "maximum initial error of the other nodes' clocks in milliseconds"),
        new("drift", "50", "maximum drift of the other nodes' clocks in millionths, without faults"),
        new(MaxDriftName, "10000", "drift that the nodes allow for in millionths, faults included"),
        new("min-delay", "300", "minimum message delay in microseconds, for averaging"),
        new("max-delay", "1500", "maximum message delay in microseconds, for averaging"),
        new("mistake", "none", "plant a bug, to see the checks find it", "none", "trust-all"),
    ];

    public string Algorithm { get; } = cluster.Options["algorithm"];

    public IReadOnlyList<NodeId> Nodes { get; } = cluster.Nodes;

    /// <summary>The number of nodes, from n1 on, with a reference clock.</summary>
    public int References { get; } = cluster.Options["algorithm"] switch
    {
        "cristian" => 1,
        "ntp" or "interval" => cluster.Options.Number("references", 1, cluster.Nodes.Count - 1),
        _ => 0,
    };

    public int Liars { get; } = cluster.Options.Number("liars");

    public TimeSpan Poll { get; } = cluster.Options.Milliseconds("poll", 10);

    public TimeSpan Offset { get; } = cluster.Options.Milliseconds("offset");

    public int Drift { get; } = cluster.Options.Number("drift", 0, 999_999);

    public int MaxDrift { get; } = cluster.Options.Number(MaxDriftName, 0, 999_999);

    public TimeSpan MinDelay { get; } = TimeSpan.FromMicroseconds(cluster.Options.Number("min-delay"));

    public TimeSpan MaxDelay { get; } = TimeSpan.FromMicroseconds(cluster.Options.Number("max-delay", cluster.Options.Number("min-delay")));

    /// <summary>The planted bug: falsetickers are not excluded.</summary>
    public bool TrustsAll { get; } = cluster.Options["mistake"] == "trust-all" && (cluster.Options["algorithm"] == "interval"
        ? true
        : throw new ArgumentException("option mistake=trust-all needs algorithm=interval"));

    /// <summary>Gets the maximum by which two clocks can drift apart in this time.</summary>
    public TimeSpan DriftWithin(TimeSpan elapsed) =>
        new((long)((Int128)elapsed.Duration().Ticks * 2 * MaxDrift / (1_000_000 - MaxDrift)) + 1);
}
