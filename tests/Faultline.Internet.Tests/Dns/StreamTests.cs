using System.Net;
using System.Net.Sockets;
using Faultline.Internet.Dns.Wire;
using Faultline.Serving.Dns;

namespace Faultline.Internet.Tests.Dns;

public sealed class StreamTests
{
    /// <summary>Its messages are written one by one, so a waiting transfer takes no memory besides the records of the zone.</summary>
    [Fact(Timeout = 60_000)]
    public async Task A_transfer_may_need_more_messages_than_can_wait()
    {
        const int records = 2_000, large = 30_000;
        var cancellation = TestContext.Current.CancellationToken;
        var name = DnsName.Parse("example.org.");
        var start = new DnsRecord(name, DnsType.Soa, 1, new SoaData(name, name, 1, 2, 3, 4, 5));
        var data = new RawData(new byte[large]);
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var client = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await client.ConnectAsync(listener.LocalEndpoint, cancellation);
        await using var reader = new DnsStream(client);
        await using var writer = new DnsStream(await listener.AcceptSocketAsync(cancellation));

        writer.Send(new DnsMessage
        {
            Flags = DnsFlags.IsResponse,
            Question = new DnsQuestion(name, DnsType.Axfr),
            Answers = [start, .. Enumerable.Range(0, records).Select(_ => new DnsRecord(name, (DnsType)65_280, 1, data)), start],
        });

        Assert.Equal(records + 2, (await reader.ReadTransferAsync(cancellation))?.Answers.Length);
    }
}
