using Faultline.Checking.Causal;
using Faultline.Checking.Linearizability;
using Faultline.Checking.Linearizability.Search;
using Faultline.Model.Operations;

namespace Faultline.Checking.Sequential;

/// <summary>The machine of single values if the source of every read is known. The state of a key is its last write.</summary>
/// <remarks>A write is not overwritten while reads of it are outstanding, because its value is never written again.</remarks>
internal readonly struct ReadsFromMachine : ISequentialMachine
{
    private readonly ReadsFrom _history;
    private readonly string? _initial;
    private readonly int[] _current;
    private readonly int[] _readsLeft;
    private readonly int[] _readsOfInitialLeft;
    private readonly bool[] _hasMisses;
    private readonly Stack<int> _replaced = new();
    private readonly UInt128[] _digest = [UInt128.Zero];

    public ReadsFromMachine(ReadsFrom history, string? initial)
    {
        _history = history;
        _initial = initial;
        _current = new int[history.Keys.Length];
        Array.Fill(_current, ReadsFrom.Initial);
        _readsLeft = [.. history.ReadersOf.Select(static readers => readers?.Count ?? 0)];
        _readsOfInitialLeft = new int[history.Keys.Length];
        _hasMisses = new bool[history.Keys.Length];
        for (var i = 0; i < history.Count; i++)
        {
            if (history.SourceOf[i] == ReadsFrom.Initial) _readsOfInitialLeft[history.KeyOf[i]]++;
            if (history.Accesses[i].Rule == ReadRule.NotEqual) _hasMisses[history.KeyOf[i]] = true;
        }
    }

    public UInt128 Digest => _digest[0];

    public bool IsOptional(int operation) =>
        !_history.Writes[operation] && _history.Order.Entries[operation].Outcome == OperationOutcome.Info;

    public bool IsReadOnly(int operation) => !_history.Writes[operation] && !IsOptional(operation);

    public bool TryDo(int operation)
    {
        var key = _history.KeyOf[operation];
        var source = _history.SourceOf[operation];
        var current = _current[key];
        var isOptional = IsOptional(operation);

        // An unread write can matter only to a failed compare-and-set.
        if (isOptional && !_hasMisses[key]) return false;
        if (source != ReadsFrom.Nothing && source != current) return false;
        var access = _history.Accesses[operation];
        if (access.Rule == ReadRule.NotEqual && ValueOf(current) == access.Read) return false;
        if (isOptional && access.Rule == ReadRule.Equal && ValueOf(current) != access.Read) return false;
        var reads = source != ReadsFrom.Nothing;
        var writes = isOptional || _history.Writes[operation];
        ref var left = ref ReadsLeft(key, current);
        if (writes && left > (reads ? 1 : 0)) return false;
        if (reads) left--;
        if (writes) Replace(key, current, operation);
        return true;
    }

    public void Undo(int operation)
    {
        var key = _history.KeyOf[operation];
        if (_history.Writes[operation] || IsOptional(operation)) Replace(key, operation, _replaced.Pop(), isUndone: true);
        if (_history.SourceOf[operation] != ReadsFrom.Nothing) ReadsLeft(key, _current[key])++;
    }

    private void Replace(int key, int before, int after, bool isUndone = false)
    {
        if (!isUndone) _replaced.Push(before);
        _current[key] = after;
        _digest[0] ^= Digests.OfState(key, before) ^ Digests.OfState(key, after);
    }

    private ref int ReadsLeft(int key, int current) =>
        ref current == ReadsFrom.Initial ? ref _readsOfInitialLeft[key] : ref _readsLeft[current];

    private string? ValueOf(int current) => current == ReadsFrom.Initial ? _initial : _history.Accesses[current].Written;
}
