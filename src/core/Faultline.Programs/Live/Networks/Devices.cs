using System.Text;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;
using Microsoft.Win32.SafeHandles;

namespace Faultline.Programs.Live.Networks;

/// <summary>Makes the network devices of a sandbox. They lead nowhere but to this process.</summary>
internal static unsafe class Devices
{
    private const string Own = "eth0", Other = "wire";

    /// <summary>The index of the other end differs, or the kernel would notice its carrier a second late.</summary>
    private const int LoopbackIndex = 1, OtherIndex = 100;

    private const int RequestSize = 40, RouteSize = 120, RouteFlagsAt = 56, RouteDeviceAt = 88;

    /// <summary>Gives a sandbox <c>eth0</c>, a veth pair whose other end is alone in a namespace.</summary>
    /// <returns>A socket for the frames at that end.</returns>
    /// <exception cref="ProgramException">The kernel does not allow it.</exception>
    public static SafeFileHandle Plug(KernelSandbox sandbox, NodeId host)
    {
        var (inner, outer) = (sandbox.Keeper, sandbox.Outer);
        outer.Must(SystemCall.unshare, CLONE_NEWNET);
        byte[] peer =
        [
            .. Link(0, Own), .. Attribute(IFLA_ADDRESS, Frame.AddressOf(host)),
            .. Attribute(IFLA_NET_NS_PID, BitConverter.GetBytes(inner.Process.Id)),
        ];
        byte[] kind = [.. Attribute(IFLA_INFO_KIND, Text("veth")),
            .. Attribute(IFLA_INFO_DATA, Attribute(VETH_INFO_PEER, peer))];
        Launcher.Check(
            Create(outer, [.. Link(OtherIndex, Other), .. Attribute(IFLA_LINKINFO, kind)]),
            "the real kernel has no network device veth for the hosts: load that module");
        foreach (var (launcher, name) in ((Launcher, string)[])[(outer, Other), (inner, "lo"), (inner, Own)])
            Change(launcher, SIOCSIFFLAGS, name, [IFF_UP | IFF_BROADCAST, IFF_MULTICAST >> 8]);
        return Listen(outer, OtherIndex, ETH_P_ALL);
    }

    /// <summary>Gets a socket for the frames that a sandbox sends to itself.</summary>
    public static SafeFileHandle Loopback(Sandbox sandbox) => Listen(sandbox.Keeper, LoopbackIndex, ETH_P_IP);

    /// <summary>Gives <c>eth0</c> an address, and lets it reach all others without a router.</summary>
    public static void SetAddress(Sandbox sandbox, uint address)
    {
        Change(sandbox.Keeper, SIOCSIFADDR, Own, [(byte)AF_INET, 0, 0, 0, .. Frame.BytesOf(address)]);
        using var socket = sandbox.Keeper.CreateSocket(AF_INET, SOCK_DGRAM);
        var route = new byte[RouteSize];
        (route[sizeof(long)], route[RouteFlagsAt]) = ((byte)AF_INET, 1);
        fixed (byte* name = Text(Own))
        {
            BitConverter.TryWriteBytes(route.AsSpan(RouteDeviceAt), (long)name);
            if (socket.Control(SIOCADDRT, route) is var result and not -EEXIST)
                Launcher.Check(result, "a host gets no route");
        }
    }

    private static long Create(Launcher launcher, byte[] link)
    {
        const int headerSize = 16, flags = NLM_F_REQUEST | NLM_F_ACK | NLM_F_CREATE;
        using var socket = launcher.CreateSocket(AF_NETLINK, SOCK_RAW, NETLINK_ROUTE);
        byte[] message =
        [
            .. BitConverter.GetBytes(headerSize + link.Length), .. BitConverter.GetBytes(RTM_NEWLINK | (flags << 16)),
            .. new byte[8], .. link,
        ];
        var result = socket.Transfer(SystemCall.write, message);
        if (result >= 0) result = socket.Transfer(SystemCall.read, message);
        return result < 0 ? result : BitConverter.ToInt32(message, headerSize);
    }

    private static void Change(Launcher launcher, int request, string name, byte[] value)
    {
        using var socket = launcher.CreateSocket(AF_INET, SOCK_DGRAM);
        var content = new byte[RequestSize];
        Text(name).CopyTo(content, 0);
        value.CopyTo(content, IFNAMSIZ);
        Launcher.Check(socket.Control(request, content), $"the network device {name} cannot be set up");
    }

    private static SafeFileHandle Listen(Launcher launcher, int index, int protocol)
    {
        var socket = launcher.CreateSocket(AF_PACKET, SOCK_RAW);
        var (on, room) = (1, int.MaxValue / 2);
        OwnCalls.Try(SystemCall.setsockopt, socket.Number, SOL_PACKET, PACKET_VNET_HDR, (long)&on, sizeof(int));
        OwnCalls.Try(SystemCall.setsockopt, socket.Number, SOL_SOCKET, SO_RCVBUF, (long)&room, sizeof(int));
        byte[] place = [(byte)AF_PACKET, 0, .. Frame.Two(protocol), .. BitConverter.GetBytes(index), .. new byte[12]];
        Launcher.Check(socket.Transfer(SystemCall.bind, place), "the frames of a host cannot be read");
        return socket;
    }

    private static byte[] Link(int index, string name) =>
        [0, 0, 0, 0, .. BitConverter.GetBytes(index), .. new byte[8], .. Attribute(IFLA_IFNAME, Text(name))];

    private static byte[] Attribute(int kind, byte[] content) =>
        [.. BitConverter.GetBytes((content.Length + 4) | (kind << 16)), .. content, .. new byte[-content.Length & 3]];

    private static byte[] Text(string text) => Encoding.ASCII.GetBytes(text + '\0');
}
