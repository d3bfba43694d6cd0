using Faultline.Programs.Sessions;

namespace Faultline.Workbench.Experiments.Predicting;

/// <summary>What one request reads and writes, in which transactions and under which locks.</summary>
internal sealed class OperationModel
{
    /// <summary>The last reads before a write are its checks. Earlier ones mostly find the user.</summary>
    private const int LastReads = 3;

    /// <summary>A loop over many rows says no more than its beginning.</summary>
    private const int MaxCalls = 300;

    /// <param name="calls">Its calls without any fault, in order.</param>
    /// <param name="matters">Says which writes are its own work.</param>
    public OperationModel(IEnumerable<MadeCall> calls, Func<MadeCall, bool> matters)
    {
        Calls = [.. calls.Take(MaxCalls)];
        Accesses =
        [
            .. Calls.SelectMany(StatementReader.AccessesOf)
                .Where(access => access.Kind == AccessKind.Read || matters(access.Call)),
        ];
        Writes = [.. Accesses.Where(static access => access.Kind != AccessKind.Read)];
        Durable = CallEffects.Durable(Calls, matters);
    }

    public IReadOnlyList<MadeCall> Calls { get; }

    /// <summary>Gets its reads, and the writes that matter, in order.</summary>
    public IReadOnlyList<Access> Accesses { get; }

    public IReadOnlyList<Access> Writes { get; }

    /// <summary>Gets the ends of its transactions that write, and its writes outside of any.</summary>
    public IReadOnlyList<MadeCall> Durable { get; }

    /// <summary>Gets whether all its writes are SQL, so that it knows their rows and columns.</summary>
    public bool IsExact => Durable.Count > 0 && Durable.All(static call => call.IsSql);

    /// <summary>Gets whether it writes only to SQLite or to files.</summary>
    public bool IsLocal => Durable.Count > 0 && Durable.All(static call => call.IsLocal);

    /// <summary>Gets the reads without a lock on which its first write probably depends.</summary>
    public IEnumerable<Access> Checks => Accesses.TakeWhile(static access => access.Kind == AccessKind.Read)
        .TakeLast(Writes.Count == 0 ? 0 : LastReads).Where(static read => !read.Locks);

    /// <summary>Gets the last earlier read whose result a write may change; null for none, or under a lock.</summary>
    public Access? GuardOf(Access write)
    {
        var reads = Accesses.TakeWhile(access => !ReferenceEquals(access, write))
            .Where(static access => access.Kind == AccessKind.Read).ToList();
        if (reads.Exists(read => read.Locks && read.Call.Transaction == write.Call.Transaction)) return null;

        // A new row matters only to a read that has looked for its values.
        var least = write.Kind == AccessKind.Insert ? Meeting.Surely : Meeting.Perhaps;
        return reads.FindLast(read => read.Meets(write) >= least);
    }

    /// <summary>Gets whether a write takes effect by itself, without a commit.</summary>
    public bool StandsAlone(Access write) => Durable.Contains(write.Call);
}
