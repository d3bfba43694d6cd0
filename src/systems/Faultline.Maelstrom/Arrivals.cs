namespace Faultline.Maelstrom;

/// <summary>Counts the messages that are on their way from node to node, so that reads can queue behind them.</summary>
/// <remarks>
/// The original takes the next message for a node and sleeps until it is due. A client's read waits behind it and sees more than it
/// would have seen, which shortens the measured latencies of broadcasts by the mean time between two messages. Its published figures,
/// and the limits of exercises that were set with it, include that.
/// </remarks>
internal sealed class Arrivals
{
    private readonly Dictionary<NodeId, int> _counts = [];

    /// <summary>Gets whether a message is on its way to a node.</summary>
    public bool AreExpected(NodeId node) => _counts.GetValueOrDefault(node) > 0;

    /// <summary>A message to a node was sent.</summary>
    public void Add(NodeId node) => _counts[node] = _counts.GetValueOrDefault(node) + 1;

    /// <summary>A message has arrived; it can be a duplicate.</summary>
    public void Remove(NodeId node) => _counts[node] = Math.Max(0, _counts.GetValueOrDefault(node) - 1);

    /// <summary>Messages that should have arrived by now are lost.</summary>
    public void Clear(NodeId node) => _counts.Remove(node);
}
