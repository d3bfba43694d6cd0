using Faultline.Checking.Graphs;

namespace Faultline.Checking.Transactions;

/// <summary>Determines the isolation levels that the cycles of a graph allow, and finds the shortest cycles.</summary>
/// <param name="graph">The part of the graph that is on cycles.</param>
/// <param name="findings">The anomalies so far; receives the cycles.</param>
/// <param name="words">Explains why one transaction precedes another.</param>
/// <param name="steps">The maximum number of edges to follow for each kind of cycle.</param>
/// <param name="cancellation">Cancels the check.</param>
internal sealed class LevelCheck(DependencyGraph graph, Findings findings, EdgeWords words, long steps, CancellationToken cancellation)
{
    private readonly TransactionTable _table = findings.Table;
    private readonly CycleSearch _search = new(graph, findings.Table, cancellation);
    private readonly HashSet<(LevelBase Base, SideOrder Order)> _broken = [];

    /// <summary>
    /// Checks the history as if no transaction with an unknown outcome had committed; null if none was read.
    /// </summary>
    public Lazy<LevelCheck>? Acknowledged { get; init; }

    /// <summary>Whether the cycles forbid a level.</summary>
    public bool Forbids(LevelBase level, SideOrder order) => _broken.Contains((level, order));

    /// <summary>The components of all dependencies, without an additional order.</summary>
    private Components? Data { get; set; }

    public void Check(SideOrder order)
    {
        var side = SideOf(order);
        var (derivedWw, derivedRw) = (order.DerivedEdges() & EdgeKinds.AnyWw, order.DerivedEdges() & EdgeKinds.AnyRw);
        var wr = EdgeKinds.Ww | EdgeKinds.Wr | side;
        var (forward, rw) = (wr | derivedWw, EdgeKinds.Rw | derivedRw);
        var all = Components.Find(new PlainArcs(graph, forward | rw));
        if (order == SideOrder.None) Data = all;
        if (!all.AnyCyclic) return;
        CheckWrites(order);
        CheckCircularFlow(order, wr);
        if (order != SideOrder.RealTime)
        {
            CheckCausal(order, EdgeKinds.Wr | side, rw);
            CheckPrefix(order, EdgeKinds.Wr | side, EdgeKinds.Ww | derivedWw, rw);
        }

        CheckSnapshots(order, forward, rw, derivedWw);
        if (Breaks(LevelBase.Serializable, order))
            Tell(AnomalyKind.G2Item, new WantedCycle(CycleShape.Adjacent, rw, forward | rw, order, IsSimple: true), all);
    }

    /// <summary>Looks for fractured reads. Each of them is on a cycle of data dependencies.</summary>
    public void CheckFractures(FracturedReads fractures)
    {
        if (Data is not { AnyCyclic: true } data) return;
        for (var node = 0; node < graph.Nodes; node++)
            if (data.IsCyclic(node) && graph.Original![node] < _table.Count)
                fractures.Check(graph.Original[node]);
    }

    private static EdgeKinds SideOf(SideOrder order) => EdgeKinds.Through | EdgeKinds.Key | order.Edges();

    /// <summary>
    /// Looks for cycles of writes. Read uncommitted allows reads of aborted transactions, so a cycle that needs a
    /// transaction with an unknown outcome breaks only read committed.
    /// </summary>
    private void CheckWrites(SideOrder order)
    {
        var ww = EdgeKinds.Ww | SideOf(order);
        var components = Components.Find(new PlainArcs(graph, ww));
        if (!components.AnyCyclic) return;
        var wanted = new WantedCycle(CycleShape.Any, EdgeKinds.Ww, ww, order);
        if (Acknowledged?.Value is not { } acknowledged)
        {
            if (Breaks(LevelBase.ReadUncommitted, order)) Tell(AnomalyKind.G0, wanted, components);
            return;
        }

        acknowledged.CheckWrites(order);
        if (acknowledged.Forbids(LevelBase.ReadUncommitted, order)) _broken.Add((LevelBase.ReadUncommitted, order));
        else if (Breaks(LevelBase.ReadCommitted, order))
            Tell(AnomalyKind.G0, wanted, components, LevelBase.ReadCommitted);
    }

    private void CheckCircularFlow(SideOrder order, EdgeKinds wr)
    {
        var components = Components.Find(new PlainArcs(graph, wr));
        if (!components.AnyCyclic || !Breaks(LevelBase.ReadCommitted, order)) return;
        Tell(AnomalyKind.G1c, new WantedCycle(CycleShape.Any, EdgeKinds.Wr, wr, order), components);
    }

    /// <summary>A transaction must not miss a write that it has seen, directly or through another transaction.</summary>
    private void CheckCausal(SideOrder order, EdgeKinds seen, EdgeKinds rw)
    {
        var components = Components.Find(new NonadjacentArcs(graph, seen, rw));
        if (!components.AnyCyclic || _broken.Contains((LevelBase.Causal, SideOrder.None))) return;
        var descending = Components.Find(new PlainArcs(graph, seen));
        var wanted = new WantedCycle(CycleShape.Single, rw, seen, order, Descending: descending.Of);
        var (any, isComplete) = Tell(AnomalyKind.GSingle, wanted, components, LevelBase.Causal);
        if (any || descending.AnyCyclic) _broken.Add((LevelBase.Causal, order));
        else if (!isComplete) findings.Undecided.Add((LevelBase.Causal, order));
    }

