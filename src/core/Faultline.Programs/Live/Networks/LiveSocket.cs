using Faultline.Programs.Http;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Transport;
using Microsoft.Win32.SafeHandles;

namespace Faultline.Programs.Live.Networks;

/// <summary>A socket of the real kernel, in the network namespace of a host.</summary>
internal sealed class LiveSocket(ProgramHost host, Doorbell bell, SafeFileHandle? accepted = null) : IRequestSocket
{
    private SafeFileHandle? _socket = accepted;

    /// <summary>The kernel tells an error only once.</summary>
    private TcpError _error;

    public bool Connect(Endpoint server, Action changed)
    {
        var address = server.ToIPEndPoint().Serialize();
        _socket = host.Sandbox.Keeper.CreateSocket(server.IsV4 ? AF_INET : AF_INET6, SOCK_STREAM);
        var result = _socket.Transfer(SystemCall.connect, address.Buffer.Span[..address.Size]);
        Watch(changed);
        if (result == -ECONNREFUSED) _error = TcpError.ECONNREFUSED;
        return result is 0 or -EINPROGRESS or -ECONNREFUSED;
    }

    public void Watch(Action changed) => bell.Watch(_socket!, changed, isEdge: true);

    public int Send(ReadOnlySpan<byte> bytes) => _error != TcpError.None
        ? 0
        : Count(_socket!.Transfer(SystemCall.sendto, bytes, (long)MSG_NOSIGNAL));

    public TcpError Receive(Span<byte> bytes, out int count)
    {
        var result = _error == TcpError.None ? _socket!.Transfer(SystemCall.read, bytes) : 0;
        count = Count(result);
        return result == -EAGAIN ? TcpError.EAGAIN : _error;
    }

    public void Close() => _socket?.Dispose();

    private int Count(long result)
    {
        if (result is < 0 and not -EAGAIN) _error = (TcpError)(int)-result;
        return (int)Math.Max(0, result);
    }
}
