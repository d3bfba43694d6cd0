using Faultline.Internet.Dns.Wire;
using Faultline.Internet.Dns.Zones;

namespace Faultline.Internet.Dns;

/// <summary>The roles and addresses of the nodes, and the zones from the root to the users' names.</summary>
internal sealed class DnsWorld
{
    /// <summary>Nodes have addresses of the loopback network, so that the same answers are right on a real machine.</summary>
    private static readonly byte[] Network = [127, 0, 1];

    /// <summary>The time in seconds for which secondaries continue without the primary: a week.</summary>
    private const int Expire = 604_800;

    private static readonly DnsName Top = DnsName.Parse("test.");

    private readonly IReadOnlyList<Zone>? _zones;

    /// <summary>The world of a cluster.</summary>
    /// <param name="cluster">Its nodes: the root, the server of <c>test.</c>, the primary, the secondaries, and resolvers.</param>
    /// <param name="zones">The users' zones; null for generated ones.</param>
    /// <exception cref="ArgumentException">There are too few nodes; the message is for the user.</exception>
    public DnsWorld(Cluster cluster, IReadOnlyList<Zone>? zones = null)
    {
        Settings = new DnsSettings(cluster.Options);
        var nodes = cluster.Nodes;
        var resolvers = nodes.Count - 3 - Settings.Secondaries;
        if (Settings.Attack == DnsSettings.Kaminsky)
        {
            resolvers--;
            Attacker = nodes[^1];
        }

        if (resolvers < 1)
        {
            throw new ArgumentException(
                $"{nodes.Count} nodes are too few for a root, a top-level server, a primary, {Settings.Secondaries} secondaries"
                + $"{(Attacker.IsNone ? "" : ", an attacker")} and a resolver: add nodes, or lower the option secondaries");
        }

        (Root, TopLevel, Primary) = (nodes[0], nodes[1], nodes[2]);
        Secondaries = [.. nodes.Skip(3).Take(Settings.Secondaries)];
        Authorities = [Primary, .. Secondaries];
        Replicas = [Primary, .. Secondaries[..^Settings.Lame]];
        Resolvers = [.. nodes.Skip(3 + Settings.Secondaries).Take(resolvers)];
        _zones = zones;
        Generated = zones is null ? new GeneratedZones(this) : null;
        Origins = Generated?.Origins ?? [.. zones!.Select(static zone => zone.Origin)];
    }

    public DnsSettings Settings { get; }

    public NodeId Root { get; }

    /// <summary>The server of the top-level domain.</summary>
    public NodeId TopLevel { get; }

    public NodeId Primary { get; }

    public NodeId[] Secondaries { get; }

    /// <summary>The primary and the secondaries, which are all authoritative for the users' zones.</summary>
    public NodeId[] Authorities { get; }

    /// <summary>The authoritative servers that have the users' zones; lame ones are left out.</summary>
    public NodeId[] Replicas { get; }

    public NodeId[] Resolvers { get; }

    /// <summary>The node that forges answers; none by default.</summary>
    public NodeId Attacker { get; }

    /// <summary>The zones of simulated users; null if there are zones from files, which do not change while they are served.</summary>
    public GeneratedZones? Generated { get; }

    /// <summary>The names of the users' zones.</summary>
    public IReadOnlyList<DnsName> Origins { get; }

    public static byte[] AddressOf(NodeId node) => [.. Network, (byte)node.Number];

    /// <summary>The node with an address; none if it is not an address of this network.</summary>
    public static NodeId NodeAt(ReadOnlySpan<byte> address) =>
        address is [_, _, _, > 0 and var number] && address[..Network.Length].SequenceEqual(Network) ? NodeId.Node(number) : default;

    /// <summary>The nodes with the addresses in some records.</summary>
    public static NodeId[] NodesAt(IEnumerable<DnsRecord> records) =>
    [
        .. records.Where(static record => record.Type == DnsType.A).Select(static record => NodeAt(((RawData)record.Data).Bytes))
            .Where(static node => !node.IsNone),
    ];

    /// <summary>The name of a server.</summary>
    public static DnsName NameOf(NodeId node) => Top.Child("dns").Child(node.ToString());

    /// <summary>The NS records that make nodes responsible for a zone.</summary>
    public static IEnumerable<DnsRecord> ServersOf(DnsName zone, IEnumerable<NodeId> nodes, int ttl) =>
        nodes.Select(node => new DnsRecord(zone, DnsType.Ns, ttl, new HostData(NameOf(node))));

    /// <summary>The start of a generated zone.</summary>
    public DnsRecord StartOf(DnsName zone, NodeId server, uint serial) => new(zone, DnsType.Soa, Settings.Ttl, new SoaData(
        NameOf(server), DnsName.Parse("hostmaster.test."), serial, Settings.Refresh, Retry: Math.Max(1, Settings.Refresh / 3), Expire,
        Minimum: Math.Min(Settings.Ttl, 60)));

    /// <summary>One of the users' zones in its first version.</summary>
    public Zone CreateZone(int zone) => Generated?.Create(zone) ?? _zones![zone];

    /// <summary>The root: it leads to <c>test.</c>, and to the users' zones that are not below that.</summary>
    public Zone CreateRoot()
    {
        var ttl = Settings.ServerTtl;
        return new Zone(DnsName.Root,
        [
            StartOf(DnsName.Root, Root, 1),
            .. ServersOf(DnsName.Root, [Root], ttl), .. ServersOf(Top, [TopLevel], ttl),
            .. Origins.Where(static zone => !zone.IsWithin(Top)).SelectMany(zone => ServersOf(zone, Authorities, ttl)),
            .. Addresses([Root, TopLevel, .. Authorities]),
        ]);
    }

    /// <summary>The top-level domain: it leads to the users' zones.</summary>
    public Zone CreateTopLevel() => new(Top,
    [
        StartOf(Top, TopLevel, 1),
        .. ServersOf(Top, [TopLevel], Settings.ServerTtl),
        .. Origins.Where(static zone => zone.IsWithin(Top)).SelectMany(zone => ServersOf(zone, Authorities, Settings.ServerTtl)),
        .. Addresses([Root, TopLevel, .. Authorities]),
    ]);

    private IEnumerable<DnsRecord> Addresses(IEnumerable<NodeId> nodes) =>
        nodes.Select(node => new DnsRecord(NameOf(node), DnsType.A, Settings.ServerTtl, new RawData(AddressOf(node))));
}
