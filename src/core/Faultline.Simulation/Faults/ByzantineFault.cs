using System.Text.Json.Serialization;
using Faultline.Simulation.Lies;
using Faultline.Simulation.Worlds;

namespace Faultline.Simulation.Faults;

/// <summary>A fault in which nodes lie: they run their own code correctly, but the messages that they send are altered.</summary>
/// <remarks>Lamport, Shostak and Pease, "The Byzantine Generals Problem" (1982). A node never lies to itself.</remarks>
public abstract record ByzantineFault : HostFault
{
    [JsonIgnore]
    public override IReadOnlyList<NodeId> Liars => Nodes;

    private protected override string? ValidateCore(Cluster cluster) =>
        Nodes.FirstOrDefault(static node => node.IsClient) is { IsNone: false } client
            ? $"{client} is a client, and only nodes lie"
            : base.ValidateCore(cluster);

    private protected override Action Strike(Host host, World world, FaultEffect effect)
    {
        // Two of a kind never strike one node at the same time, so each has random numbers of its own.
        var random = Prng.Stream(world.Seed, $"lies of {host.Id}: {Kind}", Start.Ticks);
        return world.Messages.MakeLiar(host, LieOf(host.Id, world, effect, random));
    }

    /// <summary>Creates the lie that one of the nodes tells.</summary>
    private protected abstract Lie LieOf(NodeId liar, World world, FaultEffect effect, Prng random);

    private protected static Falsification Falsifying(NodeId liar, World world, Prng random, bool resultsOnly = false) =>
        new(new Alteration(world.Cluster, random, resultsOnly), world, liar);
}

/// <summary>A lie that affects only some messages.</summary>
public abstract record OccasionalLie : ByzantineFault
{
    /// <summary>The probability that a message is affected.</summary>
    public required Chance Chance { get; init; }

    /// <summary>The type of messages that are affected, as traces name it, such as <c>NewView</c>. Default: null, all.</summary>
    public string? Message { get; init; }

    [JsonIgnore]
    public override string Where => Message is null ? $"{base.Where}, {Chance}" : $"{base.Where}, {Chance} of {Message}";

    private protected override string? ValidateCore(Cluster cluster) => Unlikely(Chance) ?? base.ValidateCore(cluster);

    private protected sealed override Lie LieOf(NodeId liar, World world, FaultEffect effect, Prng random)
    {
        var lie = AnyLieOf(liar, world, effect, random);
        return Message is null ? lie : new AimedLie(lie, Message);
    }

    /// <summary>Creates the lie for messages of any type.</summary>
    private protected abstract Lie AnyLieOf(NodeId liar, World world, FaultEffect effect, Prng random);
}

/// <summary>A node sends different messages to different receivers.</summary>
public sealed record EquivocationFault : OccasionalLie
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "equivocate";

    /// <summary>The receivers that get an altered copy, which is the same for all of them.</summary>
    public required IReadOnlyList<NodeId> Towards { get; init; }

    [JsonIgnore]
    public override string Where => $"{base.Where}, towards {string.Join(' ', Towards)}";

    internal static EquivocationFault? Draw(FaultDraw draw)
    {
        var liar = draw.OneLiar();
        if (draw.SomeOthers(liar) is not { Count: > 0 } towards) return null;
        return draw.At<EquivocationFault>(liar) with { Towards = towards, Chance = draw.Chance(minPercent: 1, maxPercent: 100) };
    }

    private protected override string? ValidateCore(Cluster cluster) =>
        Towards.Count == 0 ? "it lies to nobody" : Unknown(Towards, cluster) ?? base.ValidateCore(cluster);

    private protected override Lie AnyLieOf(NodeId liar, World world, FaultEffect effect, Prng random) =>
        new Equivocation(effect, random, Chance, Towards, Falsifying(liar, world, random));
}

/// <summary>A node sends messages with one wrong field.</summary>
public sealed record AlterFault : OccasionalLie
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "alter";

    internal static AlterFault Draw(FaultDraw draw) => draw.Lie<AlterFault>(minPercent: 1, maxPercent: 50);

    private protected override Lie AnyLieOf(NodeId liar, World world, FaultEffect effect, Prng random) =>
        new FieldChange(effect, EffectUnit.MessagesAltered, random, Chance, Falsifying(liar, world, random));
}

/// <summary>A node sends messages with content of its earlier ones, such as the value of a key before the last write.</summary>
public sealed record OldContentFault : OccasionalLie
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "old-content";

    internal static OldContentFault Draw(FaultDraw draw) => draw.Lie<OldContentFault>(minPercent: 5, maxPercent: 100);

    private protected override Lie AnyLieOf(NodeId liar, World world, FaultEffect effect, Prng random) =>
        new OldContent(effect, random, Chance, Falsifying(liar, world, random));
}

/// <summary>A node sends its own old messages again, to any receiver.</summary>
public sealed record ReplayFault : OccasionalLie
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "replay";

    internal static ReplayFault Draw(FaultDraw draw) => draw.Lie<ReplayFault>(minPercent: 5, maxPercent: 100);

    private protected override Lie AnyLieOf(NodeId liar, World world, FaultEffect effect, Prng random) =>
        new Repetition(
            effect, random, Chance, [.. world.Cluster.Nodes.Where(node => node != liar), .. world.Cluster.Clients]);
}

/// <summary>A node sends messages in the name of another node. Receivers reject them if messages are signed.</summary>
public sealed record ForgedSenderFault : OccasionalLie
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "forge-sender";

    /// <summary>The node whose name is used; null for any.</summary>
    public NodeId? As { get; init; }

    [JsonIgnore]
    public override string Where => As is { } name ? $"{base.Where}, as {name}" : base.Where;

    internal static ForgedSenderFault Draw(FaultDraw draw) => draw.Lie<ForgedSenderFault>(minPercent: 5, maxPercent: 100);

    private protected override string? ValidateCore(Cluster cluster)
    {
        if (As is not { } name) return base.ValidateCore(cluster);
        if (name.IsClient || Nodes.Contains(name)) return $"{name} is not another node's name";
        return Unknown([name], cluster) ?? base.ValidateCore(cluster);
    }

    private protected override Lie AnyLieOf(NodeId liar, World world, FaultEffect effect, Prng random)
    {
        NodeId[] names = As is { } name ? [name] : [.. world.Cluster.Nodes.Where(node => node != liar)];
        return new Forgery(effect, random, Chance, names, world.SignsMessages);
    }
}

/// <summary>A node follows the protocol but computes wrong results for clients and wrong digests of its state.</summary>
public sealed record WrongComputationFault : OccasionalLie
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "wrong-computation";

    internal static WrongComputationFault Draw(FaultDraw draw) => draw.Lie<WrongComputationFault>(minPercent: 5, maxPercent: 100);

    private protected override Lie AnyLieOf(NodeId liar, World world, FaultEffect effect, Prng random) =>
        new WrongResult(effect, random, Chance, Falsifying(liar, world, random, resultsOnly: true));
}
