namespace Faultline.Programs.Sandboxes;

/// <summary>What the kernel names otherwise in the copy of a run than in its original.</summary>
internal sealed class Relocation
{
    private readonly List<(string Former, string Own)> _folders = [];

    /// <summary>Gets the number of each file that has been made again, by its former one.</summary>
    public Dictionary<FileNumber, FileNumber> Files { get; } = [];

    /// <summary>Gets the same for shared memory, as <see cref="Tracing.MemoryRegion.File"/> names it.</summary>
    public Dictionary<string, string> Maps { get; } = [];

    /// <summary>Notes which folder takes the place of one of the <see cref="ScratchFolders"/>.</summary>
    /// <returns>The new one.</returns>
    public string Replace(string former, string own)
    {
        _folders.Add((former, own));
        return own;
    }

    /// <summary>Gets where a path of this machine is now.</summary>
    public string Apply(string path) =>
        _folders.Find(one => SandboxFiles.IsIn(path, one.Former)) is ({ } former, var own)
            ? own + path[former.Length..]
            : path;
}

/// <summary>A part of a run that knows files by the kernel's numbers.</summary>
internal interface IRenumbered
{
    /// <summary>This is a copy, whose files have all been made again.</summary>
    void Renumber(Relocation moves);
}
