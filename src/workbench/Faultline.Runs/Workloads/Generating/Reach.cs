using Faultline.Programs.Sessions;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Requests;
using Faultline.Workbench.Workloads.Sending;
using Faultline.Workbench.Workloads.Sources.Browsing;

namespace Faultline.Workbench.Workloads.Generating;

/// <summary>Records how far the requests have got with each operation.</summary>
internal sealed class Reach(BoundCluster cluster)
{
    private const int MaxCalls = 12, MaxNamed = 25;

    private readonly OrderedDictionary<string, ReachedOperation> _operations = [];

    private readonly Dictionary<string, RequestTrace> _traces = [];

    /// <summary>The expected operations whose turn has not come.</summary>
    private readonly HashSet<string> _waiting = [];

    public IEnumerable<ReachedOperation> Operations => _operations.Values;

    /// <summary>Gets what could not be used, each with its reason or its remedy.</summary>
    public List<string> Gaps { get; } = [];

    /// <summary>Gets a sentence for each operation that has got 500, by its service and its key.</summary>
    public OrderedDictionary<string, string> ServerErrors { get; } = [];

    /// <summary>Gets the sites that a browser has walked through.</summary>
    public List<WalkedSite> Walks { get; } = [];

    public WriteSigns Signs { get; set; }

    /// <summary>Gets the nodes that writes have called with HTTP. Users do not talk to those.</summary>
    public HashSet<NodeId> Backends { get; } = [];

    /// <summary>Gets or sets whether the time limit has cut the search short.</summary>
    public bool IsHurried { get; set; }

    /// <summary>Gets what was saved of another search.</summary>
    public static Reach Of(BoundCluster cluster, SavedReach saved)
    {
        var reach = new Reach(cluster) { Signs = saved.Signs };
        reach.Gaps.AddRange(saved.Gaps);
        reach.Walks.AddRange(saved.Walks);
        foreach (var (key, operation, gap) in saved.Operations) reach._operations[key] = operation with { Gap = gap };
        foreach (var (key, sentence) in saved.ServerErrors) reach.ServerErrors[key] = sentence;
        foreach (var (key, trace) in saved.Traces) reach._traces[key] = trace;
        return reach;
    }

    /// <summary>Gets all that a test needs of it once its workload is made.</summary>
    public SavedReach Save(RequestList requests) => new(
        [.. _operations.Select(static pair => new SavedOperation(pair.Key, pair.Value, pair.Value.Gap))],
        [.. Gaps], Signs, [.. ServerErrors.Select(static error => new SavedError(error.Key, error.Value))],
        requests.Steps.Where(step => TraceOf(step) is not null).ToDictionary(KeyOfTrace, step => TraceOf(step)!))
    {
        Walks = [.. Walks],
    };

    /// <summary>Gets what a write has caused when it worked, or else another of its operation; null for none.</summary>
    public RequestTrace? TraceOf(Step step) =>
        _traces.GetValueOrDefault(KeyOfTrace(step)) ?? _traces.GetValueOrDefault(step.Key);

    /// <summary>Keeps the calls and the files of a write that has worked.</summary>
    public void Trace(SentStep sent)
    {
        if (sent.Step.IsRead || !sent.HasWorked) return;
        var trace = _traces[KeyOfTrace(sent.Step)] = RequestTrace.Of(sent);
        _traces.TryAdd(sent.Step.Key, trace);
    }

    /// <summary>Notes why some parts of a source were left out, if any were.</summary>
    public void NoteSkipped(string what, IEnumerable<string> reasons)
    {
        var distinct = reasons.Distinct().ToList();
        var more = distinct.Count > MaxNamed ? $"; and {distinct.Count - MaxNamed} more" : "";
        if (distinct.Count > 0) Gaps.Add($"{what}: {string.Join("; ", distinct.Take(MaxNamed))}{more}");
    }

    public void NoteNotGenerated(string protocol, string place) =>
        Gaps.Add($"{protocol} at {place}: such requests are not generated, so run a test after --");

    /// <summary>Gets what has become of an operation; null if it is not known.</summary>
    public ReachedOperation? Find(NodeId node, string operation) =>
        _operations.GetValueOrDefault(KeyOf(node, operation));

    /// <summary>Removes an operation that was only guessed.</summary>
    public void Forget(NodeId node, string operation)
    {
        _operations.Remove(KeyOf(node, operation));
        _waiting.Remove(KeyOf(node, operation));
    }

    /// <summary>Adds an operation that exists, and whose turn is still to come.</summary>
    public void Expect(NodeId node, string operation, bool isRead = false)
    {
        var key = KeyOf(node, operation);
        if (!_operations.TryAdd(key, new(cluster.NameOf(node), operation, !isRead))) return;
        _waiting.Add(key);
        Explain(key, WriteGap.SearchEnded);
    }

    /// <summary>Says why an operation is not sent, unless it has been.</summary>
    public void Skip(NodeId node, string operation, WriteGap gap, bool isRead = false)
    {
        Expect(node, operation, isRead);
        var key = KeyOf(node, operation);
        if (_waiting.Remove(key)) Explain(key, gap);
    }

    /// <summary>Blames the time limit for the operations whose turn has not come.</summary>
    public void RunOutOfTime()
    {
        foreach (var key in _waiting) Explain(key, WriteGap.Stopped);
    }

    /// <summary>Keeps the first success of an operation, or else its last error.</summary>
    public void Take(SentStep sent)
    {
        if (sent.Request?.Node is not { } node) return;
        var step = sent.Step;
        _waiting.Remove(KeyOf(node, step.Operation));
        if (sent.Reply.Status == 500)
            ServerErrors.TryAdd(KeyOf(node, step.Operation), Complaints.Describe(step.Operation, sent.Log));
        if (sent.HasWorked && !step.IsRead)
            Backends.UnionWith(
                sent.Calls.Where(static call => call.Http is not null).Select(static call => call.Point.Callee));
        if (_operations.GetValueOrDefault(KeyOf(node, step.Operation)) is not { Worked: true }) Describe(sent);
    }

    /// <summary>Takes the operations that have worked in another workload of the project.</summary>
    public void AddWorking(Reach other)
    {
        foreach (var (key, operation) in other._operations.Where(static pair => pair.Value.Worked))
            _operations[key] = operation;
    }

    /// <summary>Lets a request stand for its operation.</summary>
    public void Describe(SentStep sent)
    {
        var (step, node) = (sent.Step, sent.Request!.Node);
        var calls = sent.Calls.OrderBy(static call => !call.IsWrite())
            .Select(call => $"{cluster.NameOf(call.Point.Callee)}: {call.Name}");
        _operations[KeyOf(node, step.Operation)] = new(cluster.NameOf(node), step.Operation, !step.IsRead)
        {
            Status = sent.Reply.Status > 0 ? sent.Reply.Status : null,
            Error = sent.HasWorked ? null : Page.Describe(sent.Reply),
            Calls = sent.HasWorked ? [.. calls.Distinct().Take(MaxCalls)] : [],
            Gap = GapOf(sent),
        };
    }

    private static string KeyOf(NodeId node, string operation) => $"{node} {Step.KeyOf(operation)}";

    private static string KeyOfTrace(Step step) => $"{step.Key}\n{step.Name}";

    private static WriteGap? GapOf(SentStep sent)
    {
        if (sent.HasWorked) return null;
        return Site.IsDenial(sent.Reply) ? WriteGap.NeedsLogin : WriteGap.NoValidRequest;
    }

    private void Explain(string key, WriteGap gap) =>
        _operations[key] = _operations[key] with { Gap = gap, Error = $"not sent: {gap.Describe()}" };
}
