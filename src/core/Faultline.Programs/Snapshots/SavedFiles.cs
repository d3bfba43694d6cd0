using Faultline.Programs.Files;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Sandboxes.Tables;
using Faultline.Programs.Tracing;
using Microsoft.Win32.SafeHandles;

namespace Faultline.Programs.Snapshots;

/// <summary>What programs have changed in the files of a sandbox, and its shared memory.</summary>
internal sealed class SavedFiles
{
    private readonly List<(string Name, SavedEntry Top)> _trees;
    private readonly OrderedDictionary<(string Path, ulong Number), NamelessFile> _nameless = [];
    private readonly List<(long Number, SegmentState State, byte[] Content)> _segments = [];

    /// <summary>Reads all that has a name. The rest is added by those who hold it.</summary>
    /// <exception cref="IOException">A file cannot be read.</exception>
    public SavedFiles(Sandbox sandbox)
    {
        _trees = [.. sandbox.Trees.Select(static one => (one.Name, new SavedEntry(one.Tree)))];
        var keeper = sandbox.Keeper;
        foreach (var number in sandbox.SegmentNumbers.ToList())
        {
            var place = keeper.Put(default(SegmentState));
            keeper.Must(SystemCall.shmctl, number, IPC_STAT, place);
            var state = keeper.Process.Read<SegmentState>((ulong)place);
            var content = new byte[state.Size];
            Attach(keeper, number, address => keeper.Process.Read(address, content));
            _segments.Add((number, state, content));
        }
    }

    /// <summary>Gets the number of bytes that it keeps.</summary>
    public long Size => _trees.Sum(static tree => tree.Top.Size) + _nameless.Values.Sum(static file => file.Size)
        + _segments.Sum(static segment => segment.State.Size);

    /// <summary>Gets whether the kernel names a file as one that has no name.</summary>
    public static bool IsNameless(string path) => path.EndsWith(Inodes.Deleted, StringComparison.Ordinal);

    /// <summary>Gets how to find the file behind one of the kernel's links again, and saves it if necessary.</summary>
    /// <exception cref="IOException">It cannot be read.</exception>
    public FileReference Hold(Sandbox sandbox, string link)
    {
        var path = SandboxFiles.LinkTarget(link) ?? throw new IOException("an open file has disappeared");
        if (!IsNameless(path)) return new FileReference(sandbox.KeeperPath(path));
        var key = (path, SandboxFiles.StateOf(link, follows: true)!.Value.Number);
        if (!_nameless.TryGetValue(key, out var file)) _nameless[key] = file = new NamelessFile(link, sandbox.Files);
        return new FileReference("", file);
    }

    /// <summary>The same for the file behind a map. Call it after those behind descriptors have been held.</summary>
    public FileReference Hold(Sandbox sandbox, MemoryRegion region)
    {
        if (!IsNameless(region.Path)) return new FileReference(sandbox.KeeperPath(region.Path));
        var key = (region.Path, region.Number);
        if (!_nameless.TryGetValue(key, out var file)) _nameless[key] = file = new NamelessFile(region, sandbox.Files);
        return new FileReference("", file);
    }

    /// <summary>Makes everything again.</summary>
    /// <param name="sandbox">A sandbox without changes.</param>
    /// <param name="moves">Has the numbers of the files in volumes, and takes those of all others.</param>
    /// <param name="firstFree">The lowest descriptor that the keeper may use.</param>
    /// <exception cref="IOException">A file cannot be written.</exception>
    public RestoredFiles Restore(Sandbox sandbox, Relocation moves, int firstFree)
    {
        var (restored, keeper) = (new RestoredFiles(sandbox, moves, firstFree), sandbox.Keeper);
        var (made, numbers) = (new Dictionary<FileNumber, string>(), new Dictionary<FileNumber, FileNumber>());
        var trees = TreesIn(sandbox).ToList();
        RemoveDeviceLinks(keeper);
        foreach (var (tree, view) in trees) tree.Create(view, made, isTop: true);
        foreach (var (number, path) in made) numbers[number] = SandboxFiles.StateOf(path)!.Value.Id;
        foreach (var file in _nameless.Values)
            restored.Nameless[file] = restored.Keep(file.Create(sandbox, made, numbers));
        foreach (var (tree, view) in trees) tree.Finish(view);
        foreach (var (number, file) in numbers) moves.Files[number] = file;
        foreach (var (number, state, content) in _segments)
        {
            var own = restored.Segments[number] = sandbox.Recreate(number, state);
            Attach(keeper, own, address => keeper.Process.Write(address, content.AsSpan()));
        }

        return restored;
    }

