using Faultline.Systems.Bitcoin.Chain;
using Faultline.Systems.Bitcoin.Coins;
using Faultline.Systems.Bitcoin.Mempool;
using Faultline.Systems.Bitcoin.Transactions;
using Faultline.Systems.BlockChain;
using Faultline.Systems.Signatures;

namespace Faultline.Systems.Bitcoin.Users;

/// <summary>The coins of one key, with which its node pays.</summary>
internal sealed class OwnCoins
{
    private readonly ChainState _chain;
    private readonly TransactionPool _pool;
    private readonly SortedDictionary<OutPoint, TransactionOutput> _coins = new(Comparer<OutPoint>.Create(static (one, other) =>
        one.CompareTo(other)));

    /// <summary>Creates the set with the coins that the endowment gives to the key. All others come from the chain.</summary>
    public OwnCoins(ChainState chain, TransactionPool pool, KeyPair key, Transaction endowment)
    {
        (_chain, _pool, Key) = (chain, pool, key);
        Lock = KeyHash.Of(key.PublicKey);
        Add(endowment);
    }

    public KeyPair Key { get; }

    /// <summary>The lock of the coins.</summary>
    public Hash256 Lock { get; }

    /// <summary>Starts with the key's coins from a complete set.</summary>
    public void Begin(CoinSet all)
    {
        _coins.Clear();
        foreach (var coin in all)
            if (coin.Output.Lock == Lock)
                _coins[coin.At] = coin.Output;
    }

    /// <summary>Follows the chain.</summary>
    public void Update(ChainUpdate update)
    {
        foreach (var left in update.Disconnected)
        {
            foreach (var transaction in left.Block.Transactions)
                for (var i = 0; i < transaction.Outputs.Length; i++)
                    _coins.Remove(transaction.Coin(i));
            foreach (var coin in left.Undo)
                if (coin.Output.Lock == Lock)
                    _coins[coin.At] = coin.Output;
        }

        foreach (var taken in update.Connected)
        {
            foreach (var transaction in taken.Block.Transactions)
            {
                if (!transaction.IsCoinbase)
                    foreach (var input in transaction.Inputs)
                        _coins.Remove(input.Prevout);
                Add(transaction);
            }
        }
    }

    /// <summary>
    /// An unspent coin of at least the given amount: one in the chain if possible, otherwise the change of a payment in the mempool.
    /// </summary>
    /// <returns>The coin; null if there is none.</returns>
    public Spending? Choose(long least)
    {
        foreach (var (at, output) in _coins)
        {
            if (output.Amount < least || _pool.SpenderOf(at) is not null || _chain.Coins.Find(at) is not { } coin) continue;
            if (coin.IsCoinbase && _chain.Next.Height - coin.Height < _chain.Rules.Maturity) continue;
            return new Spending(at, output, Key);
        }

        foreach (var entry in _pool.Entries)
        {
            var outputs = entry.Transaction.Outputs;
            for (var i = 0; i < outputs.Length; i++)
            {
                var at = entry.Transaction.Coin(i);
                if (outputs[i].IsSpendable && outputs[i].Lock == Lock && outputs[i].Amount >= least && _pool.SpenderOf(at) is null)
                    return new Spending(at, outputs[i], Key);
            }
        }

        return null;
    }

    private void Add(Transaction transaction)
    {
        for (var i = 0; i < transaction.Outputs.Length; i++)
            if (transaction.Outputs[i].IsSpendable && transaction.Outputs[i].Lock == Lock)
                _coins[transaction.Coin(i)] = transaction.Outputs[i];
    }
}
