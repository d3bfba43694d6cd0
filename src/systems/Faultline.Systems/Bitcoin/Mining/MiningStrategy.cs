using Faultline.Systems.Bitcoin.Attacks;
using Faultline.Systems.Bitcoin.Blocks;
using Faultline.Systems.Bitcoin.Chain;
using Faultline.Systems.Bitcoin.Headers;
using Faultline.Systems.Bitcoin.Transactions;

namespace Faultline.Systems.Bitcoin.Mining;

/// <summary>The state from which a miner decides.</summary>
/// <param name="Own">The end of its own chain, including withheld blocks.</param>
/// <param name="Public">The end of the best public chain. The miner's own blocks count once they are published.</param>
/// <param name="Withheld">Its unpublished blocks, lowest first.</param>
internal sealed record MiningView(HeaderEntry Own, HeaderEntry Public, IReadOnlyList<HeaderEntry> Withheld);

/// <summary>A transaction that a node sends to selected peers unasked.</summary>
/// <param name="Transaction">The transaction.</param>
/// <param name="To">The only peer that receives it; none for all peers.</param>
/// <param name="Except">A peer that does not receive it; none for no exception.</param>
/// <param name="NotBefore">The earliest time at which it is sent.</param>
internal sealed record Handout(
    Transaction Transaction, NodeId To = default, NodeId Except = default, DateTimeOffset NotBefore = default);

/// <summary>
/// Decides how a miner uses its hash rate and the blocks that it finds. An attacker is an ordinary node with a different strategy.
/// </summary>
/// <remarks>
/// A strategy only makes decisions; the node carries them out. It belongs to one node and may have state.
/// </remarks>
internal abstract class MiningStrategy
{
    /// <summary>Called when the node has read its disk and starts. Default: does nothing.</summary>
    /// <param name="chain">The node's chain, for lookups.</param>
    public virtual void Begin(ChainState chain)
    {
    }

    /// <summary>The block to build on. Default: the end of the node's own chain.</summary>
    public virtual HeaderEntry Parent(MiningView view) => view.Own;

    /// <summary>
    /// The transactions of the next block besides the coinbase; null to take them from the mempool, which is possible only on the node's
    /// own chain.
    /// </summary>
    public virtual IReadOnlyList<Transaction>? Body(MiningView view) => view.Own == Parent(view) ? null : [];

    /// <summary>The time of the next block. Default: the node's time, or later if the rules require it.</summary>
    /// <param name="parent">The block to build on.</param>
    /// <param name="now">The node's time, in seconds since 1970.</param>
    /// <returns>Seconds since 1970.</returns>
    public virtual uint TimeOf(HeaderEntry parent, long now) => (uint)Math.Max(now, parent.MedianTimePast + 1L);

    /// <summary>Called when the node has found a block. Its own chain contains the block unless another chain has more work.</summary>
    /// <param name="view">The state, with the block among the withheld ones.</param>
    /// <param name="found">The block.</param>
    /// <returns>The number of withheld blocks to publish, lowest first. Default: all.</returns>
    public virtual int OnFound(MiningView view, Block found) => view.Withheld.Count;

    /// <summary>Called when others have extended or replaced the public chain.</summary>
    /// <param name="view">The state.</param>
    /// <returns>The number of withheld blocks to publish, lowest first. Default: all.</returns>
    public virtual int OnOthers(MiningView view) => view.Withheld.Count;

    /// <summary>Called regularly. Default: publishes nothing.</summary>
    /// <param name="view">The state.</param>
    /// <returns>The number of withheld blocks to publish, lowest first.</returns>
    public virtual int OnTime(MiningView view) => 0;

    /// <summary>Whether to keep a withheld block although the others are ahead of it. Default: false.</summary>
    public virtual bool Keeps(HeaderEntry withheld) => false;

    /// <summary>The transactions to send to peers now. Read regularly; each is sent once. Default: none.</summary>
    public virtual IReadOnlyList<Handout> Handouts => [];

    /// <summary>A node to connect to again and again, and to send only <see cref="Lures"/> as addresses. Default: none.</summary>
    public virtual NodeId Victim => default;

    /// <summary>The addresses that the victim should learn. Default: none.</summary>
    public virtual IReadOnlyList<NodeId> Lures => [];

    /// <summary>Whether the node refuses all connections with another node at a given time. Default: false.</summary>
    public virtual bool Shuns(NodeId other, DateTimeOffset now) => false;

    /// <summary>Headers of little work that the node mines instead of blocks, to flood its peers. Default: none.</summary>
    public virtual LowWorkChain? Spam => null;

    /// <summary>
    /// Whether the blocks that the node considers final count as decisions. A chain made to deceive others does not. Default: false.
    /// </summary>
    public virtual bool MeansItsDecisions => false;

    /// <summary>The outcome of an attack so far, as text that follows the node's name. Default: null, nothing to report.</summary>
    public virtual string? Outcome(MiningView view) => null;

    /// <summary>Whether to accept a transaction into the mempool. Default: true.</summary>
    public virtual bool Wants(Transaction transaction) => true;
}

/// <summary>Builds on the best chain and publishes blocks at once.</summary>
internal sealed class HonestMining : MiningStrategy
{
    public override bool MeansItsDecisions => true;
}
