using System.Globalization;
using Faultline.Checking.Verdicts;

namespace Faultline.Workbench.Comparisons;

/// <summary>Recommends a system, by rules that use only measured results and the systems' own descriptions.</summary>
internal static class Rules
{
    private static readonly SituationKind[] Honest =
        [SituationKind.NoFault, SituationKind.OneCrash, SituationKind.ManyCrashes, SituationKind.Partition];

    public static IReadOnlyList<Advice> Advise(IReadOnlyList<SystemComparison> systems, Finality finality) =>
    [
        Choose(
            "a single operator, and downtime is acceptable", "works without faults, with the fewest messages per operation",
            systems.Where(static system => Holds(system, SituationKind.NoFault)).OrderBy(static system => system.Costs.Messages),
            static system => $"{Cost(system)}; {In(system, SituationKind.OneCrash)}"),
        Choose(
            "known, trusted members", "tolerates lost nodes, holds under crashes and partitions, and has the lowest write latency",
            systems.Where(static system => !system.IsOpen && system.Tolerance.LostNodes > 0 && Honest.All(kind => Holds(system, kind)))
                .OrderBy(static system => system.Costs.MedianWrite ?? TimeSpan.MaxValue),
            static system => $"{Cost(system)}; {In(system, SituationKind.ManyCrashes)}; {In(system, SituationKind.OneLiar)}"),
        Choose(
            "known members, some may be malicious",
            "tolerates a malicious node, holds under crashes, partitions and a liar, and has the lowest write latency",
            systems.Where(static system => !system.IsOpen && system.Tolerance.LyingNodes > 0
                    && Honest.Append(SituationKind.OneLiar).All(kind => Holds(system, kind)))
                .OrderBy(static system => system.Costs.MedianWrite ?? TimeSpan.MaxValue),
            system => $"{Cost(system)}; {In(system, SituationKind.OneLiar)}{Price(system, systems)}"),
        Choose(
            "anyone may join", "open to anyone, and works without faults",
            systems.Where(static system => system.IsOpen && Holds(system, SituationKind.NoFault)),
            system => $"{Cost(system)}, {ComparisonWords.Number(system.Costs.Hashes)} hashes per operation"
                + $"{Depth(system, finality)}; {In(system, SituationKind.Newcomer)}; {In(system, SituationKind.Partition)}"),
    ];

    private static Advice Choose(
        string where, string rule, IEnumerable<SystemComparison> bestFirst, Func<SystemComparison, string> facts) =>
        bestFirst.FirstOrDefault() is { } best
            ? new Advice(where, rule, best.Name, facts(best))
            : new Advice(where, rule, null, "none of the compared systems");

    /// <summary>Whether all guarantees held; impossible situations break none.</summary>
    private static bool Holds(SystemComparison system, SituationKind kind) =>
        system[kind] is { NotPossible: not null } or { Verdict: Verdict.Held };

    private static string Cost(SystemComparison system) =>
        $"a write is final after {ComparisonWords.Time(system.Costs.MedianWrite)} (median), "
        + $"{ComparisonWords.Number(system.Costs.Messages)} messages per operation";

    private static string In(SystemComparison system, SituationKind kind)
    {
        var situation = system[kind];
        var service = situation.Served is { } served ? $", {ComparisonWords.Share(served)} served" : "";
        return $"{ComparisonWords.Of(kind)}: {ComparisonWords.Of(situation)}{service}";
    }

    /// <summary>The cost relative to the cheapest system that trusts its members.</summary>
    private static string Price(SystemComparison system, IReadOnlyList<SystemComparison> systems)
    {
        var trusting = systems.Where(static other => other.Tolerance is { LostNodes: > 0, LyingNodes: 0 } && !other.IsOpen)
            .MinBy(static other => other.Costs.Messages);
        return trusting is null ? "" : string.Create(
            CultureInfo.InvariantCulture,
            $"; {system.Costs.Messages / trusting.Costs.Messages:0.#} times the messages of {trusting.Name}");
    }

    private static string Depth(SystemComparison system, Finality finality) => system.Confirmations is { } depth
        ? $" ({depth} blocks: a risk below {ComparisonWords.Risk(finality.Risk)} against {ComparisonWords.Risk(finality.AttackerShare)} "
            + "of the hash rate)"
        : "";
}
