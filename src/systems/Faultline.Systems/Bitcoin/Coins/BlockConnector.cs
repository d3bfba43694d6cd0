using System.Runtime.InteropServices;
using Faultline.Systems.Bitcoin.Blocks;
using Faultline.Systems.Bitcoin.Transactions;
using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Bitcoin.Coins;

/// <summary>Applies a block to a set of coins, or undoes it (Bitcoin Core, ConnectBlock and DisconnectBlock).</summary>
internal static class BlockConnector
{
    /// <summary>BIP30: a transaction must not have the same id as one with unspent coins, because it would overwrite them.</summary>
    public static readonly Rejection Overwrites = Invalid("bad-txns-BIP30");

    public static readonly Rejection FeesOutOfRange = Invalid("bad-txns-accumulated-fee-outofrange");
    public static readonly Rejection CoinbaseTooLarge = Invalid("bad-cb-amount");

    /// <summary>Connects a block.</summary>
    /// <param name="block">Any block.</param>
    /// <param name="before">The coins before it.</param>
    /// <param name="place">Its position.</param>
    public static Connection Connect(Block block, CoinSet before, in BlockPlace place) => new Connecting(block, before, place).Run();

    /// <summary>Disconnects a block.</summary>
    /// <param name="block">The block that was connected last.</param>
    /// <param name="after">The coins after it.</param>
    /// <param name="spent">The undo data: the coins that it spent, in their order.</param>
    /// <returns>The coins before it; null if the undo data and the block do not match these coins.</returns>
    public static CoinSet? Disconnect(Block block, CoinSet after, ReadOnlySpan<Coin> spent)
    {
        var coins = after.Edit();

        // Reverse order throughout: a coin that the block both created and spent must be restored before it is removed.
        for (var i = block.Transactions.Length - 1; i >= 0; i--)
        {
            var transaction = block.Transactions[i];
            for (var output = 0; output < transaction.Outputs.Length; output++)
                if (transaction.Outputs[output].IsSpendable && coins.Remove(transaction.Coin(output)) is null)
                    return null;

            if (i == 0) break;
            for (var input = transaction.Inputs.Length - 1; input >= 0; input--)
            {
                if (spent.IsEmpty || spent[^1].At != transaction.Inputs[input].Prevout || !coins.TryAdd(spent[^1])) return null;
                spent = spent[..^1];
            }
        }

        return spent.IsEmpty ? coins.ToSet() : null;
    }

    private static Rejection Invalid(string reason) => new(reason, RejectionKind.Invalid);

    private sealed class Connecting(Block block, CoinSet before, BlockPlace place)
    {
        private readonly CoinSet.Editor _coins = before.Edit();
        private readonly List<Coin> _spent = [];
        private long _fees;
        private long _burnt;

        public Connection Run()
        {
            var rejection = BlockRules.Check(block, place.Rules)
                ?? BlockRules.CheckPlace(block, place.Height, place.MedianTimePast)
                ?? ConnectTransactions()
                ?? CheckCoinbase();
            if (rejection is not null) return new Connection(rejection, before, [], 0);
            var after = _coins.ToSet();
            Invariant.Holds(
                after.Total + _burnt == before.Total + place.Rules.Subsidy(place.Height),
                $"a block adds just its subsidy: {after.Total} satoshi after {before.Total}, with {_burnt} burnt");
            return new Connection(null, after, [.. _spent], _burnt);
        }

        private Rejection? ConnectTransactions()
        {
            foreach (var transaction in block.Transactions)
            {
                if (!transaction.IsCoinbase && Spend(transaction) is { } rejection) return rejection;
                if (Create(transaction) is { } overwritten) return overwritten;
            }

            return null;
        }

        private Rejection? Spend(Transaction transaction)
        {
            var from = _spent.Count;
            foreach (var input in transaction.Inputs)
            {
                // This also detects a coin that an earlier transaction in this block has spent.
                if (_coins.Remove(input.Prevout) is not { } coin) return CoinChecks.Missing;
                _spent.Add(coin);
            }

            var spent = CollectionsMarshal.AsSpan(_spent)[from..];
            if (CoinChecks.CheckAmounts(transaction, spent, place.Height, place.Rules.Maturity, out var fee) is { } rejection)
                return rejection;
            _fees += fee;
            if (!Money.IsInRange(_fees)) return FeesOutOfRange;
            if (!LockTimes.AreCoinsOldEnough(transaction, spent, place.Height, place.MedianTimePast)) return BlockRules.NotFinal;
            return CoinChecks.CheckSignatures(transaction, spent, place.Rules.Signatures);
        }

        private Rejection? Create(Transaction transaction)
        {
            for (var i = 0; i < transaction.Outputs.Length; i++)
            {
                var output = transaction.Outputs[i];
                if (!output.IsSpendable) _burnt += output.Amount;
                else if (!_coins.TryAdd(CoinOf(transaction, i))) return Overwrites;
            }

            return null;
        }

        private Coin CoinOf(Transaction transaction, int output) => new(
            transaction.Coin(output), transaction.Outputs[output], place.Height, place.MedianTimePast, transaction.IsCoinbase);

        private Rejection? CheckCoinbase()
        {
            var claimed = 0L;
            foreach (var output in block.Transactions[0].Outputs) claimed += output.Amount;
            var allowed = place.Rules.Subsidy(place.Height) + _fees;
            _burnt += allowed - claimed;
            return claimed > allowed ? CoinbaseTooLarge : null;
        }
    }
}
