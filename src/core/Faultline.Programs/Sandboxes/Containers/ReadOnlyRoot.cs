using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes.Emulation;
using Faultline.Programs.Sandboxes.Tables;

namespace Faultline.Programs.Sandboxes.Containers;

/// <summary>Refuses changes to the files of a read-only container outside its mounts.</summary>
/// <remarks>The tracer does so and not the kernel, because the simulator still has to write there.</remarks>
internal static class ReadOnlyRoot
{
    /// <summary>Gets whether the call at which a thread stands fails with <c>EROFS</c>.</summary>
    /// <remarks>An error that Linux finds sooner, such as a missing folder, is left to the kernel.</remarks>
    public static bool Refuses(ProgramThread thread)
    {
        if (thread.Sandbox.Container is not { IsReadOnly: true } container || !FileTimes.HasPaths(thread.Call))
            return false;
        var files = thread.Sandbox.Files;
        bool IsProtected(string? path) => path is not null && container.Protects(path);
        bool InProtected(string path) =>
            IsProtected(files.Resolve(thread, Path.GetDirectoryName(path.TrimEnd('/')) ?? "/", followsLink: true));
        bool Creates(string path) => files.Resolve(thread, path, followsLink: false) is null && InProtected(path);
        return Array.Exists(FileTimes.PathsOf(thread), path => thread.Call switch
        {
            SystemCall.open or SystemCall.openat or SystemCall.creat when FileTimes.FlagsOfOpen(thread) is var flags =>
                files.StateAt(path) is { } state
                    ? (flags & (O_ACCMODE | O_TRUNC)) != 0 && (~flags & (O_CREAT | O_EXCL)) != 0
                        && (state.IsFile || (~flags & O_TMPFILE) == 0) && IsProtected(files.Resolve(thread, path, true))
                    : (flags & O_CREAT) != 0 && Creates(path),
            SystemCall.truncate or SystemCall.utime or SystemCall.utimes or SystemCall.futimesat
                or SystemCall.utimensat => IsProtected(files.Resolve(thread, path, followsLink: true)),
            SystemCall.unlink or SystemCall.unlinkat or SystemCall.rmdir or SystemCall.rename or SystemCall.renameat
                or SystemCall.renameat2 => InProtected(path),
            _ => Creates(path),
        });
    }

    /// <summary>Answers the calls for modes and attributes, which the simulator otherwise leaves alone.</summary>
    /// <returns><c>EROFS</c>; null if the call may run.</returns>
    public static long? Answer(KernelCall call)
    {
        if (call.Thread.Sandbox.Container is not { IsReadOnly: true } container) return null;
        if (!AttributeCalls.SetsAttribute(call.Name) && !call.AsksToWrite) return null;
        var found = AttributeCalls.FileOf(call.Thread);
        return found is not null && container.Protects(found) ? -EROFS : null;
    }
}
