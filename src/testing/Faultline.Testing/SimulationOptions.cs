using Faultline.Simulation.Disks;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Networks;
using Faultline.Testing.Driving;
using Faultline.Testing.Networks;

namespace Faultline.Testing;

/// <summary>Options of a simulation.</summary>
public sealed record SimulationOptions
{
    /// <summary>Gets the seed of all random numbers. Default: 1.</summary>
    public ulong Seed
    {
        get
        {
            SeedUse.Note();
            return field;
        }
        init;
    } = 1;

    /// <summary>Gets the maximum virtual time of a run; longer runs fail. Default: 1 hour.</summary>
    public TimeSpan TimeLimit { get; init; } = TimeSpan.FromHours(1);

    /// <summary>
    /// Gets whether the seed also decides which ready task runs next, so that different seeds test different interleavings. Default: true;
    /// otherwise tasks run in the order in which they became ready.
    /// </summary>
    public bool Interleave { get; init; } = true;

    /// <summary>Gets the kinds of fault to inject; the seed decides when and where. Default: none.</summary>
    /// <remarks>
    /// Groups such as <c>node</c> exclude kinds that services do not support: <c>memory-pressure</c>, <c>absent</c>,
    /// <c>flood</c>.
    /// </remarks>
    public IReadOnlyList<FaultKind> Faults { get; init; } = [];

    /// <summary>Gets the virtual time after which no fault is active. Default: 1 minute.</summary>
    public TimeSpan FaultsUntil { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>Gets a fault plan to use instead of random faults. Default: null.</summary>
    public FaultPlan? Plan { get; init; }

    /// <summary>Gets the latency of links that are not configured separately. Default: 0.3 to 1.5 ms.</summary>
    public LatencyDistribution Latency { get; init; } = LatencyDistribution.Default;

    /// <summary>Gets the bandwidth of links that are not configured separately. Default: unlimited.</summary>
    public Bandwidth? Bandwidth { get; init; }

    /// <summary>Gets the queue size of links with limited bandwidth; excess packets are dropped. Default: 256 KB.</summary>
    public QueueLimit Queue { get; init; } = QueueLimit.Default;

    /// <summary>Gets the network topology. Default: a link between every two hosts.</summary>
    /// <remarks>
    /// In other topologies packets are forwarded from link to link, and faults can affect routers. Hosts are placed in the order of their
    /// creation. The topology <c>listed</c> has exactly the links that the test configures.
    /// </remarks>
    public Topology Topology { get; init; }

    /// <summary>Gets the time for routes to converge after a topology change. Default: 1 s.</summary>
    public TimeSpan Convergence { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Gets the TCP settings. Default: those of Linux.</summary>
    public StreamOptions Streams { get; init; } = new();

    /// <summary>Gets the disk latencies. Default: those of solid-state disks.</summary>
    public DiskLatency DiskLatency { get; init; } = new();

    /// <summary>Gets the file system whose rules say what a power loss may take. Default: ext4.</summary>
    public DiskModel DiskModel { get; init; }

    /// <summary>
    /// Gets whether each seed runs in a new process, so that it finds nothing of earlier seeds in static fields. That costs a second or
    /// more for each seed. Default: false.
    /// </summary>
    public bool ProcessPerSeed { get; init; }

    /// <summary>Gets whether code may start real processes, whose time and network are not simulated. Default: false.</summary>
    /// <remarks>Processes are refused on Linux only.</remarks>
    public bool AllowProcesses { get; init; }

    /// <summary>
    /// Gets whether the run fails when the test's own code writes, renames or deletes a real file outside the temporary folder. The file
    /// stays as it is. Default: false.
    /// </summary>
    /// <remarks>On Linux only. The code of hosts changes only files on their simulated disks.</remarks>
    public bool OnlyTemporaryFiles { get; init; }
}
