using System.Text.Json.Serialization;
using Faultline.Simulation.Networks;
using Faultline.Simulation.Worlds;

namespace Faultline.Simulation.Faults;

/// <summary>Nodes are cut off from all others one after another, each for a short time, in a cycle.</summary>
/// <remarks>Leaders change so fast that nodes cannot catch up, so old and new values meet in one election.</remarks>
public sealed record FlappingFault : Fault
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "flapping";

    /// <summary>The nodes, in the order in which they are cut off.</summary>
    public required IReadOnlyList<NodeId> Nodes { get; init; }

    /// <summary>The time that each node is cut off.</summary>
    public required TimeSpan Period { get; init; }

    [JsonIgnore]
    public override string Where => $"{string.Join(" then ", Nodes)}, {Duration.Format(Period)} each";

    internal static FlappingFault? Draw(FaultDraw draw)
    {
        if (draw.Cluster.Nodes.Count < 2) return null;
        NodeId[] nodes = [.. draw.Cluster.Nodes];
        draw.Random.Shuffle<NodeId>(nodes);
        return new FlappingFault
        {
            Start = draw.Start,
            End = draw.End,
            Nodes = nodes,
            Period = draw.Between(TimeSpan.FromMilliseconds(100), TimeSpan.FromMilliseconds(1_500)),
        };
    }

    public override IEnumerable<Fault> Simpler(Cluster cluster)
    {
        for (var i = 0; i < Nodes.Count && Nodes.Count > 1; i++)
            yield return this with { Nodes = [.. Nodes.Take(i), .. Nodes.Skip(i + 1)] };
        if (RoundTime.Up(Period) > Period) yield return this with { Period = RoundTime.Up(Period) };
        foreach (var shorter in base.Simpler(cluster)) yield return shorter;
    }

    private protected override string? ValidateCore(Cluster cluster)
    {
        if (Nodes.Count == 0) return "it has no nodes";
        return Period < TimeSpan.FromMilliseconds(1) ? "its period is below 1ms" : Unknown(Nodes, cluster);
    }

    internal override Action Begin(World world, FaultEffect effect)
    {
        var start = world.Events.Now;
        var impairment = new LinkImpairment(effect) { Cut = true };
        var struck = new List<Link>();
        var healed = false;
        CutOff(0);
        return () =>
        {
            healed = true;
            Restore();
            world.Messages.NoticeChangeOfRoutes();
            effect.Add(EffectUnit.TicksCutOff, world.Events.Now - start);
        };

        void CutOff(int turn)
        {
            Restore();
            var alone = world.Hosts.PlaceOf(Nodes[turn % Nodes.Count]);
            foreach (var other in world.Hosts.NodePlaces)
            {
                if (other == alone) continue;
                struck.Add(world.Network[alone, other]);
                struck.Add(world.Network[other, alone]);
            }

            foreach (var link in struck) link.Impairments.Add(impairment);
            world.Messages.NoticeChangeOfRoutes();
            world.Events.At(world.Events.Now + Period.Ticks, new WorldAction($"{Name} moves on", () =>
            {
                if (!healed) CutOff(turn + 1);
            }));
        }

        void Restore()
        {
            foreach (var link in struck) link.Impairments.Remove(impairment);
            struck.Clear();
        }
    }
}
