using Faultline.Systems.Bitcoin.Headers;
using Faultline.Systems.Bitcoin.Messages;
using Faultline.Systems.Bitcoin.Peers;
using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Bitcoin.Sync;

/// <summary>Downloads headers first, to find the chain with the most work before downloading blocks.</summary>
/// <param name="tree">The node's blocks.</param>
/// <param name="tip">Gets the last connected block.</param>
/// <param name="settings">The limits and timeouts.</param>
internal sealed class HeaderSync(BlockTree tree, Func<HeaderEntry> tip, SyncSettings settings)
{
    /// <summary>The number of headers that were not kept because they had too little work.</summary>
    public long LowWorkHeaders { get; private set; }

    /// <summary>The only peer from which headers are requested while the node is far behind.</summary>
    private NodeId _syncPeer;

    private bool _hasBeenNear;

    /// <summary>
    /// Whether the node's best header is so old that the node must be catching up. Once it has caught up, this stays false (as in Bitcoin
    /// Core), because the times of blocks are chosen by miners.
    /// </summary>
    public bool IsFarBehind(NodeContext context)
    {
        _hasBeenNear |= Now(context) - tree.BestHeader.Header.Time <= settings.CatchingUpAfter.TotalSeconds;
        return !_hasBeenNear;
    }

    /// <summary>Requests headers on a new connection.</summary>
    public void OnOpened(NodeContext context, Peer peer)
    {
        if (!peer.RelaysBlocks) return;
        if (IsFarBehind(context) && !_syncPeer.IsNone && _syncPeer != peer.Id) return;
        if (IsFarBehind(context)) _syncPeer = peer.Id;
        Ask(context, peer);
    }

    public void OnClosed(Peer peer)
    {
        if (_syncPeer == peer.Id) _syncPeer = default;
    }

    /// <summary>Requests the headers after the node's best one from a peer.</summary>
    public void Ask(NodeContext context, Peer peer) => Ask(context, peer, tree.BestHeader.Parent ?? tree.BestHeader);

    /// <summary>Handles a peer's request for headers.</summary>
    public void OnGetHeaders(NodeContext context, Peer peer, GetHeaders message)
    {
        // A chain with less than the minimum work is not announced.
        var end = tip();
        var fork = Locator.FindFork(tree, end, message.Locator.Length > Locator.MaxHashes
            ? message.Locator[..Locator.MaxHashes] : message.Locator);
        var entries = end.ChainWork < tree.Parameters.LeastChainWork ? [] : Locator.Following(end, fork, message.Stop);
        peer.Chain.Told = entries.Count > 0 ? entries[^1] : end;
        context.Send(peer.Id, new Messages.Headers(HeaderBytes.Write(entries)));
    }

    /// <summary>Handles headers from a peer.</summary>
    /// <returns>The error if the sender is at fault; otherwise null.</returns>
    public Rejection? OnHeaders(NodeContext context, Peer peer, BlockHeader[] headers)
    {
        peer.Chain.AskedForHeadersAt = 0;
        if (headers.Length == 0)
        {
            peer.Chain.Presync = null;
            return null;
        }

        // Usually this is only the newest block, which another peer has already announced.
        if (headers.Length == 1 && tree.Find(headers[0].Hash()) is { } known && !tree.Is(known, BlockStatus.AnyFailure))
        {
            RecordBestHeader(peer, known);
            return null;
        }

        var previous = headers[0].Previous;
        foreach (var header in headers)
        {
            if (header.Previous != previous) return HeaderRules.NotContinuous;
            previous = header.Hash();
            if (HeaderRules.CheckWork(header, previous, tree.Parameters) is { } noWork) return noWork;
        }

        var isFull = headers.Length == Locator.MaxHeaders;
        if (peer.Chain.Presync is { } presync)
        {
            if (headers[0].Previous == presync.Last) return ContinuePresync(context, peer, presync, headers, isFull);

            // Otherwise it would be kept as long as the connection is open.
            peer.Chain.Presync = null;
        }

        if (tree.Find(headers[0].Previous) is not { } parent) return OnUnconnected(context, peer, headers);
        peer.Chain.Unconnected = 0;
        if (IsTooLittle(parent, headers)) return OnLowWork(context, peer, parent, headers, isFull);
        return Keep(context, peer, headers, isFull);
    }

    /// <summary>Adds a single header, such as that of a compact block.</summary>
    /// <returns>The reason for rejecting it; null if it was added.</returns>
    public Rejection? Take(NodeContext context, Peer peer, in BlockHeader header, out HeaderEntry? entry)
    {
        entry = tree.Find(header.Hash());
        if (entry is null && tree.Find(header.Previous) is { } parent && IsTooLittle(parent, [header]))
        {
            LowWorkHeaders++;
            return HeaderRules.CheckWork(header, header.Hash(), tree.Parameters) ?? HeaderRules.TooLittleWork;
        }

        var rejection = tree.Add(header, Now(context), out entry);
        if (rejection is null) peer.Chain.Has(entry!);
        return rejection;
    }

