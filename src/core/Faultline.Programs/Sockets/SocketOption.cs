using System.Runtime.InteropServices;
using Faultline.Programs.Calls;
using Faultline.Programs.Machines;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Sockets;

/// <summary>What an option of sockets does. Most are one number, which reads back as it was set.</summary>
/// <param name="Name">The kernel's name.</param>
/// <param name="Default">Its value before it is set.</param>
internal sealed record SocketOption(string Name, int Default = 0)
{
    private static readonly Dictionary<(int Level, int Name), SocketOption> All = new()
    {
        [(SOL_SOCKET, SO_TYPE)] = ReadOnly(nameof(SO_TYPE), static socket => socket.Kind),
        [(SOL_SOCKET, SO_DOMAIN)] = ReadOnly(nameof(SO_DOMAIN), static socket => (int)socket.Family),
        [(SOL_SOCKET, SO_ERROR)] = ReadOnly(nameof(SO_ERROR), static socket => socket.TakeError()),
        [(SOL_SOCKET, SO_PROTOCOL)] = ReadOnly(nameof(SO_PROTOCOL), static socket =>
            socket.Family is not (AF_INET or AF_INET6) ? 0 : socket.IsStream ? IPPROTO_TCP : IPPROTO_UDP),
        [(SOL_SOCKET, SO_ACCEPTCONN)] =
            ReadOnly(nameof(SO_ACCEPTCONN), static socket => socket is ConnectionSocket { IsReachable: true } ? 1 : 0),
        [(SOL_SOCKET, SO_PEERCRED)] = new(nameof(SO_PEERCRED)) { Read = static _ => Bytes(1, 0, 0), IsPretended = true },
        [(SOL_SOCKET, SO_REUSEADDR)] = Flag(nameof(SO_REUSEADDR), static (tcp, on) => tcp.ReusesAddress = on),
        [(SOL_SOCKET, SO_REUSEPORT)] = Flag(nameof(SO_REUSEPORT), static (tcp, on) => tcp.ReusesPort = on),
        [(SOL_SOCKET, SO_KEEPALIVE)] = Flag(nameof(SO_KEEPALIVE), static (tcp, on) => tcp.KeepsAlive = on),
        [(SOL_SOCKET, SO_BROADCAST)] = Flag(nameof(SO_BROADCAST)),
        [(SOL_SOCKET, SO_PRIORITY)] = new(nameof(SO_PRIORITY)),
        [(SOL_SOCKET, SO_SNDBUF)] = OfTcp(
            nameof(SO_SNDBUF), TcpOptions.MaxBuffer, static size => TcpOptions.SendBufferFor(size),
            static (tcp, size) => tcp.SendBuffer = size),
        [(SOL_SOCKET, SO_RCVBUF)] = OfTcp(
            nameof(SO_RCVBUF), TcpOptions.MaxBuffer, static size => TcpOptions.ReceiveBufferFor(size),
            static (tcp, size) => tcp.ReceiveBuffer = size / 2),
        [(SOL_SOCKET, SO_RCVTIMEO)] = Timeout(nameof(SO_RCVTIMEO), static (options, time) => options.ReceiveTimeout = time),
        [(SOL_SOCKET, SO_SNDTIMEO)] = Timeout(nameof(SO_SNDTIMEO), static (options, time) => options.SendTimeout = time),
        [(SOL_SOCKET, SO_LINGER)] = new(nameof(SO_LINGER)) { Size = 8, Write = SetLinger },
        [(IPPROTO_TCP, TCP_NODELAY)] = Flag(nameof(TCP_NODELAY), static (tcp, on) => tcp.NoDelay = on),
        [(IPPROTO_TCP, TCP_KEEPIDLE)] =
            Number(nameof(TCP_KEEPIDLE), 7200, 1, 32_767, static (tcp, time) => tcp.KeepIdle = TimeSpan.FromSeconds(time)),
        [(IPPROTO_TCP, TCP_KEEPINTVL)] =
            Number(nameof(TCP_KEEPINTVL), 75, 1, 32_767, static (tcp, time) => tcp.KeepInterval = TimeSpan.FromSeconds(time)),
        [(IPPROTO_TCP, TCP_KEEPCNT)] = Number(nameof(TCP_KEEPCNT), 9, 1, 127, static (tcp, count) => tcp.KeepCount = count),
        [(IPPROTO_TCP, TCP_USER_TIMEOUT)] = Number(
            nameof(TCP_USER_TIMEOUT), 0, 0, int.MaxValue, static (tcp, time) => tcp.UserTimeout = TimeSpan.FromMilliseconds(time)),
        [(IPPROTO_TCP, TCP_QUICKACK)] = new(nameof(TCP_QUICKACK))
        {
            Read = static socket => Bytes(TcpOf(socket)?.Connection is { IsInteractive: true } ? 0 : 1),
            Write = static (socket, value) =>
            {
                TcpOf(socket)?.Connection?.IsInteractive = Int(value) == 0;
                return 0;
            },
        },
        [(IPPROTO_TCP, TCP_MAXSEG)] = new(nameof(TCP_MAXSEG))
        {
            Read = static socket => Bytes(TcpOf(socket)?.Connection?.SegmentBytes ?? 536),
        },
        [(IPPROTO_TCP, TCP_INFO)] = new(nameof(TCP_INFO)) { Read = static socket => TcpInformation.Of(TcpOf(socket)!) },
        [(IPPROTO_IP, IP_TOS)] = new(nameof(IP_TOS)),
        [(IPPROTO_IP, IP_RECVERR)] = Flag(nameof(IP_RECVERR)),
        [(IPPROTO_IPV6, IPV6_TCLASS)] = new(nameof(IPV6_TCLASS)),
        [(IPPROTO_IPV6, IPV6_V6ONLY)] = new(nameof(IPV6_V6ONLY)) { Write = SetV6Only },
    };

