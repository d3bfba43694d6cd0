using Faultline.Programs.Tracing;
using static System.FormattableString;

namespace Faultline.Programs.Machines;

/// <summary>The resource limits that a process sees in place of those of the user and the machine.</summary>
/// <param name="OpenFiles">The limit of its descriptors. The kernel enforces it as far as the real one reaches.</param>
/// <param name="Processes">The limit of its user's processes, which is not enforced.</param>
/// <param name="Signals">The limit of its user's pending signals, which is not enforced.</param>
internal sealed record ProcessLimits(Limit OpenFiles, Limit Processes, Limit Signals)
{
    /// <summary>The usual value of <c>fs.nr_open</c>.</summary>
    private const ulong MaxOpenFiles = 1 << 20;

    private const ulong UsualStack = 8 << 20;

    /// <summary>Gets those with which each program starts.</summary>
    public static ProcessLimits Usual { get; } = new(new(16_384, 65_536), new(65_536, 65_536), new(65_536, 65_536));

    /// <summary>Gets the most descriptors that this machine allows a process.</summary>
    public static ulong RealOpenFiles { get; } = Exchange(0, RLIMIT_NOFILE, null).Hard;

    /// <summary>Gives a process that will start programs the real limits that do not depend on the shell.</summary>
    public static void SetUsual(Tracee process)
    {
        SetSoft(process, RLIMIT_NOFILE, Usual.OpenFiles.Soft);
        SetSoft(process, RLIMIT_STACK, UsualStack);
        SetSoft(process, RLIMIT_CORE, 0);
    }

    /// <summary>Answers <c>getrlimit</c>, <c>setrlimit</c> and <c>prlimit64</c>; null if the kernel should.</summary>
    public static Answer? Answer(ProgramThread thread)
    {
        (ulong first, ulong second, ulong third, ulong fourth) = thread.Arguments;
        var (id, kind, wanted, former) = thread.Call switch
        {
            SystemCall.getrlimit => (0, (int)first, 0UL, second),
            SystemCall.setrlimit => (0, (int)first, second, 0UL),
            _ => ((int)first, (int)second, third, fourth),
        };
        if (kind is not (RLIMIT_NOFILE or RLIMIT_NPROC or RLIMIT_SIGPENDING)) return null;
        if (ProcessFamily.Find(thread, id) is not { Process: { Limits: var own } process } other) return -ESRCH;
        var before = kind == RLIMIT_NOFILE ? own.OpenFiles : kind == RLIMIT_NPROC ? own.Processes : own.Signals;
        if (wanted != 0)
        {
            if (!thread.Tracee.TryRead(wanted, out Limit next)) return -EFAULT;
            if (next.Soft > next.Hard) return -EINVAL;
            if (next.Hard > before.Hard
                && (!thread.Process.Identity.IsPrivileged || (kind == RLIMIT_NOFILE && next.Hard > MaxOpenFiles)))
                return -EPERM;
            process.Limits = kind == RLIMIT_NOFILE ? own with { OpenFiles = next }
                : kind == RLIMIT_NPROC ? own with { Processes = next }
                : own with { Signals = next };
            if (kind == RLIMIT_NOFILE) SetSoft(other.Tracee, kind, next.Soft);
        }

        return former == 0 || thread.Tracee.TryWrite(former, before) ? 0 : -EFAULT;
    }

    /// <summary>Puts them into the text of <c>/proc/self/limits</c>.</summary>
    public string Describe(string real)
    {
        const int softAt = 26, unitAt = 68;
        static string Text(ulong limit) => (limit == ulong.MaxValue ? "unlimited" : Invariant($"{limit}")).PadRight(21);
        var lines = real.Split('\n');
        foreach (var (kind, (soft, hard)) in (ReadOnlySpan<(int, Limit)>)
            [(RLIMIT_NOFILE, OpenFiles), (RLIMIT_NPROC, Processes), (RLIMIT_SIGPENDING, Signals)])
        {
            if (lines.ElementAtOrDefault(kind + 1) is { Length: > unitAt } line)
                lines[kind + 1] = line[..softAt] + Text(soft) + Text(hard) + line[unitAt..];
        }

        return string.Join('\n', lines);
    }

    private static void SetSoft(Tracee process, int kind, ulong soft)
    {
        var hard = Exchange(process.Id, kind, null).Hard;
        Exchange(process.Id, kind, new Limit(Math.Min(soft, hard), hard));
    }

    private static unsafe Limit Exchange(int process, int kind, Limit? wanted)
    {
        Limit next = wanted ?? default, former = default;
        _ = Libc.Call(SystemCall.prlimit64, process, kind, wanted is null ? 0 : (long)&next, (long)&former);
        return former;
    }
}

/// <summary>The kernel's <c>rlimit</c>.</summary>
internal readonly record struct Limit(ulong Soft, ulong Hard);
