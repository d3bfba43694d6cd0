using Faultline.Checking.Decisions;
using Faultline.Checking.Verdicts;

namespace Faultline.Internet.Shared;

/// <summary>The check of a guarantee in one run. By default, it looks only at the events that nodes count.</summary>
internal abstract class RunCheck : INodeEventChecker
{
    protected Violations Violations { get; } = new();

    public virtual void Observe(NodeId node, TimeSpan time, in NodeEvent nodeEvent)
    {
        if (nodeEvent is { Kind: NodeEventKind.Counted, Text: { } text }) OnCounted(node, time, text, nodeEvent);
    }

    public abstract CheckResult Conclude(History history);

    /// <summary>Called for each <see cref="NodeEventKind.Counted"/> event, with its text. Default: nothing.</summary>
    protected virtual void OnCounted(NodeId node, TimeSpan time, string text, in NodeEvent nodeEvent)
    {
    }
}
