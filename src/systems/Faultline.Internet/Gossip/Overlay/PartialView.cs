using Faultline.Internet.Gossip.Wire;

namespace Faultline.Internet.Gossip.Overlay;

/// <summary>The few peers that a node talks to, and some others in reserve: HyParView (Leitao, Pereira and Rodrigues, 2007).</summary>
/// <param name="self">The node.</param>
/// <param name="send">Sends a message.</param>
internal sealed class PartialView(NodeId self, Action<NodeContext, NodeId, PeerMessage> send)
{
    public const int MaxActive = 5;
    public const int MaxPassive = 30;

    /// <summary>A request to be a neighbour that a node with enough of them refuses.</summary>
    private const byte Asks = 0;

    /// <summary>Marks a request that must be accepted.</summary>
    private const byte Insists = 1;

    /// <summary>The answer to a request. It gets none itself, or requests would multiply among nodes that drop others to accept
    /// them.</summary>
    private const byte Agrees = 2;

    private const byte JoinHops = 6;
    private const byte PassiveHops = 3;
    private const int ShuffledActive = 3;
    private const int ShuffledPassive = 4;

    private readonly List<NodeId> _active = [];
    private readonly List<NodeId> _passive = [];

    public IReadOnlyList<NodeId> Active => _active;

    public IReadOnlyList<NodeId> Passive => _passive;

    /// <summary>Called for each new neighbour.</summary>
    public Action<NodeContext, NodeId>? Met { get; set; }

    /// <summary>Removes a neighbour that no longer answers.</summary>
    public void Lose(NodeContext context, NodeId peer)
    {
        _active.Remove(peer);
        Fill(context);
    }

    /// <summary>Asks a peer in reserve to become a neighbour, if there are too few.</summary>
    public void Fill(NodeContext context)
    {
        if (_active.Count >= MaxActive || _passive.Count == 0) return;
        var candidate = context.Random.Pick(_passive);
        Invariant.Holds(candidate != self && !_active.Contains(candidate), $"the reserve has only other peers: {candidate} is in it");
        _passive.Remove(candidate);
        send(context, candidate, new PeerMessage(PeerKind.Neighbour) { Hops = _active.Count == 0 ? Insists : Asks });
    }

    /// <summary>Asks a peer to become a neighbour in any case, so that the halves of a partitioned network find each other again.</summary>
    public void Mix(NodeContext context, NodeId peer)
    {
        if (peer != self && !_active.Contains(peer)) send(context, peer, new PeerMessage(PeerKind.Neighbour) { Hops = Insists });
    }

    /// <summary>Exchanges some of the known peers with a peer a few hops away.</summary>
    public void Shuffle(NodeContext context)
    {
        if (_active.Count == 0) return;
        NodeId[] some = [self, .. Some(context, _active, ShuffledActive), .. Some(context, _passive, ShuffledPassive)];
        send(context, context.Random.Pick(_active), new PeerMessage(PeerKind.Shuffle) { Subject = self, Hops = JoinHops, Members = some });
    }

    public void OnMessage(NodeContext context, NodeId from, PeerMessage message)
    {
        switch (message.Kind)
        {
            case PeerKind.Join:
                Add(context, from);
                foreach (var peer in _active.ToArray())
                    if (peer != from)
                        send(context, peer, new PeerMessage(PeerKind.ForwardJoin) { Subject = from, Hops = JoinHops });
                send(context, from, new PeerMessage(PeerKind.Neighbour) { Hops = Agrees });
                break;
            case PeerKind.ForwardJoin when message.Subject != self:
                if (message.Hops == 0 || _active.Count <= 1)
                {
                    Mix(context, message.Subject);
                    break;
                }

                if (message.Hops == PassiveHops) Reserve(context, message.Subject);
                PassOn(context, from, message);
                break;
            case PeerKind.Neighbour:
                if (message.Hops != Insists && _active.Count >= MaxActive && !_active.Contains(from))
                {
                    send(context, from, new PeerMessage(PeerKind.Disconnect));
                    break;
                }

                Add(context, from);
                if (message.Hops != Agrees) send(context, from, new PeerMessage(PeerKind.Neighbour) { Hops = Agrees });
                break;
            case PeerKind.Disconnect:
                if (_active.Remove(from)) Fill(context);
                Reserve(context, from);
                break;
            case PeerKind.Shuffle:
                if (message.Hops > 0 && _active.Count > 1)
                {
                    PassOn(context, from, message);
                    break;
                }

                var some = Some(context, _passive, message.Members.Length);
                send(context, message.Subject, new PeerMessage(PeerKind.ShuffleAnswer) { Members = some });
                foreach (var member in message.Members) Reserve(context, member);
                break;
            case PeerKind.ShuffleAnswer:
                foreach (var member in message.Members) Reserve(context, member);
                break;
        }
    }

    private static NodeId[] Some(NodeContext context, List<NodeId> peers, int count)
    {
        NodeId[] all = [.. peers];
        context.Random.Shuffle<NodeId>(all);
        return all[..Math.Min(count, all.Length)];
    }

    private void PassOn(NodeContext context, NodeId from, PeerMessage message)
    {
        NodeId[] others = [.. _active.Where(peer => peer != from && peer != message.Subject)];
        if (others.Length > 0 && message.Hops > 0)
            send(context, context.Random.Pick(others), message with { Hops = (byte)(message.Hops - 1) });
    }

    private void Add(NodeContext context, NodeId peer)
    {
        if (peer == self || _active.Contains(peer)) return;
        if (_active.Count >= MaxActive)
        {
            var dropped = context.Random.Pick(_active);
            _active.Remove(dropped);
            Reserve(context, dropped);
            send(context, dropped, new PeerMessage(PeerKind.Disconnect));
        }

        _passive.Remove(peer);
        _active.Add(peer);
        Met?.Invoke(context, peer);
    }

    private void Reserve(NodeContext context, NodeId peer)
    {
        if (peer == self || peer.IsNone || _active.Contains(peer) || _passive.Contains(peer)) return;
        if (_passive.Count >= MaxPassive) _passive.RemoveAt(context.Random.Below(_passive.Count));
        _passive.Add(peer);
    }
}
