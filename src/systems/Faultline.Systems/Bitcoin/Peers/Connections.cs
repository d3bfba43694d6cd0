using Faultline.Systems.Bitcoin.Headers;
using Faultline.Systems.Bitcoin.Messages;
using Faultline.Systems.Bitcoin.Mining;

namespace Faultline.Systems.Bitcoin.Peers;

/// <summary>A node's connections: opens and accepts them, and checks that they are alive.</summary>
/// <remarks>
/// The simulated network has no connections. Three messages replace those of TCP and of the protocol's handshake: a request, a response and
/// an acknowledgement. <see cref="Disconnect"/> stands for a closed or refused connection. Limits: the numbers in
/// <see cref="BitcoinSettings"/>, and <see cref="MaxOpenings"/>.
/// </remarks>
/// <param name="settings">The numbers and timeouts of connections.</param>
/// <param name="self">The node.</param>
/// <param name="book">The addresses that it knows.</param>
/// <param name="bans">The nodes that it has banned.</param>
/// <param name="strategy">Names the node that an attacker besieges, and those that it shuns.</param>
/// <param name="tip">Gets the node's best block, of which it tells its peers.</param>
internal sealed class Connections(
    BitcoinSettings settings, NodeId self, AddressBook book, BanList bans, MiningStrategy strategy, Func<HeaderEntry> tip)
{
    /// <summary>The maximum number of connections being opened at once.</summary>
    public const int MaxOpenings = 4;

    /// <summary>The maximum number of addresses to consider for one connection.</summary>
    private const int MaxPicks = 32;

    /// <summary>The timeout for opening a connection.</summary>
    private static readonly TimeSpan HandshakeTimeout = TimeSpan.FromSeconds(10);

    private readonly List<NodeId> _seeds = settings.SeedsOf(self);
    private readonly SortedList<NodeId, Peer> _peers = [];
    private readonly List<NodeId> _anchors = [];
    private long _fedAt = long.MinValue / 2;
    private long _feltAt;

    /// <summary>All peers with an open connection or one being opened, in order of their ids.</summary>
    public IList<Peer> All => _peers.Values;

    /// <summary>The peers with an open connection.</summary>
    public IEnumerable<Peer> Open => _peers.Values.Where(static peer => peer.IsOpen);

    /// <summary>The number of connections, including those being opened.</summary>
    public int Count => _peers.Count;

    /// <summary>
    /// Whether to open one more full connection than usual, because the best block is old and the current peers may know no better one.
    /// </summary>
    public bool WantsOneMore { get; set; }

    /// <summary>Called when a connection has been opened.</summary>
    public Action<NodeContext, Peer> Opened { get; set; } = static (_, _) => { };

    /// <summary>Called when an open connection has been closed.</summary>
    public Action<NodeContext, Peer> Closed { get; set; } = static (_, _) => { };

    public int OutboundCount => Outbound(ConnectionKind.Full);

    /// <summary>The open connection to a node; null if there is none.</summary>
    public Peer? Find(NodeId node) => _peers.TryGetValue(node, out var peer) && peer.IsOpen ? peer : null;

    /// <summary>
    /// Sets the peers from before a restart. The node connects to them first, so that an attacker cannot exploit the restart.
    /// </summary>
    public void Remember(IEnumerable<NodeId> anchors)
    {
        _anchors.Clear();
        if (settings.IsGuarded) _anchors.AddRange(anchors);
    }

    /// <summary>Checks all connections, and opens missing ones.</summary>
    public void Maintain(NodeContext context)
    {
        var now = context.Clock.GetTimestamp();
        foreach (var peer in _peers.Values.ToArray()) CheckLiveness(context, peer, now);
        if (!strategy.Victim.IsNone && IsPossible(context, strategy.Victim, now)) Dial(context, strategy.Victim, ConnectionKind.Full);
        if (book.Count < settings.OutboundOf(self) && now - _fedAt >= Math.Max(settings.MaintainEvery.Ticks, TimeSpan.TicksPerSecond))
            AskSeed(context, now);
        while (_anchors.Count > 0 && Openings() < MaxOpenings)
        {
            var anchor = _anchors[^1];
            _anchors.RemoveAt(_anchors.Count - 1);
            if (IsPossible(context, anchor, now)) Dial(context, anchor, ConnectionKind.BlocksOnly);
        }

        while (Openings() < MaxOpenings && Missing() is { } kind && PickFor(context, now) is { IsNone: false } address)
            Dial(context, address, kind);
        DialFeeler(context, now);
    }

    /// <summary>Handles a request to open a connection, or the response to one.</summary>
    public void OnVersion(NodeContext context, NodeId from, VersionMessage message)
    {
        var now = context.Clock.GetTimestamp();
        _peers.TryGetValue(from, out var known);
        if (message.IsAnswer)
        {
            if (known is not { IsInbound: false, IsOpen: false } || known.Nonce != message.Nonce) return;
            context.Send(from, new VersionAcknowledged(message.Nonce));
            Establish(context, known, now);
            return;
        }

        if (IsBarred(context, from, now))
        {
            context.Send(from, new Disconnect(DisconnectReason.Banned));
            return;
        }

        // If both nodes have called each other at once, both agree on which call counts.
        if (known is { IsInbound: false, IsOpen: false } && context.Self < from) return;
        if (known is not null) Drop(context, known);
        if (message.Kind != ConnectionKind.Feeler && Inbound().Count() >= settings.Inbound && !TryEvict(context))
        {
            context.Send(from, new Disconnect(DisconnectReason.Full));
            return;
        }

        Invariant.Holds(!_peers.ContainsKey(from), $"two nodes have one connection: {from} gets a second");
        _peers[from] = new Peer(from, message.Kind, isInbound: true, message.Nonce, now);
        context.Send(from, new VersionMessage(message.Nonce, tip().Height, message.Kind, IsAnswer: true));
    }

    /// <summary>Completes an inbound connection.</summary>
    public void OnAcknowledged(NodeContext context, NodeId from, VersionAcknowledged message)
    {
        if (!_peers.TryGetValue(from, out var peer) || !peer.IsInbound || peer.IsOpen || peer.Nonce != message.Nonce) return;
        Establish(context, peer, context.Clock.GetTimestamp());
    }

    /// <summary>Handles a connection that the other side has closed or refused.</summary>
    public void OnDisconnect(NodeContext context, NodeId from)
    {
        if (_peers.TryGetValue(from, out var peer)) Drop(context, peer);
    }

    /// <summary>Closes a connection.</summary>
    public void Close(NodeContext context, Peer peer, DisconnectReason reason)
    {
        context.Send(peer.Id, new Disconnect(reason));
        Drop(context, peer);
    }

    /// <summary>Bans a node and closes the connection to it.</summary>
    public void Ban(NodeContext context, Peer peer)
    {
        bans.Add(peer.Id, context.Clock.GetTimestamp());
        Close(context, peer, DisconnectReason.Banned);
    }

    /// <summary>Sends a ping.</summary>
    public void Ask(NodeContext context, Peer peer, long now)
    {
        peer.PingedAt = now;
        context.Send(peer.Id, new Ping(now, tip().Hash));
    }

    private void CheckLiveness(NodeContext context, Peer peer, long now)
    {
        if (strategy.Shuns(peer.Id, context.Clock.GetUtcNow()))
        {
            Close(context, peer, DisconnectReason.Banned);
        }
        else if (!peer.IsOpen)
        {
            if (now - peer.Since >= HandshakeTimeout.Ticks) Drop(context, peer);
        }
        else if (peer.Kind == ConnectionKind.AddressFetch && now - peer.Since >= HandshakeTimeout.Ticks)
        {
            Close(context, peer, DisconnectReason.Done);
        }
        else if (peer.PingedAt > 0)
        {
            if (now - peer.PingedAt >= settings.PingTimeout.Ticks) Close(context, peer, DisconnectReason.Unknown);
        }
        else if (now - peer.HeardAt >= settings.PingAfter.Ticks)
        {
            Ask(context, peer, now);
        }
    }

    private void Establish(NodeContext context, Peer peer, long now)
    {
        Invariant.Holds(!peer.IsOpen, $"a handshake completes once: that with {peer} does again");
        peer.IsOpen = true;
        peer.HeardAt = now;
        if (peer.IsInbound && !settings.IsGuarded) book.Add(peer.Id, peer.Id, Seconds(context));
        if (!peer.IsInbound || !settings.IsGuarded) book.Succeeded(peer.Id, Seconds(context));
        if (!peer.IsInbound && peer.Kind == ConnectionKind.Feeler)
        {
            book.ResolveCollisions();
            Close(context, peer, DisconnectReason.Done);
            return;
        }

        Opened(context, peer);
    }

    private void Drop(NodeContext context, Peer peer)
    {
        _peers.Remove(peer.Id);
        if (peer.IsOpen) Closed(context, peer);
    }

    private void Dial(NodeContext context, NodeId address, ConnectionKind kind)
    {
        book.Attempted(address, Seconds(context));
        var peer = new Peer(address, kind, isInbound: false, unchecked((long)(context.Random.NextUInt64() >> 1)),
            context.Clock.GetTimestamp());
        _peers.Add(address, peer);
        context.Send(address, new VersionMessage(peer.Nonce, tip().Height, kind, IsAnswer: false));
    }

    private void AskSeed(NodeContext context, long now)
    {
        if (_seeds.Count == 0) return;
        _fedAt = now;
        var seed = context.Random.Pick(_seeds);
        if (!IsPossible(context, seed, now)) return;
        book.Add(seed, context.Self, Seconds(context));
        Dial(context, seed, ConnectionKind.AddressFetch);
    }

    private void DialFeeler(NodeContext context, long now)
    {
        if (!settings.IsGuarded || now - _feltAt < settings.FeelerEvery.Ticks || Missing() is not null) return;
        _feltAt = now;
        book.ResolveCollisions();
        var address = book.PickForFeeler(context.Random);
        if (!address.IsNone && IsPossible(context, address, now)) Dial(context, address, ConnectionKind.Feeler);
    }

    /// <summary>The kind of connection that is missing; null if there are enough.</summary>
    private ConnectionKind? Missing()
    {
        if (OutboundCount < settings.OutboundOf(self) + (WantsOneMore && settings.IsGuarded ? 1 : 0)) return ConnectionKind.Full;
        return Outbound(ConnectionKind.BlocksOnly) < settings.BlocksOnly ? ConnectionKind.BlocksOnly : null;
    }

    private NodeId PickFor(NodeContext context, long now)
    {
        for (var pick = 0; pick < MaxPicks; pick++)
        {
            var address = book.Pick(context.Random);
            if (address.IsNone) return default;

            // Avoid a second connection to the same group as long as there are other groups, because it adds no protection.
            if (settings.IsGuarded && pick < MaxPicks / 2 && IsGroupTaken(address)) continue;
            if (Seconds(context) - book.LastAttempt(address) < 60 && pick < MaxPicks / 2) continue;
            if (IsPossible(context, address, now)) return address;
        }

        return default;
    }

    private bool IsGroupTaken(NodeId address)
    {
        var group = settings.GroupOf(address);
        return _peers.Values.Any(peer => !peer.IsInbound && settings.GroupOf(peer.Id) == group);
    }

    private bool IsPossible(NodeContext context, NodeId address, long now) =>
        address != context.Self && !_peers.ContainsKey(address) && !IsBarred(context, address, now);

    private bool IsBarred(NodeContext context, NodeId node, long now) =>
        bans.Has(node, now) || strategy.Shuns(node, context.Clock.GetUtcNow());

    private bool TryEvict(NodeContext context)
    {
        if (!settings.IsGuarded) return false;
        if (Eviction.Choose(Inbound(), peer => settings.GroupOf(peer.Id)) is not { } peer) return false;
        Close(context, peer, DisconnectReason.Evicted);
        return true;
    }

    private IEnumerable<Peer> Inbound() => _peers.Values.Where(static peer => peer.IsInbound);

    private int Outbound(ConnectionKind kind) => _peers.Values.Count(peer => !peer.IsInbound && peer.Kind == kind);

    private int Openings() => _peers.Values.Count(static peer => !peer.IsInbound && !peer.IsOpen);

    private static long Seconds(NodeContext context) => context.Clock.GetUtcNow().ToUnixTimeSeconds();
}
