using System.Runtime.InteropServices;
using Faultline.Programs.Calls;
using Faultline.Programs.Machines;
using Faultline.Simulation.Transport;
using static Faultline.Programs.Sockets.KernelBytes;
using static Faultline.Programs.Sockets.SocketOption;

namespace Faultline.Programs.Sockets;

/// <summary>The options of sockets that the simulator knows. Others fail as on a kernel without them.</summary>
internal static class SocketOptionTable
{
    /// <summary>The default time to live, and the longest name of an algorithm or interface.</summary>
    private const int Hops = 64, NameSize = 16;

    private static readonly SocketOption[] OfSockets =
    [
        ReadOnly(SO_TYPE, static socket => socket.Kind),
        ReadOnly(SO_DOMAIN, static socket => (int)socket.Family),
        ReadOnly(SO_ERROR, static socket => socket.TakeError()),
        ReadOnly(SO_PROTOCOL, static socket =>
            socket is InternetStream ? IPPROTO_TCP : socket is DatagramSocket ? IPPROTO_UDP : 0),
        ReadOnly(SO_ACCEPTCONN, static socket => socket.IsListening ? 1 : 0),
        ReadOnly(SO_SNDLOWAT, static _ => 1),
        new SocketOption(SO_PEERCRED).Refused(ENOPROTOOPT) with
        {
            Read = static socket => Bytes((socket as UnixSocket)?.PeerCredentials ?? Credentials.None),
        },
        Flag(SO_REUSEADDR).ForTcp(static (tcp, on) => tcp.ReusesAddress = on != 0),
        Flag(SO_REUSEPORT).ForTcp(static (tcp, on) => tcp.ReusesPort = on != 0),
        Flag(SO_KEEPALIVE).ForTcp(static (tcp, on) => tcp.KeepsAlive = on != 0),
        new SocketOption(SO_SNDBUF, TcpOptions.MaxBuffer) { Keep = static size => TcpOptions.SendBufferFor(size) }
            .ForTcp(static (tcp, size) => tcp.SendBuffer = size)
            .ReadAs(static socket => ConnectionOf(socket) is { Options.SendBuffer: null } connection
                ? connection.Room + connection.Outbound.Kept
                : BufferOf(socket, SO_SNDBUF)),
        new SocketOption(SO_RCVBUF, TcpOptions.MaxBuffer) { Keep = static size => TcpOptions.ReceiveBufferFor(size) }
            .ForTcp(static (tcp, size) => tcp.ReceiveBuffer = size / 2)
            .ReadAs(static socket => BufferOf(socket, SO_RCVBUF)),
        new(SO_RCVTIMEO) { Size = (16, 16), Write = Timeout(static (options, time) => options.ReceiveTimeout = time) },
        new(SO_SNDTIMEO) { Size = (16, 16), Write = Timeout(static (options, time) => options.SendTimeout = time) },
        new(SO_LINGER) { Size = (8, 8), Write = SetLinger },
        new SocketOption(SO_RCVLOWAT, 1)
        {
            Keep = static count => count < 0 ? int.MaxValue : Math.Max(count, 1),
            IsPretended = static socket => socket is UnixConnection { IsStream: true },
        }.For<InternetStream>(static (stream, count) =>
        {
            stream.Options.LowWater = count;
            stream.Notify(POLLIN);
        }),
        Flag(SO_OOBINLINE),
        Flag(SO_BROADCAST), Flag(SO_PASSCRED), Flag(SO_TIMESTAMP), Flag(SO_TIMESTAMPNS), Flag(SO_RXQ_OVFL),

        // The network has no routers, queues, checksums or labels.
        Flag(SO_DONTROUTE), Flag(SO_NO_CHECK), Flag(SO_PASSSEC), new(SO_PRIORITY), new(SO_MARK),
        new(SO_BUSY_POLL), new(SO_INCOMING_CPU, -1), ReadOnly(SO_INCOMING_NAPI_ID, static _ => 0),

        // No program has the right to administer the network.
        new SocketOption(SO_SNDBUFFORCE).Refused(EPERM), new SocketOption(SO_RCVBUFFORCE).Refused(EPERM),
        new(SO_DEBUG) { Write = static (_, ref value) => ReadInt(value) == 0 ? 0 : -EACCES },
        Pretended(SO_MAX_PACING_RATE, -1), Pretended(SO_BINDTOIFINDEX),
        Pretended(SO_BINDTODEVICE) with { Size = (0, NameSize), Write = CheckDevice },
        Missing(SO_ATTACH_FILTER), Missing(SO_ATTACH_REUSEPORT_CBPF), Missing(SO_PEERSEC), Missing(SO_PEERGROUPS),
        Missing(SO_TIMESTAMPING), Missing(SO_PEEK_OFF), Missing(SO_COOKIE), Missing(SO_ZEROCOPY),
    ];

