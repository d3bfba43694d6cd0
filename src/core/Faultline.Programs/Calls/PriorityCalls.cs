using Faultline.Programs.Machines;

namespace Faultline.Programs.Calls;

/// <summary>
/// Calls about the <see cref="Priority"/> of threads. The real kernel would show that of the tool, as under
/// <c>nice</c>. As in a container without <c>CAP_SYS_NICE</c>, a priority can be lowered, but never raised.
/// </summary>
internal static class PriorityCalls
{
    private const int MaxNice = 19, MaxRealTimeLevel = 99, IoClassShift = 13, IoLevels = 8, NiceValuesPerIoLevel = 5;
    private const int FirstAttributesSize = 48, AttributesSize = 56;

    public static Answer Getpriority(ProgramThread thread) =>
        WithKind(thread, PRIO_PROCESS, static all => MaxNice + 1 - all.Min(static one => one.Priority.Nice));

    public static Answer Setpriority(ProgramThread thread) => WithKind(thread, PRIO_PROCESS, all => all.Min(target =>
        thread.Int(2) < target.Priority.Nice
            ? -EACCES
            : Set(target, target.Priority with { Nice = Math.Min(thread.Int(2), MaxNice) })));

    public static Answer IoprioGet(ProgramThread thread) => WithKind(thread, IOPRIO_WHO_PROCESS, all =>
        thread.Int(0) == IOPRIO_WHO_PROCESS ? all[0].Priority.Io : all.Min(static one => EffectiveIo(one.Priority)));

    public static Answer IoprioSet(ProgramThread thread) => (thread.Int(2) >> IoClassShift) switch
    {
        IOPRIO_CLASS_RT => -EPERM,
        < 0 or > IOPRIO_CLASS_IDLE => -EINVAL,
        IOPRIO_CLASS_NONE when thread.Int(2) % IoLevels != 0 => -EINVAL,
        _ => WithKind(thread, IOPRIO_WHO_PROCESS, all =>
            all.Min(target => Set(target, target.Priority with { Io = thread.Int(2) }))),
    };

    public static Answer SchedGetscheduler(ProgramThread thread) => With(thread, static target =>
        target.Priority.Policy | (target.Priority.ResetsOnFork ? SCHED_RESET_ON_FORK : 0));

    public static Answer SchedSetscheduler(ProgramThread thread) => WithLevel(thread, place: 2, (target, level) =>
        Schedule(target, level, target.Priority with
        {
            Policy = thread.Int(1) & ~SCHED_RESET_ON_FORK,
            ResetsOnFork = (thread.Int(1) & SCHED_RESET_ON_FORK) != 0,
        }));

    public static Answer SchedGetparam(ProgramThread thread) => thread.Arguments[1] == 0
        ? -EINVAL
        : With(thread, _ => thread.Tracee.TryWrite(thread.Arguments[1], 0) ? 0 : -EFAULT);

    public static Answer SchedSetparam(ProgramThread thread) =>
        WithLevel(thread, place: 1, static (target, level) => Schedule(target, level, target.Priority));

    public static Answer SchedGetattr(ProgramThread thread)
    {
        (_, ulong address, int size, int flags) = thread.Arguments;
        if (address == 0 || size < FirstAttributesSize || size > Environment.SystemPageSize || flags != 0)
            return -EINVAL;
        return With(thread, target =>
        {
            var (length, (nice, policy, resets, _)) = (Math.Min(size, AttributesSize), target.Priority);
            if (!thread.Tracee.TryWrite(address, new Attributes(length, policy, resets ? 1 : 0, nice, Level: 0)))
                return -EFAULT;
            thread.Tracee.Write(address + Attributes.Length, new byte[length - Attributes.Length].AsSpan());
            return 0;
        });
    }

