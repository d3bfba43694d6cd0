using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes.Containers;
using Microsoft.Win32.SafeHandles;

namespace Faultline.Programs.Sandboxes.Emulation;

/// <summary>
/// The files of a sandbox without mounts: those of this machine or of an image, each copied before its first change.
/// </summary>
/// <remarks>
/// The copies have their paths below a temporary folder. A folder is copied when a name in it changes. The copy has an empty stand-in for
/// each entry, so that the kernel can list it; the path of a stand-in still leads to the original. Volumes are changed
/// where they are.
/// </remarks>
internal sealed class CopiedFiles : SandboxFiles
{
    private const int MaxLinks = 40;

    private readonly KernelFiles _kernel;
    private readonly string[] _hidden;
    private readonly FixedPaths _paths;
    private readonly Container? _container;

    /// <summary>The folder of the originals; empty for those of this machine.</summary>
    private readonly string _lower;

    /// <summary>The volumes that have their places by now.</summary>
    private readonly List<MountedVolume> _mounts = [];

    /// <summary>The paths that have been copied or replaced. What is new in such a folder belongs to the sandbox too.</summary>
    private readonly HashSet<string> _copied = [];
    private readonly HashSet<string> _standIns = [];
    private string _root = ScratchFolders.Create();

    /// <summary>Creates the files.</summary>
    /// <param name="processes">The processes that <c>/proc</c> has.</param>
    /// <param name="view">Which files programs see.</param>
    /// <param name="container">What they see instead of this machine's files; null for none.</param>
    public CopiedFiles(ProcessNumbers processes, FileView view, Container? container)
    {
        (_container, _lower) = (container, container?.Image.Root ?? "");
        (_kernel, _hidden, _paths) = (new KernelFiles(processes), view.Hidden, view.Paths);
        foreach (var folder in view.Temporary is null || container is not null
            ? [DeviceFolder.Memory]
            : (string[])[DeviceFolder.Memory, FileView.TemporaryFolder])
            AddEmpty(folder);
        _ = Disks.SavedFile.SetMode(_root + DeviceFolder.Memory, 0b1_111_111_111);
        foreach (var folder in view.Private.Hidden) AddEmpty(folder);
        foreach (var entry in view.Private.Shown.Concat(view.Temporary ?? [])) AddStandIn(entry);
        if (container is not null) return;
        AddEmpty(FixedPaths.Top);
        foreach (var (_, seen) in _paths.Mounts) AddStandIn(seen);
        foreach (var folder in _hidden.Select(Path.GetDirectoryName).Distinct())
            Copy(Find(null, folder!, followsLink: false));
    }

    /// <summary>Gets the temporary folder with the copies.</summary>
    public string Root => _root;

    public bool HasImage => _container is not null;

    /// <summary>Gets the program of each real thread for which the kernel has started only a loader.</summary>
    public Dictionary<int, FoundFile> Programs { get; } = [];

    public override string PathOf(string outside) => WithoutRoot(_kernel.OwnPath(outside));

    public override bool IsOnDisk(string outside) => IsOwn(outside) && !IsKernels(PathOf(outside));

    public override string? Resolve(ProgramThread thread, string path, bool followsLink) =>
        Find(thread, path, followsLink) is not { State: { } state } found ? null
        : state.IsLink && followsLink ? PathOf(LinkTarget(found.Real) ?? "")
        : found.Path is "" ? "/" : found.Path;

    public override string? RealPath(string path) =>
        Find(null, path, followsLink: true) is { State: not null } found ? found.Real : null;

    /// <summary>Gets whether programs may change a file of this machine.</summary>
    public bool IsOwn(string real) =>
        IsIn(real, _root) || _mounts.Exists(mount => !mount.IsReadOnly && IsIn(real, mount.Volume.Real));

    public bool IsReadOnly(FoundFile found) => MountAt(found.Path) is { IsReadOnly: true };

    public bool IsMountPoint(FoundFile found) => _mounts.Exists(mount => mount.Target == found.Path);

    /// <summary>Gets whether a file can get another name at a path.</summary>
    public bool AreOnOneDisk(string path, string other) =>
        MountAt(Path.GetDirectoryName(path) ?? "") == MountAt(Path.GetDirectoryName(other) ?? "");

