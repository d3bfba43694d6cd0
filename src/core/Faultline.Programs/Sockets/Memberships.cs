using Faultline.Programs.Machines;
using Faultline.Simulation.Transport;
using static Faultline.Programs.Sockets.KernelBytes;

namespace Faultline.Programs.Sockets;

/// <summary>
/// The groups of multicast that a socket has joined, and the options that name groups and interfaces.
/// </summary>
internal sealed class Memberships
{
    /// <summary>The sizes of <c>ip_mreq</c>, <c>ip_mreqn</c>, <c>ipv6_mreq</c> and <c>group_req</c>.</summary>
    public const int FourSize = 8, LongFourSize = 12, SixSize = 20, AnySize = 136;

    /// <summary><c>igmp_max_memberships</c>.</summary>
    private const int MaxGroups = 20;

    /// <summary>224.0.0.1, of which each interface is a member.</summary>
    private const uint AllHosts = 0xe000_0001;

    private readonly List<(UInt128 Group, int Interface)> _joined = [];

    /// <summary>Gets or sets where the socket sends to groups; null if the route decides.</summary>
    public NetworkInterface? Outgoing { get; set; }

    /// <summary>Gets whether an interface takes the datagrams of a group.</summary>
    public static bool IsJoined(ProgramHost host, Endpoint group, NetworkInterface way) =>
        group.V4 == AllHosts
        || host.Machine.Network.On<DatagramSocket>(host).Any(socket => socket.Groups.Has(group, way));

    public bool Has(Endpoint group, NetworkInterface way) => _joined.Contains((group.Address, way.Index));

    /// <summary>Sets <c>IP_MULTICAST_IF</c>, of which only the address reads back.</summary>
    public static long Choose(SimulatedSocket socket, ref byte[] value)
    {
        if (socket is not DatagramSocket udp) return -EINVAL;
        var (address, index) = value.Length < FourSize ? (ReadFour(value), 0) : ReadInterface(value);
        var way = Find(socket.Host, address, index);
        if (way is null && (index != 0 || !address.IsAny)) return -EADDRNOTAVAIL;
        (udp.Groups.Outgoing, value) = (way, Four(address));
        return 0;
    }

    /// <summary>Joins or leaves the group that the value of an option names.</summary>
    /// <returns>Zero, or a negative error number.</returns>
    public static long Change(SimulatedSocket socket, byte[] value, bool joins)
    {
        if (socket is not DatagramSocket udp) return -EPROTO;
        var (group, (address, index)) = value.Length switch
        {
            AnySize => (SocketAddress.Parse(value.AsSpan(8))?.Endpoint ?? default, (default, ReadInt(value))),
            SixSize => (ReadSix(value), (default, ReadInt(value.AsSpan(16)))),
            _ => (ReadFour(value), ReadInterface(value)),
        };
        if (joins && !group.IsMulticast()) return -EINVAL;
        var (joined, isChosen) = (udp.Groups._joined, index != 0 || !address.IsAny);
        var way = isChosen
            ? Find(socket.Host, address, index)
            : group.IsV4 ? NetworkInterface.Ethernet(socket.Host) : null;
        if (way is not { Index: var number }) return joins ? -ENODEV : -EADDRNOTAVAIL;
        if (!joins) return joined.Remove((group.Address, number)) ? 0 : -EADDRNOTAVAIL;
        if (joined.Contains((group.Address, number))) return -EADDRINUSE;
        if (joined.Count >= MaxGroups && group.IsV4) return -ENOBUFS;
        joined.Add((group.Address, number));
        return 0;
    }

    private static (Endpoint Address, int Index) ReadInterface(byte[] value) =>
        (ReadFour(value.AsSpan(4)), value.Length < LongFourSize ? 0 : ReadInt(value.AsSpan(8)));

    private static NetworkInterface? Find(ProgramHost host, Endpoint address, int index) =>
        NetworkInterface.Find(host, way => index != 0 ? way.Index == index : host.Has(address) && way.Reaches(address));
}
