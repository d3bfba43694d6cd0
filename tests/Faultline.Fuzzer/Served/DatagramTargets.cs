using System.Buffers;
using System.Text;
using System.Text.RegularExpressions;
using Faultline.Fuzzer.Engine;
using Faultline.Fuzzer.Nodes;
using Faultline.Internet.Gossip.Wire;
using Faultline.Model.Nodes;

namespace Faultline.Fuzzer.Served;

/// <summary><c>serve dns</c> over UDP and TCP.</summary>
internal sealed class ServedDnsTarget : ServerTarget
{
    private static readonly byte[][] Queries = [.. DnsTarget.Queries().Select(DnsTarget.Write)];

    public override IEnumerable<Packet[]> Samples => Queries.Index().SelectMany(static query => new Packet[][]
    {
        [new Packet(query.Item, 0, query.Index)], [new Packet([0, (byte)query.Item.Length, .. query.Item], 1, query.Index / 2)],
    });

    protected override (IAsyncDisposable Server, Task Failed) Start() => Serve("dns", null, []);

    protected override void Send(Packet[] input)
    {
        var server = Packet.Choose(Addresses, input[0].To);
        if (IsStream(input)) Call(input, server);
        else Post(input, server, Queries[0]);
    }
}

/// <summary><c>serve phone</c> over UDP and TCP.</summary>
internal sealed class ServedPhoneTarget : ServerTarget
{
    private int _asked;

    public override IEnumerable<Packet[]> Samples => SipTarget.Calls()
        .SelectMany(static call => new[] { call[..Math.Min(call.Length, 2)], [call[0] with { From = 0 }, .. call[1..]] })
        .Select(static call => call.Select(static packet => packet with { Bytes = OnThisMachine(packet.Bytes) }).ToArray());

    protected override (IAsyncDisposable Server, Task Failed) Start() => Serve("phone", 2, []);

    protected override void Send(Packet[] input)
    {
        var server = Packet.Choose(Addresses, input[0].To);
        if (IsStream(input)) Call(input, server);
        else Post(input, server, Packet.Text(SipTarget.Request("OPTIONS", "x", 100 + _asked++)).Bytes);
    }

    private static byte[] OnThisMachine(byte[] bytes) =>
        Encoding.UTF8.GetBytes(Regex.Replace(Encoding.UTF8.GetString(bytes), @"\w+\.phone\.test", "127.0.0.1"));
}

/// <summary><c>serve gossip</c> over UDP and TCP.</summary>
internal sealed class ServedGossipTarget : ServerTarget
{
    private static readonly byte[] Question = Encode(new Ping(1, NodeId.Node(1)));

    public override IEnumerable<Packet[]> Samples =>
        new GossipTarget("swim").Samples.Select(static input => input[^1]).SelectMany(static packet => new Packet[][] { [packet with { From = 0 }], [packet with { From = 1 }] });

    protected override (IAsyncDisposable Server, Task Failed) Start() => Serve("gossip", 3, [], ("period", "100"), ("timeout", "50"), ("sync", "200"));

    protected override void Send(Packet[] input)
    {
        if (IsStream(input)) Call(input, Addresses[0]);
        else Post(input, Addresses[0], Question);
    }

    private static byte[] Encode(GossipMessage message)
    {
        var output = new ArrayBufferWriter<byte>();
        new GossipCodec().Encode(message, output);
        return output.WrittenSpan.ToArray();
    }
}
