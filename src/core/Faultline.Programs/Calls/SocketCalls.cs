using Faultline.Programs.Machines;
using Faultline.Programs.Sockets;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Calls;

/// <summary>Calls that open and connect sockets.</summary>
/// <remarks>Behind each simulated socket is a real Unix socket, which carries only <see cref="PassedFiles"/>.</remarks>
internal static class SocketCalls
{
    public static Answer Socket(ProgramThread thread)
    {
        (int domain, int type) = thread.Arguments;
        if (Check(thread) is < 0 and var error) return error;
        var (machine, family, kind) = (thread.Machine, (AddressFamily)domain, type & SOCK_TYPE_MASK);
        var host = family == AF_UNIX ? thread.Process.Host : machine.Network.HostOf(thread.Process);
        return Open(thread, type, () => (family, kind) switch
        {
            (AF_NETLINK, _) => new RouteSocket(machine, host, kind),
            (AF_UNIX, SOCK_DGRAM or SOCK_RAW) => new UnixDatagrams(machine, host),
            (AF_UNIX, _) => new UnixConnection(machine, host, kind),
            (_, SOCK_DGRAM) => new DatagramSocket(machine, host, family),
            _ => new InternetStream(machine, host, family),
        });
    }

    public static Answer Socketpair(ProgramThread thread)
    {
        (int domain, int type, _, ulong ends) = thread.Arguments;
        if (Check(thread) is < 0 and var error) return error;
        if (domain != (int)AF_UNIX) return -EOPNOTSUPP;
        var credentials = Credentials.Of(thread, isEffective: true);
        thread.Tracee.Registers.Arguments = CallArguments.Of([domain, RealType(type), 0, (long)ends]);
        if (thread.RunInKernel() != 0) return Answer.Done;
        var (first, second) = (type & SOCK_TYPE_MASK) is var kind and (SOCK_STREAM or SOCK_SEQPACKET)
            ? UnixConnection.CreatePair(thread.Machine, thread.Process.Host, kind)
            : UnixDatagrams.CreatePair(thread.Machine, thread.Process.Host);
        first.IsNonblocking = second.IsNonblocking = (type & SOCK_NONBLOCK) != 0;
        first.PeerCredentials = second.PeerCredentials = credentials;
        var (one, other) = thread.Tracee.Read<(int, int)>(ends);
        (thread.Process.Files[one], thread.Process.Files[other]) = (first, second);
        return Answer.Done;
    }

    public static Answer Bind(ProgramThread thread, SimulatedSocket socket)
    {
        (_, ulong name, int length) = thread.Arguments;
        return SocketAddress.Read(thread.Tracee, name, length, out var address) is < 0 and var error
            ? error
            : socket.Bind(thread, address);
    }

    public static Answer Listen(ProgramThread thread, SimulatedSocket socket)
    {
        thread.Process.HasListened = true;
        thread.Machine.Used.Name(thread.Process);
        return socket.Listen(thread, thread.Int(1));
    }

    public static Answer Connect(ProgramThread thread, SimulatedSocket socket)
    {
        (_, ulong name, int length) = thread.Arguments;
        if (SocketAddress.Read(thread.Tracee, name, length, out var address) is < 0 and var error) return error;
        var result = socket.Connect(thread, address);
        if (result == -EAGAIN && socket is UnixSocket) return thread.OrWait(socket, result, writes: true);
        if (result is not (-EINPROGRESS or -EALREADY) || socket.IsNonblocking) return result;

        // Over loopback the answer is there at once.
        if (socket.Connect(thread, address) is var outcome and not -EALREADY) return outcome;
        var answer = thread.OrWait(socket, -EAGAIN, writes: true);
        return answer.Kind == AnswerKind.Wait ? answer : -EINPROGRESS;
    }

    /// <summary>Answers <c>accept</c> and <c>accept4</c>. Without a free descriptor, the connection waits on.</summary>
    public static Answer Accept(ProgramThread thread, SimulatedSocket listener)
    {
        (_, ulong name, ulong length, int flags) = thread.Arguments;
        if (thread.Call == SystemCall.accept) flags = 0;
        if ((flags & ~(SOCK_NONBLOCK | SOCK_CLOEXEC)) != 0) return -EINVAL;
        if (listener.CheckAccept() is < 0 and var error) return thread.OrWait(listener, error);
        if (name != 0 && !thread.Tracee.TryRead(length, out int _)) return -EFAULT;
        return Open(thread, flags, () =>
        {
            var (accepted, peer) = listener.Accept();
            if (name != 0) SocketAddress.Write(thread.Tracee, peer, name, length);
            return accepted;
        });
    }

