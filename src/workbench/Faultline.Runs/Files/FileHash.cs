using System.IO.Hashing;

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
}
