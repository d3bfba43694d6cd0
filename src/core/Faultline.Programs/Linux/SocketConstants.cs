namespace Faultline.Programs.Linux;

/// <summary>The types, options and messages of sockets.</summary>
internal static class SocketConstants
{
    // socket(2), shutdown(2)
    public const int SOCK_STREAM = 1, SOCK_DGRAM = 2, SOCK_RAW = 3, SOCK_SEQPACKET = 5, SOCK_PACKET = 10;
    public const int SOCK_TYPE_MASK = 15, SOCK_CLOEXEC = 0x80000, SOCK_NONBLOCK = 0x800;
    public const int SHUT_RD = 0, SHUT_WR = 1, SHUT_RDWR = 2;

    // socket(7), unix(7)
    public const int SOL_SOCKET = 1, SO_DEBUG = 1, SO_REUSEADDR = 2, SO_TYPE = 3, SO_ERROR = 4, SO_DONTROUTE = 5;
    public const int SO_BROADCAST = 6, SO_SNDBUF = 7, SO_RCVBUF = 8, SO_KEEPALIVE = 9, SO_OOBINLINE = 10;
    public const int SO_NO_CHECK = 11, SO_PRIORITY = 12, SO_LINGER = 13, SO_REUSEPORT = 15, SO_PASSCRED = 16;
    public const int SO_PEERCRED = 17, SO_RCVLOWAT = 18, SO_SNDLOWAT = 19, SO_RCVTIMEO = 20, SO_SNDTIMEO = 21;
    public const int SO_BINDTODEVICE = 25, SO_TIMESTAMP = 29, SO_ACCEPTCONN = 30, SO_SNDBUFFORCE = 32;
    public const int SO_RCVBUFFORCE = 33, SO_PASSSEC = 34, SO_TIMESTAMPNS = 35, SO_MARK = 36, SO_PROTOCOL = 38;
    public const int SO_DOMAIN = 39, SO_RXQ_OVFL = 40, SO_BUSY_POLL = 46, SO_MAX_PACING_RATE = 47;
    public const int SO_INCOMING_CPU = 49, SO_BINDTOIFINDEX = 62, SCM_RIGHTS = 1, SCM_CREDENTIALS = 2;

    // ip(7)
    public const int IPPROTO_IP = 0, IPPROTO_ICMP = 1, IPPROTO_TCP = 6, IPPROTO_UDP = 17, IPPROTO_IPV6 = 41;
    public const int IPPROTO_ICMPV6 = 58, IP_TOS = 1, IP_TTL = 2, IP_OPTIONS = 4, IP_PKTINFO = 8;
    public const int IP_MTU_DISCOVER = 10, IP_RECVERR = 11, IP_RECVTTL = 12, IP_RECVTOS = 13, IP_MTU = 14;
    public const int IP_FREEBIND = 15, IP_TRANSPARENT = 19, IP_RECVORIGDSTADDR = 20, IP_MINTTL = 21;
    public const int IP_BIND_ADDRESS_NO_PORT = 24, IP_MULTICAST_IF = 32, IP_MULTICAST_TTL = 33;
    public const int IP_MULTICAST_LOOP = 34, IP_ADD_MEMBERSHIP = 35, IP_DROP_MEMBERSHIP = 36, MCAST_JOIN_GROUP = 42;
    public const int MCAST_LEAVE_GROUP = 45, IP_MULTICAST_ALL = 49;
    public const int IP_PMTUDISC_WANT = 1, IP_PMTUDISC_DO = 2, IP_PMTUDISC_INTERFACE = 4, IP_PMTUDISC_OMIT = 5;
    public const int SO_EE_ORIGIN_ICMP = 2, SO_EE_ORIGIN_ICMP6 = 3, ICMP_DEST_UNREACH = 3, ICMP_PORT_UNREACH = 3;
    public const int ICMP6_DST_UNREACH = 1, ICMP6_DST_UNREACH_NOPORT = 4;

    // ipv6(7)
    public const int IPV6_UNICAST_HOPS = 16, IPV6_MULTICAST_IF = 17, IPV6_MULTICAST_HOPS = 18;
    public const int IPV6_MULTICAST_LOOP = 19, IPV6_ADD_MEMBERSHIP = 20, IPV6_DROP_MEMBERSHIP = 21;
    public const int IPV6_MTU_DISCOVER = 23, IPV6_MTU = 24, IPV6_RECVERR = 25, IPV6_V6ONLY = 26;
    public const int IPV6_MULTICAST_ALL = 29, IPV6_RECVPKTINFO = 49, IPV6_PKTINFO = 50, IPV6_RECVHOPLIMIT = 51;
    public const int IPV6_HOPLIMIT = 52, IPV6_DONTFRAG = 62, IPV6_RECVTCLASS = 66, IPV6_TCLASS = 67;
    public const int IPV6_RECVORIGDSTADDR = 74, IPV6_FREEBIND = 78;

