using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes.Tables;

namespace Faultline.Programs.Sandboxes.Containers;

/// <summary>
/// What a host with an image has beyond one sandbox: its image, its volumes, and the owners of its files.
/// </summary>
internal sealed class Container : FileTable, IDisposable
{
    private readonly Machine _machine;

    /// <summary>Creates the volumes of a host, or joins those of other hosts.</summary>
    /// <exception cref="ProgramException">A mount or the user is not possible.</exception>
    public Container(Machine machine, ProgramOptions program) : base(OfImage(program.Image!, ""))
    {
        (_machine, Program) = (machine, program);
        AddMounts();

        // As on an engine, a shared volume gets the files of the first image that has its path.
        foreach (var (target, volume, _) in Mounts)
        {
            if (!volume.IsBlank || Image.Find(target) is not { } own || !Directory.Exists(own)) continue;
            volume.BeginWith(own, OfImage(Image, target));
            Reset(volume);
        }
    }

    /// <summary>Gets the host's first program, of the version for which this container was made.</summary>
    public ProgramOptions Program { get; private set; }

    public ContainerImage Image => Program.Image!;

    /// <summary>Gets or sets its main program, if that is its first process and runs.</summary>
    public FirstProcess? First { get => field is { Process.HasEnded: false } ? field : null; set; }

    /// <summary>Gets whether programs can only read its files outside the mounts.</summary>
    public bool IsReadOnly => Program.Features.HasFlag(ContainerFeatures.ReadOnly);

    /// <summary>
    /// Gets whether faults of the disk strike a path. They strike what only this host writes to its mounts, and its
    /// other files if it has no volume that only it may write.
    /// </summary>
    public bool IsOnDisk(string path) => MountAt(path) is { } mount
        ? mount.Volume.IsOnDiskOf(this)
        : !Mounts.Exists(static one =>
            one is { IsReadOnly: false, Volume: { Mount.Kind: MountKind.Volume, HasSeveralWriters: false } });

    /// <summary>Gets whether programs can only read a path without links.</summary>
    public bool Protects(string path) => MountAt(path)?.IsReadOnly ?? (IsReadOnly && path is "" or ['/', ..]
        && !SandboxFiles.IsKernels(path) && !path.StartsWith("/memfd:", StringComparison.Ordinal));

    /// <summary>Gets whether another container can lock or change files of this one.</summary>
    public bool SharesWith(Container other) =>
        other != this && Mounts.Exists(mount => mount.Volume.Users.Exists(user => user.Container == other));

    public override void Restart(bool hasDiskFaults)
    {
        foreach (var volume in Mounts.Select(static mount => mount.Volume))
        {
            if (volume.Mount.Kind == MountKind.Tmpfs) Reset(volume);
            if (hasDiskFaults && volume.IsOnDiskOf(this)) volume.Inodes.Separate();
        }

        base.Restart(hasDiskFaults);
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
        foreach (var mount in Mounts.Where(mount => mount.Volume.IsOnDiskOf(this))) Reset(mount.Volume);
    }

    public void Dispose()
    {
        foreach (var mount in Mounts) mount.Volume.Leave(this);
    }

    private static Inodes OfImage(ContainerImage image, string folder) => new(path =>
    {
        var whole = folder + path is [_, ..] named ? named : "/";
        return new(image.Owners.GetValueOrDefault(whole), SetIdBits: (int)image.SetIdBits.GetValueOrDefault(whole));
    });

    private static void Reset(Volume volume) => volume.Reset(
    [
        .. from user in volume.Users
           from outer in user.Container.Mounts
           where outer.Volume == volume
           from inner in user.Container.Mounts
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
            if (target == DeviceFolder.Memory || Mounts.Exists(other => other.Target == target)) continue;
            if (target is null or "" or Sandbox.NamesFile || SandboxFiles.IsKernels(target))
                throw new ProgramException(
                    $"nothing can be mounted at {mount.Target} of {Image.Name}: remove that mount");
            var volume = _machine.Hosts.Select(static host => host.Container).Append(this)
                .SelectMany(static other => other?.Mounts ?? []).Select(static other => other.Volume)
                .FirstOrDefault(other =>
                    mount.Source is not null && (other.Mount.Kind, other.Mount.Source) == (mount.Kind, mount.Source))
                ?? Create(mount, target, paths);
            volume.Users.Add((this, !mount.IsReadOnly));
            Mounts.Add(new MountedVolume(target, volume, mount.IsReadOnly));
            if (Image.Find(target) is { } covered && MountAt(target[..target.LastIndexOf('/')]) is null
                && Directory.Exists(covered) != volume.IsFolder)
            {
                throw new ProgramException(
                    $"{mount.Target} is a {(volume.IsFolder ? "file" : "folder")} in {Image.Name}, and "
                    + $"{mount.Source ?? "its mount"} is not: mount it at another path");
            }
        }

        Mounts.Sort(static (one, other) => string.CompareOrdinal(one.Target, other.Target));
    }

    private Volume Create(Mount mount, string target, ImagePaths paths)
    {
        if (mount.Kind != MountKind.Bind)
        {
            return mount.Kind == MountKind.Volume && Image.Find(target) is { } own && Directory.Exists(own)
                ? new Volume(mount, own, [], OfImage(Image, target))
                : new Volume(mount, null, [], new Inodes(_ => new(mount.Text?.Owner ?? default)));
        }

        var source = FileView.WithoutLinks(mount.Source!);
        if (SandboxFiles.IsKernels(source) || SandboxFiles.StateOf(source) is { IsFile: false, IsFolder: false })
            throw new ProgramException(
                $"{mount.Source} belongs to this machine's kernel or services: remove that mount");
        var results = _machine.Results is { } folder ? OwnFiles.OfRun(FileView.WithoutLinks(folder)) : [];
        string[] hidden =
            Directory.Exists(source) ? [.. OwnFiles.In(source), .. results, .. FileView.CompiledIn(source)] : [];

        // The user's own number differs from machine to machine.
        var owner = Accounts.Find(Program.User ?? Image.User ?? "0", Image, paths.Find).Identity.Owner;
        return new Volume(mount, Path.Exists(source) ? source : null, hidden, new Inodes(_ => new(owner)));
    }
}

/// <summary>A volume at its place in a container.</summary>
/// <param name="Target">Its path, without links.</param>
/// <param name="Volume">Its files.</param>
/// <param name="IsReadOnly">Whether programs can only read it.</param>
internal sealed record MountedVolume(string Target, Volume Volume, bool IsReadOnly);
