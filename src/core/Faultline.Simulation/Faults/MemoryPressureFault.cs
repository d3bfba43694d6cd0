using System.Text.Json.Serialization;
using Faultline.Simulation.Worlds;

namespace Faultline.Simulation.Faults;

/// <summary>
/// Limits the memory of a node until the fault ends. A process that exceeds the limit after a step is killed, and restarted a little
/// later with the same limit.
/// </summary>
/// <remarks>A host that is down when the fault begins is not affected.</remarks>
public sealed record MemoryPressureFault : HostFault
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "memory-pressure";

    /// <summary>The number of bytes by which the process may grow.</summary>
    public required long Headroom { get; init; }

    /// <summary>The delay before a killed process is restarted. Default: 0.5 s.</summary>
    public TimeSpan? RestartAfter { get; init; }

    [JsonIgnore]
    public override string Where => FormattableString.Invariant($"{base.Where}, {Headroom:N0} bytes free");

    internal static MemoryPressureFault Draw(FaultDraw draw) => draw.At<MemoryPressureFault>(draw.OneNode()) with
    {
        Headroom = draw.Random.Below(1 << 14),
    };

    private protected override string? ValidateCore(Cluster cluster)
    {
        if (Headroom < 0) return "its headroom is below zero";
        return RestartAfter <= TimeSpan.Zero ? "its time to restart is not above zero" : base.ValidateCore(cluster);
    }

    private protected override Action Strike(Host host, World world, FaultEffect effect)
    {
        if (host.Node is not { } node) return static () => { };
        var limit = new MemoryLimit(node.MemoryInUse + Headroom, Headroom, RestartAfter ?? TimeSpan.FromMilliseconds(500), effect);
        host.MemoryLimits.Add(limit);
        host.ShowMemoryBudget();
        return () =>
        {
            host.MemoryLimits.Remove(limit);
            host.ShowMemoryBudget();
        };
    }
}
