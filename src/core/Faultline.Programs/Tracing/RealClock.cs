using Faultline.Programs.Calls;

namespace Faultline.Programs.Tracing;

/// <summary>The clocks of this machine. In a test of services, those of .NET show the virtual time to the tracer too.</summary>
internal static class RealClock
{
    /// <summary>Gets the seconds since 1970.</summary>
    public static long Date => Read(CLOCK_REALTIME).Seconds;

    /// <summary>Gets the time since this machine started.</summary>
    public static TimeSpan SinceBoot
    {
        get
        {
            var (seconds, nanoseconds) = Read(CLOCK_MONOTONIC);
            return TimeSpan.FromTicks((seconds * TimeSpan.TicksPerSecond) + (nanoseconds / TimeSpan.NanosecondsPerTick));
        }
    }

    /// <summary>Reads one of the kernel's clocks.</summary>
    public static unsafe TimeValue Read(int clock)
    {
        TimeValue time = default;
        _ = Libc.GetClock(clock, &time);
        return time;
    }
}
