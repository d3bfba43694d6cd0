using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Bitcoin.Coins;

/// <summary>The result of connecting a block to a set of coins.</summary>
/// <param name="Rejection">The reason why the block is invalid; null if it is valid.</param>
/// <param name="After">The coins after the block; if it is invalid, the coins before it.</param>
/// <param name="Undo">The coins that it spent, in their order, which are needed to disconnect it.</param>
/// <param name="Burnt">The amount lost forever in satoshi: what the coinbase does not claim, and the amounts of data outputs.</param>
internal sealed record Connection(Rejection? Rejection, CoinSet After, Coin[] Undo, long Burnt);

/// <summary>Everything that a block's validity depends on besides the block and the coins.</summary>
/// <param name="Height">Its height.</param>
/// <param name="MedianTimePast">The median time past of the previous block, in seconds since 1970.</param>
/// <param name="Rules">The network's rules.</param>
internal readonly record struct BlockPlace(int Height, uint MedianTimePast, CoinRules Rules);
