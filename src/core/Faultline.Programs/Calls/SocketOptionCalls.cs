using Faultline.Programs.Machines;
using Faultline.Programs.Sockets;

namespace Faultline.Programs.Calls;

/// <summary>Calls that read and set the options of sockets. <see cref="SocketOption"/> says what each does.</summary>
internal static class SocketOptionCalls
{
    private const int MaxUnknown = 256;

    public static Answer Setsockopt(ProgramThread thread, SimulatedSocket socket)
    {
        (_, int level, int name, ulong address, int length) = thread.Arguments;
        if (!HasLevel(socket, level)) return socket.Family == AF_UNIX ? -EOPNOTSUPP : -ENOPROTOOPT;
        var option = SocketOption.Find(level, name);
        if (length < (option?.Size ?? 0)) return -EINVAL;
        var value = new byte[option?.Size ?? Math.Min(length, MaxUnknown)];
        if (thread.Tracee.Read(address, value) < value.Length) return -EFAULT;
        if (option?.Write?.Invoke(socket, value) is < 0 and var error) return error;
        if (option is null or { Read: not null, Write: null }) thread.Differs(NameOf(option, level, name), "has no effect");
        socket.Options[level, name] = value;
        return 0;
    }

    public static Answer Getsockopt(ProgramThread thread, SimulatedSocket socket)
    {
        (_, int level, int name, ulong address, ulong length) = thread.Arguments;
        if (!HasLevel(socket, level)) return -EOPNOTSUPP;
        var (option, room) = (SocketOption.Find(level, name), thread.Tracee.Read<int>(length));
        if (room < 0) return -EINVAL;
        if (option is null or { IsPretended: true }) thread.Differs(NameOf(option, level, name), "has a made-up value");
        var value = option?.Read?.Invoke(socket) ?? socket.Options[level, name]
            ?? (option is { Size: > sizeof(int) } ? new byte[option.Size] : SocketOption.Bytes(option?.Default ?? 0));
        room = Math.Min(room, value.Length);
        if (!thread.Tracee.Write(address, value.AsSpan(0, room))) return -EFAULT;
        thread.Tracee.Write(length, room);
        return 0;
    }

    private static bool HasLevel(SimulatedSocket socket, int level) => level switch
    {
        IPPROTO_TCP => socket is InternetStream,
        IPPROTO_IP => socket.Family is AF_INET or AF_INET6,
        IPPROTO_IPV6 => socket.Family == AF_INET6,
        _ => true,
    };

    private static string NameOf(SocketOption? option, int level, int name) =>
        option?.Name ?? FormattableString.Invariant($"socket option {name} of level {level}");
}
