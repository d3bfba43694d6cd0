using Faultline.Programs.Machines;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Sockets;

/// <summary>One of the two interfaces of a host. As in a container, only <c>lo</c> has an IPv6 address.</summary>
/// <param name="Index">Its number.</param>
/// <param name="Address">Its IPv4 address.</param>
internal readonly record struct NetworkInterface(int Index, Endpoint Address)
{
    /// <summary>The bits of an address that name its network.</summary>
    public const int Prefix = 8;

    public const int QueueLength = 1000;

    public static NetworkInterface Loopback => new(1, Endpoint.OfV4(0x7f000001, 0));

    /// <summary>Gets <c>::1</c>.</summary>
    public static Endpoint SixLoopback => new(1, 0);

    public static Endpoint Mask => Endpoint.OfV4(uint.MaxValue << (32 - Prefix), 0);

    public bool IsLoopback => Index == 1;

    public string Name => IsLoopback ? "lo" : "eth0";

    public int Mtu => IsLoopback ? 65_536 : 1_500;

    public int Flags =>
        IFF_UP | IFF_RUNNING | IFF_LOWER_UP | (IsLoopback ? IFF_LOOPBACK : IFF_BROADCAST | IFF_MULTICAST);

    public ushort HardwareKind => (ushort)(IsLoopback ? ARPHRD_LOOPBACK : ARPHRD_ETHER);

    public byte[] HardwareAddress => IsLoopback ? new byte[6] : [2, 0, .. KernelBytes.Four(Address)];

    public Endpoint Network => Endpoint.OfV4(Address.V4 & Mask.V4, 0);

    public Endpoint Broadcast => Endpoint.OfV4(Address.V4 | ~Mask.V4, 0);

    public static NetworkInterface Ethernet(ProgramHost host) => new(2, Endpoint.OfV4(host.Address, 0));

    public static NetworkInterface[] All(ProgramHost host) => [Loopback, Ethernet(host)];

    /// <summary>Finds an interface of a host; null if it has no such one.</summary>
    public static NetworkInterface? Find(ProgramHost host, Predicate<NetworkInterface> match) =>
        Array.Find(All(host), match) is { Index: > 0 } found ? found : null;

    /// <summary>Gets whether an address is in its network.</summary>
    public bool Reaches(Endpoint other) =>
        other.IsV4 ? (other.V4 & Mask.V4) == Network.V4 : IsLoopback && other.Address == SixLoopback.Address;
}
