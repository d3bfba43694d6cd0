using System.Text.Json.Serialization;
using Faultline.Simulation.Worlds;

namespace Faultline.Simulation.Faults;

/// <summary>
/// A host is absent until the fault ends, and then joins. If it is running when the fault begins, it leaves gracefully and loses no data.
/// </summary>
/// <remarks>
/// A node that is absent from the start of the run starts for the first time when it joins. To a system with fixed members, an absent
/// node is a node that is down.
/// </remarks>
public sealed record AbsentFault : OutageFault
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "absent";

    [JsonIgnore]
    public override IReadOnlyList<NodeId> NotYetThere => Start == TimeSpan.Zero && When is null ? Nodes : [];

    /// <summary>
    /// Draws up to a quarter of the members, which leave and come back. Nodes that are still to join are excluded: two faults would strike
    /// them at once.
    /// </summary>
    internal static AbsentFault? Draw(FaultDraw draw)
    {
        NodeId[] members = [.. draw.Cluster.Nodes.Except(draw.Newcomers)];
        if (members.Length == 0) return null;
        draw.Random.Shuffle<NodeId>(members);
        return new() { Start = draw.Start, End = draw.End, Nodes = members[..(1 + draw.Random.Below((members.Length + 3) / 4))] };
    }

    private protected override Action Strike(Host host, World world, FaultEffect effect) => Leave(host, world, effect);
}
