using Faultline.Simulation.Faults;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Searches;

/// <summary>A run that a search tries or keeps.</summary>
/// <param name="Settings">The settings, with the seed.</param>
/// <param name="Plan">The faults.</param>
public sealed record Trial(RunSettings Settings, FaultPlan Plan);
