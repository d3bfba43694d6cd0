using Faultline.Programs.Calls;
using Faultline.Programs.Sandboxes.Containers;
using Faultline.Programs.Sandboxes.Emulation;
using Faultline.Programs.Sandboxes.Numbers;
using Faultline.Programs.Sandboxes.Tables;
using Faultline.Programs.Sockets;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sandboxes;

/// <summary>A sandbox that the kernel keeps, with namespaces and mounts. Changes to files exist in memory only.</summary>
/// <remarks>The kernel ends its first process with the tracer, and everything in the sandbox with it.</remarks>
internal sealed partial class KernelSandbox : Sandbox
{
    /// <summary>Reading leaves no trace: the kernel would write the real time.</summary>
    private const int NoAccessTimes = MS_NOATIME;

    private const int MaxForeignFolders = 300;

    /// <summary>The new file system is put together where the old one has its processes, which the sandbox replaces anyway.</summary>
    private const string Workshop = "/proc";

    /// <summary>Where the sandbox has its root, as seen from outside.</summary>
    public const string Root = Workshop + "/root";
    private const string HostNames = Workshop + "/hosts";
    private const string Resolver = Workshop + "/resolver";
    private const string Masks = Workshop + "/masks";
    private const string Copies = Workshop + "/copies";
    private const string Covers = Workshop + "/covers";
    private const string Temporary = Workshop + FileView.TemporaryFolder;

    /// <summary>File systems that are known to hold files of users. Most others belong to the kernel.</summary>
    private static readonly string[] DiskTypes =
        ["ext2", "ext3", "ext4", "xfs", "btrfs", "zfs", "f2fs", "overlay", "tmpfs", "9p", "virtiofs", "nfs", "nfs4"];

    /// <summary>Files with which root controls the real kernel.</summary>
    private static readonly string[] KernelSettings = ["/proc/sys", "/proc/sysrq-trigger", "/proc/irq", "/proc/bus", "/proc/fs"];

    private static readonly byte[] OwnFilter = CallFilter.With(WriteAccess.Stops, CallFilter.Create(TableCalls.Stops));

    /// <summary>Only a container that has the features of an engine pays for these stops.</summary>
    private static readonly byte[] EngineFilter =
        CallFilter.Create(static row => row.Emulated is Emulated.Numbers or Emulated.Paths || TableCalls.Stops(row));

    private readonly Launcher _outer = new();
    private readonly Launcher _first;

    /// <summary>
    /// Where files of users begin, parents first, and whether the kernel has allowed a layer for changes.
    /// </summary>
    private readonly List<(string Place, bool HasLayer)> _places = [];

    private readonly FixedPaths _paths;
    private readonly LiveSandbox? _live;
    private NumberTable? _numbers;

