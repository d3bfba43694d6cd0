using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Calls;

/// <summary>Signals are the kernel's own. The simulation only sees whom they interrupt.</summary>
internal static class SignalCalls
{
    /// <summary>Answers <c>kill</c> and <c>rt_sigqueueinfo</c>.</summary>
    /// <remarks>
    /// A number means a process, 0 the sender's group, -1 everybody, and less the group with that number.
    /// </remarks>
    public static Answer Kill(ProgramThread thread)
    {
        (int target, int signal) = thread.Arguments;
        if (target == 1 && thread.Sandbox.Container?.First is { } first)
        {
            if (first.Ignores(signal, isFromInside: true)) return 0;
            var arguments = thread.Arguments;
            arguments[0] = (ulong)(target = first.Process.OwnId);
            thread.Tracee.Registers.Arguments = arguments;
        }

        if (target > 0) return Send(thread, ProcessFamily.Find(thread, target)?.Process, signal);
        if (thread.Call != SystemCall.kill) return -ESRCH;
        var group = target == 0 ? GroupOf(thread.Process) : -target;
        var processes = ProcessFamily.Of(thread.Process.Host)
            .FindAll(process => target == -1 ? process != thread.Process : GroupOf(process) == group);
        if ((target == -1 || signal is SIGKILL or SIGSTOP) && processes.RemoveAll(IsPidOne) > 0)
        {
            // The kernel would not spare it.
            foreach (var process in processes) Send(process, signal);
            return thread.State == RunState.Ended ? Answer.Done : 0;
        }

        if (Run(thread, processes, signal)) processes.ForEach(static process => Arrive(process));
        return Answer.Done;
    }

    /// <summary>Answers <c>tkill</c>.</summary>
    public static Answer Tkill(ProgramThread thread)
    {
        (int id, int signal) = thread.Arguments;
        var receiver = id > 0 ? ProcessFamily.Find(thread, id) : null;
        return Send(thread, receiver?.Process, signal, receiver);
    }

    /// <summary>Answers <c>tgkill</c> and <c>rt_tgsigqueueinfo</c>.</summary>
    public static Answer Tgkill(ProgramThread thread)
    {
        (int process, int id, int signal) = thread.Arguments;
        var receiver = id > 0 ? ProcessFamily.Find(thread, id) : null;
        return Send(thread, receiver?.Process.OwnId == process ? receiver.Process : null, signal, receiver);
    }

    public static Answer PidfdSendSignal(ProgramThread thread)
    {
        (int fd, int signal, _, int flags) = thread.Arguments;
        if (flags != 0) return MachineCalls.Lack(thread, "pidfd_send_signal with flags");
        if (thread.Process.Files[fd] is ProcessFile file) return Send(thread, file.Process, signal);

        // The folder of a process in /proc will do as well.
        var isFolder = int.TryParse(Path.GetFileName(SandboxFiles.PathOf(thread.Tracee, fd)), out var number);
        var id = isFolder ? thread.Sandbox.NumberFor(number) : 0;
        return Send(thread, id > 0 ? ProcessFamily.Find(thread, id)?.Process : null, signal);
    }

    /// <summary>Answers <c>pause</c> and <c>rt_sigsuspend</c>.</summary>
    public static Answer Pause(ProgramThread thread) =>
        thread.Call == SystemCall.rt_sigsuspend && ErrorOfSet(thread, sizeArgument: 1) is var error and < 0
            ? error
            : thread.Wait(RunState.AwaitsSignal);

    public static Answer RtSigtimedwait(ProgramThread thread)
    {
        (_, _, ulong timeout) = thread.Arguments;
        var time = timeout == 0 ? TimeArguments.Never : thread.ReadValidTime(timeout);
        if (Math.Min(ErrorOfSet(thread, sizeArgument: 3), time) is var error and < 0) return error;
        if (TryTakeAwaited(thread, SignalMasks.Read(thread.Tracee)) != 0) return Answer.Done;
        if (time == 0 || thread.State == RunState.TimedOut) return -EAGAIN;
        return thread.Wait(RunState.AwaitsSignal, time < TimeArguments.Never ? thread.Clock.After(time) : 0);
    }

    /// <summary>Answers <c>signalfd</c> and <c>signalfd4</c>.</summary>
    public static Answer Signalfd(ProgramThread thread)
    {
        (_, ulong mask, _, ulong flags) = thread.Arguments;
        var isNonblocking = thread.Call == SystemCall.signalfd4 && FileCalls.IsNonblocking(flags);
        var (files, fd) = (thread.Process.Files, (int)thread.RunInKernel());
        if (fd < 0) return Answer.Done;
        if (files[fd] is not SignalFile file)
            files[fd] = file = new SignalFile(thread.Machine, thread.Process) { IsNonblocking = isNonblocking };
        file.Signals = Signals.Blockable & thread.Tracee.Read<ulong>(mask);
        file.Notify();
        return Answer.Done;
    }

