using System.Runtime.InteropServices;
using System.Text;
using Faultline.Programs.Tracing;
using Microsoft.Win32.SafeHandles;

namespace Faultline.Programs.Sandboxes;

/// <summary>The files of a sandbox, opened from outside.</summary>
internal abstract unsafe class SandboxFiles : IDisposable
{
    /// <summary>Opens a file for reading.</summary>
    public const int ReadOnly = 0;

    /// <summary>Opens a file for reading and writing.</summary>
    public const int ReadWrite = 2;

    /// <summary>Opens only the place of a file or folder.</summary>
    public const int PathOnly = 0x200000;

    /// <summary>Opens a link itself, or nothing with other flags than <see cref="PathOnly"/>.</summary>
    public const int FollowsNoLink = 0x20000;

    /// <summary>Does not wait for the other end of a named pipe.</summary>
    public const int DoesNotWait = 0x800;

    /// <summary>Closes a file when its process starts another program.</summary>
    public const int ClosedOnStart = 0x80000;

    /// <summary>Opens a folder in which names will change.</summary>
    public const int Folder = PathOnly | 0x10000;

    /// <summary>Opens what one of the kernel's links stands for, such as <c>/proc/7/fd/3</c>.</summary>
    /// <returns>The file; null if it cannot be opened.</returns>
    public static SafeFileHandle? OpenLink(string link, int flags)
    {
        fixed (byte* name = Name(link)) return Handle(Libc.Call(SystemCall.Open, (long)name, flags | ClosedOnStart));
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

    /// <summary>Gets whether an open file is on the disk of the host: neither the kernel's nor this machine's.</summary>
    /// <param name="outside">Its path, as the kernel names it to the tracer.</param>
    public bool IsOnDisk(string outside) => PathOf(outside) is var path && path != outside && !IsKernels(path);

    /// <summary>Opens a file as programs do: its links lead to where they lead inside.</summary>
    /// <param name="path">The path from the root of the sandbox.</param>
    /// <param name="flags">How to open it.</param>
    /// <returns>The file; null if it cannot be opened.</returns>
    public abstract SafeFileHandle? Open(string path, int flags);

    /// <summary>Opens the place of a file, folder or link that a program may have changed; null if it cannot have.</summary>
    public virtual SafeFileHandle? OpenChanged(string path) => Open(path, PathOnly | FollowsNoLink);

    /// <summary>Gets the path of a file that this process has open, without links.</summary>
    public static string PathOf(SafeFileHandle file) =>
        LinkTarget(FormattableString.Invariant($"/proc/self/fd/{file.DangerousGetHandle()}"))!;

    /// <summary>Gets the path of a file that a program has open, as the kernel names it to the tracer; null if it is not open.</summary>
    public static string? PathOf(Tracee thread, int descriptor) =>
        LinkTarget(thread.ProcessFile(FormattableString.Invariant($"fd/{descriptor}")));

    /// <summary>Reads where a link leads; null if there is no link.</summary>
    public static string? LinkTarget(string path)
    {
        const int longest = 4096;
        var target = stackalloc byte[longest];
        fixed (byte* name = Name(path))
            return Libc.Call(SystemCall.ReadLink, (long)name, (long)target, longest) is var length and >= 0
                ? Encoding.UTF8.GetString(target, (int)length)
                : null;
    }

    /// <summary>Gets what the kernel knows about a file of this machine, or about the link itself; null if there is none.</summary>
    public static FileState? StateOf(string path)
    {
        FileState state;
        fixed (byte* name = Name(path)) return Libc.Call(SystemCall.GetLinkState, (long)name, (long)&state) == 0 ? state : null;
    }

    /// <summary>Gets what the kernel knows about an open file.</summary>
    public static FileState? StateOf(SafeFileHandle file)
    {
        FileState state;
        return Libc.Call(SystemCall.GetOpenFileState, file.DangerousGetHandle(), (long)&state) == 0 ? state : null;
    }

    public abstract void Dispose();

    /// <summary>Gets whether a path is a folder or below it.</summary>
    public static bool IsIn(string path, string folder) =>
        path.StartsWith(folder, StringComparison.Ordinal) && (path.Length == folder.Length || path[folder.Length] == '/');

    /// <summary>Gets whether a path is in a folder that the kernel fills.</summary>
    public static bool IsKernels(string path) => Array.Exists(Sandbox.KernelFolders, folder => IsIn(path, folder));

    protected static byte[] Name(string path) => Encoding.UTF8.GetBytes(path + "\0");

    protected static SafeFileHandle? Handle(long descriptor) =>
        descriptor < 0 ? null : new SafeFileHandle((nint)descriptor, ownsHandle: true);
}

/// <summary>The kernel's <c>stat</c>, as far as it is needed.</summary>
[StructLayout(LayoutKind.Explicit, Size = 144)]
internal readonly struct FileState
{
    private const int KindMask = 0xf000;

    /// <summary>The disk.</summary>
    [FieldOffset(0)]
    public readonly ulong Device;

    /// <summary>The number of the file on its disk.</summary>
    [FieldOffset(8)]
    public readonly ulong Number;

    /// <summary>The number of bytes.</summary>
    [FieldOffset(48)]
    public readonly long Size;

    /// <summary>The last change of the content, in seconds since 1970.</summary>
    [FieldOffset(88)]
    public readonly long Changed;

    [FieldOffset(24)]
    private readonly int _mode;

    [FieldOffset(104)]
    private readonly long _touchedSeconds;

    [FieldOffset(112)]
    private readonly long _touchedNanoseconds;

    /// <summary>Gets the real time of the last change of any kind (<c>ctime</c>), which no program can set.</summary>
    public (long Seconds, long Nanoseconds) Touched => (_touchedSeconds, _touchedNanoseconds);

    public bool IsFile => (_mode & KindMask) == 0x8000;

    public bool IsFolder => (_mode & KindMask) == 0x4000;

    public bool IsLink => (_mode & KindMask) == 0xa000;

    public bool IsNamedPipe => (_mode & KindMask) == 0x1000;

    /// <summary>Gets whether this is a device, which belongs to the kernel.</summary>
    public bool IsDevice => (_mode & KindMask) is 0x2000 or 0x6000;
}
