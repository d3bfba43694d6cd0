namespace Faultline.Simulation.Disks;

/// <summary>A change that a file system makes through its journal: it is kept or lost as a whole.</summary>
/// <param name="File">The file or folder that it is about.</param>
internal abstract record JournalEntry(CachedFile File)
{
    /// <summary>Its number among all changes.</summary>
    public long Number { get; init; }

    /// <summary>When it was made, in ticks.</summary>
    public long Time { get; init; }

    /// <summary>All files and folders that it names.</summary>
    public abstract CachedFile[] Files { get; }

    /// <summary>What it changes: names, and the folders that have them, or else its file.</summary>
    public abstract object[] Changes { get; }

    /// <summary>It can be on the disk only after the earlier changes of these.</summary>
    public abstract object[] Needs { get; }
}

/// <summary>A file has got another length, other than by a write.</summary>
/// <param name="File">The file.</param>
/// <param name="Before">Its new length, the part that was cut off, and its former length.</param>
internal sealed record LengthChange(CachedFile File, Overwritten Before) : JournalEntry(File)
{
    public long Length => Before.Offset;

    public override CachedFile[] Files => [File];

    public override object[] Changes => [File];

    public override object[] Needs => [File];

    public void Undo()
    {
        File.Resize(Math.Min(Length, Before.Length));
        File.Resize(Before.Length);
        if (!Before.Bytes.IsEmpty) File.Write(Length, Before.Bytes.Span);
    }
}

/// <summary>
/// The write-back of a file has begun: its earlier writes have their blocks, and the file its length.
/// </summary>
/// <param name="File">The file.</param>
internal sealed record Allocation(CachedFile File) : JournalEntry(File)
{
    public override CachedFile[] Files => [File];

    public override object[] Changes => [File];

    public override object[] Needs => [File];
}

/// <summary>A file or folder has got a name, has lost one, or both.</summary>
/// <param name="File">The file or folder.</param>
/// <param name="From">The name that it has lost; null for none.</param>
/// <param name="To">The name that it has got; null for none.</param>
internal sealed record NameChange(CachedFile File, FolderEntry? From, FolderEntry? To) : JournalEntry(File)
{
    /// <summary>What had the new name before; null for nothing.</summary>
    public CachedFile? Replaced { get; init; }

    /// <summary>Whether it is a further name of a file that existed.</summary>
    public bool IsLink { get; init; }

    /// <summary>Whether the replaced file has got the old name in return.</summary>
    public bool Exchanges { get; init; }

    public override CachedFile[] Files =>
        [.. new[] { File, Replaced, From?.Folder, To?.Folder }.OfType<CachedFile>()];

    public override object[] Changes => [.. new object?[] { From, To, From?.Folder, To?.Folder }.OfType<object>()];

    /// <summary>Its names; and a folder is removed only when it is empty.</summary>
    public override object[] Needs => [.. new object?[] { From, To, To is null ? File : Replaced }.OfType<object>()];

    public void Undo()
    {
        if (From is null) To!.Folder.Remove(To.Name);
        else if (To is null) From.Folder.Restore(From.Name, File);
        else To.Folder.Move(To.Name, From, Exchanges);
        if (Replaced is not null && !Exchanges) To!.Folder.Restore(To.Name, Replaced);
    }

    public override string ToString() =>
        From is null ? $"the creation of `{To}`"
        : To is null ? $"the removal of `{From}`"
        : $"the rename of `{From}` to `{To}`";
}
