using System.Globalization;
using Faultline.Model.Operations;
using Faultline.Systems.Bitcoin.Blocks;
using Faultline.Systems.Bitcoin.Chain;
using Faultline.Systems.Bitcoin.Coins;
using Faultline.Systems.Bitcoin.Disk;
using Faultline.Systems.Bitcoin.Headers;
using Faultline.Systems.Bitcoin.Messages;
using Faultline.Systems.Bitcoin.Mining;
using Faultline.Systems.Bitcoin.Peers;
using Faultline.Systems.Bitcoin.Relay;
using Faultline.Systems.Bitcoin.Sync;
using Faultline.Systems.Bitcoin.Users;
using Faultline.Systems.BlockChain;
using Faultline.Systems.Journals;

namespace Faultline.Systems.Bitcoin;

/// <summary>
/// Follows the best chain: accepts blocks, moves the chain, and updates the mempool, miner, clients, disk and peers.
/// </summary>
internal sealed class Follower(BitcoinNode.Parts parts, BitcoinSettings settings, Journal<StoredRecord> journal, MiningStrategy strategy)
{
    private readonly List<HeaderEntry> _withheld = [];
    private readonly HashSet<NodeId> _heardFrom = [];
    private (Hash256 Name, long At) _announced;
    private long _movedAt;
    private long _repeatedAt;
    private string? _outcome;

    /// <summary>The end of the best chain without the blocks that the node's own miner withholds.</summary>
    public HeaderEntry PublicTip { get; private set; } = parts.Chain.Tip;

    /// <summary>The withheld blocks of the node's own miner, lowest first.</summary>
    public IReadOnlyList<HeaderEntry> Withheld => _withheld;

    /// <summary>
    /// Whether the node has heard from enough peers since its start and has all blocks that they announced. Until then it neither mines nor
    /// considers blocks final, because its disk may be far out of date.
    /// </summary>
    public bool IsCaughtUp { get; private set; }

    /// <summary>The height at which the node resumed from stored coins; 0 if it connected all blocks.</summary>
    public int ResumedAt { get; private set; }

    private BlockTree Tree => parts.Chain.Tree;

    private MiningView View => new(parts.Chain.Tip, PublicTip, _withheld);

    /// <summary>Recovers the stored blocks. Peers send again what the disk has lost.</summary>
    /// <param name="context">The node's context.</param>
    /// <param name="recovered">The blocks.</param>
    /// <param name="image">The last stored coins; null if there are none.</param>
    public void Recover(NodeContext context, Recovered<StoredRecord> recovered, CoinImage? image)
    {
        Restore(recovered.Records);
        if (image is not null && parts.Chain.TryResume(image))
        {
            parts.Coins.Begin(parts.Chain.Coins);
            PublicTip = parts.Chain.Tip;
            ResumedAt = PublicTip.Height;
        }

        if (recovered.Damage is { } damage)
        {
            context.Emit(new NodeEvent(NodeEventKind.Damaged, Tree.BestBlock.Height, Text: damage));
            journal.Rewrite(context, recovered.Records);
        }

        _movedAt = context.Clock.GetTimestamp();
        strategy.Begin(parts.Chain);
        Advance(context, null);
        if (recovered.Records.Count > 0) context.Emit(new NodeEvent(NodeEventKind.Recovered, parts.Chain.Tip.Height));
        NoteCaughtUp(context);
    }

    public void OnOpened(NodeContext context, Peer peer)
    {
        if (!peer.RelaysBlocks) return;
        if (settings.CompactBlocks) context.Send(peer.Id, new SendCompact(HighBandwidth: false));
        parts.Headers.OnOpened(context, peer);
        foreach (var write in parts.Users.Writes)
            if (parts.Pool.Find(write.Transaction.Id) is not null)
                parts.Relay.Announce(context, write.Transaction);
    }

