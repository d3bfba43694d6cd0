using System.Text.Json.Serialization;
using Faultline.Simulation.Networks;
using Faultline.Simulation.Worlds;

namespace Faultline.Simulation.Faults;

/// <summary>A fault that affects all links, all links of one host, or the links between two hosts.</summary>
public abstract record LinkFault : Fault
{
    /// <summary>The host whose links are affected; null for all links.</summary>
    public NodeId? Node { get; init; }

    /// <summary>The other host, to affect only the links between the two; null for all links of the node.</summary>
    public NodeId? Peer { get; init; }

    /// <summary>The probability that a message is affected.</summary>
    public required Chance Chance { get; init; }

    /// <summary>The type of messages that are affected, as traces name it, such as <c>Accept</c>. Default: null, all.</summary>
    public string? Message { get; init; }

    [JsonIgnore]
    public override string Where => Message is null ? $"{Links}, {Chance}" : $"{Links}, {Chance} of {Message}";

    private string Links => NameOfLinks(Node, Peer);

    /// <summary>Names the links between two ends, those of one end, or all.</summary>
    internal static string NameOfLinks(Vertex? one, Vertex? other) => (one, other) switch
    {
        ({ } node, { } peer) => $"links between {node} and {peer}",
        ({ } node, null) => $"links of {node}",
        _ => "all links",
    };

    public override IEnumerable<Fault> Simpler(Cluster cluster)
    {
        if (Peer is null)
        {
            foreach (var host in cluster.Nodes.Concat(cluster.Clients))
                if (Node is not { } node) yield return this with { Node = host };
                else if (host != node) yield return this with { Peer = host };
        }

        var percent = Chance.PerMillion / 20_000;
        if (percent > 0) yield return this with { Chance = Chance.Percent(percent) };
        foreach (var shorter in base.Simpler(cluster)) yield return shorter;
    }

    private protected override string? ValidateCore(Cluster cluster)
    {
        if (Unlikely(Chance) is { } unlikely) return unlikely;
        if (Peer is not null && (Node is null || Node == Peer)) return "a peer needs a node that is not itself";
        return Unknown(new[] { Node, Peer }.OfType<NodeId>(), cluster);
    }

    private protected override string? Shared(Fault other) =>
        other is LinkFault link && Links == link.Links && Message == link.Message ? Links : null;

    private protected abstract LinkImpairment Impairment(FaultEffect effect);

    internal override Action Begin(World world, FaultEffect effect)
    {
        var impairment = Impairment(effect) with { Message = Message };
        var struck = world.Network.LinksOf(Node, Peer).ToList();
        struck.ForEach(link => link.Impairments.Add(impairment));
        return () => struck.ForEach(link => link.Impairments.Remove(impairment));
    }
}

/// <summary>Messages are lost.</summary>
public sealed record LossFault : LinkFault
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "loss";

    internal static LossFault Draw(FaultDraw draw) => draw.OnLinks<LossFault>(minPercent: 1, maxPercent: 30);

    private protected override LinkImpairment Impairment(FaultEffect effect) => new(effect) { Loss = Chance };
}

/// <summary>Messages arrive twice.</summary>
public sealed record DuplicationFault : LinkFault
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "duplication";

    internal static DuplicationFault Draw(FaultDraw draw) => draw.OnLinks<DuplicationFault>(minPercent: 1, maxPercent: 50);

    private protected override LinkImpairment Impairment(FaultEffect effect) => new(effect) { Duplication = Chance };
}

/// <summary>Messages are delayed, each by a random time.</summary>
public abstract record DelayFault : LinkFault
{
    /// <summary>The least that a delay is made when it is made less.</summary>
    internal static readonly TimeSpan Step = TimeSpan.FromMilliseconds(1);

    /// <summary>The maximum delay.</summary>
    public required TimeSpan Delay { get; init; }

    public override IEnumerable<Fault> Simpler(Cluster cluster)
    {
        if (Delay > Step) yield return this with { Delay = HalfOf(Delay) };
        foreach (var simpler in base.Simpler(cluster)) yield return simpler;
    }

    private protected override LinkImpairment Impairment(FaultEffect effect) => new(effect) { Delayed = Chance, Delay = Delay };

    private protected override string? ValidateCore(Cluster cluster) =>
        Delay <= TimeSpan.Zero ? "its delay is not above zero" : base.ValidateCore(cluster);

    /// <summary>Half of a delay, in whole milliseconds.</summary>
    internal static TimeSpan HalfOf(TimeSpan delay) => TimeSpan.FromMilliseconds(Math.Max(1, (long)delay.TotalMilliseconds / 2));
}

/// <summary>Delays some messages so that later ones overtake them.</summary>
public sealed record ReorderingFault : DelayFault
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "reordering";

    internal static ReorderingFault Draw(FaultDraw draw) => draw.OnLinks<ReorderingFault>(minPercent: 5, maxPercent: 50) with
    {
        Delay = draw.Between(TimeSpan.FromMilliseconds(2), TimeSpan.FromMilliseconds(500)),
    };
}

/// <summary>All messages are delayed.</summary>
public sealed record SlowLinksFault : DelayFault
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "slow-links";

    internal static SlowLinksFault Draw(FaultDraw draw) => new()
    {
        Start = draw.Start,
        End = draw.End,
        Node = draw.OneNodeOrAll(),
        Chance = Model.Randomness.Chance.Always,
        Delay = draw.Between(TimeSpan.FromMilliseconds(1), TimeSpan.FromMilliseconds(100)),
    };
}

/// <summary>Messages have flipped bits. If frames have checksums, such messages are dropped by the receiver.</summary>
public sealed record CorruptionFault : LinkFault
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "corruption";

    internal static CorruptionFault Draw(FaultDraw draw) => draw.OnLinks<CorruptionFault>(minPercent: 1, maxPercent: 20);

    private protected override LinkImpairment Impairment(FaultEffect effect) => new(effect) { Corruption = Chance };
}
