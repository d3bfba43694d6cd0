using Faultline.Systems.Bitcoin.Headers;
using Faultline.Systems.Bitcoin.Messages;
using Faultline.Systems.Bitcoin.Peers;
using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Bitcoin.Sync;

/// <summary>Downloads the blocks of the best headers from several peers in parallel.</summary>
/// <remarks>
/// Limits: <see cref="SyncSettings.MaxInFlight"/> blocks per peer, none further than <see cref="SyncSettings.Window"/> ahead of the chain.
/// A block is requested from one peer at a time, and from another after a timeout.
/// </remarks>
internal sealed class BlockDownload(BlockTree tree, Func<HeaderEntry> tip, Connections connections, SyncSettings settings)
{
    private readonly Dictionary<HeaderEntry, (NodeId From, long At)> _inFlight = [];
    private TimeSpan _stallTimeout = settings.StallTimeout;

    /// <summary>The number of blocks being downloaded.</summary>
    public int InFlight => _inFlight.Count;

    /// <summary>Whether a block is being downloaded.</summary>
    public bool IsInFlight(HeaderEntry entry) => _inFlight.ContainsKey(entry);

    /// <summary>Requests missing blocks from all peers.</summary>
    public void Fetch(NodeContext context)
    {
        if (tree.BestHeader.ChainWork <= tip().ChainWork) return;
        foreach (var peer in connections.Open) Fetch(context, peer);
    }

    /// <summary>Requests missing blocks from a peer.</summary>
    public void Fetch(NodeContext context, Peer peer)
    {
        // The peer may have been banned for its last message. Requests to it would never time out.
        if (connections.Find(peer.Id) != peer) return;
        var chain = peer.Chain;
        if (!peer.RelaysBlocks || chain.InFlight.Count >= SyncSettings.MaxInFlight || chain.Best is not { } best) return;
        var end = tip();
        if (best.ChainWork <= end.ChainWork || best.ChainWork < tree.Parameters.LeastChainWork || tree.Is(best, BlockStatus.AnyFailure))
            return;

        // Request a single new block in compact form, because most of its transactions are already in the mempool.
        var wanted = Missing(context, peer, end, best);
        if (wanted.Count == 0) return;
        var isCompact = wanted.Count == 1 && wanted[0].Parent == end && chain.InFlight.Count == 0;
        foreach (var entry in wanted) Add(context, peer, entry);
        context.Send(peer.Id, new GetData([], [.. wanted.Select(static entry => entry.Hash)], isCompact));
    }

    /// <summary>Requests a complete block from a peer, regardless of the limits.</summary>
    public void FetchWhole(NodeContext context, Peer peer, HeaderEntry entry)
    {
        Remove(entry);
        Add(context, peer, entry);
        context.Send(peer.Id, new GetData([], [entry.Hash]));
    }

    /// <summary>Records that a peer is sending a block in parts.</summary>
    public void Add(NodeContext context, Peer peer, HeaderEntry entry)
    {
        Invariant.Holds(connections.Find(peer.Id) == peer, $"blocks are awaited only from connected peers: not {entry.Height} from {peer}");
        if (!_inFlight.TryAdd(entry, (peer.Id, context.Clock.GetTimestamp()))) return;
        peer.Chain.InFlight.Add(entry);
    }

    /// <summary>Ends the download of a block that has arrived or is no longer needed.</summary>
    public void Remove(HeaderEntry entry)
    {
        if (!_inFlight.Remove(entry, out var request) || connections.Find(request.From) is not { } peer) return;
        peer.Chain.InFlight.Remove(entry);
        peer.Chain.StallingSince = 0;
        if (peer.Chain.Partial?.Entry == entry) peer.Chain.Partial = null;
    }

    /// <summary>Records that a block has arrived in time.</summary>
    public void OnDelivered(Peer peer, HeaderEntry entry)
    {
        peer.Chain.Timeouts = 0;
        Remove(entry);
        var shorter = _stallTimeout.Ticks * 85 / 100;
        _stallTimeout = new TimeSpan(Math.Max(settings.StallTimeout.Ticks, shorter));
    }

    /// <summary>Handles a peer's response that it does not have some requested blocks.</summary>
    public void OnNotFound(Peer peer, Hash256[] names)
    {
        foreach (var name in names)
        {
            if (tree.Find(name) is not { } entry || !_inFlight.TryGetValue(entry, out var request) || request.From != peer.Id) continue;
            Remove(entry);
            if (peer.Chain.Best is { } best && entry.IsAncestorOf(best)) peer.Chain.Best = entry.Parent;
        }
    }

    /// <summary>Reassigns the downloads of a closed connection.</summary>
    public void OnClosed(NodeContext context, Peer peer)
    {
        foreach (var entry in peer.Chain.InFlight) _inFlight.Remove(entry);
        peer.Chain.InFlight.Clear();
        Fetch(context);
    }

    /// <summary>Reassigns downloads that timed out, and disconnects peers that do not deliver.</summary>
    public void Maintain(NodeContext context)
    {
        if (_inFlight.Count == 0) return;
        var now = context.Clock.GetTimestamp();
        foreach (var peer in connections.Open.ToArray())
        {
            var chain = peer.Chain;
            if (chain.StallingSince > 0 && now - chain.StallingSince >= _stallTimeout.Ticks)
            {
                _stallTimeout = new TimeSpan(Math.Min(settings.LongestStall.Ticks, 2 * _stallTimeout.Ticks));
                connections.Close(context, peer, DisconnectReason.Stalling);
            }
            else if (chain.InFlight.Count > 0 && IsLate(chain.InFlight[0], now))
            {
                foreach (var entry in chain.InFlight.ToArray())
                    if (IsLate(entry, now))
                        Remove(entry);
                if (++chain.Timeouts >= SyncSettings.MaxTimeouts) connections.Close(context, peer, DisconnectReason.Stalling);
            }
        }

        Fetch(context);
    }

    private bool IsLate(HeaderEntry entry, long now) => now - _inFlight[entry].At >= settings.BlockTimeout.Ticks;

    /// <summary>
    /// The blocks between the last common block and the peer's best one that have not been requested yet, oldest first.
    /// </summary>
    private List<HeaderEntry> Missing(NodeContext context, Peer peer, HeaderEntry end, HeaderEntry best)
    {
        var wanted = new List<HeaderEntry>();
        var common = end.Fork(best);
        var limit = common.Height + SyncSettings.Window;
        NodeId waitsFor = default;
        foreach (var entry in Locator.Following(best, common, Hash256.Zero, SyncSettings.Window))
        {
            if (tree.Is(entry, BlockStatus.AnyFailure)) return [];
            if (tree.Is(entry, BlockStatus.HasData)) continue;
            if (_inFlight.TryGetValue(entry, out var request))
            {
                if (waitsFor.IsNone) waitsFor = request.From;
                continue;
            }

            wanted.Add(entry);
            if (wanted.Count + peer.Chain.InFlight.Count >= SyncSettings.MaxInFlight) return wanted;
        }

        // Everything in the window is being downloaded, and there are more blocks after it: the peer with the first block stalls all
        // others.
        if (wanted.Count == 0 && best.Height > limit && !waitsFor.IsNone && waitsFor != peer.Id && connections.Find(waitsFor) is { } staller
            && staller.Chain.StallingSince == 0)
            staller.Chain.StallingSince = context.Clock.GetTimestamp();
        return wanted;
    }
}
