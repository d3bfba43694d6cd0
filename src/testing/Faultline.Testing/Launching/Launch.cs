using Faultline.Simulation.Faults;
using Faultline.Simulation.Searches;

namespace Faultline.Testing.Launching;

/// <summary>The launcher's settings for a run, which override those of the test.</summary>
internal sealed record Launch(ulong Seed)
{
    /// <summary>The plan; null for the body's own, or for the one that the seed draws.</summary>
    public FaultPlan? Plan { get; init; }

    /// <summary>Whether a fingerprint is kept for each event.</summary>
    public bool KeepsFingerprints { get; init; }

    /// <summary>The fingerprints of an earlier run to compare with.</summary>
    public ushort[]? Expected { get; init; }

    /// <summary>Receives every event; null for none.</summary>
    public EventLog? Log { get; init; }

    /// <summary>The behavior of this run, for a search; null if there is no search.</summary>
    public RunFeatures? Features { get; init; }

    /// <summary>Whether to find out if the run takes anything from its seed.</summary>
    public bool WatchesSeed { get; init; }

    /// <summary>Whether it runs in the test's own process.</summary>
    public bool IsInline { get; init; }

    /// <summary>Called when the world has started.</summary>
    public Action<Simulation>? Begun { get; init; }

    /// <summary>A body's options, with the values that the launch decides.</summary>
    /// <remarks>A search varies a plan that the seed draws, but never one that the body sets.</remarks>
    public SimulationOptions Over(SimulationOptions options) =>
        options with { Seed = Seed, Plan = Features is null ? Plan ?? options.Plan : options.Plan };
}
