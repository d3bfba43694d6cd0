using Faultline.Programs.Machines;
using Faultline.Programs.Processors;
using Faultline.Programs.Sandboxes.Containers;
using Faultline.Programs.Sandboxes.Emulation;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Calls;

/// <summary>Lets a system call take its virtual time, and gives it to its handler.</summary>
internal static class CallDispatch
{
    /// <summary>After so many readings in a row, each takes longer: loops that wait for a time must end.</summary>
    private const int ManyReadings = 16;

    private const long CallTime = Machine.Microsecond, SlowReading = 1_000 * Machine.Microsecond;

    /// <summary>So many stops in a row for the clock alone show a benchmark. That is 32,000 readings.</summary>
    private const int StopsOfBenchmark = 32;

    /// <summary>After its first benchmark, so many readings show the next one of a process.</summary>
    private const int ReadingsOfBenchmark = 200;

    /// <summary>A long loop that only takes timestamps looks the same, so it must not lose much time.</summary>
    private const int MaxSlowReadings = 3_000;

    /// <summary>Answers the call at which a thread has just stopped.</summary>
    /// <param name="thread">The thread.</param>
    /// <param name="error">The error with which a fault lets it fail; 0 for none.</param>
    public static void Begin(ProgramThread thread, int error = 0)
    {
        var machine = thread.Machine;
        thread.Process.OwnStat?.BeforeCall(thread);
        if (thread.Call is not (SystemCall.nanosleep or SystemCall.clock_nanosleep)) thread.ShortSleeps = 0;

        // Whoever reads a clock so often mostly waits for another thread, and each such stop has cost a long time.
        machine.HasYielded |= thread.Process.ClockPage!.Reading.Readings >= ClockPage.MaxReadings;
        var time = TimeOf(thread);
        machine.Now += time;
        thread.Spend(time);
        thread.Process.Host.Work++;

        // The log has the same numbers on all processors.
        machine.Log.Add(machine.Now, thread.Index, LogEvent.Call, SystemCallTable.Of(thread.Call).X64);
        Handle(thread, error);
    }

    /// <summary>Gets how often a thread may read a clock in its next turn without a stop.</summary>
    public static int FreeReadingsOf(ProgramThread thread)
    {
        if (MeasuresItsSpeed(thread)) return 0;
        return thread.Process.SlowReadings is > 0 and < MaxSlowReadings ? ReadingsOfBenchmark : ClockPage.MaxReadings;
    }

    /// <summary>Tries a call again that could not be answered before.</summary>
    /// <returns>Whether the thread can go on.</returns>
    public static bool TryAgain(ProgramThread thread)
    {
        Handle(thread);
        return thread.IsReady;
    }

    /// <summary>Gets whether a thread computes until some time has passed, as one does to choose a hash.</summary>
    /// <remarks>Its rounds take no virtual time, so each of its readings stops now, and takes a millisecond.</remarks>
    private static bool MeasuresItsSpeed(ProgramThread thread) => thread.Process.SlowReadings switch
    {
        0 => thread.ClockStops >= StopsOfBenchmark,
        < MaxSlowReadings => thread.ClockStops > 0,
        _ => false,
    };

    private static long TimeOf(ProgramThread thread)
    {
        if (thread.Call is not (SystemCall.clock_gettime or SystemCall.gettimeofday or SystemCall.time))
        {
            (thread.ClockReadings, thread.ClockStops) = (0, 0);
            return CallTime;
        }

        if (thread.Process.ClockPage!.Reading.Readings >= ClockPage.MaxReadings) thread.ClockStops++;
        if (MeasuresItsSpeed(thread))
        {
            thread.Process.SlowReadings++;
            return SlowReading;
        }

        if (++thread.ClockReadings == 1) thread.FirstClockReading = thread.Machine.Now;
        if (thread.ClockReadings <= ManyReadings) return CallTime;
        var most = thread.ClockReadings > 1_000 ? SlowReading : 3 * Machine.Microsecond;
        return Math.Clamp((thread.Machine.Now - thread.FirstClockReading) / 8, CallTime, most);
    }

    private static void Handle(ProgramThread thread, int error = 0)
    {
        thread.Process.Host.Running = thread;
        thread.Machine.Log.Text?.BeforeAnswer(thread);
        var row = SystemCallTable.Of(thread.Call);
        var answer = error != 0 ? -error
            : row.Handler is null || (row.Emulated == Emulated.Refused && thread.Sandbox is EmulatedSandbox)
                ? Refuse(thread, row)
            : ReadOnlyRoot.Refuses(thread) ? -EROFS
            : thread.Machine.LocalCalls?.Meet(thread) ?? row.Handler(thread);
        Invariant.Holds(
            (answer.Kind == AnswerKind.Wait) == (thread.IsWaiting && !thread.IsRunnable),
            $"a handler answers Wait exactly if it lets its thread wait: {thread}, after {answer.Kind}");
        switch (answer.Kind)
        {
            case AnswerKind.Kernel or AnswerKind.MayEndOthers:
                thread.PassToKernel(mayEndOthers: answer.Kind == AnswerKind.MayEndOthers);
                break;
            case AnswerKind.Value:
                thread.Machine.Log.Add(thread.Machine.Now, thread.Index, LogEvent.Result, answer.Value);
                thread.Complete(answer.Value);
                break;
            case AnswerKind.Wait:
                thread.Process.GoMonitor?.OnWait(thread);
                Interruptions.BeginWait(thread);
                return;
        }

        thread.ReleaseFiles();
    }

    /// <summary>A call without a handler stops only to be named.</summary>
    private static Answer Refuse(ProgramThread thread, SystemCallRow row)
    {
        var name = row.Call != SystemCall.None
            ? $"{row.Call}"
            : FormattableString.Invariant($"system call {(int)thread.Tracee.Registers[Processor.Own.Places.Call]}");
        thread.Differs(name, "fails with ENOSYS");
        return -ENOSYS;
    }
}
