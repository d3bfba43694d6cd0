using Faultline.Programs.Machines;
using Faultline.Programs.Sockets;
using static Faultline.Programs.Sockets.KernelBytes;

namespace Faultline.Programs.Calls;

/// <summary>
/// Calls that read and set the options of sockets. The <see cref="SocketOptionTable"/> says what each does.
/// </summary>
internal static class SocketOptionCalls
{
    public static Answer Setsockopt(ProgramThread thread, SimulatedSocket socket)
    {
        (_, int level, int name, ulong address, int length) = thread.Arguments;
        if (length < 0) return -EINVAL;
        if (!HasLevel(socket, level)) return socket.Family == AF_UNIX ? -EOPNOTSUPP : -ENOPROTOOPT;
        if (SocketOptionTable.Find(level, name) is not { IsMissing: false } option) return Refuse(thread, level, name);
        var isByte = IsByte(level, option, length);
        if (length < option.Size.Least && !isByte) return -EINVAL;
        var value = new byte[isByte ? 1 : Math.Min(length, option.Size.Most)];
        if (thread.Tracee.Read(address, value) < value.Length) return -EFAULT;
        if (isByte) value = Bytes<int>(value[0]);
        if (option.Keep is { } keep)
        {
            if (keep(ReadInt(value)) is not { } kept) return -EINVAL;
            value = Bytes(kept);
        }

        if (option.Write?.Invoke(socket, ref value) is < 0 and var error) return error;
        if (option.IsPretended?.Invoke(socket) == true && !value.AsSpan().SequenceEqual(ValueOf(socket, level, option)))
            thread.Differs(option.Name, "has no effect");
        socket.Options[level, name] = value;
        return 0;
    }

    public static Answer Getsockopt(ProgramThread thread, SimulatedSocket socket)
    {
        (_, int level, int name, ulong address, ulong length) = thread.Arguments;
        if (!HasLevel(socket, level)) return socket.Family is AF_INET or AF_UNIX ? -EOPNOTSUPP : -ENOPROTOOPT;
        if (!thread.Tracee.TryRead(length, out int room)) return -EFAULT;
        if (room < 0) return -EINVAL;
        if (SocketOptionTable.Find(level, name) is not { IsMissing: false } option) return Refuse(thread, level, name);
        if (ValueOf(socket, level, option) is not { } value) return -ENOTCONN;
        room = IsByte(level, option, room) && (uint)ReadInt(value) <= byte.MaxValue ? 1 : Math.Min(room, value.Length);
        return thread.Tracee.Write(address, value.AsSpan(0, room)) && thread.Tracee.TryWrite(length, room)
            ? 0
            : -EFAULT;
    }

    private static byte[]? ValueOf(SimulatedSocket socket, int level, SocketOption option) => option.Read is { } read
        ? read(socket)
        : socket.Options[level, option.Number]
            ?? (option.Size.Least == sizeof(int) ? Bytes(option.Default) : new byte[option.Size.Least]);

    /// <summary>The numbers of IPv4 may be given as one byte.</summary>
    private static bool IsByte(int level, SocketOption option, int length) =>
        level == IPPROTO_IP && option.Size.Most == sizeof(int) && length is > 0 and < sizeof(int);

    private static bool HasLevel(SimulatedSocket socket, int level) => level switch
    {
        SOL_SOCKET => true,
        IPPROTO_TCP => socket is InternetStream,
        IPPROTO_UDP => socket is DatagramSocket,
        IPPROTO_IP => socket.Family is AF_INET or AF_INET6,
        IPPROTO_IPV6 => socket.Family == AF_INET6,
        SOL_NETLINK => socket is RouteSocket,
        _ => false,
    };

    private static long Refuse(ProgramThread thread, int level, int name)
    {
        var known = SocketOptionTable.Find(level, name)?.Name;
        var what = known ?? FormattableString.Invariant($"socket option {name} of level {level}");
        thread.Differs(what, "fails with ENOPROTOOPT");
        return -ENOPROTOOPT;
    }
}