    /// <summary>Handles a peer's message about headers or blocks.</summary>
    public void OnMessage(NodeContext context, Peer peer, BitcoinMessage message)
    {
        switch (message)
        {
            case GetHeaders { Locator: [var last, ..] } when strategy.Spam?.After(last) is { Count: > 0 } more:
                context.Send(peer.Id, new Messages.Headers(HeaderBytes.Write(more)));
                break;
            case GetHeaders getHeaders:
                parts.Headers.OnGetHeaders(context, peer, getHeaders);
                break;
            case Messages.Headers headers:
                OnHeaders(context, peer, headers);
                break;
            case BlockMessage { Block: var block }:
                OnBlock(context, peer, block, wasWhole: true);
                break;
            case SendCompact send:
                peer.Chain.WantsCompact = send.HighBandwidth;
                break;
            case CompactBlock compact:
                OnCompactBlock(context, peer, compact);
                break;
            case GetBlockTransactions get:
                if (Tree.Find(get.Block) is { } asked && !_withheld.Contains(asked))
                    parts.Compact.OnGetBlockTransactions(context, peer, get);
                break;
            case BlockTransactions transactions:
                Punish(context, peer, parts.Compact.OnBlockTransactions(context, peer, transactions, out var whole));
                if (whole is not null) OnBlock(context, peer, whole, wasWhole: false);
                break;
        }
    }

    /// <summary>Handles a peer's statement of its best block.</summary>
    public void OnTipOf(NodeContext context, Peer peer, Hash256 tip)
    {
        if (!peer.RelaysBlocks) return;
        if (Tree.Find(tip) is { } entry)
        {
            peer.Chain.Has(entry);
            parts.Download.Fetch(context, peer);
        }
        else if (peer.Chain.AskedForHeadersAt == 0)
        {
            peer.Chain.Unknown = tip;
            parts.Headers.Ask(context, peer);
        }
    }

    /// <summary>Handles a peer's announcement of a block by its hash.</summary>
    public void OnAnnounced(NodeContext context, Peer peer, Hash256 name)
    {
        // If blocks are announced by hash only, the first peer that announces one is asked for the header and then for the block. The other
        // peers are known to have it once the header arrives.
        var now = context.Clock.GetTimestamp();
        var isAsked = _announced.Name == name && now - _announced.At < 2 * settings.BlockInterval.Ticks;
        if (settings.AnnouncesByName && isAsked && Tree.Find(name) is null)
        {
            peer.Chain.Unknown = name;
            return;
        }

        _announced = (name, now);
        OnTipOf(context, peer, name);
    }

    /// <summary>Handles a peer's request for blocks.</summary>
    public void OnGetBlocks(NodeContext context, Peer peer, GetData message)
    {
        var missing = new List<Hash256>();
        foreach (var name in message.Blocks.Take(SyncSettings.MaxInFlight))
        {
            if (Tree.Find(name) is not { } entry || parts.Chain.Find(entry) is not { } block || _withheld.Contains(entry))
            {
                missing.Add(name);
                continue;
            }

            var isNew = parts.Chain.Tip.Height - entry.Height <= CompactRelay.MaxDepth;
            context.Send(peer.Id, message.Compact && isNew && settings.CompactBlocks
                ? parts.Compact.CompactOf(context, block)
                : new BlockMessage(block, settings.Filler));
            if (peer.Chain.Told is not { } told || told.ChainWork < entry.ChainWork) peer.Chain.Told = entry;
        }

        if (missing.Count > 0) context.Send(peer.Id, new NotFound([], [.. missing]));
    }

    /// <summary>Completes the miner's draw and publishes or withholds the block.</summary>
    public void OnDrawDue(NodeContext context)
    {
        if (parts.Miner.Find(context, strategy.Body(View), strategy.TimeOf) is not { } block) return;
        var rejection = Tree.Add(block.Header, context.Clock.GetUtcNow().ToUnixTimeSeconds(), out var entry)
            ?? parts.Chain.Add(entry!, block);
        Invariant.Holds(rejection is null, $"a node finds only valid blocks: its own is refused: {rejection}");
        context.Emit(new NodeEvent(
            NodeEventKind.Mined, entry!.Height, (ulong)Target.Work(block.Header.Bits).ToDouble(),
            string.Create(CultureInfo.InvariantCulture,
                $"finds block {entry.Height}, {Name(entry)}, of {block.Transactions.Length} transactions")));
        journal.Append(context, new StoredBlock(block));
        _withheld.Add(entry);
        Advance(context, null);
        Publish(context, strategy.OnFound(View, block));
        parts.Miner.BuildOn(context, strategy.Parent(View));
    }

