using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Calls;

/// <summary>Calls that create, end and await processes and threads. The kernel runs them, one after another.</summary>
internal static class ProcessCalls
{
    private const int Namespaces = CLONE_NEWNS | CLONE_NEWUTS | CLONE_NEWIPC | CLONE_NEWUSER | CLONE_NEWPID
        | CLONE_NEWNET | CLONE_NEWCGROUP;

    /// <summary>So far below the top of its stack a thread keeps nothing.</summary>
    private const ulong FreeStack = 256;

    public static Answer SetTidAddress(ProgramThread thread)
    {
        thread.ClearedAddress = thread.Arguments[0];
        return Answer.Kernel;
    }

    /// <summary>Answers <c>clone</c>, <c>fork</c> and <c>vfork</c>.</summary>
    public static Answer Clone(ProgramThread thread)
    {
        var flags = thread.Call == SystemCall.clone ? thread.Int(0) : 0;
        if ((flags & Namespaces) != 0) return MachineCalls.Forbid(thread, "clone with namespaces");
        if ((flags & (CLONE_THREAD | CLONE_FILES)) == CLONE_THREAD)
            return MachineCalls.Lack(thread, "CLONE_THREAD without CLONE_FILES");
        if (thread.Process.Host.ProcessLimit.Refuses(thread.Process)) return -EAGAIN;
        if ((flags & CLONE_UNTRACED) == 0) return Answer.Kernel;

        // The flag means nothing to a program without a debugger, and its child must not leave the simulation.
        var arguments = thread.Arguments;
        arguments[0] &= ~(ulong)CLONE_UNTRACED;
        thread.Tracee.Registers.Arguments = arguments;
        thread.Tracee.WriteChangedRegisters();
        return Answer.Kernel;
    }

    public static Answer Unshare(ProgramThread thread)
    {
        var (flags, process) = (thread.Int(0), thread.Process);
        if ((flags & (Namespaces | CLONE_NEWTIME)) != 0) return MachineCalls.Forbid(thread, "unshare with namespaces");
        if ((flags & CLONE_FILES) == 0) return Answer.Kernel;
        if (process.Threads.Count > 1) return MachineCalls.Lack(thread, "unshare of one thread's descriptors");
        if (thread.RunInKernel() == 0) process.Files = process.Files.Own();
        return Answer.Done;
    }

    /// <summary>Answers <c>execve</c> and <c>execveat</c>.</summary>
    public static Answer Execve(ProgramThread thread)
    {
        var path = thread.Tracee.ReadText(thread.Arguments[thread.Call == SystemCall.execve ? 0 : 1]);
        thread.Process.NextName =
            Path.GetFileName(path != "" ? path : SandboxFiles.PathOf(thread.Tracee, thread.Int(0)));
        return thread.Process.Threads.Count > 1 ? Answer.MayEndOthers : Answer.Kernel;
    }

    /// <summary>The stop tells the tracer that the thread will end.</summary>
    public static Answer Exit(ProgramThread _) => Answer.Kernel;

    public static Answer ExitGroup(ProgramThread _) => Answer.MayEndOthers;

    public static Answer Wait4(ProgramThread thread)
    {
        (int id, ulong status, int options, ulong usage) = thread.Arguments;
        if (TraceCalls.TryReportStop(thread, id, status)) return id;
        var child = Look(thread, thread.Arguments, optionsArgument: 2);
        if (child > 0 && id > 0) thread.Process.ActedAt = thread.Machine.Now;
        return child == 0 ? AwaitChild(thread, options) : Found(thread, child, options, usage);
    }

    public static Answer Waitid(ProgramThread thread)
    {
        (int kind, int id, ulong information, int options, ulong usage) = thread.Arguments;
        var arguments = thread.Arguments;

        // Only this structure says whether there was a child.
        if (information == 0) arguments[2] = thread.Tracee.Registers.Stack - FreeStack;
        if (Look(thread, arguments, optionsArgument: 3) < 0) return Answer.Done;
        var child = thread.Tracee.Read<SignalInformation>(arguments[2]).Sender;
        if (child != 0 && kind is P_PID or P_PIDFD) thread.Process.ActedAt = thread.Machine.Now;
        if (child != 0) return Found(thread, child, options, usage);
        var refusesToWait = kind == P_PIDFD && thread.Process.Files[id] is { IsNonblocking: true };
        return refusesToWait && (options & WNOHANG) == 0 ? -EAGAIN : AwaitChild(thread, options);
    }

    public static Answer PidfdOpen(ProgramThread thread)
    {
        (int id, ulong flags) = thread.Arguments;
        if ((flags & O_EXCL) != 0) return MachineCalls.Lack(thread, "PIDFD_THREAD");
        return thread.Open(() => new ProcessFile(thread.Machine, ProcessFamily.Find(thread, id)?.Process)
        {
            IsNonblocking = FileCalls.IsNonblocking(flags),
        });
    }

    public static Answer PidfdGetfd(ProgramThread thread)
    {
        (int handle, int fd) = thread.Arguments;
        var file = (thread.Process.Files[handle] as ProcessFile)?.Process?.Files[fd];
        if (thread.RunInKernel() is var copy and >= 0) thread.Process.Files[(int)copy] = file;
        return Answer.Done;
    }

    public static Answer Prctl(ProgramThread thread)
    {
        (int option, ulong value) = thread.Arguments;
        if (option is PR_SET_TSC or PR_SET_SYSCALL_USER_DISPATCH)
            return MachineCalls.Lack(
                thread, option == PR_SET_TSC ? nameof(PR_SET_TSC) : nameof(PR_SET_SYSCALL_USER_DISPATCH));
        if (option == PR_SET_SECCOMP && value == SECCOMP_MODE_FILTER) return FilterCalls.Add(thread, flags: 0);
        if (CapabilityCalls.Prctl(thread) is { } result) return result;
        if (option == PR_SET_CHILD_SUBREAPER) thread.Process.AdoptsOrphans = value != 0;

        // Huge pages would make the charged memory depend on the machine.
        return option == PR_SET_THP_DISABLE && thread.Process.Host.OomKiller is not null ? 0 : Answer.Kernel;
    }

    /// <summary>Lets the kernel look for a child, but not wait.</summary>
    private static long Look(ProgramThread thread, CallArguments arguments, int optionsArgument)
    {
        arguments[optionsArgument] |= WNOHANG;
        thread.Tracee.Registers.Arguments = arguments;
        return thread.RunInKernel();
    }

    private static Answer AwaitChild(ProgramThread thread, int options)
    {
        if ((options & WNOHANG) != 0) return Answer.Done;
        thread.Tracee.ReturnToCall(thread.Call, thread.Arguments);
        return thread.Wait(RunState.AwaitsChild);
    }

    /// <summary>Replaces the real usage of a child by its virtual one.</summary>
    private static Answer Found(ProgramThread thread, long child, int options, ulong usage)
    {
        if (child < 0) return Answer.Done;
        var (parent, id) = (thread.Process, (int)child);
        var time = ProcessFamily.Find(thread, id)?.Process.ProcessorTime.Time
            ?? parent.EndedChildren.GetValueOrDefault(id);
        if ((options & WNOWAIT) == 0 && parent.EndedChildren.Remove(id)) parent.ChildrenTime += time;
        thread.Tracee.Write(usage, new ClockCalls.Usage(TimeValue.Microseconds(time)));
        return Answer.Done;
    }
}
