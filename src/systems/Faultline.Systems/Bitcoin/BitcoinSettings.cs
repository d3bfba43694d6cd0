using Faultline.Systems.Bitcoin.Analysis;
using Faultline.Systems.Bitcoin.Attacks;
using Faultline.Systems.Bitcoin.Mining;
using Faultline.Systems.Bitcoin.Sync;
using Faultline.Systems.KeyValue;
using Faultline.Systems.Signatures;

namespace Faultline.Systems.Bitcoin;

/// <summary>Bugs that can be planted, one at a time, to see the checks find them.</summary>
internal enum Mistake
{
    None,

    /// <summary>A block counts as final as soon as it is connected.</summary>
    EarlyDecision,

    /// <summary>The node never switches to a chain with more work.</summary>
    NoReorganization,

    /// <summary>The node replaces at most one block of its chain (Bitcoin Cash nodes since 2018: ten).</summary>
    ShortReorganizations,

    /// <summary>The amount that a coinbase creates is not checked, and miners create too much.</summary>
    UncheckedSubsidy,
}

/// <summary>The settings of a network, and of its nodes.</summary>
internal sealed class BitcoinSettings(Cluster cluster)
{
    private const string Off = "off";
    private const string On = "on";
    private const string ByHeader = "header";
    private const string ByName = "name";
    private const string Drawn = "drawn";
    private const string Real = "real";
    private const int Unchanged = 1_000;

    /// <summary>The options of the system.</summary>
    public static IReadOnlyList<SystemOption> Options { get; } =
    [
        new("block-interval", "600", "mean time between blocks in seconds"),
        new("retarget", "2016", "blocks between difficulty adjustments; 0 = never"),
        new("easiest", "0", "lower limit of the difficulty: at most this many times easier than the first block; 0 = no limit"),
        new(
            "timewarp-rule", "none",
            "maximum time by which a difficulty period may start before the previous one ended: "
            + "as far as the median rule allows, 600 s (bip94) or 7200 s (bip54)",
            "none", "bip94", "bip54"),
        new("confirmations", "6", "number of confirmations after which a transaction counts as final"),
        new(
            "work", Drawn,
            "how blocks are found: after a random time that follows from each miner's hash rate, or by real hashing at a low difficulty",
            Drawn, Real),
        new("miners", "0", "number of mining nodes, starting with n1; 0 = all"),
        new("hash-rates", "equal", "distribution of the hash rate: equal, or like the largest mining pools",
            "equal", "pools"),
        new("first-share", "0", "n1's share of the hash rate in thousandths; 0 = the same as the others"),
        new("shock", "1000", "hash rate of every miner from shock-at on, in thousandths of the rate before; 1000 = no change"),
        new("shock-at", "0", "time of the change in seconds"),
        new("outbound", "8", "number of outbound full-relay connections per node"),
        new("miner-outbound", "0", "number of outbound full-relay connections of a mining node; 0 = the same as the others"),
        new("blocks-only", "2", "number of outbound block-relay-only connections per node"),
        new("inbound", "115", "maximum number of inbound connections per node"),
        new("seeds", "4", "number of seed addresses that a new node knows"),
        new("group-size", "1", "number of neighbouring nodes in one address group, such as nodes of one operator"),
        new("block-size", "1000000", "maximum block size in bytes"),
        new("filler", "0", "extra bytes per block on the network, standing for other people's transactions"),
        new("compact-blocks", On, "relay new blocks as compact blocks (BIP 152)", On, Off),
        new("announce", ByHeader, "how nodes announce new blocks: by header (BIP 130) or by hash",
            ByHeader, ByName),
        new("block-timeout", "0", "timeout of a block download in seconds; 0 = a fifth of the block interval"),
        SignatureSchemes.Option("signatures", "signature scheme of transactions"),
        new("maturity", "100", "number of confirmations before a coinbase can be spent"),
        new("halving", "210000", "blocks between halvings of the subsidy"),
        new(
            "attack", AttackPlan.None,
            "attack by n1: spend a coin twice at once (race), after a secret block (finney), "
            + "or with a secret branch once n2 has its confirmations (double-spend); "
            + "pay n2 at attack-at, and spend the same coin at the last node, beyond a partition (both-sides), "
            + "or only pay, for comparison (one-side); "
            + "withhold blocks until others catch up (selfish); "
            + "surround n2 with accomplices, and show it a chain of their own from attack-at on (eclipse); "
            + "use false block times, so that blocks become easier and easier (timewarp); "
            + "flood peers with valid headers of little work, to fill their memory (header-spam)",
            AttackPlan.None, AttackPlan.RaceName, AttackPlan.FinneyName, AttackPlan.DoubleSpendName, AttackPlan.SelfishName,
            AttackPlan.EclipseName, AttackPlan.TimewarpName, AttackPlan.HeaderSpamName, AttackPlan.BothSidesName,
            AttackPlan.OneSideName),
        new("attack-at", "0", "start of the attacks eclipse, both-sides and one-side, in seconds"),
        new("accomplices", "0", "number of further nodes that the attacker controls, the last ones, in one address group"),
        new("address-places", "32", "addresses per bucket of the address manager"),
        new("eclipse-defences", On, "defences against eclipse attacks by Heilman et al. (2015)", On, Off),
        new(
            "presync", On,
            "store a peer's headers only after they show enough work, as Bitcoin Core does since version 24; off: store all",
            On, Off),
        .. KvWorkload.Options.Where(static option => option.Name != KvWorkload.ValueSizeName),
        new("mistake", "none", "plant a bug, to see the checks find it", Choice.Names<Mistake>()),
    ];

