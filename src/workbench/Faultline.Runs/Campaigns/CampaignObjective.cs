using Faultline.Measurement.Objectives;
using Faultline.Workbench.Objectives;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Campaigns;

/// <summary>The result of an objective with one seed.</summary>
/// <param name="Good">Good operations, or slices of time.</param>
/// <param name="All">All of them.</param>
/// <param name="BudgetSpent">The spent part of the error budget; null if there was nothing to measure.</param>
/// <param name="Latencies">For a latency objective: the latencies of all operations; else null.</param>
public sealed record SeedObjective(double Good, double All, double? BudgetSpent, LatencyCounts? Latencies)
{
    /// <summary>Measures the objectives in one run.</summary>
    public static IReadOnlyList<SeedObjective> Measure(RunReport report, ObjectiveChoice objectives) => objectives.Objectives.Count == 0
        ? []
        : [.. ObjectiveMeter.Measure(objectives.Objectives, report.History, report.VirtualTime).Select(static measured =>
            new SeedObjective(measured.Events - measured.BadEvents, measured.Events, measured.BudgetSpent, measured.Latencies))];
}

/// <summary>The result of an objective over the seeds of a campaign.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Target">The share of good operations that was wanted, 0 to 1.</param>
/// <param name="Achieved">The share of good ones among the operations of all seeds; null if there were none.</param>
/// <param name="Seeds">In how many seeds there was something to measure.</param>
/// <param name="Missed">The share of these seeds that missed it.</param>
/// <param name="MedianBudgetSpent">The spent part of the budget that half of the seeds did not exceed.</param>
/// <param name="WorstBudgetSpent">The most that a seed has spent.</param>
/// <param name="WorstSeed">The seed that spent the most.</param>
public sealed record CampaignObjective(
    string Name, decimal Target, double? Achieved, int Seeds, double Missed, double? MedianBudgetSpent, double? WorstBudgetSpent,
    ulong? WorstSeed)
{
    /// <summary>
    /// For a latency objective: the latency in milliseconds at the percentile of its target, over the operations of all seeds; null if
    /// fewer were answered.
    /// </summary>
    public double? PercentileMs { get; init; }

    /// <summary>Whether every seed met it; null if there was nothing to measure.</summary>
    public bool? Met => Seeds == 0 ? null : Missed == 0;

    internal static CampaignObjective Create(Objective objective, int number, IReadOnlyList<SeedReport> runs)
    {
        (ulong Seed, SeedObjective Found)[] measured =
        [
            .. runs.Select(run => (run.Seed, run.Objectives[number])).Where(static run => run.Item2.BudgetSpent is not null)
                .OrderBy(static run => run.Item2.BudgetSpent),
        ];
        if (measured.Length == 0) return new CampaignObjective(objective.Name, objective.Target, null, 0, 0, null, null, null);
        LatencyCounts[] latencies = [.. measured.Select(static run => run.Found.Latencies).OfType<LatencyCounts>()];
        return new CampaignObjective(
            objective.Name, objective.Target, measured.Sum(static run => run.Found.Good) / measured.Sum(static run => run.Found.All),
            measured.Length, measured.Count(static run => run.Found.BudgetSpent > 1) / (double)measured.Length,
            measured[(measured.Length - 1) / 2].Found.BudgetSpent, measured[^1].Found.BudgetSpent, measured[^1].Seed)
        {
            PercentileMs = latencies.Length > 0 ? LatencyCounts.Merge(latencies).Percentile(objective.Target)?.TotalMilliseconds : null,
        };
    }
}
