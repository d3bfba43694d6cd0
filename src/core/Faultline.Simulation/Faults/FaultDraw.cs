using System.Diagnostics.CodeAnalysis;
using Faultline.Simulation.Networks;

namespace Faultline.Simulation.Faults;

/// <summary>The context for drawing a random fault.</summary>
/// <param name="Random">The random numbers of this kind.</param>
/// <param name="Cluster">The nodes and clients.</param>
/// <param name="Start">The start of the fault.</param>
/// <param name="End">The end of the fault.</param>
internal sealed record FaultDraw(Prng Random, Cluster Cluster, TimeSpan Start, TimeSpan End)
{
    private const DynamicallyAccessedMemberTypes Constructor = DynamicallyAccessedMemberTypes.PublicParameterlessConstructor;

    /// <summary>The network; null for a mesh.</summary>
    public NetworkGraph? Graph { get; init; }

    /// <summary>The nodes that lie in this run, if any does.</summary>
    public IReadOnlyList<NodeId> Liars { get; init; } = [];

    /// <summary>The nodes that may lose durable data, the same ones for all kinds of faults: no more than the system survives.</summary>
    public IReadOnlyList<NodeId> Victims { get; init; } = [];

    /// <summary>The nodes that are not there when the run begins, the same for all kinds.</summary>
    public IReadOnlyList<NodeId> Newcomers { get; init; } = [];

    /// <summary>
    /// Whether operators format lost disks as if the node were new. Where nodes sign their messages, it would then sign others that
    /// contradict them, and be a liar.
    /// </summary>
    public bool FormatsDisks { get; init; }

    /// <summary>A fault of one node. The caller adds the members of its kind.</summary>
    public T At<[DynamicallyAccessedMembers(Constructor)] T>(NodeId node) where T : HostFault => Blank<T>() with { Nodes = [node] };

    /// <summary>A crash or a power loss of some nodes.</summary>
    public HostFault Restart(string kind, IReadOnlyList<NodeId> nodes) => kind == CrashFault.Name
        ? Blank<CrashFault>() with { Nodes = nodes }
        : Blank<PowerLossFault>() with { Nodes = nodes };

    /// <summary>A time from some milliseconds on, for which each doubling is as likely as another.</summary>
    public TimeSpan Milliseconds(int least, int doublings)
    {
        var from = least << Random.Below(doublings);
        return TimeSpan.FromMilliseconds(from + Random.Below(from + 1));
    }

    /// <summary>A fault of one node's links or of all links, with a random chance. The caller adds the members of its kind.</summary>
    public T OnLinks<[DynamicallyAccessedMembers(Constructor)] T>(int minPercent, int maxPercent) where T : LinkFault =>
        Blank<T>() with { Node = OneNodeOrAll(), Chance = Chance(minPercent, maxPercent) };

    /// <summary>A lie of one liar, with a random chance.</summary>
    public T Lie<[DynamicallyAccessedMembers(Constructor)] T>(int minPercent, int maxPercent) where T : OccasionalLie =>
        At<T>(OneLiar()) with { Chance = Chance(minPercent, maxPercent) };

    public NodeId OneNode() => Random.Pick(Cluster.Nodes);

    public NodeId OneLiar() => Random.Pick(Liars);

    public NodeId OneVictim() => Random.Pick(Victims);

    /// <summary>The nodes of one rack: a third of them, next to each other.</summary>
    public IReadOnlyList<NodeId> OneRack()
    {
        var nodes = Cluster.Nodes;
        var rack = RackOf(Random.Below(nodes.Count));
        return [.. nodes.Where((_, index) => RackOf(index) == rack)];

        int RackOf(int index) => 3 * index / nodes.Count;
    }

    /// <summary>A part of the other nodes and of the clients, at least one; empty if there are no others.</summary>
    public IReadOnlyList<NodeId> SomeOthers(NodeId self)
    {
        NodeId[] others = [.. Cluster.Nodes.Where(node => node != self), .. Cluster.Clients];
        if (others.Length == 0) return [];
        NodeId[] some = [.. others.Where(_ => Random.Below(2) == 0)];
        return some.Length > 0 ? some : [Random.Pick(others)];
    }

    public NodeId? OneNodeOrAll() => Random.Below(2) == 0 ? null : OneNode();

    public Chance Chance(int minPercent, int maxPercent) => new(
        (int)((minPercent * 10_000L) + Random.Below(((maxPercent - minPercent) * 10_000L) + 1)));

    public TimeSpan EitherWay(TimeSpan time) => Random.Below(2) == 0 ? time : -time;

    public TimeSpan Between(TimeSpan least, TimeSpan most) => Random.Between(least, most);

    /// <summary>A fault that has only its times. The constraint <c>new()</c> does not admit types with required members.</summary>
    private T Blank<[DynamicallyAccessedMembers(Constructor)] T>() where T : Fault =>
        Activator.CreateInstance<T>() with { Start = Start, End = End };
}