    /// <summary>Handles a client's operation.</summary>
    public void OnRequest(NodeContext context, in ClientRequest request)
    {
        var operation = (KvOperation)request.Operation;
        if (operation.IsRead)
        {
            if (IsCaughtUp) context.Complete(request.Id, parts.Final.Get(operation.Key));
            else context.Abandon(request.Id, OperationOutcome.Fail, "the node is catching up");
            return;
        }

        if (parts.Users.Pay(operation) is not { } transaction)
        {
            context.Abandon(request.Id, OperationOutcome.Fail, "the node has no coin to pay with");
            return;
        }

        if (parts.Pool.TryAdd(transaction, context.Clock.GetUtcNow().ToUnixTimeSeconds()) is { } refused)
        {
            context.Abandon(request.Id, OperationOutcome.Fail, $"the pool takes nothing: {refused}");
            return;
        }

        parts.Users.Add(context, request.Id, transaction);
        parts.Relay.Announce(context, transaction);
    }

    /// <summary>Regular maintenance: checks the progress of the chain, and whether clients' transactions are still known.</summary>
    public void Maintain(NodeContext context)
    {
        parts.Users.GiveUp(context);
        Publish(context, strategy.OnTime(View));
        HandOut(context);
        if (strategy.Spam is { } spam) Flood(context, spam);
        TellOutcome(context);
        parts.Connections.WantsOneMore = context.Clock.GetElapsedTime(_movedAt) >= settings.Sync.StaleAfter;
        var repeats = context.Clock.GetElapsedTime(_repeatedAt) >= settings.BlockInterval;
        if (repeats) _repeatedAt = context.Clock.GetTimestamp();
        foreach (var write in parts.Users.Writes)
        {
            // It may have been lost on its way, or returned from a block that is no longer in the chain.
            if (parts.Pool.Find(write.Transaction.Id) is not null)
            {
                write.Found();
                if (repeats) parts.Relay.Repeat(context, write.Transaction);
            }
            else if (!IsInChain(write.Transaction))
            {
                Restore(context, write);
            }
        }

        foreach (var peer in parts.Connections.Open.ToArray()) LeaveIfBehind(context, peer);
    }

    /// <summary>
    /// Adds a client's transaction to the mempool again. Its coin may be gone forever, because a payment from before a restart, which this
    /// node has forgotten but others have not, spent it. The node then pays with another coin, once the first one is too deep to come back
    /// in a usual reorganisation. If it comes back after all, the chain may contain both payments, but the write is executed only once.
    /// </summary>
    private void Restore(NodeContext context, WaitingWrite write)
    {
        var now = context.Clock.GetUtcNow().ToUnixTimeSeconds();
        if (parts.Pool.TryAdd(write.Transaction, now) is not { } refused)
        {
            write.Found();
            parts.Relay.Announce(context, write.Transaction);
        }
        else if (refused.Kind == RejectionKind.Missing
            && write.MissesCoin(context) >= settings.Confirmations * settings.BlockInterval
            && parts.Users.PayAgain(write) is { } paid && parts.Pool.TryAdd(paid, now) is null)
        {
            parts.Relay.Announce(context, paid);
        }
    }

    /// <summary>Adds a violation to a peer's score, and bans the peer if the score reaches the limit.</summary>
    public void Punish(NodeContext context, Peer peer, Rejection? why)
    {
        if (why is null) return;
        peer.Misbehavior += why.Kind switch
        {
            RejectionKind.Invalid or RejectionKind.Mutated => Misbehavior.Impossible,
            RejectionKind.Malformed => Misbehavior.Careless,
            RejectionKind.Missing => Misbehavior.Odd,
            _ => 0,
        };
        if (peer.Misbehavior < Misbehavior.Limit) return;
        context.Emit(new NodeEvent(NodeEventKind.Note, peer.Id.Number, Text: $"bans {peer.Id}: {why.Reason}"));
        parts.Connections.Ban(context, peer);
    }

