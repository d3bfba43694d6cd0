using System.Text;
using Faultline.Fuzzer.Engine;
using Faultline.Internet.Dns;
using Faultline.Internet.Dns.Wire;
using Faultline.Internet.Dns.Zones;
using Faultline.Internet.Tests;
using Faultline.Model.Nodes;
using Faultline.Model.Systems;

namespace Faultline.Fuzzer.Nodes;

/// <summary>Zone files: each is refused with a reason, or is served and transferred in messages that can be read.</summary>
internal sealed class ZoneTarget : Target
{
    private const int MaxQuestions = 6;

    private const string Start = """
        $ORIGIN example.org.
        $TTL 1h
        @ IN SOA ns admin ( 1 2h 30m 1w 60 ) ; a comment
          NS ns

        """;

    private static readonly string[] Records =
    [
        "ns 60 A 192.0.2.1\n AAAA 2001:db8::1", "*.w MX 10 ns\nw CNAME x.w", "a CNAME b\nb CNAME a", "sub NS ns.sub\nns.sub A 192.0.2.2",
        "t TXT \"caf\\195\\169\" v=1\\;k", "_s._tcp SRV 1 2 80 ns", "@ CAA 0 issue \"ca.example\"", "d DNAME example.net.", "p PTR @",
        "l LOC 52 22 23.5 N 4 53 32 E -2m 1m 10000m 10m", "n NAPTR 100 10 \"u\" \"sip\" \"!a!b!\" .", "u URI 1 2 \"https://a/\"",
        "h HTTPS 1 . mandatory=alpn alpn=h2,h3 no-default-alpn port=443 ipv4hint=192.0.2.1 ipv6hint=::1 ech=AAEC key9=\"x\"",
        "f SSHFP 1 1 0123456789012345678901234567890123456789", "k DNSKEY 257 3 13 AAECAw==", "g TYPE999 \\# 2 abcd\ng TYPE15 \\# 3 000100",
        "$GENERATE 1-3 h$ A 192.0.2.$", "$INCLUDE other",
    ];

    public override int MaxPackets => 1;

    public override IEnumerable<Packet[]> Samples => Records.Select(static record => new[] { Packet.Text(Start + record + "\n") });

    public override void Run(Packet[] input)
    {
        Zone zone;
        try
        {
            var encoding = Packet.Choose([Encoding.UTF8, Encoding.Latin1], input[0].From);
            zone = ZoneFile.Parse(encoding.GetString(input[0].Bytes), encoding: encoding);
        }
        catch (FormatException)
        {
            return;
        }

        var system = new DnsSystem([zone]);
        var cluster = Cluster.Create(system.LeastNodes + 1, 0, system.RealOptions());
        var world = new StillWorld(system, cluster);
        foreach (var record in zone.Records.TakeLast(MaxQuestions))
        {
            var query = new DnsMessage { Flags = DnsFlags.RecursionDesired, Question = new DnsQuestion(record.Name, Packet.Choose([record.Type, DnsType.A, DnsType.Any], input[0].To)) };
            world.Deliver(NodeId.Client(1), cluster.Nodes[^1], query);
            world.Pass(TimeSpan.FromSeconds(1));
        }

        foreach (var (_, _, message) in world.Sent) Require(DnsWire.TryRead(DnsTarget.Write((DnsMessage)message), out _), "a server has sent what cannot be read");
    }
}
