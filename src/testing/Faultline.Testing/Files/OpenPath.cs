using Faultline.Simulation.Disks;

namespace Faultline.Testing.Files;

/// <summary>A file as ordinary code has it open (<see cref="FileStream"/>). Errors are the numbers of Linux.</summary>
/// <param name="tree">The host's files.</param>
/// <param name="file">The open file.</param>
/// <param name="syncs">Whether each write is synced (<see cref="FileOptions.WriteThrough"/>).</param>
internal sealed class OpenPath(FileTree tree, OpenFile file, bool syncs) : IDisposable
{
    /// <summary>The place of the next read or write, for code that gives none.</summary>
    public long Position { get; set; }

    public long Length => file.Length;

    private DiskFile Content => file.Content;

    /// <summary>The path at which the file is now.</summary>
    public string Path => ProcessFiles.PathOf(file.Name!);

    /// <summary>Reads.</summary>
    /// <returns>The number of bytes, or the error.</returns>
    public long Read(long offset, Span<byte> target)
    {
        if (!file.IsAlive) return FileError.Failed;
        FileMap.SaveAll(this);
        return file.Read(offset, target);
    }

    /// <summary>Reads without what its maps have changed.</summary>
    public int ReadStored(long offset, Span<byte> target) => file.Read(offset, target);

    /// <summary>Writes.</summary>
    /// <returns>The number of bytes, or the error.</returns>
    public long Write(long offset, ReadOnlySpan<byte> bytes)
    {
        if (!file.IsAlive) return FileError.Failed;
        if (!file.Write(offset, bytes)) return FileError.NoSpace;
        tree.Tell(Path, FileChange.Written);
        FileMap.ShowAll(this, offset, bytes);
        return syncs && Sync() is var error and not 0 ? error : bytes.Length;
    }

    /// <summary>Changes the length.</summary>
    /// <returns>The error; 0 if there is none.</returns>
    public long Resize(long length)
    {
        if (!file.IsAlive) return FileError.Failed;
        if (length == Length) return 0;
        if (!file.Resize(length)) return FileError.NoSpace;
        tree.Tell(Path, FileChange.Written);
        return 0;
    }

    /// <summary>Makes the file durable, which takes as long as the disk takes.</summary>
    /// <returns>The error; 0 if there is none.</returns>
    public long Sync() => file.Sync() switch
    {
        StorageStatus.Ok => 0,
        StorageStatus.Full => FileError.NoSpace,
        _ => FileError.Failed,
    };

    /// <summary>Shares the file with others that have it open, or not (<see cref="FileShare"/>).</summary>
    /// <returns>The error; 0 if there is none.</returns>
    public long Share(FileSharing sharing) => file.TryShare(sharing) ? 0 : FileError.WouldBlock;

    /// <summary>Changes its permissions or its time.</summary>
    /// <returns>The error; 0 if there is none.</returns>
    public long Set(Func<FileFacts, FileFacts> change) => tree.Set(Path, change);

    /// <summary>What the system tells of it.</summary>
    public FileStatus Describe() => tree.Describe(Path, Length);

    /// <summary>Whether both have the same file open.</summary>
    public bool IsSame(OpenPath other) => other.Content == Content;

    public void Dispose() => file.Close();
}

/// <summary>How a program shares a file that it has open (flock).</summary>
internal enum FileSharing
{
    /// <summary>It does not care.</summary>
    Any,

    /// <summary>With others that share it.</summary>
    Shared,

    /// <summary>With nobody.</summary>
    Exclusive,
}
