using System.Reflection;
using System.Text;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Sockets;
using static System.FormattableString;

namespace Faultline.Programs.Calls;

/// <summary>Describes the present call of a thread, without a value that depends on the real machine.</summary>
internal static class CallWords
{
    private const int MaxShown = 40, MaxHashed = 1 << 20;

    /// <summary>
    /// A letter for each argument that is shown: descriptor, path, open flags, number, hexadecimal number, signal,
    /// and time. The bytes that a call writes or reads, and an address, have their length in the next argument.
    /// </summary>
    private static readonly Dictionary<SystemCall, string> Forms = new (string Form, string Calls)[]
    {
        ("d", "close dup fsync fdatasync syncfs fstat fstatfs accept accept4 getsockname getpeername readv writev"),
        ("d", "sendmsg recvmsg sendmmsg recvmmsg epoll_wait epoll_pwait epoll_pwait2 timerfd_settime"),
        ("dn", "dup2 dup3 listen shutdown ftruncate flock fcntl"), ("dnn", "setsockopt getsockopt"),
        ("dx", "ioctl"), ("dxnn", "fallocate"), ("dnd", "epoll_ctl"), ("dd", "sendfile"), ("d-d", "copy_file_range"),
        ("dwn", "write sendto"), ("drn", "read recvfrom"), ("dwnn", "pwrite64"), ("drnn", "pread64"),
        ("d--n", "preadv pwritev preadv2 pwritev2"), ("da", "bind connect"), ("nxn", "socket socketpair"),
        ("p", "stat lstat statfs creat mkdir rmdir unlink mknod execve utime utimes"), ("pn", "truncate"),
        ("dp", "newfstatat statx mkdirat mknodat unlinkat utimensat futimesat inotify_add_watch"),
        ("po", "open"), ("dpo", "openat"), ("pp", "rename link symlink"), ("pdp", "symlinkat"),
        ("dpdp", "renameat renameat2 linkat"), ("xnxxdn", "mmap"), ("xnn", "futex"), ("-n", "getrandom poll ppoll"),
        ("t", "nanosleep"), ("nxt", "clock_nanosleep"), ("ns", "kill tkill"), ("nns", "tgkill"), ("x", "clone"),
        ("n", "exit exit_group wait4 clock_gettime alarm prctl"),
    }.SelectMany(static row => row.Calls.Split(' '), static (row, call) => (Enum.Parse<SystemCall>(call), row.Form))
        .ToDictionary();

    private static readonly ILookup<long, string> Errors = typeof(ErrorNumbers)
        .GetFields(BindingFlags.Public | BindingFlags.Static)
        .ToLookup(static error => (long)(int)error.GetRawConstantValue()!, static error => error.Name);

    private static readonly string[] SignalNames =
        ("HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP TTIN TTOU "
            + "URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS").Split(' ');

    private static readonly (int Bit, string Name)[] OpenFlags =
    [
        (O_CREAT, nameof(O_CREAT)), (O_EXCL, nameof(O_EXCL)), (O_TRUNC, nameof(O_TRUNC)), (O_APPEND, nameof(O_APPEND)),
        (O_NONBLOCK, nameof(O_NONBLOCK)), (O_DSYNC, nameof(O_DSYNC)), (O_DIRECT, nameof(O_DIRECT)),
        (O_DIRECTORY, nameof(O_DIRECTORY)), (O_NOFOLLOW, nameof(O_NOFOLLOW)), (O_CLOEXEC, nameof(O_CLOEXEC)),
        (O_PATH, nameof(O_PATH)),
    ];

    /// <summary>Gets the name of the call with its main arguments.</summary>
    public static string Of(ProgramThread thread)
    {
        if (!Forms.TryGetValue(thread.Call, out var form)) return $"{thread.Call}(...)";
        var shown = form.Index().Where(static one => one.Item is not ('-' or 'r'));
        return $"{thread.Call}({string.Join(", ", shown.Select(one => Argument(thread, one.Index, one.Item)))})";
    }

    /// <summary>Gets the result of a call that has ended, with what it has read.</summary>
    public static string Result(ProgramThread thread)
    {
        const int lastError = 4095;
        var (result, form) = (thread.Tracee.Registers.Result, Forms.GetValueOrDefault(thread.Call, ""));
        if (result is < 0 and >= -lastError) return $"-1 {Errors[-result].FirstOrDefault(Invariant($"({-result})"))}";
        if (thread.Call == SystemCall.mmap) return Invariant($"0x{result:x}");
        if (result <= 0 || form is not [_, 'r', ..]) return Invariant($"{result}");
        var bytes = Read(thread, thread.Arguments[1], Math.Min((ulong)result, thread.Arguments[2]), MaxHashed);
        return Invariant($"{result} {Quoted(bytes)}")
            + (bytes.Length > MaxShown ? Invariant($" #{StableHash.Of(bytes):x16}") : "");
    }