    /// <summary>Creates the sandbox.</summary>
    /// <param name="hostName">The name of its machine.</param>
    /// <param name="names">The names of other hosts, as lines of <c>/etc/hosts</c>.</param>
    /// <param name="memory">The space for changed files in MiB.</param>
    /// <param name="view">Which files its programs see.</param>
    /// <param name="table">What they see of these files, or the container that it shows instead.</param>
    /// <param name="folders">Where programs are likely to write.</param>
    /// <param name="place">Where the run was recorded; null for here.</param>
    /// <param name="live">What differs for programs that run on the real kernel; null for simulated ones.</param>
    /// <exception cref="ProgramException">This machine does not allow it.</exception>
    public KernelSandbox(
        string hostName, string names, int memory, FileView view, FileTable table, IEnumerable<string> folders,
        RecordedPlace? place = null, LiveSandbox? live = null) : base(table)
    {
        (_paths, _live) = (view.Paths, live);
        if (Container is { Program.Features: not ContainerFeatures.None }) _numbers = new NumberTable(keeper: 1);
        var asRoot = RecordedPlace.Present.User == 0;
        var parts = CLONE_NEWNS | CLONE_NEWUTS | CLONE_NEWIPC | CLONE_NEWPID | CLONE_NEWNET
            | (asRoot ? 0 : CLONE_NEWUSER);
        LauncherFiles.CheckPermission(_outer.Call(SystemCall.personality, ADDR_NO_RANDOMIZE));
        LauncherFiles.CheckPermission(_outer.Call(SystemCall.unshare, parts));
        if (!asRoot) MapUser(_outer.Process);
        _first = _outer.Fork();

        // The root of a user namespace has no more rights to this machine's files and mounts than an ordinary user.
        var ownsMachine = asRoot && !IsInUserNamespace();
        string[] ways = ownsMachine ? [] :
        [
            .. folders.Concat(FoldersOfOthers(_paths)).SelectMany(WayTo).Union(PlaceMounts.WaysTo(place))
                .Where(way => !Array.Exists(view.Hidden, hidden => SandboxFiles.IsIn(way, hidden))),
        ];
        _first.Mount("/", null, null, MS_PRIVATE | MS_REC, null);
        if (live?.Device is var (device, type)) _first.Mount(Workshop, device, type, 0, null);
        else _first.Mount(Workshop, "tmpfs", "tmpfs", 0, $"size={memory}m,mode=755");
        _first.MakeFolder(Root);
        var image = Container is null ? null
            : new ImageMounts(_first, Container, ImageLayer, IsInMemory ? null : Workshop + "/volume");
        if (image is null) SetUpFiles(memory, view, names, ownsMachine, ways, folders);
        else _places.Add(("/", true));
        AddKernelFolders();
        var copies = place is null ? null : new PlaceMounts(_first, place, Copies);

        // A script can create a private mount namespace only if its root directory is a mount point.
        if (live?.KeepsRights == true) _first.Mount(Root, Root, null, MS_BIND | MS_REC, null);
        Launcher.Check(_first.Call(SystemCall.chroot, _first.Text(Root)), "the root directory cannot be changed");
        _first.Call(SystemCall.chdir, _first.Text("/"));
        image?.Finish(hostName, names);
        copies?.Mount();
        if (image is null) AddFixedPaths(memory);
        if (live?.KeepsRights != true) DropRights(mayChangeRoot: asRoot || Container is not null);
        _first.Call(SystemCall.sethostname, _first.Text(hostName), hostName.Length);
        _first.IgnoreChildren();
        Files = new MountedFiles(_first.Process, _paths);
        if (image is null) _paths.AddLinks(this);
    }

    public override SandboxFiles Files { get; }

    public override Launcher Keeper => _first;

    public override NumberTable? Numbers => _numbers;

    /// <summary>Gets a process with its user's rights, whose network namespace may change.</summary>
    public Launcher Outer => _outer;

    public override IEnumerable<string> FileSystems =>
        new[] { Workshop, Temporary, Root + "/dev", Root + "/dev/shm" }
            .Concat(Container is null && IsInMemory ? [Root + FixedPaths.Top] : []).Select(Outside);

    protected override byte[] UsualFilter => _live?.Filter ?? (_numbers is null ? OwnFilter : EngineFilter);

    private bool IsInMemory => _live?.Device is null;

    private string ImageLayer => LayerOf(IsInMemory ? 0 : _live!.Generation);

    public override Tracee Start(string path, ProgramOptions program)
    {
        var thread = _first.Start(path, program, Filter);
        _numbers?.Add(KernelsNumber(thread));
        return thread;
    }

    public override void MakeFolders(string path) => _first.MakeFolders(path);

    /// <summary>
    /// Gets whether programs can only read in a folder, because the kernel allows no layer for changes there.
    /// </summary>
    public bool IsReadOnly(string folder) =>
        _places.FindLast(one => (folder + "/").StartsWith(one.Place.TrimEnd('/') + "/", StringComparison.Ordinal))
            is { Place: not null, HasLayer: false };

