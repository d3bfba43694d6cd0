using System.Numerics;
using Faultline.Model.Randomness;

namespace Faultline.Fuzzer.Engine;

/// <summary>For each branch the cheapest input that takes it. Where runs repeat, also for each order of magnitude of how often.</summary>
internal sealed class Corpus(IReadOnlyList<(string Place, byte[][] Words)> branches, bool isRepeatable)
{
    private const int Magnitudes = 8;

    private readonly Entry?[] _cheapest = new Entry?[branches.Count * Magnitudes];
    private readonly List<Entry> _entries = [];
    private readonly HashSet<string> _knownWords = [];

    public HashSet<int> Reached { get; } = [];

    /// <summary>The reached branches that are worth waiting for. Over sockets these are not the nodes', which other targets reach far sooner.</summary>
    public int Progress { get; private set; }

    /// <summary>The constants of the methods that were reached.</summary>
    public List<byte[]> Words { get; } = [];

    public IEnumerable<Packet[]> Inputs => _entries.Select(static entry => entry.Input);

    /// <summary>Keeps an input if it is the first one, or clearly the cheapest one, to do something.</summary>
    public void Offer(Packet[] input, List<(int Branch, int Count)> hits)
    {
        var entry = new Entry(input, hits.Sum(static hit => (long)hit.Count) + input.Sum(static packet => packet.Bytes.Length));
        var hasReplaced = false;
        foreach (var (branch, count) in hits)
        {
            ref var cheapest = ref _cheapest[(branch * Magnitudes) + (isRepeatable ? Math.Min(BitOperations.Log2((uint)count), Magnitudes - 1) : 0)];
            if (cheapest is not null && (!isRepeatable || entry.Cost > cheapest.Cost * 3 / 4)) continue;
            if (cheapest is not null) hasReplaced |= --cheapest.Records == 0;
            (cheapest = entry).Records++;
            if (!Reached.Add(branch)) continue;
            Words.AddRange(branches[branch].Words.Where(word => _knownWords.Add(Convert.ToHexString(word))));
            if (isRepeatable || branches[branch].Place.Contains("/Faultline.Serving/", StringComparison.Ordinal)) Progress++;
        }

        if (hasReplaced) _entries.RemoveAll(static old => old.Records == 0);
        if (entry.Records > 0) _entries.Add(entry);
    }

    /// <summary>Draws an input: of two the cheaper one, or the newer one.</summary>
    public Packet[] Draw(Prng random)
    {
        var (one, other) = (random.Below(_entries.Count), random.Below(_entries.Count));
        return _entries[(random.Below(2) == 0 ? _entries[one].Cost < _entries[other].Cost : one > other) ? one : other].Input;
    }

    private sealed record Entry(Packet[] Input, long Cost)
    {
        /// <summary>The number of things for which it is the cheapest input.</summary>
        public int Records { get; set; }
    }
}
