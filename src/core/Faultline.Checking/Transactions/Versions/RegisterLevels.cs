using Faultline.Checking.Graphs;

namespace Faultline.Checking.Transactions.Versions;

/// <summary>Finds the levels at which some order of the writes to registers, and of unread appends to lists, explains the reads.</summary>
/// <param name="findings">The anomalies so far; receives new ones.</param>
/// <param name="options">The limits.</param>
/// <param name="cancellation">Cancels the check.</param>
internal sealed class RegisterLevels(Findings findings, TransactionOptions options, CancellationToken cancellation)
{
    /// <summary>The maximum number of pairs of writes, which limits the memory.</summary>
    private const long MaxPairs = 4_000_000;

    /// <summary>The maximum number of dependencies in a history of which the unread appends are ordered, which limits the memory.</summary>
    private const int MaxEdgesForLists = 2_000_000;

    /// <summary>Checks the levels, strongest first.</summary>
    /// <param name="keys">The steps of each key.</param>
    /// <param name="known">The known dependencies between transactions.</param>
    /// <param name="orders">The orders that are known for the history.</param>
    /// <param name="isRuledOut">Whether a level has already been ruled out.</param>
    public void Decide(Groups keys, DependencyGraph known, SideOrder[] orders, Func<LevelBase, SideOrder, bool> isRuledOut)
    {
        var registers = new RegisterVersions(findings.Table, keys, withLists: false);

        // Without an anomaly, the transactions have an order that explains everything, and unread appends can follow it.
        var lists = findings.All.Any() && known.To.Length <= MaxEdgesForLists
            ? new RegisterVersions(findings.Table, keys, withLists: true)
            : registers;
        if (lists.Pairs == 0) return;
        var held = new List<(LevelBase Level, SideOrder Order)>();
        var broken = new List<(LevelBase Level, SideOrder Order, IReadOnlyCollection<int> Involved)>();
        foreach (var order in orders.Reverse())
        {
            if (isRuledOut(LevelBase.Serializable, order)) continue;
            if (registers.Pairs > 0 && !Runs(order, isAsBegun: false) && !Runs(order, isAsBegun: true)) continue;
            held.Add((LevelBase.Serializable, order));
            break;
        }

        (LevelBase Level, SideOrder Order)[] all =
        [
            .. new[] { LevelBase.Serializable, LevelBase.SnapshotIsolation, LevelBase.ConsistentView }
                .SelectMany(level => orders.Reverse().Select(order => (level, order))),
            .. orders.Contains(SideOrder.Process)
                ? [(LevelBase.Prefix, SideOrder.Process), (LevelBase.Causal, SideOrder.Process)]
                : Array.Empty<(LevelBase, SideOrder)>(),
            (LevelBase.CursorStability, SideOrder.None), (LevelBase.ReadAtomic, SideOrder.None),
            (LevelBase.MonotonicAtomicView, SideOrder.None),
        ];
        try
        {
            foreach (var (level, order) in all)
            {
                if (isRuledOut(level, order)
                    || held.Exists(one => one.Order >= order && IsolationLevels.Implies(one.Level, level))) continue;
                var versions = level == LevelBase.Serializable ? registers : lists;
                if (versions.Pairs == 0) continue;
                var graph = new LevelGraph(level, order, findings.Table, known, versions);
                var answer = IsPossible(graph, versions.Pairs, options.Steps, cancellation, out var involved);
                if (answer == true) held.Add((level, order));
                else if (answer == false) broken.Add((level, order, involved));
                else if (registers.Pairs > 0) findings.Undecided.Add((level, order));
            }
        }
        finally
        {
            // A cancelled check still reports the violations that it found.
            Tell(broken);
        }

        bool Runs(SideOrder order, bool isAsBegun) => new SerialRun(findings.Table, known, registers, order, isAsBegun).Succeeds();
    }

    /// <summary>Adds the anomalies. A stronger level needs none if a weaker one is already broken.</summary>
    private void Tell(List<(LevelBase Level, SideOrder Order, IReadOnlyCollection<int> Involved)> broken)
    {
        foreach (var (level, order, involved) in broken)
        {
            if (broken.Exists(other => (other.Level, other.Order) != (level, order) && other.Order <= order
                && IsolationLevels.Implies(level, other.Level)))
            {
                continue;
            }

            findings.Add(new VersionEvidence(findings.Table, level, order, options, cancellation).Find(involved));
        }
    }

    /// <summary>Whether an order of the writes satisfies the level; null if a limit was reached.</summary>
    /// <param name="level">The level.</param>
    /// <param name="pairs">The number of pairs of writes.</param>
    /// <param name="steps">The maximum number of edges to visit.</param>
    /// <param name="cancellation">Cancels the search.</param>
    /// <param name="involved">The transactions that were part of a contradiction.</param>
    public static bool? IsPossible(
        LevelGraph level, long pairs, long steps, CancellationToken cancellation, out IReadOnlyCollection<int> involved)
    {
        involved = [];
        if (level.IsTooLarge) return null;
        if (level.HasChoices && pairs > MaxPairs && OrderGraph.Create(level.Count, level.Edges, level.PlaceOf) is not null) return null;
        if (VersionChoices.From(level) is not { } choices)
        {
            involved = [.. OrderGraph.CycleOf(level.Count, level.Edges)
                .SelectMany(edge => level.Between(edge).Concat([level.TransactionOf(edge.From), edge.SeenBy]))
                .Where(static transaction => transaction >= 0)];
            return false;
        }

        if (!level.HasChoices) return true;
        involved = choices.Involved;
        return new ChoiceSearch(choices, steps, cancellation).Run(choices.Known());
    }
}
