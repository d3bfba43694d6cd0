using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Text;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sockets;

/// <summary>Tells a program the interfaces and addresses of its host, as the kernel does (<c>rtnetlink(7)</c>).</summary>
/// <remarks>A host has <c>lo</c> and <c>eth0</c>, which never change. All other lists, such as that of the routes, are empty.</remarks>
internal sealed class RouteSocket : SimulatedSocket
{
    private const int HeaderSize = 16;

    private readonly Queue<byte[]> _answers = [];

    /// <summary>Creates the socket. Its address is a number, which the answers repeat.</summary>
    public RouteSocket(Machine machine, ProgramHost host)
        : base(machine, host, AF_NETLINK) => Own = new SocketAddress(AF_NETLINK, 1, 0);

    public override int Kind => SOCK_RAW;

    public override bool IsReachable => false;

    public override bool IsConnected => false;

    public override Readiness Readiness => (_answers.Count > 0 ? POLLIN : Readiness.Nothing) | POLLOUT;

    public override SocketAddress? LastSender => Peer;

    public override long Read(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags)
    {
        if (!_answers.TryPeek(out var answer)) return -EAGAIN;
        if (!flags.HasFlag(MSG_PEEK)) _answers.Dequeue();
        return GiveMessage(thread, memory, answer, flags);
    }

    public override long Write(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags)
    {
        Span<byte> request = stackalloc byte[HeaderSize + 1];
        if (thread.Tracee.Gather(memory, request) < HeaderSize) return -EINVAL;
        var (_, kind, _, number, _) = MemoryMarshal.Read<Header>(request);
        Interface[] interfaces = [new(1, "lo", SocketAddress.Loopback), new(2, "eth0", Host.Address)];
        foreach (var one in interfaces)
        {
            if (kind == RTM_GETLINK) Answer(RTM_NEWLINK, number, one.AsLink());
            if (kind == RTM_GETADDR && (AddressFamily)request[HeaderSize] != AF_INET6)
                Answer(RTM_NEWADDR, number, one.AsAddress());
        }

        Answer(NLMSG_DONE, number, [0, 0, 0, 0]);
        Notify();
        return Length(memory);
    }

    private static byte[] Bytes<T>(T value)
        where T : unmanaged => MemoryMarshal.AsBytes(new ReadOnlySpan<T>(in value)).ToArray();

    private static byte[] Attribute(ushort kind, byte[] value) =>
        [.. Bytes((ushort)(4 + value.Length)), .. Bytes(kind), .. value, .. new byte[-value.Length & 3]];

    private void Answer(ushort kind, uint number, byte[] content) =>
        _answers.Enqueue(
            [.. Bytes(new Header(HeaderSize + content.Length, kind, NLM_F_MULTI, number, Own.Ip)), .. content]);

    /// <summary>The kernel's <c>nlmsghdr</c>.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Header(int Length, ushort Kind, ushort Flags, uint Number, uint Asker);

    private sealed record Interface(int Index, string Name, uint Ip)
    {
        private bool IsLoopback => Ip == SocketAddress.Loopback;

        private byte[] IpBytes => Bytes(BinaryPrimitives.ReverseEndianness(Ip));

        private byte[] Label => Encoding.ASCII.GetBytes(Name + "\0");

        private int Flags =>
            IFF_UP | IFF_RUNNING | IFF_LOWER_UP | (IsLoopback ? IFF_LOOPBACK : IFF_BROADCAST | IFF_MULTICAST);

        /// <summary>Gets its <c>ifinfomsg</c> with its kind and state, then its name, largest packet and hardware address.</summary>
        public byte[] AsLink() =>
        [
            0, 0, .. Bytes((ushort)(IsLoopback ? ARPHRD_LOOPBACK : ARPHRD_ETHER)), .. Bytes(Index), .. Bytes(Flags),
            .. Bytes(0), .. Attribute(IFLA_IFNAME, Label), .. Attribute(IFLA_MTU, Bytes(IsLoopback ? 65_536 : 1_500)),
            .. Attribute(IFLA_ADDRESS, IsLoopback ? new byte[6] : [2, 0, .. IpBytes]),
        ];

        /// <summary>Gets its <c>ifaddrmsg</c> with its network's size and scope, then its address as both ends, and its name.</summary>
        public byte[] AsAddress() =>
        [
            (byte)AF_INET, 8, IFA_F_PERMANENT, (byte)(IsLoopback ? RT_SCOPE_HOST : RT_SCOPE_UNIVERSE), .. Bytes(Index),
            .. Attribute(IFA_ADDRESS, IpBytes), .. Attribute(IFA_LOCAL, IpBytes), .. Attribute(IFA_LABEL, Label),
        ];
    }
}