    public Cluster Cluster { get; } = cluster;

    /// <summary>The maximum number of nodes. Higher addresses are invalid.</summary>
    public int Nodes { get; } = cluster.Nodes.Count;

    public TimeSpan BlockInterval { get; } = TimeSpan.FromSeconds(cluster.Options.Number("block-interval", 1, 86_400));

    public int RetargetInterval { get; } = cluster.Options.Number("retarget", 0, 1_000_000) is not 1 and var blocks
        ? blocks
        : throw new ArgumentException("option retarget cannot be 1: use 0, or 2 or more blocks");

    /// <summary>The maximum factor by which blocks can become easier than the first one; zero for no limit.</summary>
    public int Easiest { get; } = cluster.Options.Number("easiest", 0, 1_000_000);

    /// <summary>The maximum time in seconds by which a period may start before the end of the previous one; null for no limit.</summary>
    public int? TimewarpGraceSeconds { get; } = cluster.Options["timewarp-rule"] switch { "bip94" => 600, "bip54" => 7_200, _ => null };

    /// <summary>The number of confirmations after which a block counts as final; 1 for the last block itself.</summary>
    public int Confirmations { get; } = cluster.Options.Number("confirmations", 1, 1_000);

    /// <summary>Whether proof of work is computed instead of drawn at random.</summary>
    public bool HashesForReal { get; } = cluster.Options["work"] == Real;

    public int Miners { get; } =
        cluster.Options.Number("miners", 0, cluster.Nodes.Count) is not 0 and var miners ? miners : cluster.Nodes.Count;

    public string HashRateDistribution { get; } = cluster.Options["hash-rates"];

    /// <summary>The first node's share of the hash rate in thousandths; zero for the same as the others.</summary>
    public int FirstShare { get; } = cluster.Options.Number("first-share", 0, 1_000);

    /// <summary>The time and size of a change in all hash rates; null for none.</summary>
    public HashRateShock? Shock { get; } = cluster.Options.Number("shock", 1, 1_000_000) is not Unchanged and var factor
        ? new HashRateShock(
            factor / (double)Unchanged, DateTimeOffset.FromUnixTimeSeconds(BitcoinNetwork.Start + cluster.Options.Number("shock-at")))
        : null;

    public int BlockSize { get; } = cluster.Options.Number("block-size", 1_000, 32_000_000);

    public int Filler { get; } = cluster.Options.Number("filler", 0, Messages.MessageForm.MaxFiller);

    public bool CompactBlocks { get; } = cluster.Options.IsOn("compact-blocks");

