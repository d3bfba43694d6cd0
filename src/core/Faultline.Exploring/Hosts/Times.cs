namespace Faultline.Exploring.Hosts;

/// <summary>The times that clocks have shown, each with a number. Only one if no node reads its clock.</summary>
/// <remarks>Several threads may add to them: no result depends on their numbers.</remarks>
internal sealed class Times
{
    private readonly List<long> _times = [0];
    private readonly Dictionary<long, int> _numbers = new() { [0] = 0 };
    private readonly Lock _lock = new();

    /// <summary>A time, in ticks since the start.</summary>
    public long this[int time] => _times[time];

    public UInt128 HashOf(int time) => Mark(_times[time]);

    public int NumberOf(long time)
    {
        lock (_lock)
        {
            if (_numbers.TryGetValue(time, out var known)) return known;
            _times.Add(time);
            return _numbers[time] = _times.Count - 1;
        }
    }

    /// <summary>A hash of a number that belongs to the state of the whole system.</summary>
    public static UInt128 Mark(long number)
    {
        var high = StableHash.Mix(StableHash.Start, unchecked((ulong)number));
        return new UInt128(high, StableHash.Mix(high, StableHash.Start));
    }
}