    /// <summary>Gives each volume of the container a place, so that its folder lists it.</summary>
    public void AddMounts()
    {
        foreach (var mount in _container!.Mounts)
        {
            if (mount.Volume.IsFolder) MakeFolders(mount.Target);
            else if (Find(null, mount.Target, followsLink: false).State is null) Write(mount.Target, "");

            // Read-only comes last, because one mount can be inside another.
            _mounts.Add(mount with { IsReadOnly = false });
        }

        _mounts.Clear();
        _mounts.AddRange(_container.Mounts);
    }

    /// <summary>Fills the folder of the cgroup, which is empty otherwise.</summary>
    public void AddGroup()
    {
        AddEmpty(Sandbox.GroupFolder);
        foreach (var path in Resources.GroupFiles.Paths) File.Create(_root + path).Dispose();
        _kernel.HasGroup = true;
    }

    /// <summary>Creates a folder and those above it, as far as that is possible.</summary>
    public void MakeFolders(string path)
    {
        if (Find(null, path, followsLink: true).State is not null) return;
        if (Path.GetDirectoryName(path.TrimEnd('/')) is { } parent) MakeFolders(parent);
        if (CopyWithFolder(Find(null, path, followsLink: true)) is { IsOwn: true } place)
            Directory.CreateDirectory(place.Real);
    }

    public override SafeFileHandle? Open(string path, int flags)
    {
        var found = Find(null, path, followsLink: (flags & O_NOFOLLOW) == 0);
        if ((flags & O_RDWR) != 0 || (flags & Folder) == Folder) found = Copy(found);
        return found.Error == 0 ? OpenLink(found.Real, flags) : null;
    }

    public override SafeFileHandle? OpenChanged(string path) =>
        Find(null, path, followsLink: false) is { IsOwn: true } found
            ? OpenLink(found.Real, O_PATH | O_NOFOLLOW)
            : null;

    public override SafeFileHandle? OpenOwn(string path, bool follows = false)
    {
        var found = Find(null, path, follows);
        return IsReadOnly(found) || (found = Copy(found)).IsOwn ? OpenLink(found.Real, O_PATH | O_NOFOLLOW) : null;
    }

    public override void Dispose() => ScratchFolders.Remove(_root);

    /// <summary>Takes an empty folder, because its own belongs to the run of which this is a copy.</summary>
    public void Renew(Relocation moves) => _root = moves.Replace(_root, ScratchFolders.Create());

    /// <summary>Gets the paths of all that belongs to the sandbox.</summary>
    public IEnumerable<string> OwnPaths() =>
        ChangedFiles.Below(_root)
            .Where(path => !_standIns.Contains(path) && !IsIn(path, "/proc") && !IsIn(path, "/sys"));

    /// <summary>Replaces a file, or creates it. A folder lists a new name only if the folder is a copy.</summary>
    public void Write(string path, string content)
    {
        if (HasImage || Find(null, path, followsLink: false) is { Error: 0, State: null })
        {
            // A link in its place could lead to any file of this machine.
            MakeFolders(Path.GetDirectoryName(path)!);
            var own = CopyWithFolder(Find(null, path, followsLink: false));
            if (!own.IsOwn || own.State is { IsFolder: true }) return;
            File.Delete(own.Real);
            File.WriteAllBytes(own.Real, Tracing.PathText.BytesOf(content));
            return;
        }

        Directory.CreateDirectory(_root + Path.GetDirectoryName(path));
        File.WriteAllText(_root + path, content);
        Adopt(path);
    }

