using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Sandboxes.Emulation;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Calls;

/// <summary>Calls that watch files for changes (<c>inotify(7)</c>).</summary>
internal static class WatchCalls
{
    /// <summary>Answers <c>inotify_init</c> and <c>inotify_init1</c>.</summary>
    public static Answer Init(ProgramThread thread)
    {
        var flags = thread.Call == SystemCall.inotify_init ? 0 : thread.Int(0);
        if ((flags & ~(O_NONBLOCK | O_CLOEXEC)) != 0) return -EINVAL;
        return thread.OpenStandIn(flags, new WatchList(thread.Machine, thread.Process.Host.RealFiles.Watcher));
    }

    public static Answer AddWatch(ProgramThread thread)
    {
        (int fd, ulong name, uint mask) = thread.Arguments;
        if (thread.Process.Files[fd] is not WatchList list) return thread.WrongKind(fd, EINVAL);
        if (mask == 0 || (~mask & (IN_MASK_ADD | IN_MASK_CREATE)) == 0) return -EINVAL;

        // The program itself finds out whether it may read the file.
        var follows = (mask & IN_DONT_FOLLOW) == 0;
        thread.Tracee.Registers.Call = SystemCall.faccessat2;
        thread.Tracee.Registers.Arguments =
            CallArguments.Of([AT_FDCWD, (long)name, R_OK, follows ? 0 : AT_SYMLINK_NOFOLLOW]);
        if (thread.RunInKernel() < 0) return Answer.Done;
        var path = thread.ReadPath(1, folder: null);
        using var file = thread.Sandbox.Files.OpenOwn(path, follows);
        if (file is null || (SandboxFiles.IsKernels(path) && !SandboxFiles.IsIn(path, "/dev/shm")))
        {
            // Other programs of this machine use these files too.
            thread.Differs("inotify_add_watch", "fails with EACCES in /dev, /proc and /sys");
            return -EACCES;
        }

        if (thread.Process.Host.Disk is not null || thread.Sandbox is EmulatedSandbox)
            thread.Differs("inotify", "also reports the simulator's own use of files");
        var found = thread.Sandbox.Files.PathOf(SandboxFiles.PathOf(file));
        var known = new WatchedFile(found, thread.Sandbox.Table.InodeAt(found));
        return thread.Process.Host.RealFiles.Watcher.Add(list, file, known, mask);
    }

    public static Answer RemoveWatch(ProgramThread thread)
    {
        (int fd, int watch) = thread.Arguments;
        if (thread.Process.Files[fd] is not WatchList list) return thread.WrongKind(fd, EINVAL);
        return thread.Process.Host.RealFiles.Watcher.Remove(list, watch) ? 0 : -EINVAL;
    }
}
