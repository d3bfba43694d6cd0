using Faultline.Checking.Verdicts;

namespace Faultline.Checking.Decisions;

/// <summary>Checks integrity: no node decides two different values for the same index, even after restarts.</summary>
/// <remarks>Deciding the same value again, for example when a node recovers its log, is allowed.</remarks>
/// <param name="window">
/// The number of latest indexes to remember for each node. Default: 262,144, which need at most 8 MB per node.
/// </param>
public sealed class IntegrityChecker(int window = 1 << 18) : INodeEventChecker
{
    private readonly Dictionary<int, FirstSayings> _decisionsOfNode = [];
    private readonly Finding _finding = new();
    private long _decided;

    /// <inheritdoc />
    public void Observe(NodeId node, TimeSpan time, in NodeEvent nodeEvent)
    {
        if (nodeEvent.Kind != NodeEventKind.Decided) return;
        _decided++;
        if (!_decisionsOfNode.TryGetValue(node.Number, out var decisions))
            _decisionsOfNode.Add(node.Number, decisions = new FirstSayings(window));
        if (!decisions.TryGetFirst(node, time, nodeEvent, out var first) || first.Digest == nodeEvent.Digest) return;
        _finding.Add(time, !_finding.IsFirst ? null :
            $"{node} decided {FirstSayings.ValueOf(nodeEvent)} for index {nodeEvent.Index} at "
                + $"{Words.Seconds(time)}, but had "
            + $"itself decided {decisions.ValueOf(first)} at {Words.Seconds(first.Time)}");
    }

    /// <inheritdoc />
    public CheckResult Conclude(History history)
    {
        var tooOld = _decisionsOfNode.Values.Sum(static decisions => decisions.TooOld);
        return _finding.Conclude(
            tooOld == 0 ? null :
                $"{Figures.Count(tooOld, "decision")} of {Figures.Count(_decided)} came after "
                    + $"{Figures.Count(window)} later "
                + "indexes of the same node and could not be compared; use a larger window",
            $"{Figures.Count(_decided, "decision")} of {Figures.Count(_decisionsOfNode.Count, "node")}, none changed");
    }
}
