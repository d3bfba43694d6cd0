namespace Faultline.Checking.Linearizability.Search;

/// <summary>A configuration of a <see cref="Frontier{TMachine}"/>, and how it was reached.</summary>
internal struct FrontierNode(ulong done, int state, int used, int trunk)
{
    /// <summary>None, or not known yet.</summary>
    public const int None = -1;

    /// <summary>The slots of open operations with known outcomes that have already been linearized.</summary>
    public ulong Done = done;

    public int State = state;

    /// <summary>The number of used unknown operations in each class, as a number in <see cref="UsedCounts"/>.</summary>
    public int Used = used;

    /// <summary>Its node in the trunk, or none.</summary>
    public int Trunk = trunk;

    /// <summary>The node that it was reached from, or none.</summary>
    public int Parent = None;

    /// <summary>The operation that led to it.</summary>
    public int Operation = None;

    /// <summary>The index of the sequence of unknown operations directly before that operation, or none.</summary>
    public int Row = None;

    /// <summary>The read-only operations that took effect directly after that operation.</summary>
    public ulong Reads;

    /// <summary>Whether the last operation could just as well take effect after the one being completed.</summary>
    public bool IsDeferrable;

    /// <summary>The next node with the same number of linearized operations, or none.</summary>
    public int NextOfSize;
}

/// <summary>A collection of nodes without duplicates and without nodes that another one makes redundant.</summary>
/// <remarks>
/// A node is redundant if another one has the same linearized operations, the same state, and no more used unknown operations of any class,
/// because unused operations need never take effect.
/// </remarks>
internal sealed class FrontierNodes(UsedCounts used)
{
    private const int Free = -1;
    private const int MinPlaces = 32;

    private FrontierNode[] _nodes = new FrontierNode[16];
    private int[] _places = NewPlaces(MinPlaces);
    private int _placesTaken;

    // For nodes that differ only in their used unknown operations: the next one.
    private int[] _nextAlike = new int[16];

    public int Count { get; private set; }

    public ref FrontierNode this[int node] => ref _nodes[node];

    public Span<FrontierNode> All => _nodes.AsSpan(0, Count);

    public void Clear()
    {
        // Shrink the table gradually, so that one difficult moment does not slow down all later ones.
        if (_places.Length > MinPlaces && 16 * Count < _places.Length) _places = new int[_places.Length / 2];
        Array.Fill(_places, Free);
        Count = 0;
        _placesTaken = 0;
    }

    /// <summary>Adds a node.</summary>
    /// <returns>Its number; if an existing node makes it redundant, the complement of that node's number.</returns>
    public int Add(in FrontierNode node)
    {
        if (2 * (_placesTaken + 1) > _places.Length) Grow();
        var place = PlaceOf(node.Done, node.State);
        var first = _places[place];
        for (var alike = first; alike != Free; alike = _nextAlike[alike])
        {
            if (used.IsAtMost(_nodes[alike].Used, node.Used)) return ~alike;
        }

        if (Count == _nodes.Length)
        {
            Array.Resize(ref _nodes, 2 * Count);
            Array.Resize(ref _nextAlike, 2 * Count);
        }

        if (first == Free) _placesTaken++;
        _nodes[Count] = node;
        _nextAlike[Count] = first;
        _places[place] = Count;
        return Count++;
    }

    /// <summary>Removes nodes that later ones made redundant. No nodes can be added afterwards.</summary>
    public void RemovePointless()
    {
        if (used.Count == 1) return;
        var pointless = new bool[Count];
        for (var node = 0; node < Count; node++) pointless[node] = IsPointless(node);
        var kept = 0;
        for (var node = 0; node < Count; node++)
        {
            if (!pointless[node]) _nodes[kept++] = _nodes[node];
        }

        Count = kept;
    }

    private bool IsPointless(int node)
    {
        if (_nodes[node].Used == UsedCounts.None) return false;

        // Later nodes come first in the chain.
        for (var alike = _places[PlaceOf(_nodes[node].Done, _nodes[node].State)]; alike > node; alike = _nextAlike[alike])
        {
            if (used.IsAtMost(_nodes[alike].Used, _nodes[node].Used)) return true;
        }

        return false;
    }

    private int PlaceOf(ulong done, int state)
    {
        var mask = _places.Length - 1;
        var place = Hash(done, state) & mask;
        for (; _places[place] is var node && node != Free; place = (place + 1) & mask)
        {
            if (_nodes[node].Done == done && _nodes[node].State == state) break;
        }

        return place;
    }

    private static int Hash(ulong done, int state)
    {
        var high = Math.BigMul(done ^ 0xA0761D6478BD642F, unchecked((ulong)state * 0x9E3779B97F4A7C15) ^ 0xE7037ED1A0B428DB, out var low);
        return unchecked((int)(high ^ low));
    }

    private void Grow()
    {
        var places = _places;
        _places = NewPlaces(2 * places.Length);
        foreach (var node in places)
        {
            if (node != Free) _places[PlaceOf(_nodes[node].Done, _nodes[node].State)] = node;
        }
    }

    private static int[] NewPlaces(int size)
    {
        var places = new int[size];
        Array.Fill(places, Free);
        return places;
    }
}
