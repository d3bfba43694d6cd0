using System.Runtime.InteropServices;
using Faultline.Model.Collections;
using Faultline.Model.Operations;

namespace Faultline.Model.Keys;

/// <summary>The last changes of a key space, for its watches, and what they replaced, for reads at older revisions.</summary>
/// <remarks>
/// No operation that changes a key depends on what was replaced. So it is no part of the saved state, whose form earlier releases have to
/// read: after loading, the revisions since then are known.
/// </remarks>
/// <param name="capacity">The maximum number of changes; fewer where their texts are long.</param>
internal sealed class ChangeHistory(int capacity)
{
    /// <summary>The maximum memory for the changes, in bytes.</summary>
    private const long MaxBytes = 16 << 20;

    /// <summary>
    /// The same for the values that they replaced. Most of these are there anyway, as those of earlier changes; with more of them, each
    /// garbage collection would have more to copy.
    /// </summary>
    private const long MaxPastBytes = 8 << 20;

    private readonly List<Item> _items = [];

    /// <summary>The index of the oldest change; the items before it are empty, and removed now and then, all at once.</summary>
    private int _start;

    /// <summary>The index of the oldest change that still has what it replaced.</summary>
    private int _pastStart;

    private long _bytesOfChanges;
    private long _bytesOfPast;

    /// <summary>The first revision from which on all changes are available.</summary>
    public long Oldest { get; private set; } = 1;

    /// <summary>The first revision at which all keys are known.</summary>
    public long OldestPast { get; private set; }

    /// <summary>The approximate memory used, in bytes.</summary>
    public long Bytes => _bytesOfChanges + _bytesOfPast;

    /// <summary>Adds a change.</summary>
    /// <param name="change">The change, whose revision is not below that of the last one.</param>
    /// <param name="after">The key's new entry, which is empty if it was deleted.</param>
    /// <param name="before">The entry that it replaced, which is empty if the key did not exist.</param>
    public void Add(KvChange change, in KeyEntry after, in KeyEntry before)
    {
        var kept = new KeptChange(change, after.Text);
        var item = new Item(kept, before, change.Revision, BytesOf(kept), BytesOf(before));
        _items.Add(item);
        _bytesOfChanges += item.BytesOfChange;
        _bytesOfPast += item.BytesOfBefore;
        while (_bytesOfPast > MaxPastBytes) ForgetPast();
        while (_items.Count - _start > capacity || _bytesOfChanges > MaxBytes)
        {
            if (_pastStart == _start) ForgetPast();
            var forgotten = _items[_start];
            _items[_start++] = default;
            _bytesOfChanges -= forgotten.BytesOfChange;
            Oldest = forgotten.Revision + 1;
        }

        if (_start <= _items.Count / 2) return;
        _items.RemoveRange(0, _start);
        (_start, _pastStart) = (0, _pastStart - _start);
    }

    /// <summary>The changes of some keys since a revision, as many as fit into one answer.</summary>
    /// <param name="watch">The keys and the first revision.</param>
    /// <param name="revision">The revision of the store.</param>
    public KeySpaceResult Read(KvWatch watch, long revision)
    {
        if (watch.From == 0 || watch.From == revision + 1) return new KvChanges(revision + 1, []);
        if (watch.From > revision) return new KvRefused(KvRefusal.Ahead, revision);
        if (watch.From < Oldest) return new KvRefused(KvRefusal.Compacted, Oldest);
        var found = new List<KvChange>();
        var characters = 0L;
        foreach (ref readonly var item in From(watch.From))
        {
            var change = item.Change.Change;
            var isFull = found.Count >= KeySpace.MaxItems || characters > KeySpace.MaxCharacters;
            if (isFull && change.Revision != found[^1].Revision) return new KvChanges(change.Revision, found);
            if (!KeyOrder.Contains(watch.Key, watch.End, change.Key)) continue;
            found.Add(item.Change.ToChange());
            characters += change.Key.Length + item.Change.Value.Length;
        }

        return new KvChanges(revision + 1, found);
    }

    /// <summary>The keys of a range that have changed since a revision, each with its entry at that time.</summary>
    /// <param name="revision">The revision, which is not below <see cref="OldestPast"/>.</param>
    /// <param name="start">The first key.</param>
    /// <param name="end">The end of the range; null for one key.</param>
    public SortedDictionary<string, KeyEntry> PastAt(long revision, string start, string? end)
    {
        var keys = new SortedDictionary<string, KeyEntry>(StringComparer.Ordinal);
        foreach (ref readonly var item in From(revision + 1))
            if (KeyOrder.Contains(start, end, item.Change.Change.Key)) keys.TryAdd(item.Change.Change.Key, item.Before);
        return keys;
    }

    public KvChange[] Save() => [.. _items.Skip(_start).Select(static item => item.Change.ToChange())];

    /// <summary>The changes as they are now, to be read later.</summary>
    public KeptChange[] Hold() => [.. _items.Skip(_start).Select(static item => item.Change)];

    /// <summary>Replaces the changes.</summary>
    /// <param name="oldest">The first revision from which on they are all there.</param>
    /// <param name="changes">The changes.</param>
    /// <param name="revision">The revision of the store.</param>
    public void Load(long oldest, IReadOnlyList<KvChange> changes, long revision)
    {
        _items.Clear();
        (_start, _pastStart, _bytesOfChanges, Oldest) = (0, 0, 0, oldest);
        foreach (var change in changes) Add(change, new KeyEntry(change.Value!, null), default);
        (_pastStart, _bytesOfPast, OldestPast) = (_items.Count, 0, revision);
    }

    /// <summary>The changes from a revision on.</summary>
    private ReadOnlySpan<Item> From(long revision)
    {
        ReadOnlySpan<Item> items = CollectionsMarshal.AsSpan(_items)[_start..];
        return items[items.CountWhile(revision, static (item, first) => item.Revision < first)..];
    }

    private void ForgetPast()
    {
        ref var item = ref CollectionsMarshal.AsSpan(_items)[_pastStart++];
        _bytesOfPast -= item.BytesOfBefore;
        OldestPast = item.Revision;
        item = item with { Before = default };
    }

    private static int BytesOf(in KeptChange change) => 64 + (2 * change.Change.Key.Length) + change.Value.Bytes;

    private static int BytesOf(in KeyEntry before) => 32 + before.Text.Bytes;

    /// <summary>A change, with what it replaced. The numbers are here so that forgetting it need not touch the old objects.</summary>
    private readonly record struct Item(KeptChange Change, KeyEntry Before, long Revision, int BytesOfChange, int BytesOfBefore);
}

/// <summary>A change whose value is shared with the key's entry, and not in memory a second time.</summary>
internal readonly struct KeptChange(KvChange change, KeptText value)
{
    /// <summary>The change, without a long value.</summary>
    public KvChange Change { get; } = value.IsLong ? change with { Value = null } : change;

    /// <summary>The new value.</summary>
    public KeptText Value { get; } = value;

    /// <summary>The whole change.</summary>
    public KvChange ToChange() => Value.IsLong ? Change with { Value = Value.ToString() } : Change;
}
