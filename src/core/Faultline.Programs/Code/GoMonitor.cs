using Faultline.Programs.Machines;

namespace Faultline.Programs.Code;

/// <summary>Lets the monitor of Go's runtime sleep on while it would find nothing to do.</summary>
/// <remarks>
/// This thread looks every 20 µs for another one that is stuck in a system call, to pass its work on. That would be a
/// fifth of all stops. So while no thread is stuck, it sleeps for as long as it does by itself in a quiet program. A
/// thread that gets stuck ends this sleep, and the monitor is as prompt as in Linux.
/// </remarks>
/// <param name="monitor">Its thread.</param>
internal sealed class GoMonitor(ProgramThread monitor)
{
    /// <summary>The runtime has no other sleep of this length.</summary>
    private const long FirstSleep = 20 * Machine.Microsecond;

    private const long LongestSleep = 10_000 * Machine.Microsecond;

    /// <summary>When the present sleep would have ended, if it was made longer.</summary>
    private long _due;

    /// <summary>That sleep, as one of the monitor's <see cref="ProgramThread.Waits"/>.</summary>
    private int _wait = -1;

    private ProgramThread Thread => monitor;

    /// <summary>Gets when a sleep ends that a thread is about to begin.</summary>
    /// <param name="thread">Any thread.</param>
    /// <param name="duration">For how long it wants to sleep.</param>
    /// <param name="due">When the sleep of any other thread would end.</param>
    public static long EndOfSleep(ProgramThread thread, long duration, long due)
    {
        var process = thread.Process;
        if (duration == FirstSleep && process.GoMonitor?.Thread != thread && GoShortcuts.IsRuntimesSleep(thread))
            process.GoMonitor = new GoMonitor(thread);
        if (process.GoMonitor is not { } own || own.Thread != thread || process.Threads.Exists(IsStuck)) return due;
        (own._due, own._wait, thread.ShortSleeps) = (due, thread.Waits, 0);
        return Math.Max(due, thread.Machine.Now + LongestSleep);
    }

    /// <summary>A thread of the process has begun to wait.</summary>
    public void OnWait(ProgramThread thread)
    {
        if (!monitor.IsStillIn(_wait) || !IsStuck(thread)) return;
        _wait = -1;
        var end = Math.Max(_due, monitor.Machine.Now + FirstSleep);
        if (end < monitor.Deadline) monitor.SetDeadline(end);
    }

    /// <summary>The runtime's own waits keep no work from being done.</summary>
    private static bool IsStuck(ProgramThread thread) => thread.IsWaiting
        && !(thread.Call is SystemCall.futex or SystemCall.epoll_pwait or SystemCall.nanosleep
            && GoShortcuts.IsInShortcut(thread));
}
