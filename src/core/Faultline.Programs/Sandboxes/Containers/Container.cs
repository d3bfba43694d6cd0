using Faultline.Programs.Machines;

namespace Faultline.Programs.Sandboxes.Containers;

/// <summary>
/// What a host with an image has beyond one sandbox: its image, its volumes, and the owners of its files.
/// </summary>
internal sealed class Container : IDisposable
{
    private const string MemoryFiles = "/dev/shm";

    /// <summary>The number of the image's disk. Those of the kernel's folders are lower.</summary>
    private const uint FirstDisk = 100;

    private readonly Machine _machine;
    private readonly List<MountedVolume> _mounts = [];

    /// <summary>Creates the volumes of a host, or joins those of other hosts.</summary>
    /// <exception cref="ProgramException">A mount or the user is not possible.</exception>
    public Container(Machine machine, ProgramOptions program)
    {
        (_machine, Program, Inodes) = (machine, program, OfImage(program.Image!, ""));
        AddMounts();
    }

    /// <summary>Gets the host's first program, of the version for which this container was made.</summary>
    public ProgramOptions Program { get; private set; }

    public ContainerImage Image => Program.Image!;

    /// <summary>Gets its mounts, each after those above it.</summary>
    public IReadOnlyList<MountedVolume> Mounts => _mounts;

    /// <summary>Gets the owners of the files outside its mounts.</summary>
    private Inodes Inodes { get; set; }

    /// <summary>Gets whether programs see a number and an owner of ours for a path: it is not the kernel's.</summary>
    public static bool Has(string? path) =>
        path is ['/', ..] && (!SandboxFiles.IsKernels(path) || SandboxFiles.IsIn(path, MemoryFiles));

    /// <summary>Gets the mount that has a path without links; null for none.</summary>
    public MountedVolume? MountAt(string path) => _mounts.FindLast(mount => SandboxFiles.IsIn(path, mount.Target));

    /// <summary>Gets the file system of a path without links, the path in it, and the number of its disk.</summary>
    public (Inodes Inodes, string Path, DeviceNumber Device) Locate(string path)
    {
        var name = path.EndsWith(Inodes.Deleted, StringComparison.Ordinal) ? path[..^Inodes.Deleted.Length] : path;
        if (MountAt(name) is not { } mount) return (Inodes, path.TrimEnd('/'), new DeviceNumber(0, FirstDisk));
        var disk = new DeviceNumber(0, FirstDisk + 1 + (uint)_mounts.IndexOf(mount));
        return (mount.Volume.Inodes, path[mount.Target.Length..], disk);
    }

    /// <summary>Gets the file at a path without links.</summary>
    public Inode InodeAt(string path)
    {
        var (inodes, inner, _) = Locate(path);
        return inodes[inner];
    }

    /// <summary>
    /// Gets whether faults of the disk strike a path. They strike what only this host writes to its mounts, and its
    /// other files if it has no such volume.
    /// </summary>
    public bool IsOnDisk(string path) => MountAt(path) is { } mount
        ? mount.Volume.IsOnDiskOf(this)
        : !_mounts.Exists(one => one.Volume.Mount.Kind == MountKind.Volume && one.Volume.IsOnDiskOf(this));

    /// <summary>Gets whether another container can lock or change files of this one.</summary>
    public bool SharesWith(Container other) =>
        other != this && _mounts.Exists(mount => mount.Volume.Users.Exists(user => user.Container == other));

    /// <summary>Begins again with the same files, apart from those in memory. No program runs.</summary>
    /// <param name="hasDiskFaults">Whether a fault may have changed files behind the back of programs.</param>
    public void Restart(bool hasDiskFaults)
    {
        foreach (var volume in _mounts.Select(static mount => mount.Volume))
        {
            if (volume.Mount.Kind == MountKind.Tmpfs) Reset(volume);
            if (hasDiskFaults && volume.IsOnDiskOf(this)) volume.Inodes.Separate();
        }

        if (hasDiskFaults) Inodes.Separate();
    }

    /// <summary>Becomes a new container with the same volumes. It then needs a new sandbox.</summary>
    public void Renew(ProgramOptions version)
    {
        (Program, Inodes) = (version with { Image = version.Image ?? Image }, OfImage(version.Image ?? Image, ""));
        AddMounts();
    }

