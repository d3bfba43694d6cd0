namespace Faultline.Model.Keys;

/// <summary>Neighbouring keys of a <see cref="KeyTable"/> in their order, each with its entry.</summary>
/// <param name="generation">The generation of the table that may change it.</param>
internal sealed class KeyPage(int generation)
{
    /// <summary>The maximum number of keys: an insertion moves up to this many.</summary>
    public const int Max = 512;

    private const int Min = 4;

    private string[] _keys = new string[Min];
    private KeyEntry[] _entries = new KeyEntry[Min];

    /// <summary>The generation of the table that may change it. Later ones change a copy.</summary>
    public int Generation => generation;

    /// <summary>The number of keys.</summary>
    public int Count { get; private set; }

    /// <summary>The first key.</summary>
    public string First => _keys[0];

    /// <summary>The key and entry at a position.</summary>
    public KeyValuePair<string, KeyEntry> this[int place] => new(_keys[place], _entries[place]);

    /// <summary>The index of a key; if it is missing, the complement of the index where it would be.</summary>
    public int Find(string key) => _keys.AsSpan(0, Count).BinarySearch(new Ordinal(key));

    /// <summary>The entry of the key at an index, to be replaced.</summary>
    public ref KeyEntry Entry(int place) => ref _entries[place];

    /// <summary>Inserts a key at its place; the page must not be full.</summary>
    /// <returns>Its entry, which is empty.</returns>
    public ref KeyEntry Insert(int place, string key)
    {
        MakeRoom(Count + 1);
        Array.Copy(_keys, place, _keys, place + 1, Count - place);
        Array.Copy(_entries, place, _entries, place + 1, Count - place);
        (_keys[place], _entries[place]) = (key, default);
        Count++;
        return ref _entries[place];
    }

    /// <summary>Removes the key at a place.</summary>
    public void RemoveAt(int place)
    {
        Count--;
        Array.Copy(_keys, place + 1, _keys, place, Count - place);
        Array.Copy(_entries, place + 1, _entries, place, Count - place);
        (_keys[Count], _entries[Count]) = (null!, default);
    }

    /// <summary>Moves the keys from a place on into a new page.</summary>
    public KeyPage SplitAt(int place)
    {
        var rest = new KeyPage(generation);
        rest.Append(this, place);
        Array.Clear(_keys, place, Count - place);
        Array.Clear(_entries, place, Count - place);
        Count = place;
        return rest;
    }

    /// <summary>Appends the keys of another page, which are behind those of this one.</summary>
    /// <param name="other">The other page.</param>
    /// <param name="from">The place of the first of them.</param>
    public void Append(KeyPage other, int from = 0)
    {
        var count = other.Count - from;
        MakeRoom(Count + count);
        Array.Copy(other._keys, from, _keys, Count, count);
        Array.Copy(other._entries, from, _entries, Count, count);
        Count += count;
    }

    private void MakeRoom(int count)
    {
        if (count <= _keys.Length) return;
        var length = Math.Min(Math.Max(2 * _keys.Length, count), Max);
        Array.Resize(ref _keys, length);
        Array.Resize(ref _entries, length);
    }

    /// <summary>Compares without a call through an interface.</summary>
    private readonly struct Ordinal(string key) : IComparable<string>
    {
        public int CompareTo(string? other) => string.CompareOrdinal(key, other);
    }
}
