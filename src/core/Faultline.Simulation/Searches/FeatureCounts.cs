namespace Faultline.Simulation.Searches;

/// <summary>Counts the features of a run.</summary>
/// <remarks>
/// A feature is a hash. Each known feature has a fixed index, so that its hash need not be computed again, and frequent ones are close
/// together in memory.
/// </remarks>
internal sealed class FeatureCounts
{
    private readonly int[] _places = new int[RunFeatures.Size];
    private readonly List<int> _met = new(4096);
    private int[] _features = new int[4096];
    private int[] _counts = new int[4096];
    private int _used;

    /// <summary>The features of the run in the order of their first occurrence, with their counts.</summary>
    public IEnumerable<(int Feature, int Count)> Met => _met.Select(place => (_features[place], _counts[place]));

    /// <summary>The place of a feature, the same as long as this counts.</summary>
    public int PlaceOf(ulong what, ulong role, ulong context)
    {
        var feature = (int)(StableHash.Mix(StableHash.Mix(what, role), context) >> 48);
        ref var place = ref _places[feature];
        if (place != 0) return place;
        if (++_used == _counts.Length)
        {
            Array.Resize(ref _counts, 2 * _used);
            Array.Resize(ref _features, 2 * _used);
        }

        _features[_used] = feature;
        return place = _used;
    }

    public void Increment(int place)
    {
        if (_counts[place]++ == 0) _met.Add(place);
    }

    /// <summary>The next run begins.</summary>
    public void Clear()
    {
        foreach (var place in _met) _counts[place] = 0;
        _met.Clear();
    }
}