    /// <summary>Sends a signal from outside.</summary>
    public static void Send(ProgramProcess process, int signal)
    {
        // Another process of this machine may have its number by now.
        if (process.HasEnded) return;
        if (process.BuiltIn is { } own)
        {
            own.Take(signal);
            return;
        }

        if (process.Host.Container?.First is { } first && first.Process == process
            && first.Ignores(signal, isFromInside: false))
            return;
        if (signal == SIGKILL) CpuTime.Count(process);
        _ = Libc.Kill(process.Id, signal);
        if (process.Machine.Live is null) Arrive(process);
    }

    /// <summary>
    /// A process may have got signals. As in Linux, each is for the first thread that does not block it.
    /// </summary>
    /// <param name="process">The process.</param>
    /// <param name="receiver">The thread to which they were sent; null for the process.</param>
    public static void Arrive(ProgramProcess process, ProgramThread? receiver = null)
    {
        if (process.HasEnded) return;
        var first = receiver ?? process.Threads[0];
        var masks = SignalMasks.Read(first.Tracee);
        if ((masks.Pending & Signals.Bit(SIGKILL)) != 0 || process.Threads.Exists(static one => one.EarlyEnd != null))
        {
            ThreadEnds.Reap([.. process.Threads]);
            return;
        }

        if (masks.Pending == 0) return;
        if ((masks.Pending & Signals.Bit(SIGCONT)) != 0) ProcessFamily.Continue(process);
        var left = masks.Shared & ~Offer(first, masks);
        foreach (var thread in process.Threads)
        {
            if (left == 0 || receiver is not null) break;
            if (thread == first) continue;
            left &= ~Offer(thread, masks with { Own = 0, Shared = left, Blocked = thread.Tracee.Blocked });
        }

        for (var i = 0; i < process.Files.Count; i++)
        {
            if (process.Files[i] is SignalFile file) file.Notify();
        }
    }

    /// <summary>Gets the number of a process's group, as programs see it.</summary>
    public static int GroupOf(ProgramProcess process) =>
        process.Host.Sandbox.NumberFor(process.Leader!.Tracee.ReadOwnNumber("NSpgid:"));

    private static bool IsPidOne(ProgramProcess? process) => process is { OwnId: 1, HasEnded: false };

    /// <returns>The signals that the thread takes.</returns>
    private static ulong Offer(ProgramThread thread, SignalMasks masks) =>
        thread is { IsWaiting: true, Call: SystemCall.rt_sigtimedwait }
            && TryTakeAwaited(thread, masks) is var taken and > 0
            ? taken
            : Interruptions.Offer(thread, masks);

    /// <summary>Lets the kernel answer <c>rt_sigtimedwait</c>, if it need not wait.</summary>
    /// <returns>The signals for which the thread waits and that are pending.</returns>
    private static ulong TryTakeAwaited(ProgramThread thread, SignalMasks masks)
    {
        (ulong set, ulong address) = thread.Arguments;
        var awaited = masks.Pending & Signals.Blockable & thread.Tracee.Read<ulong>(set);
        if (awaited == 0 || thread.RunInKernel() < 0) return awaited;
        if (thread.Tracee.TryRead(address, out SignalInformation signal) && signal.HasSender)
            thread.Tracee.Write(address, signal with { Sender = thread.Sandbox.NumberFor(signal.Sender) });
        return awaited;
    }

    /// <summary>Gets what is wrong with the set of signals in the first argument; 0 for nothing.</summary>
    private static long ErrorOfSet(ProgramThread thread, int sizeArgument) =>
        thread.Arguments[sizeArgument] != sizeof(ulong) ? -EINVAL
        : thread.Tracee.TryRead(thread.Arguments[0], out ulong _) ? 0
        : -EFAULT;

    /// <param name="sender">The thread whose present call sends it.</param>
    /// <param name="process">The process; null if it has ended or never existed, which the kernel tells apart.</param>
    /// <param name="signal">The signal.</param>
    /// <param name="receiver">The thread that is meant; null for any.</param>
    private static Answer Send(
        ProgramThread sender, ProgramProcess? process, int signal, ProgramThread? receiver = null)
    {
        if (signal is SIGKILL or SIGSTOP && IsPidOne(process)) return 0;
        if (!Run(sender, process is null ? [] : [process], signal) || process is null) return Answer.Done;
        if (signal == SIGKILL) ThreadEnds.Reap([.. process.Threads]);
        else Arrive(process, receiver);
        return Answer.Done;
    }

    /// <summary>Lets the kernel send a signal.</summary>
    /// <returns>Whether it has sent one.</returns>
    private static bool Run(ProgramThread sender, List<ProgramProcess> processes, int signal)
    {
        foreach (var process in signal == SIGKILL ? processes : [])
        {
            CpuTime.Count(process);
            FutexOwners.BeforeEnd(process.Threads);
        }

        if (signal != SIGKILL || !processes.Contains(sender.Process)) return sender.RunInKernel() == 0 && signal != 0;

        // The call would never return, so the tracer sends the signal.
        foreach (var process in processes) _ = Libc.Kill(process.Id, signal);
        return true;
    }
}