    public override void WriteFile(string path, string text) => _first.WriteFile(path, text);

    public override IEnumerable<string> ChangedPaths()
    {
        var layers = _places.Select(
            (one, i) => (Place: one.Place.TrimEnd('/'), Layer: (i == 0 ? ImageLayer : LayerOf(i)) + "/changes"))
            .Append((Place: "", Layer: Copies + "/changes")).Append((Place: "", Layer: Covers))
            .Append((Place: FileView.TemporaryFolder, Layer: Temporary));
        var disk = SandboxFiles.StateOf(Outside(Temporary))?.Device;

        // The entries of /tmp that programs see are mounted there, and have their changes in a layer.
        return layers.Where(one => Directory.Exists(Outside(one.Layer))).SelectMany(one =>
            ChangedFiles.Below(Outside(one.Layer))
                .Where(path => one.Layer != Temporary
                    || SandboxFiles.StateOf(Outside(Temporary + path))?.Device == disk)
                .Select(path => _paths.Seen(one.Place + path)));
    }

    public override void ClearMemory()
    {
        foreach (var segment in SegmentNumbers.ToList()) _first.Call(SystemCall.shmctl, segment, IPC_RMID, 0);
        DeviceFolder.Clear(Outside(Root + DeviceFolder.Top));
        foreach (var (name, target) in DeviceFolder.Links)
        {
            var path = $"{DeviceFolder.Top}/{name}";
            if (SandboxFiles.LinkTarget(Outside(Root + path)) == target) continue;
            _first.Call(SystemCall.unlinkat, AT_FDCWD, _first.Text(path), 0);
            _first.MakeLink(path, target);
        }
    }

    public override void Dispose()
    {
        Files.Dispose();

        // The first process ends only when all others of the sandbox have been waited for.
        var left = new HashSet<int>();
        foreach (var launcher in (Launcher[])[_first, _outer])
        {
            if (Libc.Kill(launcher.Process.Id, SIGKILL) == 0) left.Add(launcher.Process.Id);
        }

        while (left.Count > 0 && Tracee.WaitAny(out var status) is var ended and >= 0)
        {
            if (!left.Contains(ended)) _live?.Stray(ended, status);
            else if (status.HasEnded) left.Remove(ended);
        }
    }

    protected override bool? TryFinish(KernelCall call)
    {
        var result = TableCalls.Answer(call, Table);
        if (_numbers is not null) result ??= NumberCalls.Answer(call, _numbers) ?? ProcessPaths.Answer(call, _numbers);
        return DescriptorLinks.Correct(call, result) is { } value ? call.Return(value) : null;
    }

    private static string LayerOf(int place) => FormattableString.Invariant($"{Workshop}/{place}");

    /// <summary>Gets a path of the workshop as this process can use it.</summary>
    private string Outside(string path) => _outer.Process.ProcessFile("root") + path;

    /// <summary>Only outside any such namespace do all users have their own numbers.</summary>
    private static bool IsInUserNamespace() => File.Exists("/proc/self/uid_map")
        && File.ReadAllText("/proc/self/uid_map").Split(' ', StringSplitOptions.RemoveEmptyEntries)
            is not ["0", "0", "4294967295\n"];

    /// <summary>Lets an ordinary user set up a sandbox. Inside, the kernel takes that user for root.</summary>
    private static void MapUser(Tracee process)
    {
        File.WriteAllText(process.ProcessFile("setgroups"), "deny");
        var (user, group) = RecordedPlace.Present;
        File.WriteAllText(process.ProcessFile("uid_map"), FormattableString.Invariant($"0 {user} 1"));
        File.WriteAllText(process.ProcessFile("gid_map"), FormattableString.Invariant($"0 {group} 1"));
    }