    /// <summary>Whether new blocks are announced by hash, so that peers first request the header, as before BIP 130.</summary>
    public bool AnnouncesByName { get; } = cluster.Options["announce"] == ByName;

    public int Maturity { get; } = cluster.Options.Number("maturity", 1, 10_000);

    public SignatureScheme Signatures { get; } = SignatureSchemes.Find(cluster.Options["signatures"])!;

    public int Halving { get; } = cluster.Options.Number("halving", 1);

    public int Outbound { get; } = cluster.Options.Number("outbound", 1, 100);

    /// <summary>The number of outbound full-relay connections of a mining node.</summary>
    public int MinerOutbound { get; } =
        cluster.Options.Number("miner-outbound", 0, 1_000) is not 0 and var many ? many : cluster.Options.Number("outbound");

    /// <summary>The number of outbound block-relay-only connections.</summary>
    public int BlocksOnly { get; } = cluster.Options.Number("blocks-only", 0, 100);

    /// <summary>The maximum number of inbound connections.</summary>
    public int Inbound { get; } = cluster.Options.Number("inbound", 1, 1_000);

    public int Seeds { get; } = cluster.Options.Number("seeds", 1, 100);

    /// <summary>The number of consecutive node numbers in a group of addresses.</summary>
    public int GroupSize { get; } = cluster.Options.Number("group-size", 1, 1_000);

    /// <summary>The attack by the first node; see <see cref="AttackPlan"/>.</summary>
    public string Attack { get; } = cluster.Options["attack"] is var attack && (attack == AttackPlan.None || cluster.Nodes.Count > 1)
        ? attack
        : throw new ArgumentException($"attack={attack} needs a victim, but the run has only 1 node: use 2 or more");

    /// <summary>When the attacker pays, or when its nodes leave the public network in an eclipse attack.</summary>
    public DateTimeOffset AttackAt { get; } =
        DateTimeOffset.FromUnixTimeSeconds(BitcoinNetwork.Start + cluster.Options.Number("attack-at"));

    /// <summary>The number of further nodes that the attacker controls, the last ones.</summary>
    public int Accomplices { get; } = cluster.Options.Number("accomplices", 0, Math.Max(0, cluster.Nodes.Count - 2));

    /// <summary>The number of addresses per bucket of the address book.</summary>
    public int AddressPlaces { get; } = cluster.Options.Number("address-places", 1, 1_000);

    /// <summary>
    /// Whether nodes use defences against eclipse attacks (Heilman et al. 2015, section 6). They include address buckets by group, a
    /// test before an address is replaced, and only outbound peers counting as tried. They also include feelers, anchors, one connection
    /// per group, and one more connection if no new blocks arrive. Inbound peers are evicted by diversity, and few unsolicited addresses
    /// are accepted.
    /// </summary>
    public bool IsGuarded { get; } = cluster.Options.IsOn("eclipse-defences");

    public Mistake Mistake { get; } = Choice.Parse<Mistake>(cluster.Options["mistake"]);

    /// <summary>The maximum number of blocks that a node replaces; null without a mistake: any.</summary>
    public int? LongestReorganization => Mistake switch
    {
        Mistake.NoReorganization => 0,
        Mistake.ShortReorganizations => 1,
        _ => null,
    };

    /// <summary>
    /// The time limit for a client's write. It waits for its confirmations and, if it just misses a block, for two more blocks. At the
    /// lowest hash rate of the run, one wait in a billion takes longer.
    /// </summary>
    public TimeSpan Patience => BlockWaits.Longest(Confirmations + 2) * BlockInterval / Math.Min(1, Shock?.Factor ?? 1);

    /// <summary>
    /// The number of peers that a starting node must hear from before it considers itself up to date. Fewer than half may be running.
    /// </summary>
    public int PeersToHear => Math.Min(3, Nodes / 2);

    /// <summary>The interval of a node's maintenance.</summary>
    public TimeSpan MaintainEvery => Between(BlockInterval / 10, TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(1));

    /// <summary>The silence after which a node sends a ping.</summary>
    public TimeSpan PingAfter => Between(2 * BlockInterval, TimeSpan.FromSeconds(10), TimeSpan.FromMinutes(20));