    /// <summary>Puts the volumes on the host's disk back to their beginning.</summary>
    public void LoseDisk()
    {
        foreach (var mount in _mounts.Where(mount => mount.Volume.IsOnDiskOf(this))) Reset(mount.Volume);
    }

    public void Dispose()
    {
        foreach (var mount in _mounts) mount.Volume.Leave(this);
    }

    private static Inodes OfImage(ContainerImage image, string folder) =>
        new(path => image.Owners.GetValueOrDefault(folder + path is [_, ..] whole ? whole : "/"));

    private static void Reset(Volume volume) => volume.Reset(
    [
        .. from user in volume.Users
           from outer in user.Container._mounts
           where outer.Volume == volume
           from inner in user.Container._mounts
           where inner != outer && SandboxFiles.IsIn(inner.Target, outer.Target)
           select inner.Target[outer.Target.Length..],
    ]);

    private void AddMounts()
    {
        var paths = new ImagePaths(Image, Program.Mounts);
        var ofImage = Image.Volumes.Select(static path => new Mount(MountKind.Volume, null, path));
        foreach (var mount in Program.Mounts.Concat(ofImage))
        {
            var target = paths.WithoutLinks(mount.Target);
            if (target == MemoryFiles || _mounts.Exists(other => other.Target == target)) continue;
            if (target is null or "" or Sandbox.NamesFile || SandboxFiles.IsKernels(target))
                throw new ProgramException(
                    $"nothing can be mounted at {mount.Target} of {Image.Name}: remove that mount");
            var volume = _machine.Hosts.Select(static host => host.Container).Append(this)
                .SelectMany(static other => other?._mounts ?? []).Select(static other => other.Volume)
                .FirstOrDefault(other =>
                    mount.Source is not null && (other.Mount.Kind, other.Mount.Source) == (mount.Kind, mount.Source))
                ?? Create(mount, target, paths);
            volume.Users.Add((this, !mount.IsReadOnly));
            _mounts.Add(new MountedVolume(target, volume, mount.IsReadOnly));
            if (Image.Find(target) is { } covered && MountAt(target[..target.LastIndexOf('/')]) is null
                && Directory.Exists(covered) != volume.IsFolder)
            {
                throw new ProgramException(
                    $"{mount.Target} is a {(volume.IsFolder ? "file" : "folder")} in {Image.Name}, and "
                    + $"{mount.Source ?? "its mount"} is not: mount it at another path");
            }
        }

        _mounts.Sort(static (one, other) => string.CompareOrdinal(one.Target, other.Target));
    }

    private Volume Create(Mount mount, string target, ImagePaths paths)
    {
        if (mount.Kind != MountKind.Bind)
        {
            return mount.Kind == MountKind.Volume && Image.Find(target) is { } own && Directory.Exists(own)
                ? new Volume(mount, own, [], OfImage(Image, target))
                : new Volume(mount, null, [], new Inodes(_ => mount.Text?.Owner ?? default));
        }

        var source = FileView.WithoutLinks(mount.Source!);
        if (SandboxFiles.IsKernels(source) || SandboxFiles.StateOf(source) is { IsFile: false, IsFolder: false })
            throw new ProgramException(
                $"{mount.Source} belongs to this machine's kernel or services: remove that mount");
        var results = _machine.Results is { } folder ? OwnFiles.OfRun(FileView.WithoutLinks(folder)) : [];
        string[] hidden = Directory.Exists(source) ? [.. OwnFiles.In(source), .. results] : [];

        // The user's own number differs from machine to machine.
        var owner = Accounts.Find(Program.User ?? Image.User ?? "0", Image, paths.Find).Identity.Owner;
        return new Volume(mount, Path.Exists(source) ? source : null, hidden, new Inodes(_ => owner));
    }
}

/// <summary>A volume at its place in a container.</summary>
/// <param name="Target">Its path, without links.</param>
/// <param name="Volume">Its files.</param>
/// <param name="IsReadOnly">Whether programs can only read it.</param>
internal sealed record MountedVolume(string Target, Volume Volume, bool IsReadOnly);