    public static Answer Getsockname(ProgramThread thread, SimulatedSocket socket)
    {
        (_, ulong name, ulong length) = thread.Arguments;
        return SocketAddress.Write(thread.Tracee, socket.Own, name, length);
    }

    public static Answer Getpeername(ProgramThread thread, SimulatedSocket socket)
    {
        (_, ulong name, ulong length) = thread.Arguments;
        return socket.Peer is { } peer ? SocketAddress.Write(thread.Tracee, peer, name, length) : -ENOTCONN;
    }

    public static Answer Shutdown(ProgramThread thread, SimulatedSocket socket)
    {
        (_, uint how) = thread.Arguments;
        return how > SHUT_RDWR ? -EINVAL : socket.Shutdown(reading: how != SHUT_WR, writing: how != SHUT_RD);
    }

    private static long RealType(int flags) => SOCK_DGRAM | (flags & ~SOCK_TYPE_MASK);

    private static Answer Open(ProgramThread thread, int flags, Func<SimulatedSocket> create)
    {
        thread.Tracee.Registers.Call = SystemCall.socket;
        thread.Tracee.Registers.Arguments = CallArguments.Of([(long)AF_UNIX, RealType(flags)]);
        return thread.Open(() =>
        {
            var socket = create();
            socket.IsNonblocking = (flags & SOCK_NONBLOCK) != 0;
            return socket;
        });
    }

    /// <summary>Checks the family, type and protocol of a new socket, and names those that are not simulated.</summary>
    /// <remarks>Raw packets are refused as for a process without <c>CAP_NET_RAW</c>.</remarks>
    private static long Check(ProgramThread thread)
    {
        (int family, int type, int protocol) = thread.Arguments;
        var kind = type & SOCK_TYPE_MASK;
        if ((type & ~(SOCK_TYPE_MASK | SOCK_NONBLOCK | SOCK_CLOEXEC)) != 0 || kind > SOCK_PACKET) return -EINVAL;
        var (error, name) = ((AddressFamily)family, kind, protocol) switch
        {
            (AF_UNIX, SOCK_STREAM or SOCK_DGRAM or SOCK_RAW or SOCK_SEQPACKET, 0 or (int)AF_UNIX)
                or (AF_INET or AF_INET6, SOCK_STREAM, 0 or IPPROTO_TCP)
                or (AF_INET or AF_INET6, SOCK_DGRAM, 0 or IPPROTO_UDP)
                or (AF_NETLINK, SOCK_RAW or SOCK_DGRAM, NETLINK_ROUTE) => (0, ""),
            (AF_INET or AF_INET6, SOCK_RAW, not 0) or (AF_PACKET, _, _) => (EPERM, nameof(EPERM)),
            (AF_INET, SOCK_DGRAM, IPPROTO_ICMP) or (AF_INET6, SOCK_DGRAM, IPPROTO_ICMPV6) => (EACCES, nameof(EACCES)),
            (AF_UNIX or AF_INET or AF_INET6, SOCK_STREAM or SOCK_DGRAM or SOCK_RAW, _)
                or (AF_NETLINK, SOCK_DGRAM or SOCK_RAW, _) => (EPROTONOSUPPORT, nameof(EPROTONOSUPPORT)),
            (AF_UNIX or AF_INET or AF_INET6 or AF_NETLINK, _, _) => (ESOCKTNOSUPPORT, nameof(ESOCKTNOSUPPORT)),
            _ => (EAFNOSUPPORT, nameof(EAFNOSUPPORT)),
        };
        if (error == 0) return 0;
        var what = protocol == IPPROTO_MPTCP
            ? nameof(IPPROTO_MPTCP)
            : FormattableString.Invariant($"socket({family}, {kind}, {protocol})");
        thread.Differs(what, $"fails with {name}");
        return -error;
    }
}
