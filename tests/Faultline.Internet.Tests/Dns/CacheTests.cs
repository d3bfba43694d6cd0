using Faultline.Internet.Dns.Resolving;
using Faultline.Internet.Dns.Wire;
using Faultline.Internet.Shared;
using Faultline.Model.Randomness;

namespace Faultline.Internet.Tests.Dns;

public sealed class CacheTests
{
    private const long Second = TimeSpan.TicksPerSecond;

    private static readonly DnsName Name = DnsName.Parse("www.example.test.");

    /// <summary>10,000 names, 10 queries/s, Zipf's law: the hit rate of each name is rT / (1 + rT).</summary>
    [Theory]
    [InlineData(60, .480, 1)]
    [InlineData(300, .641, 2)]
    [InlineData(3600, .866, 12)]
    public void Longer_times_to_live_save_questions(int ttl, double expected, int hours) => Assert.InRange(HitShare(ttl, hours), expected - .01, expected + .01);

    [Fact, Slow]
    public void A_day_to_live_saves_nearly_all_questions() => Assert.InRange(HitShare(86_400, 72), .984, .994);

    /// <summary>
    /// The part of an outage of 130 minutes that a popular name survives in a cache, if it was cached at a random time before.
    /// </summary>
    [Theory]
    [InlineData(300, .019)]
    [InlineData(3600, .23)]
    [InlineData(86_400, .955)]
    public void Caches_bridge_outages(int ttl, double expected)
    {
        const int outage = 130 * 60, phases = 500, moments = 500;
        var (answered, stale) = (0, 0);
        for (var phase = 0; phase < phases; phase++)
        {
            var cache = new DnsCache(10);
            cache.Add([Address(Name, ttl)], 0);
            var begin = (long)ttl * phase / phases;
            for (var moment = 0; moment < moments; moment++)
            {
                var now = (begin + ((long)outage * moment / moments)) * Second;
                if (cache.Find(Name, DnsType.A, new Freshness(now)).Missing is null) answered++;
                if (cache.FindStale(Name, DnsType.A, now, TimeSpan.FromDays(1)).Code == DnsCode.NoError) stale++;
            }
        }

        Assert.InRange(answered / (double)(phases * moments), expected - .004, expected + .004);
        Assert.Equal(phases * moments, stale);
    }

    [Fact]
    public void What_does_not_exist_is_remembered_as_long_as_its_zone_says()
    {
        var cache = new DnsCache(100);
        var (missing, empty) = (Name.Child("a"), Name.Child("b"));
        var start = new DnsRecord(Name, DnsType.Soa, 100, new SoaData(Name, Name, 1, 1, 1, 1, Minimum: 40));
        cache.AddNothing(missing, DnsType.A, DnsCode.NxDomain, start, 0);
        cache.AddNothing(empty, DnsType.A, DnsCode.NoError, start, 0);
        cache.AddNothing(Name.Child("c"), DnsType.A, DnsCode.NxDomain, null, 0);
        cache.AddNothing(Name.Child("d"), DnsType.A, DnsCode.NxDomain, start with { Ttl = int.MaxValue, Data = (SoaData)start.Data with { Minimum = int.MaxValue } }, 0);

        // A name that does not exist has no type at all, and one without a type may have another. The TTL counts down.
        var later = new Freshness(30 * Second);
        Assert.Equal(DnsCode.NxDomain, cache.Find(missing, DnsType.Mx, later).Code);
        Assert.Equal(10, cache.Find(missing, DnsType.A, later).Authorities[0].Ttl);
        Assert.Null(cache.Find(empty, DnsType.A, later).Missing);
        Assert.Equal(empty, cache.Find(empty, DnsType.Mx, later).Missing);
        Assert.NotNull(cache.Find(missing, DnsType.A, new Freshness(40 * Second)).Missing);
        Assert.NotNull(cache.Find(Name.Child("c"), DnsType.A, new Freshness(1)).Missing);
        Assert.Null(cache.Find(Name.Child("d"), DnsType.A, new Freshness((3 * 3600 * Second) - 1)).Missing);
        Assert.NotNull(cache.Find(Name.Child("d"), DnsType.A, new Freshness(3 * 3600 * Second)).Missing);
    }

