using Faultline.Systems.Bitcoin.Headers;
using Faultline.Systems.Bitcoin.Peers;
using Faultline.Systems.Bitcoin.Transactions;
using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Bitcoin.Messages;

/// <summary>Rejects messages that can be decoded but are malformed, because parts are missing or too long.</summary>
internal static class MessageForm
{
    /// <summary>The maximum number of hashes in a message (Bitcoin Core, MAX_INV_SZ).</summary>
    public const int MaxNames = 50_000;

    /// <summary>The maximum number of additional bytes that a block may claim to stand for.</summary>
    public const int MaxFiller = 100_000_000;

    /// <summary>Whether all parts are present and none is too long.</summary>
    public static bool IsGood(BitcoinMessage message) => message switch
    {
        Addresses addresses => addresses.Known is { Length: <= AddressBook.MaxTold },
        Inventory inventory => AreFew(inventory.Transactions, inventory.Blocks),
        GetData data => AreFew(data.Transactions, data.Blocks),
        NotFound notFound => AreFew(notFound.Transactions, notFound.Blocks),
        GetHeaders get => get.Locator is { Length: <= Locator.MaxHashes },
        Headers { Bytes: var bytes } =>
            bytes is { Length: <= BlockHeader.Size * Locator.MaxHeaders } && bytes.Length % BlockHeader.Size == 0,
        BlockMessage block => block is { Block: not null, Filler: >= 0 and <= MaxFiller },
        TransactionMessage transaction => transaction.Transaction is not null,
        CompactBlock compact => compact is { Header.Length: BlockHeader.Size, ShortIds: not null, Places: not null }
            && compact.Filler is >= 0 and <= MaxFiller && AreThere(compact.Prefilled),
        GetBlockTransactions get => get.Places is { Length: <= MaxNames },
        BlockTransactions sent => AreThere(sent.Transactions),
        _ => true,
    };

    private static bool AreFew(Hash256[]? transactions, Hash256[]? blocks) =>
        transactions is not null && blocks is not null && (long)transactions.Length + blocks.Length <= MaxNames;

    private static bool AreThere(Transaction?[]? transactions) => transactions is not null && !transactions.Contains(null);
}
