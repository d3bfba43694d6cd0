using Faultline.Programs.Protocols;

namespace Faultline.Programs.Sessions;

/// <summary>Tells which calls change something, and which make a change durable.</summary>
internal static class CallEffects
{
    /// <summary>Gets whether calls of some name probably change nothing.</summary>
    /// <remarks>This is a guess for ordering experiments. Of a call that was made, ask <see cref="IsWrite"/>.</remarks>
    public static bool IsRead(string name)
    {
        var verb = name.Split(' ')[0];
        return Http1Reader.IsRead(verb) || Sql.IsNameOfRead(name) || RespCommand.IsRead(verb)
            || MongoReader.IsRead(verb) || AmqpMethod.IsRead(verb) || NatsReader.IsRead(verb);
    }

    /// <summary>Gets whether a call changes data, or may do so.</summary>
    public static bool IsWrite(this MadeCall call) => call.Access != DataAccess.Reads;

    /// <summary>Gets the table, collection or key in the name of a call; null for none.</summary>
    public static string? SubjectOf(this MadeCall call)
    {
        if (call.IsSqlite) return null;
        var words = call.Name.Split(' ');
        if (!call.IsSql) return words.Length > 1 ? words[^1] : null;
        return words is [_, "INTO" or "FROM", _] or ["UPDATE" or "COPY", _] ? words[^1].Split('.')[^1] : null;
    }

    /// <summary>Gets the writes outside of transactions, and the commits of transactions that have written.</summary>
    /// <param name="calls">All calls, in order.</param>
    /// <param name="matters">Says which writes count.</param>
    /// <remarks>If no call ends a transaction, as in a batch, its last write stands for the commit.</remarks>
    public static List<MadeCall> Durable(IReadOnlyList<MadeCall> calls, Func<MadeCall, bool> matters)
    {
        var durable = new HashSet<MadeCall>();
        var ends = new Dictionary<TransactionId, MadeCall>();
        foreach (var call in calls.Reverse())
        {
            var isWrite = call.IsWrite() && matters(call);
            if (!isWrite && call.End == TransactionEnd.None) continue;
            var end = call;
            if (call.Transaction is { } transaction && !ends.TryAdd(transaction, call)) end = ends[transaction];
            if (isWrite && end.End != TransactionEnd.Rollback) durable.Add(end);
        }

        return [.. calls.Where(durable.Contains)];
    }
}
