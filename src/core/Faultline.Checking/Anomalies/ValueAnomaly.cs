using Faultline.Checking.Linearizability;
using Faultline.Checking.Linearizability.Search;
using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;

namespace Faultline.Checking.Anomalies;

/// <summary>Names the anomaly in a proof about a single value, such as a register or a key.</summary>
/// <remarks>
/// An old value is a stale read and never a lost write: the history does not show whether another replica still has the
/// new one.
/// </remarks>
/// <param name="proof">The operations of the proof.</param>
/// <param name="all">All operations on the value, including those that failed.</param>
/// <param name="model">Says what the operations read and write.</param>
internal sealed class ValueAnomaly<TState>(
    IReadOnlyList<HistoryEntry> proof, List<HistoryEntry> all, SequentialModel<TState> model)
{
    /// <summary>A larger proof could not be shrunk, and to compare all its pairs would take too long.</summary>
    private const int MaxProof = 100;

    private static readonly HistoryMoment Beginning = new(long.MinValue, TimeSpan.Zero);

    private readonly List<HistoryEntry> _acknowledged =
        [.. proof.Where(static entry => entry.Outcome == OperationOutcome.Ok).OrderBy(static entry => entry.Completed)];

    /// <summary>The operations that tried to write each value, whatever their outcome.</summary>
    private readonly ILookup<string?, HistoryEntry> _tries = all
        .Where(entry => model.AccessOf(entry.Operation, null) is { Writes: true })
        .ToLookup(entry => model.AccessOf(entry.Operation, null)!.Value.Written, StringComparer.Ordinal);

    /// <summary>The name; null if none is certain.</summary>
    public AnomalyName? Find()
    {
        if (proof.Count > MaxProof || all.Exists(MayWriteAnything)) return null;
        return _acknowledged.Select(entry => IsRead(entry) ? OfRead(entry) : OfSwap(entry))
            .FirstOrDefault(static name => name is not null);
    }

    private AnomalyName? OfRead(HistoryEntry read)
    {
        if (AccessOf(read) is not { Rule: ReadRule.Equal, Read: var value }) return null;
        if (value != model.InitialValue && SourcesOf(value, read).Count == 0)
            return value is null ? null : ProofAnomaly.OfSourceless(read, _tries[value]);
        var newer = Newer(value, read);
        return newer.Count == 0 ? null
            : newer.Exists(other => IsRead(other) && other.Process == read.Process) ? AnomalyName.NonMonotonicRead
            : AnomalyName.StaleRead;
    }

    /// <summary>A compare-and-set succeeded on a value that was replaced before, or by another one.</summary>
    private AnomalyName? OfSwap(HistoryEntry swap)
    {
        if (!IsSwap(swap, out var value)) return null;
        var sources = SourcesOf(value, swap).Count + (value == model.InitialValue ? 1 : 0);
        if (sources == 0) return null;
        var wasThereOnce = _tries[value].Count(TookOrMayTakeEffect) + (value == model.InitialValue ? 1 : 0) == 1;
        var isShared = _acknowledged.Exists(other => other != swap && IsSwap(other, out var found) && found == value);
        return (wasThereOnce && isShared) || Newer(value, swap).Count > 0 ? AnomalyName.LostUpdate : null;
    }

    /// <summary>The operations of the proof that show that a value was replaced before a reader began.</summary>
    private List<HistoryEntry> Newer(string? value, HistoryEntry reader)
    {
        var written = WrittenBy(value, reader);
        return _acknowledged.FindAll(other => other.Completed < reader.Invoked && AccessOf(other) switch
        {
            { Writes: true } write => write.Written != value && other.Invoked > written,
            { Rule: ReadRule.Equal, Read: var seen } => seen != value && seen != model.InitialValue
                && SourcesOf(seen, other) is [_, ..] sources && sources.TrueForAll(write => write.Invoked > written),
            _ => false,
        });
    }

    /// <summary>The moment by which every write that can have given a reader its value had taken effect.</summary>
    private HistoryMoment WrittenBy(string? value, HistoryEntry reader)
    {
        var sources = SourcesOf(value, reader);
        var ends = sources.Select(static write =>
            write.Outcome == OperationOutcome.Ok ? write.Completed : HistoryMoment.Never);
        if (sources.Count != 1 || value == model.InitialValue) return ends.Append(Beginning).Max();

        // The only write of a value has taken effect once somebody has read it, even if it was never acknowledged.
        var seen = _acknowledged.Where(other =>
            AccessOf(other) is { Rule: ReadRule.Equal } found && found.Read == value);
        return ends.Concat(seen.Select(static other => other.Completed)).Min();
    }

    private List<HistoryEntry> SourcesOf(string? value, HistoryEntry reader) =>
    [
        .. _tries[value].Where(write =>
            write.Invoked != reader.Invoked && write.Invoked < reader.Completed && TookOrMayTakeEffect(write)),
    ];

    private bool TookOrMayTakeEffect(HistoryEntry write) =>
        write.Outcome != OperationOutcome.Fail && AccessOf(write) is { Writes: true };

    private bool MayWriteAnything(HistoryEntry entry) =>
        entry.Outcome != OperationOutcome.Fail && !model.IsReadOnly(entry.Operation, entry.Observed())
        && (AccessOf(entry), model.AccessOf(entry.Operation, null)) switch
        {
            ({ Writes: false }, _) => false,
            ({ } did, { Writes: true } tried) => did.Written != tried.Written,
            _ => true,
        };

    private bool IsRead(HistoryEntry entry) => model.IsReadOnly(entry.Operation, null);

    /// <summary>Locks and sets swap values too, but their anomalies have other names.</summary>
    private bool IsSwap(HistoryEntry entry, out string? found)
    {
        var access = AccessOf(entry);
        found = access?.Read;
        return KeyedOperation.WithoutKey(entry.Operation) is KvCas or RegisterCas
            && access is { Rule: ReadRule.Equal, Writes: true } && access.Value.Written != found;
    }

    private ValueAccess? AccessOf(HistoryEntry entry) => model.AccessOf(entry.Operation, entry.Observed());
}
