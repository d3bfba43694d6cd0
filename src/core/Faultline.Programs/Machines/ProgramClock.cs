using Faultline.Programs.Calls;

namespace Faultline.Programs.Machines;

/// <summary>A clock that programs can read, and for which they can wait. All times are in nanoseconds.</summary>
/// <param name="Host">Its host.</param>
/// <param name="IsDate">Whether it shows the date, and not the time since the host was switched on.</param>
/// <param name="Processor">The processor time that it shows instead; null for none.</param>
internal readonly record struct ProgramClock(ProgramHost Host, bool IsDate, ProcessorClock? Processor = null)
{
    /// <summary>The clock of another thread or process has its inverted number, followed by these bits.</summary>
    private const int KindBits = 3, OfThread = 4, OfDevice = 3;

    /// <summary>Gets the present on the line on which its timers run: the true time, or the processor time.</summary>
    public long Present => Processor?.Time ?? Host.Machine.Now;

    /// <summary>Finds the clock with a number, as a thread means it; null if there is none.</summary>
    public static ProgramClock? Find(ProgramThread thread, int id)
    {
        var host = thread.Process.Host;
        switch (id)
        {
            case CLOCK_REALTIME or CLOCK_REALTIME_COARSE or CLOCK_REALTIME_ALARM or CLOCK_TAI:
                return new(host, IsDate: true);
            case CLOCK_MONOTONIC or CLOCK_MONOTONIC_RAW or CLOCK_MONOTONIC_COARSE or CLOCK_BOOTTIME
                or CLOCK_BOOTTIME_ALARM:
                return new(host, IsDate: false);
            case CLOCK_PROCESS_CPUTIME_ID:
                return new(host, IsDate: false, thread.Process.ProcessorTime);
            case CLOCK_THREAD_CPUTIME_ID:
                return new(host, IsDate: false, thread.ProcessorTime);
            case < 0 when (id & OfDevice) != OfDevice && ProcessFamily.Find(thread, ~(id >> KindBits)) is { } owner:
                if ((id & OfThread) == 0) return new(host, IsDate: false, owner.Process.ProcessorTime);
                return owner.Process == thread.Process ? new(host, IsDate: false, owner.ProcessorTime) : null;
            default:
                return null;
        }
    }

    /// <summary>Gets whether one can wait for the clock with a number.</summary>
    public static bool HasTimers(int id) =>
        id is not (CLOCK_MONOTONIC_RAW or CLOCK_REALTIME_COARSE or CLOCK_MONOTONIC_COARSE);

    public long Read()
    {
        if (Processor is not null) return Processor.Time;
        var sinceBoot = Host.Clock.SinceBoot;
        Host.Clock.WasRead(sinceBoot);
        return IsDate ? Host.Clock.Date : sinceBoot;
    }

    /// <summary>Gets the <see cref="Present"/> at which it shows a time, or after a duration.</summary>
    public long Due(long time, bool isAbsolute)
    {
        var duration = Math.Clamp(isAbsolute ? time - Read() : time, 0, TimeArguments.Never);
        return Processor is null ? Host.Clock.After(duration) + 1 : Math.Max(1, Processor.Time + duration);
    }

    /// <summary>Does something at a <see cref="Present"/>.</summary>
    public void At(long due, Action action)
    {
        if (due >= TimeArguments.Never) return;
        if (Processor is null) Host.Machine.At(due, action);
        else Processor.At(due, action);
    }
}
