namespace Faultline.Maelstrom.Labs;

/// <summary>Two sides and a node between them. With an odd number of nodes, that gives either a majority.</summary>
internal sealed record Quorums(NodeId[] Left, NodeId Shared, NodeId[] Right)
{
    public static Quorums Draw(Schedule run)
    {
        var nodes = run.Shuffled(run.Nodes);
        var middle = (nodes.Length - 1) / 2;
        return new Quorums(nodes[..middle], nodes[middle], nodes[(middle + 1)..]);
    }
}
