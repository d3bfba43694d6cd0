using Faultline.Programs.Sandboxes;
using Faultline.Programs.Sandboxes.Tables;
using Faultline.Programs.Tracing;
using Microsoft.Win32.SafeHandles;

namespace Faultline.Programs.Snapshots;

/// <summary>A file that is open or mapped and has no name: it has been removed, or exists in memory only.</summary>
internal sealed class NamelessFile
{
    private const string InMemory = "/memfd:";

    /// <summary>The most bytes that the name of a file in memory can have.</summary>
    private const int MaxName = 249;

    /// <summary>The path that it had in its sandbox, or its name in memory.</summary>
    private readonly string _name;

    /// <summary>Null if it is made again in memory.</summary>
    private readonly SavedEntry? _removed;

    private readonly FileNumber? _number;
    private readonly long _seals;

    /// <summary>Describes a file of which only maps are left. Its content has to be added.</summary>
    public NamelessFile(MemoryRegion region, SandboxFiles files)
    {
        var path = region.Path[..^Inodes.Deleted.Length];
        _name = path.StartsWith(InMemory, StringComparison.Ordinal)
            ? path[InMemory.Length..]
            : RegionText.StandIn + files.PathOf(path);
        while (PathText.BytesOf(_name).Length > MaxName) _name = _name[..^1];
    }

    /// <summary>Reads a file that somebody has open.</summary>
    /// <param name="link">The kernel's link to it.</param>
    /// <param name="files">The files of its sandbox.</param>
    /// <exception cref="IOException">It cannot be read.</exception>
    public NamelessFile(string link, SandboxFiles files)
    {
        var path = SandboxFiles.LinkTarget(link)![..^Inodes.Deleted.Length];
        var state = SandboxFiles.StateOf(link, follows: true)!.Value;
        (_number, HasContent) = (state.Id, true);
        if (path.StartsWith(InMemory, StringComparison.Ordinal))
            (_name, Content, Length) = (path[InMemory.Length..], SparseBytes.Of(link, state.Size), state.Size);
        else (_name, _removed) = (files.PathOf(path), new SavedEntry(new FileTree(link, link), follows: true));
        using var inMemory = _removed is null ? SandboxFiles.OpenLink(link, O_RDONLY) : null;
        if (inMemory is not null) _seals = Libc.Call(SystemCall.fcntl, inMemory.Number, F_GET_SEALS);
    }

    /// <summary>Gets whether it has been read through a descriptor.</summary>
    public bool HasContent { get; }

    /// <summary>Gets the kernel's name for it in its sandbox, if it was removed from a folder.</summary>
    public string? RemovedPath => _removed is null ? null : _name + Inodes.Deleted;

    public SparseBytes Content { get; } = new();

    public long Length { get; set; }

    /// <summary>Gets the number of bytes that it keeps.</summary>
    public long Size => _removed?.Size ?? Content.Size;

    /// <summary>Makes it again.</summary>
    /// <param name="sandbox">Its sandbox.</param>
    /// <param name="made">The path of each file that has been made again, by its former number.</param>
    /// <param name="numbers">Takes its number, by its former one.</param>
    /// <returns>The descriptor by which the sandbox's keeper holds it.</returns>
    public long Create(Sandbox sandbox, Dictionary<FileNumber, string> made, Dictionary<FileNumber, FileNumber> numbers)
    {
        var held = _removed is null ? CreateInMemory(sandbox.Keeper) : CreateRemoved(sandbox, _removed, made);
        var link = sandbox.Keeper.Process.DescriptorLink(held);
        if (_number is { } former) numbers[former] = SandboxFiles.StateOf(link, follows: true)!.Value.Id;
        return held;
    }

    /// <summary>Queues the call that gives it its seals. They can forbid maps, so those come first.</summary>
    public void Seal(Launcher keeper, long held)
    {
        if (_seals > 0) keeper.QueueOptional(SystemCall.fcntl, held, F_ADD_SEALS, _seals);
    }

    private long CreateInMemory(Launcher keeper)
    {
        var held = keeper.Must(SystemCall.memfd_create, keeper.Text(_name), MFD_ALLOW_SEALING);
        using var file = SandboxFiles.OpenLink(keeper.Process.DescriptorLink(held), O_RDWR)
            ?? throw SandboxFiles.NotOpened(_name);
        RandomAccess.SetLength(file, Length);
        Content.WriteTo(file);
        return held;
    }

    /// <summary>It gets its name for a moment, in the nearest folder that is left.</summary>
    private long CreateRemoved(Sandbox sandbox, SavedEntry removed, Dictionary<FileNumber, string> made)
    {
        var parent = Path.GetDirectoryName(_name) ?? "/";
        while (sandbox.Files.StateAt(parent) is not { IsFolder: true }) parent = Path.GetDirectoryName(parent) ?? "/";
        using var place = sandbox.Files.Open(parent, SandboxFiles.Folder) ?? throw SandboxFiles.NotOpened(parent);
        try
        {
            return CreateIn(place, Path.GetFileName(_name), sandbox, removed, made);
        }
        catch (IOException) when (made.TryGetValue(removed.Number, out var otherName))
        {
            // It still has another name, as git's objects do, and no hard link can cross a mount.
            using var beside = SandboxFiles.OpenLink(Path.GetDirectoryName(otherName)!, SandboxFiles.Folder)
                ?? throw SandboxFiles.NotOpened(otherName);
            return CreateIn(beside, ".removed", sandbox, removed, made);
        }
    }

    private static long CreateIn(
        SafeFileHandle place, string name, Sandbox sandbox, SavedEntry removed, Dictionary<FileNumber, string> made)
    {
        var held = -1L;
        var folder = FormattableString.Invariant($"/proc/self/fd/{place.DangerousGetHandle()}");
        SavedEntry.WithoutEntry(folder, name, () =>
        {
            var (keeper, path) = (sandbox.Keeper, $"{folder}/{name}");
            removed.Create(path, made.Where(one => one.Key == removed.Number).ToDictionary());
            removed.Finish(path);
            var own = keeper.Text($"{sandbox.KeeperPath(SandboxFiles.PathOf(place))}/{name}");
            held = keeper.Must(SystemCall.openat, AT_FDCWD, own, O_PATH | O_NOFOLLOW);
            if (SandboxFiles.StateOf(path) is { IsFolder: true }) Directory.Delete(path);
            else File.Delete(path);
        });
        return held;
    }
}
