using System.Diagnostics.CodeAnalysis;
using Faultline.Programs.Calls;
using Faultline.Programs.Code;
using Faultline.Programs.Files;
using Faultline.Programs.Points;
using Faultline.Programs.Resources;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Moments;

namespace Faultline.Programs.Machines;

/// <summary>Lets one thread run until it stops, and deals with the reason.</summary>
/// <remarks>
/// <para>
/// All other threads stay stopped meanwhile, so the real kernel has no choice to make. A thread stops at the calls that
/// the filter selects (<see cref="CallDispatch"/>), at a new thread or program (<see cref="ThreadStarts"/>), at a
/// signal, and at its end (<see cref="ThreadEnds"/>). The scheduler may then choose another thread.
/// </para>
/// <para>
/// Other stops depend on real time or on the kind of sandbox: the <see cref="Watchdog"/> interrupts a long computation,
/// a call stops only to be translated, or there is a breakpoint. These must leave no trace. They take no virtual time,
/// draw no random number, and do not end the turn. The exceptions are a thread that spins (<see cref="LoopDetector"/>),
/// which has to give way, and one that is held or struck at a breakpoint (<see cref="FunctionEntries"/>).
/// </para>
/// </remarks>
internal sealed class ThreadRunner : IRunner
{
    /// <summary>More virtual time than a thread can spend on readings of clocks before it stops.</summary>
    private const long OomKillTime = 4_000 * Machine.Microsecond;

    private readonly Machine _machine;
    private readonly DefaultLimits _defaults = new();
    private readonly FileTimes _times;
    private readonly LoopDetector _loops;
    private readonly PointSurvey _survey;

    /// <summary>Null if nobody cares about functions.</summary>
    private FunctionEntries? _functions;

    private TracerProcessor? _processor;

    /// <summary>The virtual time at which the running thread went on.</summary>
    private long _resumedAt;

    /// <summary>Makes the present thread the tracer of a simulation.</summary>
    /// <param name="machine">The simulation.</param>
    /// <param name="cancellation">Ends the run.</param>
    /// <param name="survey">Takes the points at which faults could strike; null for nothing.</param>
    public ThreadRunner(Machine machine, CancellationToken cancellation, PointSurvey? survey = null)
    {
        (_machine, _times, _loops) = (machine, new FileTimes(), new LoopDetector(machine));
        _survey = survey ?? new PointSurvey();
        machine.World.Threads = new ThreadFaults(machine);
        Attach(cancellation);
    }

    public Watchdog Watchdog { get; private set; }

    public IReadOnlyCollection<string> Unrepeatable =>
        [.. _loops.Interrupted.Select(static thread => thread.Program).Distinct().Order(StringComparer.Ordinal)];

    public string? Warning =>
        _loops.Interrupted is [var (_, first), ..] all
            ? $"this run may not be reproducible: "
                + $"{first}{(all.Count > 1 ? $" and {all.Count - 1} more" : "")} had to be "
                + "interrupted during a long computation; let it make a system call now and then, such as a short sleep"
        : _machine.Readings.Trapped.Count > 0 && MachineCheck.Result.ShowsCycleCounter
            ? $"this run may not be reproducible: {string.Join(", ", _machine.Readings.Trapped)} "
                + "could read this machine's real cycle counter; "
                + "if two runs of a seed have different hashes, use another machine"
        : null;

    /// <summary>Makes the present thread the tracer, for the present plan of the world.</summary>
    [MemberNotNull(nameof(Watchdog))]
    public void Attach(CancellationToken cancellation)
    {
        (Watchdog, _processor) = (new Watchdog(cancellation), TracerProcessor.KeepOne());
        StopSignals.TurnOff();
        if (_survey.CountsFunctions || _survey.Coverage is not null
            || _machine.World.Plan.Faults.Any(static one => one.When?.Event == Moment.Function))
            _functions ??= new FunctionEntries(_machine, _survey);
    }

    public ProgramEnd Run(long limit, Func<bool> isDone) => _machine.Run(this, limit, isDone);

    public void ThrowIfCancelled() => Watchdog.ThrowIfCancelled();

    public void Follow(ThreadSchedule schedule)
    {
        if (schedule == ThreadSchedule.Calls) return;
        _functions ??= new FunctionEntries(_machine, _survey);
        _functions.Holds = new ThreadHolds(_machine, schedule);
    }

    /// <summary>Lets a thread run until it stops.</summary>
    public void Run(ProgramThread thread)
    {
        thread.Process.Host.Running = thread;
        _times.BeforeTurn(thread);
        _machine.Log.Text?.BeforeTurn(thread);
        RealLimits.BeforeTurn(thread);
        thread.Sandbox.BeforeTurn(thread);
        var (now, clock, process) = (_resumedAt = _machine.Now, thread.Clock, thread.Process);
        var readings = ClockPage.MaxReadings - CallDispatch.FreeReadingsOf(thread);
        process.ClockPage!.Reading = new ClockReading(now, readings, clock.Date - now, clock.SinceBoot - now);
        GoShortcuts.BeforeTurn(thread);
        _functions?.BeforeTurn(thread);
        var stop = thread.Spin is { } spin ? LookAgain(thread, spin) : null;
        if (!thread.IsReady) return;
        RunToStop(thread, stop);
        _loops.AfterTurn(thread);
        if (_defaults.IsDue) _defaults.Look(process.Host);
        if (!process.IsContinuing) return;
        process.IsContinuing = false;
        ProcessFamily.TellParent(process);
    }

