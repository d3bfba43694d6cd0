using Faultline.Workbench.Comparisons;

namespace Faultline.Workbench.Recoveries;

/// <summary>Recommends a strategy, by rules that use only measured results.</summary>
internal static class RecoveryRules
{
    /// <summary>The longest outage that users of a shop or a chat put up with.</summary>
    private static readonly TimeSpan ShortOutage = TimeSpan.FromSeconds(5);

    public static IReadOnlyList<Advice> Advise(IReadOnlyList<StrategyReport> strategies) =>
    [
        Choose(
            "no acknowledged write may be lost, and users must go on", "loses nothing in either failure, and serves again soonest",
            strategies.Where(static one => Keeps(one.Crash) && Keeps(one.Loss) && one is { Crash.Served: not null, Loss.Served: not null })
                .OrderBy(static one => one.Loss.Served!.Total)),
        Choose(
            "the last moments may be lost, and users must go on", "serves again within 5 s, with the lowest write latency",
            strategies.Where(static one => one.Crash.Served?.Total <= ShortOutage && one.Loss.Served?.Total <= ShortOutage)
                .OrderBy(static one => one.Costs.Median)),
        Choose(
            "users can wait until the machine is back", "loses nothing in a crash, with the fewest machines",
            strategies.Where(static one => Keeps(one.Crash) && one.Crash.Served is not null).OrderBy(static one => one.Machines)),
        Choose(
            "work that can be done again, such as a long computation", "survives the loss of a machine, with the lowest write latency",
            strategies.Where(static one => one.Loss.Served is not null).OrderBy(static one => one.Costs.Median)),
    ];

    private static bool Keeps(FailureOutcome outcome) => outcome.LostWrites == 0;

    private static string After(FailureOutcome outcome) =>
        $"lost {RecoveryWords.Lost(outcome)}, "
        + (outcome.Served is null ? "never served again" : $"served after {RecoveryWords.Served(outcome)}");

    private static Advice Choose(string where, string rule, IEnumerable<StrategyReport> bestFirst) =>
        bestFirst.FirstOrDefault() is { } best
            ? new Advice(
                where, rule, best.Strategy.Argument,
                $"{ComparisonWords.Time(best.Costs.Median)} a write, {Figures.Count(best.Machines, "machine")}; "
                + $"crash: {After(best.Crash)}; lost machine: {After(best.Loss)}")
            : new Advice(where, rule, null, "none of the compared strategies");
}
