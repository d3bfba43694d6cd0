using System.Runtime.InteropServices;

namespace Faultline.Checking.Transactions.Versions;

/// <summary>A graph that is kept free of cycles while edges are added and removed.</summary>
/// <remarks>
/// Pearce and Kelly, "A Dynamic Topological Sort Algorithm for Directed Acyclic Graphs" (2007). Every node has a rank, and adding an edge
/// to a node with a higher rank is free.
/// </remarks>
internal sealed class OrderGraph
{
    /// <summary>The reason of a permanent edge.</summary>
    public const int Always = -1;

    /// <summary>The reason of an edge that follows from a transaction's reads.</summary>
    public static int SeenBy(int transaction) => Always - 1 - transaction;

    private readonly List<Edge> _edges;
    private readonly int[] _firstOut, _firstIn, _rank, _seen, _enteredBy;
    private readonly List<int> _forward = [], _backward = [], _ranks = [];
    private readonly Stack<int> _open = new();
    private int _search;

    private OrderGraph(int nodes, List<Edge> edges)
    {
        _edges = edges;
        (_firstOut, _firstIn, _rank, _seen, _enteredBy) = (new int[nodes], new int[nodes], new int[nodes], new int[nodes], new int[nodes]);
        Array.Fill(_firstOut, -1);
        Array.Fill(_firstIn, -1);
        var all = CollectionsMarshal.AsSpan(edges);
        for (var i = 0; i < all.Length; i++) Link(ref all[i], i);
    }

    /// <summary>The number of edges visited.</summary>
    public long Steps { get; private set; }

    /// <summary>The number of edges, for <see cref="TakeBack"/>.</summary>
    public int Count => _edges.Count;

    /// <summary>The cycle that the last rejected edge would have closed, starting at the end of that edge.</summary>
    public List<Edge> Cycle { get; } = [];

    /// <summary>Creates a graph of permanent edges.</summary>
    /// <param name="nodes">The number of nodes.</param>
    /// <param name="edges">The edges. The graph adds later ones to this list.</param>
    /// <param name="placeOf">The preferred position of a node, as far as the edges allow it.</param>
    /// <returns>The graph; null if the edges form a cycle.</returns>
    public static OrderGraph? Create(int nodes, List<Edge> edges, Func<int, long> placeOf)
    {
        var graph = new OrderGraph(nodes, edges);
        return graph.Sort(placeOf) ? graph : null;
    }

    /// <summary>Finds a cycle among some edges; empty if there is none.</summary>
    public static IReadOnlyList<Edge> CycleOf(int nodes, IEnumerable<Edge> edges)
    {
        var graph = new OrderGraph(nodes, []);
        for (var node = 0; node < nodes; node++) graph._rank[node] = node;
        return edges.Any(edge => !graph.TryAdd(edge)) ? graph.Cycle : [];
    }

    public int RankOf(int node) => _rank[node];

    /// <summary>Adds an edge. Returns false and sets <see cref="Cycle"/> if it would close a cycle.</summary>
    public bool TryAdd(Edge edge)
    {
        if (HasPath(edge.To, edge.From))
        {
            Cycle.Add(edge);
            return false;
        }

        if (_rank[edge.To] < _rank[edge.From]) Reorder(edge.From);
        _edges.Add(edge);
        Link(ref CollectionsMarshal.AsSpan(_edges)[^1], _edges.Count - 1);
        return true;
    }

    /// <summary>Removes all edges after the given number of first ones.</summary>
    public void TakeBack(int count)
    {
        for (var i = _edges.Count - 1; i >= count; i--)
        {
            var edge = _edges[i];
            (_firstOut[edge.From], _firstIn[edge.To]) = (edge.NextOut, edge.NextIn);
        }

        CollectionsMarshal.SetCount(_edges, count);
    }

    /// <summary>Whether one node can be reached from another. <see cref="Cycle"/> then contains the edges in between.</summary>
    public bool HasPath(int from, int to)
    {
        Cycle.Clear();
        if (from == to) return true;
        if (_rank[from] > _rank[to]) return false;
        _search++;
        _forward.Clear();
        _seen[from] = _search;
        _open.Push(from);
        while (_open.TryPop(out var node))
        {
            _forward.Add(node);
            for (var i = _firstOut[node]; i >= 0; i = _edges[i].NextOut)
            {
                Steps++;
                var next = _edges[i].To;
                if (_seen[next] == _search || _rank[next] > _rank[to]) continue;
                (_seen[next], _enteredBy[next]) = (_search, i);
                if (next != to)
                {
                    _open.Push(next);
                    continue;
                }

                _open.Clear();
                for (var at = to; at != from; at = _edges[_enteredBy[at]].From) Cycle.Add(_edges[_enteredBy[at]]);
                Cycle.Reverse();
                return true;
            }
        }

        return false;
    }

    /// <summary>Moves the nodes that lead to a node before all nodes that the last search reached.</summary>
    private void Reorder(int from)
    {
        var lowest = _forward.Min(node => _rank[node]);
        _search++;
        _backward.Clear();
        _seen[from] = _search;
        _open.Push(from);
        while (_open.TryPop(out var node))
        {
            _backward.Add(node);
            for (var i = _firstIn[node]; i >= 0; i = _edges[i].NextIn)
            {
                Steps++;
                var before = _edges[i].From;
                if (_seen[before] == _search || _rank[before] < lowest) continue;
                _seen[before] = _search;
                _open.Push(before);
            }
        }

        _backward.Sort(ByRank);
        _forward.Sort(ByRank);
        _ranks.Clear();
        foreach (var node in _backward) _ranks.Add(_rank[node]);
        foreach (var node in _forward) _ranks.Add(_rank[node]);
        _ranks.Sort();
        var next = 0;
        foreach (var node in _backward) _rank[node] = _ranks[next++];
        foreach (var node in _forward) _rank[node] = _ranks[next++];
    }

    private int ByRank(int one, int other) => _rank[one].CompareTo(_rank[other]);

    private void Link(ref Edge edge, int number)
    {
        edge = edge with { NextOut = _firstOut[edge.From], NextIn = _firstIn[edge.To] };
        (_firstOut[edge.From], _firstIn[edge.To]) = (number, number);
    }

    private bool Sort(Func<int, long> placeOf)
    {
        var before = new int[_rank.Length];
        foreach (var edge in _edges) before[edge.To]++;
        var ready = new PriorityQueue<int, (long, int)>();
        for (var node = 0; node < before.Length; node++)
            if (before[node] == 0) ready.Enqueue(node, (placeOf(node), node));
        var rank = 0;
        while (ready.TryDequeue(out var node, out _))
        {
            _rank[node] = rank++;
            for (var i = _firstOut[node]; i >= 0; i = _edges[i].NextOut)
                if (--before[_edges[i].To] == 0) ready.Enqueue(_edges[i].To, (placeOf(_edges[i].To), _edges[i].To));
        }

        return rank == _rank.Length;
    }

    /// <summary>An edge.</summary>
    /// <param name="From">The start node.</param>
    /// <param name="To">The end node.</param>
    /// <param name="Kind">The kind of dependency.</param>
    /// <param name="Reason">The side of a choice from which it follows; negative for permanent edges.</param>
    internal readonly record struct Edge(int From, int To, EdgeKind Kind, int Reason)
    {
        /// <summary>The transaction whose reads prove the edge; -1 for none.</summary>
        public int SeenBy => Reason < Always ? Always - 1 - Reason : -1;

        public int NextOut { get; init; }

        public int NextIn { get; init; }
    }
}
