using Faultline.Systems.Bitcoin.Chain;
using Faultline.Systems.Bitcoin.Coins;
using Faultline.Systems.Bitcoin.Transactions;
using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Bitcoin.Mempool;

/// <summary>A node's mempool: the valid transactions that are not in a block yet.</summary>
/// <remarks>
/// Guarantees: 1. All transactions together could be in the next block if it were large enough. 2. No two of them spend the same coin. 3.
/// The total size and the length of chains stay within the <see cref="MempoolPolicy"/>. 4. Nodes that have seen the same events in the same
/// order have the same contents.
/// </remarks>
/// <param name="chain">The node's chain. Call <see cref="Update"/> after each change.</param>
/// <param name="policy">The node's policy.</param>
internal sealed class TransactionPool(ChainState chain, MempoolPolicy policy)
{
    /// <summary>A full mempool evicts slightly more than necessary, so that it does not have to search for every new transaction.</summary>
    private const int SparePart = 16;

    private readonly MempoolGraph _graph = new();
    private readonly FeeFloor _floor = new(policy);
    private long _arrived;
    private long _oldest = long.MaxValue;

    /// <summary>The number of transactions.</summary>
    public int Count => _graph.Count;

    /// <summary>Their total size in bytes.</summary>
    public long Bytes => _graph.Bytes;

    /// <summary>All transactions, in an arbitrary but deterministic order.</summary>
    public IReadOnlyList<MempoolEntry> Entries => _graph.Entries;

    /// <summary>The estimator of fees and waiting times.</summary>
    public FeeEstimator Fees { get; } = new();

    /// <summary>The number of transactions removed because another one, here or in a block, spends the same coin.</summary>
    public long Replaced { get; private set; }

    /// <summary>The number of transactions removed because they waited too long.</summary>
    public long Expired { get; private set; }

    /// <summary>The dependencies between the transactions, for the assembly of blocks.</summary>
    internal MempoolGraph Graph => _graph;

    /// <summary>See <see cref="Node.CheckInvariants"/>.</summary>
    public void CheckInvariants()
    {
        Invariant.Holds(Bytes <= policy.MaxBytes, $"the mempool stays within its size: {Bytes} of {policy.MaxBytes} bytes");
        Invariant.Holds(Count > 0 || Bytes == 0, $"the size of the mempool is that of its transactions: {Bytes} bytes without any");
    }

    /// <summary>The transaction with an id; null if there is none.</summary>
    public MempoolEntry? Find(Hash256 id) => _graph.Find(id);

    /// <summary>The transaction that spends a coin; null if there is none.</summary>
    public Transaction? SpenderOf(OutPoint coin) => _graph.SpenderOf(coin)?.Transaction;

    /// <summary>The current minimum fee for 1,000 bytes in satoshi.</summary>
    /// <param name="now">The time in seconds since 1970.</param>
    public long MinRate(long now) => Math.Max(policy.MinRate, _floor.At(now, Bytes));

    /// <summary>Adds a transaction.</summary>
    /// <param name="transaction">Any transaction.</param>
    /// <param name="now">The time in seconds since 1970.</param>
    /// <returns>The reason for rejecting it; null if it was added.</returns>
    public Rejection? TryAdd(Transaction transaction, long now)
    {
        if (Admit(transaction, now, chain.Tip.Height, isReturning: false) is { } rejection) return rejection;
        Trim();
        if (_graph.Find(transaction.Id) is not { } entry) return MempoolRules.Full;
        Fees.OnAdded(entry);
        return null;
    }

    /// <summary>
    /// Follows a change of the chain: removes confirmed transactions and those that conflict with them, and restores those from
    /// disconnected blocks.
    /// </summary>
    /// <param name="update">The change.</param>
    /// <param name="now">The time in seconds since 1970.</param>
    public void Update(ChainUpdate update, long now)
    {
        if (!update.HasMoved) return;
        foreach (var connected in update.Connected)
            foreach (var transaction in connected.Block.Transactions)
                Confirm(transaction, connected.Entry.Height);
        Fees.OnBlock(chain.Tip.Height);
        if (update.Disconnected.Count > 0) Rebuild(update, now);
        _floor.OnBlock(now);
        Expire(now);
    }

    /// <summary>Removes transactions that have waited too long.</summary>
    /// <param name="now">The time in seconds since 1970.</param>
    public void Expire(long now)
    {
        var limit = now - policy.ExpirySeconds;
        if (_oldest > limit) return;
        var old = new List<MempoolEntry>();
        _oldest = long.MaxValue;
        foreach (var entry in _graph.Entries)
        {
            if (entry.Time <= limit) old.Add(entry);
            else _oldest = Math.Min(_oldest, entry.Time);
        }

        Expired += Remove(old);
    }

