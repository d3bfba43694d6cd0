using Faultline.Systems.Sessions;
using MemoryPack;

namespace Faultline.Systems.MultiPaxos;

/// <summary>The slots with accepted values, and the index up to which they are known to be chosen.</summary>
/// <remarks>
/// Guarantees: 1. every slot up to <see cref="CommitIndex"/> is chosen; 2. the slots from <see cref="CompactedIndex"/> + 1 to
/// <see cref="CommitIndex"/> are all here; 3. a chosen value is never replaced by another.
/// </remarks>
internal sealed class ReplicaLog
{
    /// <summary>
    /// The maximum distance of an accepted slot from the commit index. Only a damaged message names a later one, and a leader would have to
    /// fill all slots before it.
    /// </summary>
    public const long MaxAhead = 1_000_000;

    private readonly Dictionary<long, LogEntry> _entries = [];

    /// <summary>The slots up to this one are only in the snapshot.</summary>
    public long CompactedIndex { get; private set; }

    /// <summary>Every slot up to this one is chosen and known.</summary>
    public long CommitIndex { get; private set; }

    /// <summary>The highest slot with a value, or <see cref="CommitIndex"/>.</summary>
    public long LastSlot { get; private set; }

    /// <summary>The approximate memory used by the values, in bytes.</summary>
    public long Bytes { get; private set; }

    /// <summary>See <see cref="Node.CheckInvariants"/>.</summary>
    public void CheckInvariants()
    {
        Invariant.Holds(
            CompactedIndex <= CommitIndex && CommitIndex <= LastSlot,
            $"only chosen slots are compacted: {CompactedIndex} of {CommitIndex}, and the last one is {LastSlot}");
        Invariant.Holds(
            _entries.Count >= CommitIndex - CompactedIndex,
            $"every chosen slot that is not compacted is in the log: {_entries.Count} are, from {CompactedIndex + 1} to {CommitIndex}");
        Invariant.Holds(_entries.Count > 0 || Bytes == 0, $"the size of the log is the sum of its slots: {Bytes} bytes without any");
    }

    public LogEntry? Find(long slot) => _entries.TryGetValue(slot, out var entry) ? entry : null;

    /// <summary>Sets the value that was accepted for a slot beyond the commit index.</summary>
    /// <param name="entry">The slot, the ballot and the value.</param>
    /// <param name="position">The position in the journal.</param>
    public void Accept(AcceptedEntry entry, long position)
    {
        Invariant.Holds(entry.Slot > CommitIndex, $"a chosen slot accepts nothing more: slot {entry.Slot} of {CommitIndex}");
        Remove(entry.Slot);
        var added = new LogEntry(entry, position);
        _entries.Add(entry.Slot, added);
        Bytes += added.Bytes;
        LastSlot = Math.Max(LastSlot, entry.Slot);
    }

    /// <summary>The slot after the commit index is chosen, with the value that is here.</summary>
    public LogEntry Commit()
    {
        var slot = CommitIndex + 1;
        var entry = Find(slot);
        Invariant.Holds(entry is not null, $"only a known value is committed: slot {slot} has none");
        CommitIndex = slot;
        return entry!;
    }

    /// <summary>The entries from a slot on, in order.</summary>
    public IEnumerable<AcceptedEntry> From(long slot) => EntriesFrom(slot).Select(static entry => entry.Accepted);

    /// <summary>Gets the entries from a slot on, as many as fit into a message.</summary>
    /// <param name="slot">The first slot.</param>
    /// <param name="maxBytes">The maximum encoded length, in bytes.</param>
    public AcceptedEntry[] From(long slot, int maxBytes) =>
        [.. From(slot).ForOneMessage(static entry => MemoryPackSerializer.Serialize(entry).Length, maxBytes)];

    /// <summary>Gets the chosen entries from a slot on, in order, as many as fit into a message.</summary>
    public IEnumerable<AcceptedEntry> ChosenFrom(long slot) => EntriesFrom(slot)
        .TakeWhile(entry => entry.Slot <= CommitIndex)
        .ForOneMessage(static entry => entry.Bytes)
        .Select(static entry => entry.Accepted);

    /// <summary>
    /// Whether a candidate that knows every slot before this one can be sent the rest: the chosen ones have to be here and fit into one
    /// message. A candidate that lacks more has to catch up before it can be elected.
    /// </summary>
    public bool CanTell(long slot) => slot > CompactedIndex && ChosenFrom(slot).LongCount() >= CommitIndex - slot + 1;

    /// <summary>Forgets the slots up to one, which a snapshot holds.</summary>
    public void Compact(long index)
    {
        Invariant.Holds(index <= CommitIndex, $"only chosen slots are compacted: {index} of {CommitIndex}");
        for (; CompactedIndex < index; CompactedIndex++) Remove(CompactedIndex + 1);
    }

    /// <summary>Replaces every slot up to an index by a snapshot; known values beyond it stay.</summary>
    public void Install(long index)
    {
        Invariant.Holds(index > CommitIndex, $"a snapshot takes back no chosen slot: it ends at {index} of {CommitIndex}");
        for (var slot = CompactedIndex + 1; slot <= Math.Min(index, LastSlot); slot++) Remove(slot);
        CompactedIndex = CommitIndex = index;
        LastSlot = Math.Max(LastSlot, index);
    }

    private IEnumerable<LogEntry> EntriesFrom(long slot)
    {
        var next = Math.Max(slot, CompactedIndex + 1);
        for (; _entries.TryGetValue(next, out var entry); next++) yield return entry;
        if (next > LastSlot) yield break;

        // Behind a gap: a damaged message can have named any slot, so that counting up to it might take forever.
        var later = _entries.Values.Where(entry => entry.Slot > next).OrderBy(static entry => entry.Slot);
        foreach (var entry in later) yield return entry;
    }

    private void Remove(long slot)
    {
        if (_entries.Remove(slot, out var removed)) Bytes -= removed.Bytes;
    }
}

/// <summary>An accepted value and where the journal has it.</summary>
/// <param name="accepted">The slot, the ballot and the value.</param>
/// <param name="position">The journal's position of its record.</param>
internal sealed class LogEntry(AcceptedEntry accepted, long position)
{
    /// <summary>The size from which a value is packed, in bytes.</summary>
    private const int MinBytesToPack = 4_096;

    private AcceptedEntry? _accepted = accepted;
    private byte[] _packed = [];

    public long Slot { get; } = accepted.Slot;

    public long Position => position;

    /// <summary>The approximate memory used, in bytes.</summary>
    public long Bytes { get; } = 128 + SessionCommand.BytesOf(accepted.Batch);

    public AcceptedEntry Accepted => _accepted ?? MemoryPackSerializer.Deserialize<AcceptedEntry>(_packed)!;

    /// <summary>
    /// Keeps a long value as bytes that are never moved in memory: it was applied, and only a node that is behind needs it again. As an
    /// object, garbage collections would copy it, for which everything stands still.
    /// </summary>
    public void Pack()
    {
        if (_accepted is null || Bytes < MinBytesToPack) return;
        var bytes = MemoryPackSerializer.Serialize(_accepted);
        _packed = GC.AllocateUninitializedArray<byte>(bytes.Length, pinned: true);
        bytes.CopyTo(_packed, 0);
        _accepted = null;
    }
}
