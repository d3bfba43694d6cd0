namespace Faultline.Ids.Tests.Ids;

/// <summary>
/// Random ids collide as often as the birthday formula predicts: pairs of n ids, n (n - 1) / 2, each equal with a chance of 2^-bits.
/// </summary>
public sealed class BirthdayTests
{
    [Theory, Slow]
    [InlineData(40, 1_000_000)]
    [InlineData(36, 300_000)]
    public void Collisions_are_within_three_standard_errors(int bits, int count)
    {
        var state = 1UL;
        var generator = new Uuid7Generator(Uuid7Order.None, new ManualTime(), new() { Random = Next });
        var seen = new HashSet<ulong>(count);
        var collisions = 0;
        for (var i = 0; i < count; i++)
        {
            // Only the last bits of the id, so that there are collisions to count.
            var id = BitConverter.ToUInt64(generator.Next().ToByteArray(bigEndian: true).AsSpan(8)) >> (64 - bits);
            if (!seen.Add(id)) collisions++;
        }

        var expected = (double)count * (count - 1) / 2 / Math.Pow(2, bits);
        Assert.InRange(collisions, expected - (3 * Math.Sqrt(expected)), expected + (3 * Math.Sqrt(expected)));

        // SplitMix64, from a fixed seed: the test has one result.
        ulong Next() => unchecked(Mix(state += 0x9E3779B97F4A7C15));
        static ulong Mix(ulong z)
        {
            unchecked
            {
                z = (z ^ (z >> 30)) * 0xBF58476D1CE4E5B9;
                z = (z ^ (z >> 27)) * 0x94D049BB133111EB;
                return z ^ (z >> 31);
            }
        }
    }

    /// <summary>Two workers with the same number and 1,000 ids/s each: they must collide within the second.</summary>
    [Fact]
    public void Two_workers_with_the_same_number_collide()
    {
        var time = new ManualTime();
        SnowflakeGenerator[] workers = [new(7, time: time), new(7, time: time)];
        var ids = new List<long>();
        for (var i = 0; i < 1000; i++)
        {
            time.Pass(TimeSpan.FromMilliseconds(1));
            ids.AddRange(workers.Select(static worker => worker.Next()));
        }

        Assert.Equal(1000, ids.Distinct().Count());
    }
}
