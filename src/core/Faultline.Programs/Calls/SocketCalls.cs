using Faultline.Programs.Machines;
using Faultline.Programs.Sockets;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Calls;

/// <summary>Calls that open and connect sockets.</summary>
/// <remarks>Behind each simulated socket is a real Unix socket that is never connected.</remarks>
internal static class SocketCalls
{
    public static Answer Socket(ProgramThread thread)
    {
        (int domain, int type, int protocol) = thread.Arguments;
        var (family, kind) = ((AddressFamily)domain, type & SOCK_TYPE_MASK);
        var isNonblocking = FileCalls.IsNonblocking((ulong)type);
        var isRoute = family == AF_NETLINK;
        if (Check(thread) is < 0 and var error) return error;
        if (family == AF_UNIX && kind == SOCK_RAW) kind = SOCK_DGRAM;
        thread.Tracee.Registers.Arguments = CallArguments.Of([(long)AF_UNIX, type]);
        var (machine, host) = (thread.Machine, thread.Process.Host);
        return thread.Open(() => isRoute ? new RouteSocket(machine, host) { IsNonblocking = isNonblocking }
            : kind == SOCK_DGRAM ? new DatagramSocket(machine, host, family) { IsNonblocking = isNonblocking }
            : family == AF_UNIX ? new UnixSocket(machine, host, kind) { IsNonblocking = isNonblocking }
            : new InternetStream(machine, host, family) { IsNonblocking = isNonblocking });
    }

    public static Answer Socketpair(ProgramThread thread)
    {
        (_, int type, _, ulong ends) = thread.Arguments;
        if (Check(thread) is < 0 and var error) return error;
        if (thread.RunInKernel() != 0) return Answer.Done;
        var (first, second) = UnixSocket.CreatePair(thread.Machine, thread.Process.Host, type & SOCK_TYPE_MASK);
        first.IsNonblocking = second.IsNonblocking = FileCalls.IsNonblocking((ulong)type);
        thread.Process.Files[thread.Tracee.Read<int>(ends)] = first;
        thread.Process.Files[thread.Tracee.Read<int>(ends + sizeof(int))] = second;
        return Answer.Done;
    }

    public static Answer Bind(ProgramThread thread, SimulatedSocket socket)
    {
        (_, ulong name, ulong length) = thread.Arguments;
        if (socket is RouteSocket) return 0;
        var address = SocketAddress.Read(thread, name, length);
        if (length > SocketAddress.MaxBytes || address.Family == AF_UNSPEC) return -EINVAL;
        if (socket.Family != AF_UNIX) return socket.Bind(address);
        if (address.Family != AF_UNIX || length > SocketAddress.MaxUnixBytes) return -EINVAL;
        if (socket.Own.Path is not null) return address.Path is null ? 0 : -EINVAL;
        var network = thread.Machine.Network;
        if (address.Path is null or ['\0', ..])
        {
            var chosen = address.Path ?? network.DrawName();
            if (network.IsTaken(socket, chosen)) return -EADDRINUSE;
            socket.Own = address with { Path = chosen };
            network.Add(socket);
            return 0;
        }

        // The kernel creates the file by which others find the socket.
        if (thread.RunInKernel() != 0) return Answer.Done;
        socket.Own = SocketAddress.Read(thread, name, length);
        network.Add(socket);
        return Answer.Done;
    }

    public static Answer Listen(ProgramThread thread, SimulatedSocket socket) =>
        socket is ConnectionSocket stream ? stream.Listen(backlog: thread.Int(1)) : -EOPNOTSUPP;

    public static Answer Connect(ProgramThread thread, SimulatedSocket socket)
    {
        (_, ulong name, ulong length) = thread.Arguments;
        if (socket is RouteSocket) return 0;
        var address = SocketAddress.Read(thread, name, length);
        if (length is < 2 or > SocketAddress.MaxBytes) return -EINVAL;
        if (socket is DatagramSocket datagram) return datagram.Connect(address);
        var stream = (ConnectionSocket)socket;
        var result = stream.Connect(address);
        if (result == -EAGAIN) return thread.OrWait(stream, result, writes: true);
        if (result is not (-EINPROGRESS or -EALREADY) || stream.IsNonblocking) return result;

        // Over loopback the answer is there at once.
        if (stream.Connect(address) is var outcome and not -EALREADY) return outcome;
        var answer = thread.OrWait(stream, -EAGAIN, writes: true);
        return answer.Kind == AnswerKind.Wait ? answer : -EINPROGRESS;
    }

