using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;

namespace Faultline.Programs.Calls;

/// <summary>Locks of files are the kernel's own. It tries to take one, and the simulation does the waiting.</summary>
internal static class LockCalls
{
    /// <summary>Linux follows a chain of waiting processes only so far.</summary>
    private const int LongestChain = 10;

    public static Answer Flock(ProgramThread thread)
    {
        (int fd, int operation) = thread.Arguments;
        if ((operation & LOCK_NB) != 0) return Answer.Kernel;
        var result = thread.Ask(SystemCall.flock, fd, operation | LOCK_NB);
        return result == -EAGAIN ? thread.Process.Host.RealFiles.AwaitLock(thread) : result;
    }

    /// <summary>Answers <c>F_SETLKW</c> and <c>F_OFD_SETLKW</c>.</summary>
    public static Answer SetLock(ProgramThread thread)
    {
        (int fd, int command, ulong wanted) = thread.Arguments;
        var result = thread.Ask(SystemCall.fcntl, fd, command == F_SETLKW ? F_SETLK : F_OFD_SETLK, (long)wanted);
        if (result != -EAGAIN) return result;
        return command == F_SETLKW && IsDeadlock(thread) ? -EDEADLK : thread.Process.Host.RealFiles.AwaitLock(thread);
    }

    /// <summary>
    /// Answers <c>F_GETLK</c> and <c>F_OFD_GETLK</c>, with the number by which programs know the owner.
    /// </summary>
    public static Answer GetLock(ProgramThread thread)
    {
        var address = thread.Arguments[2];
        if (thread.RunInKernel() == 0 && thread.Tracee.Read<FileLock>(address) is { IsOfProcess: true } found)
            thread.Tracee.Write(address, found with { Owner = thread.Sandbox.NumberFor(found.Owner) });
        return Answer.Done;
    }

    /// <summary>Answers <c>F_SETLEASE</c>. The disk's model keeps files open, which a lease would not allow.</summary>
    public static Answer SetLease(ProgramThread thread)
    {
        var (host, path) = (thread.Process.Host, SandboxFiles.PathOf(thread.Tracee, thread.Int(0)));
        if (path is not null && (host.Disk is not null || !thread.Sandbox.Files.IsOnDisk(path)))
        {
            thread.Differs(nameof(F_SETLEASE), "fails with EINVAL");
            return -EINVAL;
        }

        host.RealFiles.ExpectSignals(thread.Process);
        return Answer.Kernel;
    }

    /// <summary>Asks the holder of a lease to give it up, and lets a thread wait for that.</summary>
    /// <param name="thread">A thread that is about to open or cut a file.</param>
    /// <param name="path">The file, from the root of the sandbox.</param>
    /// <param name="flags">How it is opened.</param>
    /// <returns>The wait; null if the call can go on.</returns>
    public static Answer? AwaitLease(ProgramThread thread, string path, int flags)
    {
        var real = thread.Process.Host.RealFiles;
        if (!real.MayHaveLeases || (flags & O_NONBLOCK) != 0) return null;
        using var file = thread.Sandbox.Files.Open(path, O_PATH);
        if (file is null || !SandboxFiles.WouldWait(file, flags & O_ACCMODE)) return null;
        thread.Differs("a lease", "lasts until its holder gives it up");
        thread.Machine.After(0, real.NoticeSignals);
        return real.AwaitLock(thread);
    }

    private static bool IsDeadlock(ProgramThread thread)
    {
        var waiter = thread;
        for (var step = 0; step <= LongestChain && waiter is not null; step++)
        {
            var owner = OwnerOfWanted(waiter);
            if (owner == thread.Process.OwnId) return true;
            waiter = thread.Machine.Threads.Find(other =>
                other.Process.Host == thread.Process.Host && other.Process.OwnId == owner
                && other is { IsWaiting: true, Call: SystemCall.fcntl } && other.Int(1) == F_SETLKW);
        }

        return false;
    }

    /// <summary>Gets the process that has the lock for which a thread waits; 0 for none.</summary>
    private static int OwnerOfWanted(ProgramThread thread)
    {
        var address = thread.Put(thread.Tracee.Read<FileLock>(thread.Arguments[2]));
        return thread.Ask(SystemCall.fcntl, thread.Int(0), F_GETLK, address) == 0
            && thread.Tracee.Read<FileLock>((ulong)address) is { IsOfProcess: true } found
                ? thread.Sandbox.NumberFor(found.Owner)
                : 0;
    }

    /// <summary>The kernel's <c>flock</c>.</summary>
    private readonly record struct FileLock(short Kind, short Origin, long Start, long Length, int Owner)
    {
        public bool IsOfProcess => Kind != F_UNLCK && Owner > 0;
    }
}
