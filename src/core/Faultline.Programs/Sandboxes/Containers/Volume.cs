using System.Runtime.Versioning;
using Faultline.Programs.Sandboxes.Tables;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sandboxes.Containers;

/// <summary>
/// The files of a <see cref="Mount"/>. They are in a temporary folder, which several sandboxes can show.
/// </summary>
internal sealed class Volume
{
    /// <summary>The time of each file of a bind mount until a program changes it, in seconds since 1970.</summary>
    public const long TimeOfCopies = TimeSpan.SecondsPerDay;

    private const UnixFileMode Usual = (UnixFileMode)0b111_101_101, Open = (UnixFileMode)0b1_111_111_111;

    private readonly string[] _hidden;
    private string? _original;
    private string _folder = ScratchFolders.Create();
    private long _bytes;
    private int _entries;

    /// <summary>Creates the files.</summary>
    /// <param name="mount">The first mount that names them.</param>
    /// <param name="original">
    /// The file or folder of this machine that they begin with; null for an empty folder.
    /// </param>
    /// <param name="hidden">What is left out of it.</param>
    /// <param name="inodes">Their owners.</param>
    /// <exception cref="ProgramException">They cannot be copied.</exception>
    public Volume(Mount mount, string? original, string[] hidden, Inodes inodes)
    {
        (Mount, _original, _hidden, Inodes) = (mount, original, [.. hidden, Path.GetDirectoryName(_folder)!], inodes);
        IsFolder = original is null ? mount.Text is null : Directory.Exists(original);
        Reset([]);
    }

    public Mount Mount { get; }

    /// <summary>Gets the file or folder on this machine.</summary>
    public string Real => _folder + "/files";

    public bool IsFolder { get; }

    /// <summary>Gets the number of bytes with which a bind mount begins; 0 for others.</summary>
    public long FirstSize => _bytes;

    public Inodes Inodes { get; private set; }

    /// <summary>Gets whether it is a volume that begins without files of an image.</summary>
    public bool IsBlank => Mount.Kind == MountKind.Volume && _original is null;

    /// <summary>Gets the containers that have it, each with whether it may write.</summary>
    public List<(Container Container, bool Writes)> Users { get; } = [];

    /// <summary>Gets whether several containers may write to it.</summary>
    public bool HasSeveralWriters =>
        Users.Where(static user => user.Writes).DistinctBy(static user => user.Container).Skip(1).Any();

    /// <summary>Gets or sets which of those has written last; null for none.</summary>
    public Container? Writer { get; set; }

    /// <summary>Gets or sets whether two of them have written while both were running.</summary>
    public bool IsShared { get; set; }

    /// <summary>Gets whether it is on the disk of a container's host: nobody else writes to it.</summary>
    public bool IsOnDiskOf(Container container) => Mount.Kind != MountKind.Tmpfs && !IsShared
        && (HasSeveralWriters ? Writer == container : Users.Contains((container, true)));

    /// <summary>Gives it the folder of an image to begin with, before any program has run.</summary>
    public void BeginWith(string original, Inodes inodes) => (_original, Inodes) = (original, inodes);

    /// <summary>Puts the files back to their beginning. The top one stays the same, because it is mounted.</summary>
    /// <param name="kept">The paths in it at which others are mounted. To remove one would unmount it.</param>
    /// <exception cref="ProgramException">They cannot be copied.</exception>
    public void Reset(string[] kept)
    {
        if (!OperatingSystem.IsLinux()) return;
        (_bytes, _entries) = (0, 0);
        try
        {
            if (IsFolder) Empty(Directory.CreateDirectory(Real), Array.ConvertAll(kept, path => Real + path));
            if (_original is not null) Copy(_original, Real);
            else if (Mount.Text is { } text) Write(text);
            else File.SetUnixFileMode(Real, Mount.Kind == MountKind.Tmpfs ? Open : Usual);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new ProgramException(
                $"{Mount.Source ?? "the volume"} cannot be copied for {Mount.Target} ({error.Message.TrimEnd('.')}): "
                + "mount less, or set TMPDIR to a directory with room", error);
        }
    }

    /// <summary>Takes another folder, because its own belongs to the run of which this is a copy.</summary>
    public void MoveTo(string folder, Relocation moves) => _folder = moves.Replace(_folder, folder);

    /// <summary>A container has ended for good. The files go with the last one.</summary>
    public void Leave(Container container)
    {
        if (Users.RemoveAll(user => user.Container == container) > 0 && Users.Count == 0)
            SpareFolders.Release(_folder);
    }

    /// <summary>Removes the entries of a folder, whatever rights programs have left.</summary>
    [SupportedOSPlatform("linux")]
    private static void Empty(DirectoryInfo folder, string[] kept)
    {
        folder.UnixFileMode |= (UnixFileMode)0b111_000_000;
        foreach (var entry in folder.GetFileSystemInfos())
        {
            if (entry is DirectoryInfo { LinkTarget: null } inner) Empty(inner, kept);
            if (entry.LinkTarget is not null || !kept.Any(path => SandboxFiles.IsIn(path, entry.FullName)))
                entry.Delete();
        }
    }

    [SupportedOSPlatform("linux")]
    private void Write(MountedText text)
    {
        if (File.Exists(Real)) File.SetUnixFileMode(Real, Usual);
        if (Mount.IsEngineSocket) OwnCalls.MakeSocketFile(Real);
        else File.WriteAllBytes(Real, PathText.BytesOf(text.Content));
        File.SetUnixFileMode(Real, text.Mode);
        File.SetLastWriteTimeUtc(Real, DateTime.UnixEpoch.AddSeconds(TimeOfCopies));
    }

    [SupportedOSPlatform("linux")]
    private void Copy(string source, string target)
    {
        if (SandboxFiles.StateOf(source) is not { } state || !(state.IsFile || state.IsFolder || state.IsLink)) return;
        if (Mount.Kind == MountKind.Bind
            && ((_bytes += state.Size) > InputLimits.BindBytes || ++_entries > InputLimits.ImageEntries))
        {
            throw new IOException(
                $"the limit is {Figures.Bytes(InputLimits.BindBytes)} "
                + $"in {Figures.Count(InputLimits.ImageEntries)} files");
        }

        if (state.IsLink) File.CreateSymbolicLink(target, SandboxFiles.LinkTarget(source)!);
        if (state.IsFile) File.Copy(source, target, overwrite: true);
        if (state.IsFolder)
        {
            Directory.CreateDirectory(target);
            foreach (var entry in Directory.GetFileSystemEntries(source).Except(_hidden))
                Copy(entry, target + entry[source.Length..]);
        }

        if (!state.IsLink)
            File.SetUnixFileMode(
                target, (UnixFileMode)((state.Mode & 0b1_111_111_111) | (state.IsFolder ? 0b111_000_000 : 0)));

        // The project's files have other times in each clone.
        var time = Mount.Kind == MountKind.Bind ? TimeOfCopies : state.Changed;
        File.SetLastWriteTimeUtc(target, DateTime.UnixEpoch.AddSeconds(time));
    }
}
