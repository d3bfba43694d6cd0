namespace Faultline.Simulation.Disks;

/// <summary>A file or folder as programs see it now, whatever its names are. A power loss changes it back.</summary>
/// <remarks>
/// The owner keeps the content, in memory or in a real file; the <see cref="PageCache"/> keeps the rest.
/// </remarks>
internal abstract class CachedFile
{
    /// <summary>Its name for users; null if it has none any more.</summary>
    public abstract string? Name { get; }

    /// <summary>Its length in bytes.</summary>
    public abstract long Length { get; }

    /// <summary>Whether it is a folder.</summary>
    public abstract bool IsFolder { get; }

    /// <summary>Whether a power loss would leave it alone.</summary>
    public bool IsClean => Writes.Count == 0 && Entries == 0;

    /// <summary>The writes that may not be on the disk, oldest first.</summary>
    public List<PageWrite> Writes { get; } = [];

    /// <summary>The number of entries of the journal that name it.</summary>
    public int Entries { get; set; }

    /// <summary>The length that is on the disk. Only valid while it is not clean.</summary>
    public long DurableLength { get; set; }

    /// <summary>Whether the cache lists it among the files with writes.</summary>
    public bool IsListed { get; set; }

    /// <summary>Reads bytes that it has.</summary>
    public abstract void Read(long offset, Span<byte> bytes);

    /// <summary>Writes bytes.</summary>
    public abstract void Write(long offset, ReadOnlySpan<byte> bytes);

    /// <summary>Makes it shorter, or longer with zeros.</summary>
    public abstract void Resize(long length);

    /// <summary>Removes a name from this folder, with all that is below it.</summary>
    public abstract void Remove(string name);

    /// <summary>Gives a file or folder that was removed its name in this folder again.</summary>
    public abstract void Restore(string name, CachedFile file);

    /// <summary>Moves a name of this folder, or exchanges it with another one.</summary>
    public abstract void Move(string name, FolderEntry target, bool exchanges);

    /// <summary>Copies what a change is about to replace.</summary>
    public Overwritten Before(long offset, long count)
    {
        var length = Length;
        var bytes = new byte[Math.Clamp(length - offset, 0, count)];
        if (bytes.Length > 0) Read(offset, bytes);
        var isAllocated = !bytes.Contains((byte)0) || HasBlocks(offset, offset + bytes.Length);
        return new Overwritten(offset, bytes, length) { IsAllocated = isAllocated };
    }

    /// <summary>Gets whether it is known that a range has no hole, and no room that is only reserved.</summary>
    protected virtual bool HasBlocks(long start, long end) => false;
}

/// <summary>A part of a file before a change.</summary>
/// <param name="Offset">Where the change begins.</param>
/// <param name="Bytes">What was there, up to the end of the file.</param>
/// <param name="Length">The length of the file.</param>
internal readonly record struct Overwritten(long Offset, ReadOnlyMemory<byte> Bytes, long Length)
{
    /// <summary>Whether its zeros have been written, too. Otherwise they may be holes.</summary>
    public bool IsAllocated { get; init; }
}

/// <summary>The part of a write that is in one page.</summary>
/// <param name="Number">The number of the write among all changes.</param>
/// <param name="Time">When it was made, in ticks.</param>
/// <param name="Offset">The first byte.</param>
/// <param name="Count">The number of bytes.</param>
/// <param name="Before">What was there, up to the end of the file.</param>
internal readonly record struct PageWrite(long Number, long Time, long Offset, int Count, ReadOnlyMemory<byte> Before)
{
    public long End => Offset + Count;

    public long Page => Offset / PageCache.PageBytes;

    /// <summary>Whether a sync has failed to write it. Only a later write to its page takes it to the disk.</summary>
    public bool HasFailed { get; init; }

    /// <summary>Whether it may have gone to a hole, for which the file system has yet to record a block.</summary>
    public bool FillsHole { get; init; }

    /// <summary>Gets the part before a place in the file.</summary>
    public PageWrite Until(long end)
    {
        var count = (int)Math.Clamp(end - Offset, 0, Count);
        return this with { Count = count, Before = Before[..Math.Min(count, Before.Length)] };
    }
}

/// <summary>A name in a folder.</summary>
/// <param name="Folder">The folder.</param>
/// <param name="Name">The name, without a slash.</param>
internal sealed record FolderEntry(CachedFile Folder, string Name)
{
    public override string ToString() => Folder.Name is null or "." ? Name : $"{Folder.Name.TrimEnd('/')}/{Name}";
}
