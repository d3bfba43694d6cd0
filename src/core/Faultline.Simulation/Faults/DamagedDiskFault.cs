using System.Text.Json.Serialization;
using Faultline.Simulation.Disks;
using Faultline.Simulation.Worlds;

namespace Faultline.Simulation.Faults;

/// <summary>Silently damages sectors with durable data when the fault begins. Only readers that verify their data notice.</summary>
public sealed record DiskCorruptionFault : HostFault
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "disk-corruption";

    /// <summary>The maximum number of damaged sectors (512 bytes each) per disk. Default: 1.</summary>
    public int? Sectors { get; init; }

    /// <summary>The kind of damage. Default: bit flips.</summary>
    public SectorDamage Damage { get; init; }

    /// <summary>The only file that is affected; null for any.</summary>
    public string? File { get; init; }

    [JsonIgnore]
    public override IReadOnlyList<NodeId> DamagedDisks => Nodes;

    [JsonIgnore]
    public override string Where => FormattableString.Invariant(
        $"{base.Where}, {DamageWord} in {Sectors ?? 1} sectors of {File ?? "any file"}");

    internal string DamageWord => new SectorDamageConverter().WordOf(Damage);

    internal static DiskCorruptionFault Draw(FaultDraw draw) => draw.At<DiskCorruptionFault>(draw.OneVictim()) with
    {
        Sectors = draw.Random.Below(8) + 1,
        Damage = draw.Random.Pick([SectorDamage.BitFlips, SectorDamage.Garbage, SectorDamage.Misdirected]),
    };

    private protected override string? ValidateCore(Cluster cluster) => Sectors < 1 ? "it damages no sector" : base.ValidateCore(cluster);

    private protected override Action Strike(Host host, World world, FaultEffect effect)
    {
        effect.Add(EffectUnit.SectorsDamaged, host.Disk.Damage(Sectors ?? 1, Damage, File));
        host.Disk.RealFiles?.Damage(this, effect);
        return static () => { };
    }
}

/// <summary>A disk is permanently lost. The host is down until the fault ends, and restarts with an empty disk.</summary>
/// <remarks>The new disk does not even have the files from before the first start, unless an operator formats it.</remarks>
public sealed record DiskLossFault : OutageFault
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "disk-loss";

    /// <summary>Whether an operator formats the new disk as for a new node, which the node is not. Default: false.</summary>
    /// <remarks>It counts for the members that the cluster began with. Others always get an empty disk, as operators are told.</remarks>
    public bool Formatted { get; init; }

    /// <summary>
    /// How old the disk is that comes back, as from a snapshot. Only for Linux programs. Default: null, it is empty.
    /// </summary>
    public TimeSpan? Age { get; init; }

    [JsonIgnore]
    public override IReadOnlyList<NodeId> DamagedDisks => Nodes;

    /// <summary>Every other disk is formatted. The start decides that, so that each seed still draws the same faults.</summary>
    internal static DiskLossFault Draw(FaultDraw draw) =>
        draw.At<DiskLossFault>(draw.OneVictim()) with { Formatted = draw.FormatsDisks && draw.Start.Ticks % 2 == 1 };

    [JsonIgnore]
    public override string Where => base.Where + (Formatted ? ", formatted" : "")
        + (Age is { } age ? $", back as it was {Duration.Format(age)} before" : "");

    private protected override string? ValidateCore(Cluster cluster) =>
        Age <= TimeSpan.Zero ? "its age is not above zero: leave it out for an empty disk" : base.ValidateCore(cluster);

    public override IEnumerable<Fault> Simpler(Cluster cluster)
    {
        if (Formatted) yield return this with { Formatted = false };
        foreach (var simpler in base.Simpler(cluster)) yield return simpler;
    }

    private protected override Action Strike(Host host, World world, FaultEffect effect)
    {
        host.Disk.Lose();
        if (Formatted && world.Cluster.Members.Contains(host.Id)) world.Hosts.Format(host);
        effect.Add(EffectUnit.DisksLost, 1);
        var restore = world.Outages.TakeDown(host, effect, losesPower: true);
        host.Disk.RealFiles?.Lose(this, effect);
        return restore;
    }
}
