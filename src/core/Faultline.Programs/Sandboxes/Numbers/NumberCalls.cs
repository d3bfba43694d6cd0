using System.Runtime.InteropServices;
using Faultline.Programs.Calls;
using Faultline.Programs.Files;
using Faultline.Programs.Sandboxes.Emulation;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sandboxes.Numbers;

/// <summary>Translates the numbers of processes, threads and groups that system calls take and return.</summary>
internal static class NumberCalls
{
    /// <summary>Which arguments of a call are PIDs, and whether its result is one.</summary>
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
    };

    /// <returns>The result; null if the call has no such number.</returns>
    public static long? Answer(KernelCall call, NumberTable numbers)
    {
        switch (call.Name)
        {
            case SystemCall.fcntl when call.Int(1) == F_SETOWN:
                return Run(call, numbers, [2]);
            case SystemCall.fcntl when call.Int(1) == F_SETOWN_EX:
                return RunWithNumberAt(call, numbers, call.Arguments[2] + sizeof(int));
            case SystemCall.fcntl when call.Int(1) == F_GETOWN_EX:
                var (result, owner) = (call.Run(), call.Arguments[2] + sizeof(int));
                if (result == 0) call.Tracee.Write(owner, numbers.Own(call.Tracee.Read<int>(owner)));
                return result;
            case SystemCall.clock_getres when call.Int(0) < 0:
                // The clock of a thread has the thread's number in its own.
                call.Arguments[0] = CLOCK_THREAD_CPUTIME_ID;
                return call.Run();
            case SystemCall.read or SystemCall.readv
                when call.Thread.Process.Files[call.Int(0)] is SignalFile { Readiness: not Readiness.Nothing }:
                return ReadSignals(call, numbers);
            case var name when Uses.TryGetValue(name, out var use):
                result = Run(call, numbers, name == SystemCall.waitid && call.Int(0) == P_PIDFD ? [] : use.Arguments);
                if (name == SystemCall.waitid && result == 0) TranslateChild(call.Tracee, numbers, call.Arguments[2]);
                return use.Returns && result > 0 ? numbers.Own((int)result) : result;
            default:
                return null;
        }
    }

    /// <summary>Lets the kernel run a read of a <c>signalfd</c>, and translates the sender of each signal.</summary>
    private static long ReadSignals(KernelCall call, NumberTable numbers)
    {
        var buffers = FileCalls.Buffers(call.Thread);
        var length = call.Run();
        if (length <= 0) return length;
        var content = new byte[length];
        call.Tracee.Gather(buffers, content);
        foreach (ref var signal in MemoryMarshal.Cast<byte, SignalRecord>(content.AsSpan()))
        {
            if (SignalInformation.IsSent(signal.Signal, signal.Origin)) signal.Sender = numbers.Own(signal.Sender);
        }

        call.Tracee.Scatter(buffers, content);
        return length;
    }

    private static long Run(KernelCall call, NumberTable numbers, int[] arguments)
    {
        foreach (var argument in arguments)
            call.Arguments[argument] = (ulong)numbers.Translate(call, call.Int(argument));
        return call.Run();
    }

    private static long RunWithNumberAt(KernelCall call, NumberTable numbers, ulong place)
    {
        // The kernel must never get a number that was not translated.
        var asked = call.Tracee.Read<int>(place);
        if (asked != 0 && !call.Tracee.TryWrite(place, numbers.Translate(call, asked))) return -EFAULT;
        var result = call.Run();
        call.Tracee.Write(place, asked);
        return result;
    }

    private static void TranslateChild(Tracee thread, NumberTable numbers, ulong address)
    {
        var child = thread.Read<SignalInformation>(address);
        thread.Write(address, child with { Sender = numbers.Own(child.Sender) });
    }
}
