using Faultline.Simulation.Tracing;
using Faultline.Simulation.Transport;
using Faultline.Simulation.Worlds;

namespace Faultline.Programs.Machines;

/// <summary>
/// Shows observers what programs send as <see cref="ProgramMessage"/>, without the packets of TCP itself.
/// </summary>
/// <param name="observers">The observers.</param>
/// <param name="capture">Takes all packets; null for nothing.</param>
/// <param name="sent">Takes them too, with their times and senders; null for nothing.</param>
internal sealed class ProgramTraffic(
    ObserverList observers, PacketCapture? capture, Action<TimeSpan, NodeId, IpPacket>? sent)
{
    /// <summary>The last packet that opens or closes a connection. It is shown if it turns out to be lost.</summary>
    private TraceEntry? _hidden;

    public void Translate(TraceEntry entry)
    {
        if (entry is { Kind: TraceKind.Sent, What: IpPacket whole })
        {
            capture?.Add(entry.Time, whole);
            sent?.Invoke(entry.Time, entry.Host, whole);
        }

        if (entry.Kind == TraceKind.Lost && _hidden is { } lost && lost.Number == entry.Number) observers.Show(lost);
        if (entry.What is not IpPacket packet)
        {
            observers.Show(entry);
        }
        else if (ProgramMessage.Of(packet) is { } message)
        {
            if (!message.IsControl) observers.Show(entry with { What = message });
            else if (entry.Kind == TraceKind.Sent) _hidden = entry with { What = message };
        }
    }
}
