namespace Faultline.Exploring.Storage;

/// <summary>All states that were reached, each by its hash, with the step that first led there.</summary>
/// <remarks>
/// The newest hashes are in a table with open addressing, and older ones in a file once the table is full. Several threads may search while
/// none adds.
/// </remarks>
/// <param name="memory">The number of bytes that it may keep in memory.</param>
internal sealed class VisitedStates(long memory) : IDisposable
{
    private const int HashBytes = 16;

    /// <summary>A table needs room for its half while it grows, and the steps take a quarter.</summary>
    private readonly long _maxPlaces = Math.Min(memory / 2 / HashBytes, 1 << 30);
    private readonly Spool<(int Parent, int Choice)> _steps = new(memory / 4);
    private readonly SortedHashes _older = new();
    private UInt128[] _table = new UInt128[1 << 10];
    private int _inTable;

    /// <summary>The number of states.</summary>
    public int Count => (int)_steps.Count;

    public bool Contains(UInt128 hash) => _table[PlaceOf(hash)] == hash || _older.Contains(hash);

    /// <summary>Adds a state that was unknown at the last <see cref="MakeRoom"/>, unless it was added since.</summary>
    /// <param name="hash">The hash of the state.</param>
    /// <param name="parent">The state before; -1 for the first state.</param>
    /// <param name="choice">The number of the step from there.</param>
    /// <returns>True if the state is new. Its number is then the last one.</returns>
    public bool TryAdd(UInt128 hash, int parent, int choice)
    {
        var place = PlaceOf(hash);
        if (_table[place] == hash) return false;
        _table[place] = hash;
        _steps.Add((parent, choice));
        if (++_inTable > _table.Length / 4 * 3) Grow();
        return true;
    }

    /// <summary>Moves the table into the file if it is half full and may not grow.</summary>
    public void MakeRoom()
    {
        if (_inTable <= _table.Length / 2 || 2L * _table.Length <= _maxPlaces) return;
        Array.Sort(_table);
        _older.Merge(_table.AsSpan(_table.Length - _inTable));
        Array.Clear(_table);
        _inTable = 0;
    }

    /// <summary>The steps that led to a state, from the first one.</summary>
    public List<int> ChoicesTo(int state)
    {
        var choices = new List<int>();
        var buffer = new (int Parent, int Choice)[1];
        for (; _steps.Read(state, buffer)[0].Parent >= 0; state = buffer[0].Parent) choices.Add(buffer[0].Choice);
        choices.Reverse();
        return choices;
    }

    public void Dispose()
    {
        _steps.Dispose();
        _older.Dispose();
    }

    /// <summary>The place of a hash, or the empty one that it would get.</summary>
    private int PlaceOf(UInt128 hash)
    {
        var mask = _table.Length - 1;
        var place = unchecked((int)(uint)hash) & mask;
        while (_table[place] != 0 && _table[place] != hash) place = (place + 1) & mask;
        return place;
    }

    private void Grow()
    {
        var before = _table;
        _table = new UInt128[2 * before.Length];
        foreach (var hash in before)
            if (hash != 0) _table[PlaceOf(hash)] = hash;
    }
}
