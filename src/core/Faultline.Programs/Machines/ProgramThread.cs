using Faultline.Programs.Calls;
using Faultline.Programs.Files;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Points;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Faults;

namespace Faultline.Programs.Machines;

/// <summary>A thread of a simulated program. Only one thread of all programs runs at a time.</summary>
/// <param name="tracee">The thread as the real kernel has it.</param>
/// <param name="index">Its number in the run, by the order of creation.</param>
/// <param name="process">Its process.</param>
internal sealed class ProgramThread(Tracee tracee, int index, ProgramProcess process)
{
    /// <summary>The arguments of the system call at which the thread stopped last.</summary>
    public CallArguments Arguments;

    /// <summary>The files that the present call has looked up or waits for. Only some have a descriptor.</summary>
    private readonly List<(int Descriptor, OpenFile File)> _files = [];

    /// <summary>Whether the present call has had to wait, and keeps its files open since then.</summary>
    private bool _keepsFiles;

    /// <summary>The value of <see cref="Waits"/> when a pause last delayed the thread.</summary>
    private int _delayedAt = -1;

    /// <summary>The faults that keep it from running.</summary>
    private List<FaultEffect>? _holds;

    public Tracee Tracee { get; } = tracee;

    public int Index { get; } = index;

    public ProgramProcess Process { get; } = process;

    public Machine Machine => Process.Machine;

    public HostClock Clock => Process.Host.Clock;

    public Sandbox Sandbox => Process.Host.Sandbox;

    /// <summary>Gets or sets its number as programs see it.</summary>
    public int OwnId { get; set; }

    /// <summary>Gets the virtual time for which it has run.</summary>
    public ProcessorClock ProcessorTime { get; } = new(process.Machine);

    /// <summary>Gets or sets the processors on which it believes that it may run, one bit for each.</summary>
    public ulong Affinity { get; set; } = process.Host.AllProcessors;

    /// <summary>Gets or sets the seccomp filters that programs have given it, the oldest first.</summary>
    public byte[][] Filters { get; set; } = [];

    /// <summary>Gets or sets the priorities that the program has asked for.</summary>
    public Priority Priority { get; set; }

    public RunState State { get; private set; }

    /// <summary>Gets whether it can execute instructions.</summary>
    public bool IsReady => State < RunState.Woken;

    /// <summary>Gets whether the scheduler can choose it, unless a fault pauses it.</summary>
    public bool IsRunnable => State <= RunState.TimedOut;

    /// <summary>Gets whether it is in a call that could not be answered yet.</summary>
    public bool IsWaiting => State is >= RunState.Woken and <= RunState.LendsMemory;

    /// <summary>Gets whether a signal can end its wait.</summary>
    public bool IsInterruptible => State is >= RunState.Woken and < RunState.AwaitsDisk;

    /// <summary>Gets whether its handler sees the present call for the first time.</summary>
    public bool IsFirstTry => !IsWaiting;

    /// <summary>Gets the system call at which the thread stopped last.</summary>
    public SystemCall Call { get; private set; }

    /// <summary>Gets when the present call gives up; 0 for never.</summary>
    public long Deadline { get; private set; }

    /// <summary>
    /// Gets or sets whether the <see cref="Deadline"/> is a date, which comes sooner if the clock jumps ahead.
    /// </summary>
    public bool FollowsDate { get; set; }

    /// <summary>
    /// Gets or sets the deadline of a call that a stop has broken off, for its repetition; 0 for none.
    /// </summary>
    public long KeptDeadline { get; set; }

    /// <summary>
    /// Gets or sets how much the present call has moved in its tries so far: its result if a signal ends it.
    /// </summary>
    public long Transferred { get; set; }

    /// <summary>Gets the number of waits that have ended, which tells an outdated timer.</summary>
    public int Waits { get; private set; }

    /// <summary>Gets the bytes that it has read from pipes, sockets and other simulated files.</summary>
    public long BytesRead { get; private set; }

    /// <summary>Gets or sets the signal that the thread gets when it goes on.</summary>
    public int Signal { get; set; }

    /// <summary>Gets or sets whether a signal is meant for it, which must keep it from waiting.</summary>
    public bool IsSignalled { get; set; }

    /// <summary>
    /// Gets or sets its end, if the kernel has told that while the tracer was waiting for another one.
    /// </summary>
    public WaitStatus? EarlyEnd { get; set; }

    /// <summary>Gets or sets the address that the kernel clears when the thread ends, for those that join it.</summary>
    public ulong ClearedAddress { get; set; }

    /// <summary>Gets or sets what the present call may change on disk; null for nothing.</summary>
    public IReadOnlyList<FileChange>? Changes { get; set; }

