using Faultline.Internet.Dns;
using Faultline.Internet.Dns.Wire;
using Faultline.Internet.Dns.Zones;
using Faultline.Model.Clocks;
using Faultline.Model.Nodes;
using Faultline.Model.Randomness;
using Faultline.Model.Storage;
using Faultline.Model.Systems;

namespace Faultline.Internet.Tests.Dns;

/// <summary>Primary and secondary servers.</summary>
public sealed class AuthorityTests
{
    private static readonly NodeId Primary = NodeId.Node(3);
    private static readonly NodeId Secondary = NodeId.Node(4);
    private static readonly NodeId User = NodeId.Client(1);

    [Fact]
    public void A_secondary_copies_the_zones_and_then_their_changes()
    {
        var world = Create(("change-every", "1000"), ("zones", "1"));
        world.Pass(TimeSpan.FromSeconds(20));

        var transfers = world.Sent.Where(static sent => sent.To == Primary).Select(static sent => ((DnsMessage)sent.Message).Question!.Type).ToArray();
        Assert.Single(transfers, DnsType.Axfr);
        Assert.InRange(transfers.Count(static type => type == DnsType.Ixfr), 15, 21);
        Assert.Equal(Ask(world, Primary, DnsType.Soa).Answers, Ask(world, Secondary, DnsType.Soa).Answers);
        Assert.Equal(Ask(world, Primary, DnsType.Axfr).Answers, Ask(world, Secondary, DnsType.Axfr).Answers);
    }

    [Theory]
    [InlineData("on", 1)]
    [InlineData("off", 10)]
    public void Without_notices_a_secondary_looks_at_its_own_times(string notify, int seconds)
    {
        var world = Create(("change-every", "30000"), ("zones", "1"), ("notify", notify));
        world.Pass(TimeSpan.FromSeconds(29.5));

        world.Pass(TimeSpan.FromSeconds(seconds + 0.5));

        Assert.Equal(Ask(world, Primary, DnsType.Soa).Answers, Ask(world, Secondary, DnsType.Soa).Answers);
    }

    [Fact]
    public void A_notice_is_repeated_until_it_is_confirmed()
    {
        var world = Create(("change-every", "100000"), ("zones", "1"), ("refresh", "3600"));
        world.IsLost = static (from, to, _) => from == Primary && to == Secondary;
        world.Pass(TimeSpan.FromSeconds(102));
        world.IsLost = static (_, _, _) => false;
        Assert.NotEqual(Ask(world, Primary, DnsType.Soa).Answers, Ask(world, Secondary, DnsType.Soa).Answers);

        world.Pass(TimeSpan.FromSeconds(15));

        Assert.Equal(Ask(world, Primary, DnsType.Soa).Answers, Ask(world, Secondary, DnsType.Soa).Answers);
    }

    /// <summary>
    /// On a slow disk, a version that is being written could otherwise be read back, served, and then be lost with the power.
    /// </summary>
    [Fact]
    public void A_secondary_looks_for_a_newer_version_only_after_it_has_read_its_own()
    {
        var node = new DnsSystem().CreateNode(ClusterWith(("zones", "1")), Secondary);
        var context = new NodeContext(Secondary, new Prng(1)) { Clock = new LocalClock(0, 0) };
        node.OnStart(context);
        var file = Assert.Single(context.Effects.ToArray(), static effect => effect.Kind == EffectKind.Read).File;
        context.Clear();

        node.OnMessage(context, Primary, new DnsMessage { Opcode = DnsOpcode.Notify, Port = 4000, Question = new DnsQuestion(Origin, DnsType.Soa) });

        Assert.Equal([EffectKind.Send], context.Effects.ToArray().Select(static effect => effect.Kind));
        context.Clear();
        node.OnStorage(context, new StorageCompletion(StorageRequest.Read, file, 0, StorageStatus.Missing, default));
        Assert.Equal([EffectKind.SetTimer], context.Effects.ToArray().Select(static effect => effect.Kind));
    }

    [Fact]
    public void A_zone_without_its_primary_expires()
    {
        var world = Create(("change-every", "0"), ("zones", "1"), ("refresh", "3600"));
        world.IsLost = static (from, to, _) => from == Secondary && to == Primary;
        world.Pass(TimeSpan.FromDays(6.9));
        Assert.Equal(DnsCode.NoError, Ask(world, Secondary, DnsType.Soa).Code);

        world.Pass(TimeSpan.FromDays(0.2));

        Assert.Equal(DnsCode.ServFail, Ask(world, Secondary, DnsType.Soa).Code);
    }