    /// <summary>A transaction that has seen another must have seen everything before it in the common order.</summary>
    private void CheckPrefix(SideOrder order, EdgeKinds seen, EdgeKinds ww, EdgeKinds rw)
    {
        var components = Components.Find(new NonadjacentArcs(graph, seen, rw, unseen: ww));
        if (!components.AnyCyclic || !Breaks(LevelBase.Prefix, order)) return;
        var wanted = new WantedCycle(CycleShape.Prefix, rw, seen | ww | rw, order);

        // Report a cycle that contains a transaction twice only if there is no simple one.
        if (Tell(AnomalyKind.GNonadjacent, wanted with { IsSimple = true }, components, LevelBase.Prefix).Any) return;
        Tell(AnomalyKind.GNonadjacent, wanted, components, LevelBase.Prefix);
    }

    private void CheckSnapshots(SideOrder order, EdgeKinds forward, EdgeKinds rw, EdgeKinds derivedWw)
    {
        var components = Components.Find(new NonadjacentArcs(graph, forward, rw));
        if (!components.AnyCyclic || !Breaks(LevelBase.SnapshotIsolation, order)) return;
        var isNew = Breaks(LevelBase.ConsistentView, order);
        if (!isNew) _broken.Add((LevelBase.ConsistentView, order));
        var descending = Components.Find(new PlainArcs(graph, forward));
        var isCircular = descending.AnyCyclic;
        var single = new WantedCycle(CycleShape.Single, rw | derivedWw, forward, order, Descending: descending.Of);
        (bool Any, bool IsComplete) found = isNew ? Tell(AnomalyKind.GSingle, single, components) : (true, true);
        if (!found.Any && !isCircular)
        {
            _broken.Remove((LevelBase.ConsistentView, order));
            if (!found.IsComplete) findings.Undecided.Add((LevelBase.ConsistentView, order));
        }

        // Report a cycle that contains a transaction twice only if there is no simpler violation.
        var wanted = new WantedCycle(CycleShape.Nonadjacent, rw, forward | rw, order, IsSimple: found.Any || isCircular);
        Tell(AnomalyKind.GNonadjacent, wanted, components);
    }

    /// <summary>Marks a level as broken. Returns false if it was already broken without this order or with a weaker one.</summary>
    private bool Breaks(LevelBase level, SideOrder order)
    {
        _broken.Add((level, order));
        for (var weaker = SideOrder.None; weaker < order; weaker++)
            if (_broken.Contains((level, weaker)))
                return false;
        return true;
    }

    private (bool Any, bool IsComplete) Tell(AnomalyKind kind, in WantedCycle wanted, Components components, LevelBase? breaks = null)
    {
        var cycles = _search.Find(wanted, components, Findings.MaxPerKind, steps, out var isComplete);
        foreach (var cycle in cycles.OrderBy(static cycle => cycle.Count))
            findings.Add(ToAnomaly(kind, wanted.Order, cycle) with { Breaks = breaks });
        return (cycles.Count > 0, isComplete);
    }

    private Anomaly ToAnomaly(AnomalyKind kind, SideOrder order, List<(int Transaction, EdgeKind Edge)> cycle)
    {
        if (kind == AnomalyKind.GNonadjacent && cycle.Count(static step => ((1 << (int)step.Edge) & (int)EdgeKinds.AnyRw) != 0) == 1)
            kind = AnomalyKind.GSingle;

        // Start with the earliest transaction.
        var first = cycle.IndexOf(cycle.MinBy(static step => step.Transaction));
        cycle = [.. cycle[first..], .. cycle[..first]];
        var names = new Dictionary<int, string>();
        foreach (var (transaction, _) in cycle) names.TryAdd(transaction, $"T{names.Count + 1}");
        var entries = names.Keys.ToDictionary(static transaction => transaction, transaction => _table.Entries[transaction]);
        var steps = new List<CycleStep>();
        for (var i = 0; i < cycle.Count; i++)
        {
            var (from, edge) = cycle[i];
            var to = cycle[(i + 1) % cycle.Count].Transaction;
            var (key, reason) = words.Explain(from, to, edge, names[from], names[to]);
            steps.Add(new CycleStep(entries[from], entries[to], KindOf(edge), key, reason));
        }

        List<HistoryEntry> transactions = [.. names.Keys.Select(transaction => entries[transaction])];
        return new Anomaly(kind, order, string.Join("; ", steps.Select(static step => step.Reason)), transactions) { Cycle = steps };
    }

    private static DependencyKind KindOf(EdgeKind edge) => edge switch
    {
        EdgeKind.Wr => DependencyKind.Read,
        EdgeKind.Rw or EdgeKind.ProcessRw or EdgeKind.RealTimeRw => DependencyKind.Anti,
        EdgeKind.Process => DependencyKind.Process,
        EdgeKind.RealTime => DependencyKind.RealTime,
        EdgeKind.Key => DependencyKind.Key,
        _ => DependencyKind.Write,
    };
}
