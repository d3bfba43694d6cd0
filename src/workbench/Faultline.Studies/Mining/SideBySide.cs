using System.Security.Cryptography;
using Faultline.Systems.Bitcoin.Headers;
using Faultline.Systems.Bitcoin.Mining.Hashing;
using Faultline.Systems.BlockChain;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Mining;

/// <summary>Compares the hash rate with a simple loop that calls <c>SHA256.HashData</c> twice per header.</summary>
/// <remarks>
/// Both take turns on the same threads, and processor time is measured. Other load on the machine therefore hardly changes the ratio.
/// </remarks>
/// <param name="Search">The median hash rate of the search, per second of processor time.</param>
/// <param name="Bare">The median hash rate of the simple loop.</param>
public sealed record SideBySide(double Search, double Bare)
{
    private const int Turns = 7;

    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(0.2), Turn = TimeSpan.FromSeconds(0.1);

    /// <summary>The hash rate relative to the simple loop.</summary>
    public double Ratio => Search / Bare;

    /// <summary>Measures both.</summary>
    /// <param name="header">The header to hash.</param>
    /// <param name="threads">The number of threads.</param>
    /// <returns>The hash rates, after two seconds of processor time.</returns>
    public static SideBySide Measure(BlockHeader header, int threads)
    {
        var search = NonceSearch.For(header, UInt256.Zero);

        // The compiler must have seen either in much use before it counts.
        SpeedOf(SearchSome, threads, WarmUp);
        SpeedOf(HashSome, threads, WarmUp);
        var (searched, bare) = (new double[Turns], new double[Turns]);
        for (var turn = 0; turn < Turns; turn++)
            (searched[turn], bare[turn]) = (SpeedOf(SearchSome, threads, Turn), SpeedOf(HashSome, threads, Turn));
        return new SideBySide(Median(searched), Median(bare));

        int SearchSome()
        {
            const int Nonces = 1 << 13;
            search.Find(0, Nonces);
            return Nonces;
        }

        int HashSome()
        {
            const int Nonces = 1 << 9;
            Span<byte> bytes = stackalloc byte[BlockHeader.Size];
            Span<byte> hash = stackalloc byte[Hash256.Size];
            header.Write(bytes);
            for (var nonce = 0; nonce < Nonces; nonce++)
            {
                BitConverter.TryWriteBytes(bytes[76..], nonce);
                SHA256.HashData(bytes, hash);
                SHA256.HashData(hash, hash);
            }

            return Nonces;
        }
    }

    /// <summary>The hashes per second of processor time, measured for the given time.</summary>
    private static double SpeedOf(Func<int> some, int threads, TimeSpan time)
    {
        var hashes = 0L;
        var before = Environment.CpuUsage.TotalTime;
        Threads.Run(Work, threads);
        return hashes / (Environment.CpuUsage.TotalTime - before).TotalSeconds;

        void Work()
        {
            var done = 0L;
            do done += some();
            while (Environment.CpuUsage.TotalTime - before < time);
            Interlocked.Add(ref hashes, done);
        }
    }

    private static double Median(double[] speeds) => speeds.Order().ElementAt(speeds.Length / 2);
}