    [Fact]
    public void Who_is_too_far_behind_gets_all_records()
    {
        var world = Create(("change-every", "100"), ("zones", "1"), ("names", "20"));
        world.Pass(TimeSpan.FromSeconds(30));

        var known = new DnsRecord(Origin, DnsType.Soa, 0, new SoaData(Origin, Origin, GeneratedZones.FirstSerial, 1, 1, 1, 1));
        var all = Ask(world, Primary, DnsType.Ixfr, known).Answers;
        var newest = Ask(world, Primary, DnsType.Ixfr, all[0]).Answers;

        Assert.True(all[1].Type != DnsType.Soa && all[0] == all[^1]);
        Assert.Single(newest);
    }

    /// <summary>RFC 8482, section 4: ANY gets one record, and only where there is something.</summary>
    [Theory]
    [InlineData("www.example.test.", DnsCode.NoError, DnsType.Hinfo)]
    [InlineData("none.example.test.", DnsCode.NxDomain, DnsType.None)]
    [InlineData("www.example.org.", DnsCode.Refused, DnsType.None)]
    [InlineData("w6.example.test.", DnsCode.NoError, DnsType.Cname)]
    public void A_question_for_everything_is_answered_as_any_other(string name, object code, object type)
    {
        var world = Create(("zones", "1"));

        var answer = Ask(world, Primary, DnsType.Any, DnsName.Parse(name));

        Assert.Equal((code, type), (answer.Code, answer.Answers is [var record] ? record.Type : DnsType.None));
    }

    [Fact]
    public void A_question_for_everything_below_another_zone_leads_there()
    {
        var answer = Ask(Create(("zones", "1")), NodeId.Node(1), DnsType.Any, DnsName.Parse("www.example.test."));

        Assert.Equal((0, DnsType.Ns), (answer.Answers.Length, answer.Authorities[0].Type));
    }

    /// <summary>A zone may have a refresh time of 0, which the simulator's option can set as well.</summary>
    [Fact]
    public void A_secondary_pauses_between_its_questions()
    {
        var world = Create(("change-every", "0"), ("zones", "1"), ("refresh", "0"));
        world.Pass(TimeSpan.FromSeconds(5));
        var before = world.Sent.Count(static sent => sent.From == Secondary && sent.To == Primary);

        world.Pass(TimeSpan.FromSeconds(10));

        Assert.InRange(world.Sent.Count(static sent => sent.From == Secondary && sent.To == Primary) - before, 1, 11);
        Assert.Equal(DnsCode.NoError, Ask(world, Secondary, DnsType.Soa).Code);
    }

    [Fact]
    public void A_secondary_rejects_changes_that_lead_to_another_version_than_announced()
    {
        var world = Create(("change-every", "1000"), ("zones", "1"));
        world.Rewrite = static message =>
            message is DnsMessage { Question.Type: DnsType.Ixfr, Answers: [var newest, { Data: SoaData soa } known, _, ..] } changes
                ? changes with { Answers = [newest, known, known with { Data = soa with { Serial = soa.Serial - 1 } }, newest] }
                : message;

        world.Pass(TimeSpan.FromSeconds(5.5));

        Assert.Equal(Ask(world, Primary, DnsType.Soa).Answers, Ask(world, Secondary, DnsType.Soa).Answers);
    }

    /// <summary>Three changes: as stored today, as stored by earlier releases, with a flipped bit, and overwritten.</summary>
    [Theory]
    [InlineData("03000000FCFFFFFF", false)]
    [InlineData("0300000000000000", false)]
    [InlineData("03010000FCFFFFFF", true)]
    [InlineData("9B1E40C27D5A33E1", true)]
    public void A_primary_recovers_only_from_an_intact_count_of_changes(string stored, bool isDamaged)
    {
        var world = Create(("change-every", "30000"), ("zones", "1"));
        world.Overwrite(Primary, "changes", Convert.FromHexString(stored));

        world.Kill(Primary);
        world.Pass(TimeSpan.FromSeconds(1));

        var said = world.Events.Last(static said => said.Node == Primary).Event;
        Assert.Equal(isDamaged ? (NodeEventKind.Damaged, 0) : (NodeEventKind.Stored, 4), (said.Kind, said.Index));
    }

    private static DnsName Origin { get; } = DnsName.Parse("example.test.");

    private static StillWorld Create(params (string Name, string Value)[] options) => new(new DnsSystem(), ClusterWith(options));

    private static Cluster ClusterWith(params (string Name, string Value)[] options) => Cluster.Create(5, 1, new SystemOptions(
        new DnsSystem().Options, options.ToDictionary(static option => option.Name, static option => option.Value)));

    private static DnsMessage Ask(StillWorld world, NodeId server, DnsType type, params DnsRecord[] known) => Ask(world, server, type, Origin, known);

    private static DnsMessage Ask(StillWorld world, NodeId server, DnsType type, DnsName name, params DnsRecord[] known)
    {
        world.Deliver(User, server, new DnsMessage { Id = 1, Port = 4000, IsStream = true, Question = new DnsQuestion(name, type), Authorities = known });
        return (DnsMessage)world.Sent.Last(sent => sent.To == User && sent.From == server).Message;
    }
}
