using Faultline.Programs.Tracing;

namespace Faultline.Programs.Machines;

/// <summary>The real processor time of this process and of its traced programs. It reaches no run.</summary>
/// <remarks>
/// Linux adds the time of a process to its parent's only if that waits for it, which a crash prevents. So the clock of
/// each process is read before anything that may end it.
/// </remarks>
internal static class CpuTime
{
    /// <summary>The low bits of the number of a process's clock (<c>CPUCLOCK_SCHED</c>).</summary>
    private const int SchedulerClock = 2;

    private static long _ofPrograms;

    /// <summary>Gets the time so far. A program counts when it ends.</summary>
    public static TimeSpan Used => Environment.CpuUsage.TotalTime + new TimeSpan(Interlocked.Read(ref _ofPrograms));

    /// <summary>Adds the time that a process has used since it was last counted.</summary>
    public static void Count(ProgramProcess process)
    {
        var (seconds, nanoseconds) = RealClock.Read((~process.Id << 3) | SchedulerClock);
        var time = TimeSpan.FromSeconds(seconds) + new TimeSpan(nanoseconds / TimeSpan.NanosecondsPerTick);
        if (time <= process.CountedTime) return;
        Interlocked.Add(ref _ofPrograms, (time - process.CountedTime).Ticks);
        process.CountedTime = time;
    }
}