    public void Kill(ProgramHost host)
    {
        _times.Settle();
        ProgramThread[] threads = [.. _machine.Threads.Where(thread => thread.Process.Host == host)];
        foreach (var process in threads.Select(static thread => thread.Process).Distinct())
        {
            CpuTime.Count(process);
            _ = Libc.Kill(process.Id, SIGKILL);
        }

        ThreadEnds.Reap(threads);
        foreach (var process in host.BuiltIn.ToList()) process.Take(SIGKILL);
        var left = _machine.Threads.Find(thread => thread.Process.Host == host);
        Invariant.Holds(left is null, $"a crash ends every thread of its host: {left}");
    }

    /// <summary>Ends all programs, and removes their files.</summary>
    public void Dispose()
    {
        Watchdog.Dispose();
        foreach (var host in _machine.Hosts) host.Dispose();
        _processor?.Dispose();
        _machine.Log.Text?.EndLine();
    }

    private static bool EndsBeforeOthers(ProgramThread thread) =>
        thread.Call == SystemCall.exit && thread.Process.Leader == thread && thread.Process.Threads.Count > 1;

    /// <summary>Gets the threads that end when a thread goes on.</summary>
    private static List<ProgramThread> EndingWith(ProgramThread thread) =>
        thread.Call == SystemCall.exit ? [thread]
        : thread.Call == SystemCall.exit_group
            || (thread.Signal != 0 && thread.Sandbox.Numbers is not null
                && SignalMasks.Read(thread.Tracee).IsFatal(thread.Signal))
            ? thread.Process.Threads
        : [];

    /// <param name="thread">The thread.</param>
    /// <param name="stop">Why it has stopped, if it has done so in this turn already.</param>
    private void RunToStop(ProgramThread thread, WaitStatus? stop)
    {
        var mayEndOthers = thread.State == RunState.MayEndOthers || thread.Signal != 0;
        if (mayEndOthers || thread.Call == SystemCall.exit)
        {
            CpuTime.Count(thread.Process);
            FutexOwners.BeforeEnd(EndingWith(thread));
        }

        Watchdog.Begin(thread);
        if (stop is null) thread.Resume();
        if (EndsBeforeOthers(thread))
        {
            ThreadEnds.BecomeZombie(thread);
            return;
        }

        while ((stop ?? AwaitStop(thread, mayEndOthers)) is { } status)
        {
            (stop, mayEndOthers) = (null, false);
            if (status.HasEnded)
            {
                ThreadEnds.End([(thread, status)]);
                return;
            }

            if (status.IsAtCall)
            {
                thread.Tracee.ReadRegisters();
                RealLimits.AfterClone(thread.Tracee.Registers.Result);
                GoOn(thread);
                continue;
            }

            // At the other events, a new thread or program is not known yet.
            if (status.Event is TraceEvent.None or PTRACE_EVENT_STOP or PTRACE_EVENT_SECCOMP
                && thread.Process.Host.OomKiller?.IsExceeded(thread, status.Event == PTRACE_EVENT_SECCOMP) == true)
            {
                KillForMemory(thread);
                if (thread.State == RunState.Ended) return;
            }

            ReadClock(thread);
            if (status is { Event: PTRACE_EVENT_STOP, Signal: SIGTRAP })
            {
                // The tracer's own interruption leaves no trace, unless the thread has to give way.
                stop = Watchdog.Computed is { } computed ? Examine(thread, computed) : null;
                if (stop is not null) continue;
                if (thread.IsReady)
                {
                    GoOn(thread);
                    continue;
                }

                ReadClock(thread);
                GoShortcuts.Settle(thread);
                return;
            }

            var isTrap = status is { Event: TraceEvent.None, Signal: SIGTRAP };
            var outcome = isTrap && _functions is not null ? _functions.Take(thread, out stop) : TrapOutcome.Foreign;
            if (outcome == TrapOutcome.Struck)
            {
                GoShortcuts.Settle(thread);
                thread.Spin = null;
                return;
            }

            if (outcome == TrapOutcome.Foreign && !(isTrap && _machine.Debugger?.TryTake(thread) == true))
            {
                GoShortcuts.Settle(thread);
                if (HandleStop(thread, status)) return;
            }

            if (stop is null) GoOn(thread);
        }
    }

    /// <summary>This ends a fixed time after the thread went on, so it does not matter how far it came.</summary>
    private void KillForMemory(ProgramThread thread)
    {
        _times.Settle();
        var page = thread.Process.ClockPage!;
        Pass(thread, page.Reading = page.Reading with { Now = _resumedAt += OomKillTime });
        thread.Process.Host.OomKiller!.Enforce();
    }