    /// <summary>Gives the sandbox a copy of all files that costs nothing: what programs change is kept in memory.</summary>
    private void SetUpFiles(
        int memory, FileView view, string names, bool asRoot, string[] ways, IEnumerable<string> folders)
    {
        var places = Disks([.. folders.Concat(_paths.Mounts.Select(static one => one.Real)).SelectMany(WayTo)]);
        var masks = view.Hidden.ToDictionary(static path => path, static string? (_) => null);
        foreach (var (path, text) in AccountFiles()) masks[path] = text;
        if (!asRoot) places = new RootFrame(_first, ways, view.Temporary, masks).Make(places);
        var masked = AddMasks(masks, places);
        for (var i = 0; i < places.Count; i++)
        {
            var (place, layer) = (places[i], LayerOf(i));
            _first.MakeFolder(layer);
            _first.MakeFolder(layer + "/changes", SandboxFiles.StateOf(place)?.Mode ?? ~0);

            // The kernel cannot copy a folder of another user into the layer, which it would before any change below it (EOVERFLOW).
            foreach (var way in ways.Where(way => way.StartsWith(place + "/", StringComparison.Ordinal)))
                _first.MakeFolder($"{layer}/changes{way[place.Length..]}", SandboxFiles.StateOf(way)?.Mode ?? ~0);

            var lower = masked.Contains(i) ? $"{Masks}/{i}:{place}" : place;
            _places.Add((place, _first.TryLayer(Root + place, lower, layer) >= 0));
            if (!_places[^1].HasLayer)
            {
                // A mount below /tmp has no place if its entry is hidden.
                if (_first.TryMount(Root + place, place, null, MS_BIND | MS_REC, null) is var result and not -ENOENT)
                    LauncherFiles.CheckPermission(result);
                _first.TryMount(Root + place, null, null, MS_BIND | MS_REMOUNT | MS_RDONLY, null);
            }
        }

        if (view.Temporary is { } entries) AddTemporaryFolder(memory, entries);
        if (view.Private.Hidden is [_, ..]) Cover(view.Private, memory);
        _first.WriteFile(HostNames, OwnNames + names);
        _first.TryMount(Root + NamesFile, HostNames, null, MS_BIND, null);
        _first.WriteFile(Resolver, NameServer.Settings);
        using (var file = SandboxFiles.OpenLink(ResolverFile, O_PATH))
            _first.TryMount(
                Root + (file is null ? ResolverFile : SandboxFiles.PathOf(file)), Resolver, null, MS_BIND, null);
    }

    /// <summary>Mounts folders a second time. The first process has its new root by now.</summary>
    private void AddFixedPaths(int memory)
    {
        _first.MakeFolder(FixedPaths.Top);
        if (IsInMemory) _first.Mount(FixedPaths.Top, "tmpfs", "tmpfs", NoAccessTimes, $"size={memory}m,mode=755");
        foreach (var (real, seen) in _paths.Mounts)
        {
            _first.MakeFolders(seen);
            Launcher.Check(_first.TryMount(seen, real, null, MS_BIND | MS_REC, null), $"{real} cannot be mounted");
        }
    }

    private void AddKernelFolders()
    {
        AddDevices();
        _first.Mount(Root + "/proc", "proc", "proc", 0, null);
        _first.TryMount(Root + "/sys", "/sys", null, MS_BIND | MS_REC, null);
        _first.TryMount(Root + GroupFolder, "tmpfs", "tmpfs", 0, "mode=755");
        foreach (var path in Table.HasGroup ? Resources.GroupFiles.Paths : []) _first.WriteFile(Root + path, "");
        _first.Protect(Root + "/sys");
        foreach (var file in KernelSettings)
        {
            if (_first.TryMount(Root + file, Root + file, null, MS_BIND | MS_REC, null) >= 0)
                _first.Protect(Root + file);
        }
    }

