using System.Runtime.InteropServices;
using Faultline.Programs.Calls;
using Faultline.Programs.Machines;
using Faultline.Programs.Processors;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sandboxes.Emulation;

/// <summary>Numbers the processes and threads of a sandbox from 1. No number leads to another process of this machine.</summary>
internal sealed class ProcessNumbers
{
    /// <summary>The kernel gives no process this number.</summary>
    private const int Nobody = int.MaxValue;

    /// <summary>Which arguments of a call are numbers of processes, threads or groups, and whether its result is one.</summary>
    private static readonly Dictionary<SystemCall, (int[] Arguments, bool Returns)> Uses = new()
    {
        [SystemCall.getpid] = ([], true),
        [SystemCall.gettid] = ([], true),
        [SystemCall.getppid] = ([], true),
        [SystemCall.getpgrp] = ([], true),
        [SystemCall.setsid] = ([], true),
        [SystemCall.set_tid_address] = ([], true),
        [SystemCall.getpgid] = ([0], true),
        [SystemCall.getsid] = ([0], true),
        [SystemCall.wait4] = ([0], true),
        [SystemCall.waitid] = ([1], false),
        [SystemCall.setpgid] = ([0, 1], false),
        [SystemCall.kill] = ([0], false),
        [SystemCall.tkill] = ([0], false),
        [SystemCall.tgkill] = ([0, 1], false),
        [SystemCall.rt_sigqueueinfo] = ([0], false),
        [SystemCall.rt_tgsigqueueinfo] = ([0, 1], false),
        [SystemCall.pidfd_open] = ([0], false),
        [SystemCall.get_robust_list] = ([0], false),
        [SystemCall.prlimit64] = ([0], false),
        [SystemCall.sched_getscheduler] = ([0], false),
        [SystemCall.sched_setscheduler] = ([0], false),
        [SystemCall.sched_getattr] = ([0], false),
        [SystemCall.sched_setattr] = ([0], false),
        [SystemCall.sched_getparam] = ([0], false),
        [SystemCall.sched_setparam] = ([0], false),
        [SystemCall.getpriority] = ([1], false),
        [SystemCall.setpriority] = ([1], false),
        [SystemCall.ioprio_get] = ([1], false),
        [SystemCall.ioprio_set] = ([1], false),
    };

    private readonly List<int> _real = [];
    private readonly Dictionary<int, int> _own = [];

    /// <summary>The threads whose call has created another one and not returned yet, with its number.</summary>
    private readonly Dictionary<ProgramThread, int> _creators = [];

    /// <summary>Gives a new thread the next number.</summary>
    public int Add(Tracee thread)
    {
        _real.Add(thread.Id);
        return _own[thread.Id] = _real.Count;
    }

    /// <summary>Gives a thread that another one has created the next number, also where the kernel has written the real one.</summary>
    public void Add(ProgramThread creator, Tracee created, int flags)
    {
        var number = _creators[creator] = Add(created);
        if ((flags & CLONE_PARENT_SETTID) != 0) creator.Tracee.Write(creator.Arguments[2], number);
        if ((flags & CLONE_CHILD_SETTID) != 0)
            created.Write(creator.Arguments[Processor.Own.Layout.ThreadAddress], number);
    }

    /// <summary>Lets no number lead to a thread, because these belong to the run of which this is a copy.</summary>
    /// <remarks>Their own numbers stay known: a signal that is still pending names its sender.</remarks>
    public void Forget() => CollectionsMarshal.AsSpan(_real).Fill(Nobody);

    /// <summary>Gives a number that has been forgotten to the copy of its thread.</summary>
    public void Replace(int own, Tracee copy) => (_real[own - 1], _own[copy.Id]) = (copy.Id, own);

    /// <summary>Lets a thread that has created another one learn its number.</summary>
    public void FinishCreation(ProgramThread thread)
    {
        if (!_creators.Remove(thread, out var number) || !thread.Tracee.FinishCall()) return;
        thread.Tracee.Registers.Result = number;
        thread.Tracee.WriteRegisters();
    }

    /// <summary>Gets the number that programs see; 0 for a process outside.</summary>
    public int Own(int real) => _own.GetValueOrDefault(real);

    /// <summary>Gets the kernel's number of a thread that still exists; null for none.</summary>
    public int? Find(int own) => Real(own) is var real and not Nobody && IsOurs(real) ? real : null;

