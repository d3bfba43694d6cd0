using Faultline.Checking.Verdicts;

namespace Faultline.Checking.Decisions;

/// <summary>
/// Checks that the ids of each node ascend, even across restarts, and that ids of different nodes are ordered if they were issued far
/// enough apart.
/// </summary>
/// <param name="within">Ids issued less than this apart by different nodes may be in any order.</param>
public sealed class IdOrderChecker(TimeSpan within) : INodeEventChecker
{
    private readonly Dictionary<NodeId, Issue> _lastOf = [];
    private readonly Queue<Issue> _recent = new();
    private readonly Finding _finding = new();

    /// <summary>The highest id that is older than the bound.</summary>
    private Issue? _highest;
    private long _ids;

    /// <inheritdoc />
    public void Observe(NodeId node, TimeSpan time, in NodeEvent nodeEvent)
    {
        if (nodeEvent.Kind != NodeEventKind.Issued) return;
        _ids++;
        var issue = new Issue(new UInt128(unchecked((ulong)nodeEvent.Index), nodeEvent.Digest), node, time, nodeEvent.Text);
        while (_recent.TryPeek(out var old) && time - old.Time > within)
        {
            _recent.Dequeue();
            if (_highest is null || old.Order > _highest.Value.Order) _highest = old;
        }

        // Equal ids are not reported here: uniqueness is a separate guarantee.
        if (_lastOf.TryGetValue(node, out var last) && last.Order > issue.Order) Report(last, issue);
        else if (_highest is { } highest && highest.Order > issue.Order) Report(highest, issue);
        _lastOf[node] = issue;
        _recent.Enqueue(issue);
    }

    /// <inheritdoc />
    public CheckResult Conclude(History history) => _finding.Conclude(null, $"{Figures.Count(_ids, "id")}, all in order");

    private void Report(in Issue before, in Issue after) => _finding.Add(after.Time, !_finding.IsFirst ? null
        : $"{after.Node} issued {after.Id} at {Words.Seconds(after.Time)}, which sorts before {before.Id}, issued by {before.Node} at "
            + Words.Seconds(before.Time));

    private readonly record struct Issue(UInt128 Order, NodeId Node, TimeSpan Time, string? Id);
}
