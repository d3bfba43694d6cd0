using System.Runtime.InteropServices;
using Faultline.Programs.Calls;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Faults;
using static Faultline.Programs.Linux.SystemCall;

namespace Faultline.Programs.Live;

/// <summary>Shifts the wall clock of a host that a fault will set. Linux has no namespace for that clock.</summary>
/// <remarks>Its programs get no vDSO, so that they read the clock by system calls, also those in Go.</remarks>
internal static class LiveClock
{
    /// <summary>Gets the nanoseconds since 1970 on this machine.</summary>
    public static long RealDate => RealClock.Read(CLOCK_REALTIME).ToNanoseconds();

    /// <summary>Gets the calls at which the programs of a host have to stop for this.</summary>
    public static CallRule[] RulesFor(ProgramHost host) => !WillJump(host) ? [] :
    [
        new(clock_gettime, 0, CLOCK_REALTIME), new(clock_gettime, 0, CLOCK_REALTIME_COARSE), new(gettimeofday),
        new(time), new(futex, 1, FUTEX_CLOCK_REALTIME, IsMask: true), new(clock_nanosleep, 0, CLOCK_REALTIME),
    ];

    /// <summary>A new program is about to execute its first instruction.</summary>
    public static void Begin(ProgramThread thread)
    {
        if (!WillJump(thread.Process.Host)) return;
        var start = StartVector.Read(thread.Tracee);
        if (!start.Entries.ContainsKey(AT_SYSINFO_EHDR)) return;
        start.Entries[AT_SYSINFO_EHDR] = 0;
        thread.Tracee.Write(thread.Tracee.Registers.Stack, MemoryMarshal.AsBytes(start.ToWords().AsSpan()));
    }

    /// <summary>Deals with the call at which a thread has stopped, if that has a date.</summary>
    /// <returns>Whether it has.</returns>
    public static bool TryTake(LiveThread live)
    {
        var (thread, machine) = (live.Thread, live.Thread.Machine);
        if (thread.Call is not (clock_gettime or gettimeofday or time or futex or clock_nanosleep)) return false;
        var shift = thread.Clock.Date - machine.Epoch - machine.Now;
        var (date, arguments) = (RealDate + shift, thread.Arguments);
        thread.Clock.WasRead(0);
        switch (thread.Call)
        {
            case clock_gettime:
                live.Answer(thread.Tracee.TryWrite(arguments[1], TimeValue.Nanoseconds(date)) ? 0 : -EFAULT);
                break;
            case gettimeofday:
                thread.Tracee.Write(arguments[0], TimeValue.Microseconds(date));
                thread.Tracee.Write(arguments[1], 0L);
                live.Answer(0);
                break;
            case time:
                thread.Tracee.Write(arguments[0], date / Machine.Second);
                live.Answer(date / Machine.Second);
                break;
            default:
                var isRelative = thread.Call == clock_nanosleep && (thread.Int(1) & TIMER_ABSTIME) == 0;
                WaitUntil(live, isRelative ? 0 : arguments[thread.Call == futex ? 3 : 2], shift);
                break;
        }

        return true;
    }

    private static bool WillJump(ProgramHost host) => host.Machine.World.Plan.Faults.OfType<ClockJumpFault>()
        .Any(fault => fault.MayStrike(host.Host.Id));

    /// <summary>Gives the kernel a deadline by its own clock, and the program its own one back.</summary>
    private static void WaitUntil(LiveThread live, ulong place, long shift)
    {
        var tracee = live.Thread.Tracee;
        if (shift == 0 || !tracee.TryRead<TimeValue>(place, out var deadline) || deadline.Seconds > int.MaxValue)
        {
            live.Pass();
            return;
        }

        tracee.Write(place, TimeValue.Nanoseconds(Math.Max(0, deadline.ToNanoseconds() - shift)));
        live.Pass(_ => tracee.Write(place, deadline));
    }
}
