using Faultline.Programs.Files;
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
        new(socket, 41, 198, Partial, SocketCalls.Socket, Note: "Only TCP, UDP, `AF_UNIX` and `NETLINK_ROUTE`."),
        new(connect, 42, 203, Partial, OnSocket(SocketCalls.Connect),
            Note: "TCP to an address that no host has fails at once, with `ENETUNREACH`."),
        new(accept, 43, 202, Full, OnSocket(SocketCalls.Accept)),
        new(sendto, 44, 206, Partial, OnSocket(SocketMessageCalls.Sendto),
            Note: "No `MSG_FASTOPEN`. `MSG_OOB` is only for TCP, and raises no `SIGURG`."),
        new(recvfrom, 45, 207, Partial, OnSocket(SocketMessageCalls.Recvfrom),
            Note: "The queue of errors has only refused datagrams."),
        new(sendmsg, 46, 211, Partial, OnSocket(SocketMessageCalls.Sendmsg),
            Note: "As `sendto`. A socket that is passed to itself and never read stays open."),
        new(recvmsg, 47, 212, Partial, OnSocket(SocketMessageCalls.Recvmsg), Note: "As `recvfrom`."),
        new(shutdown, 48, 210, Full, OnSocket(SocketCalls.Shutdown)),
        new(bind, 49, 200, Partial, OnSocket(SocketCalls.Bind), Note: "Any user may take any port, as in Docker."),
        new(listen, 50, 201, Full, OnSocket(SocketCalls.Listen)),
        new(getsockname, 51, 204, Full, OnSocket(SocketCalls.Getsockname)),
        new(getpeername, 52, 205, Full, OnSocket(SocketCalls.Getpeername)),
        new(socketpair, 53, 199, Full, SocketCalls.Socketpair),
        new(setsockopt, 54, 208, Partial, OnSocket(SocketOptionCalls.Setsockopt),
            Note: "The result names each option that is missing or has no effect."),
        new(getsockopt, 55, 209, Partial, OnSocket(SocketOptionCalls.Getsockopt),
            Note: "The result names each option that is missing."),
        new(accept4, 288, 242, Full, OnSocket(SocketCalls.Accept)),
        new(recvmmsg, 299, 243, Partial, OnSocket(SocketMessageCalls.Many),
            Note: "As `recvmsg`. A timeout counts only if it is zero."),
        new(sendmmsg, 307, 269, Partial, OnSocket(SocketMessageCalls.Many), Note: "As `sendmsg`."),
    ];

    /// <summary>Gets the handler for a call whose first argument must be a socket.</summary>
    private static Func<ProgramThread, Answer> OnSocket(Func<ProgramThread, SimulatedSocket, Answer> handler) =>
        thread => thread.FileAt(thread.Int(0)) is SimulatedSocket found ? handler(thread, found)
            : !thread.IsOpen(thread.Int(0)) || (FileInformation.Of(thread, thread.Int(0)).Flags & O_PATH) != 0 ? -EBADF
            : -ENOTSOCK;
}
