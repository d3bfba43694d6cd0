namespace Faultline.Programs.Linux;

/// <summary>Error numbers (<c>errno(3)</c>). A system call returns them negated.</summary>
internal static class ErrorNumbers
{
    public const int EPERM = 1, ENOENT = 2, ESRCH = 3, EINTR = 4, EIO = 5, ENXIO = 6, E2BIG = 7, EBADF = 9, ECHILD = 10;
    public const int ENOEXEC = 8;
    public const int EAGAIN = 11, ENOMEM = 12, EACCES = 13, EFAULT = 14, EBUSY = 16, EEXIST = 17, EXDEV = 18;
    public const int ENODEV = 19, ENOTDIR = 20, EISDIR = 21, EINVAL = 22, ENFILE = 23, EMFILE = 24;
    public const int ENOTTY = 25, EFBIG = 27;
    public const int ENOSPC = 28, ESPIPE = 29, EROFS = 30, EPIPE = 32, EDOM = 33, ERANGE = 34, EDEADLK = 35;
    public const int ENAMETOOLONG = 36, ENOSYS = 38, ENOTEMPTY = 39, ELOOP = 40, ENOMSG = 42, EIDRM = 43, ENODATA = 61;
    public const int EOVERFLOW = 75, ENOTSOCK = 88, EDESTADDRREQ = 89, EMSGSIZE = 90, EPROTOTYPE = 91, ENOPROTOOPT = 92;
    public const int EPROTONOSUPPORT = 93, ESOCKTNOSUPPORT = 94, EOPNOTSUPP = 95, EAFNOSUPPORT = 97, EADDRINUSE = 98;
    public const int EADDRNOTAVAIL = 99, ENETUNREACH = 101, ECONNABORTED = 103, ECONNRESET = 104, ENOBUFS = 105;
    public const int EISCONN = 106, ENOTCONN = 107, ETOOMANYREFS = 109, ETIMEDOUT = 110, ECONNREFUSED = 111;
    public const int EPROTO = 71, EHOSTUNREACH = 113, EALREADY = 114, EINPROGRESS = 115, ECANCELED = 125,
        EDQUOT = 122, EOWNERDEAD = 130;

    /// <summary>The kernel repeats the call, unless a handler without <c>SA_RESTART</c> ran.</summary>
    public const int ERESTARTSYS = 512;

    /// <summary>The kernel repeats the call in any case.</summary>
    public const int ERESTARTNOINTR = 513;

    /// <summary>The kernel repeats the call, unless a handler ran.</summary>
    public const int ERESTARTNOHAND = 514;
}