    private Rejection? Admit(Transaction transaction, long time, int height, bool isReturning)
    {
        var next = chain.Next;
        if (MempoolRules.Check(transaction, policy, next.Height, next.MedianTimePast) is { } unwanted) return unwanted;
        if (_graph.Find(transaction.Id) is not null) return MempoolRules.AlreadyHere;
        var spent = new Coin[transaction.Inputs.Length];
        if (FindCoins(transaction, spent) is { } missing) return missing;
        if (CoinChecks.CheckAmounts(transaction, spent, next.Height, next.Rules.Maturity, out var fee) is { } broken)
            return broken == CoinChecks.PrematureCoinbase ? MempoolRules.PrematureCoinbase : broken;
        if (!LockTimes.AreCoinsOldEnough(transaction, spent, next.Height, next.MedianTimePast)) return MempoolRules.CoinsTooYoung;
        if (!isReturning && CheckFee(transaction, fee, time) is { } tooLow) return tooLow;
        if (Replacement.Check(_graph, transaction, fee, policy, out var replaced) is { } conflict) return conflict;
        var entry = new MempoolEntry(transaction, fee, ++_arrived, time, height);
        if (!FitsChains(entry)) return MempoolRules.TooLongChain;

        // Check the signatures last, because this is the most expensive check.
        if (CoinChecks.CheckSignatures(transaction, spent, next.Rules.Signatures) is { } unsigned) return unsigned;
        Replaced += Remove(replaced);
        Invariant.Holds(fee >= 0, $"no transaction pays out more than it spends: {transaction.Id} has a fee of {fee}");
        _graph.Add(entry);
        _oldest = Math.Min(_oldest, time);
        return null;
    }

    private Rejection? FindCoins(Transaction transaction, Span<Coin> coins)
    {
        for (var i = 0; i < coins.Length; i++)
        {
            var at = transaction.Inputs[i].Prevout;
            if (chain.Coins.Find(at) is { } confirmed)
            {
                coins[i] = confirmed;
                continue;
            }

            if (_graph.Find(at.Transaction) is not { } parent)
                return IsConfirmed(transaction) ? MempoolRules.AlreadyConfirmed : MempoolRules.MissingInputs;
            var outputs = parent.Transaction.Outputs;
            if (at.Index >= outputs.Length || !outputs[(int)at.Index].IsSpendable) return CoinChecks.Missing;
            coins[i] = new Coin(at, outputs[(int)at.Index], chain.Next.Height, chain.Next.MedianTimePast, IsCoinbase: false);
        }

        return null;
    }

    private bool IsConfirmed(Transaction transaction)
    {
        for (var i = 0; i < transaction.Outputs.Length; i++)
            if (chain.Coins.Find(transaction.Coin(i)) is not null)
                return true;
        return false;
    }

    private Rejection? CheckFee(Transaction transaction, long fee, long now)
    {
        if (fee < FeeRate.FeeFor(policy.MinRate, transaction.Size)) return MempoolRules.BelowLeastFee;
        return fee < FeeRate.FeeFor(_floor.At(now, Bytes), transaction.Size) ? MempoolRules.BelowFloor : null;
    }

    private bool FitsChains(MempoolEntry entry)
    {
        var ancestors = _graph.WithAncestors(_graph.ParentsOf(entry.Transaction));
        var totals = entry.Ancestors;
        foreach (var ancestor in ancestors)
        {
            totals = totals.With(ancestor);
            var descendants = ancestor.Descendants.With(entry);
            if (descendants.Count > policy.MaxDescendants || descendants.Size > policy.MaxChainBytes) return false;
        }

        return totals.Count <= policy.MaxAncestors && totals.Size <= policy.MaxChainBytes;
    }

    private void Confirm(Transaction transaction, int height)
    {
        if (_graph.Find(transaction.Id) is { } entry)
        {
            _graph.RemoveAlone(entry);
            Fees.OnConfirmed(entry, height);
        }

        Replaced += Remove(_graph.ConflictsOf(transaction));
    }

    /// <summary>
    /// After a reorganisation, all transactions are validated again, starting with those from disconnected blocks: chains may have become
    /// too long, lock times may apply again, and coins may be gone forever.
    /// </summary>
    private void Rebuild(ChainUpdate update, long now)
    {
        var waiting = _graph.Entries.ToList();
        waiting.Sort(static (one, other) => one.Number.CompareTo(other.Number));
        _graph.RemoveWithDescendants(waiting);
        _oldest = long.MaxValue;
        for (var i = update.Disconnected.Count - 1; i >= 0; i--)
            foreach (var transaction in update.Disconnected[i].Block.Transactions)
                if (!transaction.IsCoinbase)
                    Admit(transaction, now, chain.Tip.Height, isReturning: true);

        foreach (var entry in waiting)
            if (Admit(entry.Transaction, entry.Time, entry.Height, isReturning: true) is not null)
                Fees.OnRemoved(entry);
        Trim();
    }

    /// <summary>Evicts the least valuable transactions until there is enough space.</summary>
    private void Trim()
    {
        if (Bytes <= policy.MaxBytes) return;
        var room = policy.MaxBytes - (policy.MaxBytes / SparePart);
        var byWorth = _graph.Entries.ToList();
        byWorth.Sort(static (one, other) =>
            one.Worth.CompareTo(other.Worth) is not 0 and var order ? order : other.Number.CompareTo(one.Number));
        foreach (var entry in byWorth)
        {
            if (Bytes <= room) return;
            if (_graph.Find(entry.Transaction.Id) is null) continue;
            _floor.Raise(entry.Descendants.Rate);
            Remove([entry]);
        }
    }

    private int Remove(List<MempoolEntry> entries)
    {
        if (entries.Count == 0) return 0;
        var removed = _graph.RemoveWithDescendants(entries);
        foreach (var entry in removed) Fees.OnRemoved(entry);
        return removed.Count;
    }
}
