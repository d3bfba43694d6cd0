using System.Runtime.InteropServices;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;
using Microsoft.Win32.SafeHandles;

namespace Faultline.Programs.Sandboxes;

/// <summary>The files of a sandbox, opened from outside.</summary>
internal abstract unsafe class SandboxFiles : IDisposable
{
    /// <summary>Gets the flags that open a folder in which names will change.</summary>
    public static int Folder => O_PATH | O_DIRECTORY;

    /// <summary>Opens what one of the kernel's links stands for, such as <c>/proc/7/fd/3</c>.</summary>
    /// <returns>The file; null if it cannot be opened.</returns>
    public static SafeFileHandle? OpenLink(string link, int flags)
    {
        fixed (byte* name = Name(link))
            return Handle(Libc.Call(SystemCall.openat, AT_FDCWD, (long)name, flags | O_CLOEXEC));
    }

    /// <summary>Gets the error for a file that this thread has just failed to open, with the kernel's reason.</summary>
    public static IOException NotOpened(string path)
    {
        var reason = Marshal.GetPInvokeErrorMessage(Marshal.GetLastSystemError());
        return new IOException($"{path} cannot be opened ({reason})");
    }

    /// <summary>Gets the path from the root of the sandbox.</summary>
    /// <param name="outside">The path of an open file, as the kernel names it to the tracer.</param>
    public abstract string PathOf(string outside);

    /// <summary>Gets the path from the root of the sandbox.</summary>
    /// <param name="thread">A thread that names a path.</param>
    /// <param name="path">The path; an empty one means <paramref name="folder"/> itself.</param>
    /// <param name="folder">Where a relative one begins: <c>cwd</c>, or an open folder such as <c>fd/3</c>.</param>
    public string FullPath(Tracee thread, string path, string folder = "cwd")
    {
        if (path.StartsWith('/')) return path;
        var start = PathOf(LinkTarget(thread.ProcessFile(folder)) ?? "");
        return path.Length == 0 ? start : $"{start}/{path}";
    }

    /// <summary>Gets the kernel's link to a folder that a call names, for <see cref="FullPath"/>.</summary>
    public static string LinkOf(int folder) => folder == AT_FDCWD ? "cwd" : FormattableString.Invariant($"fd/{folder}");

    /// <summary>Gets whether an open file is on the disk of the host: neither the kernel's nor this machine's.</summary>
    /// <param name="outside">Its path, as the kernel names it to the tracer.</param>
    public virtual bool IsOnDisk(string outside) => PathOf(outside) is var path && path != outside && !IsKernels(path);

    /// <summary>Opens a file as programs do: its links lead to where they lead inside.</summary>
    /// <param name="path">The path from the root of the sandbox.</param>
    /// <param name="flags">How to open it.</param>
    /// <returns>The file; null if it cannot be opened.</returns>
    public abstract SafeFileHandle? Open(string path, int flags);

    /// <summary>Follows a path as the kernel does for a thread, also through <c>/proc/self</c>.</summary>
    /// <returns>The path without links, or a name such as <c>pipe:[7]</c>; null if nothing is there.</returns>
    public abstract string? Resolve(ProgramThread thread, string path, bool followsLink);

    /// <summary>Gets a path by which the tracer reaches a file of the sandbox; null if there is none.</summary>
    public abstract string? RealPath(string path);

    /// <summary>Gets what the kernel knows about the file to which a path of the sandbox leads; null if there is none.</summary>
    public FileState? StateAt(string path)
    {
        using var file = Open(path, O_PATH);
        return file is null ? null : StateOf(file);
    }

    /// <summary>Opens the place of a file, folder or link that a program may have changed; null if it cannot have.</summary>
    public virtual SafeFileHandle? OpenChanged(string path) => Open(path, O_PATH | O_NOFOLLOW);

    /// <summary>
    /// Opens the place of a file, folder or link so that the simulator may change it; null if there is none.
    /// </summary>
    public virtual SafeFileHandle? OpenOwn(string path, bool follows = false) =>
        Open(path, O_PATH | (follows ? 0 : O_NOFOLLOW));

    /// <summary>Gets the path of a file that this process has open, without links.</summary>
    public static string PathOf(SafeFileHandle file) =>
        LinkTarget(FormattableString.Invariant($"/proc/self/fd/{file.DangerousGetHandle()}"))!;

    /// <summary>Gets whether a lease would delay opening a file. The kernel then signals its holder.</summary>
    public static bool WouldWait(SafeFileHandle file, int access)
    {
        if (StateOf(file) is not { IsFile: true }) return false;
        fixed (byte* name = Name(FormattableString.Invariant($"/proc/self/fd/{file.DangerousGetHandle()}")))
        {
            var result = Libc.Call(SystemCall.openat, AT_FDCWD, (long)name, access | O_NONBLOCK | O_CLOEXEC);
            var isLeased = result < 0 && Marshal.GetLastSystemError() == EAGAIN;
            Handle(result)?.Dispose();
            return isLeased;
        }
    }

    /// <summary>Gets the path of a file that a program has open, as the kernel names it to the tracer; null if it is not open.</summary>
    public static string? PathOf(Tracee thread, int descriptor) =>
        LinkTarget(thread.DescriptorLink(descriptor));

    /// <summary>Reads where a link leads; null if there is no link.</summary>
    public static string? LinkTarget(string path, long folder = AT_FDCWD)
    {
        const int longest = 4096;
        var target = stackalloc byte[longest];
        fixed (byte* name = Name(path))
            return Libc.Call(SystemCall.readlinkat, folder, (long)name, (long)target, longest) is var length and >= 0
                ? PathText.Of(new ReadOnlySpan<byte>(target, (int)length))
                : null;
    }

    /// <summary>Gets what the kernel knows about a file of this machine, or about the link itself; null if there is none.</summary>
    public static FileState? StateOf(string path, bool follows = false)
    {
        FileState state;
        fixed (byte* name = Name(path))
            return Libc.Call(
                SystemCall.newfstatat, AT_FDCWD, (long)name, (long)&state, follows ? 0 : AT_SYMLINK_NOFOLLOW) == 0
                ? state
                : null;
    }

    /// <summary>Gets what the kernel knows about an open file.</summary>
    public static FileState? StateOf(SafeFileHandle file)
    {
        FileState state;
        return Libc.Call(SystemCall.fstat, file.DangerousGetHandle(), (long)&state) == 0 ? state : null;
    }

    public abstract void Dispose();

    /// <summary>Gets whether a path is a folder or below it.</summary>
    public static bool IsIn(string path, string folder) =>
        path.StartsWith(folder, StringComparison.Ordinal) && (path.Length == folder.Length || path[folder.Length] == '/');

    /// <summary>Gets whether a path is in a folder that the kernel fills.</summary>
    public static bool IsKernels(string path) => Array.Exists(Sandbox.KernelFolders, folder => IsIn(path, folder));

    protected static byte[] Name(string path) => PathText.BytesOf(path + "\0");

    protected static SafeFileHandle? Handle(long descriptor) =>
        descriptor < 0 ? null : new SafeFileHandle((nint)descriptor, ownsHandle: true);
}
