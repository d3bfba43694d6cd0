using System.Text.Json.Serialization;
using Faultline.Simulation.Worlds;

namespace Faultline.Simulation.Faults;

/// <summary>
/// A host has a slow processor: every step takes longer, and incoming work is queued. Other hosts do not see it as failed.
/// </summary>
public sealed record SlowCpuFault : HostFault
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "slow-cpu";

    private static readonly TimeSpan Max = TimeSpan.FromMinutes(1);

    /// <summary>The additional time for each message, request, timer and disk completion.</summary>
    public required TimeSpan Step { get; init; }

    [JsonIgnore]
    public override string Where => $"{base.Where} by {Duration.Format(Step)} a step";

    internal static SlowCpuFault Draw(FaultDraw draw) => draw.At<SlowCpuFault>(draw.OneNode()) with
    {
        Step = draw.Between(TimeSpan.FromMicroseconds(100), TimeSpan.FromMilliseconds(10)),
    };

    private protected override string? ValidateCore(Cluster cluster) => Step <= TimeSpan.Zero || Step > Max
        ? $"a step that takes {Duration.Format(Step)} longer is not slow: give a time above zero and at most {Duration.Format(Max)}"
        : base.ValidateCore(cluster);

    private protected override Action Strike(Host host, World world, FaultEffect effect) =>
        world.Steps.ProcessorOf(host).SlowDown(Step.Ticks, effect);
}
