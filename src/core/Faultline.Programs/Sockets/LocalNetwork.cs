using Faultline.Programs.Machines;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Sockets;

/// <summary>The sockets of programs that others can reach.</summary>
internal sealed class LocalNetwork
{
    private readonly List<SimulatedSocket> _bound = [];

    /// <summary>Gets or sets what carries the packets that leave a host; null if the world's links do.</summary>
    public IGateway? Gateway { get; set; }

    /// <summary>Gives a datagram to the socket at its address, if there is one.</summary>
    public void Deliver(ProgramHost host, Datagram datagram)
    {
        if (SocketAddress.Of(datagram.To(), AF_INET) is var to && host.Has(to.Ip))
            Find<DatagramSocket>(host, to)?.Arrive(datagram.Bytes.ToArray(), SocketAddress.Of(datagram.From(), AF_INET));
    }

    /// <summary>Finds who listens at an address.</summary>
    /// <typeparam name="T">The kind of socket.</typeparam>
    /// <param name="host">The host of the address.</param>
    /// <param name="address">The address.</param>
    /// <returns>The socket that was bound last, or null.</returns>
    public T? Find<T>(ProgramHost host, SocketAddress address)
        where T : SimulatedSocket =>
        (T?)_bound.FindLast(socket => socket is T { IsReachable: true } && socket.Host == host && Matches(socket, address));

    /// <summary>Gets whether a program accepts connections from other hosts.</summary>
    /// <param name="host">Its host.</param>
    /// <param name="port">The port; null for any.</param>
    public bool IsListening(ProgramHost host, int? port) => _bound.Exists(socket =>
        socket is InternetStream { IsReachable: true, Own: { Port: > 0, IsLoopback: false } own } && socket.Host == host
        && (port is null || own.Port == port));

    /// <summary>Gets whether a socket of the same kind has an address.</summary>
    public bool IsTaken(SimulatedSocket other, SocketAddress address) =>
        _bound.Exists(socket => socket.GetType() == other.GetType() && socket.Host == other.Host && socket != other
            && socket.IsReachable && socket.Own.Port == address.Port && Overlap(socket, other, address));

    /// <summary>Lets others find a socket.</summary>
    public void Add(SimulatedSocket socket)
    {
        if (_bound.Contains(socket)) return;
        if (IsFirst(socket)) Gateway?.Change(socket, isOpen: true);
        _bound.Add(socket);
    }

    /// <summary>Removes a socket that has been closed.</summary>
    public void Remove(SimulatedSocket socket)
    {
        if (_bound.Remove(socket) && IsFirst(socket)) Gateway?.Change(socket, isOpen: false);
    }

    /// <summary>Gets whether others reach a port only through this socket.</summary>
    private bool IsFirst(SimulatedSocket socket) =>
        socket.Own is { Port: > 0, IsLoopback: false } && !_bound.Exists(other => other.GetType() == socket.GetType()
            && other.Host == socket.Host && other.Own.Port == socket.Own.Port && !other.Own.IsLoopback);

    private static bool Matches(SimulatedSocket socket, SocketAddress address)
    {
        if (socket.Family == AF_UNIX || address.Family == AF_UNIX)
        {
            // Many paths can lead to one file. An abstract name has none.
            return socket.Family == address.Family && socket.Own.File == address.File
                && (address.File is not null || socket.Own.Path == address.Path);
        }

        if (socket.Own.Port != address.Port) return false;

        // An IPv6 socket also takes IPv4, unless the program wants otherwise.
        if (address.IsSixLoopback ? socket.Family != AF_INET6 : socket.IsSixOnly) return false;
        return socket.Own.Ip == 0 || address.Ip == 0 || IsSame(socket.Own, address);
    }

    private static bool Overlap(SimulatedSocket socket, SimulatedSocket other, SocketAddress address)
    {
        if (socket.Family != other.Family && (socket.IsSixOnly || other.IsSixOnly)) return false;
        return socket.Own.Ip == 0 || address.Ip == 0 || IsSame(socket.Own, address);
    }

    private static bool IsSame(SocketAddress one, SocketAddress other) => one.Ip == other.Ip && one.IsSixLoopback == other.IsSixLoopback;
}
