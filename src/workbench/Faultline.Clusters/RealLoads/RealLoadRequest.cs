namespace Faultline.Workbench.RealLoads;

/// <summary>The settings of a load test on a real cluster.</summary>
public sealed record RealLoadRequest
{
    /// <summary>The maximum number of clients. A real cluster keeps a session for each of them.</summary>
    public const int MaxClients = 10_000;

    /// <summary>The rate of all clients together, in operations per second; null for as fast as possible.</summary>
    public decimal? Rate { get; init; }

    /// <summary>The duration. Default: 10 s.</summary>
    public TimeSpan Duration { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The seed of the workload. The timing of a real cluster is not repeatable.</summary>
    public ulong Seed { get; init; } = 1;

    /// <summary>
    /// Whether clients behave as in a simulated run: each has a short queue of its own, and the test ends without waiting for the last
    /// responses. Default: false, all clients share one long queue.
    /// </summary>
    public bool AsSimulated { get; init; }

    /// <summary>Called regularly with the number of completed operations and the elapsed time; null for none.</summary>
    public Action<long, TimeSpan>? Progress { get; init; }
}