    public static Answer SchedSetattr(ProgramThread thread)
    {
        (_, ulong address, int flags) = thread.Arguments;
        if (address == 0 || flags != 0) return -EINVAL;
        if (!thread.Tracee.TryRead(address, out Attributes wanted)) return -EFAULT;
        if (wanted.Size is not (0 or >= FirstAttributesSize)) return -E2BIG;
        if (wanted.Flags is not (0 or 1)) return MachineCalls.Lack(thread, "flags of sched_setattr");
        return With(thread, target => Schedule(target, wanted.Level, target.Priority with
        {
            Nice = wanted.Policy is SCHED_OTHER or SCHED_BATCH ? Math.Min(wanted.Nice, MaxNice) : target.Priority.Nice,
            Policy = wanted.Policy,
            ResetsOnFork = wanted.Flags == 1,
        }));
    }

    private static long Schedule(ProgramThread target, int level, Priority wanted)
    {
        var now = target.Priority;
        if (wanted.Policy is SCHED_FIFO or SCHED_RR) return level is > 0 and <= MaxRealTimeLevel ? -EPERM : -EINVAL;
        if (wanted.Policy is SCHED_DEADLINE) return -EPERM;
        if (wanted.Policy is not (SCHED_OTHER or SCHED_BATCH or SCHED_IDLE) || level != 0) return -EINVAL;
        var isRaised = wanted.Nice < now.Nice || (now.Policy == SCHED_IDLE && wanted.Policy != SCHED_IDLE);
        return isRaised || (now.ResetsOnFork && !wanted.ResetsOnFork) ? -EPERM : Set(target, wanted);
    }

    /// <summary>A thread without a class of I/O has the one that follows from its policy and its nice value.</summary>
    private static int EffectiveIo(Priority priority) => priority.Io >> IoClassShift != IOPRIO_CLASS_NONE
        ? priority.Io
        : ((priority.Policy == SCHED_IDLE ? IOPRIO_CLASS_IDLE : IOPRIO_CLASS_BE) << IoClassShift)
            | ((priority.Nice + MaxNice + 1) / NiceValuesPerIoLevel);

    private static long Set(ProgramThread target, Priority priority)
    {
        target.Priority = priority;
        return 0;
    }

    /// <summary>Answers a call that names a thread in its first argument.</summary>
    private static Answer With(ProgramThread thread, Func<ProgramThread, long> answer) =>
        thread.Int(0) < 0 ? -EINVAL : ProcessFamily.Find(thread, thread.Int(0)) is { } target ? answer(target) : -ESRCH;

    /// <summary>Answers such a call that also has a <c>sched_param</c>, at some place among its arguments.</summary>
    private static Answer WithLevel(ProgramThread thread, int place, Func<ProgramThread, int, long> answer) =>
        thread.Arguments[place] == 0 ? -EINVAL
        : thread.Tracee.TryRead(thread.Arguments[place], out int level) ? With(thread, target => answer(target, level))
        : -EFAULT;

    /// <summary>Answers a call whose first argument says whether the second is a thread, a group or a user.</summary>
    private static Answer WithKind(ProgramThread thread, int ofThread, Func<List<ProgramThread>, long> answer)
    {
        var targets = (thread.Int(0) - ofThread) switch
        {
            0 => ProcessFamily.Find(thread, thread.Int(1)) is { } target ? [target] : [],
            1 => ThreadsWith(SignalCalls.GroupOf),
            2 => ThreadsWith(static process => process.Identity.Users.Real),
            _ => null,
        };
        return targets is null ? -EINVAL : targets is [] ? -ESRCH : answer(targets);

        List<ProgramThread> ThreadsWith(Func<ProgramProcess, int> numberOf)
        {
            var wanted = thread.Int(1) == 0 ? numberOf(thread.Process) : thread.Int(1);
            var processes = ProcessFamily.Of(thread.Process.Host).Where(process => numberOf(process) == wanted);
            return [.. processes.SelectMany(static process => process.Threads)];
        }
    }

    /// <summary>The beginning of <c>sched_attr</c>. The rest is about deadlines and utilization.</summary>
    private readonly record struct Attributes(int Size, int Policy, long Flags, int Nice, int Level)
    {
        public const int Length = 24;
    }
}
