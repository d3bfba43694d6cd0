namespace Faultline.Systems.Quorum;

/// <summary>Keys that a node keeps for replicas that could not be reached: hinted handoff.</summary>
internal sealed class Hints
{
    private readonly SortedDictionary<NodeId, SortedDictionary<string, long>> _keys = [];

    public int Count { get; private set; }

    /// <summary>See <see cref="Node.CheckInvariants"/>.</summary>
    public void CheckInvariants() => Invariant.Holds(
        Count > 0 ? _keys.Count > 0 : Count == 0 && _keys.Count == 0, $"each hint is for a replica: {Count} for {_keys.Count}");

    /// <summary>The replicas that are owed something.</summary>
    public IEnumerable<NodeId> Replicas => _keys.Keys;

    public IEnumerable<(NodeId For, string Key)> All => _keys.SelectMany(static owed => owed.Value.Keys.Select(key => (owed.Key, key)));

    /// <summary>The hints for a replica, each with the time since when it waits.</summary>
    public IEnumerable<(string Key, long Since)> Of(NodeId replica) => _keys[replica].Select(static hint => (hint.Key, hint.Value));

    public bool IsOwed(string key) => _keys.Values.Any(keys => keys.ContainsKey(key));

    public bool Add(NodeId replica, string key, long now)
    {
        if (!_keys.TryGetValue(replica, out var keys)) _keys.Add(replica, keys = new(StringComparer.Ordinal));
        if (!keys.TryAdd(key, now)) return false;
        Count++;
        return true;
    }

    public bool Remove(NodeId replica, string key)
    {
        if (!_keys.TryGetValue(replica, out var keys) || !keys.Remove(key)) return false;
        if (keys.Count == 0) _keys.Remove(replica);
        Count--;
        return true;
    }
}
