using System.Text;

namespace Faultline.Programs.Machines;

/// <summary>
/// Tells the crash of a process from an end that it has chosen, or that another process has asked for.
/// </summary>
internal sealed class Crashes
{
    /// <summary>Go turns <c>SIGSEGV</c> into a panic.</summary>
    private const string NilPointer = "panicked at a nil pointer";

    private const string Sanitizer = "was stopped by a sanitizer";

    /// <summary>What runtimes write to the standard error before they give up.</summary>
    private static readonly (byte[] Mark, bool IsAtStart, string What)[] Panics =
    [
        Panic("panic: ", isAtStart: true, "panicked"),
        Panic("nil pointer dereference", isAtStart: false, NilPointer),
        Panic("fatal error: ", isAtStart: true, "had a fatal error"),
        Panic(" panicked at ", isAtStart: false, "panicked"),
        Panic("Exception in thread \"", isAtStart: true, "had an uncaught exception"),
        Panic("Unhandled exception.", isAtStart: true, "had an unhandled exception"),
        Panic("Traceback (most recent call last):", isAtStart: true, "had an uncaught exception"),
        Panic("Sanitizer: ", isAtStart: false, Sanitizer),
    ];

    private readonly Dictionary<ProgramProcess, (string What, long Time)> _panicking = [];

    /// <summary>Takes what a process has written to its standard error.</summary>
    public void Hear(ProgramProcess process, ReadOnlySpan<byte> content)
    {
        foreach (var (mark, isAtStart, what) in Panics)
        {
            if (isAtStart ? content.StartsWith(mark) : content.IndexOf(mark) >= 0)
                _panicking[process] = (what, process.Machine.Now);
        }
    }

    /// <summary>Gets the crash of a process that has ended; null if it has not crashed.</summary>
    /// <remarks>
    /// Servers log stack traces and go on, so a panic counts only if the process fails right after it.
    /// </remarks>
    public ProgramCrash? Of(ProgramProcess process)
    {
        var time = TimeSpan.FromTicks(process.EndedAt / Machine.Tick);
        var isPanic = _panicking.Remove(process, out var panic) && process.EndedAt - panic.Time < Machine.Second
            && process.ExitCode != 0 && process.FatalSignal is 0 or SIGABRT;
        if (process.OomKill is { } words) return ExitOf(process) with { Kind = CrashKinds.OutOfMemory, What = words };
        var signal = NameOf(process.FatalSignal, process.Root == process);
        if (!isPanic && signal is null) return null;
        var (kind, what) = isPanic ? (CrashKinds.Panic, panic.What) : (CrashKinds.Signal, $"died of {signal}");

        // A program may give up after an error of its disk, but none uses a bad pointer on purpose.
        if (process.Host.DiskError is not null && process.FatalSignal != SIGSEGV && what != NilPointer)
            kind |= CrashKinds.AfterDiskError;
        return new ProgramCrash(process.Host.Host.Id, process.Name, kind, what, time)
        {
            Stack = process.LastStack,
            ExitCode = process.ExitCode,
            IsMemoryError = process.FatalSignal is SIGSEGV or SIGBUS || what == Sanitizer,
        };
    }

    /// <summary>Describes the end of a process that has not crashed.</summary>
    public static ProgramCrash ExitOf(ProgramProcess process) => new(
        process.Host.Host.Id, process.Name, CrashKinds.Exit, $"exited with code {process.ExitCode}",
        TimeSpan.FromTicks(process.EndedAt / Machine.Tick))
    {
        ExitCode = process.ExitCode,
    };

    /// <summary>
    /// Gets whether a crash is a correct response to an error of the disk: in many languages, an uncaught exception is
    /// the way to exit.
    /// </summary>
    public static bool MayFollowDiskError(ProgramCrash crash) =>
        crash.Kind == (CrashKinds.Panic | CrashKinds.AfterDiskError);

    /// <summary>Gets whether a signal comes from a mistake of the process that gets it.</summary>
    public static bool IsMistake(int signal) => NameOf(signal, isFirst: false) is not null;

    /// <summary>Gets the name of a signal with which a process ends by its own mistake; null for others.</summary>
    /// <remarks><c>SIGPIPE</c> is the usual end of a part of a pipeline.</remarks>
    private static string? NameOf(int signal, bool isFirst) => signal switch
    {
        SIGILL => nameof(SIGILL),
        SIGTRAP => nameof(SIGTRAP),
        SIGABRT => nameof(SIGABRT),
        SIGBUS => nameof(SIGBUS),
        SIGFPE => nameof(SIGFPE),
        SIGSEGV => nameof(SIGSEGV),
        SIGPIPE when isFirst => nameof(SIGPIPE),
        SIGSYS => nameof(SIGSYS),
        _ => null,
    };

    private static (byte[], bool, string) Panic(string mark, bool isAtStart, string what) =>
        (Encoding.ASCII.GetBytes(mark), isAtStart, what);
}
