using System.Net;
using Faultline.Fuzzer.Engine;
using Faultline.Internet.Gossip;
using Faultline.Internet.Gossip.Wire;
using Faultline.Internet.Tests;
using Faultline.Model.Messages;
using Faultline.Model.Nodes;
using Faultline.Model.Operations;
using Faultline.Serving.Gossip;

namespace Faultline.Fuzzer.Nodes;

/// <summary>Other programs among the members of one protocol, also with the addresses of members. A user gives commands meanwhile.</summary>
internal sealed class GossipTarget(string protocol) : WorldTarget(new GossipSystem(), Nodes, [5, 0, 1, 300, 1500, 5, 5, 12_000], ("protocol", protocol))
{
    private const int Nodes = 3;
    private const int User = 15;
    private const int Checksum = 5;

    private static readonly Operation[] Commands = [new KvPut("k", "v"), new KvGet("k")];

    private ServedNames _names = new(Nodes, MemberNames.DefaultPort);

    /// <summary>What members say to each other, and about another program. Nobody has to send a checksum.</summary>
    public override IEnumerable<Packet[]> Samples
    {
        get
        {
            var world = Begin();
            var other = _names.Register("serf"u8, [127, 0, 0, 1], 1, default);
            foreach (var command in Commands) world.Begin(NodeId.Node(1), Command(command));
            world.Pass(TimeSpan.FromSeconds(3));
            Claim[] claims = [.. Enum.GetValues<MemberState>().Select(state => new Claim(other, state, 1, NodeId.Node(2), "note"))];
            GossipMessage[] messages =
            [
                .. world.Sent.Select(static sent => (GossipMessage)sent.Message).DistinctBy(static message => (message.GetType(), (message as PeerMessage)?.Kind)),
                new IndirectPing(1, NodeId.Node(2)), new Nack(1), new Sync(SyncStep.Join, 0) { Claims = claims[..1] },
                .. claims.Select(static claim => new News { Claims = [claim] }),
            ];
            Packet[] packets = [.. messages.Select(message => new Packet(Write(message)[(message is Sync ? 0 : Checksum)..], From: Nodes))];
            return
            [
                .. packets.Select(static packet => new[] { new Packet([], User, Pause: 1), packet, packet with { From = 1 } }), packets[^5..],
                [new Packet(Write(messages[0]))], [new Packet([9, 0x82, 0xA4, .. "Algo"u8, 0, 0xA3, .. "Buf"u8, 0xA4, 0, 5, 4, 4])],
            ];
        }
    }

    protected override StillWorld Begin()
    {
        _names = new ServedNames(Nodes, MemberNames.DefaultPort);
        return base.Begin();
    }

    protected override void Send(StillWorld world, Packet packet, NodeId to)
    {
        if (packet.From == User)
        {
            world.Begin(to, Command(Packet.Choose(Commands, packet.Bytes.Length)));
            return;
        }

        if (packet.Bytes.Length > 0) _ = new StreamedMessage().IsWhole(packet.Bytes);
        var from = packet.From < Nodes ? Cluster.Nodes[packet.From] : _names.At(new IPEndPoint(IPAddress.Loopback, packet.From - Nodes + 1));
        if (GossipWire.Read(packet.Bytes, _names) is { } message) world.Deliver(from, to, message);
    }

    protected override void OnSent(StillWorld world, NodeId from, NodeId to, Message message)
    {
        _ = _names.AddressOf(to);
        _ = Write((GossipMessage)message);
        if (message is Sync sync) GossipWire.WriteForOthers(sync, ServedNames.BufferFor(sync), _names);
    }

    private Operation Command(Operation ofTable) => protocol == GossipSettings.Kademlia ? ofTable : new Announce("hello");

    private byte[] Write(GossipMessage message)
    {
        var bytes = ServedNames.BufferFor(message);
        return bytes[..GossipWire.Write(message, bytes, _names)];
    }
}
