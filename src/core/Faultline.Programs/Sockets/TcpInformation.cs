using System.Runtime.InteropServices;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Sockets;

/// <summary>The kernel's <c>tcp_info</c>, up to <c>tcpi_total_retrans</c>, as Linux 3 had it.</summary>
internal static class TcpInformation
{
    private const int Size = 104;

    /// <summary>The places of its fields: the first ones in bytes, the others in numbers of 32 bits.</summary>
    private const int State = 0, Retransmits = 2, Probes = 3, Backoff = 4;
    private const int Rto = 2, SndMss = 4, RcvMss = 5, Unacked = 6, Sacked = 7, LastDataRecv = 13, LastAckRecv = 14;
    private const int Rtt = 17, RttVar = 18, SndCwnd = 20, TotalRetrans = 25;

    public static byte[] Of(TcpSocket socket)
    {
        var bytes = new byte[Size];
        var numbers = MemoryMarshal.Cast<byte, int>(bytes.AsSpan());
        bytes[State] = (byte)socket.State;
        if (socket.Connection is not { Outbound: var outbound, RoundTrip: var trip, SegmentBytes: var size } connection)
        {
            (numbers[Unacked], numbers[Sacked]) = (socket.Waiting, socket.Backlog);
            return bytes;
        }

        (bytes[Probes], bytes[Backoff]) = ((byte)connection.Probes, (byte)trip.BackOffs);
        bytes[Retransmits] = outbound.IsInFlight ? bytes[Backoff] : default;
        numbers[Rto] = Micro(trip.Timeout);
        (numbers[Rtt], numbers[RttVar]) = (Micro(trip.Smoothed), Micro(trip.Deviation));
        (numbers[SndMss], numbers[RcvMss], numbers[SndCwnd]) = (size, size, outbound.CongestionWindow / size);
        numbers[Unacked] = (int)((outbound.Highest - outbound.Acknowledged + size - 1) / size);
        numbers[LastDataRecv] = numbers[LastAckRecv] = (int)(connection.Silence / TimeSpan.TicksPerMillisecond);
        numbers[TotalRetrans] = connection.Retransmissions;
        return bytes;
    }

    private static int Micro(long ticks) => (int)(ticks / TimeSpan.TicksPerMicrosecond);
}
