namespace Faultline.Programs;

/// <summary>The end of a process that nobody has asked for.</summary>
/// <param name="Host">Its host.</param>
/// <param name="Program">The name of its program.</param>
/// <param name="Kind">The kind of its end.</param>
/// <param name="What">Words that follow the name, such as <c>died of SIGSEGV</c>.</param>
/// <param name="Time">The virtual time.</param>
public sealed record ProgramCrash(NodeId Host, string Program, CrashKinds Kind, string What, TimeSpan Time)
{
    /// <summary>Gets the calls of the thread that got the signal, the innermost first; none without a signal.</summary>
    public IReadOnlyList<string> Stack { get; init; } = [];

    /// <summary>Gets the exit code of the process, or 128 and the number of its signal.</summary>
    public int ExitCode { get; init; }

    /// <summary>Gets whether it has used a bad address, or a sanitizer has stopped it. No program means that.</summary>
    public bool IsMemoryError { get; init; }
}

/// <summary>Crashes of one program in one way, in spite of which a run went on.</summary>
/// <param name="First">The first one.</param>
/// <param name="Handler">Who has handled them.</param>
/// <param name="Count">Their number.</param>
public sealed record SurvivedCrash(ProgramCrash First, CrashHandler Handler, int Count);

/// <summary>Says who has dealt with the end of a process.</summary>
public enum CrashHandler
{
    /// <summary>Nobody has. The run ends, if its cluster says so.</summary>
    Nobody,

    /// <summary>Its parent has gone on, or whoever ran it as a command.</summary>
    Parent,

    /// <summary>Its restart policy has started it again.</summary>
    RestartPolicy,

    /// <summary>It has started again because its disk had reported an error.</summary>
    DiskRestart,
}

/// <summary>Ways in which a process can end without being asked to.</summary>
[Flags]
public enum CrashKinds
{
    /// <summary>None.</summary>
    None = 0,

    /// <summary>
    /// A process dies of a signal for a mistake of its own, such as <c>SIGSEGV</c> or <c>SIGABRT</c>.
    /// </summary>
    Signal = 1,

    /// <summary>A process fails with a panic, an uncaught exception or the report of a sanitizer.</summary>
    Panic = 2,

    /// <summary>A program of a node that was ready ends with exit code 0, and leaves no process behind.</summary>
    Exit = 4,

    /// <summary>
    /// Comes with one of the others if the disk of the host has reported an error since its programs started,
    /// unless the process has used a bad pointer.
    /// </summary>
    AfterDiskError = 8,

    /// <summary>A sanitizer or Go's race detector reports a bug. The process may go on.</summary>
    Report = 16,

    /// <summary>A process is killed because its host has exceeded its <see cref="HostLimits.Memory"/>.</summary>
    OutOfMemory = 32,
}

/// <summary>Says when a program that has ended starts again, a second later.</summary>
public enum RestartRule
{
    /// <summary>Only after an error of its disk.</summary>
    Never,

    /// <summary>After an exit code other than 0.</summary>
    OnFailure,

    /// <summary>After any end.</summary>
    Always,
}
