using Faultline.Checking.Graphs;

namespace Faultline.Checking.Transactions;

/// <summary>Finds the shortest cycles of a kind. Each contains an edge that the kind requires.</summary>
/// <remarks>
/// For each such edge, a breadth-first search leads from its end back to its start, as long as the cycle would be shorter than the best
/// one. The first search of each component always completes. After that, the number of steps decides when to stop, so the same graph always
/// gives the same cycles.
/// </remarks>
/// <param name="graph">The graph.</param>
/// <param name="table">The transactions.</param>
/// <param name="cancellation">Cancels the search.</param>
internal sealed class CycleSearch(DependencyGraph graph, TransactionTable table, CancellationToken cancellation)
{
    /// <summary>Flags of a walk: whether it ends with an anti-dependency, and whether it satisfies the shape's other requirement.</summary>
    private const int EndsWithRw = 1, HasMore = 2, States = 4;

    private readonly int[] _parent = new int[States * graph.Nodes];
    private readonly EdgeKind[] _parentEdge = new EdgeKind[States * graph.Nodes];
    private readonly int[] _visited = new int[States * graph.Nodes];
    private List<(int State, int Parent, EdgeKind Edge)> _now = [], _next = [];
    private int _search;

    /// <summary>Finds the shortest cycle of each component, for a limited number of components.</summary>
    /// <param name="wanted">The kind of cycle to find.</param>
    /// <param name="components">The components in which to look.</param>
    /// <param name="most">The maximum number of components.</param>
    /// <param name="steps">The approximate maximum number of edges to follow.</param>
    /// <param name="isComplete">Whether all edges were tried, so that there are no other cycles.</param>
    public List<List<(int Transaction, EdgeKind Edge)>> Find(
        in WantedCycle wanted, Components components, int most, long steps, out bool isComplete)
    {
        var best = new OrderedDictionary<int, List<(int Transaction, EdgeKind Edge)>>();
        isComplete = true;
        for (var node = 0; node < graph.Nodes; node++)
        {
            if (!IsTransaction(node)) continue;
            for (var edge = graph.Starts[node]; edge < graph.Starts[node + 1]; edge++)
            {
                if (((int)wanted.First & (1 << (int)graph.Kind[edge])) == 0) continue;
                var component = ComponentOf(node, edge, wanted.Shape, components);
                if (component < 0) continue;
                var known = best.GetValueOrDefault(component);
                if (known is { Count: 2 } || (known is null && best.Count == most)) continue;
                if (steps <= 0 && (known is not null || best.Count > 0 || wanted.Shape == CycleShape.Single))
                {
                    isComplete = false;
                    continue;
                }

                cancellation.ThrowIfCancellationRequested();
                if (Shortest(node, edge, wanted, known?.Count ?? int.MaxValue, ref steps) is { } cycle) best[component] = cycle;
            }
        }

        return [.. best.Values];
    }

    /// <summary>The component that contains both ends of an edge; -1 if there is none.</summary>
    private int ComponentOf(int node, int edge, CycleShape shape, Components components)
    {
        var (from, to) = (node, graph.To[edge]);
        if (shape is not (CycleShape.Any or CycleShape.Adjacent))
        {
            // These are components of NonadjacentArcs, in which an anti-dependency leads to the second copy of a node.
            var isRw = ((1 << (int)graph.Kind[edge]) & (int)EdgeKinds.AnyRw) != 0;
            (from, to) = (2 * from, (2 * to) + (isRw ? 1 : 0));
        }

        return components.Of[from] == components.Of[to] ? components.Of[from] : -1;
    }

    private bool IsTransaction(int node) => Original(node) < table.Count;

    private int Original(int node) => graph.Original is { } original ? original[node] : node;

    private List<(int Transaction, EdgeKind Edge)>? Shortest(int from, int edge, in WantedCycle wanted, int below, ref long steps)
    {
        var (target, kind) = (graph.To[edge], graph.Kind[edge]);
        if (wanted.Shape is CycleShape.Any or CycleShape.Single && wanted.Order != SideOrder.None && IsTransaction(target)
            && GoesBefore(Original(target), Original(from), wanted.Order) is { } back)
        {
            return [(Original(from), kind), (Original(target), back)];
        }

        if (wanted.Descending is { } place && place[target] < place[from]) return null;
        _search++;
        _now.Clear();
        var starts = wanted.Shape is CycleShape.Nonadjacent or CycleShape.Adjacent or CycleShape.Prefix ? EndsWithRw : 0;
        _now.Add(((States * target) + starts, -1, kind));
        for (var length = 1; _now.Count > 0 && length < below; length++)
        {
            _next.Clear();
            for (var i = 0; i < _now.Count; i++)
            {
                var (state, parent, entered) = _now[i];
                if (_visited[state] == _search) continue;
                _visited[state] = _search;
                (_parent[state], _parentEdge[state]) = (parent, entered);
                if (state / States == from && IsWanted(wanted.Shape, state % States))
                {
                    var cycle = ToCycle(from, kind, state);
                    return !wanted.IsSimple || IsSimple(cycle) ? cycle : null;
                }

                steps -= Expand(state, wanted, from);
            }

            (_now, _next) = (_next, _now);
        }

        return null;
    }

