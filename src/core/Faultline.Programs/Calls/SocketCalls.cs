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
        var isRoute = family == AF_NETLINK && protocol == NETLINK_ROUTE;
        if (!isRoute && family is not (AF_INET or AF_INET6 or AF_UNIX)) return -EAFNOSUPPORT;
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
        if (address.Family != AF_UNIX)
        {
            var result = socket.Bind(address);
            if (result == 0 && socket is DatagramSocket) thread.Machine.Network.Add(socket);
            return result;
        }

        // The kernel creates the file by which others find the socket.
        if (thread.RunInKernel() != 0) return Answer.Done;
        socket.Own = SocketAddress.Read(thread, name, length);
        if (socket is DatagramSocket) thread.Machine.Network.Add(socket);
        return Answer.Done;
    }

    public static Answer Listen(ProgramThread thread, SimulatedSocket socket) =>
        socket is ConnectionSocket stream ? stream.Listen(backlog: thread.Int(1)) : -EOPNOTSUPP;

    public static Answer Connect(ProgramThread thread, SimulatedSocket socket)
    {
        (_, ulong name, ulong length) = thread.Arguments;
        if (socket is RouteSocket) return 0;
        var address = SocketAddress.Read(thread, name, length);
        if (socket is DatagramSocket datagram) return datagram.Connect(address);
        var stream = (ConnectionSocket)socket;
        var result = stream.Connect(address);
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
        if (socket is not ConnectionSocket { IsReachable: true } listener) return -EINVAL;
        if (listener.Accept() is not { } accepted) return thread.OrWait(listener, -EAGAIN);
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
        return socket is ConnectionSocket stream ? stream.Shutdown(reading: how != SHUT_WR, writing: how != SHUT_RD) : 0;
    }
}
