using System.IO.Hashing;
using System.Security.Cryptography;

namespace Faultline.Workbench.Files;

/// <summary>Identifies programs and their data, which need not fit into the memory.</summary>
internal static class FileHash
{
    /// <summary>Computes what <see cref="StableHash.Of(ReadOnlySpan{byte})"/> gives for the bytes of a file.</summary>
    public static ulong Of(string path)
    {
        using var file = File.OpenRead(path);
        var hash = new XxHash3();
        hash.Append(file);
        return hash.GetCurrentHashAsUInt64();
    }

    /// <summary>Computes what <c>sha256sum</c> prints; null if it is no file with content that can be read.</summary>
    public static string? Sha256(string path)
    {
        try
        {
            // Devices and named pipes have no length, and may never end.
            if ((File.ResolveLinkTarget(path, returnFinalTarget: true)
                ?? new FileInfo(path)) is not FileInfo { Length: > 0 })
                return null;
            using var file = File.OpenRead(path);
            return Convert.ToHexStringLower(SHA256.HashData(file));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
