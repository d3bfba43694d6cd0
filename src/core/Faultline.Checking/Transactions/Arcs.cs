using Faultline.Checking.Graphs;

namespace Faultline.Checking.Transactions;

/// <summary>The edges of the given kinds.</summary>
internal readonly struct PlainArcs(DependencyGraph graph, EdgeKinds kinds) : IArcs
{
    private readonly int[] _starts = graph.Starts, _to = graph.To;
    private readonly EdgeKind[] _kind = graph.Kind;

    public int Nodes => _starts.Length - 1;

    public int StartOf(int node) => _starts[node];

    public int EndOf(int node) => _starts[node + 1];

    public int Follow(int node, int edge) => ((int)kinds & (1 << (int)_kind[edge])) != 0 ? _to[edge] : -1;
}

/// <summary>
/// The edges of the given kinds, but an anti-dependency counts only directly after a visible dependency. Each node appears twice; the
/// second copy is used when no anti-dependency may follow.
/// </summary>
/// <remarks>Under prefix consistency, write dependencies are not visible. Under snapshot isolation, they are.</remarks>
internal readonly struct NonadjacentArcs(DependencyGraph graph, EdgeKinds seen, EdgeKinds rw, EdgeKinds unseen = EdgeKinds.None) : IArcs
{
    private readonly int[] _starts = graph.Starts, _to = graph.To;
    private readonly EdgeKind[] _kind = graph.Kind;

    public int Nodes => 2 * (_starts.Length - 1);

    public int StartOf(int node) => _starts[node >> 1];

    public int EndOf(int node) => _starts[(node >> 1) + 1];

    public int Follow(int node, int edge)
    {
        var bit = 1 << (int)_kind[edge];
        var next = 2 * _to[edge];
        if ((bit & (int)EdgeKinds.Through) != 0) return next + (node & 1);
        if (((int)seen & bit) != 0) return next;
        if (((int)unseen & bit) != 0) return next + 1;
        return ((int)rw & bit) != 0 && (node & 1) == 0 ? next + 1 : -1;
    }
}
