using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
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
            Note: "Only TCP, UDP, `AF_UNIX` and `NETLINK_ROUTE`."),
        new(connect, 42, 203, Partial, OnSocket(SocketCalls.Connect),
            Note: "A connected Unix datagram socket receives from everybody."),
        new(accept, 43, 202, Full, OnSocket(SocketCalls.Accept)),
        new(sendto, 44, 206, Partial, OnSocket(SocketMessageCalls.Sendto),
            Note: "No multicast, broadcast or `MSG_OOB`. Another host refuses no datagram."),
        new(recvfrom, 45, 207, Partial, OnSocket(SocketMessageCalls.Recvfrom),
            Note: "No urgent data, and no queue of errors."),
        new(sendmsg, 46, 211, Partial, OnSocket(SocketMessageCalls.Sendmsg),
            Note: "As `sendto`. Of control messages, only `SCM_RIGHTS` over a socket pair arrives."),
        new(recvmsg, 47, 212, Partial, OnSocket(SocketMessageCalls.Recvmsg), Note: "As `recvfrom`."),
        new(shutdown, 48, 210, Full, OnSocket(SocketCalls.Shutdown)),
        new(bind, 49, 200, Partial, OnSocket(SocketCalls.Bind), Emulated.Paths,
            Note: "Of an IPv6 address, only the last four bytes count."),
        new(listen, 50, 201, Full, OnSocket(SocketCalls.Listen)),
        new(getsockname, 51, 204, Full, OnSocket(SocketCalls.Getsockname)),
        new(getpeername, 52, 205, Full, OnSocket(SocketCalls.Getpeername)),
        new(socketpair, 53, 199, Partial, SocketCalls.Socketpair, Note: "The ends cannot connect or send elsewhere."),
        new(setsockopt, 54, 208, Partial, OnSocket(SocketOptionCalls.Setsockopt),
            Note: "The result names each option that has no effect."),
        new(getsockopt, 55, 209, Partial, OnSocket(SocketOptionCalls.Getsockopt),
            Note: "The result names each option whose value is made up."),
        new(accept4, 288, 242, Full, OnSocket(SocketCalls.Accept)),
        new(recvmmsg, 299, 243, Partial, OnSocket(SocketMessageCalls.Many), Note: "As `recvmsg`, without descriptors or a timeout."),
        new(sendmmsg, 307, 269, Partial, OnSocket(SocketMessageCalls.Many), Note: "As `sendmsg`, without descriptors."),
    ];

    /// <summary>Gets the handler for a call whose first argument must be a socket.</summary>
    private static Func<ProgramThread, Answer> OnSocket(Func<ProgramThread, SimulatedSocket, Answer> handler) =>
        thread => thread.Process.Files[thread.Int(0)] is SimulatedSocket found ? handler(thread, found)
            : SandboxFiles.PathOf(thread.Tracee, thread.Int(0)) is null ? -EBADF
            : -ENOTSOCK;
}
