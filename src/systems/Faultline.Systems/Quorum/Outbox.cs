using System.Runtime.InteropServices;
using Faultline.Systems.Sessions;

namespace Faultline.Systems.Quorum;

/// <summary>
/// The outgoing messages of a node: versions and acknowledgements for one receiver are combined, and messages to itself are not sent over
/// the network.
/// </summary>
/// <param name="self">The node.</param>
/// <param name="copies">The account of copies sent.</param>
internal sealed class Outbox(NodeId self, Copies copies)
{
    private readonly SortedDictionary<NodeId, List<StoreItem>> _items = [];
    private readonly SortedDictionary<NodeId, List<long>> _stored = [];
    private readonly Queue<Message> _own = new();
    private readonly Queue<(long Position, NodeId To, Message Message)> _whenDurable = new();

    /// <summary>See <see cref="Node.CheckInvariants"/>.</summary>
    public void CheckInvariants() => Invariant.Holds(
        _own.Count == 0, $"a node handles its messages to itself in the same step: {_own.Count} are left");

    public void Send(NodeContext context, NodeId to, Message message)
    {
        if (to == self) _own.Enqueue(message);
        else context.Send(to, message);
    }

    /// <summary>Sends a message once the journal is durable up to a position.</summary>
    /// <param name="context">The node's context.</param>
    /// <param name="store">The store that owns the journal.</param>
    /// <param name="position">The position.</param>
    /// <param name="to">The receiver.</param>
    /// <param name="message">The message.</param>
    /// <param name="isAwaited">Whether a client is waiting for it.</param>
    public void SendWhenDurable(
        NodeContext context, ReplicaStore store, long position, NodeId to, Message message, bool isAwaited = true)
    {
        Invariant.Holds(
            position <= store.Recorded,
            $"a message waits only for what will be durable: {position}, but the last record is {store.Recorded}");
        if (position <= store.Durable)
        {
            Send(context, to, message);
            return;
        }

        _whenDurable.Enqueue((position, to, message));
        if (isAwaited) store.Await(position);
    }

    /// <summary>Gives a replica versions of a key.</summary>
    /// <param name="to">The replica.</param>
    /// <param name="item">The versions.</param>
    /// <param name="isAwaited">Whether a client is waiting until the replica has them durably.</param>
    public void Store(NodeId to, StoreItem item, bool isAwaited = false)
    {
        if (!_items.TryGetValue(to, out var items)) _items.Add(to, items = []);
        items.Add(item);
        IsAwaited |= isAwaited;
    }

    /// <summary>Whether versions were gathered for others.</summary>
    public bool HasGathered => _items.Count > 0;

    /// <summary>Whether a client is waiting for one of them.</summary>
    public bool IsAwaited { get; private set; }

    /// <summary>The next message of the node to itself; null where there is none.</summary>
    public Message? TakeOwn() => _own.TryDequeue(out var message) ? message : null;

    /// <summary>Sends the messages that waited for the journal to be durable up to a position.</summary>
    public void OnDurable(NodeContext context, long durable)
    {
        while (_whenDurable.TryPeek(out var next) && next.Position <= durable)
        {
            _whenDurable.Dequeue();
            if (next.Message is not Stored stored || next.To == self)
            {
                Send(context, next.To, next.Message);
                continue;
            }

            if (!_stored.TryGetValue(next.To, out var requests)) _stored.Add(next.To, requests = []);
            requests.AddRange(stored.Requests);
        }

        foreach (var (to, requests) in _stored) context.Send(to, new Stored([.. requests]));
        _stored.Clear();
    }

    /// <summary>Sends the combined versions.</summary>
    /// <param name="context">The node's context.</param>
    /// <param name="nextRequest">Gets the number of the next receipt.</param>
    public void Flush(NodeContext context, Func<long> nextRequest)
    {
        var (last, messages) = (new List<StoreItem>(), new List<Store>());
        foreach (var (to, items) in _items)
        {
            // Replicas that get the same get one message, which a host encodes once.
            if (!AreSame(items, last)) messages = Pack(items, IsAwaited, nextRequest);
            foreach (var message in messages)
            {
                if (message.Receipt != 0) copies.Add(context, to, message);
                Send(context, to, message);
            }

            last = items;
        }

        _items.Clear();
        IsAwaited = false;
    }

    private static bool AreSame(List<StoreItem> items, List<StoreItem> others) =>
        CollectionsMarshal.AsSpan(items).SequenceEqual(CollectionsMarshal.AsSpan(others), ReferenceEqualityComparer.Instance);

    private static List<Store> Pack(List<StoreItem> items, bool isAwaited, Func<long> nextRequest)
    {
        var messages = new List<Store>();
        for (var packed = 0; packed < items.Count; packed += messages[^1].Items.Length)
        {
            StoreItem[] next = [.. items.Skip(packed).ForOneMessage(static item => (2 * item.Key.Length) + item.Versions.Bytes)];
            var hasCopies = Array.Exists(next, static item => item.Request == StoreItem.OfCopy);
            messages.Add(new Store(next, isAwaited, hasCopies ? nextRequest() : 0));
        }

        return messages;
    }
}
