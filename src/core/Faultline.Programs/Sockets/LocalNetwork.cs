using Faultline.Programs.Machines;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Sockets;

/// <summary>The sockets of programs that others can reach.</summary>
internal sealed class LocalNetwork
{
    private readonly List<SimulatedSocket> _bound = [];
    private int _names;

    /// <summary>Gets or sets what carries the packets that leave a host; null if the world's links do.</summary>
    public IGateway? Gateway { get; set; }

    /// <summary>Gives a datagram to the socket at its address, if there is one.</summary>
    public void Deliver(ProgramHost host, Datagram datagram)
    {
        var (to, from) = (SocketAddress.Of(datagram.To(), AF_INET), SocketAddress.Of(datagram.From(), AF_INET));
        if (!host.Has(to.Ip)) return;
        if (FindReceiver(host, to, from) is { } receiver) receiver.Arrive(datagram.Bytes.ToArray(), from);
        else if (host.Has(from.Ip)) FindReceiver(host, from, to)?.Refuse();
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

    /// <summary>Gets whether another socket of UDP has an address, and does not share it.</summary>
    public bool IsTaken(DatagramSocket other, SocketAddress address, bool mayShare = true) => _bound.Exists(socket =>
        socket is DatagramSocket && socket.Host == other.Host && socket != other && socket.Own.Port == address.Port
        && Overlap(socket, other, address)
        && !(mayShare && (socket.Option(SO_REUSEADDR) & other.Option(SO_REUSEADDR)) != 0)
        && !(mayShare && (socket.Option(SO_REUSEPORT) & other.Option(SO_REUSEPORT)) != 0));

    /// <summary>Gets a name for a Unix socket whose program does not care.</summary>
    public string DrawName() => FormattableString.Invariant($"\0{++_names:x5}");

    /// <summary>Gets whether a Unix socket of the same type has an abstract name.</summary>
    public bool IsTaken(SimulatedSocket other, string name) =>
        _bound.Exists(socket => socket.Host == other.Host && socket.Kind == other.Kind && socket.Own.Path == name);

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

    /// <summary>Finds the socket with the most exact addresses. Those of <c>SO_REUSEPORT</c> share the senders.</summary>
    private DatagramSocket? FindReceiver(ProgramHost host, SocketAddress to, SocketAddress from)
    {
        var sockets = _bound.OfType<DatagramSocket>()
            .Where(socket => socket.Host == host && Matches(socket, to) && socket.Hears(from)).ToList();
        if (sockets.Count <= 1) return sockets.FirstOrDefault();
        var best = sockets.Max(Exactness);
        sockets.RemoveAll(socket => Exactness(socket) < best);
        return sockets[^1].Option(SO_REUSEPORT) == 0
            ? sockets[^1]
            : sockets[(int)(StableHash.Mix(from.Ip, (ulong)from.Port) % (ulong)sockets.Count)];

        static int Exactness(DatagramSocket socket) => (socket.IsConnected ? 2 : 0) + (socket.Own.Ip != 0 ? 1 : 0);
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
