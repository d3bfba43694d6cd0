using Faultline.Programs.Machines;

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
