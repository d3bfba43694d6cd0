using Faultline.Simulation.Disks;
using Faultline.Simulation.Moments;

namespace Faultline.Maelstrom.Labs;

/// <summary>How a node goes down.</summary>
/// <remarks>
/// A run has either crashes or power losses. With both, a node would have to fsync what it reads during recovery,
/// which no task asks for.
/// </remarks>
/// <param name="Keeps">What a power loss leaves of unsynced changes; null for a crash of the process.</param>
internal sealed record Outage(Survivors? Keeps)
{
    public static Outage Crash { get; } = new(Keeps: null);

    public static Outage PowerLoss { get; } = new(Survivors.Nothing);

    /// <summary>Gets the moment just after a node has sent its next message.</summary>
    public static Moment AfterMessage(NodeId node) => new() { Event = Moment.Message, Node = node };

    /// <summary>Gets the moment of one of a node's next changes to a file, or fsyncs.</summary>
    public static Moment AtDiskStep(NodeId node, int step) => new() { Event = Moment.Disk, Node = node, Count = step };

    /// <summary>Gets an outage of the same kind that leaves a change half done, if this kind can.</summary>
    public Outage Untidy(Prng random) => Keeps is null
        ? this
        : new(random.Pick([Survivors.Torn, Survivors.Metadata, Survivors.Names, Survivors.Random]));
}
