using Faultline.Systems.BlockChain;

namespace Faultline.Workbench.Mining;

/// <summary>The result of mining.</summary>
/// <param name="Found">The header with a valid nonce; null if the time limit was reached first.</param>
/// <param name="Hashes">The number of computed hashes.</param>
/// <param name="Elapsed">The elapsed time.</param>
/// <param name="Threads">The number of threads.</param>
/// <param name="Width">The number of nonces that each thread tries at once.</param>
public sealed record MiningReport(BlockHeader? Found, long Hashes, TimeSpan Elapsed, int Threads, int Width)
{
    /// <summary>Whether the search took long enough for a meaningful hash rate.</summary>
    public bool HasSpeed => Elapsed >= TimeSpan.FromSeconds(0.5);

    /// <summary>The hash rate of all threads together, per second.</summary>
    public double HashesPerSecond => Hashes / Elapsed.TotalSeconds;
}
