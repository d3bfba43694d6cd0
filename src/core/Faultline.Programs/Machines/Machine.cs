using System.Buffers.Binary;
using Faultline.Programs.Assertions;
using Faultline.Programs.Calls;
using Faultline.Programs.Code;
using Faultline.Programs.Debugging;
using Faultline.Programs.Exchanges;
using Faultline.Programs.Protocols;
using Faultline.Programs.Sockets;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Worlds;

namespace Faultline.Programs.Machines;

/// <summary>The threads of unmodified programs in a simulated world, and their scheduler.</summary>
/// <remarks>
/// <para>
/// One thread of all hosts runs at a time, and only the seed and the programs' calls decide which, so a run repeats
/// exactly. Each turn goes to a runnable thread of a host that is not paused, all with the same chance. The thread
/// keeps its turn until it waits, yields or ends, or an event of the world is due. After any other stop it loses the
/// turn with a chance of 1 in <see cref="StopsPerTurn"/>. So threads mostly run in stretches, as under Linux, and yet
/// each call is a place where some seed switches.
/// </para>
/// <para>
/// Time passes only by calls and readings of clocks. If no thread can run, it jumps to the world's next event; if
/// there is none, the programs are deadlocked.
/// </para>
/// </remarks>
/// <param name="world">Has the hosts, their clocks, the links between them, the faults and the future events.</param>
/// <param name="log">Takes what happens.</param>
internal sealed class Machine(World world, CallLog log)
{
    public const long Microsecond = 1_000;
    public const long Second = 1_000_000_000;

    /// <summary>The world counts ticks of 100 ns.</summary>
    public const long Tick = 100;

    /// <summary>The time for which each machine has run before.</summary>
    public const long BootTime = 1_000 * Second;

    /// <summary>The mean number of stops in the turn of a thread that never waits.</summary>
    private const int StopsPerTurn = 16;

    private readonly Prng _choices = world.Random("threads");
    private readonly Prng _random = world.Random("random");
    private readonly List<ProgramThread> _candidates = [];
    private int _threads;
    private ulong _memories, _files;
    private bool _hasLimit;

    /// <summary>Gets the virtual time since the run began, in nanoseconds.</summary>
    public long Now { get; set; }

    public World World { get; } = world;

    public CallLog Log { get; } = log;

    /// <summary>Gets the date on which the run begins for its programs, in nanoseconds since 1970.</summary>
    public required long Epoch { get; set; }

    /// <summary>Gets when the run began in real time, in seconds since 1970. The kernel's clock for files is a little late.</summary>
    public long RealStart { get; } = RealClock.Date - 1;

    public RealPeriod RealPeriod { get; } = new();

    /// <summary>Gets how many processes this machine had killed for lack of memory when the run began.</summary>
    public long RealKills { get; } = RealLimits.CountKills();

    /// <summary>Gets whether its hosts have sandboxes that the kernel keeps.</summary>
    public required bool HasNamespaces { get; init; }

    /// <inheritdoc cref="RecordedPlace.Private"/>
    public PrivateFolders Private { get; init; } = PrivateFolders.None;

    public Files.VirtualTimes VirtualTimes { get; } = new();

    /// <summary>Gets the folder for the results of the run, which programs do not see; null for none.</summary>
    public string? Results { get; init; }

    /// <summary>Gets or sets the hosts whose disks faults can strike; null if the plan decides.</summary>
    public IReadOnlyList<NodeId>? WatchedDisks { get; set; }

    /// <summary>Gets or sets what runs the programs on the real kernel; null if they are simulated.</summary>
    public Live.LiveRunner? Live { get; set; }

    /// <summary>Gets or sets what gives the programs their turns, if other code drives the world.</summary>
    public WorldTurns? Turns { get; set; }

    /// <summary>Gets or sets what names the user's setting for the YAML key of a limit; null for none.</summary>
    public Func<string, string?> LimitSetting { get; set; } = static _ => "`ProgramOptions.Limits`";

    /// <summary>Gets a hash of all that programs did and of all faults.</summary>
    public ulong Hash => StableHash.Mix(Log.Hash, World.Trace.Hash);

    public LocalNetwork Network { get; } = new();

    public Conversations Conversations { get; } = new();

    public Outside.OutsideWorld Outside { get; } = new();

    /// <summary>Gets what the built-in clients know together about their set.</summary>
    public BuiltIn.KnownElements Elements { get; } = new();

    /// <summary>Gets the causes of calls, which are followed from the first time that somebody asks.</summary>
    public CallTracker Calls => field ??= new CallTracker(this);

    /// <summary>Gets or sets what watches SQLite and files; null for nothing.</summary>
    public LocalCalls? LocalCalls { get; set; }

    public FutexQueues Futexes => field ??= new FutexQueues(this);

    public NamedPipes NamedPipes => field ??= new NamedPipes(this);

    public ProcessorReadings Readings => field ??= new ProcessorReadings(this);

    public AssertionTable Assertions => field ??= new AssertionTable(this);

    public Differences Differences { get; } = new();

    public UsedFiles Used { get; } = new();

    /// <summary>Gets where the run was recorded, if programs have to see that place; otherwise null.</summary>
    public RecordedPlace? Place { get; init; }

    /// <summary>Gets or sets a time over which the clock does not jump, so that somebody can look then.</summary>
    public long StopsAt { get; set; }

