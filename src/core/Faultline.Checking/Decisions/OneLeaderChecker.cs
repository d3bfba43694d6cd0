using Faultline.Checking.Verdicts;

namespace Faultline.Checking.Decisions;

/// <summary>Checks that each term, ballot or view has at most one leader.</summary>
/// <remarks>A node may become leader of the same term again, and two nodes may lead different terms at the same time.</remarks>
/// <param name="window">The number of latest terms to remember. Default: 65,536, which need at most 2 MB.</param>
public sealed class OneLeaderChecker(int window = 1 << 16) : INodeEventChecker
{
    private readonly FirstSayings _leaders = new(window);
    private readonly Finding _finding = new();
    private long _elections;

    /// <inheritdoc />
    public void Observe(NodeId node, TimeSpan time, in NodeEvent nodeEvent)
    {
        if (nodeEvent.Kind != NodeEventKind.BecameLeader) return;
        _elections++;
        if (!_leaders.TryGetFirst(node, time, nodeEvent, out var first) || first.Node == node.Number) return;
        _finding.Add(time, !_finding.IsFirst ? null :
            $"{node} became leader in term {nodeEvent.Index} at {Words.Seconds(time)}, but "
            + $"{new NodeId(first.Node)} had become leader in it at {Words.Seconds(first.Time)}");
    }

    /// <inheritdoc />
    public CheckResult Conclude(History history) => _finding.Conclude(
        _leaders.TooOld == 0 ? null :
            $"{Figures.Count(_leaders.TooOld, "election")} of {Figures.Count(_elections)} came after "
            + $"{Figures.Count(window)} later terms and could not be compared; use a larger window",
        $"{Figures.Count(_elections, "election")}, one leader in each term");
}
