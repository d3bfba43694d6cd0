using Faultline.Systems.Bitcoin.Blocks;
using Faultline.Systems.Bitcoin.Coins;
using Faultline.Systems.Bitcoin.Headers;
using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Bitcoin.Chain;

/// <summary>The changes to a node's chain.</summary>
/// <param name="Disconnected">The blocks that were disconnected, highest first.</param>
/// <param name="Connected">The blocks that were connected, lowest first.</param>
/// <param name="Failed">Blocks that turned out to be invalid, with the reasons.</param>
internal sealed record ChainUpdate(
    IReadOnlyList<ChainBlock> Disconnected, IReadOnlyList<ChainBlock> Connected, IReadOnlyList<FailedBlock> Failed)
{
    /// <summary>Whether the chain has a new last block.</summary>
    public bool HasMoved => Connected.Count + Disconnected.Count > 0;
}

/// <summary>A block in a node's chain.</summary>
/// <param name="Entry">Its header.</param>
/// <param name="Block">The block.</param>
/// <param name="Undo">The coins that it spent.</param>
internal sealed record ChainBlock(HeaderEntry Entry, Block Block, Coin[] Undo);

/// <summary>An invalid block.</summary>
/// <param name="Entry">Its header.</param>
/// <param name="Why">The violated rule.</param>
internal sealed record FailedBlock(HeaderEntry Entry, Rejection Why);
