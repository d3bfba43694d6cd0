using System.Security.Cryptography;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Disks;

namespace Faultline.Programs.Live.Disks;

/// <summary>What a <see cref="RecordedDisk"/> can have after a power loss.</summary>
internal sealed class DiskState
{
    /// <summary>States count as one if they differ only behind so much data of a file.</summary>
    private const int MaxCompared = 4 << 20;

    private const int MaxNamed = 8;

    private readonly DiskModel _model;
    private readonly Dictionary<long, byte[]> _blocks;
    private readonly SortedDictionary<string, (long Length, string Hash)> _files = new(StringComparer.Ordinal);

    /// <summary>Mounts a copy of the blocks, and looks at its files.</summary>
    public DiskState(DiskModel model, Dictionary<long, byte[]> blocks)
    {
        (_model, _blocks) = (model, blocks);
        using var disk = Restore();
        foreach (var path in PathsBelow(disk.Root))
        {
            _files[path[disk.Root.Length..]] =
                SandboxFiles.StateOf(path) is { IsFile: true, Size: var size } ? (size, HashOf(path)) : (0, "");
        }

        Digest = string.Join('\n', _files);
    }

    /// <summary>Gets a text that is the same for states with the same files.</summary>
    public string Digest { get; }

    /// <summary>Gets the paths on a disk, without the marker and the scratch folders of overlays.</summary>
    public static IEnumerable<string> PathsBelow(string root) => Below(root)
        .Where(path => path[root.Length..].Split('/') is not ([_, RecordedDisk.Marker] or [_, _, "work", "work", ..]));

    /// <summary>Gets a disk that begins in this state.</summary>
    public RecordedDisk Restore() => new(_model, _blocks);

    /// <summary>Says of some files how they differ from those of the state that has kept everything.</summary>
    /// <param name="whole">That state.</param>
    /// <param name="nameOf">Gets the name of a file for users, from its path in its layer.</param>
    public IEnumerable<string> LossesAgainst(DiskState whole, Func<string, string> nameOf) => whole._files.Keys
        .Union(_files.Keys).Select(path => (Name: nameOf(path.Split("/changes", 2)[^1]), Words:
            !_files.TryGetValue(path, out var own) ? "is missing"
            : !whole._files.TryGetValue(path, out var last) ? "is back"
            : own.Length != last.Length ? $"has {Figures.Count(own.Length, "byte")}, not {Figures.Count(last.Length)}"
            : own.Hash != last.Hash ? "lacks some of its data"
            : null))
        .Where(static one => one.Words is not null).Select(static one => $"`{one.Name}` {one.Words}").Take(MaxNamed);

    private static IEnumerable<string> Below(string folder) => Directory.GetFileSystemEntries(folder)
        .SelectMany(static path =>
            SandboxFiles.StateOf(path) is { IsFolder: true } ? Below(path).Prepend(path) : [path]);

    /// <summary>A hole and zeros are the same.</summary>
    private static string HashOf(string path)
    {
        using var file = SandboxFiles.OpenLink(path, O_RDONLY)!;
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        Span<byte> block = stackalloc byte[RecordedBlocks.BlockBytes];
        for (long place = 0, done = 0; done < MaxCompared; place += block.Length, done += block.Length)
        {
            place = OwnCalls.Try(SystemCall.lseek, file.Number, place, SEEK_DATA);
            if (place < 0) break;
            var content = block[..RandomAccess.Read(file, block, place)];
            if (!content.ContainsAnyExcept((byte)0)) continue;
            hash.AppendData(BitConverter.GetBytes(place));
            hash.AppendData(content);
        }

        return Convert.ToHexString(hash.GetHashAndReset());
    }
}