    /// <summary>Finds each tree in a new sandbox. Mounts of this machine may have come or gone meanwhile.</summary>
    private IEnumerable<(SavedEntry Top, string View)> TreesIn(Sandbox sandbox)
    {
        var views = sandbox.Trees.ToLookup(static one => one.Name, static one => one.Tree.View);
        foreach (var (name, top) in _trees)
        {
            if (views[name].FirstOrDefault() is { } view) yield return (top, view);
            else if (top.HasEntries) throw new IOException("the mounts of this machine have changed");
        }
    }

    /// <summary>Removes those that programs had removed. <c>/dev</c> has no overlay that would mark them.</summary>
    private void RemoveDeviceLinks(Launcher keeper)
    {
        if (_trees.Find(static tree => tree.Name == DeviceFolder.Top).Top is not { } saved) return;
        foreach (var (name, _) in DeviceFolder.Links.Where(link => !saved.Has(link.Name)))
            keeper.Call(SystemCall.unlinkat, AT_FDCWD, keeper.Text($"{DeviceFolder.Top}/{name}"), 0);
    }

    private static void Attach(Launcher keeper, long segment, Action<ulong> use)
    {
        var address = keeper.Must(SystemCall.shmat, segment, 0, 0);
        use((ulong)address);
        keeper.Call(SystemCall.shmdt, address);
    }
}

/// <summary>Says how to find a file again.</summary>
/// <param name="Path">Its path for the keeper of its sandbox.</param>
/// <param name="Nameless">The file, if it has no path.</param>
internal readonly record struct FileReference(string Path, NamelessFile? Nameless = null);

/// <summary>The files of a sandbox that has been made again, while its keeper holds those without a name.</summary>
/// <param name="sandbox">The sandbox.</param>
/// <param name="moves">What has other names now.</param>
/// <param name="firstFree">The lowest descriptor that no program has.</param>
internal sealed class RestoredFiles(Sandbox sandbox, Relocation moves, int firstFree)
{
    public Relocation Moves => moves;

    /// <summary>Gets the descriptor of each, in the keeper and in all processes that it creates meanwhile.</summary>
    public Dictionary<NamelessFile, long> Nameless { get; } = [];

    /// <summary>Gets the kernel's number of each segment of System V, by its former one.</summary>
    public Dictionary<long, long> Segments { get; } = [];

    /// <summary>Moves a descriptor of the keeper above those of all programs.</summary>
    public long Keep(long descriptor)
    {
        if (descriptor >= firstFree) return descriptor;
        var kept = sandbox.Keeper.Must(SystemCall.fcntl, descriptor, F_DUPFD, firstFree);
        sandbox.Keeper.Queue(SystemCall.close, descriptor);
        return kept;
    }

    /// <summary>Lets a process close what it has inherited of these.</summary>
    public void Close(Launcher process) => process.Queue(SystemCall.close_range, firstFree, uint.MaxValue, 0);

    /// <summary>Gets the path by which the keeper and its descendants open a file.</summary>
    public string Inside(FileReference file) => file.Nameless is { } nameless
        ? FormattableString.Invariant($"/proc/self/fd/{Nameless[nameless]}")
        : moves.Apply(file.Path);

    /// <summary>Gets the path by which the tracer does.</summary>
    public string Outside(FileReference file) => file.Nameless is { } nameless
        ? sandbox.Keeper.Process.DescriptorLink(Nameless[nameless])
        : sandbox.Keeper.Process.ProcessFile("root") + moves.Apply(file.Path);

    /// <summary>Opens the place of a watched file, whatever its name is now; null if it is gone.</summary>
    public SafeFileHandle? Open(WatchedFile file)
    {
        foreach (var path in sandbox.Table.PathsOf(file.Inode, file.Path))
        {
            var place = Nameless.Keys.FirstOrDefault(one => one.RemovedPath == path) is { } removed
                ? SandboxFiles.OpenLink(Outside(new FileReference("", removed)), O_PATH)
                : sandbox.Files.OpenOwn(path is "" ? "/" : path);
            if (place is not null) return place;
        }

        return null;
    }

    /// <summary>Lets a process open a file.</summary>
    /// <exception cref="ProgramException">It cannot.</exception>
    public long Open(Launcher process, FileReference file, long flags)
    {
        var descriptor = process.Call(SystemCall.openat, AT_FDCWD, process.Text(Inside(file)), flags);
        if (descriptor < 0) Launcher.Check(descriptor, $"{Inside(file)} cannot be opened");
        return descriptor;
    }
}
