using System.Globalization;
using Faultline.Internet.Dns.Wire;

namespace Faultline.Internet.Dns.Authorities;

/// <summary>
/// Makes a resolver look up ever new names, and forges answers to them before the right one comes (Kaminsky, 2008). It sees none of the
/// resolver's questions, so it must guess their number, and their port if that is random.
/// </summary>
internal sealed class AttackerNode(DnsWorld world) : Node
{
    /// <summary>Forged answers to each question.</summary>
    public const int Forged = 100;

    private static readonly TimerKind Race = new("next race");
    private static readonly TimeSpan RaceEvery = TimeSpan.FromMilliseconds(20);

    private int _races;

    /// <summary>The address to which it wants to lure users.</summary>
    public static byte[] Trap => [203, 0, 113, 66];

    public override void OnStart(NodeContext context) => context.SetTimer(Race, TimeSpan.FromSeconds(1));

    public override void OnTimer(NodeContext context, TimerKey timer)
    {
        context.SetTimer(Race, RaceEvery);
        var (resolver, generated) = (world.Resolvers[0], world.Generated!);
        var victim = generated.NameOf(0);
        var label = string.Create(CultureInfo.InvariantCulture, $"{context.Random.Below(1_000_000)}-{++_races}");
        var question = new DnsQuestion(generated.Origins[0].Child(label), DnsType.A);
        context.Send(resolver, new DnsMessage
        {
            Id = _races & 0xFFFF,
            Port = SourcePort.Fixed,
            Flags = DnsFlags.RecursionDesired,
            Question = question,
        });
        var claimed = context.Random.Pick(world.Authorities);
        for (var i = 0; i < Forged; i++)
        {
            context.Send(resolver, new DnsMessage
            {
                Id = context.Random.Below(1 << 16),
                Port = world.Settings.HasRandomPorts ? SourcePort.Draw(context.Random) : SourcePort.Fixed,
                Claimed = claimed,
                Flags = DnsFlags.IsResponse | DnsFlags.Authoritative,
                Question = question,
                Answers =
                [
                    new DnsRecord(question.Name, DnsType.Cname, 86_400, new HostData(victim)),
                    new DnsRecord(victim, DnsType.A, 86_400, new RawData(Trap)),
                ],
            });
        }
    }
}