    private static readonly SocketOption[] OfFour =
    [
        new(IP_TOS) { Keep = static value => value & byte.MaxValue },
        Limited(IP_TTL, Hops, -1, byte.MaxValue) with
        {
            Write = static (_, ref value) => ReadInt(value) == 0 ? -EINVAL : 0,
        },
        Limited(IP_MTU_DISCOVER, IP_PMTUDISC_WANT, 0, IP_PMTUDISC_OMIT), ReadOnly(IP_MTU, MtuOf), Flag(IP_FREEBIND),
        Flag(IP_PKTINFO), Flag(IP_RECVTTL), Flag(IP_RECVTOS), Flag(IP_RECVORIGDSTADDR), Flag(IP_RECVOPTS),
        Flag(IP_RECVERR).For<DatagramSocket>(KeepRefusals),
        Limited(IP_MULTICAST_TTL, 1, -1, byte.MaxValue), Flag(IP_MULTICAST_LOOP, 1), Limited(IP_MULTICAST_ALL, 1, 0, 1),
        new(IP_MULTICAST_IF) { Size = (4, Memberships.LongFourSize), Write = Memberships.Choose },
        new(IP_ADD_MEMBERSHIP) { Size = (Memberships.FourSize, Memberships.LongFourSize), Write = Join },
        new(IP_DROP_MEMBERSHIP) { Size = (Memberships.FourSize, Memberships.LongFourSize), Write = Leave },
        Pretended(IP_OPTIONS) with { Size = (0, 40) },
        Pretended(IP_TRANSPARENT), Pretended(IP_MINTTL), Pretended(IP_BIND_ADDRESS_NO_PORT), Pretended(IP_UNICAST_IF),
        Missing(IP_BLOCK_SOURCE), Missing(IP_ADD_SOURCE_MEMBERSHIP),
    ];

    private static readonly SocketOption[] OfSix =
    [
        Flag(IPV6_V6ONLY) with { Write = SetSixOnly },
        Limited(IPV6_TCLASS, 0, -1, byte.MaxValue), Limited(IPV6_UNICAST_HOPS, Hops, -1, byte.MaxValue),
        Limited(IPV6_MTU_DISCOVER, IP_PMTUDISC_WANT, 0, IP_PMTUDISC_OMIT), Flag(IPV6_DONTFRAG), Flag(IPV6_FREEBIND),
        ReadOnly(IPV6_MTU, MtuOf), Flag(IPV6_RECVPKTINFO), Flag(IPV6_RECVHOPLIMIT), Flag(IPV6_RECVTCLASS),
        Flag(IPV6_RECVORIGDSTADDR), Flag(IPV6_RECVERR).For<DatagramSocket>(KeepRefusals),

        // No interface has a route for the groups of IPv6, so nothing is ever sent to one.
        Limited(IPV6_MULTICAST_HOPS, 1, -1, byte.MaxValue), Limited(IPV6_MULTICAST_LOOP, 1, 0, 1),
        new(IPV6_MULTICAST_IF), Flag(IPV6_MULTICAST_ALL, 1),
        new(IPV6_ADD_MEMBERSHIP) { Size = (Memberships.SixSize, Memberships.SixSize), Write = Join },
        new(IPV6_DROP_MEMBERSHIP) { Size = (Memberships.SixSize, Memberships.SixSize), Write = Leave },

        // The only address is ::1, and no packet has further headers.
        new(IPV6_ADDR_PREFERENCES), new(IPV6_UNICAST_IF), Flag(IPV6_FLOWINFO_SEND), Flag(IPV6_AUTOFLOWLABEL, 1),
        Flag(IPV6_RECVHOPOPTS), Flag(IPV6_RECVRTHDR), Flag(IPV6_RECVDSTOPTS),
        Pretended(IPV6_RECVPATHMTU), Pretended(IPV6_MINHOPCOUNT), Pretended(IPV6_TRANSPARENT),
    ];

