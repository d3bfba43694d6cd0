namespace Faultline.Systems.Streams;

/// <summary>Counts the segments with data, and those that repeat earlier data.</summary>
internal sealed class StreamStatistics : SystemStatistics
{
    /// <summary>The sequence number that follows all data so far, for each direction of a connection.</summary>
    private readonly Dictionary<(NodeId, int, NodeId, int), long> _ends = [];

    private long _sent;
    private long _retransmitted;

    public override bool CountsMessages => true;

    public override void OnSent(NodeId sender, NodeId receiver, Message message)
    {
        if (message is not Segment { IsPlausible: true } segment) return;
        var direction = (sender, segment.SourcePort, receiver, segment.DestinationPort);
        if (segment.Has(SegmentControl.Synchronize)) _ends.Remove(direction);
        if (segment.Payload.Length == 0) return;

        _sent++;
        var end = _ends.GetValueOrDefault(direction);
        if (segment.SequenceNumber < end) _retransmitted++;
        _ends[direction] = Math.Max(end, segment.SequenceNumber + segment.Payload.Length);
    }

    public override IEnumerable<(string Name, string Value)> Describe(History history)
    {
        if (_sent == 0) yield break;
        yield return ("segments",
            $"{Figures.Count(_sent)} with data, including {Figures.Count(_retransmitted, "retransmission")}");
    }
}
