using Faultline.Checking.Graphs;

namespace Faultline.Checking.Transactions;

/// <summary>A graph of transactions in arrays. The edges of a node are stored consecutively.</summary>
/// <param name="Starts">The index of the first edge of each node. The edges of a node end where those of the next begin.</param>
/// <param name="To">The node to which each edge leads.</param>
/// <param name="Kind">The kind of each edge.</param>
/// <param name="Original">For a subgraph: the node numbers in the whole graph; otherwise null.</param>
internal sealed record DependencyGraph(int[] Starts, int[] To, EdgeKind[] Kind, int[]? Original)
{
    public int Nodes => Starts.Length - 1;

    public static DependencyGraph Create(int nodes, Column<int> from, Column<int> to, Column<EdgeKind> kind)
    {
        var starts = new int[nodes + 1];
        for (var i = 0; i < from.Count; i++) starts[from[i] + 1]++;
        for (var i = 0; i < nodes; i++) starts[i + 1] += starts[i];
        var next = starts[..^1];
        var targets = new int[from.Count];
        var labels = new EdgeKind[from.Count];
        for (var i = 0; i < from.Count; i++)
        {
            var place = next[from[i]]++;
            targets[place] = to[i];
            labels[place] = kind[i];
        }

        return new DependencyGraph(starts, targets, labels, null);
    }

    /// <summary>The subgraph of the components with several nodes.</summary>
    public DependencyGraph Within(Components components)
    {
        var original = new List<int>();
        var renumbered = new int[Nodes];
        for (var node = 0; node < Nodes; node++)
        {
            renumbered[node] = original.Count;
            if (components.IsCyclic(node)) original.Add(node);
        }

        Column<int> from = new(), to = new();
        var kind = new Column<EdgeKind>();
        foreach (var node in original)
        {
            for (var edge = Starts[node]; edge < Starts[node + 1]; edge++)
            {
                if (components.Of[To[edge]] != components.Of[node]) continue;
                from.Add(renumbered[node]);
                to.Add(renumbered[To[edge]]);
                kind.Add(Kind[edge]);
            }
        }

        return Create(original.Count, from, to, kind) with { Original = [.. original] };
    }
}
