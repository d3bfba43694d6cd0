namespace Faultline.Simulation.Worlds;

/// <summary>Orders events at any times: a four-ary heap.</summary>
/// <remarks>Most events lead to another one: so the place at the top stays free until it is known whether that one can take it.</remarks>
internal sealed class EventHeap
{
    private const int Arity = 4;

    private EventKey[] _keys = new EventKey[256];
    private int _count;
    private bool _isTopFree;

    /// <summary>The first event; <see cref="EventKey.None"/> if it is empty.</summary>
    public EventKey First
    {
        get
        {
            if (_isTopFree) FillTop();
            return _count > 0 ? _keys[0] : EventKey.None;
        }
    }

    /// <summary>The events, in no order.</summary>
    public IEnumerable<EventKey> All => _keys.Take(_count).Skip(_isTopFree ? 1 : 0);

    public void Add(EventKey key)
    {
        if (_isTopFree)
        {
            _isTopFree = false;
            SiftDown(key);
            return;
        }

        if (_count == _keys.Length) Array.Resize(ref _keys, 2 * _count);
        var index = _count++;
        while (index > 0)
        {
            var parent = (index - 1) / Arity;
            if (!key.IsBefore(_keys[parent])) break;
            _keys[index] = _keys[parent];
            index = parent;
        }

        _keys[index] = key;
    }

    /// <summary>Removes the event that <see cref="First"/> has just returned.</summary>
    public void RemoveFirst() => _isTopFree = true;

    /// <summary>Removes some events. For rare changes, not for the hot path.</summary>
    /// <returns>Those events.</returns>
    public List<EventKey> RemoveAll(Func<EventKey, bool> match)
    {
        var keys = All.ToLookup(match);
        (_count, _isTopFree) = (0, false);
        foreach (var key in keys[false]) Add(key);
        return [.. keys[true]];
    }

    /// <summary>Gives the free place at the top to the last key.</summary>
    private void FillTop()
    {
        _isTopFree = false;
        var last = _keys[--_count];
        if (_count > 0) SiftDown(last);
    }

    /// <summary>Puts a key at the top, and moves it down to its place.</summary>
    private void SiftDown(EventKey key)
    {
        var keys = _keys;
        var index = 0;
        while (true)
        {
            var child = (Arity * index) + 1;
            if (child >= _count) break;
            var least = child + FirstOf(keys.AsSpan(child, Math.Min(Arity, _count - child)));
            if (!keys[least].IsBefore(key)) break;
            keys[index] = keys[least];
            index = least;
        }

        keys[index] = key;
    }

    /// <summary>Finds the smallest of up to four keys. For four keys it has no branches, because a processor could not predict
    /// them.</summary>
    private static int FirstOf(ReadOnlySpan<EventKey> keys)
    {
        if (keys.Length == Arity)
        {
            var one = keys[1].Precedes(keys[0]);
            var other = 2 + keys[3].Precedes(keys[2]);
            return one + ((other - one) * keys[other].Precedes(keys[one]));
        }

        var first = 0;
        for (var i = 1; i < keys.Length; i++)
            if (keys[i].IsBefore(keys[first])) first = i;
        return first;
    }
}
