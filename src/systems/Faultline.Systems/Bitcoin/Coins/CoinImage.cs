using Faultline.Systems.Bitcoin.Transactions;
using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Bitcoin.Coins;

/// <summary>The coins after a block, which a node saves so that a restart does not have to recompute them.</summary>
/// <param name="Block">The block's hash.</param>
/// <param name="Coins">The coins after it.</param>
internal sealed record CoinImage(Hash256 Block, CoinSet Coins)
{
    /// <summary>Far more than a simulated network has. Larger counts are rejected.</summary>
    private const int Max = 100_000_000;

    /// <summary>The minimum size of a serialized coin.</summary>
    private const int MinCoinBytes = OutPoint.Size + sizeof(long) + 2 + sizeof(int) + sizeof(uint) + 1;

    /// <summary>Serializes the image: the block's hash, the number of coins, and the coins.</summary>
    /// <remarks>A coin: outpoint, output, height (4 bytes), median time past (4), and whether it is from a coinbase (1).</remarks>
    public byte[] ToBytes()
    {
        var writer = new WireWriter();
        writer.WriteHash(Block);
        writer.WriteUInt32((uint)Coins.Count);
        foreach (var coin in Coins)
        {
            TransactionFormat.WriteOutPoint(writer, coin.At);
            TransactionFormat.WriteOutput(writer, coin.Output);
            writer.WriteInt32(coin.Height);
            writer.WriteUInt32(coin.MedianTimePast);
            writer.WriteByte(coin.IsCoinbase ? (byte)1 : (byte)0);
        }

        return writer.Written.ToArray();
    }

    /// <summary>Reads what <see cref="ToBytes"/> wrote.</summary>
    /// <param name="bytes">Any bytes. Do not change them afterwards.</param>
    /// <returns>The image; null if the bytes are invalid.</returns>
    public static CoinImage? TryRead(ReadOnlyMemory<byte> bytes)
    {
        var reader = new WireReader(bytes.Span);
        var (block, count, coins) = (reader.ReadHash(), reader.ReadUInt32(), CoinSet.Empty.Edit());
        if (count > Math.Min(Max, reader.Remaining / MinCoinBytes)) return null;
        for (var i = 0; i < count; i++)
        {
            var at = TransactionFormat.ReadOutPoint(ref reader);
            var output = TransactionFormat.ReadOutput(ref reader, bytes);
            var coin = new Coin(at, output, reader.ReadInt32(), reader.ReadUInt32(), reader.ReadFlag());
            if (reader.Rejection is not null || !Money.IsInRange(coin.Amount) || !Money.IsInRange(coins.Total + coin.Amount)) return null;
            if (!coins.TryAdd(coin)) return null;
        }

        return reader.End() is null ? new CoinImage(block, coins.ToSet()) : null;
    }
}
