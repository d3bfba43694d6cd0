using Faultline.Simulation.Transport;
using static System.Buffers.Binary.BinaryPrimitives;

namespace Faultline.Programs.Live.Networks;

/// <summary>An Ethernet frame behind the kernel's header for checksums and large segments.</summary>
/// <remarks>Programs can send anything, so no field but its kind is read unless that says it is complete.</remarks>
/// <param name="Bytes">All of it.</param>
internal readonly record struct Frame(byte[] Bytes)
{
    private const int Ethernet = 10, Ip = Ethernet + 14, IpSize = 20, TcpSize = 20, UdpSize = 8, ArpSize = 28;

    /// <summary>Gets the address for which it asks by ARP; null if it does not.</summary>
    public uint? AskedAddress => Bytes.Length >= Ip + ArpSize && Short(Ip - 2) == ETH_P_ARP && Short(Ip + 6) == 1
        ? Word(Ip + 24)
        : null;

    public bool IsIp => Bytes.Length >= Ip + IpSize && Short(Ip - 2) == ETH_P_IP && Inner <= Bytes.Length;

    public bool IsTcp => Has(IPPROTO_TCP, TcpSize) && AfterTcp <= Bytes.Length;

    public bool IsUdp => Has(IPPROTO_UDP, UdpSize);

    public Endpoint From => Endpoint.OfV4(Word(Ip + 12), IsTcp || IsUdp ? Short(Inner) : 0);

    public Endpoint To => Endpoint.OfV4(Word(Ip + 16), IsTcp || IsUdp ? Short(Inner + 2) : 0);

    public ReadOnlyMemory<byte> Payload => Bytes.AsMemory(IsTcp ? AfterTcp : IsUdp ? Inner + UdpSize : Inner);

    public uint Sequence => Word(Inner + 4);

    public uint Acknowledged => Word(Inner + 8);

    public int Flags => Bytes[Inner + 13];

    public int Window => Short(Inner + 14);

    private int Inner => Ip + (4 * (Bytes[Ip] & 0xf));

    private int AfterTcp => Inner + (4 * (Bytes[Inner + 12] >> 4));

    /// <summary>Gets the hardware address of a host.</summary>
    public static byte[] AddressOf(NodeId host) => [2, 0x42, .. BytesOf(NetworkStack.FirstAddressOf(host))];

    /// <summary>Creates a segment of TCP that the network sends in place of a host.</summary>
    public static Frame Of(NodeId from, NodeId to, Segment segment, uint sequence, uint acknowledged)
    {
        var flags = TH_ACK
            | (segment.Kind == SegmentKind.Reset ? TH_RST : segment.Kind == SegmentKind.End ? TH_FIN : 0);
        byte[] ends = [.. BytesOf(segment.From().V4), .. BytesOf(segment.To().V4)];
        byte[] tcp =
        [
            .. Two(segment.FromPort), .. Two(segment.ToPort), .. BytesOf(sequence), .. BytesOf(acknowledged),
            TcpSize << 2, (byte)flags, .. Two(segment.Window), 0, 0, 0, 0, .. segment.Bytes.Span,
        ];
        byte[] ip = [0x45, 0, .. Two(IpSize + tcp.Length), 0, 0, 0, 0, 64, IPPROTO_TCP, 0, 0, .. ends];
        Two(Checksum([.. ends, 0, IPPROTO_TCP, .. Two(tcp.Length), .. tcp])).CopyTo(tcp, 16);
        Two(Checksum(ip)).CopyTo(ip, 10);
        return new([.. new byte[Ethernet], .. AddressOf(to), .. AddressOf(from), .. Two(ETH_P_IP), .. ip, .. tcp]);
    }

    /// <summary>Creates the reply to its request of ARP.</summary>
    public Frame ReplyOf(NodeId owner) => new(
    [
        .. new byte[Ethernet], .. Bytes.AsSpan(Ip + 8, 6), .. AddressOf(owner), .. Bytes.AsSpan(Ip - 2, 8), 0, 2,
        .. AddressOf(owner), .. Bytes.AsSpan(Ip + 24, 4), .. Bytes.AsSpan(Ip + 8, 10),
    ]);

    public static byte[] BytesOf(uint number) => [.. Two((int)(number >> 16)), .. Two((int)number)];

    public static byte[] Two(int number) => [(byte)(number >> 8), (byte)number];

    private static int Checksum(byte[] bytes)
    {
        var sum = bytes.Select(static (one, place) => (long)one << (place % 2 == 0 ? 8 : 0)).Sum();
        while (sum > ushort.MaxValue) sum = (sum & ushort.MaxValue) + (sum >> 16);
        return ~(int)sum;
    }

    /// <summary>Only the first fragment of a datagram has the next header.</summary>
    private bool Has(int protocol, int size) =>
        IsIp && Bytes[Ip + 9] == protocol && (Short(Ip + 6) & 0x1fff) == 0 && Inner + size <= Bytes.Length;

    private int Short(int at) => ReadUInt16BigEndian(Bytes.AsSpan(at));

    private uint Word(int at) => ReadUInt32BigEndian(Bytes.AsSpan(at));
}
