using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Faults;

namespace Faultline.Programs.Calls;

/// <summary>
/// Lets a process stop the threads whose memory it shares and read their registers, as LeakSanitizer does.
/// </summary>
/// <remarks>The kernel allows one tracer for a thread, and that is Faultline. So these calls never reach it.</remarks>
internal static class TraceCalls
{
    /// <summary>What <c>wait4</c> says of a thread that <c>SIGSTOP</c> has stopped.</summary>
    private const int Stopped = (SIGSTOP << 8) | 0x7f;

    private const int MaxRegisters = 1024;

    public static Answer Ptrace(ProgramThread thread)
    {
        (int request, int id, int set, ulong data) = thread.Arguments;
        var (tracer, target) = (thread.Process, ProcessFamily.Find(thread, id));
        if (target is null || target.Process == tracer || target.Process.Memory != tracer.Memory
            || request is not (PTRACE_ATTACH or PTRACE_DETACH or PTRACE_GETREGSET))
            return MachineCalls.Forbid(thread);
        if (target.State == RunState.Zombie) return -EPERM;
        if (request == PTRACE_ATTACH) return Attach(tracer, target);
        if (!tracer.Traced.ContainsKey(id)) return -ESRCH;
        if (request == PTRACE_GETREGSET) return ReadRegisters(thread, target, set, data);
        Detach(tracer, id);
        return 0;
    }

    /// <summary>Answers a <c>wait4</c> for a thread that the caller has just stopped.</summary>
    /// <returns>Whether it is one.</returns>
    public static bool TryReportStop(ProgramThread thread, int id, ulong status)
    {
        if (!thread.Process.Traced.TryGetValue(id, out var held) || held.IsReported) return false;
        thread.Process.Traced[id] = held with { IsReported = true };
        thread.Tracee.Write(status, Stopped);
        return true;
    }

    private static Answer Attach(ProgramProcess tracer, ProgramThread target)
    {
        var id = target.OwnId;
        if (tracer.Traced.ContainsKey(id)) return -EPERM;
        tracer.Traced[id] = (target.Pause(new FaultEffect()), IsReported: false);
        tracer.Ended += () => Detach(tracer, id);
        return 0;
    }

    private static void Detach(ProgramProcess tracer, int id)
    {
        if (tracer.Traced.Remove(id, out var held)) held.GoOn();
    }

    /// <summary>The other sets differ between processors, so they are missing.</summary>
    private static Answer ReadRegisters(ProgramThread thread, ProgramThread target, int set, ulong data)
    {
        if (set is not (NT_PRSTATUS or NT_PRFPREG)) return -EINVAL;
        if (!thread.Tracee.TryRead<Block>(data, out var room)) return -EFAULT;
        var registers = target.Tracee.ReadVectors(set, MaxRegisters);
        var length = Math.Min(room.Length, (ulong)registers.Length);
        return thread.Tracee.Write(room.Address, registers.AsSpan(0, (int)length))
            && thread.Tracee.TryWrite(data, room with { Length = length })
                ? 0
                : -EFAULT;
    }
}
