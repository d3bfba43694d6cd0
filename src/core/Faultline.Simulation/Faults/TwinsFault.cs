using System.Text.Json.Serialization;
using Faultline.Simulation.Lies;
using Faultline.Simulation.Worlds;

namespace Faultline.Simulation.Faults;

/// <summary>
/// Lying nodes that collude: each runs twice under the same name, with a copy of its disk, and some of the other nodes reach only the
/// second instance. Every liar tells each of the others a consistent story, signed with its own key.
/// </summary>
/// <remarks>
/// Bano et al., "Twins: BFT Systems Made Robust" (2021). Twins run on machines of their own: other faults of a liar do not affect its
/// twin.
/// </remarks>
public sealed record TwinsFault : ByzantineFault
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "twins";

    /// <summary>The nodes that reach the second instances; all others reach the first ones.</summary>
    public required IReadOnlyList<NodeId> Towards { get; init; }

    [JsonIgnore]
    public override string Where => $"{base.Where} towards {string.Join(' ', Towards)}";

    internal static TwinsFault? Draw(FaultDraw draw)
    {
        NodeId[] towards = [.. draw.SomeOthers(draw.Liars[0]).Except(draw.Liars)];
        return towards.Length == 0 ? null : new() { Start = draw.Start, End = draw.End, Nodes = draw.Liars, Towards = towards };
    }

    private protected override string? ValidateCore(Cluster cluster)
    {
        if (Towards.Count == 0) return "no node sees the second copy";
        if (Nodes.Intersect(Towards).FirstOrDefault() is { IsNone: false } node) return $"{node} cannot see its own second copy";
        return Unknown(Towards, cluster) ?? base.ValidateCore(cluster);
    }

    private protected override Action Strike(Host host, World world, FaultEffect effect)
    {
        var speak = base.Strike(host, world, effect);
        NodeId[] others = [.. world.Cluster.Nodes.Concat(world.Cluster.Clients).Except([.. Nodes, .. Towards])];
        var twin = world.Hosts.TwinOf(host);
        twin.Disk.Lose();
        foreach (var file in host.Disk.View()) twin.Disk.Format(new InitialFile(new StorageFile(file.Name), file.Visible));
        (host.Twin, twin.Believers) = (twin, Towards);
        twin.Lies.Add(new Silence(effect, others));
        world.Events.Start(twin);
        return () =>
        {
            host.Twin = null;
            twin.Lies.Clear();
            twin.Stop();
            speak();
        };
    }

    private protected override Lie LieOf(NodeId liar, World world, FaultEffect effect, Prng random) => new Silence(effect, Towards);
}