    /// <summary>Makes layers that give files another text, or hide them if there is none.</summary>
    /// <returns>Which places have one.</returns>
    private HashSet<int> AddMasks(Dictionary<string, string?> files, List<string> places)
    {
        var (masked, made) = (new HashSet<int>(), new HashSet<string>());
        _first.MakeFolder(Masks);
        foreach (var (path, text) in files)
        {
            var i = places.FindLastIndex(place => path.StartsWith(place.TrimEnd('/') + "/", StringComparison.Ordinal));
            if (i < 0 || SandboxFiles.IsKernels(path)) continue;
            var (layer, start) = ($"{Masks}/{i}", places[i].TrimEnd('/').Length);
            if (masked.Add(i)) _first.MakeFolder(layer);
            foreach (var way in WayTo(Path.GetDirectoryName(path)!).Where(way => way.Length > Math.Max(start, 1)))
            {
                var copy = layer + way[start..];
                if (!made.Add(copy) || SandboxFiles.StateOf(way) is not { } state) continue;
                _first.MakeFolder(copy);
                _first.Call(SystemCall.fchownat, AT_FDCWD, _first.Text(copy), state.Owner.User, state.Owner.Group, 0);
                _first.Call(SystemCall.fchmodat, AT_FDCWD, _first.Text(copy), state.Mode & ~S_IFMT);
            }

            // For an overlay, the device 0 means that the layers below have no such file.
            if (text is null) _first.Call(SystemCall.mknodat, AT_FDCWD, _first.Text(layer + path[start..]), S_IFCHR, 0);
            else _first.WriteFile(layer + path[start..], text);
        }

        return masked;
    }

    /// <summary>Covers <c>/tmp</c> with an empty folder, which gets some of its entries.</summary>
    private void AddTemporaryFolder(int memory, string[] entries)
    {
        _first.MakeFolder(Temporary, 0b1_111_111_111);
        if (IsInMemory) _first.Mount(Temporary, "tmpfs", "tmpfs", NoAccessTimes, $"size={memory}m,mode=1777");
        foreach (var entry in entries)
        {
            if (SandboxFiles.LinkTarget(entry) is { } target)
            {
                _first.MakeLink(Workshop + entry, target);
                continue;
            }

            if (Directory.Exists(entry)) _first.MakeFolder(Workshop + entry);
            else _first.WriteFile(Workshop + entry, "");
            _first.TryMount(Workshop + entry, Root + entry, null, MS_BIND | MS_REC, null);
        }

        _first.TryMount(Root + FileView.TemporaryFolder, Temporary, null, MS_BIND | MS_REC, null);
    }

    /// <summary>Mounts an empty folder over each private one. Unlike a mask, that works without a layer too.</summary>
    private void Cover(PrivateFolders folders, int memory)
    {
        const string aside = Workshop + "/shown";
        _first.MakeFolder(Covers);
        if (IsInMemory) _first.Mount(Covers, "tmpfs", "tmpfs", NoAccessTimes, $"size={memory}m,mode=755");
        foreach (var folder in folders.Shown) Show(Root + folder, aside + folder);
        foreach (var folder in folders.Hidden)
        {
            _first.MakeFolders(Covers + folder);
            if (_first.TryMount(Root + folder, Covers + folder, null, MS_BIND, null) is var result and not -ENOENT)
                Launcher.Check(result, $"{folder} cannot be hidden");
        }

        foreach (var folder in folders.Shown) Show(aside + folder, Root + folder);

        void Show(string folder, string place)
        {
            _first.MakeFolders(place);
            _first.TryMount(place, folder, null, MS_BIND | MS_REC, null);
        }
    }

