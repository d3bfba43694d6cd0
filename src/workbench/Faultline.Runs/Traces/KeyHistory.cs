using Faultline.Model.Collections;
using Faultline.Model.Operations;

namespace Faultline.Workbench.Traces;

/// <summary>The operations on one key of a store whose written values are all different.</summary>
public sealed class KeyHistory
{
    private readonly Dictionary<string, HistoryEntry> _byValue = new(StringComparer.Ordinal);
    private readonly List<HistoryEntry> _writes;
    private readonly List<HistoryEntry> _deletes;

    /// <summary>For each acknowledged write, when the latest of it and those before it was invoked.</summary>
    private readonly HistoryMoment[] _latest;

    /// <summary>Sorts the operations on one key.</summary>
    public KeyHistory(IEnumerable<HistoryEntry> entries)
    {
        var all = entries.ToList();
        AllWrites = all.FindAll(static entry => entry.Operation is KvPut or KvCas or KvDelete);
        _writes =
        [
            .. AllWrites.Where(static write => write is { Outcome: OperationOutcome.Ok, Result: KvResult { Applied: true } })
                .OrderBy(static write => write.Completed),
        ];
        Reads =
        [
            .. all.Where(static entry => entry is { Operation: KvGet, Outcome: OperationOutcome.Ok })
                .OrderBy(static read => read.Completed),
        ];
        _deletes = all.FindAll(static entry => entry.Operation is KvDelete);
        foreach (var write in AllWrites)
            if (write.Operation is KvPut { Value: var put }) _byValue[put] = write;
            else if (write.Operation is KvCas { Value: var cas }) _byValue[cas] = write;
        _latest = new HistoryMoment[Writes.Count];
        for (var i = 0; i < _latest.Length; i++)
            _latest[i] = i > 0 && _latest[i - 1] > Writes[i].Invoked ? _latest[i - 1] : Writes[i].Invoked;
    }

    /// <summary>The writes, whatever came of them.</summary>
    public IReadOnlyList<HistoryEntry> AllWrites { get; }

    /// <summary>The acknowledged writes in the order of their acknowledgements.</summary>
    public IReadOnlyList<HistoryEntry> Writes => _writes;

    /// <summary>The answered reads in the order of their answers.</summary>
    public IReadOnlyList<HistoryEntry> Reads { get; }

    /// <summary>The last read; null where there was none.</summary>
    public HistoryEntry? Last => Reads.Count == 0 ? null : Reads[^1];

    /// <summary>The values that a read returned: several where the store keeps siblings.</summary>
    public static IEnumerable<string> ValuesOf(HistoryEntry read)
    {
        var result = (KvResult)read.Result!;
        return (result.Siblings ?? []).Append(result.Value).OfType<string>();
    }

    /// <summary>The write of a value; null if there is none.</summary>
    public HistoryEntry? WriteOf(string value) => _byValue.GetValueOrDefault(value);

    /// <summary>The number of acknowledged writes that a read has missed, and the time since the first of them.</summary>
    public (int Versions, TimeSpan Age) Missed(HistoryEntry read)
    {
        var after = ValuesOf(read).Select(WriteOf).OfType<HistoryEntry>().Select(static write => write.Completed)
            .DefaultIfEmpty(default).Max();
        var (versions, since) = (0, read.Invoked.Time);
        foreach (var write in Writes)
        {
            if (write.Completed > read.Invoked) break;
            if (write.Invoked <= after) continue;
            if (versions++ == 0) since = write.Completed.Time;
        }

        return (versions, read.Invoked.Time - since);
    }

    /// <summary>
    /// Whether a read returned only values that had been replaced before it began. False if the history does not decide that.
    /// </summary>
    public bool IsOutdated(HistoryEntry read)
    {
        if (LastSource(read) is not { } after) return false;
        var earlier = _writes.CountWhile(read.Invoked, static (write, asked) => write.Completed <= asked);
        return earlier > 0 && _latest[earlier - 1] > after;
    }

    /// <summary>The last acknowledged write that had replaced what a read returned; null if there is none or it is undecided.</summary>
    public HistoryEntry? Replacement(HistoryEntry read) => LastSource(read) is { } after
        ? Writes.LastOrDefault(write => write.Completed <= read.Invoked && write.Invoked > after)
        : null;

    /// <summary>The end of the last write whose value a read returned; null if a write is unknown or not acknowledged.</summary>
    private HistoryMoment? LastSource(HistoryEntry read)
    {
        string[] values = [.. ValuesOf(read)];
        HistoryEntry?[] sources = values.Length > 0
            ? [.. values.Select(WriteOf)]
            : [.. _deletes.Where(delete => delete.Invoked < read.Completed)];
        return Array.Exists(sources, static source => source is not { Outcome: OperationOutcome.Ok })
            ? null
            : sources.Select(static source => source!.Completed).DefaultIfEmpty(default).Max();
    }
}