    private void OnHeaders(NodeContext context, Peer peer, Messages.Headers message)
    {
        if (HeaderBytes.Read(message.Bytes) is not { } headers) return;
        if (parts.Headers.OnHeaders(context, peer, headers) is { } rejection)
        {
            Punish(context, peer, rejection);
            return;
        }

        if (settings.AnnouncesByName && Tree.Find(_announced.Name) is { } announced)
        {
            foreach (var other in parts.Connections.Open)
            {
                if (other.Chain.Unknown != announced.Hash) continue;
                other.Chain.Unknown = Hash256.Zero;
                other.Chain.Has(announced);
            }
        }

        if (headers.Length < Locator.MaxHeaders)
        {
            _heardFrom.Add(peer.Id);
            if (!parts.Headers.IsFarBehind(context)) parts.Headers.AskTheOthers(context, parts.Connections);
        }

        parts.Download.Fetch(context, peer);
        NoteCaughtUp(context);
    }

    /// <summary>Adds the header of a block that a peer has sent.</summary>
    /// <returns>Its entry; null if it was rejected.</returns>
    private HeaderEntry? TakeHeader(NodeContext context, Peer peer, in BlockHeader header)
    {
        if (parts.Headers.Take(context, peer, header, out var entry) is not { } rejection) return entry;
        if (rejection == HeaderRules.UnknownParent) parts.Headers.Ask(context, peer);
        else Punish(context, peer, rejection);
        return null;
    }

    private void OnCompactBlock(NodeContext context, Peer peer, CompactBlock message)
    {
        if (TakeHeader(context, peer, BlockHeader.From(message.Header)) is not { } entry) return;
        Punish(context, peer, parts.Compact.OnCompactBlock(context, peer, message, entry, out var block));
        if (block is not null) OnBlock(context, peer, block, wasWhole: false);
        else parts.Download.Fetch(context, peer);
    }

    private void OnBlock(NodeContext context, Peer peer, Block block, bool wasWhole)
    {
        // Accept unrequested blocks only if they could improve the chain.
        if (TakeHeader(context, peer, block.Header) is not { } entry) return;
        var wasAsked = parts.Download.IsInFlight(entry);
        if (wasAsked) parts.Download.OnDelivered(peer, entry);
        if (Tree.Is(entry, BlockStatus.HasData)) return;
        if (!wasAsked && wasWhole && entry.ChainWork <= PublicTip.ChainWork) return;
        if (!wasAsked && entry.Height > parts.Chain.Tip.Height + SyncSettings.Window) return;
        if (parts.Chain.Add(entry, block) is { } broken)
        {
            if (broken.IsFinal)
                context.Emit(new NodeEvent(
                    NodeEventKind.Note, entry.Height, Text: $"refuses block {entry.Height}, {Name(entry)}: {broken}"));
            Punish(context, peer, broken);
            parts.Download.Fetch(context);
            return;
        }

        peer.BlockAt = context.Clock.GetTimestamp();
        journal.Append(context, new StoredBlock(block));
        var before = parts.Chain.Tip;
        Advance(context, peer, entry);
        if (parts.Chain.Tip != before && settings.CompactBlocks && !parts.Headers.IsFarBehind(context) && parts.Chain.Tip == entry)
            parts.Compact.Prefer(context, peer, parts.Connections);
        parts.Download.Fetch(context);
    }

    /// <summary>Moves the chain to the best block and handles the consequences.</summary>
    private void Advance(NodeContext context, Peer? from, HeaderEntry? received = null)
    {
        if (settings.LongestReorganization is { } longest && parts.Chain.Tip.Height - parts.Chain.Tip.Fork(Tree.BestBlock).Height > longest)
            return;
        var before = PublicTip;
        var update = parts.Chain.Activate();
        foreach (var (failed, why) in update.Failed)
        {
            context.Emit(new NodeEvent(NodeEventKind.Note, failed.Height, Text: $"refuses block {failed.Height}, {Name(failed)}: {why}"));
            if (from is not null) Punish(context, from, why);
        }

        if (update.HasMoved) OnMoved(context, update);

        // While the node's own secret branch is ahead, its chain does not show the progress of the others.
        var isBetter = _withheld.Count > 0 && received is not null && received.ChainWork > PublicTip.ChainWork;
        if (isBetter && Tree.Is(received!, BlockStatus.IsComplete)) PublicTip = received!;
        if (PublicTip == before) return;
        if (_withheld.Count == 0) Announce(context);
        else Publish(context, strategy.OnOthers(View));
        parts.Miner.BuildOn(context, strategy.Parent(View));
    }

