using Faultline.Programs.Machines;
using Faultline.Programs.Sockets;
using static Faultline.Programs.Calls.Support;
using static Faultline.Programs.Linux.SystemCall;

namespace Faultline.Programs.Calls.Table;

/// <summary>The rows of the <see cref="SystemCallTable"/> for sockets.</summary>
internal static class SocketRows
{
    public static readonly SystemCallRow[] All =
    [
        new(socket, 41, 198, Partial, SocketCalls.Socket,
            Note: "Only `AF_INET`, `AF_INET6`, `AF_UNIX` and `NETLINK_ROUTE`."),
        new(connect, 42, 203, Partial, OnSocket(SocketCalls.Connect),
            Note: "A connected UDP socket still receives from everybody."),
        new(accept, 43, 202, Full, OnSocket(SocketCalls.Accept)),
        new(sendto, 44, 206, Partial, OnSocket(SocketMessageCalls.Sendto),
            Note: "As `write`. No multicast. A datagram is cut to 65,507 bytes."),
        new(recvfrom, 45, 207, Partial, OnSocket(SocketMessageCalls.Recvfrom),
            Note: "As `read`. Of the flags, only `MSG_PEEK`, `MSG_WAITALL` and `MSG_DONTWAIT` count."),
        new(sendmsg, 46, 211, Partial, OnSocket(SocketMessageCalls.Sendmsg),
            Note: "As `sendto`. Of control messages, only `SCM_RIGHTS` over a socket pair arrives."),
        new(recvmsg, 47, 212, Partial, OnSocket(SocketMessageCalls.Recvmsg), Note: "As `recvfrom`. Reports no flags."),
        new(shutdown, 48, 210, Partial, OnSocket(SocketCalls.Shutdown),
            Note: "Does nothing to a Unix listener or a datagram socket."),
        new(bind, 49, 200, Partial, OnSocket(SocketCalls.Bind), Emulated.Paths,
            Note: "No `SO_REUSEPORT` for UDP. Of an IPv6 address, only the last four bytes count."),
        new(listen, 50, 201, Partial, OnSocket(SocketCalls.Listen), Note: "The backlog of a Unix socket has no limit."),
        new(getsockname, 51, 204, Full, OnSocket(SocketCalls.Getsockname)),
        new(getpeername, 52, 205, Full, OnSocket(SocketCalls.Getpeername)),
        new(socketpair, 53, 199, Partial, SocketCalls.Socketpair, Note: "Always a stream."),
        new(setsockopt, 54, 208, Partial, OnSocket(SocketOptionCalls.Setsockopt),
            Note: "The result names each option that has no effect."),
        new(getsockopt, 55, 209, Partial, OnSocket(SocketOptionCalls.Getsockopt),
            Note: "The result names each option whose value is made up."),
        new(accept4, 288, 242, Full, OnSocket(SocketCalls.Accept)),
        new(recvmmsg, 299, 243, Missing),
        new(sendmmsg, 307, 269, Missing),
    ];

    /// <summary>Gets the handler for a call whose first argument must be a socket.</summary>
    private static Func<ProgramThread, Answer> OnSocket(Func<ProgramThread, SimulatedSocket, Answer> handler) =>
        thread => thread.Process.Files[thread.Int(0)] is SimulatedSocket found ? handler(thread, found) : -ENOTSOCK;
}
