using Faultline.Programs.Machines;
using Faultline.Programs.Sockets;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Http;

/// <summary>A socket of a host's simulated kernel.</summary>
internal sealed class SimulatedRequestSocket(ProgramHost host, TcpSocket? accepted = null) : IRequestSocket
{
    private readonly TcpSocket _socket = accepted ?? new(host.Stack, new TcpOptions());

    public bool Connect(Endpoint server, Action changed)
    {
        Watch(changed);
        return host.RouteTo(default, server) is { Error: 0, Peer: { } peer } route
            && _socket.Connect(peer, route.Source.Address, route.Target) == TcpError.EINPROGRESS;
    }

    public void Watch(Action changed) => _socket.Changed = changed;

    public int Send(ReadOnlySpan<byte> bytes)
    {
        if (_socket.State is not (TcpState.Established or TcpState.CloseWait)) return 0;
        _socket.Send(bytes, out var sent);
        return sent;
    }

    public TcpError Receive(Span<byte> bytes, out int count) => _socket.Receive(bytes, peeks: false, out count);

    public void Close() => _socket.Close();
}