    /// <summary>Adds the devices that mean nothing but themselves. Disks, for example, are missing.</summary>
    private void AddDevices()
    {
        const string devices = Root + "/dev";
        _first.Mount(devices, "tmpfs", "tmpfs", 0, "mode=755");
        foreach (var name in DeviceFolder.Devices)
        {
            _first.Queue(SystemCall.mknodat, AT_FDCWD, _first.Text($"{devices}/{name}"), S_IFREG);
            _first.Queue(SystemCall.mount, _first.Text($"/dev/{name}"), _first.Text($"{devices}/{name}"), 0, MS_BIND);
        }

        foreach (var (name, target) in DeviceFolder.Links)
            _first.Queue(SystemCall.symlinkat, _first.Text(target), AT_FDCWD, _first.Text($"{devices}/{name}"));
        foreach (var folder in (string[])["shm", "pts"])
            _first.Queue(SystemCall.mkdirat, AT_FDCWD, _first.Text($"{devices}/{folder}"), 0b111_101_101);
        if (_live?.KeepsRights == true) AddLoopDevices(devices);
        _first.TryMount(devices + "/shm", "tmpfs", "tmpfs", NoAccessTimes, "mode=1777");
        _first.TryMount(devices + "/pts", "devpts", "devpts", 0, "newinstance,ptmxmode=0666,mode=0620");
    }

    /// <summary>Only root can make these. The numbers are those of <c>devices.txt</c>.</summary>
    private void AddLoopDevices(string devices)
    {
        const int loop = 7 << 8, control = (10 << 8) | 237, count = 64, mode = 0b110_000_000;
        _first.Call(SystemCall.mknodat, AT_FDCWD, _first.Text(devices + "/loop-control"), S_IFCHR | mode, control);
        for (var i = 0; i < count; i++)
            _first.Call(SystemCall.mknodat, AT_FDCWD, _first.Text($"{devices}/loop{i}"), S_IFBLK | mode, loop + i);
    }

    /// <summary>Takes away what would let programs of root change the real machine, such as its clock. They cannot get it back.</summary>
    /// <param name="mayChangeRoot">Whether they keep <c>chroot</c>, with which a hostile one can leave.</param>
    private void DropRights(bool mayChangeRoot)
    {
        const int count = 64;
        for (var right = 0; right < count; right++)
        {
            if ((Capabilities.OfRoot & (1UL << right)) == 0 || (right == CAP_SYS_CHROOT && !mayChangeRoot))
                _first.QueueOptional(SystemCall.prctl, PR_CAPBSET_DROP, right);
        }
    }

    /// <summary>Gets the folders of a project that belongs to another user. Programs take them for their own.</summary>
    private static IEnumerable<string> FoldersOfOthers(FixedPaths paths) => paths.Mounts
        .Where(static one => SandboxFiles.StateOf(one.Real)?.Owner.User != RecordedPlace.Present.User)
        .SelectMany(static one => FileView.FoldersIn(one.Real, depth: 3).Take(MaxForeignFolders));

    /// <summary>Gets the folders that lead to a folder, without links, from the root down to itself. None if it does not exist.</summary>
    private static IEnumerable<string> WayTo(string folder)
    {
        using var open = Directory.Exists(folder) ? SandboxFiles.OpenLink(folder, O_PATH) : null;
        if (open is null) return [];
        var names = SandboxFiles.PathOf(open).Split('/');
        return Enumerable.Range(2, names.Length - 1).Select(count => string.Join('/', names[..count]));
    }

    /// <summary>Gets the mount points with files of users, parents first.</summary>
    /// <param name="needed">The folders that lead to a project. Their file systems count, whatever their type.</param>
    private static List<string> Disks(HashSet<string> needed)
    {
        var disks = new List<string>();
        foreach (var line in File.ReadLines("/proc/self/mountinfo"))
        {
            var halves = line.Split(" - ");
            var (place, type) = (halves[0].Split(' ')[4], halves[1].Split(' ')[0]);
            place = place.Replace(@"\040", " ", StringComparison.Ordinal);
            if (!DiskTypes.Contains(type) && !needed.Contains(place) && place != "/") continue;
            if (Directory.Exists(place) && !SandboxFiles.IsKernels(place)) disks.Add(place);
        }

        return [.. disks.Distinct().Order(StringComparer.Ordinal)];
    }
}
