namespace Faultline.Internet.Dns;

/// <summary>The validated options of <see cref="DnsSystem"/>.</summary>
internal sealed class DnsSettings(SystemOptions options)
{
    public const string Kaminsky = "kaminsky";
    public const string ForeignRecords = "foreign-records";

    public const string NoBailiwick = "no-bailiwick";
    public const string NoExpiry = "no-expiry";
    public const string EarlySerial = "early-serial";
    public const string NoLimits = "no-limits";

    private const int MaxNames = 100_000;

    public static IReadOnlyList<SystemOption> Options { get; } =
    [
        new("names", "1000", "number of host names; the second is looked up half as often as the first, the third a third as often"),
        new("zones", "10", "number of zones that share the names"),
        new("secondaries", "1", "number of secondary servers of these zones"),
        new("lame", "0", "number of these that refuse to answer for the zones"),
        new("ttl", "60", "time to live of host names in seconds"),
        new("server-ttl", "3600", "time to live of the records that lead to a zone's servers, in seconds"),
        new("change-every", "1000", "time between two changes of an address in milliseconds; 0 for none"),
        new("refresh", "10", "how often secondaries look for a newer version of a zone, in seconds"),
        new("notify", "on", "whether the primary tells secondaries of each change", "on", "off"),
        new("stale", "0", "how long after its time to live an answer may be given if no server answers, in seconds"),
        new("prefetch", "on", "whether resolvers renew names that users still ask for just before they expire", "on", "off"),
        new("join", "on", "whether identical concurrent queries share one lookup", "on", "off"),
        new("back-off", "on", "whether resolvers avoid servers that do not answer", "on", "off"),
        new("ports", "random", "source ports of the resolvers' queries", "random", "fixed"),
        new("case", "random", "letter case of queries; responses must match it (0x20 encoding)", "random", "plain"),
        new("health", "none", "what secondaries do without a connection to the primary's data centre: nothing, withdraw from the network, "
            + "or withdraw only if another one is healthy", "none", "withdraw", "keep-last"),
        new("stub-timeout", "5000", "time after which a user's machine asks the next resolver, in milliseconds"),
        new("attack", "none", "who attacks: a node that forges answers, or the owner of a zone who adds records of another one",
            "none", Kaminsky, ForeignRecords),
        new("mistake", "none", "plant a bug, to see the checks find it", "none", NoBailiwick, NoExpiry, EarlySerial, NoLimits),
    ];

    /// <summary>At least one for each zone.</summary>
    public int Names { get; } = options.Number("names", options.Number("zones"), MaxNames);

    public int Zones { get; } = options.Number("zones", 1, MaxNames);

    public int Secondaries { get; } = options.Number("secondaries");

    /// <summary>The number of secondaries that lack the zones that they should serve.</summary>
    public int Lame { get; } = options.Number("lame", 0, options.Number("secondaries"));

    public int Ttl { get; } = options.Number("ttl");

    public int ServerTtl { get; } = options.Number("server-ttl");

    public TimeSpan ChangeEvery { get; } = options.Milliseconds("change-every");

    public int Refresh { get; } = options.Number("refresh");

    public bool Notifies { get; } = options.IsOn("notify");

    public TimeSpan StaleLimit { get; } = TimeSpan.FromSeconds(options.Number("stale"));

    public bool Prefetches { get; } = options.IsOn("prefetch");

    public bool JoinsLookups { get; } = options.IsOn("join");

    public bool AvoidsBadServers { get; } = options.IsOn("back-off");

    public bool HasRandomPorts { get; } = options["ports"] == "random";

    public bool HasRandomCase { get; } = options["case"] == "random";

    public string Health { get; } = options["health"];

    public TimeSpan StubTimeout { get; } = options.Milliseconds("stub-timeout", 1);

    public string Attack { get; } = options["attack"];

    public string Mistake { get; } = options["mistake"];
}