    // tcp(7), udp(7)
    public const int TCP_NODELAY = 1, TCP_MAXSEG = 2, TCP_CORK = 3, TCP_KEEPIDLE = 4, TCP_KEEPINTVL = 5;
    public const int TCP_KEEPCNT = 6, TCP_SYNCNT = 7, TCP_LINGER2 = 8, TCP_DEFER_ACCEPT = 9, TCP_WINDOW_CLAMP = 10;
    public const int TCP_INFO = 11, TCP_QUICKACK = 12, TCP_CONGESTION = 13, TCP_THIN_LINEAR_TIMEOUTS = 16;
    public const int TCP_USER_TIMEOUT = 18, TCP_FASTOPEN = 23, TCP_NOTSENT_LOWAT = 25, TCP_FASTOPEN_CONNECT = 30;
    public const int TCP_INQ = 36, UDP_CORK = 1, UDP_SEGMENT = 103, UDP_GRO = 104;

    // netlink(7), rtnetlink(7)
    public const int NETLINK_ROUTE = 0, SOL_NETLINK = 270, NETLINK_ADD_MEMBERSHIP = 1, NETLINK_DROP_MEMBERSHIP = 2;
    public const int NETLINK_NO_ENOBUFS = 5, NETLINK_CAP_ACK = 10, NETLINK_EXT_ACK = 11, NETLINK_GET_STRICT_CHK = 12;
    public const int NLMSG_ERROR = 2, NLMSG_DONE = 3, NLM_F_REQUEST = 1, NLM_F_MULTI = 2, NLM_F_ACK = 4;
    public const int NLM_F_DUMP = 0x300, NLM_F_CAPPED = 0x100, RTM_NEWLINK = 16, RTM_GETLINK = 18, RTM_NEWADDR = 20;
    public const int RTM_GETADDR = 22, RTM_NEWROUTE = 24, RTM_GETROUTE = 26;
    public const int IFLA_ADDRESS = 1, IFLA_BROADCAST = 2, IFLA_IFNAME = 3, IFLA_MTU = 4, IFLA_TXQLEN = 13;
    public const int IFLA_OPERSTATE = 16, IF_OPER_UNKNOWN = 0, IF_OPER_UP = 6;
    public const int IFA_ADDRESS = 1, IFA_LOCAL = 2, IFA_LABEL = 3, IFA_BROADCAST = 4, IFA_F_PERMANENT = 0x80;
    public const int RTA_DST = 1, RTA_OIF = 4, RTA_PREFSRC = 7, RT_TABLE_MAIN = 254, RTPROT_KERNEL = 2;
    public const int RTN_UNICAST = 1, RTN_LOCAL = 2, RT_SCOPE_UNIVERSE = 0, RT_SCOPE_LINK = 253, RT_SCOPE_HOST = 254;

    // netdevice(7)
    public const int IFNAMSIZ = 16, ARPHRD_ETHER = 1, ARPHRD_LOOPBACK = 772, IFF_UP = 1, IFF_BROADCAST = 2;
    public const int IFF_LOOPBACK = 8, IFF_RUNNING = 0x40, IFF_MULTICAST = 0x1000, IFF_LOWER_UP = 0x10000;
    public const int SIOCOUTQ = 0x5411, SIOCATMARK = 0x8905, SIOCGIFNAME = 0x8910, SIOCGIFCONF = 0x8912;
    public const int SIOCGIFFLAGS = 0x8913, SIOCGIFADDR = 0x8915, SIOCGIFDSTADDR = 0x8917, SIOCGIFBRDADDR = 0x8919;
    public const int SIOCGIFNETMASK = 0x891b, SIOCGIFMETRIC = 0x891d, SIOCGIFMTU = 0x8921, SIOCGIFHWADDR = 0x8927;
    public const int SIOCGIFINDEX = 0x8933, SIOCGIFTXQLEN = 0x8942, SIOCETHTOOL = 0x8946, SIOCOUTQNSD = 0x894b;
    public const int SIOCGIFMAP = 0x8970;
}

/// <summary>The families of addresses that programs can name.</summary>
internal enum AddressFamily
{
    AF_UNSPEC = 0,
    AF_UNIX = 1,
    AF_INET = 2,
    AF_INET6 = 10,
    AF_NETLINK = 16,
    AF_PACKET = 17,
}

/// <summary>How a message is sent or received (<c>send(2)</c>, <c>recv(2)</c>).</summary>
[Flags]
internal enum MessageFlags
{
    None = 0,
    MSG_OOB = 0x1,
    MSG_PEEK = 0x2,
    MSG_CTRUNC = 0x8,
    MSG_TRUNC = 0x20,
    MSG_DONTWAIT = 0x40,
    MSG_WAITALL = 0x100,
    MSG_ERRQUEUE = 0x2000,
    MSG_NOSIGNAL = 0x4000,
    MSG_MORE = 0x8000,
    MSG_WAITFORONE = 0x10000,
    MSG_FASTOPEN = 0x20000000,
    MSG_CMSG_CLOEXEC = 0x40000000,
}