    private void OnMoved(NodeContext context, ChainUpdate update)
    {
        _movedAt = context.Clock.GetTimestamp();
        if (update.Disconnected.Count > 0)
        {
            var (old, tip) = (update.Disconnected[0].Entry, parts.Chain.Tip);
            context.Emit(new NodeEvent(
                NodeEventKind.Reorganized, update.Disconnected.Count, tip.Hash.Word0, string.Create(CultureInfo.InvariantCulture,
                    $"leaves {update.Disconnected.Count} blocks up to {old.Height}, {Name(old)}, "
                    + $"for {update.Connected.Count} up to {tip.Height}, {Name(tip)}")));
        }

        parts.Pool.Update(update, context.Clock.GetUtcNow().ToUnixTimeSeconds());
        parts.Coins.Update(update);
        parts.Relay.OnNewTip();
        foreach (var taken in update.Connected)
            foreach (var transaction in taken.Block.Transactions)
                parts.Relay.OnConfirmed(context, transaction);
        if (IsCaughtUp) Decide(context);
        var blocks = Math.Min(parts.Chain.Tip.Height, settings.MaxBlocks(context.Clock.GetUtcNow() - BitcoinNetwork.Begin));
        context.Emit(new NodeEvent(NodeEventKind.Supply, settings.MaxCoins(blocks), (ulong)parts.Chain.Coins.Total));
        var end = parts.Chain.Tip;
        _withheld.RemoveAll(entry => !entry.IsAncestorOf(end) && !strategy.Keeps(entry));
        var isSecret = _withheld.Count > 0 && _withheld[0].IsAncestorOf(end);
        var known = isSecret ? _withheld[0].Parent! : end;
        if (_withheld.Count == 0 || known.ChainWork > PublicTip.ChainWork) PublicTip = known;
        if (IsCaughtUp) parts.Miner.BuildOn(context, strategy.Parent(View));
        else NoteCaughtUp(context);
    }

    private void Decide(NodeContext context) => parts.Final.Advance(
        entry =>
        {
            if (strategy.MeansItsDecisions) context.Emit(new NodeEvent(NodeEventKind.Decided, entry.Height, entry.Hash.Word0));
        },
        (write, result) => parts.Users.Complete(context, write, result));

    private void Publish(NodeContext context, int count)
    {
        count = Math.Clamp(count, 0, _withheld.Count);
        if (count == 0) return;
        var last = _withheld[count - 1];
        if (count > 1)
            context.Emit(new NodeEvent(NodeEventKind.Note, last.Height, Text: string.Create(CultureInfo.InvariantCulture,
                $"publishes {count} withheld blocks")));
        _withheld.RemoveRange(0, count);
        if (last.ChainWork >= PublicTip.ChainWork) PublicTip = last;
        Announce(context);
    }

    /// <summary>Sends peers the transactions that the strategy has for them. Later connections are served when they open.</summary>
    private void HandOut(NodeContext context)
    {
        foreach (var handout in strategy.Handouts)
        {
            if (context.Clock.GetUtcNow() < handout.NotBefore) continue;

            // The node to be deceived must be connected; otherwise it would receive the transaction from others first.
            if (!handout.Except.IsNone && parts.Connections.Find(handout.Except) is null) continue;
            foreach (var peer in parts.Connections.Open)
            {
                if (!peer.RelaysTransactions || peer.Id == handout.Except || (!handout.To.IsNone && peer.Id != handout.To)) continue;
                if (peer.Transactions.Known.Add(handout.Transaction.Id)) context.Send(peer.Id, new TransactionMessage(handout.Transaction));
            }
        }
    }

    /// <summary>Writes the outcome of an attack to the trace whenever it changes.</summary>
    private void TellOutcome(NodeContext context)
    {
        if (strategy.Outcome(View) is not { } outcome || outcome == _outcome) return;
        _outcome = outcome;
        context.Emit(new NodeEvent(NodeEventKind.Attacked, Text: outcome));
    }

    /// <summary>
    /// Sends each peer the first headers, and again when another full message is available. Peers request the rest themselves.
    /// </summary>
    private void Flood(NodeContext context, Attacks.LowWorkChain spam)
    {
        spam.Grow(context.Random, context.Clock.GetUtcNow());
        foreach (var peer in parts.Connections.Open)
        {
            if (!peer.RelaysBlocks || spam.Length < peer.Chain.FloodedWith + Locator.MaxHeaders) continue;
            peer.Chain.FloodedWith = spam.Length;
            context.Send(peer.Id, new Messages.Headers(HeaderBytes.Write(spam.Beginning)));
        }
    }

