namespace Faultline.Model.Randomness;

/// <summary>A random number generator with a fixed algorithm: xoshiro256**, seeded by SplitMix64.</summary>
/// <remarks>
/// Blackman and Vigna, "Scrambled Linear Pseudorandom Number Generators" (2021). It is implemented here so that no runtime update can
/// change the numbers. It is not suitable for secrets and not thread-safe.
/// </remarks>
public sealed class Prng
{
    private ulong _s0, _s1, _s2, _s3;

    /// <summary>Creates a generator from a seed.</summary>
    /// <param name="seed">The seed.</param>
    public Prng(ulong seed)
    {
        _s0 = SplitMix64(ref seed);
        _s1 = SplitMix64(ref seed);
        _s2 = SplitMix64(ref seed);
        _s3 = SplitMix64(ref seed);
    }

    /// <summary>A part of the state that changes with each draw.</summary>
    internal ulong State => _s0;

    /// <summary>Lets the stream go on with other numbers, which depend on a seed and on how far it has come.</summary>
    /// <param name="seed">The seed.</param>
    public void Reseed(ulong seed)
    {
        var other = new Prng(StableHash.Mix(NextUInt64(), seed));
        (_s0, _s1, _s2, _s3) = (other._s0, other._s1, other._s2, other._s3);
    }

    /// <summary>Creates an independent stream of random numbers for one purpose.</summary>
    /// <param name="seed">The run's seed.</param>
    /// <param name="name">The purpose of the stream, such as <c>network</c>.</param>
    /// <param name="number">Distinguishes streams with the same name.</param>
    /// <returns>The new stream.</returns>
    public static Prng Stream(ulong seed, string name, long number = 0)
    {
        var stream = new Prng(StableHash.Mix(StableHash.Mix(StableHash.Of(name), unchecked((ulong)number)), seed));
        StreamWatch.Current?.Add(stream);
        return stream;
    }

    /// <summary>Gets the next 64 random bits.</summary>
    /// <returns>A uniformly distributed number.</returns>
    public ulong NextUInt64()
    {
        unchecked
        {
            var result = ulong.RotateLeft(_s1 * 5, 7) * 9;
            var t = _s1 << 17;
            _s2 ^= _s0;
            _s3 ^= _s1;
            _s1 ^= _s2;
            _s0 ^= _s3;
            _s2 ^= t;
            _s3 = ulong.RotateLeft(_s3, 45);
            return result;
        }
    }

    /// <summary>Gets a uniformly distributed number from zero to just below a bound.</summary>
    /// <param name="bound">The exclusive upper bound, 1 or more.</param>
    /// <returns>The number.</returns>
    public long Below(long bound)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(bound, 1);
        var range = (ulong)bound;
        var high = Math.BigMul(NextUInt64(), range, out var low);
        if (low < range)
        {
            // Lemire, "Fast Random Integer Generation in an Interval" (2019): reject the few that would favour small numbers.
            var threshold = unchecked(0UL - range) % range;
            while (low < threshold) high = Math.BigMul(NextUInt64(), range, out low);
        }

        return (long)high;
    }

    /// <summary>Gets a uniformly distributed number from zero to just below a bound.</summary>
    /// <param name="bound">The exclusive upper bound, 1 or more.</param>
    /// <returns>The number.</returns>
    public int Below(int bound) => (int)Below((long)bound);

    /// <summary>Gets a uniformly distributed duration between two others, inclusive, in ticks of 100 ns.</summary>
    /// <param name="least">The minimum.</param>
    /// <param name="most">The maximum, at least <paramref name="least"/>.</param>
    /// <returns>The duration.</returns>
    public TimeSpan Between(TimeSpan least, TimeSpan most) => new(least.Ticks + Below(most.Ticks - least.Ticks + 1));

    /// <summary>Returns true with a given probability.</summary>
    /// <param name="chance">The probability. 0% and 100% consume no random number.</param>
    /// <returns>True if the event happens.</returns>
    public bool Happens(Chance chance) => chance.PerMillion switch
    {
        <= 0 => false,
        >= 1_000_000 => true,
        _ => Below(1_000_000L) < chance.PerMillion,
    };

    /// <summary>Picks one item, with equal probabilities.</summary>
    /// <typeparam name="T">The type of the items.</typeparam>
    /// <param name="items">The items, at least one.</param>
    /// <returns>The picked item.</returns>
    public T Pick<T>(IReadOnlyList<T> items) => items[Below(items.Count)];

    /// <summary>Shuffles items in place (Fisher-Yates).</summary>
    /// <typeparam name="T">The type of the items.</typeparam>
    /// <param name="items">The items.</param>
    public void Shuffle<T>(Span<T> items)
    {
        for (var i = items.Length - 1; i > 0; i--)
        {
            var j = Below(i + 1);
            (items[i], items[j]) = (items[j], items[i]);
        }
    }

    private static ulong SplitMix64(ref ulong state)
    {
        unchecked
        {
            state += 0x9E3779B97F4A7C15;
            var z = state;
            z = (z ^ (z >> 30)) * 0xBF58476D1CE4E5B9;
            z = (z ^ (z >> 27)) * 0x94D049BB133111EB;
            return z ^ (z >> 31);
        }
    }
}
