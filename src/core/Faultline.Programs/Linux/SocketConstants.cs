namespace Faultline.Programs.Linux;

/// <summary>The types, options and messages of sockets.</summary>
internal static class SocketConstants
{
    // socket(2), shutdown(2)
    public const int SOCK_STREAM = 1, SOCK_DGRAM = 2, SOCK_RAW = 3, SOCK_TYPE_MASK = 15, SOCK_CLOEXEC = 0x80000;
    public const int SOCK_SEQPACKET = 5, SOCK_NONBLOCK = 0x800;
    public const int SHUT_RD = 0, SHUT_WR = 1, SHUT_RDWR = 2;

    // socket(7), unix(7)
    public const int SOL_SOCKET = 1, SO_REUSEADDR = 2, SO_TYPE = 3, SO_ERROR = 4, SO_BROADCAST = 6, SO_SNDBUF = 7;
    public const int SO_RCVBUF = 8, SO_KEEPALIVE = 9, SO_PRIORITY = 12, SO_LINGER = 13, SO_REUSEPORT = 15;
    public const int SO_PEERCRED = 17, SO_RCVTIMEO = 20, SO_SNDTIMEO = 21, SO_ACCEPTCONN = 30, SO_PROTOCOL = 38;
    public const int SO_DOMAIN = 39, SCM_RIGHTS = 1;

    // ip(7), ipv6(7), tcp(7)
    public const int IPPROTO_IP = 0, IPPROTO_TCP = 6, IPPROTO_UDP = 17, IPPROTO_IPV6 = 41;
    public const int IP_TOS = 1, IP_RECVERR = 11, IPV6_V6ONLY = 26, IPV6_TCLASS = 67;
    public const int TCP_NODELAY = 1, TCP_MAXSEG = 2, TCP_KEEPIDLE = 4, TCP_KEEPINTVL = 5, TCP_KEEPCNT = 6;
    public const int TCP_INFO = 11, TCP_QUICKACK = 12, TCP_USER_TIMEOUT = 18;

    // rtnetlink(7), netdevice(7)
    public const int NETLINK_ROUTE = 0, NLMSG_DONE = 3, NLM_F_MULTI = 2;
    public const int RTM_NEWLINK = 16, RTM_GETLINK = 18, RTM_NEWADDR = 20, RTM_GETADDR = 22;
    public const int IFLA_ADDRESS = 1, IFLA_IFNAME = 3, IFLA_MTU = 4, ARPHRD_ETHER = 1, ARPHRD_LOOPBACK = 772;
    public const int IFA_ADDRESS = 1, IFA_LOCAL = 2, IFA_LABEL = 3, IFA_F_PERMANENT = 0x80;
    public const int RT_SCOPE_UNIVERSE = 0, RT_SCOPE_HOST = 254;
    public const int IFF_UP = 1, IFF_BROADCAST = 2, IFF_LOOPBACK = 8, IFF_RUNNING = 0x40, IFF_MULTICAST = 0x1000;
    public const int IFF_LOWER_UP = 0x10000;
}

/// <summary>The families of addresses that programs can use.</summary>
internal enum AddressFamily
{
    AF_UNSPEC = 0,
    AF_UNIX = 1,
    AF_INET = 2,
    AF_INET6 = 10,

    /// <summary>For questions to the kernel. Such an address is a number, in the place of an IPv4 address.</summary>
    AF_NETLINK = 16,
}

/// <summary>How a message is sent or received (<c>send(2)</c>, <c>recv(2)</c>).</summary>
[Flags]
internal enum MessageFlags
{
    None = 0,
    MSG_OOB = 0x1,
    MSG_PEEK = 0x2,
    MSG_TRUNC = 0x20,
    MSG_DONTWAIT = 0x40,
    MSG_WAITALL = 0x100,
    MSG_ERRQUEUE = 0x2000,
    MSG_NOSIGNAL = 0x4000,
    MSG_WAITFORONE = 0x10000,
    MSG_FASTOPEN = 0x20000000,
}