    private void GoOn(ProgramThread thread) => thread.Tracee.Resume(isStep: _machine.Debugger?.Steps(thread) == true);

    private WaitStatus? Examine(ProgramThread thread, TimeSpan computed) =>
        Step(thread, () => _loops.Examine(thread, computed));

    private WaitStatus? LookAgain(ProgramThread thread, Spin spin) =>
        Step(thread, () => _loops.LookAgain(thread, spin));

    private WaitStatus? Step(ProgramThread thread, Func<WaitStatus?> steps) =>
        _machine.Debugger is { } gdb ? gdb.WithoutBreakpoints(thread, steps) : steps();

    /// <summary>Deals with a stop.</summary>
    /// <returns>Whether the thread's turn may end here.</returns>
    private bool HandleStop(ProgramThread thread, WaitStatus status)
    {
        switch (status.Event)
        {
            case PTRACE_EVENT_SECCOMP:
                thread.Tracee.ReadRegisters();

                // None of these takes virtual time.
                if (thread.Tracee.TryClearInterruption() || _machine.Readings.TrySetTrap(thread)) return false;
                if (thread.Tracee.Registers.Call == SystemCall.mprotect || thread.Sandbox.TryFinishAlone(thread))
                    return false;
                thread.BeginCall();
                if (CallPoints.TryStop(thread, _survey, out var error)) return true;
                if (thread.Call == SystemCall.mmap) _functions?.OnCode(thread);
                _times.BeforeCall(thread);
                CallDispatch.Begin(thread, error);
                return true;
            case PTRACE_EVENT_CLONE or PTRACE_EVENT_FORK or PTRACE_EVENT_VFORK:
                ThreadStarts.AddCreated(thread, status.Event);
                _functions?.OnCreated(thread, _machine.Threads[^1]);
                return true;
            case PTRACE_EVENT_EXEC:
                thread.Tracee.FinishCall();
                ThreadStarts.Begin(thread);
                return true;
            case PTRACE_EVENT_STOP:
                ProcessFamily.Stop(thread);
                return true;
            case not TraceEvent.None:
                return true;
        }

        thread.Spin = null;
        if (status.Signal == SIGBUS) RealLimits.CheckRoom(thread);
        if (status.Signal is SIGILL or SIGSEGV && _machine.Readings.TryAnswer(thread.Tracee)) return true;
        Interruptions.Receive(thread, status.Signal);
        return true;
    }

    /// <summary>Waits until the thread stops. If it ends, or its process does, that is dealt with here.</summary>
    /// <returns>Why it stopped; null if it has ended.</returns>
    private WaitStatus? AwaitStop(ProgramThread thread, bool mayEndOthers)
    {
        var ended = new List<(ProgramThread Thread, WaitStatus Status)>();
        using var watch = Watchdog.Watch();
        while (true)
        {
            var id = mayEndOthers ? Tracee.WaitAny(out var status) : thread.Tracee.Wait(out status);
            if (id == 0)
            {
                watch.Examine();
                if (!_defaults.IsDue) continue;
                if (ended is [] && thread.Process.Host.OomKiller?.Dooms(thread) == true)
                {
                    KillForMemory(thread);
                    return null;
                }

                _defaults.Look(thread.Process.Host);
                continue;
            }

            if (id < 0) throw new ProgramException($"{thread.Process.Name} has disappeared");
            if (status.Event == PTRACE_EVENT_EXEC)
            {
                // Whoever starts a program gets the number of the first thread, and all others end.
                (thread.Tracee.Id, thread.Process.Leader) = (id, thread);
                ended = [.. thread.Process.Threads.Where(other => other != thread).Select(other => (other, status))];
            }
            else if ((id == thread.Tracee.Id ? thread : Find(id)) is not { } found)
            {
                continue;
            }
            else if (status.HasEnded && found.Process != thread.Process)
            {
                // It has asked to be killed when its parent ends.
                found.EarlyEnd = status;
                continue;
            }
            else if (status.HasEnded)
            {
                if (status.FatalSignal == SIGKILL) RealLimits.AfterKill(_machine);
                ended.Add((found, status));
                if (!ThreadEnds.IsOver(thread, ended)) continue;
                ThreadEnds.End(ended);
                return null;
            }
            else if (found != thread)
            {
                // Another thread on its way to its end.
                found.Tracee.Resume();
                continue;
            }

            ThreadEnds.End(ended);
            return status;
        }
    }

    private ProgramThread? Find(int id) => _machine.Threads.Find(thread => thread.Tracee.Id == id);

    private void ReadClock(ProgramThread thread) => Pass(thread, thread.Process.ClockPage!.Reading);

    private void Pass(ProgramThread thread, ClockReading reading)
    {
        if (reading.Now <= _machine.Now) return;
        var time = reading.Now - _machine.Now;
        _machine.Now = reading.Now;
        thread.Spend(time);
        thread.Clock.WasRead(reading.Now + reading.Boot);
    }
}
