using Faultline.Workbench.Campaigns;

namespace Faultline.Workbench.Recoveries;

/// <summary>The strategies to compare, and the conditions.</summary>
/// <param name="Strategies">The strategies, in the order in which they are shown.</param>
public sealed record RecoveryRequest(IReadOnlyList<SystemVariant> Strategies)
{
    /// <summary>One for each strategy of the field: restart, checkpoint and restart, and three ways to replicate and fail over.</summary>
    public static IReadOnlyList<SystemVariant> Usual { get; } =
        [.. new[] { "kv-central", "kv-checkpoint", "kv-async", "kv-async:acknowledge=backup", "kv-paxos" }.Select(SystemVariant.Parse)];

    /// <summary>The duration of the machine's outage. Default: 10 s.</summary>
    public TimeSpan Outage { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The seeds to run. Each one fails at another moment, and the worst result counts. Default: 1 to 3.</summary>
    public CampaignSeeds Seeds { get; init; } = new(1, 3);
}

/// <summary>The kind of failure of the machine that serves clients.</summary>
public enum MachineFailure
{
    /// <summary>It fails and starts again later, with its disk.</summary>
    Crash,

    /// <summary>It is lost with its disk, and a new one with an empty disk takes its place later.</summary>
    Loss,
}