    /// <summary>Announces the end of the chain to each peer in its preferred form.</summary>
    private void Announce(NodeContext context)
    {
        var tip = PublicTip;
        if (parts.Chain.Find(tip) is not { } block || parts.Headers.IsFarBehind(context)) return;
        foreach (var peer in parts.Connections.Open)
        {
            if (!peer.RelaysBlocks || peer.Chain.IsKnownToHave(tip)) continue;
            if (settings.CompactBlocks && peer.Chain.WantsCompact && peer.Chain.IsKnownToHave(tip.Parent!))
            {
                context.Send(peer.Id, parts.Compact.CompactOf(context, block));
            }
            else
            {
                var unknown = new List<HeaderEntry>();
                for (var at = tip; at.Parent is not null && !peer.Chain.IsKnownToHave(at)
                    && unknown.Count <= SyncSettings.MaxAnnounced; at = at.Parent)
                    unknown.Add(at);
                unknown.Reverse();
                context.Send(peer.Id, settings.AnnouncesByName || unknown.Count > SyncSettings.MaxAnnounced
                    ? new Inventory([], [tip.Hash])
                    : new Messages.Headers(HeaderBytes.Write(unknown)));
            }

            peer.Chain.Told = tip;
        }
    }

    /// <summary>Disconnects an outbound peer that stays behind in total work, because other peers may know a better chain.</summary>
    private void LeaveIfBehind(NodeContext context, Peer peer)
    {
        if (peer.IsInbound || !peer.RelaysBlocks) return;
        var (chain, now) = (peer.Chain, context.Clock.GetTimestamp());
        if (chain.Best is { } best && best.ChainWork >= PublicTip.ChainWork)
        {
            (chain.BehindSince, chain.IsReminded) = (0, false);
        }
        else if (chain.BehindSince == 0)
        {
            chain.BehindSince = now;
        }
        else if (now - chain.BehindSince >= settings.Sync.BehindTimeout.Ticks)
        {
            if (chain.IsReminded)
            {
                parts.Connections.Close(context, peer, DisconnectReason.LowWork);
                return;
            }

            // Send a ping instead of a request for headers, which a peer with the same chain could not answer.
            (chain.BehindSince, chain.IsReminded) = (now, true);
            parts.Connections.Ask(context, peer, now);
        }
    }

    private bool IsInChain(Transactions.Transaction transaction)
    {
        for (var (at, depth) = (parts.Chain.Tip, 0); depth < settings.Confirmations && at.Parent is not null; at = at.Parent, depth++)
            foreach (var other in parts.Chain.Find(at)!.Transactions)
                if (other.Id == transaction.Id)
                    return true;
        return false;
    }

    private void NoteCaughtUp(NodeContext context)
    {
        if (IsCaughtUp || _heardFrom.Count < settings.PeersToHear || parts.Chain.Tip.ChainWork < Tree.BestHeader.ChainWork) return;
        IsCaughtUp = true;
        Decide(context);
        parts.Miner.BuildOn(context, strategy.Parent(View));
    }

    /// <summary>Restores blocks in the order in which they were stored, which may differ from their order in the chain.</summary>
    private void Restore(IReadOnlyList<StoredRecord> records)
    {
        var orphans = new Dictionary<Hash256, List<Block>>();
        foreach (var record in records)
        {
            var ready = new Queue<Block>([((StoredBlock)record).Block]);
            while (ready.TryDequeue(out var block))
            {
                // The time was valid when the block was accepted.
                var rejection = Tree.Add(block.Header, long.MaxValue / 2, out var entry);
                if (rejection == HeaderRules.UnknownParent)
                {
                    if (!orphans.TryGetValue(block.Header.Previous, out var siblings)) orphans.Add(block.Header.Previous, siblings = []);
                    siblings.Add(block);
                }

                if (rejection is not null) continue;
                parts.Chain.Add(entry!, block);
                if (!orphans.Remove(block.Hash, out var children)) continue;
                foreach (var child in children) ready.Enqueue(child);
            }
        }
    }

    private static string Name(HeaderEntry entry) => entry.Hash.Word0.ToString("x16", CultureInfo.InvariantCulture);
}
