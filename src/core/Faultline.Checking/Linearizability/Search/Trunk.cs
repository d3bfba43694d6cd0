namespace Faultline.Checking.Linearizability.Search;

/// <summary>The orders that led to some configurations, stored as a tree that shares common prefixes.</summary>
/// <remarks>
/// Configurations of the same moment usually differ only in their last few operations. Their common prefix is regularly moved to a plain
/// list, so a long history costs four bytes per operation.
/// </remarks>
internal sealed class Trunk
{
    /// <summary>The root of the tree.</summary>
    public const int Root = 0;

    private const int MinGrowth = 1 << 12;

    private readonly List<int> _settled = [];
    private readonly List<(int Parent, int Operation)> _nodes = [default];
    private int _cutAt = MinGrowth;

    /// <summary>Whether the tree has grown enough to be worth cutting.</summary>
    public bool IsOvergrown => Count >= _cutAt;

    /// <summary>The number of nodes.</summary>
    public int Count => _nodes.Count;

    /// <summary>Adds an operation after a node.</summary>
    public int Grow(int parent, int operation)
    {
        _nodes.Add((parent, operation));
        return Count - 1;
    }

    /// <summary>Discards nodes that lead to none of the given ones, and moves the prefix common to all of them to the list.</summary>
    /// <param name="tips">The nodes; replaced by their new numbers.</param>
    public void Cut(Span<int> tips)
    {
        // A parent has a smaller number than its children.
        var children = new int[Count];
        var child = new int[Count];
        var isKept = new bool[Count];
        foreach (var tip in tips)
        {
            isKept[tip] = true;

            // Two children mark a tip as the end of the common prefix.
            children[tip] = 2;
        }

        for (var node = Count - 1; node > Root; node--)
        {
            if (!isKept[node]) continue;
            isKept[_nodes[node].Parent] = true;
            children[_nodes[node].Parent]++;
            child[_nodes[node].Parent] = node;
        }

        var root = Root;
        while (children[root] == 1)
        {
            root = child[root];
            _settled.Add(_nodes[root].Operation);
        }

        var numbers = new int[Count];
        var count = 1;
        for (var node = root + 1; node < numbers.Length; node++)
        {
            if (!isKept[node]) continue;
            numbers[node] = count;
            _nodes[count] = (numbers[_nodes[node].Parent], _nodes[node].Operation);
            count++;
        }

        foreach (ref var tip in tips) tip = numbers[tip];
        _nodes.RemoveRange(count, Count - count);
        _cutAt = Math.Max(MinGrowth, 2 * count);
    }

    /// <summary>The operations up to a node, in order.</summary>
    public int[] OrderTo(int node)
    {
        var length = 0;
        for (var at = node; at != Root; at = _nodes[at].Parent) length++;
        var order = new int[_settled.Count + length];
        _settled.CopyTo(order);
        for (var at = node; at != Root; at = _nodes[at].Parent) order[_settled.Count + --length] = _nodes[at].Operation;
        return order;
    }
}
