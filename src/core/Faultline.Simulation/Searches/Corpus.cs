using System.Numerics;

namespace Faultline.Simulation.Searches;

/// <summary>The runs that reached something new, and everything that was reached.</summary>
/// <remarks>
/// The counts of events are compared by magnitude, as in the maps of greybox fuzzers: twice as many elections are new, one more is not. The
/// fewer other runs reached what was new in a run, the more often the run is varied.
/// </remarks>
/// <typeparam name="T">The data that repeats a run.</typeparam>
internal sealed class Corpus<T>
{
    public const int MaxEntries = 400;

    /// <summary>One thing that never happened before, or several that happened more often than before.</summary>
    private const int MinGain = 4;

    /// <summary>The maximum number of new features that count for a run.</summary>
    private const int MaxNews = 64;

    private readonly byte[] _reached = new byte[RunFeatures.Size];
    private readonly int[] _runs = new int[RunFeatures.Size];
    private readonly List<Entry> _entries = [];

    /// <summary>The runs.</summary>
    public IReadOnlyList<T> Trials => [.. _entries.Select(static entry => entry.Trial)];

    public int Count => _entries.Count;

    /// <summary>The number of features reached.</summary>
    public int Features { get; private set; }

    /// <summary>Records the features of a run, and keeps the run if some of them are new.</summary>
    /// <param name="trial">The run.</param>
    /// <param name="features">The features of the run, with their counts.</param>
    /// <returns>Whether something new was reached.</returns>
    public bool Add(T trial, IEnumerable<(int Feature, int Count)> features)
    {
        var (unknown, more) = (0, 0);
        var news = new List<int>();
        foreach (var (feature, count) in features)
        {
            _runs[feature]++;
            var magnitude = (byte)(1 << Math.Min(7, BitOperations.Log2((uint)count) / 2));
            if ((_reached[feature] & magnitude) != 0) continue;
            if (_reached[feature] == 0) unknown++;
            else more++;
            _reached[feature] |= magnitude;
            if (news.Count < MaxNews) news.Add(feature);
        }

        Features += unknown;
        if ((4 * unknown) + more < MinGain) return false;
        _entries.Add(new Entry(trial, news));
        if (_entries.Count > MaxEntries) _entries.RemoveAt(_entries.Index().MinBy(entry => Weight(entry.Item)).Index);
        return true;
    }

    /// <summary>Picks a run, preferably one with rare features that was not varied often.</summary>
    public T Pick(Prng random)
    {
        var at = random.Below(_entries.Sum(Weight));
        foreach (var entry in _entries)
        {
            at -= Weight(entry);
            if (at >= 0) continue;
            entry.Picked++;
            return entry.Trial;
        }

        throw new InvalidOperationException("the weights of the corpus do not add up");
    }

    private long Weight(Entry entry)
    {
        var rarity = 0L;
        foreach (var feature in entry.News) rarity += 1_000_000 / _runs[feature];
        return 1 + (rarity / (1 + entry.Picked));
    }

    private sealed record Entry(T Trial, IReadOnlyList<int> News)
    {
        /// <summary>The number of times that it was varied.</summary>
        public int Picked { get; set; }
    }
}
