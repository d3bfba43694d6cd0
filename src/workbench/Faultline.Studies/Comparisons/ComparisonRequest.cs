using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Objectives;
using Faultline.Workbench.Scenarios;

namespace Faultline.Workbench.Comparisons;

/// <summary>The systems to compare, and the conditions.</summary>
/// <param name="Systems">The systems, in display order: names, or names with options as in <c>etcd:pre-vote=true</c>.</param>
public sealed record ComparisonRequest(IReadOnlyList<string> Systems)
{
    /// <summary>The maximum number of systems.</summary>
    public const int MaxSystems = 5;

    /// <summary>The number of nodes, limited by what each system supports. Default: the default of each system.</summary>
    public int? Nodes { get; init; }

    /// <summary>The number of clients. Default: 32, so that slow answers do not limit the load.</summary>
    public int Clients { get; init; } = 32;

    /// <summary>
    /// The rate in operations per second for a system with a default rate of 100; others are scaled in proportion. Default: 100.
    /// </summary>
    public decimal? Rate { get; init; }

    /// <summary>
    /// The duration for a system with a default duration of five minutes; others are scaled in proportion. Default: one minute.
    /// </summary>
    public TimeSpan Duration { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>The duration of runs of programs. Default: null, as their file says.</summary>
    public TimeSpan? ProgramDuration { get; init; }

    /// <summary>The seeds, of which the worst counts. Default: 1 to 5.</summary>
    public CampaignSeeds Seeds { get; init; } = new(1, 5);

    /// <summary>Whether to measure the highest sustained rate, which takes most of the time. Default: true.</summary>
    public bool FindsMost { get; init; } = true;

    /// <summary>Faults for an additional situation. Default: none.</summary>
    public FaultChoice? Faults { get; init; }

    /// <summary>The objectives that are measured in each situation. Default: none.</summary>
    public ObjectiveChoice Objectives { get; init; } = ObjectiveChoice.None;

    /// <summary>The rule for when an answer of a system without immediate finality counts as final.</summary>
    public Finality Finality { get; init; } = Finality.Default;
}
