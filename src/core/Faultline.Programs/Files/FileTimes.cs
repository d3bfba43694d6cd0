using Faultline.Programs.Calls;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Sandboxes.Tables;
using Faultline.Programs.Tracing;
using Microsoft.Win32.SafeHandles;

namespace Faultline.Programs.Files;

/// <summary>Gives changed files and folders the virtual time of their last change, where the kernel has written the real one.</summary>
/// <remarks>
/// Calls with a path are followed to their end. What is written to an open file gets its time before the thread's next
/// call or another thread's turn, and of many writes in a row only the last one counts. Memory maps are not followed.
/// <see cref="AttributeCalls"/> keeps <c>ctime</c>.
/// </remarks>
internal sealed class FileTimes
{
    private static readonly TimeValue Kept = new(0, UTIME_OMIT);

    /// <summary>Which arguments of a call are paths, and which the folders where these begin; null for the working folder.</summary>
    private static readonly Dictionary<SystemCall, (int? Folder, int Path)[]> Paths = new()
    {
        [SystemCall.open] = [(null, 0)],
        [SystemCall.openat] = [(0, 1)],
        [SystemCall.creat] = [(null, 0)],
        [SystemCall.truncate] = [(null, 0)],
        [SystemCall.rename] = [(null, 0), (null, 1)],
        [SystemCall.renameat] = [(0, 1), (2, 3)],
        [SystemCall.renameat2] = [(0, 1), (2, 3)],
        [SystemCall.mkdir] = [(null, 0)],
        [SystemCall.mkdirat] = [(0, 1)],
        [SystemCall.rmdir] = [(null, 0)],
        [SystemCall.unlink] = [(null, 0)],
        [SystemCall.unlinkat] = [(0, 1)],
        [SystemCall.mknod] = [(null, 0)],
        [SystemCall.mknodat] = [(0, 1)],
        [SystemCall.link] = [(null, 1)],
        [SystemCall.linkat] = [(2, 3)],
        [SystemCall.symlink] = [(null, 1)],
        [SystemCall.symlinkat] = [(1, 2)],
        [SystemCall.utime] = [(null, 0)],
        [SystemCall.utimes] = [(null, 0)],
        [SystemCall.futimesat] = [(0, 1)],
        [SystemCall.utimensat] = [(0, 1)],
    };

    /// <summary>What the thread that runs, or ran last, has written.</summary>
    private FileChange? _written;
    private ProgramThread? _thread;

    /// <summary>A program is about to make a call that may change files.</summary>
    /// <param name="thread">Its thread.</param>
    /// <param name="descriptor">The file, if the call names no path.</param>
    public static void Observe(ProgramThread thread, int descriptor)
    {
        if (thread.Call is SystemCall.open or SystemCall.openat
            && (FlagsOfOpen(thread) & (O_CREAT | O_TRUNC | (O_TMPFILE & ~O_DIRECTORY))) == 0)
            return;
        var date = thread.Clock.Date;
        var hasNoPath = thread.Call is SystemCall.utimensat or SystemCall.futimesat
            && thread.Tracee.Read<byte>(thread.Arguments[1]) == 0;
        if (hasNoPath || !Paths.ContainsKey(thread.Call))
        {
            if (thread.Process.Files[descriptor] is null) thread.Changes = [new FileChange(null, descriptor, date)];
            return;
        }

        var named = PathsOf(thread);
        var folders = named.Select(static path => Path.GetDirectoryName(path) ?? "/");
        thread.Changes = [.. named.Concat(folders).Select(path => new FileChange(path, -1, date))];
    }

    /// <summary>Gets whether a call can change files by their paths.</summary>
    public static bool HasPaths(SystemCall call) => Paths.ContainsKey(call);

    /// <summary>Gets the paths that a call changes, from the root of the sandbox.</summary>
    public static string[] PathsOf(ProgramThread thread) =>
        Array.ConvertAll(Paths[thread.Call], path => thread.ReadPath(path.Path, path.Folder));

    /// <summary>Gets the flags of <c>open</c>, <c>openat</c> or <c>creat</c>.</summary>
    public static int FlagsOfOpen(ProgramThread thread) =>
        thread.Call == SystemCall.creat ? O_CREAT | O_TRUNC : thread.Int(thread.Call == SystemCall.open ? 1 : 2);