    private static readonly SocketOption[] OfBoth =
    [
        new(MCAST_JOIN_GROUP) { Size = (Memberships.AnySize, Memberships.AnySize), Write = Join },
        new(MCAST_LEAVE_GROUP) { Size = (Memberships.AnySize, Memberships.AnySize), Write = Leave },
        Missing(MCAST_JOIN_SOURCE_GROUP),
    ];

    private static readonly SocketOption[] OfTcp =
    [
        Flag(TCP_NODELAY).ForTcp(static (tcp, on) => tcp.NoDelay = on != 0),
        Flag(TCP_CORK).For<InternetStream>(static (stream, on) => stream.Configure(() => stream.Cork.IsOn = on != 0)),
        Limited(TCP_KEEPIDLE, 7200, 1, 32_767).ForTcp(static (tcp, time) => tcp.KeepIdle = TimeSpan.FromSeconds(time)),
        Limited(TCP_KEEPINTVL, 75, 1, 32_767)
            .ForTcp(static (tcp, time) => tcp.KeepInterval = TimeSpan.FromSeconds(time)),
        Limited(TCP_KEEPCNT, 9, 1, 127).ForTcp(static (tcp, count) => tcp.KeepCount = count),
        Limited(TCP_USER_TIMEOUT, 0, 0, int.MaxValue)
            .ForTcp(static (tcp, time) => tcp.UserTimeout = TimeSpan.FromMilliseconds(time)),
        Flag(TCP_QUICKACK).For<InternetStream>(static (stream, on) => stream.Tcp.Connection?.IsInteractive = on == 0)
            .ReadAs(static socket => ConnectionOf(socket) is { IsInteractive: true } ? 0 : 1),
        new SocketOption(TCP_INFO).Refused(ENOPROTOOPT) with
        {
            Read = static socket => TcpInformation.Of(((InternetStream)socket).Tcp),
        },
        Limited(TCP_INQ, 0, 0, 1),

        // By default Linux lets no server use it, so no client ever gets a cookie.
        Limited(TCP_FASTOPEN, 0, 0, int.MaxValue), Limited(TCP_FASTOPEN_CONNECT, 0, 0, 1),
        Pretended(TCP_MAXSEG).ReadAs(static socket => ConnectionOf(socket)?.SegmentBytes ?? 536),
        Pretended(TCP_CONGESTION) with
        {
            Size = (1, NameSize),
            Read = static socket => Field(ReadName(socket.Options[IPPROTO_TCP, TCP_CONGESTION] ?? "reno"u8), NameSize),
        },
        Pretended(TCP_SYNCNT, 6), Pretended(TCP_LINGER2, 60), Pretended(TCP_DEFER_ACCEPT), Pretended(TCP_WINDOW_CLAMP),
        Pretended(TCP_THIN_LINEAR_TIMEOUTS), Pretended(TCP_NOTSENT_LOWAT), Missing(TCP_MD5SIG), Missing(TCP_ULP),
    ];

    private static readonly SocketOption[] OfUdp =
    [
        Flag(UDP_CORK).For<DatagramSocket>(static (socket, on) =>
        {
            if (on == 0) socket.Push();
        }),
        Limited(UDP_SEGMENT, 0, 0, ushort.MaxValue),

        // It allows the kernel to join datagrams, which it need not do.
        Flag(UDP_GRO),
    ];