    /// <summary>Adds the states that can be reached from a state. Leaving an auxiliary node does not count as a step.</summary>
    private int Expand(int state, in WantedCycle wanted, int goal)
    {
        var (node, flags) = (state / States, state % States);
        for (var edge = graph.Starts[node]; edge < graph.Starts[node + 1]; edge++)
        {
            var bit = 1 << (int)graph.Kind[edge];
            if (((int)wanted.Rest & bit) == 0) continue;
            var next = graph.To[edge];
            if (wanted.Descending is { } place && place[next] < place[goal]) continue;
            if ((bit & (int)EdgeKinds.Through) != 0)
            {
                _now.Add(((States * next) + flags, state, EdgeKind.Through));
                continue;
            }

            var after = Follow(wanted.Shape, flags, isRw: (bit & (int)EdgeKinds.AnyRw) != 0, isWw: (bit & (int)EdgeKinds.AnyWw) != 0);
            if (after >= 0) _next.Add(((States * next) + after, state, graph.Kind[edge]));
        }

        return graph.Starts[node + 1] - graph.Starts[node];
    }

    private static int Follow(CycleShape shape, int flags, bool isRw, bool isWw) => (shape, isRw) switch
    {
        (CycleShape.Prefix, true) => flags == 0 ? EndsWithRw : -1,
        (CycleShape.Prefix, false) => isWw ? EndsWithRw : 0,
        (CycleShape.Nonadjacent, true) => (flags & EndsWithRw) != 0 ? -1 : EndsWithRw | HasMore,
        (CycleShape.Adjacent, true) => EndsWithRw | ((flags & EndsWithRw) != 0 ? HasMore : flags),
        _ => flags & HasMore,
    };

    private static bool IsWanted(CycleShape shape, int flags) => shape switch
    {
        CycleShape.Nonadjacent => flags == HasMore,
        CycleShape.Adjacent => flags != 0,
        CycleShape.Prefix => flags == 0,
        _ => true,
    };

    private EdgeKind? GoesBefore(int one, int other, SideOrder order) => order switch
    {
        SideOrder.Process when one < other && table.ProcessOf(one) == table.ProcessOf(other) => EdgeKind.Process,
        SideOrder.RealTime when table.IsOk(one) && table.CompletedAt(one) < table.InvokedAt(other) => EdgeKind.RealTime,
        _ => null,
    };

    /// <summary>
    /// The transactions of the cycle, each with the edge to the next. Auxiliary nodes pass on the edge that led into them.
    /// </summary>
    private List<(int Transaction, EdgeKind Edge)> ToCycle(int from, EdgeKind first, int last)
    {
        var walk = new List<(int Node, EdgeKind Entered)>();
        for (var state = last; state >= 0; state = _parent[state]) walk.Add((state / States, _parentEdge[state]));
        walk.Reverse();
        var cycle = new List<(int Transaction, EdgeKind Edge)>();
        var (transaction, edge) = (Original(from), first);
        foreach (var (node, entered) in walk)
        {
            if (entered != EdgeKind.Through) edge = entered;
            if (!IsTransaction(node)) continue;
            cycle.Add((transaction, edge));
            transaction = Original(node);
        }

        return cycle;
    }

    private static bool IsSimple(List<(int Transaction, EdgeKind Edge)> cycle) =>
        cycle.DistinctBy(static step => step.Transaction).Count() == cycle.Count;
}

/// <summary>The kind of cycle to find.</summary>
/// <param name="Shape">Its shape.</param>
/// <param name="First">The edges of which the cycle must contain one.</param>
/// <param name="Rest">The other edges that the cycle may contain.</param>
/// <param name="Order">The additional order that <paramref name="Rest"/> includes.</param>
/// <param name="IsSimple">Whether the cycle must not contain any transaction twice.</param>
/// <param name="Descending">Numbers for the nodes that never increase along an edge of <paramref name="Rest"/>; null for none.</param>
internal readonly record struct WantedCycle(
    CycleShape Shape, EdgeKinds First, EdgeKinds Rest, SideOrder Order, bool IsSimple = false, int[]? Descending = null);

/// <summary>The shapes of cycles.</summary>
internal enum CycleShape
{
    /// <summary>Any cycle that contains the first edge.</summary>
    Any,

    /// <summary>At most one anti-dependency, which is the first edge.</summary>
    Single,

    /// <summary>Several anti-dependencies, none of them adjacent; one is the first edge.</summary>
    Nonadjacent,

    /// <summary>Two adjacent anti-dependencies; one is the first edge.</summary>
    Adjacent,

    /// <summary>Anti-dependencies only directly after visible dependencies; one is the first edge.</summary>
    Prefix,
}
