using Faultline.Programs.Files;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Machines;

/// <summary>A process of a simulated program.</summary>
/// <param name="machine">The simulation.</param>
/// <param name="host">The host on which it runs.</param>
/// <param name="id">Its number as the tracer sees it.</param>
/// <param name="parent">The process that created it; null for those that the simulation started.</param>
/// <param name="files">Its open files.</param>
internal sealed class ProgramProcess(Machine machine, ProgramHost host, int id, ProgramProcess? parent, DescriptorTable files)
{
    private readonly ProgramProcess? _root = parent?.Root;

    public Machine Machine { get; } = machine;

    /// <summary>Gets its oldest ancestor, which the simulation has started.</summary>
    public ProgramProcess Root => _root ?? this;

    public ProgramHost Host { get; } = host;

    public int Id { get; set => (field, CountedTime, CountedFaults) = (value, TimeSpan.Zero, 0); } = id;

    /// <summary>Gets or sets the part of its real processor time that <see cref="CpuTime"/> has.</summary>
    public TimeSpan CountedTime { get; set; }

    /// <summary>Gets or sets the number of its real page faults that its host's memory limit has.</summary>
    public long CountedFaults { get; set; }

    /// <summary>Gets or sets the words for its end if a memory limit has killed it; otherwise null.</summary>
    public string? OomKill { get; set; }

    /// <summary>Gets what runs in it if that is the simulator's own code. It then has no threads.</summary>
    public BuiltIn.BuiltInProcess? BuiltIn { get; init; }

    /// <summary>Gets or sets who it believes to be.</summary>
    public required Sandboxes.Identity Identity { get; set; }

    /// <summary>Gets or sets the resource limits that it believes to have.</summary>
    public ProcessLimits Limits { get; set; } = ProcessLimits.Usual;

    /// <summary>Gets or sets its number as programs see it.</summary>
    public int OwnId { get; set; }

    /// <summary>Gets or sets the process that can wait for it; null if that is none of the programs.</summary>
    public ProgramProcess? Parent { get; set; } = parent;

    /// <summary>Gets or sets whether it becomes the parent of its descendants when their own parents end.</summary>
    public bool AdoptsOrphans { get; set; }

    /// <summary>
    /// Gets or sets whether it has been continued after a stop, and the kernel has yet to tell its parent.
    /// </summary>
    public bool IsContinuing { get; set; }

    /// <summary>Gets or sets whether it, or a descendant of this root, has said that its set-up is complete.</summary>
    public bool HasCompletedSetup { get; set; }

    /// <summary>Gets or sets the terminal that the engine has given its session; null for none.</summary>
    public Teletype? Teletype { get; set; }

    /// <summary>Gets the descriptors that become readable when it ends.</summary>
    public List<ProcessFile> Handles { get; } = [];

    /// <summary>Gets when it was created, in nanoseconds since its host was switched on.</summary>
    public long Started { get; } = host.Clock.SinceBoot;

    public DescriptorTable Files { get; set; } = files;

    /// <summary>Gets the AIO context of each of its requests that waits for the disk.</summary>
    public List<ulong> AsyncRequests { get; } = [];

    /// <summary>Gets the threads that have not ended.</summary>
    public List<ProgramThread> Threads { get; } = [];

    /// <summary>Gets or sets the first thread, whose number is the process's.</summary>
    public ProgramThread? Leader { get; set; }

    /// <summary>Gets or sets the number of the process's memory, which processes can share.</summary>
    public ulong Memory { get; set; }

    /// <summary>Gets or sets where its program reads the time; null until the program has begun.</summary>
    public ClockPage? ClockPage { get; set; }

    /// <summary>Gets or sets how many readings of a clock were slow, because it seemed to measure its speed.</summary>
    public int SlowReadings { get; set; }

    /// <summary>Gets or sets the descriptor of the readiness list that it has asked last without waiting; -1 for none.</summary>
    public int PolledList { get; set; } = -1;

    /// <summary>Gets or sets the monitor of its runtime; null if it is no program in Go.</summary>
    public Code.GoMonitor? GoMonitor { get; set; }

    /// <summary>Gets or sets whether it has code whose readings of the cycle counter cannot be replaced, so that they must fail.</summary>
    public bool NeedsTrap { get; set; }

    /// <summary>Gets or sets the file that it has just opened, and has only read since; null for none.</summary>
    public OwnStatFile? OwnStat { get; set; }

    /// <summary>Gets or sets whether .NET runs in it, whose compiler never writes such readings.</summary>
    public bool IsDotNet { get; set; }

    /// <summary>Gets or sets the parent's thread that waits because this process uses its memory.</summary>
    public ProgramThread? Lender { get; set; }

    /// <summary>Gets the virtual time for which its threads have run.</summary>
    public ProcessorClock ProcessorTime { get; } = new(machine);

    /// <summary>Gets or sets the processor time of the descendants for which it has waited.</summary>
    public long ChildrenTime { get; set; }

    /// <summary>Gets the processor time of each child that has ended and not been waited for, by its number.</summary>
    public Dictionary<int, long> EndedChildren { get; } = [];

    /// <summary>
    /// Gets or sets when it last started a process or a program, or collected a child for which it had asked by number.
    /// </summary>
    public long ActedAt { get; set; } = -1;

    /// <summary>Gets the timers of <c>setitimer</c>, by their kind; null for one that has never been used.</summary>
    public IntervalTimer?[] Alarms { get; } = new IntervalTimer?[ITIMER_PROF + 1];

    /// <summary>Gets the timers that send it signals, by number; null for deleted ones.</summary>
    public List<SignalTimer?> Timers { get; } = [];

    /// <summary>Gets the threads that it has stopped with <c>ptrace</c>, by their numbers.</summary>
    public Dictionary<int, (Action GoOn, bool IsReported)> Traced => field ??= [];

    public bool HasEnded { get; set; }

    /// <summary>Gets or sets what is called when it has ended.</summary>
    public Action? Ended { get; set; }

    public int ExitCode { get; set; }

    /// <summary>Gets or sets the signal of which it has died; 0 for none.</summary>
    public int FatalSignal { get; set; }

    /// <summary>Gets or sets the virtual time at which it ended.</summary>
    public long EndedAt { get; set; }

    /// <summary>Gets or sets the name of the program, for messages.</summary>
    public string Name { get; set; } = "";

    /// <summary>Gets or sets its program and command line; null until the program has begun.</summary>
    public StartedProgram? Program { get; set; }

    /// <summary>Gets or sets what the kernel has told that program.</summary>
    public StartVector? Start { get; set; }

    /// <summary>Gets or sets whether it has ever listened at a socket.</summary>
    public bool HasListened { get; set; }

    /// <summary>Gets or sets the stack of the thread whose mistake ends it; empty for any other end.</summary>
    public IReadOnlyList<string> LastStack { get; set; } = [];

    /// <summary>Gets or sets the name of the program that it has last tried to start.</summary>
    public string? NextName { get; set; }

    /// <summary>Reads something about it in <c>/proc</c>; the default if the kernel has ended it.</summary>
    public T? Ask<T>(Func<Tracee, T> read)
    {
        try
        {
            // A first thread that has ended has no memory and no files.
            return Threads.Find(static one => one.State != RunState.Zombie) is { } live ? read(live.Tracee) : default;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return default;
        }
    }

    /// <summary>Lets the <see cref="Lender"/> go on, unless it has been killed meanwhile.</summary>
    public void ReturnMemory()
    {
        if (Lender is { State: RunState.LendsMemory }) Lender.GoOn();
        Lender = null;
    }
}
