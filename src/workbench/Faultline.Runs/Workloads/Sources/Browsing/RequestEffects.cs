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
    private const int LeastOperations = 3, LeastReads = 2;

    private readonly HashSet<string> _operations = [];

    /// <summary>The operations that have made each change, and those of them that are plain reads.</summary>
    private readonly Dictionary<string, (HashSet<string> All, HashSet<string> Reads)> _makers = [];

    private bool _usesSqlite;

    /// <summary>Learns from a request that has had its response.</summary>
    /// <param name="sent">The request with its calls, also those to SQLite.</param>
    /// <param name="isOfLoad">Whether a page has sent it before any input.</param>
    public Footprint Take(SentStep sent, bool isOfLoad)
    {
        var calls = sent.Calls.Where(call => !sent.IsRelay(call) && !idle.Has(call)).ToList();
        var files = sent.ChangedFiles.Except(idle.Files).Select(static file => $"{file.Node} {file.Path}");
        var changes = calls.Where(CallEffects.IsWrite).Select(static call => call.Name).Union(files).ToList();
        var operation = SharedRoutes.KeyOf(sent.Step);
        _operations.Add(operation);
        foreach (var change in changes)
        {
            _makers.TryAdd(change, ([], []));
            _makers[change].All.Add(operation);
            if (sent.Step.IsRead) _makers[change].Reads.Add(operation);
        }

        // The reads of SQLite show as no calls.
        _usesSqlite |= calls.Exists(static call => call.IsSqlite);
        var readsStore = calls.Exists(static call => call.Http is null && !call.IsWrite());
        return new Footprint(changes, readsStore || _usesSqlite || isOfLoad);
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
    private bool IsRoutine(string change)
    {
        var (all, reads) = _makers[change];
        return reads.Count >= LeastReads || (all.Count >= LeastOperations && 2 * all.Count > _operations.Count);
    }
}
