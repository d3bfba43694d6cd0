using Faultline.Exploring;

namespace Faultline.Workbench.Proofs;

/// <summary>The ways in which the other hosts can be split between the two copies of a liar.</summary>
internal static class LiarSides
{
    private const int MaxNodes = 7;

    /// <summary>
    /// Every split of the other nodes that gives each copy one at least. Clients take turns, since copies that get the same requests have
    /// little to disagree about.
    /// </summary>
    /// <returns>The liars to explore; a single null if no node lies.</returns>
    /// <exception cref="BadInputException">The case cannot have this liar.</exception>
    public static IReadOnlyList<Liar?> Of(NodeId? liar, Cluster hosts)
    {
        if (liar is not { } node) return [null];
        if (!hosts.Nodes.Contains(node)) throw new BadInputException($"{node} cannot lie: name a node from n1 to {hosts.Nodes[^1]}");
        if (hosts.Nodes.Count is < 3 or > MaxNodes)
            throw new BadInputException($"a case with a liar needs 3 to {MaxNodes} nodes, and this one has {hosts.Nodes.Count}");
        NodeId[] others = [.. hosts.Nodes.Where(other => other != node)];
        var clients = hosts.Clients.Where(static (_, place) => place % 2 == 1);
        return
        [
            .. Enumerable.Range(1, (1 << others.Length) - 2).Select(split =>
                new Liar(node, [.. others.Where((_, place) => (split >> place) % 2 == 1), .. clients])),
        ];
    }
}
