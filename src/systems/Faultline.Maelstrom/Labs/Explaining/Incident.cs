using Faultline.Model.Operations;
using Faultline.Simulation.Faults;

namespace Faultline.Maelstrom.Labs.Explaining;

/// <summary>What has happened in a failing run, up to its failure.</summary>
/// <remarks>The run is shrunk first, so each request and each fault that is left is a part of the cause.</remarks>
internal sealed class Incident
{
    /// <summary>The name of the broken rule.</summary>
    public required string Rule { get; init; }

    /// <summary>The operation with the wrong response; null if a node has broken the protocol.</summary>
    public required HistoryEntry? Wrong { get; init; }

    public required LabHistory History { get; init; }

    /// <summary>The faults that had an effect.</summary>
    public required IReadOnlyList<Fault> Faults { get; init; }

    public required IReadOnlyList<NodeStep> Steps { get; init; }

    /// <summary>The messages that left a node before a write that an outage then prevented or could take.</summary>
    public required IReadOnlyList<NodeStep> EarlyMessages { get; init; }

    public bool BreaksProtocol => Rule == Problem.Protocol.Name;

    public int Outages => Faults.Count(static fault => fault is OutageFault);

    /// <summary>Whether messages between nodes were lost or delayed.</summary>
    public bool HasBadNetwork => Has<PartitionFault>() || Has<LossFault>() || Has<DelayFault>();

    /// <summary>Whether all requests went to one node, so that no message between nodes is to blame.</summary>
    public bool IsAtOneNode => History.Sent.Select(History.NodeOf).Distinct().Count() == 1;

    /// <summary>Whether two requests overlap.</summary>
    public bool HasRivals => History.Sent.Any(one => History.Sent.Any(
        other => one.Invoked < other.Invoked && other.Invoked < one.Completed));

    public IEnumerable<Operation> Operations => History.Sent.Select(static entry => entry.Operation);

    public bool Breaks(string rule) => Rule == rule;

    public bool Has<TFault>() where TFault : Fault => Faults.Any(static fault => fault is TFault);
}
