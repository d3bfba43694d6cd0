using Faultline.Programs.Machines;
using Faultline.Simulation.Transport;
using static Faultline.Programs.Sockets.KernelBytes;

namespace Faultline.Programs.Sockets;

/// <summary>The interfaces, addresses and routes of a host in the words of <c>rtnetlink(7)</c>.</summary>
internal static class RouteMessages
{
    /// <summary>The sizes of <c>ifinfomsg</c> and <c>rtmsg</c>.</summary>
    private const int LinkSize = 16, RouteSize = 12;

    /// <summary>Gets all entries of a list, or those of one family.</summary>
    public static byte[][] List(ProgramThread thread, int question, AddressFamily family)
    {
        var host = thread.Machine.Network.HostOf(thread.Process);
        var all = NetworkInterface.All(host);
        switch (question)
        {
            case RTM_GETLINK:
                return [.. all.Select(Link)];
            case RTM_GETADDR:
                var four = family == AF_INET6 ? [] : all.Select(Address);
                return family == AF_INET ? [.. four] : [.. four, SixAddress()];
            case RTM_GETROUTE:
                var ethernet = NetworkInterface.Ethernet(host);
                return family == AF_INET6 ? [] :
                [
                    Route(ethernet.Network, NetworkInterface.Prefix, ethernet, ethernet.Address),
                    Route(Routes.Groups, Routes.GroupPrefix, ethernet, ethernet.Address),
                ];
            default:
                thread.Differs(NameOf(question), "gives an empty list");
                return [];
        }
    }

    /// <summary>Finds the interface with a number or a name, or the route to an address.</summary>
    /// <returns>Zero, or an error number.</returns>
    public static int Find(ProgramThread thread, int question, byte[] request, out byte[] entry)
    {
        (var host, entry) = (thread.Machine.Network.HostOf(thread.Process), []);
        switch (question, request.Length)
        {
            case (RTM_GETLINK, >= LinkSize):
                var index = ReadInt(request.AsSpan(4));
                var name = ReadName(ReadAttribute(request, LinkSize, IFLA_IFNAME));
                var link = NetworkInterface.Find(host, one => index > 0 ? one.Index == index : one.Name == name);
                if (link is not { } found) return index > 0 || name.Length > 0 ? ENODEV : EINVAL;
                entry = Link(found);
                return 0;
            case (RTM_GETROUTE, >= RouteSize):
                byte[] target = [.. ReadAttribute(request, RouteSize, RTA_DST), .. new byte[16]];
                var route = host.RouteTo(default, request[0] == (byte)AF_INET6 ? ReadSix(target) : ReadFour(target));
                entry = Route(route.Target, route.Target.IsV4 ? 32 : 128, route.Interface, route.Source);
                return route.Error;
            case (RTM_GETLINK or RTM_GETROUTE, _):
                return EINVAL;
            default:
                thread.Differs(NameOf(question), "fails with EOPNOTSUPP");
                return EOPNOTSUPP;
        }
    }

    private static string NameOf(int question) => FormattableString.Invariant($"message {question} of NETLINK_ROUTE");

    private static byte[] Link(NetworkInterface one) =>
    [
        0, 0, .. Bytes(one.HardwareKind), .. Bytes(one.Index, one.Flags, 0), .. Attribute(IFLA_IFNAME, Label(one)),
        .. Attribute(IFLA_TXQLEN, Bytes(NetworkInterface.QueueLength)), .. Attribute(IFLA_MTU, Bytes(one.Mtu)),
        .. Attribute(IFLA_OPERSTATE, [(byte)(one.IsLoopback ? IF_OPER_UNKNOWN : IF_OPER_UP)]),
        .. Attribute(IFLA_ADDRESS, one.HardwareAddress),
        .. Attribute(IFLA_BROADCAST, [.. one.HardwareAddress.Select(_ => one.IsLoopback ? default : byte.MaxValue)]),
    ];

    private static byte[] Address(NetworkInterface one) =>
    [
        (byte)AF_INET, NetworkInterface.Prefix, IFA_F_PERMANENT,
        (byte)(one.IsLoopback ? RT_SCOPE_HOST : RT_SCOPE_UNIVERSE),
        .. Bytes(one.Index), .. Attribute(IFA_ADDRESS, Four(one.Address)), .. Attribute(IFA_LOCAL, Four(one.Address)),
        .. one.IsLoopback ? [] : Attribute(IFA_BROADCAST, Four(one.Broadcast)), .. Attribute(IFA_LABEL, Label(one)),
    ];

    private static byte[] SixAddress() =>
    [
        (byte)AF_INET6, 128, IFA_F_PERMANENT, RT_SCOPE_HOST, .. Bytes(NetworkInterface.Loopback.Index),
        .. Attribute(IFA_ADDRESS, Six(NetworkInterface.SixLoopback)),
    ];

    private static byte[] Route(Endpoint target, int prefix, NetworkInterface way, Endpoint source) =>
    [
        (byte)(target.IsV4 ? AF_INET : AF_INET6), (byte)prefix, 0, 0, RT_TABLE_MAIN, RTPROT_KERNEL,
        (byte)(way.IsLoopback ? RT_SCOPE_HOST : RT_SCOPE_LINK), (byte)(way.IsLoopback ? RTN_LOCAL : RTN_UNICAST),
        .. Bytes(0), .. Attribute(RTA_DST, target.IsV4 ? Four(target) : Six(target)),
        .. Attribute(RTA_OIF, Bytes(way.Index)), .. Attribute(RTA_PREFSRC, target.IsV4 ? Four(source) : Six(source)),
    ];

    private static byte[] Label(NetworkInterface one) => Field(one.Name, one.Name.Length + 1);

    private static byte[] Attribute(ushort kind, byte[] value) =>
        [.. Bytes((ushort)(4 + value.Length), kind), .. value, .. new byte[-value.Length & 3]];

    private static byte[] ReadAttribute(byte[] request, int start, ushort kind)
    {
        while (start + 4 <= request.Length && BitConverter.ToUInt16(request, start) is var length and >= 4)
        {
            if (BitConverter.ToUInt16(request, start + 2) == kind)
                return request[(start + 4)..Math.Min(request.Length, start + length)];
            start += (length + 3) & ~3;
        }

        return [];
    }
}