    /// <summary>Gets or sets what is told of a thread that is about to die of a signal for its own mistake.</summary>
    public Action<ProgramThread, int>? BeforeCrash { get; set; }

    /// <summary>Gets or sets what answers gdb; null if it is not attached.</summary>
    public GdbStub? Debugger { get; set; }

    public List<ProgramHost> Hosts { get; } = [];

    /// <summary>Gets the threads that have not ended, in the order of their creation.</summary>
    public List<ProgramThread> Threads { get; } = [];

    /// <summary>Gets those that the scheduler can choose, in the same order. Each thread keeps its own entry.</summary>
    public List<ProgramThread> Runnable { get; } = [];

    /// <summary>Gets or sets whether the running thread offers its turn to others.</summary>
    public bool HasYielded { get; set; }

    /// <summary>Gets or sets whether a process of a node has had several threads.</summary>
    public bool HasThreads { get; set; }

    /// <summary>Gets a number for the memory of a process.</summary>
    public ulong CountMemory() => ++_memories;

    /// <summary>Gets an inode number for a pipe or a socket.</summary>
    public ulong CountFile() => ++_files;

    /// <summary>Adds a thread, which is ready.</summary>
    public ProgramThread AddThread(Tracee tracee, ProgramProcess process)
    {
        var thread = new ProgramThread(tracee, _threads++, process);
        process.Threads.Add(thread);
        Threads.Add(thread);
        Runnable.Add(thread);
        Log.Text?.Add(thread);
        return thread;
    }

    /// <summary>Does something at a time.</summary>
    public void At(long time, Action action) =>
        World.Events.At(Math.Max((time + Tick - 1) / Tick, World.Events.Now),
            new WorldAction("program", Turns?.Step(action) ?? action));

    /// <summary>Does something after a time.</summary>
    public void After(long time, Action action) => At(Now + time, action);

    /// <summary>
    /// Lets the turns of threads, their random numbers and the faults follow another seed from now on.
    /// </summary>
    public void Reseed(ulong seed)
    {
        World.Seed = seed;
        _choices.Reseed(seed);
        _random.Reseed(seed);
        foreach (var host in Hosts) host.Disk?.Reseed(seed);
    }

    /// <summary>Draws random bytes.</summary>
    public byte[] RandomBytes(int count)
    {
        var bytes = new byte[(count + 7) / 8 * 8];
        for (var i = 0; i < bytes.Length; i += 8) BinaryPrimitives.WriteUInt64LittleEndian(bytes.AsSpan(i), _random.NextUInt64());
        return bytes[..count];
    }

    /// <summary>Runs programs until a condition holds.</summary>
    /// <param name="runner">Lets a thread run.</param>
    /// <param name="limit">The virtual time at which to stop.</param>
    /// <param name="isDone">The condition.</param>
    /// <returns>Why it ended.</returns>
    public ProgramEnd Run(ThreadRunner runner, long limit, Func<bool> isDone)
    {
        _hasLimit = limit < TimeArguments.Never;
        while (true)
        {
            RunWorld();
            if (isDone()) return ProgramEnd.Exited;
            if (Now >= limit) return ProgramEnd.TimeLimit;
            if (TakeTurn(runner)) continue;
            if (World.Events.Count == 0) return ProgramEnd.Deadlock;
            var next = Math.Min(World.Events.NextTime * Tick, limit);
            Invariant.Holds(next >= Now || World.IsStopped, $"virtual time never goes back: {next} ns after {Now} ns");
            Now = Now < StopsAt ? Math.Min(next, StopsAt) : next;
        }
    }

    /// <summary>Takes the events of the world that are due.</summary>
    public void RunWorld()
    {
        World.RunUntil(new TimeSpan(Now / Tick));
        if (World.Finding is { } finding)
            throw new ProgramException(finding.Message) { IsInternal = World.HasBrokenOwnRule };
    }

    /// <summary>Lets one thread run for some steps, if there is one that can.</summary>
    /// <param name="runner">Lets a thread run.</param>
    /// <returns>Whether there was one.</returns>
    public bool TakeTurn(ThreadRunner runner)
    {
        _candidates.Clear();
        foreach (var candidate in Runnable)
        {
            if (candidate.Process.Host.IsPaused) candidate.HoldUp();
            else _candidates.Add(candidate);
        }

        if (_candidates.Count == 0) return false;
        var thread = _candidates.Count == 1 ? _candidates[0] : _choices.Pick(_candidates);
        if (thread.IsWaiting && !CallDispatch.TryAgain(thread)) return true;
        do
        {
            runner.Run(thread);
        }
        while (thread.IsReady && !HasYielded && !IsEventDue && _choices.Below(StopsPerTurn) > 0);
        HasYielded = false;
        thread.Process.Host.RealFiles.AfterTurn();
        thread.Process.Host.Disk?.AfterTurn();
        thread.Process.Host.TellSharers();
        return true;
    }

    /// <summary>Gets whether anything could happen while a thread gives way.</summary>
    public bool CanOthersRun(ProgramThread thread) =>
        _hasLimit || World.Events.Count > 0 || Runnable.Exists(other => other != thread);

    /// <summary>Gets whether the world has an event for which the programs have to stop.</summary>
    public bool IsEventDue => World.Events.Count > 0 && World.Events.NextTime * Tick <= Now;
}