    /// <summary>
    /// Gets whether the real kernel runs the call without a wait, and without a new thread or program.
    /// </summary>
    public static bool ReturnsAtOnce(ProgramThread thread) => thread.Call switch
    {
        SystemCall.execve => false,
        SystemCall.close or SystemCall.mmap => true,
        _ => Forms.GetValueOrDefault(thread.Call) switch
        {
            ['p', ..] or ['d', 'p', ..] => true,
            ['d', ..] when thread.Call is not (SystemCall.fcntl or SystemCall.ioctl or SystemCall.flock) =>
                SandboxFiles.StateOf(thread.Tracee.DescriptorLink(thread.Int(0)), follows: true)
                    is null or { IsFile: true } or { IsFolder: true }
                || SandboxFiles.PathOf(thread.Tracee, thread.Int(0))?.EndsWith(
                    "/dev/null", StringComparison.Ordinal) == true,
            _ => false,
        },
    };

    /// <summary>Gets the name of a signal.</summary>
    public static string Signal(int number) =>
        number > 0 && number <= SignalNames.Length ? $"SIG{SignalNames[number - 1]}" : Invariant($"signal {number}");

    private static string Argument(ProgramThread thread, int place, char form)
    {
        var (value, number) = (thread.Arguments[place], thread.Int(place));
        return form switch
        {
            'd' => number == AT_FDCWD ? nameof(AT_FDCWD) : Invariant($"{number}{Descriptor(thread, number)}"),
            'p' => value == 0 ? "NULL" : Quoted(Encoding.UTF8.GetBytes(thread.Tracee.ReadText(value)), int.MaxValue),
            'o' => string.Join('|', OpenFlags.Where(flag => (number & flag.Bit) != 0).Select(static flag => flag.Name)
                .Prepend((number & O_ACCMODE) switch { O_RDONLY => "O_RDONLY", O_WRONLY => "O_WRONLY", _ => "O_RDWR" })),
            'x' => Invariant($"0x{value:x}"),
            's' => Signal(number),
            't' => Invariant($"{thread.ReadTime(value) / (decimal)Machine.Second} s"),
            'w' => Quoted(Read(thread, value, thread.Arguments[place + 1], MaxShown + 1)),
            'a' => SocketAddress.Read(thread.Tracee, value, thread.Int(place + 1), out var to) == 0 ? Address(to) : "?",
            _ => Invariant($"{(value <= uint.MaxValue ? number : (long)value)}"),
        };
    }

    private static string Descriptor(ProgramThread thread, int descriptor) => thread.Process.Files[descriptor] switch
    {
        SimulatedSocket { Peer: { } peer } socket => $"<{Address(socket.Own)}->{Address(peer)}>",
        SimulatedSocket socket => $"<{Address(socket.Own)}>",
        StandardInput => "<input>",
        StandardOutput => "<output>",
        PipeEnd => "<pipe>",
        ReadinessList => "<epoll>",
        EventCounter => "<eventfd>",
        TimerFile => "<timerfd>",
        SignalFile => "<signalfd>",
        ProcessFile => "<pidfd>",
        RandomDevice => "</dev/urandom>",

        // The kernel numbers what has no path for the whole machine.
        _ => SandboxFiles.PathOf(thread.Tracee, descriptor) is not { } real ? ""
            : $"<{Escaped(real.StartsWith('/') ? thread.Sandbox.Files.PathOf(real) : real.TrimEnd("[0123456789]".ToCharArray()))}>",
    };

    private static string Address(SocketAddress address) => address.Family switch
    {
        AF_INET or AF_INET6 => $"{address.Endpoint.ToIPEndPoint()}",
        _ => address.Path is { } path ? Escaped(path) : $"{address.Family}",
    };

    private static byte[] Read(ProgramThread thread, ulong address, ulong length, int limit)
    {
        var bytes = new byte[Math.Min(length, (ulong)limit)];
        return bytes[..thread.Tracee.Read(address, bytes)];
    }

    private static string Quoted(byte[] bytes, int limit = MaxShown) =>
        $"\"{Escaped(bytes.Take(limit))}\"{(bytes.Length > limit ? "..." : "")}";

    private static string Escaped(string text) => Escaped(Encoding.UTF8.GetBytes(text));

    private static string Escaped(IEnumerable<byte> bytes) => string.Concat(bytes.Select(static one => (char)one switch
    {
        '\n' => "\\n",
        '\r' => "\\r",
        '\t' => "\\t",
        '"' or '\\' => $"\\{(char)one}",
        >= ' ' and <= '~' => $"{(char)one}",
        _ => Invariant($"\\x{one:x2}"),
    }));
}