    /// <summary>Switches to another peer if one does not respond.</summary>
    public void Maintain(NodeContext context, Connections connections)
    {
        var now = context.Clock.GetTimestamp();
        foreach (var peer in connections.Open.ToArray())
        {
            if (peer.Chain.AskedForHeadersAt == 0 || now - peer.Chain.AskedForHeadersAt < settings.HeadersTimeout.Ticks) continue;
            peer.Chain.AskedForHeadersAt = 0;
            peer.Chain.Presync = null;
            if (_syncPeer == peer.Id) _syncPeer = default;
        }

        if (!IsFarBehind(context)) AskTheOthers(context, connections);
        if (!_syncPeer.IsNone || !IsFarBehind(context)) return;
        Peer[] able = [.. connections.Open.Where(static peer => peer.RelaysBlocks)];
        if (able.Length == 0) return;
        Peer[] outbound = [.. able.Where(static peer => !peer.IsInbound)];
        var chosen = context.Random.Pick(outbound.Length > 0 ? outbound : able);
        _syncPeer = chosen.Id;
        Ask(context, chosen);
    }

    /// <summary>Once one peer has reported the end of the chain, asks all others whether they have a better one.</summary>
    public void AskTheOthers(NodeContext context, Connections connections)
    {
        foreach (var peer in connections.Open)
            if (peer.RelaysBlocks && !peer.Chain.WasAsked)
                Ask(context, peer);
    }

    private Rejection? Keep(NodeContext context, Peer peer, ReadOnlySpan<BlockHeader> headers, bool isFull)
    {
        HeaderEntry? last = null;
        foreach (var header in headers)
        {
            var rejection = tree.Add(header, Now(context), out var entry);
            if (rejection is null)
            {
                last = entry;
                continue;
            }

            // A block that is too early is not the peer's fault. It will be requested again later.
            if (last is not null) peer.Chain.Has(last);
            return rejection.Kind == RejectionKind.TooEarly ? null : rejection;
        }

        RecordBestHeader(peer, last!);
        if (isFull) Ask(context, peer, last!);
        return null;
    }

    private static void RecordBestHeader(Peer peer, HeaderEntry last)
    {
        peer.Chain.Unconnected = 0;
        peer.Chain.Has(last);
        if (last.Hash == peer.Chain.Unknown) peer.Chain.Unknown = Hash256.Zero;
    }

    private bool IsTooLittle(HeaderEntry parent, ReadOnlySpan<BlockHeader> headers)
    {
        if (!settings.CountsWorkFirst) return false;
        var work = parent.ChainWork;
        foreach (var header in headers) work += Target.Work(header.Bits);
        return work < tree.LeastWorthwhileWork && tree.Find(headers[^1].Hash()) is null;
    }

    private Rejection? OnLowWork(NodeContext context, Peer peer, HeaderEntry parent, BlockHeader[] headers, bool isFull)
    {
        LowWorkHeaders += headers.Length;
        if (!isFull) return null;
        var presync = new HeaderPresync(tree.Parameters, parent, tree.LeastWorthwhileWork, context.Random.NextUInt64());
        peer.Chain.Presync = presync;
        return ContinuePresync(context, peer, presync, headers, isFull);
    }

    private Rejection? ContinuePresync(NodeContext context, Peer peer, HeaderPresync presync, BlockHeader[] headers, bool isFull)
    {
        var kept = new List<BlockHeader>();
        var goesOn = presync.Take(headers, isFull, kept);
        if (!goesOn) peer.Chain.Presync = null;
        if (kept.Count > 0)
        {
            if (Keep(context, peer, kept.ToArray(), isFull: false) is { } rejection) return rejection;
            if (!goesOn && isFull) Ask(context, peer, tree.BestHeader);
        }

        if (goesOn) Request(context, peer, [presync.Last, .. Locator.Of(tree.BestHeader)]);
        return null;
    }

    private Rejection? OnUnconnected(NodeContext context, Peer peer, BlockHeader[] headers)
    {
        peer.Chain.Unknown = headers[^1].Hash();
        Ask(context, peer, tree.BestHeader);
        if (++peer.Chain.Unconnected < SyncSettings.MaxUnconnected) return null;
        peer.Chain.Unconnected = 0;
        return HeaderRules.UnknownParent;
    }

    private static void Ask(NodeContext context, Peer peer, HeaderEntry from) => Request(context, peer, Locator.Of(from));

    private static void Request(NodeContext context, Peer peer, Hash256[] locator)
    {
        peer.Chain.WasAsked = true;
        peer.Chain.AskedForHeadersAt = context.Clock.GetTimestamp();
        context.Send(peer.Id, new GetHeaders(locator, Hash256.Zero));
    }

    private static long Now(NodeContext context) => context.Clock.GetUtcNow().ToUnixTimeSeconds();
}
