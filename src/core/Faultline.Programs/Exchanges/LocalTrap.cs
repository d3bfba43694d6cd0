using Faultline.Programs.Machines;
using Faultline.Simulation.Faults;

namespace Faultline.Programs.Exchanges;

/// <summary>What a <see cref="LocalTrap"/> does to its call.</summary>
internal enum LocalAction
{
    /// <summary>Its thread waits, as for a slow disk, until it is released.</summary>
    Hold,

    /// <summary>It fails, as on a full disk.</summary>
    Fail,
    CrashBefore,
    CrashAfter,
}

/// <summary>Holds or breaks one <see cref="LocalCall"/>.</summary>
/// <param name="host">The host that makes it.</param>
/// <param name="name">Its name.</param>
/// <param name="occurrence">Its number among the calls of that name from now on.</param>
/// <param name="action">What happens to it.</param>
internal sealed class LocalTrap(NodeId host, string name, int occurrence, LocalAction action) : ICallTrap
{
    private (ProgramThread Thread, LocalCall Call)? _caught;
    private int _seen;
    private bool _isReleased;

    public bool HasCaught { get; private set; }

    public void Release()
    {
        if (!_isReleased && action == LocalAction.Hold) _caught?.Thread.Wake(RunState.AwaitsDisk);
        _isReleased = true;
    }

    /// <summary>Sees a system call.</summary>
    /// <param name="thread">The thread that makes it.</param>
    /// <param name="call">What it means; null for nothing.</param>
    /// <returns>Its answer; null to let it pass.</returns>
    public Answer? Meet(ProgramThread thread, LocalCall? call)
    {
        if (HasCaught || _isReleased) return null;
        if (_caught is not null) return HasTakenEffect(thread) ? Crash(thread) : null;
        if (call is null || (call.Host, call.Name) != (host, name) || ++_seen < occurrence) return null;

        _caught = (thread, call);
        if (action == LocalAction.CrashAfter) return null;
        if (action == LocalAction.CrashBefore) return Crash(thread);
        HasCaught = true;
        return action == LocalAction.Hold ? thread.Wait(RunState.AwaitsDisk) : -ENOSPC;
    }

    /// <summary>A commit takes many system calls, and ends when its lock is given up.</summary>
    private bool HasTakenEffect(ProgramThread thread)
    {
        var (first, call) = _caught!.Value;
        if (call.Kind != LocalKind.Commit) return thread == first;
        return thread.Process == first.Process && thread.Call == SystemCall.fcntl
            && thread.Int(1) is F_SETLK or F_OFD_SETLK;
    }

    private Answer Crash(ProgramThread thread)
    {
        HasCaught = true;
        var machine = thread.Machine;
        machine.After(0, () => CallBreaker.Crash(machine, host, new FaultEffect()));
        return thread.Wait(RunState.AwaitsDisk);
    }
}
