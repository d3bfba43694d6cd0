using Faultline.Checking.Verdicts;
using Faultline.Internet.Dns.Authorities;
using Faultline.Internet.Dns.Checks;
using Faultline.Internet.Dns.Resolving;
using Faultline.Internet.Dns.Users;
using Faultline.Internet.Dns.Wire;
using Faultline.Internet.Dns.Zones;
using Faultline.Systems;

namespace Faultline.Internet.Dns;

/// <summary>The Domain Name System: from the root to the servers of each zone, and the resolvers that users ask.</summary>
public sealed class DnsSystem : SystemDefinition, IHasStatistics
{
    private readonly IReadOnlyList<Zone>? _zones;

    /// <summary>Creates the system with generated zones.</summary>
    public DnsSystem()
    {
    }

    /// <summary>The system with the zones of a user.</summary>
    internal DnsSystem(IReadOnlyList<Zone> zones) => _zones = zones;

    public override string Name => "dns";

    public override string Summary => "the Domain Name System: root, top-level domain, primary and secondary servers, caching resolvers";

    public override string Source => "RFC 1034, 1035, 1995, 1996, 2308, 8767";

    public override int DefaultNodes => 6;

    public override int LeastNodes => 4;

    public override decimal DefaultRate => 50;

    public override IReadOnlyDictionary<string, string> RealDefaults { get; } =
        new Dictionary<string, string> { ["change-every"] = "0", ["refresh"] = "3600", ["ttl"] = "300" };

    public override IReadOnlyList<SystemOption> Options => DnsSettings.Options;

    public override MessageCodec Codec { get; } = new DnsCodec();

    public override IReadOnlyList<Promise> Promises(Cluster cluster)
    {
        var world = new DnsWorld(cluster);
        return
        [
            new CheckedPromise(
                "authentic-answers", "every answer is one that the owner of the name has given", () => new AuthenticAnswers(world)),
            new CheckedPromise(
                "fresh-answers", "no answer is older than its time to live, plus the limit for expired ones",
                () => new FreshAnswers(world)),
            new CheckedPromise("ascending-serials", "no server goes back to an older version of a zone", () => new AscendingSerials()),
            new CheckedPromise("bailiwick", "no server is believed about names that are not its own", () => new Bailiwick()),
            new CheckedPromise(
                "bounded-lookups", $"a lookup takes at most {QueryBudget.Max} queries, and the same question has one lookup at a time",
                () => new BoundedWork()),
            Promise.Convergence(TimeSpan.FromSeconds(20)),
            Promise.Progress(TimeSpan.FromSeconds(20)),
        ];
    }

    public override IReadOnlyList<InitialFile> Format(Cluster cluster, NodeId self) =>
        !self.IsClient && self == new DnsWorld(cluster, _zones).Primary ? [PrimaryNode.Format] : [];

    public override Node CreateNode(Cluster cluster, NodeId self)
    {
        var world = new DnsWorld(cluster, _zones);
        if (self == world.Root) return new AuthorityNode(world, world.CreateRoot());
        if (self == world.TopLevel) return new AuthorityNode(world, world.CreateTopLevel());
        if (self == world.Primary) return new PrimaryNode(world);
        if (self == world.Attacker) return new AttackerNode(world);
        if (world.Authorities.Contains(self) && !world.Replicas.Contains(self)) return new AuthorityNode(world);
        return world.Secondaries.Contains(self) ? new SecondaryNode(world, self) : new ResolverNode(world);
    }

    public override Node CreateClient(Cluster cluster, NodeId self) => new StubNode(new DnsWorld(cluster, _zones), self);

    /// <inheritdoc />
    SystemStatistics IHasStatistics.CreateStatistics(Cluster cluster) => new DnsStatistics(new DnsWorld(cluster));

    public override Workload CreateWorkload(Cluster cluster) => new NameWorkload(new DnsWorld(cluster, _zones));

    /// <inheritdoc />
    /// <remarks>Each query is for another name, so that caches do not help.</remarks>
    public override Message Flood(long number) => new DnsMessage
    {
        Id = (int)(number & 0xFFFF),
        Port = SourcePort.First + (int)(number % SourcePort.Count),
        Flags = DnsFlags.RecursionDesired,
        Question = new DnsQuestion(DnsName.Parse(FormattableString.Invariant($"flood{number}.example.test.")), DnsType.A),
    };
}
