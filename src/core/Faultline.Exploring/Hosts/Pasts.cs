using Faultline.Exploring.Canonical;

namespace Faultline.Exploring.Hosts;

/// <summary>All pasts of the clients that were reached, each once.</summary>
/// <remarks>Several threads may add to them: no result depends on their numbers.</remarks>
internal sealed class Pasts
{
    private readonly StateWriter _writer = new([]);
    private readonly List<(Past Past, UInt128 Hash)> _known = [];
    private readonly Dictionary<UInt128, int> _numbers = [];
    private readonly Dictionary<(int Past, int Outcome), int> _later = [];
    private readonly Lock _lock = new();
    private readonly bool _keepsOrder;

    public Pasts(SmallCase small)
    {
        _keepsOrder = small.Guarantees.OfType<ObservedGuarantee>().Any(static guarantee => guarantee.History == HistoryUse.Order);
        Add(new Past(small));
    }

    public Past this[int past] => _known[past].Past;

    public UInt128 HashOf(int past) => _known[past].Hash;

    /// <summary>Whether a client knows the result of an operation in some past.</summary>
    public bool IsEverAnswered(int operation) => _known.Exists(known => known.Past.IsAnswered(operation));

    /// <summary>The past after a step of a host.</summary>
    public int After(int past, HostOutcome outcome)
    {
        if (outcome.Noticed.Length == 0) return past;
        lock (_lock)
        {
            if (_later.TryGetValue((past, outcome.Id), out var later)) return later;
            return _later[(past, outcome.Id)] = Add(this[past].After(outcome.Noticed, _keepsOrder));
        }
    }

    private int Add(Past past)
    {
        var hash = _writer.Hash(past.Content);
        if (_numbers.TryGetValue(hash, out var known)) return known;
        _known.Add((past, hash));
        return _numbers[hash] = _known.Count - 1;
    }
}
