using Faultline.Programs.Code;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Calls;

/// <summary>Answers system calls. Each group of calls has its own file.</summary>
internal sealed class CallTable
{
    private readonly ClockCalls _clocks;
    private readonly TimerCalls _timers;
    private readonly DiskCalls _disks;
    private readonly FileCalls _files;
    private readonly ReadinessCalls _readiness;
    private readonly SocketCalls _sockets;

    /// <summary>Creates the table.</summary>
    /// <param name="machine">The simulation.</param>
    /// <param name="readings">Replaces what new code would ask the processor.</param>
    /// <param name="reap">Called for a process that has been killed.</param>
    public CallTable(Machine machine, ProcessorReadings readings, Action<ProgramProcess> reap)
    {
        Futexes = new FutexCalls(machine);
        Signals = new SignalCalls(machine, reap);
        _clocks = new ClockCalls(machine, Signals);
        _timers = new TimerCalls(machine);
        _disks = new DiskCalls(machine);
        _files = new FileCalls(machine, readings);
        _readiness = new ReadinessCalls(machine);
        _sockets = new SocketCalls(machine);
    }

    public FutexCalls Futexes { get; }

    public SignalCalls Signals { get; }

    /// <summary>Answers the call at which a thread has stopped, or that it could not finish before.</summary>
    public Answer Answer(ProgramThread thread)
    {
        if (thread.Call == SystemCall.Futex) return Futexes.Answer(thread);
        return _disks.Answer(thread) ?? _files.Answer(thread) ?? _clocks.Answer(thread) ?? _readiness.Answer(thread)
            ?? _sockets.Answer(thread) ?? _timers.Answer(thread) ?? Signals.Answer(thread) ?? ProcessCalls.Answer(thread)
            ?? Machines.Answer.Kernel;
    }
}
