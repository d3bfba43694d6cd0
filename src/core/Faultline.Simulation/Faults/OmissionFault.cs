using System.Text.Json.Serialization;
using Faultline.Simulation.Lies;
using Faultline.Simulation.Worlds;

namespace Faultline.Simulation.Faults;

/// <summary>A fault in which nodes omit or delay messages. They send nothing false, so they do not count as lying.</summary>
/// <remarks>
/// Other nodes cannot distinguish this from lost or delayed messages, so systems that tolerate those tolerate this. In systems that count
/// hash rate, the omitted share is limited like the share of lying nodes.
/// </remarks>
public abstract record OmissionFault : ByzantineFault
{
    [JsonIgnore]
    public override IReadOnlyList<NodeId> Liars => [];

    [JsonIgnore]
    public override IReadOnlyList<NodeId> Withholders => Nodes;

    [JsonIgnore]
    public override IReadOnlyList<NodeId> Lost => Forever ? Nodes : [];
}

/// <summary>A node keeps running but sends nothing.</summary>
public sealed record SilentFault : OmissionFault
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "silent";

    internal static SilentFault Draw(FaultDraw draw) => draw.At<SilentFault>(draw.OneLiar());

    private protected override Lie LieOf(NodeId liar, World world, FaultEffect effect, Prng random) =>
        new Silence(effect, towards: null);
}

/// <summary>A node sends nothing to some receivers, and everything to the others.</summary>
public sealed record SilentTowardsFault : OmissionFault
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "silent-towards";

    /// <summary>The receivers that get nothing.</summary>
    public required IReadOnlyList<NodeId> Towards { get; init; }

    [JsonIgnore]
    public override string Where => $"{base.Where} towards {string.Join(' ', Towards)}";

    internal static SilentTowardsFault? Draw(FaultDraw draw)
    {
        var liar = draw.OneLiar();
        return draw.SomeOthers(liar) is { Count: > 0 } towards ? draw.At<SilentTowardsFault>(liar) with { Towards = towards } : null;
    }

    private protected override string? ValidateCore(Cluster cluster) =>
        Towards.Count == 0 ? "its list of receivers is empty" : Unknown(Towards, cluster) ?? base.ValidateCore(cluster);

    private protected override Lie LieOf(NodeId liar, World world, FaultEffect effect, Prng random) => new Silence(effect, Towards);
}

/// <summary>
/// A node delays its messages, each by a random time, but keeps their order: it is as slow as possible without being suspected.
/// </summary>
/// <remarks>
/// Clement, Wong, Alvisi, Dahlin and Marchetti, "Making Byzantine Fault Tolerant Systems Tolerate Byzantine Faults" (2009): a node just
/// below the timeout is never suspected. Messages that are still held back when the fault heals are sent at their time, unless the
/// process has died.
/// </remarks>
public sealed record HeldBackFault : OmissionFault
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "delay";

    /// <summary>The maximum delay of a message. It waits longer if an earlier message to the same host is still held back.</summary>
    public required TimeSpan Delay { get; init; }

    [JsonIgnore]
    public override string Where => $"{base.Where} by up to {Duration.Format(Delay)}";

    public override IEnumerable<Fault> Simpler(Cluster cluster)
    {
        if (Delay > DelayFault.Step) yield return this with { Delay = DelayFault.HalfOf(Delay) };
        foreach (var simpler in base.Simpler(cluster)) yield return simpler;
    }

    internal static HeldBackFault Draw(FaultDraw draw) => draw.At<HeldBackFault>(draw.OneLiar()) with
    {
        Delay = draw.Between(TimeSpan.FromMilliseconds(10), TimeSpan.FromSeconds(1)),
    };

    private protected override string? ValidateCore(Cluster cluster) =>
        Delay <= TimeSpan.Zero ? "its delay is not above zero" : base.ValidateCore(cluster);

    private protected override Lie LieOf(NodeId liar, World world, FaultEffect effect, Prng random) =>
        new HoldingBack(effect, random, Delay, () => world.Events.Now);
}