    /// <summary>Gets or sets how many clocks the thread has read since its last other call.</summary>
    public int ClockReadings { get; set; }

    /// <summary>Gets or sets when it read the first of them.</summary>
    public long FirstClockReading { get; set; }

    /// <summary>Gets or sets how often it has used up its readings without a stop since its last other call.</summary>
    public int ClockStops { get; set; }

    /// <summary>Gets or sets how many short sleeps the thread has begun since its last other call.</summary>
    public int ShortSleeps { get; set; }

    /// <summary>Gets or sets the loop in which it has given way since its last call; null for none.</summary>
    public Spin? Spin { get; set; }

    /// <summary>Gets or sets whether it has ever had to be interrupted in a computation.</summary>
    public bool IsKnownToCompute { get; set; }

    /// <summary>
    /// Gets or sets the point before which a fault has stopped it, and to which it comes again; null for none.
    /// </summary>
    public PointStop? StoppedAt { get; set; }

    private bool IsListed => IsRunnable && _holds is not [_, ..];

    /// <summary>Gets an argument as a number of 32 bits with a sign, as most calls take it.</summary>
    public int Int(int argument) => (int)Arguments[argument];

    /// <summary>Gets the simulated file that the present call uses through a descriptor; null for none.</summary>
    /// <remarks>
    /// As in Linux, a call that waits keeps its file, even if another thread closes or replaces the descriptor.
    /// </remarks>
    public OpenFile? FileAt(int descriptor)
    {
        foreach (var (own, kept) in _files)
        {
            if (own == descriptor && own >= 0) return kept;
        }

        // A terminal is used through its real descriptor.
        var file = Process.Files[descriptor];
        if (file is not (null or Terminal) && !_keepsFiles) _files.Add((descriptor, file));
        return file;
    }

    /// <summary>The present call is over. Its files are closed if it was their last user.</summary>
    public void ReleaseFiles()
    {
        for (var i = 0; _keepsFiles && i < _files.Count; i++) _files[i].File.RemoveReference();
        _files.Clear();
        _keepsFiles = false;
    }

    /// <inheritdoc cref="Differences.Add"/>
    public void Differs(string what, string outcome) => Machine.Differences.Add(Process, what, outcome);

    /// <summary>Counts virtual time as processor time of the thread and of its process.</summary>
    public void Spend(long time)
    {
        ProcessorTime.Add(time);
        Process.ProcessorTime.Add(time);
    }

    /// <summary>The thread could run, but its host is paused.</summary>
    public void HoldUp()
    {
        if (_delayedAt != Waits) Process.Host.CountDelay();
        _delayedAt = Waits;
    }

    /// <summary>Gets whether it would run if it were not paused alone.</summary>
    public bool IsKeptBack => _holds is [_, ..] && IsRunnable;

    /// <summary>A fault keeps the scheduler from choosing the thread. Its waits go on, and can end.</summary>
    /// <returns>Ends that. The fault has had an effect if the thread could have run.</returns>
    public Action Pause(FaultEffect fault)
    {
        var wasListed = IsListed;
        (_holds ??= []).Add(fault);
        if (IsRunnable) fault.Add(EffectUnit.StepsDelayed, 1);
        List(wasListed);
        return () =>
        {
            _holds.Remove(fault);
            List(wasListed: false);
        };
    }

    /// <summary>The thread has stopped at a call, and its registers have been read.</summary>
    public void BeginCall()
    {
        Invariant.Holds(State == RunState.Ready, $"only a running thread begins a call: {this}");
        (Call, Arguments, Deadline) = (Tracee.Registers.Call, Tracee.Registers.Arguments, 0);
        (Transferred, FollowsDate, Spin) = (0, false, null);
        ReleaseFiles();
    }

    /// <summary>Lets the thread wait.</summary>
    /// <param name="state">For what.</param>
    /// <param name="deadline">When it gives up; 0 for never. Only the first try of a call sets it.</param>
    /// <param name="files">The files for which it waits.</param>
    public Answer Wait(RunState state, long deadline = 0, params ReadOnlySpan<OpenFile> files)
    {
        Invariant.Holds(IsRunnable, $"a thread begins to wait only in its own turn: {this}, then {state}");
        if (IsFirstTry && deadline != 0) SetDeadline(KeptDeadline != 0 ? KeptDeadline : deadline);
        MoveTo(state);
        foreach (var file in files)
        {
            if (!file.Waiters.Contains(this)) file.Waiters.Add(this);
            if (!_keepsFiles && file is not Terminal && Call != SystemCall.close) _files.Add((-1, file));
        }

        for (var i = 0; !_keepsFiles && i < _files.Count; i++) _files[i].File.AddReference();
        _keepsFiles = true;
        return Answer.Wait;
    }

