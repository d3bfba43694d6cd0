using Faultline.Systems.Bitcoin.Transactions;
using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Bitcoin.Mempool;

/// <summary>Decides whether a transaction may replace others that spend the same coins (BIP125).</summary>
internal static class Replacement
{
    /// <summary>Checks a replacement.</summary>
    /// <param name="graph">The transactions in the mempool.</param>
    /// <param name="candidate">The new transaction.</param>
    /// <param name="fee">Its fee in satoshi.</param>
    /// <param name="policy">The node's policy.</param>
    /// <param name="replaced">The transactions that it replaces, with all their descendants.</param>
    /// <returns>The violated rule; null if it may replace them.</returns>
    public static Rejection? Check(
        MempoolGraph graph, Transaction candidate, long fee, MempoolPolicy policy, out List<MempoolEntry> replaced)
    {
        replaced = [];
        var conflicts = graph.ConflictsOf(candidate);
        if (conflicts.Count == 0) return null;

        // Rule 1: the original signals that it may be replaced, directly or through an ancestor.
        if (!policy.ReplacesAll && !conflicts.TrueForAll(conflict => IsReplaceable(graph, conflict))) return MempoolRules.Conflict;

        // Rule 5: limits the work that one transaction can cause, so check it before the traversal.
        if (conflicts.Sum(static conflict => conflict.Descendants.Count) > policy.MaxReplaced) return MempoolRules.ReplacesTooMany;

        var parents = graph.ParentsOf(candidate);
        replaced = graph.WithDescendants(conflicts);
        if (graph.WithAncestors(parents).Exists(replaced.Contains))
            return MempoolRules.SpendsConflicting;

        // Rule 2: a replacement must not add unconfirmed ancestors, because its fee would then not show when it will be mined.
        foreach (var parent in parents)
            if (!conflicts.Exists(conflict => conflict.Parents.Contains(parent)))
                return MempoolRules.AddsUnconfirmed;

        return PaysEnough(candidate, fee, conflicts, replaced, policy) ? null : MempoolRules.InsufficientFee;
    }

    private static bool IsReplaceable(MempoolGraph graph, MempoolEntry entry)
    {
        foreach (var ancestor in graph.WithAncestors([entry]))
            foreach (var input in ancestor.Transaction.Inputs)
                if (input.Sequence <= TransactionInput.Replaceable)
                    return true;
        return false;
    }

    private static bool PaysEnough(
        Transaction candidate, long fee, List<MempoolEntry> conflicts, List<MempoolEntry> replaced, MempoolPolicy policy)
    {
        // The next block must not be worth less to a miner either, so the fee rate must also be higher.
        var rate = new FeeRate(fee, candidate.Size);
        if (conflicts.Exists(conflict => rate <= conflict.Rate)) return false;

        // Rules 3 and 4: it pays for everything that it replaces, and for its own relay.
        return fee - replaced.Sum(static entry => entry.Fee) >= FeeRate.FeeFor(policy.IncrementalRate, candidate.Size);
    }
}