    public long? Answer(KernelCall call)
    {
        switch (call.Name)
        {
            case SystemCall.kill when call.Int(0) == -1:
                foreach (var other in Others(call.Thread.Process)) _ = Libc.Kill(other.Id, call.Int(1));
                return 0;
            case SystemCall.fcntl when call.Int(1) == F_SETOWN:
                return Run(call, [2]);
            case SystemCall.fcntl when call.Int(1) == F_SETOWN_EX:
                return RunWithNumberAt(call, call.Arguments[2] + sizeof(int));
            case SystemCall.fcntl when call.Int(1) == F_GETOWN_EX:
                var (result, owner) = (call.Run(), call.Arguments[2] + sizeof(int));
                if (result == 0) call.Tracee.Write(owner, Own(call.Tracee.Read<int>(owner)));
                return result;
            case SystemCall.clock_getres when call.Int(0) < 0:
                // The clock of a thread has the thread's number in its own.
                call.Arguments[0] = CLOCK_THREAD_CPUTIME_ID;
                return call.Run();
            case SystemCall.capget or SystemCall.capset:
                return RunWithNumberAt(call, call.Arguments[0] + sizeof(int));
            case var name when Uses.TryGetValue(name, out var use):
                result = Run(call, name == SystemCall.waitid && call.Int(0) == P_PIDFD ? [] : use.Arguments);
                if (name == SystemCall.waitid && result == 0) TranslateChild(call.Tracee, call.Arguments[2]);
                return use.Returns && result > 0 ? Own((int)result) : result;
            default:
                return null;
        }
    }

    /// <summary>Lets the kernel run a read of a <c>signalfd</c>, and translates the sender of each signal.</summary>
    public long ReadSignals(KernelCall call)
    {
        var buffers = FileCalls.Buffers(call.Thread);
        var length = call.Run();
        if (length <= 0) return length;
        var content = new byte[length];
        call.Tracee.Gather(buffers, content);
        foreach (ref var signal in MemoryMarshal.Cast<byte, SignalRecord>(content.AsSpan()))
        {
            if (SignalInformation.IsSent(signal.Signal, signal.Origin)) signal.Sender = Own(signal.Sender);
        }

        call.Tracee.Scatter(buffers, content);
        return length;
    }

    /// <summary>Ends all processes.</summary>
    public void KillAll()
    {
        // The first thread of a process ends only when the later ones have been waited for.
        var dying = _real.Where(static id => id != Nobody).Select(static id => new Tracee(id)).Reverse()
            .Where(static thread => thread.Kill()).ToList();
        foreach (var thread in dying)
        {
            while (thread.Wait(out var status) is var found && (found == 0 || (found > 0 && !status.HasEnded))) continue;
        }
    }

    private static IEnumerable<ProgramProcess> Others(ProgramProcess process) => process.Machine.Threads
        .Select(static thread => thread.Process).Distinct().Where(other => other != process && other.Host == process.Host);

    /// <summary>Once a thread has ended and been waited for, any process of this machine can get its number.</summary>
    private bool IsOurs(int real)
    {
        try
        {
            var thread = new Tracee(real);
            return thread.ReadOwnNumber("TracerPid:") == Libc.Call(SystemCall.gettid)
                || _own.ContainsKey(thread.ReadOwnNumber("PPid:"));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    private int Real(int own) => own > 0 && own <= _real.Count && Own(_real[own - 1]) == own ? _real[own - 1] : Nobody;

    private long Run(KernelCall call, int[] arguments)
    {
        foreach (var argument in arguments) call.Arguments[argument] = (ulong)Translate(call, call.Int(argument));
        return call.Run();
    }

    private long RunWithNumberAt(KernelCall call, ulong place)
    {
        // The kernel must never get a number that was not translated.
        var asked = call.Tracee.Read<int>(place);
        if (asked != 0 && !call.Tracee.TryWrite(place, Translate(call, asked))) return -EFAULT;
        var result = call.Run();
        call.Tracee.Write(place, asked);
        return result;
    }

    /// <summary>0 means the caller, -1 everybody, and less a group. A group outlives the process whose number it has.</summary>
    private int Translate(KernelCall call, int own)
    {
        if (own is 0 or -1) return own;
        var (real, process) = (Real(own < 0 ? -own : own), call.Thread.Process);
        var exists = real == process.Id || real == call.Tracee.Id
            || call.Name is SystemCall.wait4 or SystemCall.waitid
            || (real != Nobody && IsOurs(real))
            || (own < 0 && Others(process).Append(process).Any(other => other.Leader!.Tracee.ReadOwnNumber("NSpgid:") == real));
        return Math.Sign(own) * (exists ? real : Nobody);
    }

    private void TranslateChild(Tracee thread, ulong address)
    {
        var child = thread.Read<SignalInformation>(address);
        thread.Write(address, child with { Sender = Own(child.Sender) });
    }
}
