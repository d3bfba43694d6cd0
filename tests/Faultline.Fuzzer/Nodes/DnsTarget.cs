using Faultline.Fuzzer.Engine;
using Faultline.Internet.Dns;
using Faultline.Internet.Dns.Wire;
using Faultline.Internet.Tests;
using Faultline.Model.Nodes;

namespace Faultline.Fuzzer.Nodes;

/// <summary>Queries to each kind of name server, and answers that a server gets from an impostor.</summary>
internal sealed class DnsTarget() : WorldTarget(new DnsSystem(), Nodes, [20, 0, 1, 2000, 400_000], ("zones", "1"), ("names", "8"))
{
    private const int Nodes = 6;

    /// <summary>The sender of packets that take the place of the next answer between two servers.</summary>
    private const int Impostor = 2 * (Nodes + 1);

    private static readonly string[] Names = ["www.example.test.", "w6.example.test.", "no.example.test.", "example.test.", "test.", "."];
    private static readonly DnsType[] Types = [DnsType.A, DnsType.Ns, DnsType.Soa, DnsType.Any, DnsType.Axfr, DnsType.Ixfr];

    private readonly Queue<DnsMessage> _forged = [];

    public override IEnumerable<Packet[]> Samples
    {
        get
        {
            var (world, resolver) = (Begin(), new DnsWorld(Cluster).Resolvers[0]);
            foreach (var query in Queries())
            {
                var asked = new Packet(Write(query), To: resolver.Number - 1);
                yield return [.. Enumerable.Range(0, Nodes).Select(node => asked with { From = node % 2, To = node })];
                var before = world.Sent.Count;
                Send(world, asked, resolver);
                world.Pass(TimeSpan.FromSeconds(1));
                foreach (var (_, _, answer) in world.Sent[before..]) yield return [new Packet(Write((DnsMessage)answer), Impostor), asked, asked];
            }
        }
    }

    public static IEnumerable<DnsMessage> Queries() =>
        from name in Names
        from type in Types
        select new DnsMessage
        {
            Id = 7,
            Flags = DnsFlags.RecursionDesired,
            Opcode = type == DnsType.Soa ? DnsOpcode.Notify : DnsOpcode.Query,
            Question = new DnsQuestion(DnsName.Parse(name), type),
            Edns = type == DnsType.Ns ? new Edns(DnsMessage.MaxUdpSize) : null,
        };

    public static byte[] Write(DnsMessage message)
    {
        var bytes = new byte[message.MaxLength];
        Require(DnsWire.TryWrite(message, bytes, out var length), "a message is longer than it says");
        return bytes[..length];
    }

    protected override StillWorld Begin()
    {
        _forged.Clear();
        var world = base.Begin();
        world.Rewrite = message => message is DnsMessage { IsResponse: true } real && _forged.TryDequeue(out var forged)
            ? forged with { Id = real.Id, Port = real.Port, IsStream = real.IsStream, Question = real.Question }
            : message;
        return world;
    }

    protected override void Send(StillWorld world, Packet packet, NodeId to)
    {
        if (!DnsWire.TryRead(packet.Bytes, out var message)) return;
        var from = packet.From / 2;
        if (packet.From >= Impostor) _forged.Enqueue(message);
        else if (!message.IsResponse) world.Deliver(from == 0 ? NodeId.Client(1) : NodeId.Node(from), to, message with { IsStream = packet.From % 2 == 1 });
    }
}
