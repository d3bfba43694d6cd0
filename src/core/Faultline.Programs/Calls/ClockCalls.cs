using System.Runtime.InteropServices;
using Faultline.Programs.Code;
using Faultline.Programs.Machines;

namespace Faultline.Programs.Calls;

/// <summary>Calls that read clocks or wait for a time.</summary>
internal static class ClockCalls
{
    private const int TicksPerSecond = 100;
    /// <summary>The bytes of memory that each host has. Half of them are free.</summary>
    public const long Memory = 8L << 30;

    /// <summary>Linux ends each sleep this much later ("timer slack").</summary>
    private const long Slack = 50 * Machine.Microsecond;

    /// <summary>A thread that does nothing but sleep for less than this is polling.</summary>
    private const long ShortSleep = 100 * Machine.Microsecond;

    private const long MaxSlack = 1_000 * Machine.Microsecond;

    /// <summary>The number of short sleeps in a row that end on time.</summary>
    private const int PromptSleeps = 2;

    private const long YieldTime = 10 * Machine.Microsecond;

    public static Answer ClockGettime(ProgramThread thread)
    {
        (int id, ulong time) = thread.Arguments;
        if (ProgramClock.Find(thread, id) is not { } clock) return -EINVAL;
        return thread.Tracee.TryWrite(time, TimeValue.Nanoseconds(clock.Read())) ? 0 : -EFAULT;
    }

    public static Answer Gettimeofday(ProgramThread thread)
    {
        (ulong time, ulong zone) = thread.Arguments;
        thread.Tracee.Write(time, TimeValue.Microseconds(Date(thread)));
        thread.Tracee.Write(zone, 0L);
        return 0;
    }

    public static Answer Time(ProgramThread thread)
    {
        var time = thread.Arguments[0];
        var seconds = Date(thread) / Machine.Second;
        thread.Tracee.Write(time, seconds);
        return seconds;
    }

    /// <summary>Answers <c>adjtimex</c> and <c>clock_adjtime</c>: the clock believes that it is exact.</summary>
    public static Answer Adjtimex(ProgramThread thread)
    {
        var hasClock = thread.Call == SystemCall.clock_adjtime;
        if (hasClock && thread.Int(0) != CLOCK_REALTIME) return -EOPNOTSUPP;
        var state = thread.Arguments[hasClock ? 1 : 0];
        if (!thread.Tracee.TryRead(state, out int changes)) return -EFAULT;
        if (changes is not (0 or ADJ_OFFSET_SS_READ)) return MachineCalls.Forbid(thread);
        thread.Tracee.Write(state, new ClockState(changes, TimeValue.Microseconds(Date(thread))));
        return 0;
    }

    public static Answer Nanosleep(ProgramThread thread)
    {
        var duration = thread.ReadValidTime(thread.Arguments[0]);
        if (duration < 0) return duration;
        var end = new ProgramClock(thread.Process.Host, IsDate: false).Due(duration, isAbsolute: false);
        return Sleep(thread, duration, end);
    }

    public static Answer ClockNanosleep(ProgramThread thread)
    {
        (int id, int flags, ulong address) = thread.Arguments;
        if (ProgramClock.Find(thread, id) is not { } clock) return -EINVAL;
        if (!ProgramClock.HasTimers(id) || id == CLOCK_THREAD_CPUTIME_ID) return -EOPNOTSUPP;
        if (clock.Processor == thread.ProcessorTime) return -EINVAL;
        var (time, isAbsolute) = (thread.ReadValidTime(address), (flags & TIMER_ABSTIME) != 0);
        if (time < 0) return time;
        var end = clock.Due(time, isAbsolute);
        thread.FollowsDate = isAbsolute && clock.IsDate;
        if (clock.Processor is not { } processor) return Sleep(thread, time, end);
        if (end <= processor.Time) return 0;
        var wait = thread.Waits;
        processor.At(end, () =>
        {
            if (thread.IsStillIn(wait)) thread.Complete(0);
        });
        return thread.Wait(RunState.Sleeps);
    }

