namespace Faultline.Checking.Graphs;

/// <summary>An edge between two numbered nodes.</summary>
internal interface IEdge
{
    int From { get; }

    /// <summary>The node to which it leads; -1 if it leads nowhere.</summary>
    int To { get; }
}

/// <summary>A graph that is given as a list of edges. The edges of a node are followed in the order of the list.</summary>
internal readonly struct EdgeGraph<TEdge>(int nodes, IReadOnlyList<TEdge> edges) : IArcs where TEdge : struct, IEdge
{
    private readonly Groups _from = new(nodes, [.. edges.Select(static edge => edge.From)]);

    public int Nodes => nodes;

    public int StartOf(int node) => 0;

    public int EndOf(int node) => _from.Of(node).Length;

    public int Follow(int node, int edge) => edges[_from.Of(node)[edge]].To;

    /// <summary>Finds a shortest path from one node to another, or from one back to itself. There must be one.</summary>
    public List<TEdge> Path(int from, int to)
    {
        var cameBy = new Dictionary<int, TEdge>();
        var queue = new Queue<int>([from]);
        while (!cameBy.ContainsKey(to))
        {
            foreach (var i in _from.Of(queue.Dequeue()))
                if (edges[i].To >= 0 && cameBy.TryAdd(edges[i].To, edges[i])) queue.Enqueue(edges[i].To);
        }

        List<TEdge> path = [cameBy[to]];
        while (path[^1].From != from) path.Add(cameBy[path[^1].From]);
        path.Reverse();
        return path;
    }
}
