using Faultline.Model.Collections;

namespace Faultline.Systems.Quorum;

/// <summary>
/// Consistent hashing: each node owns many places on a ring, and a key belongs to the nodes that come next after its hash.
/// </summary>
/// <remarks>
/// Karger et al. (1997), with virtual nodes as in Dynamo: a node that joins or leaves moves only its own share of the keys, and the others
/// take it over evenly.
/// </remarks>
internal sealed class Ring
{
    private readonly int _virtualNodes;
    private readonly int _replicas;
    private (ulong Token, NodeId Node)[] _tokens = [];
    private Placement?[] _placements = [];

    /// <param name="nodes">The nodes that own keys.</param>
    /// <param name="virtualNodes">The number of virtual nodes of each node.</param>
    /// <param name="replicas">The number of replicas of a key.</param>
    public Ring(IReadOnlyList<NodeId> nodes, int virtualNodes, int replicas)
    {
        (_virtualNodes, _replicas) = (virtualNodes, replicas);
        Use(nodes);
    }

    /// <summary>The nodes that own keys.</summary>
    public IReadOnlyList<NodeId> Nodes { get; private set; } = [];

    /// <summary>Replaces the nodes that own keys.</summary>
    public void Use(IReadOnlyList<NodeId> nodes)
    {
        Nodes = nodes;
        _tokens =
        [
            .. from node in nodes
               from place in Enumerable.Range(0, _virtualNodes)
               let token = StableHash.Mix(StableHash.Mix(StableHash.Start, (ulong)node.Number), (ulong)place)
               orderby token, node
               select (token, node),
        ];
        _placements = new Placement?[_tokens.Length];
    }

    /// <summary>Gets the replicas of a key.</summary>
    /// <param name="hash">The key's hash (<see cref="HashOf"/>).</param>
    public Placement PlaceOf(ulong hash)
    {
        var start = _tokens.CountWhile(hash, static (place, hash) => place.Token < hash) % _tokens.Length;
        return _placements[start] ??= From(start);
    }

    /// <summary>The places that a node owns, in ascending order.</summary>
    public IEnumerable<ulong> TokensOf(NodeId node) =>
        _tokens.Where(place => place.Node == node).Select(static place => place.Token);

    /// <summary>A place on the ring as an angle, in whole degrees.</summary>
    public static string AngleOf(ulong hash) => $"{Figures.Count((long)Math.BigMul(hash, 360UL, out _))}°";

    public static ulong HashOf(string key) => StableHash.Of(key);

    private Placement From(int start)
    {
        var order = new List<NodeId>();
        for (var i = 0; order.Count < Nodes.Count; i++)
        {
            var node = _tokens[(start + i) % _tokens.Length].Node;
            if (!order.Contains(node)) order.Add(node);
        }

        return new Placement([.. order], _replicas);
    }
}

/// <summary>The preference list of a key.</summary>
internal sealed class Placement(NodeId[] order, int replicas)
{
    /// <summary>Every node, in the order in which they are asked.</summary>
    public NodeId[] Order => order;

    /// <summary>The first of them, which keep the key.</summary>
    public NodeId[] Home { get; } = order[..Math.Min(replicas, order.Length)];

    public string Names { get; } = string.Join(' ', order.Take(replicas));

    public bool IsHome(NodeId node) => Array.IndexOf(Home, node) >= 0;
}