    /// <summary>Follows a path as the kernel would in the sandbox.</summary>
    /// <param name="thread">Who names it; null for the tracer.</param>
    /// <param name="path">The path from the root.</param>
    /// <param name="followsLink">Whether a link at its end is followed.</param>
    public FoundFile Find(ProgramThread? thread, string path, bool followsLink)
    {
        if (HasImage || IsIn(path, _root)) path = WithoutRoot(path);
        var names = new Stack<string>(Enumerable.Reverse(path.Split('/', StringSplitOptions.RemoveEmptyEntries)));
        var (way, links) = (new Stack<FoundFile>([At("", _copied.Contains(""))]), 0);
        while (names.TryPop(out var name))
        {
            if (way.Peek().State is not { } folder) return new FoundFile(ENOENT);
            if (!folder.IsFolder && !folder.IsLink) return new FoundFile(ENOTDIR);
            if (name == ".." && way.Count > 1) way.Pop();
            if (name is "." or "..") continue;
            var found = Enter(thread, way.Peek(), name, followsLink || names.Count > 0);
            if (found.Error != 0) return found;
            if (found.State is not { IsLink: true } || (names.Count == 0 && !followsLink) || Target(found) is not { } target)
            {
                way.Push(found);
                continue;
            }

            if (++links > MaxLinks) return new FoundFile(ELOOP);
            while (target.StartsWith('/') && way.Count > 1) way.Pop();
            foreach (var next in Enumerable.Reverse(target.Split('/', StringSplitOptions.RemoveEmptyEntries))) names.Push(next);
        }

        return way.Peek();
    }

    /// <summary>Reads a link as programs see it.</summary>
    public string? Read(ProgramThread thread, FoundFile link) =>
        KernelFiles.Read(thread, link.Path) ?? ProgramAt(link)
        ?? (LinkTarget(link.Real) is not { } target ? null : IsIn(link.Path, "/proc") ? PathOf(target) : target);

    /// <summary>Gets what to open for reading. A folder of the kernel that shows too much gets a stand-in.</summary>
    public FoundFile ForListing(FoundFile found)
    {
        if (found.State is not { IsFolder: true } || _kernel.Entries(found.Path) is not { } entries) return found;
        var folder = Directory.CreateDirectory(_root + _kernel.OwnPath(found.Path));
        var stale = folder.GetDirectories().Where(former => !entries.Contains(former.Name));
        foreach (var former in found.Path == DeviceFolder.Top ? [] : stale) former.Delete(recursive: true);
        foreach (var entry in entries) folder.CreateSubdirectory(entry);
        return found with { Real = folder.FullName };
    }

    /// <summary>Makes a file or folder the sandbox's own, so that it can be changed.</summary>
    public FoundFile Copy(FoundFile found)
    {
        if (found.IsOwn || found.State is not { } state) return found;
        if (IsKernels(found.Path) || IsReadOnly(found)) return new FoundFile(EROFS);
        var copy = _root + found.Path;
        try
        {
            Directory.CreateDirectory(state.IsFolder ? copy : Path.GetDirectoryName(copy)!);
            if (state.IsFolder) AddStandIns(found);
            else File.Delete(copy);
            if (state.IsLink) File.CreateSymbolicLink(copy, LinkTarget(found.Real)!);
            else if (state.IsFile) File.Copy(found.Real, copy);
            else if (!state.IsFolder) File.Create(copy).Dispose();
            if (state.IsFolder) Directory.SetLastWriteTimeUtc(copy, Directory.GetLastWriteTimeUtc(found.Real));
        }
        catch (Exception error)
            when (error is IOException or UnauthorizedAccessException && RealLimits.Explain(error) is null)
        {
            return new FoundFile(error is IOException ? EIO : EACCES);
        }

        _standIns.Remove(found.Path);
        _copied.Add(found.Path);
        return At(found.Path, isOwn: true);
    }

    /// <summary>Makes a name the sandbox's own, with its folder and what it means, so that it can be created or removed.</summary>
    public FoundFile CopyWithFolder(FoundFile found)
    {
        if (found.Error != 0 || found.Path.Length == 0 || DeviceFolder.IsAdded(found.Path)) return Copy(found);
        var folder = Copy(Find(null, found.Path[..found.Path.LastIndexOf('/')], followsLink: false));
        return folder.Error != 0 ? folder : found.State is null ? At(found.Path, isOwn: true) : Copy(found);
    }

    /// <summary>Gets whether a folder has entries that belong to their paths, so that it cannot get another name.</summary>
    public bool IsCopiedFolder(FoundFile found) => found.State is { IsFolder: true } && (!found.IsOwn || _copied.Contains(found.Path));

