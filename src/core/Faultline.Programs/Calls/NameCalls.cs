using Faultline.Programs.Disks;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Simulation.Disks;

namespace Faultline.Programs.Calls;

/// <summary>
/// Calls that create, rename and remove files and folders. The <see cref="HostDisk"/> learns of those that succeed.
/// </summary>
internal static class NameCalls
{
    /// <summary>Lets the kernel run <c>open</c>, <c>openat</c> or <c>creat</c>.</summary>
    public static Answer Open(ProgramThread thread)
    {
        var flags = FileTimes.FlagsOfOpen(thread);
        var mayCreate = (flags & (O_CREAT | O_TRUNC)) != 0;
        if (!mayCreate && (flags & O_ACCMODE) != O_RDONLY) FileWriters.Observe(thread);
        if (!mayCreate || Begin(thread) is not { } disk) return DiskCalls.Pass(thread);
        var (files, path) = (thread.Sandbox.Files, FileTimes.PathsOf(thread)[0]);
        if (files.StateAt(path) is not { } state)
        {
            if (Run(thread) >= 0 && disk.Find(files.OpenOwn(path, follows: true)) is { Path: { } created } file
                && EntryOf(thread, created) is { } entry)
                disk.Named(new NameChange(file, null, entry));
            return Answer.Done;
        }

        if ((flags & O_TRUNC) == 0 || !state.IsFile) return DiskCalls.Pass(thread);

        // An overlay gives a file of the machine another number when it is changed for the first time.
        if (disk.Find(files.OpenOwn(path, follows: true)) is not { } former) return DiskCalls.Pass(thread);
        var before = disk.Before(former, 0, PageCache.MaxBytes);
        if (Run(thread) >= 0 && disk.Find(files.OpenOwn(path, follows: true)) is { Length: 0 } emptied)
            disk.Resized(emptied, before);
        return Answer.Done;
    }

    /// <summary>
    /// Answers <c>mkdir</c>, <c>mknod</c>, <c>link</c>, <c>symlink</c> and their forms with a folder.
    /// </summary>
    public static Answer Create(ProgramThread thread)
    {
        if (Begin(thread) is not { } disk) return DiskCalls.Pass(thread);
        var path = FileTimes.PathsOf(thread)[0];
        var isLink = thread.Call is SystemCall.link or SystemCall.linkat;
        if (Run(thread) == 0 && EntryOf(thread, path) is { } entry && FileAt(thread, path) is { } file)
            disk.Named(new NameChange(file, null, entry) { IsLink = isLink });
        return Answer.Done;
    }

    /// <summary>Answers <c>unlink</c>, <c>unlinkat</c> and <c>rmdir</c>.</summary>
    public static Answer Remove(ProgramThread thread)
    {
        if (Begin(thread) is not { } disk) return DiskCalls.Pass(thread);
        var path = FileTimes.PathsOf(thread)[0];
        if (FileAt(thread, path) is not { } file || EntryOf(thread, path) is not { } entry)
            return DiskCalls.Pass(thread);
        if (Run(thread) == 0) disk.Named(new NameChange(file, entry, null));
        return Answer.Done;
    }

    /// <summary>Answers <c>rename</c>, <c>renameat</c> and <c>renameat2</c>.</summary>
    public static Answer Rename(ProgramThread thread)
    {
        if (Begin(thread) is not { } disk) return DiskCalls.Pass(thread);
        var paths = FileTimes.PathsOf(thread);
        if (EntryOf(thread, paths[0]) is not { } from || EntryOf(thread, paths[1]) is not { } to)
            return DiskCalls.Pass(thread);
        var replaced = FileAt(thread, paths[1]);
        var exchanges = thread.Call == SystemCall.renameat2 && (thread.Int(4) & RENAME_EXCHANGE) != 0;

        // Between two names of one file, a rename does nothing.
        if (Run(thread) == 0 && disk.Find(((RealFile)to.Folder).OpenEntry(to.Name)) is { } file && file != replaced)
            disk.Named(new NameChange(file, from, to) { Replaced = replaced, Exchanges = exchanges });
        return Answer.Done;
    }

    private static HostDisk? Begin(ProgramThread thread)
    {
        FileWriters.Observe(thread);
        thread.Process.Host.Disk?.Sweep();
        return thread.Process.Host.Disk;
    }

    /// <summary>
    /// Lets the kernel run the call. Its files get their times at once, because a fault can strike next.
    /// </summary>
    private static long Run(ProgramThread thread)
    {
        FileTimes.Observe(thread, thread.Int(0));
        var result = thread.RunInKernel();
        FileTimes.SetChanged(thread);
        return result;
    }

    private static RealFile? FileAt(ProgramThread thread, string path) =>
        thread.Process.Host.Disk!.Find(thread.Sandbox.Files.OpenOwn(Path.TrimEndingDirectorySeparator(path)));

    private static FolderEntry? EntryOf(ProgramThread thread, string path)
    {
        path = path.TrimEnd('/');
        var place = thread.Sandbox.Files.Open(Path.GetDirectoryName(path) ?? "/", SandboxFiles.Folder);
        return thread.Process.Host.Disk!.Find(place) is { } folder
            ? new FolderEntry(folder, Path.GetFileName(path))
            : null;
    }
}