    /// <summary>Nothing changes, so no group has news.</summary>
    private static readonly SocketOption[] OfNetlink =
    [
        new(NETLINK_ADD_MEMBERSHIP), new(NETLINK_DROP_MEMBERSHIP), Flag(NETLINK_NO_ENOBUFS), Flag(NETLINK_CAP_ACK),
        Flag(NETLINK_EXT_ACK), Flag(NETLINK_GET_STRICT_CHK),
    ];

    private static readonly (int Level, SocketOption[] Options)[] Levels =
    [
        (SOL_SOCKET, OfSockets), (IPPROTO_IP, [.. OfFour, .. OfBoth]), (IPPROTO_IPV6, [.. OfSix, .. OfBoth]),
        (IPPROTO_TCP, OfTcp), (IPPROTO_UDP, OfUdp), (SOL_NETLINK, OfNetlink),
    ];

    private static readonly Dictionary<(int Level, int Number), SocketOption> All = Levels
        .SelectMany(static one => one.Options.Select(option => ((one.Level, option.Number), option))).ToDictionary();

    /// <summary>Finds an option; null if the simulator does not know it.</summary>
    public static SocketOption? Find(int level, int number) => All.GetValueOrDefault((level, number));

    private static TcpConnection? ConnectionOf(SimulatedSocket socket) => (socket as InternetStream)?.Tcp.Connection;

    private static int BufferOf(SimulatedSocket socket, int option) =>
        socket is InternetStream stream && socket.Options[SOL_SOCKET, option] is null
            ? stream.Tcp.Options.BufferBytes
            : socket.Option(SOL_SOCKET, option);

    private static int? MtuOf(SimulatedSocket socket) => socket.Peer is { Endpoint: var peer }
        ? Math.Min(socket.Host.RouteTo(default, peer).Interface.Mtu, peer.IsV4 ? ushort.MaxValue : int.MaxValue)
        : null;

    private static long Join(SimulatedSocket socket, ref byte[] value) =>
        Memberships.Change(socket, value, joins: true);

    private static long Leave(SimulatedSocket socket, ref byte[] value) =>
        Memberships.Change(socket, value, joins: false);

    private static void KeepRefusals(DatagramSocket socket, int on)
    {
        if (on == 0) socket.ForgetRefusals();
    }

    private static Writer Timeout(Action<SocketOptions, long> apply) => (socket, ref value) =>
    {
        var (seconds, microseconds) = MemoryMarshal.Read<TimeValue>(value);
        if (microseconds is < 0 or >= 1_000_000) return -EDOM;

        // A negative time means that calls give up at once.
        if (seconds < 0) Array.Clear(value);
        var time = (Math.Min(seconds, int.MaxValue) * Machine.Second) + (microseconds * Machine.Microsecond);
        apply(socket.Options, seconds < 0 ? 1 : time);
        return 0;
    };

    private static long SetLinger(SimulatedSocket socket, ref byte[] value)
    {
        var (isOn, seconds) = (ReadInt(value) != 0, (uint)ReadInt(value.AsSpan(sizeof(int))));
        MemoryMarshal.Write(value, isOn ? 1 : 0);
        (socket as InternetStream)?.Tcp.Options.Linger = isOn ? TimeSpan.FromSeconds(seconds) : null;
        return 0;
    }

    private static long SetSixOnly(SimulatedSocket socket, ref byte[] value)
    {
        if (socket.Own.Port != 0) return -EINVAL;
        (socket as InternetStream)?.Tcp.Options.IsV6Only = ReadInt(value) != 0;
        return 0;
    }

    private static long CheckDevice(SimulatedSocket socket, ref byte[] value)
    {
        var name = ReadName(value);
        value = name.Length == 0 ? [] : Field(name, name.Length + 1);
        return name.Length == 0 || NetworkInterface.Find(socket.Host, one => one.Name == name) is not null
            ? 0
            : -ENODEV;
    }
}
