using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sandboxes;

/// <summary>What the files on a real file system take.</summary>
/// <param name="Device">Its number.</param>
/// <param name="Bytes">Their blocks, and <see cref="OfEmptyFile"/> for each of them.</param>
internal readonly record struct DiskUse(ulong Device, long Bytes)
{
    /// <summary>About what the kernel needs for a file and its name.</summary>
    public const long OfEmptyFile = 1024;

    /// <summary>Asks the file system that has a path; null if there is none.</summary>
    public static unsafe DiskUse? Of(string path)
    {
        const int size = 15, blockSize = 1, blocks = 2, freeBlocks = 3, files = 5, freeFiles = 6;
        var state = stackalloc long[size];
        using var file = SandboxFiles.OpenLink(path, O_PATH);
        if (file is null || Libc.Call(SystemCall.fstatfs, file.Number, (long)state) != 0) return null;
        return new DiskUse(
            SandboxFiles.StateOf(file)!.Value.Device,
            unchecked(((state[blocks] - state[freeBlocks]) * state[blockSize])
                + ((state[files] - state[freeFiles]) * OfEmptyFile)));
    }
}
