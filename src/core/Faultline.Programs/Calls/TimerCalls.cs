using System.Runtime.InteropServices;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;

namespace Faultline.Programs.Calls;

/// <summary>Calls that set timers: those that send a process a signal, and those that it reads like a file.</summary>
internal static class TimerCalls
{
    public static Answer Alarm(ProgramThread thread)
    {
        var timer = AlarmOf(thread.Process, ITIMER_REAL);
        var left = timer.Left;
        timer.Set((uint)thread.Arguments[0] * Machine.Second, isAbsolute: false, interval: 0);

        // Linux rounds, but never says that a running timer is off.
        return left == 0 ? 0 : Math.Max(1, (left + (Machine.Second / 2)) / Machine.Second);
    }

    public static Answer Getitimer(ProgramThread thread)
    {
        (uint which, ulong value) = thread.Arguments;
        if (which > ITIMER_PROF) return -EINVAL;
        return thread.Tracee.TryWrite(value, InMicroseconds(AlarmOf(thread.Process, (int)which))) ? 0 : -EFAULT;
    }

    public static Answer Setitimer(ProgramThread thread)
    {
        (uint which, ulong value, ulong oldValue) = thread.Arguments;
        if (which > ITIMER_PROF) return -EINVAL;
        var (interval, time) = value == 0 ? default : ReadSetting(thread, value, Machine.Microsecond);
        if (time < 0) return time;
        var timer = AlarmOf(thread.Process, (int)which);
        thread.Tracee.Write(oldValue, InMicroseconds(timer));
        timer.Set(time, isAbsolute: false, time == 0 && which == ITIMER_REAL ? 0 : interval);
        return 0;
    }

    public static Answer TimerCreate(ProgramThread thread)
    {
        (int clockId, ulong notification, ulong id) = thread.Arguments;
        var (process, number) = (thread.Process, thread.Process.Timers.Count);
        if (ProgramClock.Find(thread, clockId) is not { } clock) return -EINVAL;
        if (!ProgramClock.HasTimers(clockId)) return -EOPNOTSUPP;
        var wish = new Notification((ulong)number, SIGALRM, SIGEV_SIGNAL, 0);
        if (notification != 0 && !thread.Tracee.TryRead(notification, out wish)) return -EFAULT;
        var receiver = wish.Kind == SIGEV_THREAD_ID ? process.Threads.Find(other => other.OwnId == wish.Thread) : null;
        var isValid = wish.Kind == SIGEV_NONE
            || (wish.Signal is > 0 and <= SIGRTMAX && (wish.Kind is SIGEV_SIGNAL or SIGEV_THREAD || receiver != null));
        if (!isValid) return -EINVAL;
        if (!thread.Tracee.TryWrite(id, number)) return -EFAULT;
        var signal = wish.Kind == SIGEV_NONE ? 0 : wish.Signal;
        process.Timers.Add(new SignalTimer(process, clock, number, signal, wish.Value) { Receiver = receiver });
        return 0;
    }

    public static Answer TimerSettime(ProgramThread thread)
    {
        (_, int flags, ulong value, ulong oldValue) = thread.Arguments;
        if (Find(thread) is not { Time: var timer } || value == 0) return -EINVAL;
        var (interval, time) = ReadSetting(thread, value);
        if (time < 0) return time;
        thread.Tracee.Write(oldValue, InNanoseconds(timer));
        timer.Set(time, (flags & TIMER_ABSTIME) != 0, time == 0 ? 0 : interval);
        return 0;
    }

    public static Answer TimerGettime(ProgramThread thread) =>
        Find(thread) is not { } timer ? -EINVAL
        : thread.Tracee.TryWrite(thread.Arguments[1], InNanoseconds(timer.Time)) ? 0
        : -EFAULT;

    public static Answer TimerGetoverrun(ProgramThread thread) => Find(thread)?.Overruns ?? -EINVAL;

    public static Answer TimerDelete(ProgramThread thread)
    {
        if (Find(thread) is not { } timer) return -EINVAL;
        timer.Time.Stop();
        thread.Process.Timers[thread.Int(0)] = null;
        return 0;
    }

    /// <summary>The kernel refuses wrong clocks and flags.</summary>
    public static Answer TimerfdCreate(ProgramThread thread)
    {
        (int clock, ulong flags) = thread.Arguments;
        return thread.Open(() =>
            new TimerFile(ProgramClock.Find(thread, clock)!.Value) { IsNonblocking = FileCalls.IsNonblocking(flags) });
    }

    public static Answer TimerfdSettime(ProgramThread thread)
    {
        (int fd, int flags, ulong value, ulong oldValue) = thread.Arguments;

        // The kernel knows which error another descriptor gets.
        if (thread.Process.Files[fd] is not TimerFile file) return Answer.Kernel;
        var (interval, time) = ReadSetting(thread, value);
        if (time < 0) return time;
        if ((flags & ~(TFD_TIMER_ABSTIME | TFD_TIMER_CANCEL_ON_SET)) != 0) return -EINVAL;
        thread.Tracee.Write(oldValue, InNanoseconds(file.Timer));
        file.Set(time, flags, interval);
        return 0;
    }

    public static Answer TimerfdGettime(ProgramThread thread)
    {
        (int fd, ulong value) = thread.Arguments;
        if (thread.Process.Files[fd] is not TimerFile file) return Answer.Kernel;
        return thread.Tracee.TryWrite(value, InNanoseconds(file.Timer)) ? 0 : -EFAULT;
    }

    /// <summary>Deletes what <c>timer_create</c> has made: a new program has none of it.</summary>
    public static void DeleteAll(ProgramProcess process)
    {
        foreach (var timer in process.Timers) timer?.Time.Stop();
        process.Timers.Clear();
    }

    /// <summary>Stops all timers of a process that has ended.</summary>
    public static void StopAll(ProgramProcess process)
    {
        DeleteAll(process);
        foreach (var alarm in process.Alarms) alarm?.Stop();
    }

    /// <summary>Reads a <see cref="TimerValue"/>. If it is invalid, the time is a negative error number.</summary>
    private static (long Interval, long Time) ReadSetting(ProgramThread thread, ulong address, long unit = 1)
    {
        var interval = Math.Min(thread.ReadValidTime(address, unit), TimeArguments.Never);
        return (interval, interval < 0 ? interval : thread.ReadValidTime(address + TimerValue.ValueAt, unit));
    }

    private static TimerValue InNanoseconds(IntervalTimer timer) =>
        new(TimeValue.Nanoseconds(timer.Interval), TimeValue.Nanoseconds(timer.Left));

    private static TimerValue InMicroseconds(IntervalTimer timer) => new(
        TimeValue.Microseconds(timer.Interval),
        TimeValue.Microseconds(timer.Left == 0 ? 0 : Math.Max(timer.Left, Machine.Microsecond)));

    private static IntervalTimer AlarmOf(ProgramProcess process, int which)
    {
        var signal = which == ITIMER_REAL ? SIGALRM : which == ITIMER_VIRTUAL ? SIGVTALRM : SIGPROF;
        var clock = new ProgramClock(process.Host, IsDate: false, which == ITIMER_REAL ? null : process.ProcessorTime);
        return process.Alarms[which] ??= new IntervalTimer(clock, _ => SignalCalls.Send(process, signal));
    }

    private static SignalTimer? Find(ProgramThread thread) => thread.Process.Timers.ElementAtOrDefault(thread.Int(0));

    /// <summary>The kernel's <c>sigevent</c>.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Notification(ulong Value, int Signal, int Kind, int Thread);
}
