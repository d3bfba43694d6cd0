namespace Faultline.Workbench.Searches;

/// <summary>What searches have spent on a system. It is kept with their corpus.</summary>
/// <param name="NewRuns">The number of runs that were no variations of earlier ones.</param>
/// <param name="Calls">The work of its Linux programs, counted in system calls.</param>
public readonly record struct SearchEffort(int NewRuns, long Calls);
