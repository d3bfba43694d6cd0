using Faultline.Programs;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Searches;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Searches;

/// <summary>A run that a search tries or keeps.</summary>
/// <param name="Settings">The settings, with the seed.</param>
/// <param name="Plan">The faults.</param>
public sealed record Trial(RunSettings Settings, FaultPlan Plan)
{
    /// <summary>The strategy that has drawn its faults; null if it comes from a corpus or a user.</summary>
    internal Strategy? Strategy { get; init; }

    /// <summary>Gets all strategies that it has.</summary>
    /// <param name="asked">The user's settings.</param>
    internal IEnumerable<Strategy> StrategiesBeside(RunSettings asked) => new[]
    {
        Strategy,
        Settings.Clients > asked.Clients ? Strategy.Crowds : null,
        Settings.Nodes != asked.Nodes ? Strategy.Sizes : null,
        Settings.Disk != asked.Disk ? Strategy.SlowDisks : null,
        Settings.DiskModel != asked.DiskModel ? Strategy.DiskModels : null,
        Settings.Busy is null ? null : Strategy.Busy,
        Settings.Schedule == ThreadSchedule.Locks ? Strategy.Locks : null,
        Settings.Schedule == ThreadSchedule.Blocks ? Strategy.Blocks : null,
        Plan.Faults.Any(static fault => fault is ActionFault) ? Strategy.Actions : null,
    }.OfType<Strategy>();
}
