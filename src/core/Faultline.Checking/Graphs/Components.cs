namespace Faultline.Checking.Graphs;

/// <summary>The view of a graph that a traversal uses.</summary>
internal interface IArcs
{
    int Nodes { get; }

    int StartOf(int node);

    int EndOf(int node);

    /// <summary>The node to which an edge leads; -1 if the edge must not be followed.</summary>
    int Follow(int node, int edge);
}

/// <summary>
/// The strongly connected components of a graph: Tarjan, "Depth-First Search and Linear Graph Algorithms" (1972), without recursion.
/// </summary>
/// <remarks>Components are numbered in reverse topological order: no edge leads to a component with a higher number.</remarks>
internal sealed class Components
{
    private readonly bool[] _isCyclic;

    private Components(int[] of, bool[] isCyclic) => (Of, _isCyclic) = (of, isCyclic);

    /// <summary>The component of each node.</summary>
    public int[] Of { get; }

    public int Count => _isCyclic.Length;

    /// <summary>Whether the graph has a cycle, that is, a component with several nodes.</summary>
    public bool AnyCyclic => Array.IndexOf(_isCyclic, true) >= 0;

    /// <summary>Whether a node is on a cycle.</summary>
    public bool IsCyclic(int node) => _isCyclic[Of[node]];

    public static Components Find<TArcs>(TArcs arcs) where TArcs : struct, IArcs => Sort(arcs) ?? Search(arcs);

    /// <summary>Tries a topological sort first. Most graphs have no cycle, and this takes half the memory.</summary>
    private static Components? Sort<TArcs>(TArcs arcs) where TArcs : struct, IArcs
    {
        var nodes = arcs.Nodes;
        var (before, order) = (new int[nodes], new int[nodes]);
        for (var node = 0; node < nodes; node++)
            for (var edge = arcs.StartOf(node); edge < arcs.EndOf(node); edge++)
                if (arcs.Follow(node, edge) is >= 0 and var next) before[next]++;
        var ready = 0;
        for (var node = 0; node < nodes; node++)
            if (before[node] == 0) order[ready++] = node;
        for (var done = 0; done < ready; done++)
        {
            var node = order[done];
            for (var edge = arcs.StartOf(node); edge < arcs.EndOf(node); edge++)
                if (arcs.Follow(node, edge) is >= 0 and var next && --before[next] == 0) order[ready++] = next;
        }

        if (ready < nodes) return null;
        for (var i = 0; i < nodes; i++) before[order[i]] = nodes - 1 - i;
        return new Components(before, new bool[nodes]);
    }

    private static Components Search<TArcs>(TArcs arcs) where TArcs : struct, IArcs
    {
        var nodes = arcs.Nodes;
        int[] component = new int[nodes], index = new int[nodes], low = new int[nodes];
        int[] edge = new int[nodes], path = new int[nodes], open = new int[nodes];
        var cyclic = new List<bool>();
        var (visited, depth, opened) = (0, 0, 0);
        Array.Fill(component, -1);
        for (var root = 0; root < nodes; root++)
        {
            if (index[root] != 0) continue;
            Enter(root);
            while (depth > 0)
            {
                var node = path[depth - 1];
                if (edge[node] < arcs.EndOf(node))
                {
                    var next = arcs.Follow(node, edge[node]++);
                    if (next < 0 || component[next] >= 0) continue;
                    if (index[next] == 0) Enter(next);
                    else low[node] = Math.Min(low[node], index[next]);
                    continue;
                }

                depth--;
                if (depth > 0) low[path[depth - 1]] = Math.Min(low[path[depth - 1]], low[node]);
                if (low[node] == index[node]) Close(node);
            }
        }

        return new Components(component, [.. cyclic]);

        void Enter(int node)
        {
            index[node] = low[node] = ++visited;
            edge[node] = arcs.StartOf(node);
            path[depth++] = node;
            open[opened++] = node;
        }

        void Close(int node)
        {
            var number = cyclic.Count;
            var first = opened;
            do
            {
                first--;
                component[open[first]] = number;
            }
            while (open[first] != node);
            cyclic.Add(opened - first > 1);
            opened = first;
        }
    }
}
