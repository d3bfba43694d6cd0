using Faultline.Programs.Machines;

namespace Faultline.Programs.Calls;

/// <summary>
/// Reads times from programs as the kernel does: it refuses invalid ones, and very long ones never come.
/// </summary>
internal static class TimeArguments
{
    /// <summary>
    /// A time in nanoseconds, 95 years after the beginning of a run, from which on nothing is ever due.
    /// </summary>
    public const long Never = 3_000_000_000 * Machine.Second;

    /// <summary>Leaves room for a date to be taken away and for the present to be added.</summary>
    private const long MaxSeconds = 6_000_000_000;

    /// <summary>Reads a time.</summary>
    /// <param name="thread">The thread.</param>
    /// <param name="address">Its <c>timespec</c> or <c>timeval</c>.</param>
    /// <param name="unit">The nanoseconds in the unit of its fraction.</param>
    /// <returns>Nanoseconds, or a negative error number.</returns>
    public static long ReadValidTime(this ProgramThread thread, ulong address, long unit = 1) =>
        !thread.Tracee.TryRead(address, out TimeValue time) ? -EFAULT
        : time.Seconds < 0 || (ulong)time.Fraction >= (ulong)(Machine.Second / unit) ? -EINVAL
        : (Math.Min(time.Seconds, MaxSeconds) * Machine.Second) + (time.Fraction * unit);
}
