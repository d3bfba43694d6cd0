using System.Text;
using Faultline.Internet.Gossip;
using Faultline.Internet.Gossip.Wire;
using Faultline.Model.Nodes;
using Faultline.Model.Randomness;
using Faultline.Model.Systems;
using Faultline.Serving.Gossip;

namespace Faultline.Internet.Tests.Gossip;

/// <summary>Members among programs that send anything. All that the members send must have a form on the wire.</summary>
public sealed class StrangerTests
{
    private const int Nodes = 5;
    private const int HeaderBytes = 5;

    private readonly ServedNames _names = new(Nodes, MemberNames.DefaultPort);

    private readonly StillWorld _world = new(
        new GossipSystem(), Cluster.Create(Nodes, 0, new SystemOptions(new GossipSystem().Options, new Dictionary<string, string>())));

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Nothing_that_programs_send_stops_a_member(ulong seed)
    {
        var (random, sent) = (new Prng(seed), 0);
        _world.Stepped = _ =>
        {
            for (; sent < _world.Sent.Count; sent++)
            {
                var message = (GossipMessage)_world.Sent[sent].Message;
                GossipWire.Write(message, ServedNames.BufferFor(message), _names);
                if (message is Sync sync) GossipWire.WriteForOthers(sync, ServedNames.BufferFor(sync), _names);
            }
        };
        for (var i = 0; i < 4000; i++)
        {
            var message = Draw(random);
            var buffer = ServedNames.BufferFor(message);
            var length = GossipWire.Write(message, buffer, _names);

            // Without the checksum, damaged messages are read as well.
            var bytes = buffer.AsSpan(message is Sync ? 0 : HeaderBytes, length - (message is Sync ? 0 : HeaderBytes));
            for (var flips = random.Below(3); flips > 0; flips--) bytes[random.Below(bytes.Length)] = (byte)random.Below(256);
            var from = random.Below(4) == 0 ? Node(random) : _names.At(new System.Net.IPEndPoint(0x0100007F, 1 + random.Below(60_000)));
            if (GossipWire.Read(bytes, _names) is { } read) _world.Deliver(from, Node(random), read);
            _world.Pass(TimeSpan.FromMilliseconds(random.Below(50)));
        }

        // Whatever was said of them, the nodes find each other again.
        _world.Pass(TimeSpan.FromMinutes(10));
        var known = new SortedDictionary<(NodeId Node, int Member), MemberState>();
        foreach (var (node, told) in _world.Events)
            if (told.Text == GossipEvents.State && told.Digest is > 0 and <= Nodes)
                known[(node, (int)told.Digest)] = Claim.StateOf(told.Index);
        Assert.All(known, static view => Assert.Equal(MemberState.Alive, view.Value));
    }

    private static NodeId Node(Prng random) => NodeId.Node(1 + random.Below(Nodes));

    private GossipMessage Draw(Prng random)
    {
        var claims = new Claim[random.Below(5)];
        for (var i = 0; i < claims.Length; i++)
        {
            claims[i] = new Claim(
                Member(random), (MemberState)random.Below(4), random.Pick<uint>([0, 1, 2, 7, 1000]), Member(random),
                new string('x', random.Pick([0, 0, 3, Claim.MaxNote])));
        }

        var number = (uint)random.Below(5);
        GossipMessage message = random.Below(7) switch
        {
            0 => new Ping(number, Member(random)),
            1 => new IndirectPing(number, Member(random)),
            2 => new Ack(number),
            3 => new Nack(number),
            4 => new Seen(number),
            5 => new Sync((SyncStep)random.Below(4), 1),
            _ => new News(),
        };
        return message with { Claims = claims.Length == 0 && message is News ? [new Claim(Node(random), MemberState.Dead, 1, default)] : claims };
    }

    /// <summary>A node, or another program with a name of any length.</summary>
    private NodeId Member(Prng random)
    {
        if (random.Below(2) == 0) return Node(random);
        var name = Encoding.Latin1.GetBytes(new string('\u00FF', random.Pick([1, 5, MemberNames.MaxName])));
        return _names.Register(name, [127, 0, 0, 1], (uint)(1 + random.Below(20)), default);
    }
}
