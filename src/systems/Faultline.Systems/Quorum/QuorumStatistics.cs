namespace Faultline.Systems.Quorum;

/// <summary>Shows how the ring divides the keys among the nodes.</summary>
internal sealed class QuorumStatistics : SystemStatistics
{
    private readonly HashSet<(NodeId Node, ulong Key)> _copies = [];

    public override void OnEvent(TimeSpan time, NodeId node, in NodeEvent nodeEvent)
    {
        if (nodeEvent.Kind == NodeEventKind.Stored) _copies.Add((node, nodeEvent.Digest));
    }

    public override IEnumerable<(string Name, string Value)> Describe(History history)
    {
        if (_copies.Count == 0) yield break;
        var keys = _copies.DistinctBy(static copy => copy.Key).Count();
        var shares = _copies.CountBy(static copy => copy.Node).OrderBy(static share => share.Key)
            .Select(static share => $"{Figures.Count(share.Value)} on {share.Key}");
        yield return ("keys", $"{Figures.Count(keys)} written; replicas: {string.Join(", ", shares)}");
    }
}
