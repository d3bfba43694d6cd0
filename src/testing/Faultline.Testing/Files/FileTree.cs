using Faultline.Simulation.Disks;
using Faultline.Testing.Hosts;

namespace Faultline.Testing.Files;

/// <summary>
/// The files as the code of a host sees them: those on its simulated disk, above the machine's own, which it can read and never changes.
/// </summary>
/// <remarks>
/// Paths are absolute, and errors are the numbers of Linux. A change of a folder, or of which files of the machine are
/// hidden, cannot be taken back: the disk commits its journal then.
/// </remarks>
/// <param name="host">The host.</param>
internal sealed class FileTree(SimulatedHost host)
{
    /// <summary>The files of the kernel, which are on no disk.</summary>
    private static readonly string[] OfKernel = ["/dev/", "/proc/", "/sys/"];

    private readonly SortedSet<string> _folders = new(StringComparer.Ordinal);

    /// <summary>What the host does not see any more of the machine's files, with everything in these folders.</summary>
    private readonly HashSet<string> _removed = new(StringComparer.Ordinal);

    private readonly Dictionary<string, FileFacts> _facts = [];

    /// <summary>The watchers of the current process.</summary>
    public List<FileWatch> Watches { get; } = [];

    private SimulatedDisk Disk => host.Simulation.World.DiskOn(host.Id);

    /// <summary>Whether a path belongs to the kernel.</summary>
    public static bool IsOfKernel(string path) => OfKernel.Any(start => path.StartsWith(start, StringComparison.Ordinal));

    /// <summary>Gets what is at a path.</summary>
    public FileKind Find(string path)
    {
        if (Disk.Find(ProcessFiles.NameOf(path)) is not null) return FileKind.File;
        if (_folders.Contains(path)) return FileKind.Folder;
        if (IsRemoved(path)) return FileKind.None;
        return Directory.Exists(path) ? FileKind.FolderOfMachine : File.Exists(path) ? FileKind.FileOfMachine : FileKind.None;
    }

    /// <summary>Gets what the system tells of a simulated file or folder.</summary>
    /// <param name="path">The path.</param>
    /// <param name="length">The length of the file; null for a folder.</param>
    public FileStatus Describe(string path, long? length) => new(
        isFolder: length is null, length ?? 0, _facts.GetValueOrDefault(path), (long)(StableHash.Of(path) >> 1));

    /// <summary>Gets what the system tells of a simulated file or folder; null for those of the machine.</summary>
    public FileStatus? Describe(string path) => Disk.Find(ProcessFiles.NameOf(path)) is { } file ? Describe(path, file.Length)
        : _folders.Contains(path) ? Describe(path, length: null)
        : null;

    /// <summary>Makes a file of the machine one of the host, because it is about to change.</summary>
    public void Adopt(string path)
    {
        if (Find(path) != FileKind.FileOfMachine) return;
        Disk.Format(new InitialFile(new StorageFile(ProcessFiles.NameOf(path)), File.ReadAllBytes(path)));
    }

    /// <summary>Gets the names in a folder, in alphabetical order, and whether each is a folder.</summary>
    public SortedDictionary<string, bool> List(string folder)
    {
        var found = new SortedDictionary<string, bool>(StringComparer.Ordinal);
        if (!IsRemoved(folder) && Directory.Exists(folder))
        {
            foreach (var one in new DirectoryInfo(folder).EnumerateFileSystemInfos())
                if (!IsRemoved(one.FullName))
                    found[one.Name] = one is DirectoryInfo;
        }

        foreach (var one in _folders)
            if (Path.GetDirectoryName(one) == folder)
                found[Path.GetFileName(one)] = true;
        foreach (var name in Disk.Names)
            if (Path.GetFullPath(name) is var path && Path.GetDirectoryName(path) == folder)
                found[Path.GetFileName(path)] = false;
        return found;
    }

    /// <summary>Creates a folder.</summary>
    /// <returns>The error; 0 if there is none.</returns>
    public long AddFolder(string path)
    {
        if (Find(path) != FileKind.None) return FileError.Exists;
        if (!IsFolder(Path.GetDirectoryName(path))) return FileError.Missing;
        _folders.Add(path);
        Disk.CommitJournal();
        Tell(path, FileChange.Created, isFolder: true);
        return 0;
    }

    /// <summary>Removes an empty folder.</summary>
    /// <returns>The error; 0 if there is none.</returns>
    public long RemoveFolder(string path)
    {
        if (!IsFolder(path)) return Find(path) == FileKind.None ? FileError.Missing : FileError.NoFolder;
        if (List(path).Count > 0) return FileError.NotEmpty;
        _folders.Remove(path);
        Disk.CommitJournal();
        Hide(path);
        Tell(path, FileChange.Deleted, isFolder: true);
        return 0;
    }

