using Faultline.Programs.Exchanges;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.References;

/// <summary>Chooses the calls to SQLite and to files that belong to an operation.</summary>
/// <remarks>A database server's own files do not: the calls that it receives stand for them.</remarks>
internal static class LocalWrites
{
    /// <summary>More commits than these after the response are a heartbeat, and no job.</summary>
    private const int MaxLateCommits = 3;

    /// <summary>Gets an operation with those calls.</summary>
    /// <param name="sent">The operation, with its calls to other services.</param>
    /// <param name="rehearsal">Its workload.</param>
    /// <param name="session">The run in which it has just settled.</param>
    /// <param name="start">When it was sent.</param>
    public static SentStep AddTo(SentStep sent, Rehearsal rehearsal, Session session, TimeSpan start)
    {
        if (sent.Request is not { } request) return sent;
        var (all, end) = (session.Calls.WithLocalSince(start), start + sent.Reply.Duration);
        var servers = sent.Calls.Where(sent.IsRelay).Select(static call => call.Point.Callee).Append(request.Node)
            .ToHashSet();

        var commits = all.FindAll(call => call.IsSqlite && IsOfApplication(call.Point.Caller));
        var late = commits.Where(call => call.Time > end).ToLookup(static call => call.Site);
        commits.RemoveAll(call => call.Time > end && late[call.Site].Count() > MaxLateCommits);

        var files = WithoutTemporary(all.FindAll(call => call is { IsLocal: true, IsSqlite: false }
            && call.Time <= end && servers.Contains(call.Point.Caller) && !LogNames.Includes(call.Name)));
        var hasStore = commits.Count > 0 || sent.Calls.Any(call => rehearsal.IsWork(call) && !sent.IsRelay(call));
        var own = hasStore ? commits : files;
        return sent with
        {
            Calls = own.Count == 0 ? sent.Calls : all.FindAll(call => !call.IsLocal || own.Contains(call)),
            Files = hasStore ? files : [],
        };

        bool IsOfApplication(NodeId node) => servers.Contains(node) || !rehearsal.Cluster.SpecOf(node).IsDependency;
    }

    /// <summary>Gets the calls since a time, with the local ones of the sorts that an operation makes.</summary>
    public static List<MadeCall> Since(SentStep sent, Session session, TimeSpan start)
    {
        var usual = sent.Calls.Concat(sent.Files).Select(static call => call.Site).ToHashSet();
        return session.Calls.WithLocalSince(start).FindAll(call => !call.IsLocal || usual.Contains(call.Site));
    }

    private static List<MadeCall> WithoutTemporary(List<MadeCall> calls)
    {
        var temporary = PathsOf(LocalKind.Create).Intersect(PathsOf(LocalKind.Remove)).ToHashSet();
        return calls.FindAll(call => !temporary.Contains(call.Local!.Path));

        IEnumerable<string> PathsOf(LocalKind kind) =>
            calls.Where(call => call.Local!.Kind == kind).Select(static call => call.Local!.Path);
    }
}
