using Faultline.Systems.Bitcoin.Transactions;
using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Bitcoin.Blocks;

/// <summary>
/// The rules for a block's body that do not depend on earlier blocks (Bitcoin Core, CheckBlock and ContextualCheckBlock).
/// </summary>
internal static class BlockRules
{
    public static readonly Rejection BadMerkleRoot = Mutated("bad-txnmrklroot");

    /// <summary>CVE-2012-2459: a body with repeated transactions that has the same root as the one without them.</summary>
    public static readonly Rejection DuplicateTransactions = Mutated("bad-txns-duplicate");

    /// <summary>
    /// An inner node of the Merkle tree can pass for a transaction of 64 bytes (BIP54), so such a body says nothing about its header.
    /// </summary>
    public static readonly Rejection LooksLikeInnerNode = Mutated(TransactionRules.LooksLikeInnerNode.Reason);

    public static readonly Rejection BadLength = Invalid("bad-blk-length");
    public static readonly Rejection NoCoinbase = Invalid("bad-cb-missing");
    public static readonly Rejection SeveralCoinbases = Invalid("bad-cb-multiple");
    public static readonly Rejection TooManySignatures = Invalid("bad-blk-sigops");
    public static readonly Rejection BadHeight = Invalid("bad-cb-height");
    public static readonly Rejection NotFinal = Invalid("bad-txns-nonfinal");

    /// <summary>Checks the rules that depend only on the block, once for all nodes of a network.</summary>
    /// <returns>The first violated rule; null if there is none.</returns>
    public static Rejection? Check(Block block, CoinRules rules)
    {
        if (block.Verdict is not { } known || known.Rules != rules)
            block.Verdict = known = new BodyVerdict(rules, FirstBroken(block, rules));
        return known.Found;
    }

    /// <summary>Checks the rules that depend only on the block's position.</summary>
    /// <param name="block">A block that <see cref="Check"/> has passed.</param>
    /// <param name="height">Its height.</param>
    /// <param name="medianTimePast">The median time past of the previous block.</param>
    public static Rejection? CheckPlace(Block block, int height, uint medianTimePast)
    {
        foreach (var transaction in block.Transactions)
            if (!LockTimes.IsFinal(transaction, height, medianTimePast))
                return NotFinal;
        return Coinbase.HasHeight(block.Transactions[0], height) ? null : BadHeight;
    }

    private static Rejection? FirstBroken(Block block, CoinRules rules)
    {
        // Check the root first: a body that does not match the header says nothing about the header, whatever else is wrong with it.
        var transactions = block.Transactions;
        var ids = new Hash256[transactions.Length];
        for (var i = 0; i < ids.Length; i++) ids[i] = transactions[i].Id;
        if (MerkleTree.Root(ids, out var isMutated) != block.Header.MerkleRoot) return BadMerkleRoot;
        if (isMutated) return DuplicateTransactions;
        foreach (var transaction in transactions)
            if (TransactionRules.Check(transaction) == TransactionRules.LooksLikeInnerNode)
                return LooksLikeInnerNode;

        if (transactions.IsEmpty || block.Size > rules.MaxBlockBytes) return BadLength;
        if (!transactions[0].IsCoinbase) return NoCoinbase;
        foreach (var transaction in transactions[1..])
            if (transaction.IsCoinbase)
                return SeveralCoinbases;

        var signatures = 0;
        foreach (var transaction in transactions)
        {
            if (TransactionRules.Check(transaction) is { } broken) return broken;
            if (!transaction.IsCoinbase) signatures += transaction.Inputs.Length;
        }

        return signatures > rules.MaxSignatures ? TooManySignatures : null;
    }

    private static Rejection Invalid(string reason) => new(reason, RejectionKind.Invalid);

    private static Rejection Mutated(string reason) => new(reason, RejectionKind.Mutated);
}

/// <summary>The cached result of <see cref="BlockRules"/>.</summary>
/// <param name="Rules">The network's rules.</param>
/// <param name="Found">The violated rule; null if there is none.</param>
internal sealed record BodyVerdict(CoinRules Rules, Rejection? Found);