    public static Answer SchedYield(ProgramThread thread)
    {
        thread.Machine.HasYielded = true;
        thread.Machine.Now += YieldTime;
        thread.Spend(YieldTime);
        return 0;
    }

    public static Answer Getrusage(ProgramThread thread)
    {
        (int who, ulong usage) = thread.Arguments;
        if (who is not (RUSAGE_SELF or RUSAGE_CHILDREN or RUSAGE_THREAD)) return -EINVAL;
        var time = who == RUSAGE_CHILDREN ? thread.Process.ChildrenTime
            : who == RUSAGE_THREAD ? thread.ProcessorTime.Time
            : thread.Process.ProcessorTime.Time;
        return thread.Tracee.TryWrite(usage, new Usage(TimeValue.Microseconds(time))) ? 0 : -EFAULT;
    }

    public static Answer Times(ProgramThread thread)
    {
        const long tick = Machine.Second / TicksPerSecond;
        var (times, process) = (thread.Arguments[0], thread.Process);
        thread.Tracee.Write(times, new ProcessTimes(process.ProcessorTime.Time / tick, 0, process.ChildrenTime / tick));
        return thread.Clock.SinceBoot / tick;
    }

    public static Answer Sysinfo(ProgramThread thread)
    {
        var state = new MachineState(thread.Clock.SinceBoot / Machine.Second, Memory);
        return thread.Tracee.TryWrite(thread.Arguments[0], state) ? 0 : -EFAULT;
    }

    private static long Date(ProgramThread thread) => new ProgramClock(thread.Process.Host, IsDate: true).Read();

    /// <summary>A thread that polls, as Go's monitor does every 20 µs, wakes later: else it makes most calls of a server.</summary>
    private static Answer Sleep(ProgramThread thread, long duration, long end)
    {
        thread.ShortSleeps = end - thread.Machine.Now < ShortSleep ? thread.ShortSleeps + 1 : 0;
        var due = end + (thread.ShortSleeps > PromptSleeps ? MaxSlack : Slack);
        return thread.Wait(RunState.Sleeps, GoMonitor.EndOfSleep(thread, duration, due));
    }

    /// <summary>The kernel's <c>rusage</c>: the time in programs, the memory in KiB, and else zeros.</summary>
    [StructLayout(LayoutKind.Sequential, Size = 144)]
    internal readonly record struct Usage(TimeValue InPrograms, TimeValue InKernel = default, long Memory = 100_000);

    /// <summary>The kernel's <c>tms</c>.</summary>
    [StructLayout(LayoutKind.Sequential, Size = 32)]
    private readonly record struct ProcessTimes(long InPrograms, long InKernel, long OfChildren);

    /// <summary>The kernel's <c>timex</c>.</summary>
    [StructLayout(LayoutKind.Explicit, Size = 208)]
    private readonly struct ClockState(int changes, TimeValue date)
    {
        [FieldOffset(0)]
        public readonly int Changes = changes;

        [FieldOffset(56)]
        public readonly long PrecisionInMicroseconds = 1;

        [FieldOffset(72)]
        public readonly TimeValue Date = date;

        [FieldOffset(88)]
        public readonly long TickInMicroseconds = 1_000_000 / TicksPerSecond;
    }

    /// <summary>The kernel's <c>sysinfo</c>.</summary>
    [StructLayout(LayoutKind.Explicit, Size = 112)]
    private readonly struct MachineState(long uptime, long memory)
    {
        [FieldOffset(0)]
        public readonly long Uptime = uptime;

        [FieldOffset(32)]
        public readonly long Memory = memory;

        [FieldOffset(40)]
        public readonly long FreeMemory = memory / 2;

        [FieldOffset(80)]
        public readonly ushort Processes = 10;

        [FieldOffset(104)]
        public readonly int UnitOfMemory = 1;
    }
}
