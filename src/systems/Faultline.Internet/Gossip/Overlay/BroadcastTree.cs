using Faultline.Internet.Gossip.Wire;

namespace Faultline.Internet.Gossip.Overlay;

/// <summary>
/// Announcements travel along a tree, and only their numbers along the other links, through which the tree mends itself: Plumtree (Leitao,
/// Pereira and Rodrigues, 2007).
/// </summary>
/// <remarks>Only the last announcement of each node counts.</remarks>
/// <param name="self">The node.</param>
/// <param name="view">Its neighbours.</param>
/// <param name="send">Sends a message.</param>
/// <param name="asks">Whether it asks for announcements that others have and it has not. The planted bug: it does not.</param>
internal sealed class BroadcastTree(NodeId self, PartialView view, Action<NodeContext, NodeId, PeerMessage> send, bool asks)
{
    private static readonly TimerKind Missing = new("ask for an announcement");
    private static readonly TimeSpan AskAfter = TimeSpan.FromMilliseconds(100);

    private readonly SortedDictionary<NodeId, (uint Number, string Text)> _last = [];

    /// <summary>Neighbours that get only numbers, because they get the announcements from others.</summary>
    private readonly HashSet<NodeId> _lazy = [];

    /// <summary>The peers that have a missing announcement, by its author.</summary>
    private readonly Dictionary<int, (uint Number, Queue<NodeId> From)> _missing = [];

    /// <summary>The digest of the announcements, which is the same for all nodes with the same ones.</summary>
    public uint Digest { get; private set; }

    public void Announce(NodeContext context, string text) =>
        Accept(context, self, _last.GetValueOrDefault(self).Number + 1, text, default);

    /// <summary>Offers the available announcements to a peer.</summary>
    public void Offer(NodeContext context, NodeId peer)
    {
        foreach (var (author, (number, _)) in _last)
            send(context, peer, new PeerMessage(PeerKind.Have) { Subject = author, Number = number });
    }

    public void OnTimer(NodeContext context, TimerKey timer)
    {
        var author = new NodeId((int)timer.Id);
        if (!_missing.TryGetValue(author.Number, out var missing)) return;
        if (_last.GetValueOrDefault(author).Number >= missing.Number || !missing.From.TryDequeue(out var peer))
        {
            _missing.Remove(author.Number);
            return;
        }

        _lazy.Remove(peer);
        send(context, peer, new PeerMessage(PeerKind.Graft) { Subject = author, Number = missing.Number });
        context.SetTimer(Missing, AskAfter, timer.Id);
    }

    public void OnMessage(NodeContext context, NodeId from, PeerMessage message)
    {
        var (author, known) = (message.Subject, _last.GetValueOrDefault(message.Subject));
        switch (message.Kind)
        {
            case PeerKind.Payload when message.Number > known.Number:
                _lazy.Remove(from);

                // Before a restart, this node may have used higher numbers than it knows: its new announcements count as newer.
                if (author == self && known.Number > 0) Accept(context, self, message.Number + 1, known.Text, default);
                else Accept(context, author, message.Number, message.Text, from);
                break;
            case PeerKind.Payload:
                _lazy.Add(from);
                send(context, from, new PeerMessage(PeerKind.Prune));
                break;
            case PeerKind.Have when message.Number > known.Number:
                if (!_missing.TryGetValue(author.Number, out var missing) || missing.Number < message.Number)
                    _missing[author.Number] = missing = (message.Number, new Queue<NodeId>());
                missing.From.Enqueue(from);
                if (asks && missing.From.Count == 1) context.SetTimer(Missing, AskAfter, author.Number);
                break;
            case PeerKind.Graft:
                _lazy.Remove(from);
                if (known.Number > 0) Send(context, from, author, known);
                break;
            case PeerKind.Prune:
                _lazy.Add(from);
                break;
        }
    }

    private void Accept(NodeContext context, NodeId author, uint number, string text, NodeId from)
    {
        Invariant.Holds(
            author == self || number > _last.GetValueOrDefault(author).Number,
            $"an announcement is forwarded once: {number} of {author} is not new");
        Digest ^= DigestOf(author, _last.GetValueOrDefault(author).Number) ^ DigestOf(author, number);
        _last[author] = (number, text);
        context.Emit(new NodeEvent(
            NodeEventKind.Counted, Claim.VersionOf(MemberState.Alive, number), (ulong)author.Number, GossipEvents.State));
        foreach (var peer in view.Active)
        {
            if (peer == from) continue;
            if (_lazy.Contains(peer)) send(context, peer, new PeerMessage(PeerKind.Have) { Subject = author, Number = number });
            else Send(context, peer, author, (number, text));
        }
    }

    private void Send(NodeContext context, NodeId to, NodeId author, (uint Number, string Text) announcement) => send(
        context, to, new PeerMessage(PeerKind.Payload) { Subject = author, Number = announcement.Number, Text = announcement.Text });

    private static uint DigestOf(NodeId author, uint number) =>
        number == 0 ? 0 : unchecked((uint)Model.Randomness.StableHash.Mix((ulong)author.Number, number));
}
