using System.Text.Json.Serialization;
using Faultline.Simulation.Networks;
using Faultline.Simulation.Worlds;

namespace Faultline.Simulation.Faults;

/// <summary>Links have little bandwidth: messages queue up, and are lost if the queue is full.</summary>
/// <remarks>Messages that are still queued when the fault heals leave at the reduced rate.</remarks>
public sealed record CongestedLinksFault : Fault
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "congested-links";

    /// <summary>The node, client or router whose links are affected; null for all links.</summary>
    public Vertex? Node { get; init; }

    /// <summary>The other end, to affect only the links between the two; null for all links of the node.</summary>
    public Vertex? Peer { get; init; }

    /// <summary>The bandwidth of each link.</summary>
    public required Bandwidth Bandwidth { get; init; }

    /// <summary>The queue size of each link.</summary>
    public required QueueLimit Queue { get; init; }

    [JsonIgnore]
    public override string Where => $"{LinkFault.NameOfLinks(Node, Peer)}, {Bandwidth}, {Queue}";

    internal static CongestedLinksFault Draw(FaultDraw draw)
    {
        // Up to half a second of waiting, so that what waits at the end is soon gone.
        var bandwidth = new Bandwidth(1_000 * (8 + draw.Random.Below(121L)));
        return new CongestedLinksFault
        {
            Start = draw.Start,
            End = draw.End,
            Node = draw.OneNodeOrAll() is { } node ? node : null,
            Bandwidth = bandwidth,
            Queue = new QueueLimit(bandwidth.BitsPerSecond / 8 / (2 + draw.Random.Below(9L))),
        };
    }

    internal override string? ValidateNetwork(NetworkGraph? graph)
    {
        foreach (var end in new[] { Node, Peer }.OfType<Vertex>())
            if (end.IsRouter && (graph is null || graph.PlaceOf(end) < 0))
                return $"there is no {end} in this network";
        return null;
    }

    private protected override string? ValidateCore(Cluster cluster)
    {
        if (Peer is not null && (Node is null || Node == Peer)) return "a peer needs a node that is not itself";
        return Unknown(new[] { Node, Peer }.OfType<Vertex>().Where(static end => !end.IsRouter).Select(static end => end.Host), cluster);
    }

    internal override Action Begin(World world, FaultEffect effect)
    {
        var struck = world.Network.LinksOf(Node, Peer).Select(link => (link, new LinkQueue(Bandwidth, Queue, effect))).ToList();
        foreach (var (link, queue) in struck) link.Queues.Add(queue);
        return () =>
        {
            foreach (var (link, queue) in struck) link.Queues.Remove(queue);
        };
    }
}
