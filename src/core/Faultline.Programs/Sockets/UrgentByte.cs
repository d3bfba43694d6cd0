using Faultline.Simulation.Transport;

namespace Faultline.Programs.Sockets;

/// <summary>
/// The last byte that the other end has sent out of band (<c>MSG_OOB</c>), while reads have not passed it.
/// </summary>
/// <remarks>It keeps its place in the stream, the mark. Reads stop there, and then leave it out.</remarks>
/// <param name="socket">The receiver.</param>
/// <param name="connection">Its connection.</param>
internal sealed class UrgentByte(InternetStream socket, TcpConnection connection)
{
    private bool _isTaken;

    /// <summary>Gets the place behind it.</summary>
    public long End { get; } = connection.UrgentIn;

    /// <summary>Gets the number of unread bytes before the mark; negative if reads have passed it.</summary>
    public long Distance => End - 1 - (connection.Inbound.Received - connection.Inbound.Unread);

    /// <summary>Gets <c>POLLPRI</c>.</summary>
    public bool IsWaiting => HasArrived && !_isTaken;

    /// <summary>Gets whether the next byte of the stream is one that a read leaves out.</summary>
    public bool IsInTheWay => Distance == 0 && HasArrived && !IsInline;

    /// <summary>Gets <c>FIONREAD</c>.</summary>
    public int Available => HasArrived && !IsInline ? (int)Distance : connection.Inbound.Available;

    private bool HasArrived => Distance >= 0 && Distance < connection.Inbound.Available;

    private bool IsInline => socket.Option(SOL_SOCKET, SO_OOBINLINE) != 0;

    /// <summary>Drops it if it is next in the stream. Otherwise a later one makes it an ordinary byte.</summary>
    public void StepOver()
    {
        if (IsInTheWay) connection.Read(stackalloc byte[1], peeks: false);
    }

    /// <summary>Reads it out of band, which works once.</summary>
    /// <returns>The byte, or a negative error number.</returns>
    public int Take(bool peeks)
    {
        if (IsInline || _isTaken) return -EINVAL;
        if (!HasArrived) return -EAGAIN;
        var bytes = new byte[Distance + 1];
        connection.Inbound.Read(bytes, peeks: true);
        _isTaken = !peeks;
        return bytes[^1];
    }
}
