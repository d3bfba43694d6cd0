using System.Diagnostics.CodeAnalysis;
using System.Text.Json.Serialization;
using Faultline.Simulation.Worlds;

namespace Faultline.Simulation.Faults;

/// <summary>Two hosts that cannot reach each other, written as <c>n1|n2</c>, or <c>n1>n2</c> if only that direction is cut.</summary>
/// <param name="From">One host.</param>
/// <param name="To">The other host.</param>
/// <param name="OneWay">Whether messages from <paramref name="To"/> to <paramref name="From"/> still pass.</param>
public readonly record struct Cut(NodeId From, NodeId To, bool OneWay = false)
{
    /// <summary>The accepted form of a cut, for error messages.</summary>
    public const string Form = "a cut such as n1|n2, or n1>n2 for one way";

    /// <summary>Parses a cut.</summary>
    /// <param name="text">Text in the form of <see cref="Form"/>.</param>
    /// <param name="cut">The cut, if the text is valid.</param>
    /// <returns>True if the text is valid.</returns>
    public static bool TryParse([NotNullWhen(true)] string? text, out Cut cut)
    {
        cut = default;
        if (text?.Split('|', '>') is not [var one, var two] || !NodeId.TryParse(one, out var from) || !NodeId.TryParse(two, out var to))
            return false;
        cut = new Cut(from, to, text.Contains('>', StringComparison.Ordinal));
        return true;
    }

    public override string ToString() => $"{From}{(OneWay ? '>' : '|')}{To}";
}

/// <summary>Cuts the connections between some pairs of hosts, while both still reach all other hosts.</summary>
/// <remarks>
/// Such partitions are common, and few systems expect them: Alquraan et al., "An Analysis of Network-Partitioning Failures in Cloud
/// Systems" (2018).
/// </remarks>
public sealed record PartialPartitionFault : Fault
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "partial-partition";

    /// <summary>The pairs of hosts that are cut off from each other.</summary>
    public required IReadOnlyList<Cut> Cuts { get; init; }

    [JsonIgnore]
    public override string Where => string.Join(' ', Cuts);

    internal static PartialPartitionFault? Draw(FaultDraw draw) =>
        draw.Random.Below(2) == 0 ? RandomCut(draw) : MajorityRing(draw) ?? RandomCut(draw);

    /// <summary>Draws random pairs of nodes, some of them cut in one direction only.</summary>
    internal static PartialPartitionFault? RandomCut(FaultDraw draw)
    {
        var nodes = draw.Cluster.Nodes;
        if (nodes.Count < 2) return null;
        var chance = draw.Chance(minPercent: 10, maxPercent: 60);
        var cuts = new List<Cut>();
        for (var one = 0; one < nodes.Count; one++)
            for (var other = one + 1; other < nodes.Count; other++)
                if (draw.Random.Happens(chance))
                    cuts.Add(OneCut(nodes[one], nodes[other]));
        if (cuts.Count == 0) cuts.Add(OneCut(nodes[0], nodes[1 + draw.Random.Below(nodes.Count - 1)]));
        return new PartialPartitionFault { Start = draw.Start, End = draw.End, Cuts = cuts };

        Cut OneCut(NodeId one, NodeId other) => draw.Random.Below(4) switch
        {
            0 => new Cut(one, other, OneWay: true),
            1 => new Cut(other, one, OneWay: true),
            _ => new Cut(one, other),
        };
    }

    /// <summary>Every node reaches a majority, and no two the same one; null if that takes no cut.</summary>
    internal static PartialPartitionFault? MajorityRing(FaultDraw draw)
    {
        NodeId[] ring = [.. draw.Cluster.Nodes];
        draw.Random.Shuffle<NodeId>(ring);

        // Itself and so many on either side make a majority.
        var reach = ((ring.Length / 2) + 1) / 2;
        var cuts = new List<Cut>();
        for (var one = 0; one < ring.Length; one++)
            for (var other = one + 1; other < ring.Length; other++)
                if (Math.Min(other - one, ring.Length - other + one) > reach)
                    cuts.Add(new Cut(ring[one], ring[other]));
        return cuts.Count == 0 ? null : new PartialPartitionFault { Start = draw.Start, End = draw.End, Cuts = cuts };
    }

    private protected override string? ValidateCore(Cluster cluster)
    {
        if (Cuts.Count == 0) return "it cuts off no nodes";
        return Cuts.Any(static cut => cut.From == cut.To)
            ? "a node cannot be cut off from itself"
            : Unknown(Cuts.SelectMany(static cut => (NodeId[])[cut.From, cut.To]), cluster);
    }

    internal override Action Begin(World world, FaultEffect effect)
    {
        var ways = new List<(NodeId From, NodeId To)>();
        foreach (var cut in Cuts)
        {
            ways.Add((cut.From, cut.To));
            if (!cut.OneWay) ways.Add((cut.To, cut.From));
        }

        return PartitionFault.CutOff(world, ways, effect);
    }
}
