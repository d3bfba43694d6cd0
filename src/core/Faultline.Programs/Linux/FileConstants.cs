using Faultline.Programs.Processors;

namespace Faultline.Programs.Linux;

/// <summary>The flags and commands of calls on files.</summary>
internal static class FileConstants
{
    // open(2), openat2(2)
    public const int O_RDONLY = 0, O_WRONLY = 1, O_RDWR = 2, O_ACCMODE = 3, O_CREAT = 0x40, O_EXCL = 0x80;
    public const int O_TRUNC = 0x200, O_APPEND = 0x400, O_NONBLOCK = 0x800, O_DSYNC = 0x1000, O_CLOEXEC = 0x80000;
    public const int O_NOATIME = 0x40000, O_PATH = 0x200000, RESOLVE_IN_ROOT = 0x10;
    public const int AT_FDCWD = -100, AT_SYMLINK_NOFOLLOW = 0x100, AT_SYMLINK_FOLLOW = 0x400, AT_EMPTY_PATH = 0x1000;

    // inode(7)
    public const int S_IFMT = 0xf000, S_IFIFO = 0x1000, S_IFCHR = 0x2000, S_IFDIR = 0x4000, S_IFBLK = 0x6000;
    public const int S_IFREG = 0x8000, S_IFLNK = 0xa000, S_IFSOCK = 0xc000, S_ISUID = 0x800, S_ISGID = 0x400;
    public const int S_IRUSR = 0x100, S_IWUSR = 0x80, S_IXUSR = 0x40, S_IWGRP = 0x10, S_IWOTH = 2;

    // fcntl(2)
    public const int F_DUPFD = 0, F_GETFD = 1, F_SETFL = 4, F_SETOWN = 8, F_DUPFD_CLOEXEC = 1030, F_ADD_SEALS = 1033;
    public const int FD_CLOEXEC = 1, F_SEAL_SEAL = 1, F_SEAL_SHRINK = 2, F_SEAL_GROW = 4, F_GET_SEALS = 1034;

    // ioctl(2)
    public const int FIONREAD = 0x541b, FIONBIO = 0x5421, FIONCLEX = 0x5450, FIOCLEX = 0x5451, FIOASYNC = 0x5452;

    // close_range(2), eventfd(2), memfd_create(2)
    public const int CLOSE_RANGE_CLOEXEC = 4, EFD_SEMAPHORE = 1, MFD_CLOEXEC = 1, MFD_ALLOW_SEALING = 2;

    // epoll_ctl(2)
    public const int EPOLL_CTL_ADD = 1, EPOLL_CTL_DEL = 2, EPOLL_CTL_MOD = 3;
    public const uint EPOLLONESHOT = 1 << 30, EPOLLET = 1u << 31;

    // mount(2), mount_setattr(2)
    public const int MS_RDONLY = 1, MS_REMOUNT = 32, MS_NOATIME = 1 << 10, MS_BIND = 1 << 12, MS_REC = 1 << 14;
    public const int MS_PRIVATE = 1 << 18, MOUNT_ATTR_RDONLY = 1, AT_RECURSIVE = 0x8000, OPEN_TREE_CLONE = 1;

    public static int O_DIRECTORY => Processor.Own.Layout.OnlyFolder;

    public static int O_TMPFILE => 0x400000 | O_DIRECTORY;

    public static int O_NOFOLLOW => Processor.Own.Layout.FollowsNoLink;
}

/// <summary>What a program can do with a file without waiting (<c>poll(2)</c>). Epoll has the same bits.</summary>
[Flags]
internal enum Readiness
{
    Nothing = 0,
    POLLIN = 0x1,
    POLLPRI = 0x2,
    POLLOUT = 0x4,
    POLLERR = 0x8,
    POLLHUP = 0x10,
    POLLRDHUP = 0x2000,

    /// <summary>Reported even if nobody asked.</summary>
    Always = POLLERR | POLLHUP,
}
