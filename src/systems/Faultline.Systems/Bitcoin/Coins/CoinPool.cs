using Faultline.Systems.Bitcoin.Blocks;
using Faultline.Systems.Bitcoin.Headers;
using Faultline.Systems.Bitcoin.Transactions;

namespace Faultline.Systems.Bitcoin.Coins;

/// <summary>Shares the results of connecting blocks between the nodes of a process.</summary>
/// <remarks>
/// The coins after a block follow from its header alone, which identifies all earlier blocks and, through their Merkle roots, all
/// transactions. A thousand nodes in one process can therefore share one set without any effect on their behaviour. Only the latest results
/// are kept. Older ones are computed again when needed, and the next block brings all nodes together again.
/// </remarks>
/// <param name="rules">The network's rules.</param>
/// <param name="genesis">The coins after the first block.</param>
/// <param name="most">The maximum number of results to keep.</param>
internal sealed class CoinPool(CoinRules rules, CoinSet genesis, int most = CoinPool.Max)
{
    /// <summary>The default number of results to keep.</summary>
    public const int Max = 64;

    private readonly OrderedDictionary<HeaderEntry, Connection> _connections = [];
    private readonly OrderedDictionary<HeaderEntry, CoinSet> _rebuilt = [];
    private readonly OrderedDictionary<HeaderEntry, byte[]> _images = [];

    /// <summary>The network's rules.</summary>
    public CoinRules Rules => rules;

    /// <summary>The coins after the first block.</summary>
    public CoinSet Genesis => genesis;

    /// <summary>
    /// Creates mature coins that exist from the first block on, so that clients of a simulated network can pay before any block is mined.
    /// </summary>
    /// <param name="outputs">The coins.</param>
    /// <returns>A transaction whose only spendable outputs are these coins, and the set of coins.</returns>
    public static (Transaction Transaction, CoinSet Coins) Endow(params TransactionOutput[] outputs)
    {
        var transaction = Coinbase.Create(0, outputs);
        var coins = CoinSet.Empty.Edit();
        for (var i = 0; i < outputs.Length; i++)
            if (outputs[i].IsSpendable)
                coins.TryAdd(new Coin(transaction.Coin(i), outputs[i], Height: 0, MedianTimePast: 0, IsCoinbase: false));
        return (transaction, coins.ToSet());
    }

    /// <summary>Connects a block whose body matches its header.</summary>
    /// <param name="entry">The block's header.</param>
    /// <param name="block">The block.</param>
    /// <param name="before">The coins before it.</param>
    public Connection Connect(HeaderEntry entry, Block block, CoinSet before)
    {
        if (_connections.TryGetValue(entry, out var known)) return known;
        var place = new BlockPlace(entry.Height, entry.Parent!.MedianTimePast, rules);
        return Keep(_connections, entry, BlockConnector.Connect(block, before, place));
    }

    /// <summary>The coins after a block; null if they are not in the pool.</summary>
    public CoinSet? Find(HeaderEntry entry) =>
        entry.Height == 0 ? genesis
        : _connections.TryGetValue(entry, out var known) && known.Rejection is null ? known.After
        : _rebuilt.GetValueOrDefault(entry);

    /// <summary>Stores the coins after a block to which a node went back.</summary>
    public void Keep(HeaderEntry entry, CoinSet coins) => Keep(_rebuilt, entry, coins);

    /// <summary>The serialized coins after a block, shared by all nodes that save them.</summary>
    /// <param name="entry">The block's header.</param>
    /// <param name="coins">The coins after it.</param>
    /// <param name="write">Serializes the coins.</param>
    public byte[] ImageOf(HeaderEntry entry, CoinSet coins, Func<CoinImage, byte[]> write) =>
        _images.TryGetValue(entry, out var known) ? known : Keep(_images, entry, write(new CoinImage(entry.Hash, coins)));

    private T Keep<T>(OrderedDictionary<HeaderEntry, T> table, HeaderEntry entry, T value)
    {
        table[entry] = value;
        if (table.Count > most) table.RemoveAt(0);
        return value;
    }
}
