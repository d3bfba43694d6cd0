using System.Text.Json.Serialization;
using Faultline.Simulation.Worlds;

namespace Faultline.Simulation.Faults;

/// <summary>
/// An operator runs a command on nodes of Linux programs, for example to transfer the leadership or to compact a log.
/// </summary>
/// <remarks>The command starts with the fault, and runs to its own end. It has an effect if it exits with 0.</remarks>
public sealed record ActionFault : HostFault
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "action";

    /// <summary>The name of the command among the <c>actions</c> of the node.</summary>
    public required string Action { get; init; }

    [JsonIgnore]
    public override string Where => $"{base.Where}, {Action}";

    internal override NodeId? First => Nodes is [{ IsClient: false } first, ..] ? first : null;

    private protected override string? ValidateCore(Cluster cluster) =>
        Forever ? "an action does not last forever: remove `forever`" : base.ValidateCore(cluster);

    private protected override string? Shared(Fault other) => null;

    private protected override Action Strike(Host host, World world, FaultEffect effect)
    {
        world.Act?.Invoke(host.Id, Action, effect);
        return static () => { };
    }
}