    /// <summary>Corrects the times of what a call has changed, which the kernel has run.</summary>
    public static void SetChanged(ProgramThread thread)
    {
        foreach (var change in thread.Changes ?? []) Set(thread, change);
        thread.Changes = null;
    }

    /// <summary>A thread has stopped at a call, and has finished the one before.</summary>
    public void BeforeCall(ProgramThread thread)
    {
        if (!IsChangeOfOpenFile(thread.Call) || thread.Int(0) != _written?.Descriptor) Settle();
    }

    /// <summary>A thread is about to go on with the call at which it stopped.</summary>
    public void BeforeTurn(ProgramThread thread)
    {
        if (thread != _thread) Settle();
        _thread = thread;
        if (thread.Changes is not { } changes) return;
        if (changes is [{ Path: null } written] && !AttributeCalls.SetsTimes(thread.Call))
            (_written, thread.Changes) = (written, null);
        else if (thread.State != RunState.AwaitsKernel || thread.FinishCall()) SetChanged(thread);
        else thread.Changes = null;
    }

    /// <summary>Corrects the time of what was written last.</summary>
    public void Settle()
    {
        if (_written is { } written) Set(_thread!, written);
        _written = null;
    }

    /// <summary>Gets whether a call changes the file whose descriptor is its first argument.</summary>
    public static bool IsChangeOfOpenFile(SystemCall call) =>
        call is SystemCall.write or SystemCall.writev or SystemCall.pwrite64 or SystemCall.pwritev
            or SystemCall.pwritev2 or SystemCall.ftruncate or SystemCall.fallocate;

    private static void Set(ProgramThread thread, FileChange change)
    {
        using var file = change.Path is { } path
            ? thread.Sandbox.Files.OpenChanged(path)
            : SandboxFiles.OpenLink(thread.Tracee.DescriptorLink(change.Descriptor), O_PATH);
        if (file is null || SandboxFiles.StateOf(file) is not { IsDevice: false } state) return;
        if (thread.Process.Host.RecentFiles is { } recent && (state.IsFile || state.IsFolder))
            recent.Add(thread.Sandbox.Files.PathOf(SandboxFiles.PathOf(file)));
        if (state.IsLink && change.Path is not null)
        {
            // Most calls change the file to which it leads.
            using var target = thread.Sandbox.Files.Open(change.Path, O_PATH);
            if (target is not null && SandboxFiles.PathOf(target) is var real && thread.Sandbox.Files.IsOnDisk(real))
                Set(thread, change with { Path = thread.Sandbox.Files.PathOf(real) });
        }

        // Any other time has been corrected before, or is the program's own wish.
        var (first, last) = (thread.Machine.RealStart, RealClock.Date);
        TimeValue Corrected(TimeValue time) =>
            time.Seconds >= first && time.Seconds <= last && !thread.Machine.VirtualTimes.Contains(time)
                ? TimeValue.Nanoseconds(change.Date)
                : Kept;
        var (accessed, changed) = (Corrected(state.Times.Interval), Corrected(state.Times.Value));
        if (accessed == Kept && changed == Kept) return;
        thread.Machine.VirtualTimes.Add(TimeValue.Nanoseconds(change.Date));
        thread.Process.Host.RealFiles.Watcher.Hide(() => Set(file, accessed, changed));
    }

    /// <summary>Sets the time of a file, in nanoseconds since 1970.</summary>
    public static void Set(Machine machine, SafeFileHandle file, long date)
    {
        var time = TimeValue.Nanoseconds(date);
        machine.VirtualTimes.Add(time);
        Set(file, time, time);
    }

    private static unsafe void Set(SafeFileHandle file, TimeValue accessed, TimeValue changed)
    {
        var times = stackalloc TimeValue[2] { accessed, changed };
        byte none = 0;
        _ = Libc.Call(SystemCall.utimensat, file.DangerousGetHandle(), (long)&none, (long)times, AT_EMPTY_PATH);
    }
}

/// <summary>Something that a call may change.</summary>
/// <param name="Path">Its path from the root of the sandbox; null for an open file.</param>
/// <param name="Descriptor">The number of the open file.</param>
/// <param name="Date">The virtual time.</param>
internal readonly record struct FileChange(string? Path, int Descriptor, long Date);
