using Faultline.Model.Collections;
using Faultline.Model.Operations;

namespace Faultline.Measurement.Objectives;

/// <summary>Determines how outdated the data was that clients read.</summary>
/// <remarks>
/// Ambiguity is resolved in favour of the system: a value is attributed to the last write that may have written it, and it counts as
/// replaced only after the acknowledgment of a write that was invoked after that write had completed. Not thread-safe.
/// </remarks>
public sealed class DataAge
{
    private readonly Dictionary<string, List<(HistoryEntry Entry, string? Value)>> _writes = new(StringComparer.Ordinal);

    /// <summary>Computes how long the value of each read had been out of date when the read was invoked.</summary>
    /// <param name="history">Operations on keys or on a register.</param>
    /// <returns>One age per operation; null unless it is a successful read of a value that is known to have been written.</returns>
    public static TimeSpan?[] OfReads(History history)
    {
        ArgumentNullException.ThrowIfNull(history);
        var data = new DataAge();
        foreach (var entry in history.Entries) data.Add(entry);
        return [.. history.Entries.Select(data.Of)];
    }

    /// <summary>Adds an operation. Add operations in order of invocation.</summary>
    /// <param name="entry">The operation.</param>
    public void Add(HistoryEntry entry)
    {
        ArgumentNullException.ThrowIfNull(entry);
        if (WrittenBy(entry) is not { } written) return;
        if (!_writes.TryGetValue(written.Key, out var ofKey)) _writes.Add(written.Key, ofKey = []);
        ofKey.Add((entry, written.Value));
    }

    /// <summary>Computes how long the value of a read had been out of date when the read was invoked.</summary>
    /// <param name="read">A completed operation. First add all operations that were invoked before its completion.</param>
    /// <returns>The age; null unless it is a successful read of a value that is known to have been written.</returns>
    public TimeSpan? Of(HistoryEntry read)
    {
        ArgumentNullException.ThrowIfNull(read);
        if (!read.HasEnded || read.Outcome != OperationOutcome.Ok || ReadBy(read) is not { } found) return null;
        return _writes.TryGetValue(found.Key, out var ofKey) ? Age(read, found.Value, ofKey) : TimeSpan.Zero;
    }

    private static TimeSpan? Age(HistoryEntry read, string? value, List<(HistoryEntry Entry, string? Value)> writes)
    {
        // Writes are sorted by invocation. Find the last one that wrote the value and was invoked before the read completed.
        var first = writes.CountWhile(read.Completed, static (write, completed) => write.Entry.Invoked < completed);
        var source = first - 1;
        while (source >= 0 && (writes[source].Value != value || !MayHaveWritten(writes[source].Entry))) source--;
        if (source < 0 && value is not null) return null;
        var since = source < 0 ? new HistoryMoment(-1, TimeSpan.Zero) : writes[source].Entry.Completed;
        var age = TimeSpan.Zero;
        for (var next = source + 1; next < first; next++)
        {
            var entry = writes[next].Entry;
            if (entry.Invoked < since || entry.Outcome != OperationOutcome.Ok || entry.Completed > read.Invoked || !MayHaveWritten(entry))
                continue;
            var replaced = read.Invoked.Time - entry.Completed.Time;
            if (replaced > age) age = replaced;
        }

        return age;
    }

    private static bool MayHaveWritten(HistoryEntry entry) =>
        !entry.HasEnded
        || (entry.Outcome != OperationOutcome.Fail && entry is not { Operation: KvCas, Result: KvResult { Applied: false } });

    private static (string Key, string? Value)? WrittenBy(HistoryEntry entry) => entry.Operation switch
    {
        KvPut put => (put.Key, put.Value),
        KvCas cas => (cas.Key, cas.Value),
        KvDelete delete => (delete.Key, null),
        RegisterWrite write => ("", write.Value),
        _ => null,
    };

    private static (string Key, string? Value)? ReadBy(HistoryEntry entry) => (entry.Operation, entry.Result) switch
    {
        (KvGet get, KvResult result) => (get.Key, result.Value),
        (RegisterRead, RegisterResult result) => ("", result.Value),
        _ => null,
    };
}
