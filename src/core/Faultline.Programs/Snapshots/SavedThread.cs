using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Snapshots;

/// <summary>What the kernel knows of a thread: its registers, its signals, and whether it stands at a call.</summary>
/// <remarks>
/// A thread makes the calls that tell its state by itself. For them it leaves its call, and comes back to it.
/// </remarks>
internal sealed unsafe class SavedThread
{
    /// <summary>The room for the registers of all extensions of x64.</summary>
    private const int VectorsSize = 16 << 10;

    private readonly Registers _registers;
    private readonly byte[] _vectors;
    private readonly bool _isAtCall;
    private readonly ulong _blocked;
    private readonly string _name;
    private readonly (long Head, long Size) _robustList;
    private readonly List<SignalInformation> _pending;
    private (long, long, long) _signalStack;
    private int _deathSignal;

    /// <summary>Reads all that needs no call.</summary>
    /// <exception cref="SnapshotException">The thread is in the middle of something.</exception>
    public SavedThread(ProgramThread thread)
    {
        var (tracee, known) = (thread.Tracee, thread.Tracee.Registers);
        SignalInformation stop = default;
        tracee.Order(PTRACE_GETSIGINFO, null, &stop);
        tracee.ReadRegisters();
        (Number, _registers, tracee.Registers) = (thread.OwnId, tracee.Registers, known);
        var kind = stop.Signal == SIGTRAP ? (TraceEvent)(stop.Origin >> 8) : TraceEvent.None;
        IsInCall = kind == PTRACE_EVENT_SECCOMP;
        _isAtCall = IsInCall && _registers.Call != SystemCall.None;
        var isBrokenOff = !IsInCall && _registers is { Call: not SystemCall.None, Result: <= -ERESTARTSYS and > -600 };
        if (thread.State is RunState.LendsMemory or RunState.Stopped or RunState.Zombie || thread.EarlyEnd is not null
            || thread.Signal != 0 || isBrokenOff || kind is > TraceEvent.None and < PTRACE_EVENT_SECCOMP)
            throw SnapshotException.Of(thread.Process, "starts, stops or ends a thread", isPassing: true);
        (_vectors, _blocked) = (tracee.ReadVectors(NT_X86_XSTATE, VectorsSize), tracee.Blocked);
        (_name, _pending) = (KernelText.Of(tracee, "comm")[..^1], PendingOf(thread, isOfProcess: false));
        long head, size;
        _ = Libc.Call(SystemCall.get_robust_list, tracee.Id, (long)&head, (long)&size);
        _robustList = (head, size);
    }

    /// <summary>Gets its number, as programs see it.</summary>
    public int Number { get; }

    /// <summary>Gets whether it stood at the beginning of a call, which may have been answered.</summary>
    private bool IsInCall { get; }

    /// <summary>Gets the signals that wait for a thread, or for any thread of its process.</summary>
    public static List<SignalInformation> PendingOf(ProgramThread thread, bool isOfProcess)
    {
        var pending = new List<SignalInformation>();
        for (SignalInformation signal; ; pending.Add(signal))
        {
            // The first one that is wanted, then the flags and the count.
            var wish = new Block((ulong)pending.Count, (1UL << 32) | (isOfProcess ? 1UL : 0));
            if (Libc.Trace(PTRACE_PEEKSIGINFO, thread.Tracee.Id, &wish, &signal) <= 0) return pending;
            if (signal.Signal is SIGKILL or SIGSTOP)
                throw SnapshotException.Of(thread.Process, "is about to stop or end", isPassing: true);
        }
    }

    /// <summary>Lets a thread outside its call make one that writes a value.</summary>
    public static T Ask<T>(Tracee thread, Func<long, long> call)
        where T : unmanaged
    {
        Launcher.Check(call((long)ClockPage.Scratch), "the kernel does not tell the state of a thread");
        return thread.Read<T>(ClockPage.Scratch);
    }

    /// <summary>Takes the thread out of its call, and reads the rest.</summary>
    /// <returns>Puts it back. Call it whatever happens.</returns>
    public Action StepAside(Tracee thread)
    {
        var known = thread.Registers;
        thread.Registers = _registers;
        if (IsInCall)
        {
            thread.Skip(_registers.Result);
            thread.FinishCall();
        }

        return () => Stand(thread, known);
    }

    /// <summary>Reads what needs calls, after <see cref="StepAside"/>.</summary>
    public void ReadRest(Tracee thread)
    {
        _signalStack = Ask<(long, long, long)>(thread, place => thread.Inject(SystemCall.sigaltstack, 0, place));
        _deathSignal = Ask<int>(thread, place => thread.Inject(SystemCall.prctl, PR_GET_PDEATHSIG, place));
    }

    /// <summary>Gives a new thread all that takes calls.</summary>
    /// <param name="thread">The simulator's side.</param>
    /// <param name="real">The new thread.</param>
    public void Restore(ProgramThread thread, Launcher real)
    {
        real.Queue(SystemCall.set_tid_address, (long)thread.ClearedAddress);
        real.Queue(SystemCall.prctl, PR_SET_NAME, real.Text(_name));
        if (_robustList.Head != 0) real.Queue(SystemCall.set_robust_list, _robustList.Head, _robustList.Size);
        if (_signalStack.Item1 != 0) real.Queue(SystemCall.sigaltstack, real.Put(_signalStack), 0);
        if (_deathSignal != 0) real.Queue(SystemCall.prctl, PR_SET_PDEATHSIG, _deathSignal);
        if (thread.Tracee.HasTrap) real.QueueOptional(SystemCall.prctl, PR_SET_TSC, PR_TSC_SIGSEGV);
        real.Flush();
        foreach (var signal in _pending)
        {
            var (process, own) = (real.Call(SystemCall.getpid), real.Call(SystemCall.gettid));
            real.Must(SystemCall.rt_tgsigqueueinfo, process, own, signal.Signal, real.Put(signal));
        }
    }

    /// <summary>Lets the simulator's thread be a new one, which stands where the saved one stood.</summary>
    public void Finish(Tracee thread, int real)
    {
        thread.Id = real;
        thread.WriteVectors(NT_X86_XSTATE, _vectors);
        thread.Blocked = _blocked;
        Stand(thread, thread.Registers);
    }

    /// <summary>A thread whose call has been answered goes on in the same way from the end of that call.</summary>
    private void Stand(Tracee thread, Registers known)
    {
        thread.Registers = _registers;
        if (_isAtCall) thread.ReturnToCall(_registers.Call, _registers.Arguments);
        else thread.WriteRegisters();
        thread.Registers = known;
    }
}
