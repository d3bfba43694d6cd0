using Faultline.Fuzzer.Engine;
using Faultline.Internet.Arena;
using Faultline.Internet.Tests;
using Faultline.Model.Nodes;
using Faultline.Model.Systems;

namespace Faultline.Fuzzer.Nodes;

/// <summary>The packets of three players.</summary>
internal sealed class ArenaTarget : WorldTarget
{
    private const int Players = 3;

    public ArenaTarget()
        : base(new ArenaSystem(), 1, [16, 0, 100, 16, 400, 16, 16, 11_000]) => Cluster = Cluster.Create(1, Players, Cluster.Options);

    public override int MaxPackets => 48;

    /// <summary>Packets of bots. The server draws the same numbers each time, so that it knows their sessions.</summary>
    public override IEnumerable<Packet[]> Samples
    {
        get
        {
            var world = new StillWorld(System, Cluster);
            foreach (var (number, player) in Cluster.Clients.Index()) world.Begin(player, System.CreateWorkload(Cluster).NextOperation(number, new(1)));
            world.Pass(TimeSpan.FromSeconds(5));
            Packet[] packets = [.. world.Sent.Where(static sent => sent.From.IsClient).Select(sent => new Packet(Encode(sent.Message).ToArray(), -sent.From.Number - 1))];
            var greetings = packets[..(2 * Players)];
            return packets[greetings.Length..].Chunk(MaxPackets - greetings.Length).Select(part => (Packet[])[.. greetings, .. part]);
        }
    }

    protected override void Send(StillWorld world, Packet packet, NodeId to)
    {
        if (System.Codec.TryDecode(packet.Bytes, out var message)) world.Deliver(Packet.Choose(Cluster.Clients, packet.From), to, message);
    }
}
