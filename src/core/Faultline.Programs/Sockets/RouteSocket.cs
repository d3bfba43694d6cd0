using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Text;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sockets;

/// <summary>Tells a program the interfaces and addresses of its host, as the kernel does (<c>rtnetlink(7)</c>).</summary>
/// <remarks>A host has <c>lo</c> and <c>eth0</c>, which never change. All other lists, such as that of the routes, are empty.</remarks>
internal sealed class RouteSocket : SimulatedSocket
{
    private const int HeaderSize = 16;
    private const ushort Done = 3;
    private const ushort Link = 16;
    private const ushort GetLinks = 18;
    private const ushort Address = 20;
    private const ushort GetAddresses = 22;
    private const ushort PartOfList = 2;

    /// <summary>Asks for the length of a message, even if it has no room.</summary>
    private const MessageFlags WholeLength = (MessageFlags)0x20;

    private readonly Queue<byte[]> _answers = [];

    /// <summary>Creates the socket. Its address is a number, which the answers repeat.</summary>
    public RouteSocket(Machine machine, ProgramHost host)
        : base(machine, host, AddressFamily.Route) => Own = new SocketAddress(AddressFamily.Route, 1, 0);

    public override int Kind => 3;

    public override bool IsReachable => false;

    public override bool IsConnected => false;

    public override Readiness Readiness => (_answers.Count > 0 ? Readiness.Read : Readiness.Nothing) | Readiness.Write;

    public override SocketAddress? LastSender => Peer;

    public override long Read(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags)
    {
        if (!_answers.TryPeek(out var answer)) return -ErrorNumber.TryAgain;
        if (!flags.HasFlag(MessageFlags.Peek)) _answers.Dequeue();
        var given = Give(thread, memory, answer);
        return flags.HasFlag(WholeLength) ? answer.Length : given;
    }

    public override long Write(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags)
    {
        Span<byte> request = stackalloc byte[HeaderSize + 1];
        if (thread.Tracee.Gather(memory, request) < HeaderSize) return -ErrorNumber.Invalid;
        var (_, kind, _, number, _) = MemoryMarshal.Read<Header>(request);
        Interface[] interfaces = [new(1, "lo", SocketAddress.Loopback), new(2, "eth0", Host.Address)];
        foreach (var one in interfaces)
        {
            if (kind == GetLinks) Answer(Link, number, one.AsLink());
            if (kind == GetAddresses && (AddressFamily)request[HeaderSize] != AddressFamily.Six) Answer(Address, number, one.AsAddress());
        }

        Answer(Done, number, [0, 0, 0, 0]);
        Notify();
        return Length(memory);
    }

    private static byte[] Bytes<T>(T value)
        where T : unmanaged => MemoryMarshal.AsBytes(new ReadOnlySpan<T>(in value)).ToArray();

    private static byte[] Attribute(ushort kind, byte[] value) =>
        [.. Bytes((ushort)(4 + value.Length)), .. Bytes(kind), .. value, .. new byte[-value.Length & 3]];

    private void Answer(ushort kind, uint number, byte[] content) =>
        _answers.Enqueue([.. Bytes(new Header(HeaderSize + content.Length, kind, PartOfList, number, Own.Ip)), .. content]);

    /// <summary>The kernel's <c>nlmsghdr</c>.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Header(int Length, ushort Kind, ushort Flags, uint Number, uint Asker);

    private sealed record Interface(int Index, string Name, uint Ip)
    {
        private bool IsLoopback => Ip == SocketAddress.Loopback;

        private byte[] IpBytes => Bytes(BinaryPrimitives.ReverseEndianness(Ip));

        private byte[] Label => Attribute(3, Encoding.ASCII.GetBytes(Name + "\0"));

        /// <summary>Gets its <c>ifinfomsg</c> with its kind and state, then its name, largest packet and hardware address.</summary>
        public byte[] AsLink() =>
        [
            0, 0, .. Bytes((ushort)(IsLoopback ? 772 : 1)), .. Bytes(Index), .. Bytes(IsLoopback ? 0x10049 : 0x11043), .. Bytes(0),
            .. Label, .. Attribute(4, Bytes(IsLoopback ? 65_536 : 1_500)), .. Attribute(1, IsLoopback ? new byte[6] : [2, 0, .. IpBytes]),
        ];

        /// <summary>Gets its <c>ifaddrmsg</c> with its network's size and scope, then its address as both ends, and its name.</summary>
        public byte[] AsAddress() =>
        [
            (byte)AddressFamily.Four, 8, 0x80, (byte)(IsLoopback ? 254 : 0), .. Bytes(Index),
            .. Attribute(1, IpBytes), .. Attribute(2, IpBytes), .. Label,
        ];
    }
}
