using System.Runtime.InteropServices;
using System.Text;
using Faultline.Testing.Driving;
using Faultline.Testing.Interposition;

namespace Faultline.Testing.Files;

/// <summary>The system calls for the working folder and for <see cref="DriveInfo"/>, in the code of a host.</summary>
internal static unsafe class FolderCalls
{
    /// <summary>
    /// The size of a disk in bytes, as Linux programs see it too. Only a fault limits what fits on it.
    /// </summary>
    public const long DiskSize = 4L << 30;

    /// <summary>The error ERANGE, after which the framework asks with a larger buffer.</summary>
    private const int TooSmall = 34;

    /// <summary>Takes them over.</summary>
    public static bool TryTake() =>
        Interception.Put("GetCwd", (delegate* unmanaged<byte*, int, long>)&GetWorkingFolder)
        & Interception.Put("ChDir", (delegate* unmanaged<byte*, long>)&SetWorkingFolder)
        & Interception.Put("RealPath", (delegate* unmanaged<byte*, long>)&Resolve)
        & Interception.Put("GetSpaceInfoForMountPoint", (delegate* unmanaged<byte*, Space*, long>)&GetSpace);

    [UnmanagedCallersOnly]
    private static long GetWorkingFolder(byte* target, int length)
    {
        if (SimulatedThread.Current is null || ProcessFiles.Current()?.WorkingFolder is not { } folder)
            return Interception.GoOn;
        if (Encoding.UTF8.TryGetBytes(folder + '\0', new Span<byte>(target, length), out _)) return (nint)target;
        Marshal.SetLastSystemError(TooSmall);
        return 0;
    }

    [UnmanagedCallersOnly]
    private static long SetWorkingFolder(byte* path) => PathCalls.On(path, 0, writes: false, static (files, path, _) =>
    {
        if (!files.Tree.IsFolder(path))
            return files.Tree.Find(path) == FileKind.None ? FileError.Missing : FileError.NoFolder;
        files.WorkingFolder = path;
        return 0;
    });

    /// <summary>A host's files have no links. The framework frees the answer.</summary>
    [UnmanagedCallersOnly]
    private static long Resolve(byte* path)
    {
        var answer = PathCalls.On(path, 0, writes: false, static (files, path, _) => files.Tree.Find(path) switch
        {
            FileKind.None => FileError.Missing,
            FileKind.File or FileKind.Folder => Marshal.StringToCoTaskMemUTF8(path),
            _ => Interception.GoOn,
        });
        return answer == -1 ? 0 : answer;
    }

    [UnmanagedCallersOnly]
    private static long GetSpace(byte* path, Space* space) => PathCalls.On(
        path, (nint)space, writes: false, static (files, path, space) =>
        {
            if (files.Tree.Find(path) == FileKind.None) return FileError.Missing;
            var free = Math.Max(0, Math.Min(DiskSize, files.Disk.Capacity) - files.Disk.Used);
            *(Space*)space = new Space(free, free, DiskSize);
            return 0;
        });

    /// <summary>The bytes of a disk, as the runtime asks for them.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Space(long Available, long Free, long Size);
}
