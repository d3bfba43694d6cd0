using Faultline.Simulation.Faults;

namespace Faultline.Programs.Snapshots;

/// <summary>What can differ in a run that goes on from a <see cref="RunSnapshot"/>.</summary>
/// <param name="Plan">All its faults, also those that have begun.</param>
public sealed record Future(FaultPlan Plan)
{
    /// <inheritdoc cref="ProgramCluster.ReadyBy"/>
    public TimeSpan? ReadyBy { get; init; }

    /// <inheritdoc cref="ProgramCluster.WatchAfterFaults"/>
    internal TimeSpan WatchAfterFaults { get; init; }

    /// <inheritdoc cref="ProgramCluster.Progress"/>
    public Action<TimeSpan, long> Progress { get; init; } = static (_, _) => { };

    /// <summary>Gets another seed for all that the simulator draws from now on; null for none.</summary>
    /// <remarks>No run from nothing repeats such a future. So it need only have the faults that have begun.</remarks>
    public ulong? Reseed { get; init; }

    /// <summary>
    /// Gets the function that gives a run which goes on from a root its own seed, clients and limit; null to keep them.
    /// It takes the copy of what was saved with the root.
    /// </summary>
    internal Func<object?, ProgramCluster>? AfterRoot { get; init; }
}
