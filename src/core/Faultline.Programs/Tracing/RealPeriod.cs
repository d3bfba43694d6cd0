using Faultline.Programs.Calls;
using Faultline.Programs.Machines;

namespace Faultline.Programs.Tracing;

/// <summary>
/// The real time for which a run has lasted. It tells the times that the kernel gave to files in the run.
/// </summary>
internal sealed class RealPeriod
{
    private readonly TimeValue _start = RealClock.Read(CLOCK_REALTIME);

    /// <summary>
    /// Begins it. The kernel's clock for files is a little late, so this waits until that has come as far.
    /// </summary>
    public unsafe RealPeriod()
    {
        const int maxPauses = 50;
        var pause = TimeValue.Nanoseconds(500 * Machine.Microsecond);
        for (var i = 0; i < maxPauses && !IsBefore(_start, RealClock.Read(CLOCK_REALTIME_COARSE)); i++)
            _ = Libc.Call(SystemCall.nanosleep, (long)&pause, 0);
    }

    /// <summary>Gets whether a date is after its start, and not in the future.</summary>
    public bool Contains(TimeValue date) => IsBefore(_start, date) && !IsBefore(RealClock.Read(CLOCK_REALTIME), date);

    private static bool IsBefore(TimeValue one, TimeValue other) =>
        one.Seconds < other.Seconds || (one.Seconds == other.Seconds && one.Fraction < other.Fraction);
}
