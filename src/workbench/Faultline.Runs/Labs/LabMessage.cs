using Faultline.Maelstrom;
using Faultline.Maelstrom.Labs;
using Faultline.Simulation.Tracing;

namespace Faultline.Workbench.Labs;

/// <summary>A message that a node has sent to another node or to a client, and what has become of it.</summary>
internal sealed class LabMessage(TraceEntry send)
{
    public long Number => send.Number;

    public TimeSpan Sent => send.Time;

    public NodeId From => send.Host;

    public NodeId To => send.Peer;

    public Envelope Envelope => (Envelope)send.What!;

    /// <summary>Its type and its fields.</summary>
    public string Text => LabWords.Message(Envelope);

    /// <summary>When it has arrived; twice if it was duplicated.</summary>
    public List<TimeSpan> Arrivals { get; } = [];

    /// <summary>Whether the network has dropped it, or its receiver was down.</summary>
    public bool IsLost { get; private set; }

    /// <summary>Gets those of a failing run up to its failure.</summary>
    public static IReadOnlyList<LabMessage> AllOf(BrokenRule broken)
    {
        var messages = new OrderedDictionary<long, LabMessage>();
        foreach (var step in broken.Run.Steps!.Entries.TakeWhile(step => step.Time <= broken.Time))
        {
            if (step is { Kind: TraceKind.Sent, Host.IsClient: false } && step.Peer != step.Host)
                messages.Add(step.Number, new LabMessage(step));
            else if (step.Kind == TraceKind.Arrived && messages.TryGetValue(step.Number, out var arrived))
                arrived.Arrivals.Add(step.Time);
            else if (step.Kind is TraceKind.Lost or TraceKind.Missed && messages.TryGetValue(step.Number, out var lost))
                lost.IsLost = lost.Arrivals.Count == 0;
        }

        return [.. messages.Values];
    }
}
