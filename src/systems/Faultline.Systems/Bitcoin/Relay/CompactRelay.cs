using Faultline.Systems.Bitcoin.Blocks;
using Faultline.Systems.Bitcoin.Chain;
using Faultline.Systems.Bitcoin.Headers;
using Faultline.Systems.Bitcoin.Messages;
using Faultline.Systems.Bitcoin.Peers;
using Faultline.Systems.Bitcoin.Sync;
using Faultline.Systems.Bitcoin.Transactions;
using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Bitcoin.Relay;

/// <summary>Relays new blocks as their header and short ids of their transactions (BIP 152).</summary>
/// <remarks>
/// Up to <see cref="MaxHighBandwidth"/> peers, those that recently were first with a block, send compact blocks at once and unasked. The
/// node requests them from other peers after it has seen the header. Only one block per peer is being reconstructed at a time.
/// </remarks>
/// <param name="chain">The node's chain.</param>
/// <param name="tip">
/// Gets the end of the best public chain. A block that is better than that is new, even if the node's secret branch is better still.
/// </param>
/// <param name="download">The blocks being downloaded.</param>
/// <param name="pool">The transactions that need not be sent.</param>
/// <param name="filler">The number of additional bytes that each block stands for.</param>
internal sealed class CompactRelay(
    ChainState chain, Func<HeaderEntry> tip, BlockDownload download, IEnumerable<Transaction> pool, int filler)
{
    /// <summary>The maximum number of peers that send compact blocks unasked.</summary>
    public const int MaxHighBandwidth = 3;

    /// <summary>The maximum depth of a block to be sent in parts.</summary>
    public const int MaxDepth = 10;

    /// <summary>The minimum size of a transaction, which limits their number in a block.</summary>
    private const int MinTransactionBytes = 60;

    private readonly List<NodeId> _highBandwidth = [];
    private (Hash256 Hash, CompactBlock Message)? _newest;

    /// <summary>The compact form of a block. All receivers share one object.</summary>
    public CompactBlock CompactOf(NodeContext context, Block block)
    {
        if (_newest is not { } newest || newest.Hash != block.Hash)
            _newest = newest = (block.Hash, PartialBlock.Compact(block, context.Random.NextUInt64(), filler));
        return newest.Message;
    }

    /// <summary>Handles a compact block with a known header.</summary>
    /// <param name="context">The node's context.</param>
    /// <param name="peer">The sender.</param>
    /// <param name="message">The message.</param>
    /// <param name="entry">The block's header.</param>
    /// <param name="block">The block, if it is complete.</param>
    /// <returns>The error in the message; null if there is none.</returns>
    public Rejection? OnCompactBlock(NodeContext context, Peer peer, CompactBlock message, HeaderEntry entry, out Block? block)
    {
        block = null;
        if (chain.Tree.Is(entry, BlockStatus.HasData)) return null;
        if (entry.ChainWork <= tip().ChainWork) return null;
        if (entry.Parent is not { } parent || !chain.Tree.Is(parent, BlockStatus.IsComplete))
        {
            // Earlier blocks are missing. All of them are downloaded in order.
            return null;
        }

        var most = chain.Rules.MaxBlockBytes / MinTransactionBytes;
        if (PartialBlock.TryBegin(message, entry, most, pool, out var hasCollision) is not { } partial) return PartialBlock.Malformed;
        if (hasCollision)
        {
            FetchWhole(context, peer, entry);
            return null;
        }

        var missing = partial.Missing;
        if (missing.Length == 0)
        {
            block = Finish(context, peer, partial);
            return null;
        }

        if (peer.Chain.Partial is not null && peer.Chain.Partial.Entry != entry) return null;
        peer.Chain.Partial = partial;
        download.Add(context, peer, entry);
        context.Send(peer.Id, new GetBlockTransactions(entry.Hash, missing));
        return null;
    }

    /// <summary>Handles the missing transactions of a compact block.</summary>
    /// <returns>The error in the message; null if there is none.</returns>
    public Rejection? OnBlockTransactions(NodeContext context, Peer peer, BlockTransactions message, out Block? block)
    {
        block = null;
        if (peer.Chain.Partial is not { } partial || partial.Entry.Hash != message.Block) return null;
        peer.Chain.Partial = null;
        if (!partial.TryFill(partial.Missing, message.Transactions))
        {
            download.Remove(partial.Entry);
            return PartialBlock.Malformed;
        }

        if (!chain.Tree.Is(partial.Entry, BlockStatus.HasData)) block = Finish(context, peer, partial);
        return null;
    }

    /// <summary>Handles a peer's request for transactions of a block.</summary>
    public void OnGetBlockTransactions(NodeContext context, Peer peer, GetBlockTransactions message)
    {
        if (chain.Tree.Find(message.Block) is not { } entry || chain.Find(entry) is not { } block) return;
        if (chain.Tip.Height - entry.Height > MaxDepth)
        {
            context.Send(peer.Id, new BlockMessage(block, filler));
            return;
        }

        var transactions = new List<Transaction>();
        foreach (var place in message.Places.Take(block.Transactions.Length))
        {
            if (place < 0 || place >= block.Transactions.Length) return;
            transactions.Add(block.Transactions[place]);
        }

        context.Send(peer.Id, new BlockTransactions(message.Block, [.. transactions]));
    }

    /// <summary>Asks a peer that was first with a new block to send the next ones at once.</summary>
    public void Prefer(NodeContext context, Peer peer, Connections connections)
    {
        if (!peer.RelaysBlocks) return;
        var wasPreferred = _highBandwidth.Remove(peer.Id);
        _highBandwidth.Add(peer.Id);
        if (wasPreferred && peer.Chain.SendsCompact) return;
        peer.Chain.SendsCompact = true;
        context.Send(peer.Id, new SendCompact(HighBandwidth: true));
        _highBandwidth.RemoveAll(id => connections.Find(id) is null);
        if (_highBandwidth.Count <= MaxHighBandwidth) return;
        var oldest = connections.Find(_highBandwidth[0])!;
        _highBandwidth.RemoveAt(0);
        oldest.Chain.SendsCompact = false;
        context.Send(oldest.Id, new SendCompact(HighBandwidth: false));
    }

    private Block? Finish(NodeContext context, Peer peer, PartialBlock partial)
    {
        var block = partial.TryFinish();
        if (block is null) FetchWhole(context, peer, partial.Entry);
        return block;
    }

    private void FetchWhole(NodeContext context, Peer peer, HeaderEntry entry)
    {
        peer.Chain.Partial = null;
        download.FetchWhole(context, peer, entry);
    }
}
