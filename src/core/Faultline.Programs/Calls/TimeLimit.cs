using Faultline.Programs.Files;
using Faultline.Programs.Machines;

namespace Faultline.Programs.Calls;

/// <summary>For how long a call may wait.</summary>
/// <param name="Duration">The time in nanoseconds; null for ever.</param>
/// <param name="Error">Why the program's value is no time; 0 if it is one.</param>
internal readonly record struct TimeLimit(long? Duration, int Error = 0)
{
    public static TimeLimit OfMilliseconds(int time) => new(time < 0 ? null : time * 1_000L * Machine.Microsecond);

    /// <summary>Reads a <c>timespec</c> or <c>timeval</c>. Without an address there is no limit.</summary>
    public static TimeLimit Read(ProgramThread thread, ulong address, bool isInMicroseconds = false)
    {
        if (address == 0) return default;
        var time = thread.ReadValidTime(address, isInMicroseconds ? Machine.Microsecond : 1);
        return time < 0 ? new(0, (int)-time) : new(time);
    }

    /// <summary>Gets the limit for a value that is a date.</summary>
    public TimeLimit UntilDate(HostClock clock) =>
        Duration is { } date ? this with { Duration = Math.Max(0, date - clock.Date) } : this;

    /// <summary>Gets whether the thread may not wait any longer.</summary>
    public bool HasPassed(ProgramThread thread) => Duration == 0 || thread.State == RunState.TimedOut;

    /// <summary>Lets the thread wait until one of some files changes, or it is woken, or the time has passed.</summary>
    public Answer Wait(ProgramThread thread, params ReadOnlySpan<OpenFile> files) =>
        thread.Wait(RunState.AwaitsFile, Duration is { } time ? thread.Clock.After(time) : 0, files);
}