    /// <summary>Changes a socket, and the value to what reads back.</summary>
    /// <returns>Zero, or a negative error number.</returns>
    public delegate long Writer(SimulatedSocket socket, byte[] value);

    /// <summary>Gets the size of its value.</summary>
    public int Size { get; init; } = sizeof(int);

    /// <summary>Gets what answers for it; null if the value that was set does.</summary>
    public Func<SimulatedSocket, byte[]>? Read { get; init; }

    /// <summary>Gets what setting it does; null if it changes nothing that a simulated network could show.</summary>
    public Writer? Write { get; init; }

    /// <summary>Gets whether its value is made up.</summary>
    public bool IsPretended { get; init; }

    /// <summary>Finds an option; null if the simulator does not know it.</summary>
    public static SocketOption? Find(int level, int name) => All.GetValueOrDefault((level, name));

    /// <summary>Gets the bytes of some numbers.</summary>
    public static byte[] Bytes(params ReadOnlySpan<int> numbers) => MemoryMarshal.AsBytes(numbers).ToArray();

    private static int Int(byte[] value) => MemoryMarshal.Read<int>(value);

    private static TcpSocket? TcpOf(SimulatedSocket socket) => (socket as InternetStream)?.Tcp;

    private static SocketOption ReadOnly(string name, Func<SimulatedSocket, int> read) =>
        new(name) { Read = socket => Bytes(read(socket)), Write = static (_, _) => -ENOPROTOOPT };

    /// <param name="name">The kernel's name.</param>
    /// <param name="first">The default.</param>
    /// <param name="keep">Gets the number that Linux keeps; null if it refuses the value.</param>
    /// <param name="apply">Gives the number to TCP.</param>
    private static SocketOption OfTcp(string name, int first, Func<int, int?> keep, Action<TcpOptions, int> apply) => new(name, first)
    {
        Write = (socket, value) =>
        {
            if (keep(Int(value)) is not { } number) return -EINVAL;
            MemoryMarshal.Write(value, number);
            if (TcpOf(socket) is not { } tcp) return 0;
            apply(tcp.Options, number);
            socket.Host.CatchUp();
            tcp.Connection?.Proceed();
            socket.Host.Stack.Flush();
            return 0;
        },
    };

    private static SocketOption Flag(string name, Action<TcpOptions, bool>? apply = null) =>
        OfTcp(name, 0, static number => number == 0 ? 0 : 1, (tcp, number) => apply?.Invoke(tcp, number != 0));

    private static SocketOption Number(string name, int first, int least, int most, Action<TcpOptions, int> apply) =>
        OfTcp(name, first, number => number >= least && number <= most ? number : null, apply);

    private static SocketOption Timeout(string name, Action<SocketOptions, long> apply) => new(name)
    {
        Size = 16,
        Write = (socket, value) =>
        {
            var (seconds, microseconds) = MemoryMarshal.Read<TimeValue>(value);
            if (microseconds is < 0 or >= 1_000_000) return -EDOM;

            // A negative time means that calls give up at once.
            if (seconds < 0) Array.Clear(value);
            var time = (Math.Min(seconds, int.MaxValue) * Machine.Second) + (microseconds * Machine.Microsecond);
            apply(socket.Options, seconds < 0 ? 1 : time);
            return 0;
        },
    };

    private static long SetLinger(SimulatedSocket socket, byte[] value)
    {
        var (isOn, seconds) = (Int(value) != 0, MemoryMarshal.Read<uint>(value.AsSpan(sizeof(int))));
        MemoryMarshal.Write(value, isOn ? 1 : 0);
        TcpOf(socket)?.Options.Linger = isOn ? TimeSpan.FromSeconds(seconds) : null;
        return 0;
    }

    private static long SetV6Only(SimulatedSocket socket, byte[] value)
    {
        if (socket.Own.Port != 0) return -EINVAL;
        socket.IsSixOnly = Int(value) != 0;
        TcpOf(socket)?.Options.IsV6Only = socket.IsSixOnly;
        MemoryMarshal.Write(value, socket.IsSixOnly ? 1 : 0);
        return 0;
    }
}