    /// <summary>Sets or moves the time at which the present wait ends.</summary>
    public void SetDeadline(long deadline)
    {
        Deadline = deadline;
        var wait = Waits;
        if (deadline < TimeArguments.Never) Machine.At(Math.Max(deadline, Machine.Now), () => TimeOut(wait, deadline));
    }

    /// <summary>Keeps a thread that is in no call from running.</summary>
    public void Hold(RunState state)
    {
        Invariant.Holds(IsReady, $"only a running thread spins or stops: {this}, then {state}");
        MoveTo(state);
    }

    /// <summary>Lets the thread run again, if it is held in a certain state.</summary>
    public void Release(RunState from)
    {
        if (State == from) MoveTo(RunState.Ready);
    }

    /// <summary>Gets whether the thread is still in the wait that began at a value of <see cref="Waits"/>.</summary>
    public bool IsStillIn(int wait) => IsWaiting && Waits == wait;

    /// <summary>Lets the thread try its call again, if it is in a certain wait.</summary>
    public void Wake(RunState from)
    {
        if (State == from) MoveTo(RunState.Woken);
    }

    /// <summary>Ends the thread's wait: it runs again when the scheduler chooses it.</summary>
    public void GoOn() => EndWait(RunState.Ready);

    /// <summary>Answers the present call.</summary>
    public void Complete(long result)
    {
        if (result > 0 && Call is SystemCall.read or SystemCall.readv or SystemCall.recvfrom) BytesRead += result;
        Tracee.Skip(result);
        GoOn();
    }

    /// <summary>Leaves the present call to the kernel, which runs it when the thread goes on.</summary>
    public void PassToKernel(bool mayEndOthers) =>
        EndWait(mayEndOthers ? RunState.MayEndOthers : RunState.AwaitsKernel);

    /// <inheritdoc cref="Sandbox.FinishCall"/>
    public bool FinishCall()
    {
        if (State == RunState.AwaitsKernel) MoveTo(RunState.Ready);
        return Sandbox.FinishCall(this);
    }

    /// <summary>Lets the real thread run, with its <see cref="Signal"/>.</summary>
    public void Resume()
    {
        Invariant.Holds(IsReady, $"a thread runs only when its call has been answered: {this}");

        // Such a call stops earlier if it succeeds.
        var creates = State == RunState.AwaitsKernel && Call is SystemCall.clone or SystemCall.fork or SystemCall.vfork;
        MoveTo(RunState.Ready);
        Tracee.Resume(Signal, Machine.Debugger?.Steps(this) == true, toResult: creates);
        (Signal, IsSignalled) = (0, false);
    }

    public void BecomeZombie() => MoveTo(RunState.Zombie);

    public void End()
    {
        MoveTo(RunState.Ended);
        ReleaseFiles();
    }

    public override string ToString() => $"thread {Index} of {Process.Name} is {State} at {Call}";

    private void TimeOut(int wait, long deadline)
    {
        if (!IsStillIn(wait) || deadline != Deadline) return;
        if (State is RunState.Sleeps or RunState.AwaitsDisk) Complete(0);
        else if (State == RunState.AwaitsFutex) Complete(-ETIMEDOUT);
        else MoveTo(RunState.TimedOut);
    }

    private void EndWait(RunState state)
    {
        Invariant.Holds(State == RunState.Ready || IsWaiting, $"only a call in progress is answered: {this}");
        MoveTo(state);
        (Waits, KeptDeadline) = (Waits + 1, 0);
    }

    private void MoveTo(RunState state)
    {
        Invariant.Holds(State != RunState.Ended, $"an ended thread stays so: {this}, then {state}");
        var (wasRunnable, wasListed) = (IsRunnable, IsListed);
        State = state;
        if (IsRunnable && !wasRunnable) _holds?.ForEach(static fault => fault.Add(EffectUnit.StepsDelayed, 1));
        List(wasListed);
    }

    /// <summary>Adds the thread to those that the scheduler can choose, or removes it.</summary>
    private void List(bool wasListed)
    {
        if (wasListed == IsListed) return;
        var threads = Machine.Runnable;
        var place = 0;
        while (place < threads.Count && threads[place].Index < Index) place++;
        var isListed = place < threads.Count && threads[place] == this;
        Invariant.Holds(isListed == wasListed, $"the scheduler lists exactly the runnable threads: {this}");
        if (IsListed) threads.Insert(place, this);
        else threads.RemoveAt(place);
    }
}
