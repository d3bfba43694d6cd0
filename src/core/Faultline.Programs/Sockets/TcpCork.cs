using Faultline.Programs.Machines;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Sockets;

/// <summary>
/// Holds back the bytes that do not fill a segment, while more are promised (<c>TCP_CORK</c>, <c>MSG_MORE</c>).
/// </summary>
/// <param name="host">The host of the socket.</param>
/// <param name="tcp">The socket.</param>
internal sealed class TcpCork(ProgramHost host, TcpSocket tcp)
{
    private const long Ceiling = Machine.Second / 5;

    private byte[] _held = [];
    private bool _hasTimer;

    /// <summary>Gets or sets <c>TCP_CORK</c>.</summary>
    public bool IsOn { get; set; }

    public int Held => _held.Length;

    /// <summary>Sends or holds as many bytes as there is room for. An urgent byte is never held.</summary>
    public TcpError Send(ReadOnlySpan<byte> bytes, MessageFlags flags, out int count)
    {
        var (hasMore, isUrgent) = (IsOn || flags.HasFlag(MSG_MORE), flags.HasFlag(MSG_OOB));
        if (!(hasMore || isUrgent || Held > 0)
            || tcp is not { HasError: false, State: TcpState.Established or TcpState.CloseWait })
            return tcp.Send(bytes, out count);

        // What is held has its room in the buffer.
        var connection = tcp.Connection!;
        count = Math.Min(bytes.Length, connection.Room - Held);
        byte[] all = [.. _held, .. bytes[..count]];
        var kept = hasMore && !isUrgent && count == bytes.Length ? all.Length % connection.SegmentBytes : 0;
        if (isUrgent && count > 0)
            connection.UrgentOut = connection.Outbound.Acknowledged + connection.Outbound.Kept + all.Length;
        connection.Write(all.AsSpan(..^kept));
        _held = all[^kept..];
        if (kept > 0 && !_hasTimer) host.Machine.After(Ceiling, Ring);
        _hasTimer |= kept > 0;
        return count == 0 && !bytes.IsEmpty ? TcpError.EAGAIN : TcpError.None;
    }

    /// <summary>Sends what is held with the next flush.</summary>
    public void Push()
    {
        if (Held > 0 && tcp.Connection is { IsWriteShut: false } connection) connection.Write(_held);
        _held = [];
    }

    private void Ring()
    {
        _hasTimer = false;
        Push();
        host.Stack.Flush();
    }
}
