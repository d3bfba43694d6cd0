using Faultline.Systems.Bitcoin.Transactions;

namespace Faultline.Systems.Bitcoin.Coins;

/// <summary>An unspent output with its spending conditions. Immutable, and shared by the sets of all nodes.</summary>
/// <param name="At">The outpoint that identifies it.</param>
/// <param name="Output">The output.</param>
/// <param name="Height">The height of the block that created it.</param>
/// <param name="MedianTimePast">The median time past of the block before that one, in seconds since 1970 (for BIP68).</param>
/// <param name="IsCoinbase">Whether it comes from a coinbase, and so has to mature.</param>
internal sealed record Coin(OutPoint At, TransactionOutput Output, int Height, uint MedianTimePast, bool IsCoinbase)
{
    /// <summary>The amount in satoshi.</summary>
    public long Amount => Output.Amount;
}