    /// <summary>Removes a file. Programs that have it open keep it.</summary>
    /// <returns>The error; 0 if there is none.</returns>
    public long RemoveFile(string path)
    {
        var kind = Find(path);
        if (kind == FileKind.None) return FileError.Missing;
        if (kind is FileKind.Folder or FileKind.FolderOfMachine) return FileError.IsFolder;
        Disk.Delete(ProcessFiles.NameOf(path));
        Hide(path);
        Tell(path, FileChange.Deleted);
        return 0;
    }

    /// <summary>Gives a file or a folder another name. A file that had this name is replaced.</summary>
    /// <returns>The error; 0 if there is none.</returns>
    public long Rename(string from, string to)
    {
        var kind = Find(from);
        if (kind == FileKind.None || !IsFolder(Path.GetDirectoryName(to))) return FileError.Missing;
        if (kind is FileKind.File or FileKind.FileOfMachine)
        {
            if (IsFolder(to)) return FileError.IsFolder;
            Move(from, to);
        }
        else
        {
            if (Find(to) != FileKind.None) return IsFolder(to) && List(to).Count == 0 ? FileError.Exists : FileError.NotEmpty;
            MoveFolder(from, to);
        }

        Tell(from, FileChange.MovedFrom, IsFolder(to));
        Tell(to, FileChange.MovedTo, IsFolder(to));
        return 0;
    }

    /// <summary>
    /// Gives a file a further name, as <see cref="File.Replace(string, string, string)"/> does for its backup.
    /// </summary>
    /// <returns>The error; 0 if there is none.</returns>
    public long Link(string path, string other)
    {
        if (Find(other) != FileKind.None) return FileError.Exists;
        if (Find(path) == FileKind.None || !IsFolder(Path.GetDirectoryName(other))) return FileError.Missing;
        if (IsFolder(path)) return FileError.NotAllowed;
        Adopt(path);
        Disk.Link(ProcessFiles.NameOf(path), ProcessFiles.NameOf(other));
        Tell(other, FileChange.Created);
        if (_facts.TryGetValue(path, out var facts)) _facts[other] = facts;
        return 0;
    }

    /// <summary>Records that a file has changed.</summary>
    public void Tell(string path, FileChange change, bool isFolder = false)
    {
        var now = host.Time.GetUtcNow();
        _facts[path] = _facts.GetValueOrDefault(path) with { Written = now };
        foreach (var watch in Watches) watch.Hear(path, change, isFolder);
    }

    /// <summary>Changes the permissions or the time of a file.</summary>
    /// <returns>The error; 0 if there is none.</returns>
    public long Set(string path, Func<FileFacts, FileFacts> change)
    {
        if (Find(path) == FileKind.None) return FileError.Missing;
        Adopt(path);
        _facts[path] = change(_facts.GetValueOrDefault(path));
        foreach (var watch in Watches) watch.Hear(path, FileChange.Facts, IsFolder(path));
        return 0;
    }

    /// <summary>Whether there is a folder at a path.</summary>
    public bool IsFolder(string? path) => path is not null && Find(path) is FileKind.Folder or FileKind.FolderOfMachine;

    private void Move(string from, string to)
    {
        Adopt(from);
        Disk.Rename(ProcessFiles.NameOf(from), ProcessFiles.NameOf(to));
        host.Process.OpenFiles.Rename(ProcessFiles.NameOf(from), ProcessFiles.NameOf(to));
        Hide(from);
        if (_facts.Remove(from, out var facts)) _facts[to] = facts;
    }

    private void MoveFolder(string from, string to)
    {
        _folders.Add(to);
        foreach (var (name, isFolder) in List(from))
        {
            if (isFolder) MoveFolder(Path.Combine(from, name), Path.Combine(to, name));
            else Move(Path.Combine(from, name), Path.Combine(to, name));
        }

        _folders.Remove(from);
        Disk.CommitJournal();
        Hide(from);
    }

    private void Hide(string path)
    {
        _facts.Remove(path);
        if (IsRemoved(path) || !Path.Exists(path)) return;
        _removed.Add(path);
        Disk.CommitJournal();
    }

    private bool IsRemoved(string path)
    {
        if (_removed.Count == 0) return false;
        for (var one = path; one is not null; one = Path.GetDirectoryName(one))
            if (_removed.Contains(one))
                return true;
        return false;
    }
}

/// <summary>What a host's code finds at a path.</summary>
internal enum FileKind
{
    /// <summary>Nothing.</summary>
    None,

    /// <summary>A file on the simulated disk.</summary>
    File,

    /// <summary>A folder on the simulated disk.</summary>
    Folder,

    /// <summary>A file of the machine that the host has not changed.</summary>
    FileOfMachine,

    /// <summary>A folder of the machine.</summary>
    FolderOfMachine,
}

/// <summary>The error numbers of Linux for files.</summary>
internal static class FileError
{
    public const long NotAllowed = -1;
    public const long Missing = -2;
    public const long Failed = -5;
    public const long BadNumber = -9;
    public const long WouldBlock = -11;
    public const long Exists = -17;
    public const long NoFolder = -20;
    public const long IsFolder = -21;
    public const long Invalid = -22;
    public const long NoSpace = -28;
    public const long NotEmpty = -39;
}
