using System.Collections.Concurrent;
using System.IO.Hashing;
using System.Security.Cryptography;
using Faultline.Programs.Sandboxes;

namespace Faultline.Workbench.Files;

/// <summary>Identifies programs and their data, which need not fit into the memory.</summary>
internal static class FileHash
{
    /// <summary>Smaller files are hashed each time: they can change twice within one tick of the file clock.</summary>
    private const int LargeFile = 256 << 10;

    /// <summary>The hashes of large files, each by its number, its size and its <c>ctime</c>.</summary>
    private static readonly ConcurrentDictionary<(FileNumber, long, (long, long)), string> Known = [];

    /// <summary>Computes what <see cref="StableHash.Of(ReadOnlySpan{byte})"/> gives for the bytes of a file.</summary>
    /// <remarks>A device or a named pipe counts as empty.</remarks>
    public static ulong Of(string path)
    {
        using var file = HasContent(path) ? File.OpenRead(path) : Stream.Null;
        var hash = new XxHash3();
        hash.Append(file);
        return hash.GetCurrentHashAsUInt64();
    }

    /// <summary>Computes what <c>sha256sum</c> prints; null if it is no file with content that can be read.</summary>
    public static string? Sha256(string path)
    {
        try
        {
            if (!HasContent(path)) return null;
            using var file = File.OpenRead(path);
            string Compute() => Convert.ToHexStringLower(SHA256.HashData(file));
            var state = OperatingSystem.IsLinux() ? SandboxFiles.StateOf(file.SafeFileHandle) : null;
            return state is { Size: >= LargeFile } large
                ? Known.GetOrAdd((large.Id, large.Size, large.Touched), _ => Compute())
                : Compute();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>Devices and named pipes have no length, and may never end.</summary>
    private static bool HasContent(string path) =>
        (File.ResolveLinkTarget(path, returnFinalTarget: true) ?? new FileInfo(path))
            is FileInfo { Exists: true, Length: > 0 };
}