    /// <summary>Answers <c>accept</c> and <c>accept4</c>.</summary>
    public static Answer Accept(ProgramThread thread, SimulatedSocket socket)
    {
        (_, ulong name, ulong length, ulong flags) = thread.Arguments;
        if (thread.Call == SystemCall.accept) flags = 0;
        if (((int)flags & ~(SOCK_NONBLOCK | SOCK_CLOEXEC)) != 0) return -EINVAL;
        if (socket is not ConnectionSocket listener) return -EOPNOTSUPP;
        if (!listener.IsReachable) return -EINVAL;
        if (listener.Accept() is not { } accepted)
            return listener is UnixSocket { HasStoppedListening: true } ? -EINVAL : thread.OrWait(listener, -EAGAIN);
        accepted.IsNonblocking = FileCalls.IsNonblocking(flags);
        ref var registers = ref thread.Tracee.Registers;
        registers.Call = SystemCall.socket;
        registers.Arguments = CallArguments.Of([(long)AF_UNIX, SOCK_STREAM | (long)flags]);
        var descriptor = thread.RunInKernel();
        if (descriptor < 0) return Answer.Done;
        thread.Process.Files[(int)descriptor] = accepted;
        accepted.Peer.Write(thread.Tracee, name, length);
        return Answer.Done;
    }

    public static Answer Getsockname(ProgramThread thread, SimulatedSocket socket)
    {
        (_, ulong name, ulong length) = thread.Arguments;
        socket.Own.Write(thread.Tracee, name, length);
        return 0;
    }

    public static Answer Getpeername(ProgramThread thread, SimulatedSocket socket)
    {
        (_, ulong name, ulong length) = thread.Arguments;
        if (!socket.IsConnected) return -ENOTCONN;
        socket.Peer.Write(thread.Tracee, name, length);
        return 0;
    }

    public static Answer Shutdown(ProgramThread thread, SimulatedSocket socket)
    {
        (_, uint how) = thread.Arguments;
        if (how > SHUT_RDWR) return -EINVAL;
        var (reading, writing) = (how != SHUT_WR, how != SHUT_RD);
        return socket switch
        {
            ConnectionSocket stream => stream.Shutdown(reading, writing),
            DatagramSocket datagram => datagram.Shutdown(reading, writing),
            _ => -EOPNOTSUPP,
        };
    }

    /// <summary>Checks the family, type and protocol of a new socket, and names those that are not simulated.</summary>
    private static long Check(ProgramThread thread)
    {
        (int family, int type, int protocol) = thread.Arguments;
        if ((type & ~(SOCK_TYPE_MASK | SOCK_NONBLOCK | SOCK_CLOEXEC)) != 0) return -EINVAL;
        var kind = type & SOCK_TYPE_MASK;
        var (error, name) = ((AddressFamily)family, kind, protocol) switch
        {
            (AF_UNIX, SOCK_STREAM or SOCK_DGRAM or SOCK_RAW or SOCK_SEQPACKET, 0 or (int)AF_UNIX)
                or (AF_INET or AF_INET6, SOCK_STREAM, 0 or IPPROTO_TCP)
                or (AF_INET or AF_INET6, SOCK_DGRAM, 0 or IPPROTO_UDP)
                or (AF_NETLINK, SOCK_RAW or SOCK_DGRAM, NETLINK_ROUTE) => (0, ""),
            (AF_INET or AF_INET6, SOCK_RAW, not 0) => (EPERM, nameof(EPERM)),
            (AF_UNIX or AF_INET or AF_INET6 or AF_NETLINK, SOCK_STREAM or SOCK_DGRAM or SOCK_RAW, _) =>
                (EPROTONOSUPPORT, nameof(EPROTONOSUPPORT)),
            (AF_UNIX or AF_INET or AF_INET6 or AF_NETLINK, _, _) => (ESOCKTNOSUPPORT, nameof(ESOCKTNOSUPPORT)),
            _ => (EAFNOSUPPORT, nameof(EAFNOSUPPORT)),
        };
        if (error != 0) thread.Differs(FormattableString.Invariant($"socket({family}, {kind}, {protocol})"), $"fails with {name}");
        return -error;
    }
}
