global using static Faultline.Programs.Linux.DeviceConstants;

namespace Faultline.Programs.Linux;

/// <summary>The requests with which a live run makes its disks and its network devices.</summary>
internal static class DeviceConstants
{
    // loop(4), fsconfig(2)
    public const int LOOP_CONFIGURE = 0x4C0A, LOOP_CTL_GET_FREE = 0x4C82, LO_FLAGS_AUTOCLEAR = 4;
    public const int FSOPEN_CLOEXEC = 1, FSMOUNT_CLOEXEC = 1;
    public const int FSCONFIG_SET_FLAG = 0, FSCONFIG_SET_STRING = 1, FSCONFIG_CMD_CREATE = 6;

    // fuse(4)
    public const int FUSE_FORGET = 2, FUSE_GETATTR = 3, FUSE_OPEN = 14, FUSE_READ = 15, FUSE_WRITE = 16;
    public const int FUSE_RELEASE = 18, FUSE_FSYNC = 20, FUSE_INIT = 26, FUSE_INTERRUPT = 36, FUSE_BATCH_FORGET = 42;
    public const int FUSE_BIG_WRITES = 0x20, FOPEN_DIRECT_IO = 1;

    // packet(7), rtnetlink(7), veth(4)
    public const int SOL_PACKET = 263, PACKET_VNET_HDR = 15, ETH_P_ALL = 3, ETH_P_IP = 0x800, ETH_P_ARP = 0x806;
    public const int NLM_F_CREATE = 0x400, IFLA_LINKINFO = 18, IFLA_NET_NS_PID = 19, IFLA_INFO_KIND = 1;
    public const int IFLA_INFO_DATA = 2, VETH_INFO_PEER = 1, SIOCADDRT = 0x890B;

    // tcp(7)
    public const int TH_FIN = 1, TH_SYN = 2, TH_RST = 4, TH_ACK = 0x10;
}