    /// <summary>The timeout for the response.</summary>
    public TimeSpan PingTimeout => Between(BlockInterval / 10, TimeSpan.FromSeconds(10), TimeSpan.FromMinutes(1));

    /// <summary>The interval of feelers, which test addresses that are not needed at the moment.</summary>
    public TimeSpan FeelerEvery => Between(BlockInterval, TimeSpan.FromSeconds(10), TimeSpan.FromMinutes(10));

    /// <summary>The interval at which a node saves its addresses and coins.</summary>
    public TimeSpan SaveEvery => 24 * BlockInterval;

    /// <summary>The maximum amount of money at a height, in satoshi, according to the guaranteed schedule.</summary>
    public long MaxCoins(int height)
    {
        var most = Nodes * BitcoinNetwork.CoinsOfNode * BitcoinNetwork.AmountOfCoin;
        var (subsidy, blocks) = (50 * Transactions.Money.Bitcoin, (long)height);
        for (; blocks > 0 && subsidy > 0; blocks -= Halving, subsidy /= 2) most += Math.Min(blocks, Halving) * subsidy;
        return most;
    }

    /// <summary>The maximum number of blocks after a time at any hash rate, if no node uses false block times.</summary>
    /// <remarks>
    /// Even the largest shock, a thousand times the hash rate, is compensated after seven periods: by a factor of four each, and the tail.
    /// Otherwise blocks take their interval on average, with a margin of half for chance. Clocks may be off by as much as block times may
    /// be ahead.
    /// </remarks>
    public int MaxBlocks(TimeSpan elapsed)
    {
        const int PeriodsOfShocks = 8;
        if (RetargetInterval == 0) return int.MaxValue;
        var time = elapsed + TimeSpan.FromSeconds(Headers.NetworkParameters.DefaultFutureLimitSeconds);
        return (int)Math.Clamp((PeriodsOfShocks * (long)RetargetInterval) + (2 * time.Ticks / BlockInterval.Ticks), 0, int.MaxValue);
    }

    public SyncSettings Sync { get; } = new(cluster.Options);

    /// <summary>A node's share of the hash rate: 0 to 1.</summary>
    public double ShareOf(NodeId node) => HashRates.ShareOf(HashRateDistribution, node.Number - 1, Miners, FirstShare);

    /// <summary>The number of nodes that never have more than the given share of the hash rate together, whichever they are.</summary>
    public int LargestWithin(double share)
    {
        var count = 0;
        foreach (var own in Cluster.Nodes.Select(ShareOf).OrderDescending())
        {
            if (own > share) break;
            share -= own;
            count++;
        }

        return count;
    }

    /// <summary>The number of outbound full-relay connections of a node.</summary>
    public int OutboundOf(NodeId self) => self.Number <= Miners ? MinerOutbound : Outbound;

    /// <summary>The group of an address. The attacker's accomplices form one group.</summary>
    public int GroupOf(NodeId address) => address.Number > Nodes - Accomplices ? Nodes : (address.Number - 1) / GroupSize;

    /// <summary>
    /// The addresses that a new node knows. The first belongs to a node with a lower number, so that all nodes form one network whatever
    /// the others are. Accomplices of an attacker are not included.
    /// </summary>
    public List<NodeId> SeedsOf(NodeId self)
    {
        var count = Nodes - Accomplices;
        var seeds = new List<NodeId>();
        if (count == 1) return seeds;
        var random = Prng.Stream((ulong)count, "seeds", self.Number);
        seeds.Add(self.Number == 1 ? NodeId.Node(2) : NodeId.Node(1 + random.Below(Math.Min(self.Number - 1, count))));
        while (seeds.Count < Math.Min(Seeds, count - 1))
        {
            var seed = NodeId.Node(1 + random.Below(count));
            if (seed != self && !seeds.Contains(seed)) seeds.Add(seed);
        }

        return seeds;
    }

    /// <summary>Limits a time to a range.</summary>
    public static TimeSpan Between(TimeSpan time, TimeSpan least, TimeSpan most) => time < least ? least : time > most ? most : time;
}
