using Faultline.Systems.Bitcoin.Messages;
using Faultline.Systems.Bitcoin.Mining;

namespace Faultline.Systems.Bitcoin.Peers;

/// <summary>Spreads addresses: requests them on new connections, and forwards fresh ones to a few peers.</summary>
internal sealed class AddressGossip(BitcoinSettings settings, AddressBook book, Connections connections, MiningStrategy strategy)
{
    /// <summary>Messages with more addresses than this are responses, and are not forwarded.</summary>
    public const int MaxPassedOn = 10;

    /// <summary>The number of peers to which an address is forwarded.</summary>
    public const int Listeners = 2;

    /// <summary>The number of seconds by which an announced address is considered older than stated.</summary>
    private const long HearsayAge = 7_200;

    /// <summary>The maximum age of an address to be forwarded, in seconds.</summary>
    private const long FreshFor = 600;

    public static void OnOpened(NodeContext context, Peer peer)
    {
        if (peer.IsInbound || peer.Kind is ConnectionKind.BlocksOnly or ConnectionKind.Feeler) return;
        peer.Addresses.Expect();
        context.Send(peer.Id, new GetAddresses());
        if (peer.Kind == ConnectionKind.Full) context.Send(peer.Id, new Addresses([new SeenAddress(context.Self, Now(context))]));
    }

    public void OnGetAddresses(NodeContext context, Peer peer)
    {
        // Answer once, and only inbound peers. Outbound peers could use the answers to explore the topology of the network.
        if (!peer.IsInbound || peer.Addresses.HasAsked) return;
        peer.Addresses.HasAsked = true;
        var known = peer.Id == strategy.Victim ? Lures(context) : book.Sample(context.Random, Now(context));
        foreach (var address in known) peer.Addresses.Knows(address.Node);
        context.Send(peer.Id, new Addresses(known));
    }

    public void OnAddresses(NodeContext context, Peer peer, SeenAddress[] known)
    {
        if (peer.Kind == ConnectionKind.BlocksOnly) return;
        var now = Now(context);
        foreach (var address in known)
        {
            if (settings.IsGuarded && !peer.Addresses.TryTake(context.Clock.GetTimestamp())) break;
            if (address.Node.Number < 1 || address.Node.Number > settings.Nodes || address.Node == context.Self) continue;
            peer.Addresses.Knows(address.Node);
            var seen = Math.Clamp(address.Seen, 0, now);
            var isNew = book.Add(address.Node, peer.Id, Math.Max(0, seen - HearsayAge));
            if (isNew && known.Length <= MaxPassedOn && seen >= now - FreshFor) PassOn(context, peer, address with { Seen = seen });
        }

        if (peer.Kind == ConnectionKind.AddressFetch && !peer.IsInbound) connections.Close(context, peer, DisconnectReason.Done);
    }

    /// <summary>Sends the queued addresses.</summary>
    public void Maintain(NodeContext context)
    {
        foreach (var peer in connections.Open)
        {
            if (!peer.RelaysTransactions) continue;
            if (peer.Id == strategy.Victim)
            {
                context.Send(peer.Id, new Addresses(Lures(context)));
                continue;
            }

            var told = peer.Addresses.TakeWaiting();
            if (told.Length > 0) context.Send(peer.Id, new Addresses(told));
        }
    }

    private SeenAddress[] Lures(NodeContext context) => [.. strategy.Lures.Select(node => new SeenAddress(node, Now(context)))];

    private void PassOn(NodeContext context, Peer from, SeenAddress address)
    {
        Peer[] others = [.. connections.Open.Where(peer => peer.RelaysTransactions && peer != from && peer.Id != address.Node)];
        for (var i = 0; i < Listeners && others.Length > 0; i++) context.Random.Pick(others).Addresses.Tell(address);
    }

    private static long Now(NodeContext context) => context.Clock.GetUtcNow().ToUnixTimeSeconds();
}
