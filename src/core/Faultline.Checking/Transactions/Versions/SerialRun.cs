namespace Faultline.Checking.Transactions.Versions;

/// <summary>
/// Tries to execute the transactions one at a time, in the order of their ends or starts, so that each reads what it read in the history.
/// </summary>
/// <remarks>
/// A write waits until all readers of the version that it overwrites are done. Histories of correct stores usually pass at once, however
/// long they are. If this attempt fails, another order may still exist.
/// </remarks>
internal sealed class SerialRun
{
    private readonly TransactionTable _table;
    private readonly DependencyGraph _known;
    private readonly IReadOnlyList<RegisterVersions.Version[]> _keys;
    private readonly int _allowed;
    private readonly bool _isAsBegun;
    private readonly int[] _before, _starts, _current, _pending;
    private readonly (int Key, int Version, bool IsWrite)[] _accesses;
    private readonly List<int>?[] _waiting;
    private readonly PriorityQueue<int, (long, int)> _ready = new();

    /// <param name="table">The transactions.</param>
    /// <param name="known">Their known dependencies.</param>
    /// <param name="versions">The registers.</param>
    /// <param name="order">The additional order to respect.</param>
    /// <param name="isAsBegun">Whether to execute them in the order of their starts instead of their ends.</param>
    public SerialRun(TransactionTable table, DependencyGraph known, RegisterVersions versions, SideOrder order, bool isAsBegun)
    {
        _isAsBegun = isAsBegun;
        (_table, _known, _keys) = (table, known, versions.Keys);
        _allowed = (int)(EdgeKinds.Ww | EdgeKinds.Wr | EdgeKinds.Rw | EdgeKinds.Key | EdgeKinds.Through | order.Edges());
        _before = new int[known.Nodes];
        for (var edge = 0; edge < known.To.Length; edge++)
            if ((_allowed & (1 << (int)known.Kind[edge])) != 0) _before[known.To[edge]]++;
        (_starts, _accesses) = AccessesOf(_keys, table.Count);
        (_current, _pending, _waiting) = (new int[_keys.Count], new int[_keys.Count], new List<int>?[_keys.Count]);
        for (var key = 0; key < _keys.Count; key++) _pending[key] = ReadersOf(key, 0);
    }

    /// <summary>Whether all transactions could be executed.</summary>
    public bool Succeeds()
    {
        for (var node = 0; node < _before.Length; node++)
            if (_before[node] == 0) Enqueue(node);
        var left = _table.Committed.Count(static isCommitted => isCommitted);
        while (_ready.TryDequeue(out var node, out _))
        {
            if (node < _table.Count && _table.Committed[node])
            {
                if (Blocked(node) is >= 0 and var key)
                {
                    (_waiting[key] ??= []).Add(node);
                    continue;
                }

                if (!TryPerform(node)) return false;
                left--;
            }

            for (var edge = _known.Starts[node]; edge < _known.Starts[node + 1]; edge++)
                if ((_allowed & (1 << (int)_known.Kind[edge])) != 0 && --_before[_known.To[edge]] == 0) Enqueue(_known.To[edge]);
        }

        return left == 0;
    }

    private static (int[] Starts, (int Key, int Version, bool IsWrite)[] Accesses) AccessesOf(
        IReadOnlyList<RegisterVersions.Version[]> keys, int transactions)
    {
        var starts = new int[transactions + 1];
        foreach (var version in keys.SelectMany(static versions => versions))
        {
            if (version.Writer >= 0) starts[version.Writer + 1]++;
            foreach (var reader in version.Readers) starts[reader + 1]++;
            foreach (var reader in version.Updaters) starts[reader + 1]++;
        }

        for (var i = 0; i < transactions; i++) starts[i + 1] += starts[i];
        var next = starts[..^1];
        var accesses = new (int Key, int Version, bool IsWrite)[starts[^1]];
        for (var key = 0; key < keys.Count; key++)
        {
            for (var i = 0; i < keys[key].Length; i++)
            {
                var version = keys[key][i];
                if (version.Writer >= 0) accesses[next[version.Writer]++] = (key, i, true);
                foreach (var reader in version.Readers) accesses[next[reader]++] = (key, i, false);
                foreach (var reader in version.Updaters) accesses[next[reader]++] = (key, i, false);
            }
        }

        return (starts, accesses);
    }

    private int ReadersOf(int key, int version) => _keys[key][version].Readers.Count + _keys[key][version].Updaters.Count;

    private void Enqueue(int node)
    {
        var place = node >= _table.Count
            ? 0
            : _table.IsOk(node) && !_isAsBegun ? _table.CompletedAt(node) : _table.InvokedAt(node);
        _ready.Enqueue(node, (place, node));
    }

    private ReadOnlySpan<(int Key, int Version, bool IsWrite)> AccessesOf(int transaction) =>
        _accesses.AsSpan(_starts[transaction].._starts[transaction + 1]);

    /// <summary>A register with outstanding reads of a version that the transaction overwrites; -1 for none.</summary>
    private int Blocked(int transaction)
    {
        foreach (var (key, _, isWrite) in AccessesOf(transaction))
        {
            if (!isWrite) continue;
            var others = _pending[key];
            foreach (var (read, version, isOther) in AccessesOf(transaction))
                if (!isOther && read == key && version == _current[key]) others--;
            if (others > 0) return key;
        }

        return -1;
    }

    private bool TryPerform(int transaction)
    {
        foreach (var (key, version, isWrite) in AccessesOf(transaction))
        {
            if (isWrite) continue;
            if (_current[key] != version) return false;
            if (--_pending[key] == 0) Release(key);
        }

        foreach (var (key, version, isWrite) in AccessesOf(transaction))
        {
            if (!isWrite) continue;
            (_current[key], _pending[key]) = (version, ReadersOf(key, version));
            if (_pending[key] == 0) Release(key);
        }

        return true;
    }

    private void Release(int key)
    {
        foreach (var waiting in _waiting[key] ?? []) Enqueue(waiting);
        _waiting[key] = null;
    }
}
