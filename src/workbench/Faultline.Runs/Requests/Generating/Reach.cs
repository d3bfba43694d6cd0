using Faultline.Programs.Sessions;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Branching;

namespace Faultline.Workbench.Requests.Generating;

/// <summary>Records how far the requests have got with each operation.</summary>
internal sealed class Reach(BoundCluster cluster)
{
    private const int MaxCalls = 12;

    private readonly OrderedDictionary<string, ReachedOperation> _operations = [];

    public IEnumerable<ReachedOperation> Operations => _operations.Values;

    /// <summary>Gets what could not be used, each with its reason or its remedy.</summary>
    public List<string> Gaps { get; } = [];

    /// <summary>Gets the nodes that writes have called with HTTP. Users do not talk to those.</summary>
    public HashSet<NodeId> Backends { get; } = [];

    /// <summary>Gets the distinct writes of each operation, by its <see cref="Step.Key"/>.</summary>
    public Dictionary<string, MadeCall[]> Writes { get; } = [];

    /// <summary>Adds an operation that has not been sent.</summary>
    public void Expect(NodeId node, string operation, string reason)
    {
        var step = new Step("", operation.Split(' ')[0], "") { Operation = operation };
        _operations.TryAdd($"{node} {step.Key}", new(cluster.NameOf(node), operation, !step.IsRead) { Error = reason });
    }

    /// <summary>Keeps the first success of an operation, or else its last error.</summary>
    public void Take(SentStep sent)
    {
        if (sent.Request?.Node is not { } node) return;
        var step = sent.Step;
        if (sent.HasWorked && !step.IsRead)
            Backends.UnionWith(
                sent.Calls.Where(static call => call.Http is not null).Select(static call => call.Point.Callee));
        if (_operations.GetValueOrDefault($"{node} {step.Key}") is { Worked: true }) return;

        Writes[step.Key] = [.. sent.Calls.Where(CallEffects.IsWrite).DistinctBy(static call => call.Site)];
        var calls = sent.Calls.OrderBy(static call => !call.IsWrite())
            .Select(call => $"{cluster.NameOf(call.Point.Callee)}: {call.Name}");
        _operations[$"{node} {step.Key}"] = new(cluster.NameOf(node), step.Operation, !step.IsRead)
        {
            Status = sent.Reply.Status > 0 ? sent.Reply.Status : null,
            Error = sent.HasWorked ? null : Page.Describe(sent.Reply),
            Calls = sent.HasWorked ? [.. calls.Distinct().Take(MaxCalls)] : [],
        };
    }
}
