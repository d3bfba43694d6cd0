using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;

namespace Faultline.Checking.Decisions;

/// <summary>Checks validity: only proposed values are decided, and only after they were proposed.</summary>
/// <remarks>
/// The value is <see cref="NodeEvent.Text"/>; decisions without it cannot be checked. The proposals are the <see cref="Propose"/>
/// operations of the history with any outcome, because a failed proposal may still have been chosen. A proposal counts for its own
/// instance, which is the index of the decision.
/// </remarks>
/// <param name="most">The maximum number of different decisions to remember. Default: 1,048,576.</param>
public sealed class ValidityChecker(int most = 1 << 20) : INodeEventChecker
{
    private readonly HashSet<(long Index, ulong Value)> _kept = [];
    private readonly List<(NodeId Node, TimeSpan Time, long Index, string Value)> _decisions = [];
    private long _unchecked;

    /// <inheritdoc />
    public void Observe(NodeId node, TimeSpan time, in NodeEvent nodeEvent)
    {
        if (nodeEvent.Kind != NodeEventKind.Decided) return;
        var key = (nodeEvent.Index, StableHash.Of(nodeEvent.Text ?? ""));
        if (nodeEvent.Text is null || (_decisions.Count == most && !_kept.Contains(key))) _unchecked++;
        else if (_kept.Add(key)) _decisions.Add((node, time, nodeEvent.Index, nodeEvent.Text));
    }

    /// <inheritdoc />
    public CheckResult Conclude(History history)
    {
        ArgumentNullException.ThrowIfNull(history);
        var proposed = new Dictionary<(long Index, string Value), TimeSpan>();
        var instanceOf = new Dictionary<string, long>(StringComparer.Ordinal);
        foreach (var entry in history.Entries)
        {
            if (entry.Operation is not Propose propose) continue;
            proposed.TryAdd((propose.Instance, propose.Value), entry.Invoked.Time);
            instanceOf.TryAdd(propose.Value, propose.Instance);
        }

        return Judge((index, value) =>
        {
            if (proposed.TryGetValue((index, value), out var time)) return (time, null);
            return (null, instanceOf.TryGetValue(value, out var other)
                ? $"which was proposed only for instance {other}"
                : "which was never proposed");
        });
    }

    /// <summary>Completes the check with proposals that are not in a history.</summary>
    /// <param name="proposed">All proposed values, for any index.</param>
    /// <returns>The result.</returns>
    public CheckResult Conclude(IReadOnlySet<string> proposed)
    {
        ArgumentNullException.ThrowIfNull(proposed);
        return Judge((_, value) => proposed.Contains(value) ? (TimeSpan.Zero, null) : (null, "which was never proposed"));
    }

    private CheckResult Judge(Func<long, string, (TimeSpan? Proposed, string? Otherwise)> find)
    {
        var finding = new Finding();
        foreach (var (node, time, index, value) in _decisions)
        {
            var (proposed, otherwise) = find(index, value);
            if (proposed is { } at && at > time) otherwise = $"which was first proposed at {Words.Seconds(at)}";
            if (otherwise is not null)
                finding.Add(time, $"{node} decided {value} for index {index} at {Words.Seconds(time)}, {otherwise}");
        }

        return finding.Conclude(
            _unchecked == 0 ? null :
                $"{Figures.Count(_unchecked, "decision")} could not be checked: the value was not reported as text, or more than "
                + $"{Figures.Count(most)} different values were decided",
            $"{Figures.Count(_decisions.Count, "different decision")}, all of proposed values");
    }
}
