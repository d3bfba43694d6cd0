using System.Runtime.CompilerServices;
using Faultline.Systems.Bitcoin.Blocks;
using Faultline.Systems.Bitcoin.Headers;
using Faultline.Systems.Bitcoin.Messages;
using Faultline.Systems.Bitcoin.Transactions;
using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Bitcoin.Relay;

/// <summary>A block that is being reconstructed from a compact block and the node's mempool (BIP 152).</summary>
internal sealed class PartialBlock
{
    /// <summary>The message is not a compact block that an honest node would send.</summary>
    public static readonly Rejection Malformed = new("bad-compact-block", RejectionKind.Malformed);

    private readonly Transaction?[] _transactions;

    private PartialBlock(HeaderEntry entry, int count) => (Entry, _transactions) = (entry, new Transaction?[count]);

    /// <summary>The header of the block.</summary>
    public HeaderEntry Entry { get; }

    /// <summary>The indexes of the missing transactions, ascending.</summary>
    public int[] Missing => [.. Enumerable.Range(0, _transactions.Length).Where(place => _transactions[place] is null)];

    /// <summary>Creates the compact form of a block: the complete coinbase, and short ids of all other transactions.</summary>
    public static CompactBlock Compact(Block block, ulong nonce, int filler)
    {
        var names = new ShortId(block.Header, nonce);
        var transactions = block.Transactions;
        var shortIds = new byte[ShortId.Size * (transactions.Length - 1)];
        for (var i = 1; i < transactions.Length; i++)
            ShortId.Write(names.Of(transactions[i].Id), shortIds.AsSpan(ShortId.Size * (i - 1)));
        var header = new byte[BlockHeader.Size];
        block.Header.Write(header);
        return new CompactBlock(header, nonce, shortIds, [transactions[0]], [0], filler);
    }

    /// <summary>Starts the reconstruction with the transactions that the node has.</summary>
    /// <param name="message">The compact block.</param>
    /// <param name="entry">Its header.</param>
    /// <param name="maxTransactions">The maximum number of transactions in a block.</param>
    /// <param name="pool">The node's transactions, in a deterministic order.</param>
    /// <param name="hasCollision">
    /// Whether two of the block's short ids are equal. The complete block is then needed; the sender is not at fault.
    /// </param>
    /// <returns>The partial block; null if the message is malformed.</returns>
    public static PartialBlock? TryBegin(
        CompactBlock message, HeaderEntry entry, int maxTransactions, IEnumerable<Transaction> pool, out bool hasCollision)
    {
        hasCollision = false;
        if (message.ShortIds.Length % ShortId.Size != 0) return null;
        var named = message.ShortIds.Length / ShortId.Size;
        var count = named + message.Prefilled.Length;
        if (count == 0 || count > maxTransactions || message.Places.Length != message.Prefilled.Length) return null;
        var partial = new PartialBlock(entry, count);
        for (var i = 0; i < message.Places.Length; i++)
        {
            var place = message.Places[i];
            if (place < 0 || place >= count || (i > 0 && place <= message.Places[i - 1])) return null;
            partial._transactions[place] = message.Prefilled[i];
        }

        var places = new Dictionary<ulong, int>(named);
        var next = 0;
        for (var i = 0; i < named; i++)
        {
            while (partial._transactions[next] is not null) next++;
            if (!places.TryAdd(ShortId.Read(message.ShortIds.AsSpan(ShortId.Size * i)), next++)) hasCollision = true;
        }

        if (!hasCollision) partial.FillFrom(pool, places, new ShortId(entry.Header, message.Nonce));
        return partial;
    }

    /// <summary>Adds the missing transactions.</summary>
    /// <param name="places">The requested indexes.</param>
    /// <param name="transactions">The transactions received, in the same order.</param>
    /// <returns>False if the numbers differ.</returns>
    public bool TryFill(int[] places, Transaction[] transactions)
    {
        if (places.Length != transactions.Length) return false;
        for (var i = 0; i < places.Length; i++) _transactions[places[i]] = transactions[i];
        return true;
    }

    /// <summary>
    /// The complete block; null if it does not match the header. This can happen without a fault if two transactions have the same short
    /// id.
    /// </summary>
    public Block? TryFinish()
    {
        var ids = new Hash256[_transactions.Length];
        for (var i = 0; i < ids.Length; i++)
        {
            if (_transactions[i] is not { } transaction) return null;
            ids[i] = transaction.Id;
        }

        return MerkleTree.Root(ids) == Entry.Header.MerkleRoot ? Shared(ids) : null;
    }

    /// <summary>Shares one object between the nodes of a process that reconstruct the same block.</summary>
    private Block Shared(Hash256[] ids)
    {
        if (Known.TryGetValue(Entry, out var known) && SameAs(known, ids)) return known;
        var block = new Block(Entry.Header, _transactions!);
        Known.AddOrUpdate(Entry, block);
        return block;
    }

    private static readonly ConditionalWeakTable<HeaderEntry, Block> Known = [];

    private static bool SameAs(Block block, Hash256[] ids)
    {
        if (block.Transactions.Length != ids.Length) return false;
        for (var i = 0; i < ids.Length; i++)
            if (block.Transactions[i].Id != ids[i])
                return false;
        return true;
    }

    private void FillFrom(IEnumerable<Transaction> pool, Dictionary<ulong, int> places, ShortId names)
    {
        // If two transactions of the mempool have the same short id, use neither.
        var ambiguous = new HashSet<int>();
        foreach (var transaction in pool)
        {
            if (!places.TryGetValue(names.Of(transaction.Id), out var place) || ambiguous.Contains(place)) continue;
            if (_transactions[place] is { } other && other.Id != transaction.Id)
            {
                _transactions[place] = null;
                ambiguous.Add(place);
            }
            else
            {
                _transactions[place] = transaction;
            }
        }
    }
}
