using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Bitcoin.Transactions;

/// <summary>An output of a transaction: a coin, or data that cannot be spent.</summary>
public sealed class TransactionOutput
{
    /// <summary>The maximum number of data bytes.</summary>
    public const int MaxData = 80;

    /// <inheritdoc cref="MaxData"/>
    [Obsolete("Use MaxData.")]
    public const int MostData = MaxData;

    private TransactionOutput(long amount, Hash256 keyHash, ReadOnlyMemory<byte> data, bool isSpendable)
    {
        Amount = amount;
        Lock = keyHash;
        Data = data;
        IsSpendable = isSpendable;
    }

    /// <summary>The amount in satoshi. It is lost if the output cannot be spent.</summary>
    public long Amount { get; }

    /// <summary>The hash of the public key that can spend the coin; zero for data.</summary>
    public Hash256 Lock { get; }

    /// <summary>The data; empty for a coin.</summary>
    public ReadOnlyMemory<byte> Data { get; }

    /// <summary>Whether the output is a coin.</summary>
    public bool IsSpendable { get; }

    /// <summary>Creates a coin.</summary>
    /// <param name="amount">The amount in satoshi.</param>
    /// <param name="keyHash">The hash of the public key that may spend it.</param>
    /// <returns>The output.</returns>
    public static TransactionOutput To(long amount, Hash256 keyHash) => new(amount, keyHash, default, isSpendable: true);

    /// <summary>Creates an output with data, like Bitcoin's OP_RETURN.</summary>
    /// <param name="data">At most <see cref="MaxData"/> bytes, or the transaction is invalid.</param>
    /// <param name="burnt">The amount in satoshi that is lost.</param>
    /// <returns>The output.</returns>
    public static TransactionOutput Carrying(ReadOnlyMemory<byte> data, long burnt = 0) => new(burnt, default, data, isSpendable: false);

    public override string ToString() => IsSpendable ? $"{Amount} to {Lock}" : $"{Data.Length} bytes of data";
}
