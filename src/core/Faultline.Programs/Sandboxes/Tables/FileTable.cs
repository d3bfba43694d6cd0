using Faultline.Programs.Sandboxes.Containers;

namespace Faultline.Programs.Sandboxes.Tables;

/// <summary>
/// The mounts of a host, and the numbers, owners and times of its files, as programs see them. The real ones depend
/// on the machine and on the user.
/// </summary>
/// <param name="inodes">The files outside its mounts.</param>
internal class FileTable(Inodes inodes)
{
    /// <summary>The number of the first disk. Those of the kernel's folders are lower.</summary>
    private const uint FirstDisk = 100;

    /// <summary>That of <c>/dev/shm</c>. MariaDB never syncs a log that is on the same disk.</summary>
    private const uint MemoryDisk = FirstDisk - 1;

    /// <summary>The usual <c>UID_MIN</c>.</summary>
    private const int FirstPerson = 1000;

    /// <summary>Gets its mounts, each after those above it.</summary>
    public List<MountedVolume> Mounts { get; } = [];

    /// <summary>Gets or sets whether a cgroup is mounted.</summary>
    public bool HasGroup { get; set; }

    /// <summary>Gets the entries of folders that exist only because of where the run was started.</summary>
    public string[] Unlisted { get; private init; } = [];

    /// <summary>Gets or sets the files outside its mounts.</summary>
    protected Inodes Inodes { get; set; } = inodes;

    /// <summary>Creates the table of a host that sees the files of this machine.</summary>
    /// <param name="view">Which of them it sees.</param>
    /// <param name="place">Has copies in place of some; null for none.</param>
    public static FileTable Of(FileView view, RecordedPlace? place)
    {
        FileState? Find(string real) => SandboxFiles.StateOf(real is "" ? "/" : place?.Find(real) ?? real);

        // The accounts of servers keep their data.
        int[] owners = [.. view.Paths.Mounts.Select(one => Find(one.Real)?.Owner.User ?? 0)
            .Where(static user => user >= FirstPerson), 0];
        return new FileTable(new Inodes(Describe)) { Unlisted = view.Unlisted };

        Original Describe(string path)
        {
            if (Find(view.Paths.Real(path)) is not { Owner.User: var user } state) return new(Identity.Usual.Owner);
            var isFixed = view.Paths.Has(path);
            var isOwn = (isFixed && owners.Contains(user)) || (user != 0 && user == RecordedPlace.Present.User)
                || (user == 0 && SandboxFiles.IsIn(path, FileView.TemporaryFolder));

            // The project's files have other times in each clone. But Python would compile its libraries again.
            var hidesTime = state.IsFolder || (isFixed && !FileView.IsPythonLibrary(path));
            var isLent = isFixed && !isOwn && user < FirstPerson;
            return new(isOwn ? Identity.Usual.Owner : state.Owner, hidesTime ? state.Changed : null, isLent);
        }
    }

    /// <summary>Gets whether programs see a number and an owner of ours for a path: it is not the kernel's.</summary>
    public static bool Has(string? path) => path is ['/', ..]
        && (!SandboxFiles.IsKernels(path) || SandboxFiles.IsIn(path, DeviceFolder.Memory)
            || DeviceFolder.IsAdded(path));

    /// <summary>Gets the mount that has a path without links; null for none.</summary>
    public MountedVolume? MountAt(string path) => Mounts.FindLast(mount => SandboxFiles.IsIn(path, mount.Target));

    /// <summary>Gets the file system of a path without links, the path in it, and the number of its disk.</summary>
    public (Inodes Inodes, string Path, DeviceNumber Device) Locate(string path)
    {
        var name = path.EndsWith(Inodes.Deleted, StringComparison.Ordinal) ? path[..^Inodes.Deleted.Length] : path;
        var outside = SandboxFiles.IsIn(name, DeviceFolder.Top) ? MemoryDisk : FirstDisk;
        if (MountAt(name) is not { } mount) return (Inodes, path.TrimEnd('/'), new DeviceNumber(0, outside));
        var disk = new DeviceNumber(0, FirstDisk + 1 + (uint)Mounts.IndexOf(mount));
        return (mount.Volume.Inodes, path[mount.Target.Length..], disk);
    }

    /// <summary>Gets the number of the disk of any file, also of the kernel's; null for an unknown one.</summary>
    public DeviceNumber DeviceOf(string? path) => Has(path) ? Locate(path!).Device
        : new(0, 2 + (uint)Array.FindIndex(Sandbox.KernelFolders, folder => SandboxFiles.IsIn(path ?? "", folder)));

    /// <summary>Gets the file at a path without links.</summary>
    public Inode InodeAt(string path)
    {
        var (inodes, inner, _) = Locate(path);
        return inodes[inner];
    }

    /// <summary>Gets the paths that a file has or had, beginning with a known one. Those that exist are its.</summary>
    public IEnumerable<string> PathsOf(Inode file, string former)
    {
        var (inodes, inner, _) = Locate(former);
        if (inodes[inner] == file) yield return former;
        foreach (var path in inodes.PathsOf(file)) yield return MountAt(former)?.Target + path;
    }

    /// <summary>Begins again with the same files, apart from those in memory. No program runs.</summary>
    /// <param name="hasDiskFaults">Whether a fault may have changed files behind the back of programs.</param>
    public virtual void Restart(bool hasDiskFaults)
    {
        if (hasDiskFaults) Inodes.Separate();
    }
}