    private MountedVolume? MountAt(string path) =>
        _mounts.Count == 0 ? null : _mounts.FindLast(mount => IsIn(path, mount.Target));

    private string WithoutRoot(string path)
    {
        foreach (var (target, volume, _) in _mounts)
        {
            if (IsIn(path, volume.Real)) return target + path[volume.Real.Length..];
        }

        var root = IsIn(path, _root) ? _root : _lower;
        return root == "" || !IsIn(path, root) ? _paths.Seen(path) : path == root ? "/" : path[root.Length..];
    }

    /// <summary>Gets the program that a link such as <c>/proc/7/exe</c> means; null if the kernel knows.</summary>
    private string? ProgramAt(FoundFile link) => link.Path.Split('/') is ["", "proc", .., var owner, "exe"]
        && int.TryParse(owner, out var thread) && Programs.TryGetValue(thread, out var program) ? program.Path : null;

    private FoundFile Enter(ProgramThread? thread, FoundFile folder, string name, bool followsLink)
    {
        if (_kernel.RealName(thread, folder.Path, name, followsLink) is not { } real) return new FoundFile(ENOENT);
        var path = $"{folder.Path}/{real}";
        if (DeviceFolder.IsAdded(path)) return At(path, isOwn: true);
        if (_paths.Seen(path) is var seen && seen != path) return At(seen, _copied.Contains(seen));
        return At(path, _copied.Contains(path) || (folder.IsOwn && !_standIns.Contains(path)));
    }

    /// <summary>Gets where a link leads; null if only the kernel can follow it, as to a pipe or to a file that has been removed.</summary>
    private string? Target(FoundFile link) => LinkTarget(link.Real) is not { } target ? null
        : !IsIn(link.Path, "/proc") ? target
        : target.Split('/')[0].Contains(':', StringComparison.Ordinal) || target.EndsWith(" (deleted)", StringComparison.Ordinal) ? null
        : ProgramAt(link) ?? PathOf(target);

    private FoundFile At(string path, bool isOwn)
    {
        var real = isOwn ? _root + path : Original(path);
        if (MountAt(path) is var (target, volume, isReadOnly))
            (real, isOwn) = (volume.Real + path[target.Length..], !isReadOnly);
        return new FoundFile(0, path, real, isOwn, StateOf(real));
    }

    private string Original(string path) =>
        IsKernels(path) ? path : _lower + _paths.Real(path) is [_, ..] real ? real : "/";

    private void AddEmpty(string folder)
    {
        Directory.CreateDirectory(_root + folder);
        Adopt(folder);
    }

    private void Adopt(string path)
    {
        _copied.Add(path);
        _standIns.Remove(path);
    }

    private void AddStandIns(FoundFile folder)
    {
        foreach (var entry in Directory.GetFileSystemEntries(folder.Real).Except(_hidden).Order(StringComparer.Ordinal))
            AddStandIn($"{folder.Path}/{Path.GetFileName(entry)}");
        if (OperatingSystem.IsLinux())
            File.SetUnixFileMode(_root + folder.Path, File.GetUnixFileMode(folder.Real) | UnixFileMode.UserWrite);
    }

    private void AddStandIn(string entry)
    {
        if (_copied.Contains(entry) || StateOf(Original(entry)) is not { } state || !_standIns.Add(entry)) return;
        if (state.IsFolder) Directory.CreateDirectory(_root + entry);
        else if (state.IsLink) File.CreateSymbolicLink(_root + entry, "stand-in");
        else File.Create(_root + entry).Dispose();
    }
}

/// <summary>Where a path leads.</summary>
/// <param name="Error">Why it leads nowhere; 0 if at least its folder exists.</param>
/// <param name="Path">The path in the sandbox without links; empty for the root.</param>
/// <param name="Real">The path on this machine.</param>
/// <param name="IsOwn">Whether it belongs to the sandbox, so that it may be changed.</param>
/// <param name="State">What is there; null for nothing.</param>
internal readonly record struct FoundFile(int Error, string Path = "", string Real = "", bool IsOwn = false, FileState? State = null);
