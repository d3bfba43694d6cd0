using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.Workloads.Sources.Browsing;

/// <summary>What the project has done for one request of a page.</summary>
/// <param name="Changes">The names of its calls that may write, and the files that it has changed.</param>
/// <param name="MayOnlyRead">Whether a lack of changes means anything: it may else have changed only memory.</param>
internal sealed record Footprint(IReadOnlyList<string> Changes, bool MayOnlyRead);

/// <summary>Tells by their footprints which requests write, for front ends that use <c>POST</c> to read too.</summary>
/// <param name="idle">What the project does without any request.</param>
internal sealed class RequestEffects(IdleCalls idle)
{
    private const int LeastReads = 2;

    /// <summary>The reads that have made each change, if its name says what it changes.</summary>
    private readonly Dictionary<string, HashSet<string>> _readers = [];

    private bool _usesSqlite;

    /// <summary>Learns from a request that has had its response.</summary>
    /// <param name="sent">The request with its calls, also those to SQLite.</param>
    /// <param name="isOfLoad">Whether a page has sent it before any input.</param>
    public Footprint Take(SentStep sent, bool isOfLoad)
    {
        var calls = sent.Calls.Where(call => !PassesOn(sent, call) && !idle.Has(call)).ToList();
        var files = sent.ChangedFiles.Except(idle.Files).Select(static file => $"{file.Node} {file.Path}");
        var writes = calls.FindAll(CallEffects.IsWrite);
        var named = writes.Where(HasTellingName).Select(static call => call.Name).Union(files).ToList();
        foreach (var change in named.Where(_ => sent.Step.IsRead || isOfLoad))
        {
            _readers.TryAdd(change, []);
            _readers[change].Add(SharedRoutes.KeyOf(sent.Step));
        }

        // The reads of SQLite show as no calls.
        _usesSqlite |= calls.Exists(static call => call.IsSqlite);
        var readsStore = calls.Exists(static call => call.Http is null && !call.IsWrite());
        var changes = named.Union(writes.Select(static call => call.Name));
        return new Footprint([.. changes], readsStore || _usesSqlite || isOfLoad);
    }

    /// <summary>Gets whether a <c>POST</c> has worked, and has probably changed nothing.</summary>
    public bool IsIdle(PageRequest request) => ShowsNoChange(request) && request.Footprint!.MayOnlyRead;

    /// <summary>Gets whether a request is a read for all that is known so far. A form that is refused is not.</summary>
    public bool IsQuery(PageRequest request) => IsIdle(request) && !request.Step.Samples.Any();

    /// <summary>Marks the reads of a whole walk, and leaves out the idle tries of operations that do write.</summary>
    public List<PageRequest> Sort(List<PageRequest> requests)
    {
        var changing = requests.FindAll(
            request => request is { IsWrite: true, HasWorked: true } && !ShowsNoChange(request));
        var writes = changing.Select(OperationOf).ToHashSet();
        var texts = changing.Select(static request => (request.Url, request.Step.Body)).ToHashSet();
        var reads = requests.Where(IsQuery).Select(OperationOf).Except(writes).ToHashSet();
        var sorted = new List<PageRequest>();
        foreach (var request in requests)
        {
            var operation = OperationOf(request);
            var isOfRead = reads.Contains(operation) && request.HasWorked;
            var hasWrittenOnce = texts.Contains((request.Url, request.Step.Body));
            if (isOfRead || (IsQuery(request) && !hasWrittenOnce)) sorted.Add(request.AsQuery());
            else if (!IsIdle(request) || !writes.Contains(operation)) sorted.Add(request);
        }

        return sorted;
    }

    private static string OperationOf(PageRequest request) => SharedRoutes.KeyOf(request.Step);

    /// <summary>A proxy may also use an unknown protocol, such as FastCGI. Then its callee's calls count.</summary>
    private static bool PassesOn(SentStep sent, MadeCall call)
    {
        if (sent.IsRelay(call)) return true;
        var isOfProxy = call.Protocol == ProtocolNames.Unknown && call.Point.Caller == sent.Request!.Node;
        return isOfProxy && sent.Calls.Any(other => other.Point.Caller == call.Point.Callee);
    }

    /// <summary>All commits of SQLite have one name, and so have the reads and writes of an unknown protocol.</summary>
    private static bool HasTellingName(MadeCall call) => call is { Access: DataAccess.Writes, IsSqlite: false };

    /// <summary>A login may only sign a token, and a deletion must never be sent as a read.</summary>
    private static bool MayNeedNoChange(Step step)
    {
        var operation = SharedRoutes.KeyOf(step);
        return AccountNames.IsPassword(step.Body) || OperationNames.IsLogin(operation)
            || OperationNames.IsDeletion(operation) || OperationNames.IsHazard(operation);
    }

    private bool ShowsNoChange(PageRequest request) =>
        request is { Step.Method: "POST", HasWorked: true, Reply: { Status: 200, Body: not "" }, Footprint: { } own }
        && own.Changes.All(IsRoutine) && !MayNeedNoChange(request.Step);

    /// <summary>Reads make such a change too, as when they renew a session.</summary>
    private bool IsRoutine(string change) => _readers.GetValueOrDefault(change)?.Count >= LeastReads;
}
