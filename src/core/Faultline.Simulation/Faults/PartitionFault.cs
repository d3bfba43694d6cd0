using System.Text.Json.Serialization;
using Faultline.Simulation.Networks;
using Faultline.Simulation.Worlds;

namespace Faultline.Simulation.Faults;

/// <summary>
/// Two groups of hosts cannot reach each other. A host in neither group reaches both, which makes the partition partial.
/// </summary>
public sealed record PartitionFault : Fault
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "partition";

    /// <summary>The hosts of one side.</summary>
    public IReadOnlyList<NodeId> Side { get; init => field = value ?? []; } = [];

    /// <summary>The hosts of the other side.</summary>
    public IReadOnlyList<NodeId> Other { get; init => field = value ?? []; } = [];

    /// <summary>Whether messages from <see cref="Other"/> to <see cref="Side"/> still pass. Default: false.</summary>
    public bool OneWay { get; init; }

    /// <summary>
    /// Whether messages wait until the partition heals, like those of TCP connections that survive it, instead of being lost. Default:
    /// false.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Delays { get; init; }

    /// <summary>A named shape, from which the run's seed determines the sides. Use it instead of the sides. Default: null.</summary>
    public PartitionShape? Shape { get; init; }

    [JsonIgnore]
    public override string Where => $"{string.Join(' ', Side)} {(OneWay ? "-/->" : "|")} {string.Join(' ', Other)}";

    [JsonIgnore]
    public override IReadOnlyList<NodeId> Lost => !Forever ? [] : NodesIn(Side) <= NodesIn(Other) ? Side : Other;

    /// <summary>A partition of a style: 0 two halves, 1 one node alone, 2 one node alone, one way, 3 one node reaches both sides.</summary>
    /// <param name="draw">The context for drawing it.</param>
    /// <param name="style">The style; null for any.</param>
    internal static PartitionFault? Draw(FaultDraw draw, int? style)
    {
        NodeId[] nodes = [.. draw.Cluster.Nodes];
        draw.Random.Shuffle<NodeId>(nodes);
        style ??= draw.Random.Below(4);
        var bridges = style == 3 && nodes.Length > 2 ? 1 : 0;
        var first = style is 1 or 2 ? 1 : Math.Max(1, (nodes.Length - bridges) / 2);
        var side = new List<NodeId>(nodes[..first]);
        var other = new List<NodeId>(nodes[first..^bridges]);
        foreach (var client in draw.Cluster.Clients)
        {
            // Users live on one side, on the other, or between them.
            var home = draw.Random.Below(3);
            if (home == 0) side.Add(client);
            else if (home == 1) other.Add(client);
        }

        if (other.Count == 0)
        {
            // A single node can only be cut off from users, if there are any.
            if (draw.Cluster.Clients.Count == 0) return null;
            var user = draw.Random.Pick(draw.Cluster.Clients);
            side.Remove(user);
            other.Add(user);
        }

        return new PartitionFault
        {
            Start = draw.Start,
            End = draw.End,
            Side = side,
            Other = other,
            OneWay = style == 2,
        };
    }

    public override IEnumerable<Fault> Simpler(Cluster cluster)
    {
        var narrower = cluster.Clients.Count == 0 ? [] : new[] { Without(static host => host.IsClient) };
        foreach (var fault in narrower.Concat(Side.Concat(Other).Select(gone => Without(host => host == gone))))
            if (fault.Side.Count > 0 && fault.Other.Count > 0 && fault.Side.Count + fault.Other.Count < Side.Count + Other.Count)
                yield return fault;
        if (OneWay) yield return this with { OneWay = false };
        if (Delays) yield return this with { Delays = false };
        foreach (var shorter in base.Simpler(cluster)) yield return shorter;
    }

    /// <summary>One node is cut off from everyone else.</summary>
    internal static PartitionFault Create(FaultDraw draw, NodeId node) => new()
    {
        Start = draw.Start,
        End = draw.End,
        Side = [node],
        Other = [.. draw.Cluster.Nodes.Concat(draw.Cluster.Clients).Where(other => other != node)],
    };

    /// <summary>Cuts the ways between hosts; the returned action restores them.</summary>
    internal static Action CutOff(
        World world, IEnumerable<(NodeId From, NodeId To)> ways, FaultEffect effect, TimeSpan heldUntil = default)
    {
        var start = world.Events.Now;
        var impairment = new LinkImpairment(effect) { Cut = heldUntil == default, HeldUntil = heldUntil.Ticks };
        var struck = ways.Select(way => world.Network[world.Hosts.PlaceOf(way.From), world.Hosts.PlaceOf(way.To)]).ToList();
        struck.ForEach(link => link.Impairments.Add(impairment));
        world.Messages.NoticeChangeOfRoutes();
        return () =>
        {
            struck.ForEach(link => link.Impairments.Remove(impairment));
            world.Messages.NoticeChangeOfRoutes();
            effect.Add(EffectUnit.TicksCutOff, world.Events.Now - start);
        };
    }

    internal override Fault Settled(FaultDraw draw) => Shape?.Draw(draw) switch
    {
        null => this,
        PartitionFault cut => cut with { Delays = Delays, Forever = Forever, When = When, Lasts = Lasts },
        _ when Delays => this,
        var partial => partial with { Forever = Forever, When = When, Lasts = Lasts },
    };

    internal override NodeId? First => Side is [{ IsClient: false } first, ..] ? first : null;

    private protected override Fault Renamed(Func<NodeId, NodeId> rename) =>
        this with { Side = [.. Side.Select(rename)], Other = [.. Other.Select(rename)] };

    private PartitionFault Without(Func<NodeId, bool> gone) => this with
    {
        Side = [.. Side.Where(host => !gone(host))],
        Other = [.. Other.Where(host => !gone(host))],
    };

    private static int NodesIn(IReadOnlyList<NodeId> side) => side.Count(static host => !host.IsClient);

    private protected override string? ValidateCore(Cluster cluster)
    {
        if (Shape is not null && Delays) return $"a partition of the shape {Shape} cannot delay messages: leave out `delays`";
        if (Shape is not null) return $"these nodes and clients cannot be cut off from each other in the shape {Shape}";
        if (Side.Count == 0 || Other.Count == 0) return "a side of the partition is empty";
        return Side.Intersect(Other).Any()
            ? $"{Side.Intersect(Other).First()} is on both sides"
            : Unknown(Side.Concat(Other), cluster);
    }

    internal override Action Begin(World world, FaultEffect effect)
    {
        var ways = Side.SelectMany(from => Other.Select(to => (from, to)));
        if (!OneWay) ways = ways.SelectMany(static way => ((NodeId, NodeId)[])[way, (way.to, way.from)]);
        return CutOff(world, ways, effect, Delays && !Forever ? End : default);
    }
}
