using System.Runtime.InteropServices;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Calls;

/// <summary>What the calls of several groups need: times in memory, and calls that the kernel runs first.</summary>
internal static class CallExtensions
{
    /// <summary>The most blocks of memory that one call can name.</summary>
    public const int MaxBlocks = 1024;

    /// <summary>Lets the kernel run the present call, as its registers are now, and waits for its end.</summary>
    /// <returns>Its result.</returns>
    public static long RunInKernel(this ProgramThread thread)
    {
        thread.Tracee.WriteChangedRegisters();
        if (!thread.FinishCall()) return -ESRCH;
        var result = thread.Tracee.Registers.Result;

        // Programs rely on finding their arguments again.
        (thread.Tracee.Registers.Arguments, thread.Tracee.Registers.Result) = (thread.Arguments, result);
        thread.Tracee.WriteChangedRegisters();
        thread.GoOn();
        thread.Machine.Log.Add(thread.Machine.Now, thread.Index, LogEvent.Result, result);
        return result;
    }

    /// <summary>Lets the kernel choose a descriptor with the present call, and puts a simulated file behind it.</summary>
    public static Answer Open(this ProgramThread thread, Func<OpenFile> create)
    {
        if (thread.RunInKernel() is var descriptor and >= 0) thread.Process.Files[(int)descriptor] = create();
        return Answer.Done;
    }

    /// <summary>Reads the addresses and lengths of blocks of memory.</summary>
    public static Block[] ReadBlocks(this ProgramThread thread, ulong address, ulong count)
    {
        var blocks = new Block[Math.Min(count, MaxBlocks)];
        thread.Tracee.Read(address, MemoryMarshal.AsBytes(blocks.AsSpan()));
        return blocks;
    }

    /// <summary>Reads a path, and finds where it begins.</summary>
    /// <param name="thread">The thread.</param>
    /// <param name="argument">Which argument of its present call is the path.</param>
    /// <param name="folder">Which one is the folder of a relative path; null for the working folder.</param>
    /// <returns>The path from the root of the sandbox.</returns>
    public static string ReadPath(this ProgramThread thread, int argument, int? folder)
    {
        var start = SandboxFiles.LinkOf(folder is { } given ? thread.Int(given) : AT_FDCWD);
        return thread.Sandbox.Files.FullPath(thread.Tracee, thread.Tracee.ReadText(thread.Arguments[argument]), start);
    }

    /// <summary>Reads a duration or time in seconds and nanoseconds.</summary>
    public static long ReadTime(this ProgramThread thread, ulong address) =>
        thread.Tracee.Read<TimeValue>(address).ToNanoseconds();
}

/// <summary>The kernel's <c>timespec</c> or <c>timeval</c>.</summary>
/// <param name="Seconds">Whole seconds.</param>
/// <param name="Fraction">Nanoseconds or microseconds.</param>
internal readonly record struct TimeValue(long Seconds, long Fraction)
{
    public static TimeValue Nanoseconds(long time) => new(time / Machine.Second, time % Machine.Second);

    public static TimeValue Microseconds(long time) => new(time / Machine.Second, time % Machine.Second / Machine.Microsecond);

    /// <summary>Gets the time of a <c>timespec</c>.</summary>
    public long ToNanoseconds() => (Seconds * Machine.Second) + Fraction;
}

/// <summary>The kernel's <c>itimerspec</c> or <c>itimerval</c>.</summary>
/// <param name="Interval">The time between repetitions; 0 for none.</param>
/// <param name="Value">The time until the timer is due; 0 if it is off.</param>
internal readonly record struct TimerValue(TimeValue Interval, TimeValue Value)
{
    /// <summary>Where it has <see cref="Value"/>.</summary>
    public const ulong ValueAt = 16;
}
