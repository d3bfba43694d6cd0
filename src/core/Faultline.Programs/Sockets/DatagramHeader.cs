using Faultline.Programs.Machines;
using Faultline.Simulation.Transport;
using static Faultline.Programs.Sockets.KernelBytes;

namespace Faultline.Programs.Sockets;

/// <summary>
/// What a program chooses and learns of a datagram besides its bytes, by options and control messages.
/// </summary>
/// <param name="Source">The sender's address.</param>
/// <param name="Interface">Where it leaves if it is for a group; null if the route decides.</param>
/// <param name="HopLimit">Its time to live.</param>
/// <param name="TrafficClass">Its type of service.</param>
/// <param name="SegmentSize">The size of the datagrams into which a write is cut; 0 for one.</param>
internal record struct DatagramHeader(
    Endpoint Source, NetworkInterface? Interface, int HopLimit, int TrafficClass, int SegmentSize)
{
    /// <summary>The sizes of <c>in_pktinfo</c> and <c>in6_pktinfo</c>.</summary>
    private const int FourInformation = 12, SixInformation = 20;

    /// <summary>Gets what the options of a socket say for an address.</summary>
    public static DatagramHeader Of(DatagramSocket socket, Endpoint to) => new(
        socket.Own.Endpoint,
        to.IsMulticast() ? socket.Groups.Outgoing : null,
        !to.IsV4 ? socket.Option(IPPROTO_IPV6, IPV6_UNICAST_HOPS)
            : socket.Option(IPPROTO_IP, to.IsMulticast() ? IP_MULTICAST_TTL : IP_TTL),
        to.IsV4 ? socket.Option(IPPROTO_IP, IP_TOS) : socket.Option(IPPROTO_IPV6, IPV6_TCLASS),
        socket.Option(IPPROTO_UDP, UDP_SEGMENT));

    /// <summary>Adds the control messages for which a socket has asked, in the order of Linux.</summary>
    public static void Describe(Envelope envelope, DatagramSocket socket, Datagram datagram, NetworkInterface way)
    {
        var to = datagram.To();
        Add(IPPROTO_IPV6, IPV6_RECVPKTINFO, IPV6_PKTINFO, [.. Six(to), .. Bytes(way.Index)]);
        if (to.IsV4)
        {
            var own = socket.Host.IsGroup(to) ? way.Address : to;
            Add(IPPROTO_IP, IP_PKTINFO, IP_PKTINFO, [.. Bytes(way.Index), .. Four(own), .. Four(to)]);
            Add(IPPROTO_IP, IP_RECVTTL, IP_TTL, Bytes<int>(datagram.HopLimit));
            Add(IPPROTO_IP, IP_RECVTOS, IP_TOS, [datagram.TrafficClass]);
            Add(IPPROTO_IP, IP_RECVORIGDSTADDR, IP_RECVORIGDSTADDR, new SocketAddress(AF_INET, to).ToBytes());
            return;
        }

        Add(IPPROTO_IPV6, IPV6_RECVHOPLIMIT, IPV6_HOPLIMIT, Bytes<int>(datagram.HopLimit));
        Add(IPPROTO_IPV6, IPV6_RECVTCLASS, IPV6_TCLASS, Bytes<int>(datagram.TrafficClass));
        Add(IPPROTO_IPV6, IPV6_RECVORIGDSTADDR, IPV6_RECVORIGDSTADDR, new SocketAddress(AF_INET6, to).ToBytes());

        void Add(int level, int option, int type, byte[] content)
        {
            if (socket.Option(level, option) != 0) envelope.Add(level, type, content);
        }
    }

    /// <summary>Adds the <c>sock_extended_err</c> of a refusal, and who has sent it.</summary>
    public static void DescribeRefusal(Envelope envelope, AddressFamily family, Endpoint refuser)
    {
        byte[] kind = refuser.IsV4
            ? [SO_EE_ORIGIN_ICMP, ICMP_DEST_UNREACH, ICMP_PORT_UNREACH, 0]
            : [SO_EE_ORIGIN_ICMP6, ICMP6_DST_UNREACH, ICMP6_DST_UNREACH_NOPORT, 0];
        var (level, type) = family == AF_INET ? (IPPROTO_IP, IP_RECVERR) : (IPPROTO_IPV6, IPV6_RECVERR);
        var sender = new SocketAddress(family, refuser with { Port = 0 });
        envelope.Add(level, type, [.. Bytes(ECONNREFUSED), .. kind, .. Bytes(0L), .. sender.ToBytes()]);
    }

    /// <summary>Follows a control message of the sender. Those for the other version of IP do not count.</summary>
    /// <returns>Zero, or a negative error number.</returns>
    public long Apply(ProgramThread thread, ControlMessage message, bool isFour)
    {
        var (content, host) = (message.Content, thread.Machine.Network.HostOf(thread.Process));
        int? number = content.Length == sizeof(int) ? ReadInt(content) : null;
        switch (message.Level, message.Type)
        {
            case (IPPROTO_IP, IP_PKTINFO) when isFour:
                if (content.Length != FourInformation) return -EINVAL;
                return Choose(host, ReadFour(content.AsSpan(4)), ReadInt(content));
            case (IPPROTO_IPV6, IPV6_PKTINFO):
                if (content.Length < SixInformation) return -EINVAL;
                return Choose(host, ReadSix(content), ReadInt(content.AsSpan(16)));
            case (IPPROTO_IP, IP_TTL) when isFour:
            case (IPPROTO_IPV6, IPV6_HOPLIMIT) when !isFour:
                if (number is not <= byte.MaxValue || number < (isFour ? 1 : -1)) return -EINVAL;
                if (number >= 0) HopLimit = number.Value;
                return 0;
            case (IPPROTO_IP, IP_TOS) when isFour:
            case (IPPROTO_IPV6, IPV6_TCLASS) when !isFour:
                if (isFour && content is [var one]) number = one;
                if (number is not <= byte.MaxValue || number < (isFour ? 0 : -1)) return -EINVAL;
                if (number >= 0) TrafficClass = number.Value;
                return 0;
            case (IPPROTO_UDP, UDP_SEGMENT):
                if (content.Length != sizeof(ushort)) return -EINVAL;
                SegmentSize = BitConverter.ToUInt16(content);
                return 0;
            case (SOL_SOCKET, not (SCM_RIGHTS or SCM_CREDENTIALS)) or (IPPROTO_UDP, _):
            case (IPPROTO_IP or IPPROTO_IPV6, _) when isFour == (message.Level == IPPROTO_IP):
                thread.Differs(message.Name, "fails with EINVAL");
                return -EINVAL;
            default:
                return 0;
        }
    }

    private long Choose(ProgramHost host, Endpoint source, int index)
    {
        if (!source.IsAny) Source = source;
        if (index != 0) Interface = NetworkInterface.Find(host, way => way.Index == index);
        return index != 0 && Interface is null ? -ENODEV : 0;
    }
}
