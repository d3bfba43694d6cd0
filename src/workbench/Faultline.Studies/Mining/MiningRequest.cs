using Faultline.Systems.BlockChain;

namespace Faultline.Workbench.Mining;

/// <summary>A request to mine a block.</summary>
/// <param name="Header">The header. Its bits set the difficulty, and the search starts at its nonce.</param>
public sealed record MiningRequest(BlockHeader Header)
{
    /// <summary>The number of threads. Default: one per core.</summary>
    public int Threads { get; init; } = Environment.ProcessorCount;

    /// <summary>The time limit. Default: null, none.</summary>
    public TimeSpan? TimeLimit { get; init; }

    /// <summary>Called regularly with the number of hashes and the elapsed time.</summary>
    public Action<long, TimeSpan>? Progress { get; init; }
}
