using Faultline.Checking.Verdicts;

namespace Faultline.Checking.Decisions;

/// <summary>Checks agreement: no two nodes decide different values for the same index.</summary>
/// <remarks>
/// A node that contradicts itself is covered by <see cref="IntegrityChecker"/>. Decisions for indexes outside the window cannot be
/// compared, and the result is then at best undecided.
/// </remarks>
/// <param name="window">The number of latest indexes to remember. Default: 1,048,576, which need at most 32 MB.</param>
public sealed class AgreementChecker(int window = 1 << 20) : INodeEventChecker
{
    private readonly FirstSayings _decisions = new(window);
    private readonly Finding _finding = new();
    private long _decided;

    /// <inheritdoc />
    public void Observe(NodeId node, TimeSpan time, in NodeEvent nodeEvent)
    {
        if (nodeEvent.Kind != NodeEventKind.Decided) return;
        _decided++;
        if (!_decisions.TryGetFirst(node, time, nodeEvent, out var first)) return;
        if (first.Digest == nodeEvent.Digest || first.Node == node.Number) return;
        _finding.Add(time, !_finding.IsFirst ? null :
            $"{node} decided {FirstSayings.ValueOf(nodeEvent)} for index {nodeEvent.Index} at "
                + $"{Words.Seconds(time)}, but "
            + $"{new NodeId(first.Node)} had decided {_decisions.ValueOf(first)} at {Words.Seconds(first.Time)}");
    }

    /// <inheritdoc />
    public CheckResult Conclude(History history) => _finding.Conclude(
        _decisions.TooOld == 0 ? null :
            $"{Figures.Count(_decisions.TooOld, "decision")} of {Figures.Count(_decided)} came after "
            + $"{Figures.Count(window)} later indexes and could not be compared; use a larger window",
        $"{Figures.Count(_decided, "decision")} agree");
}