    [Theory]
    [InlineData(11, true)]
    [InlineData(12, false)]
    public void Aliases_are_followed_eleven_times(int aliases, bool isFound)
    {
        var cache = new DnsCache(100);
        for (var i = 0; i < aliases; i++) cache.Add([new DnsRecord(Link(i), DnsType.Cname, 60, new HostData(Link(i + 1)))], 0);
        cache.Add([Address(Link(aliases), 60)], 0);

        var answer = cache.Find(Link(0), DnsType.A, new Freshness(1));

        Assert.Equal(isFound ? (DnsCode.NoError, 12) : (DnsCode.ServFail, 0), (answer.Code, answer.Answers.Length));

        static DnsName Link(int number) => Name.Child($"l{number}");
    }

    [Fact]
    public void It_stays_within_its_capacity()
    {
        var cache = new BoundedCache<int, int>(100);
        cache.Set(-1, 1);
        for (var i = 0; i < 10_000; i++)
        {
            cache.Set(i, i);
            Assert.True(cache.TryGet(-1, out _), "what is used stays");
        }

        Assert.InRange(cache.Count, 50, 100);
        Assert.False(cache.TryGet(0, out _));
    }

    [Fact]
    public void Pauses_double_up_to_the_longest()
    {
        var backoff = new Backoff(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(5));

        Assert.Equal([0, 1, 2, 4, 5, 5], ((int[])[0, 1, 2, 3, 4, 1000]).Select(failures => backoff.After(failures).TotalSeconds));
    }

    [Fact]
    public void Servers_are_chosen_among_those_that_are_nearly_as_fast_as_the_fastest()
    {
        var (table, random) = (new ServerTable(avoids: true), new Prng(1));
        var nodes = Enumerable.Range(1, 3).Select(Model.Nodes.NodeId.Node).ToArray();
        for (var i = 0; i < 50; i++)
        {
            table.Answered(nodes[0], TimeSpan.FromMilliseconds(10));
            table.Answered(nodes[1], TimeSpan.FromMilliseconds(300));
            table.Answered(nodes[2], TimeSpan.FromMilliseconds(700));
        }

        var chosen = Enumerable.Range(0, 200).Select(_ => table.Choose(nodes, Name, default, 0, random)).ToHashSet();
        Assert.Equal([nodes[0], nodes[1]], chosen.Order());

        // A silent server is avoided, and so is one that does not know the zone.
        for (var i = 0; i < 3; i++) table.TimedOut(nodes[0], 0);
        table.MarkLame(nodes[1], Name, 0);
        Assert.All(Enumerable.Range(0, 50), _ => Assert.Equal(nodes[2], table.Choose(nodes, Name, default, 1, random)));
    }

    private static DnsRecord Address(DnsName name, int ttl) => new(name, DnsType.A, ttl, new RawData([10, 0, 0, 1]));

    private static double HitShare(int ttl, int hours)
    {
        const int names = 10_000, perSecond = 10;
        var (cache, choice, random) = (new DnsCache(1_000_000), new ZipfChoice(names), new Prng(1));
        var hosts = Enumerable.Range(0, names).Select(static number => Name.Child($"w{number}")).ToArray();
        var (now, hits, asked, end) = (0L, 0, 0, hours * 3600 * Second);
        while (now < end)
        {
            now += (long)(-PortableMath.Ln(PortableMath.Share(random)) * Second / perSecond);
            var host = hosts[choice.Next(random)];
            var isHit = cache.Find(host, DnsType.A, new Freshness(now)).Missing is null;
            if (!isHit) cache.Add([Address(host, ttl)], now);
            if (now < end / 3) continue;
            asked++;
            if (isHit) hits++;
        }

        return hits / (double)asked;
    }
}
