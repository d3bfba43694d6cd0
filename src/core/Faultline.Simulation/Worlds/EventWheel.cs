using System.Numerics;

namespace Faultline.Simulation.Worlds;

/// <summary>Orders events of the next 6.5 ms in constant time: a wheel with a spoke for every 1.6 µs.</summary>
/// <remarks>
/// A spoke holds a ring of events in their order, and takes no event that would not be its last. Varghese and Lauck, "Hashed and
/// Hierarchical Timing Wheels" (1987).
/// </remarks>
internal sealed class EventWheel
{
    private const int TickBits = 4;
    private const int WordBits = 64;
    private const int Spokes = WordBits * WordBits;

    /// <summary>The slot of the last event of each spoke that is in use.</summary>
    private readonly int[] _last = new int[Spokes];

    /// <summary>A bit for each spoke that is in use.</summary>
    private readonly ulong[] _used = new ulong[WordBits];

    /// <summary>A bit for each word of <see cref="_used"/> that is not zero.</summary>
    private ulong _usedWords;

    /// <summary>By slot: an event, and the slot of the next one of its spoke. After the last comes the first.</summary>
    private (EventKey Key, int Next)[] _rings = new (EventKey, int)[256];

    /// <summary>The first event; <see cref="EventKey.None"/> if it is empty.</summary>
    public EventKey First { get; private set; } = EventKey.None;

    /// <summary>The events, in no order.</summary>
    public IEnumerable<EventKey> All => Enumerable.Range(0, Spokes).Where(IsUsed).SelectMany(EventsOf);

    /// <summary>Adds an event that is newer than all others, if it fits.</summary>
    /// <param name="key">The event.</param>
    /// <param name="now">The time. It never goes back, and is not after any event.</param>
    public bool TryAdd(EventKey key, long now)
    {
        if (key.Time < now || (key.Time >> TickBits) - (now >> TickBits) >= Spokes) return false;
        var (spoke, slot) = (SpokeOf(key), key.Slot);
        if (slot >= _rings.Length) Array.Resize(ref _rings, 2 * slot);
        if (IsUsed(spoke))
        {
            ref var last = ref _rings[_last[spoke]];
            if (key.Time < last.Key.Time) return false;
            _rings[slot] = (key, last.Next);
            last.Next = slot;
        }
        else
        {
            _rings[slot] = (key, slot);
            _used[WordOf(spoke)] |= 1UL << spoke;
            _usedWords |= 1UL << WordOf(spoke);
        }

        _last[spoke] = slot;
        if (key.Time < First.Time) First = key;
        return true;
    }

    /// <summary>Removes the first event. There must be one.</summary>
    public void RemoveFirst()
    {
        var (spoke, slot) = (SpokeOf(First), First.Slot);
        var next = _rings[slot].Next;
        if (next != slot)
        {
            _rings[_last[spoke]].Next = next;
            First = _rings[next].Key;
            return;
        }

        if ((_used[WordOf(spoke)] &= ~(1UL << spoke)) == 0) _usedWords &= ~(1UL << WordOf(spoke));
        First = _usedWords == 0 ? EventKey.None : _rings[_rings[_last[UsedAfter(spoke)]].Next].Key;
    }

    private static int SpokeOf(EventKey key) => (int)((key.Time >> TickBits) & (Spokes - 1));

    /// <summary>The word of <see cref="_used"/> with a spoke's bit. Shifting by a spoke counts only its place in that word.</summary>
    private static int WordOf(int spoke) => spoke >> 6;

    private bool IsUsed(int spoke) => ((_used[WordOf(spoke)] >> spoke) & 1) != 0;

    /// <summary>The next spoke around the wheel that is in use. There must be one.</summary>
    private int UsedAfter(int spoke)
    {
        var word = WordOf(spoke);
        if (_used[word] >> spoke is not 0 and var later) return spoke + BitOperations.TrailingZeroCount(later);
        word = (word + 1 + BitOperations.TrailingZeroCount(BitOperations.RotateRight(_usedWords, word + 1))) & (WordBits - 1);
        return (word * WordBits) + BitOperations.TrailingZeroCount(_used[word]);
    }

    private IEnumerable<EventKey> EventsOf(int spoke)
    {
        var slot = _last[spoke];
        do yield return _rings[slot = _rings[slot].Next].Key;
        while (slot != _last[spoke]);
    }
}
