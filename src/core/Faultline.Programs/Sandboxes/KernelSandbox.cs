using System.Globalization;
using System.Text;
using Faultline.Programs.Sockets;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sandboxes;

/// <summary>A sandbox that the kernel keeps, with namespaces and mounts. Changes to files exist in memory only.</summary>
/// <remarks>The kernel ends its first process with the tracer, and everything in the sandbox with it.</remarks>
internal sealed class KernelSandbox : Sandbox
{
    /// <summary>Reading leaves no trace: the kernel would write the real time.</summary>
    private const int NoAccessTimes = MS_NOATIME;

    /// <summary>The new file system is put together where the old one has its processes, which the sandbox replaces anyway.</summary>
    private const string Workshop = "/proc";

    /// <summary>Where the sandbox has its root, as seen from outside.</summary>
    public const string Root = Workshop + "/root";
    private const string HostNames = Workshop + "/hosts";
    private const string Resolver = Workshop + "/resolver";
    private const string Masks = Workshop + "/masks";

    /// <summary>File systems that hold files of users; others belong to the kernel.</summary>
    private static readonly string[] DiskTypes =
        ["ext2", "ext3", "ext4", "xfs", "btrfs", "zfs", "f2fs", "overlay", "tmpfs", "9p", "virtiofs", "nfs", "nfs4"];

    private static readonly (string Name, string Target)[] DeviceLinks =
    [
        ("fd", "/proc/self/fd"), ("stdin", "/proc/self/fd/0"), ("stdout", "/proc/self/fd/1"), ("stderr", "/proc/self/fd/2"),
        ("ptmx", "pts/ptmx"),
    ];

    /// <summary>Files with which root controls the real kernel.</summary>
    private static readonly string[] KernelSettings = ["/proc/sys", "/proc/sysrq-trigger", "/proc/irq", "/proc/bus", "/proc/fs"];

    /// <summary>
    /// The rights of root (<c>capabilities(7)</c>) that programs keep: for files, users, processes, ports and limits. None of them reaches
    /// further than the sandbox.
    /// </summary>
    private static readonly int[] KeptRights =
    [
        CAP_CHOWN, CAP_DAC_OVERRIDE, CAP_FOWNER, CAP_FSETID, CAP_KILL, CAP_SETGID, CAP_SETUID, CAP_SETPCAP,
        CAP_NET_BIND_SERVICE, CAP_NET_RAW, CAP_IPC_LOCK, CAP_SYS_CHROOT, CAP_SYS_RESOURCE, CAP_AUDIT_WRITE, CAP_SETFCAP,
    ];

    private readonly Launcher _outer = new();
    private readonly Launcher _first;

    /// <summary>
    /// Where files of users begin, parents first, and whether the kernel has allowed a layer for changes.
    /// </summary>
    private readonly List<(string Place, bool HasLayer)> _places = [];

    /// <summary>The disks in the order of their mounts. The kernel numbers them for the whole machine.</summary>
    private readonly List<DeviceNumber> _devices;

    /// <summary>Creates the sandbox.</summary>
    /// <param name="hostName">The name of its machine.</param>
    /// <param name="names">The names of other hosts, as lines of <c>/etc/hosts</c>.</param>
    /// <param name="memory">The space for changed files in MiB.</param>
    /// <param name="view">Which files its programs see.</param>
    /// <param name="folders">Where programs are likely to write.</param>
    /// <exception cref="ProgramException">This machine does not allow it.</exception>
    public KernelSandbox(string hostName, string names, int memory, FileView view, IEnumerable<string> folders)
    {
        var asRoot = Libc.Call(SystemCall.geteuid) == 0;
        var parts = CLONE_NEWNS | CLONE_NEWUTS | CLONE_NEWIPC | CLONE_NEWPID | CLONE_NEWNET
            | (asRoot ? 0 : CLONE_NEWUSER);
        CheckPermission(_outer.Call(SystemCall.personality, ADDR_NO_RANDOMIZE));
        CheckPermission(_outer.Call(SystemCall.unshare, parts));
        if (!asRoot) MapUser(_outer.Process);
        _first = _outer.Fork();

        // The root of a user namespace has no more rights to this machine's files and mounts than an ordinary user.
        var ownsMachine = asRoot && !IsInUserNamespace();
        SetUpFiles(memory, view, names, ownsMachine, ownsMachine ? [] : [.. folders.SelectMany(WayTo)]);
        if (asRoot) DropRights();
        _first.Call(SystemCall.sethostname, _first.Text(hostName), hostName.Length);
        _first.IgnoreChildren();
        Files = new MountedFiles(_first.Process);
        _devices = [.. File.ReadLines(_first.Process.ProcessFile("mountinfo"))
            .Select(static line => Array.ConvertAll(line.Split(' ')[2].Split(':'), uint.Parse))
            .Select(static halves => new DeviceNumber(halves[0], halves[1])).Distinct()];
    }

    public override SandboxFiles Files { get; }

    public override Launcher Keeper => _first;

    public override Tracee Start(string path, ProgramOptions program) =>
        _first.Start(path, program, StopsAtReads ? CallFilter.WithReads(CallFilter.Code) : CallFilter.Code);

    /// <summary>
    /// Gets whether programs can only read in a folder, because the kernel allows no layer for changes there.
    /// </summary>
    public bool IsReadOnly(string folder) =>
        _places.FindLast(one => (folder + "/").StartsWith(one.Place.TrimEnd('/') + "/", StringComparison.Ordinal))
            is { Place: not null, HasLayer: false };

    /// <summary>Numbers disks as <c>/proc/self/mountinfo</c> does for programs.</summary>
    public override DeviceNumber DeviceFor(DeviceNumber real)
    {
        if (!_devices.Contains(real)) _devices.Add(real);
        return new DeviceNumber(0, (uint)_devices.IndexOf(real) + 1);
    }

    public override void WriteNames(string names) => WriteFile(NamesFile, OwnNames + names);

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
            if (status.HasEnded) left.Remove(ended);
        }
    }

    /// <summary>Only outside any such namespace do all users have their own numbers.</summary>
    private static bool IsInUserNamespace() => File.Exists("/proc/self/uid_map")
        && File.ReadAllText("/proc/self/uid_map").Split(' ', StringSplitOptions.RemoveEmptyEntries)
            is not ["0", "0", "4294967295\n"];

    /// <summary>Lets an ordinary user set up a sandbox. Inside, programs run as the same user.</summary>
    private static void MapUser(Tracee process)
    {
        File.WriteAllText(process.ProcessFile("setgroups"), "deny");
        var (user, group) = (Libc.Call(SystemCall.geteuid), Libc.Call(SystemCall.getegid, 0, 0, 0));
        File.WriteAllText(process.ProcessFile("uid_map"), string.Create(CultureInfo.InvariantCulture, $"{user} {user} 1"));
        File.WriteAllText(process.ProcessFile("gid_map"), string.Create(CultureInfo.InvariantCulture, $"{group} {group} 1"));
    }

    /// <summary>Gives the sandbox a copy of all files that costs nothing: what programs change is kept in memory.</summary>
    private void SetUpFiles(int memory, FileView view, string names, bool asRoot, string[] ways)
    {
        MountAt("/", null, null, MS_PRIVATE | MS_REC, null);
        var places = Disks();
        MountAt(Workshop, "tmpfs", "tmpfs", 0, $"size={memory}m,mode=755");
        MakeFolder(Root);
        if (!asRoot) places = MakeFolders(places);
        var masked = AddMasks(view.Hidden, places);
        for (var i = 0; i < places.Count; i++)
        {
            var (place, layer) = (places[i], $"{Workshop}/{i}");
            foreach (var folder in (string[])[layer, layer + "/changes", layer + "/work"]) MakeFolder(folder);

            // The kernel cannot copy a folder of another user into the layer, which it would before any change below it (EOVERFLOW).
            foreach (var way in ways.Where(way => way.StartsWith(place + "/", StringComparison.Ordinal)))
                MakeFolder($"{layer}/changes{way[place.Length..]}", (int)new DirectoryInfo(way).UnixFileMode);

            // Without xino, a folder has one number in its listing and another in its state.
            var lower = masked.Contains(i) ? $"{Masks}/{i}:{place}" : place;
            var options = $"lowerdir={lower},upperdir={layer}/changes,workdir={layer}/work,userxattr,xino=on";
            _places.Add((place, TryMountAt(Root + place, "overlay", "overlay", NoAccessTimes, options) >= 0));
            if (!_places[^1].HasLayer)
            {
                MountAt(Root + place, place, null, MS_BIND | MS_REC, null);
                TryMountAt(Root + place, null, null, MS_BIND | MS_REMOUNT | MS_RDONLY, null);
            }
        }

        if (view.Temporary is { } entries) AddTemporaryFolder(memory, entries);
        WriteFile(HostNames, OwnNames + names);
        TryMountAt(Root + NamesFile, HostNames, null, MS_BIND, null);
        WriteFile(Resolver, NameServer.Settings);
        using (var file = SandboxFiles.OpenLink(ResolverFile, O_PATH))
            TryMountAt(Root + (file is null ? ResolverFile : SandboxFiles.PathOf(file)), Resolver, null, MS_BIND, null);
        AddDevices();
        MountAt(Root + "/proc", "proc", "proc", 0, null);
        TryMountAt(Root + "/sys", "/sys", null, MS_BIND | MS_REC, null);
        Protect(Root + "/sys");
        foreach (var file in KernelSettings)
        {
            if (TryMountAt(Root + file, Root + file, null, MS_BIND | MS_REC, null) >= 0) Protect(Root + file);
        }

        Launcher.Check(_first.Call(SystemCall.chroot, _first.Text(Root)), "the root folder cannot be changed");
        _first.Call(SystemCall.chdir, _first.Text("/"));
    }

    /// <summary>
    /// Makes layers that cover files. They have a disk of their own, so that no other file gets another number.
    /// </summary>
    /// <returns>Which places have one.</returns>
    private HashSet<int> AddMasks(string[] hidden, List<string> places)
    {
        var masked = new HashSet<int>();
        MakeFolder(Masks);
        MountAt(Masks, "tmpfs", "tmpfs", 0, null);
        foreach (var path in hidden)
        {
            var i = places.FindLastIndex(place => path.StartsWith(place.TrimEnd('/') + "/", StringComparison.Ordinal));
            if (i < 0 || SandboxFiles.IsKernels(path)) continue;
            var (layer, start) = ($"{Masks}/{i}", places[i].TrimEnd('/').Length);
            if (masked.Add(i)) MakeFolder(layer);
            foreach (var way in WayTo(Path.GetDirectoryName(path)!).Where(way => way.Length > Math.Max(start, 1)))
            {
                if (SandboxFiles.StateOf(way) is not { } state) continue;
                var copy = layer + way[start..];
                MakeFolder(copy);
                _first.Call(SystemCall.fchownat, AT_FDCWD, _first.Text(copy), state.Owner.User, state.Owner.Group, 0);
                _first.Call(SystemCall.fchmodat, AT_FDCWD, _first.Text(copy), state.Mode & ~S_IFMT);
            }

            // For an overlay, the device 0 means that the layers below have no such file.
            _first.Call(SystemCall.mknodat, AT_FDCWD, _first.Text(layer + path[start..]), S_IFCHR, 0);
        }

        return masked;
    }

    /// <summary>Covers <c>/tmp</c> with an empty folder, which gets some of its entries.</summary>
    private void AddTemporaryFolder(int memory, string[] entries)
    {
        const string folder = Workshop + FileView.TemporaryFolder;
        MakeFolder(folder);
        MountAt(folder, "tmpfs", "tmpfs", NoAccessTimes, $"size={memory}m,mode=1777");
        foreach (var entry in entries)
        {
            if (SandboxFiles.LinkTarget(entry) is { } target)
            {
                MakeLink(Workshop + entry, target);
                continue;
            }

            if (Directory.Exists(entry)) MakeFolder(Workshop + entry);
            else WriteFile(Workshop + entry, "");
            TryMountAt(Workshop + entry, Root + entry, null, MS_BIND | MS_REC, null);
        }

        TryMountAt(Root + FileView.TemporaryFolder, folder, null, MS_BIND | MS_REC, null);
    }

    /// <summary>Adds the devices that mean nothing but themselves. Disks, for example, are missing.</summary>
    private void AddDevices()
    {
        const string devices = Root + "/dev";
        MountAt(devices, "tmpfs", "tmpfs", 0, "mode=755");
        foreach (var name in Devices)
        {
            WriteFile($"{devices}/{name}", "");
            MountAt($"{devices}/{name}", $"/dev/{name}", null, MS_BIND, null);
        }

        foreach (var (name, target) in DeviceLinks) MakeLink($"{devices}/{name}", target);
        foreach (var folder in (string[])["shm", "pts"]) MakeFolder($"{devices}/{folder}");
        TryMountAt(devices + "/shm", "tmpfs", "tmpfs", NoAccessTimes, "mode=1777");
        TryMountAt(devices + "/pts", "devpts", "devpts", 0, "newinstance,ptmxmode=0666,mode=0620");
    }

    /// <summary>Lets programs read what is mounted at a place, and below it, but not write.</summary>
    private void Protect(string place)
    {
        var readOnly = _first.Put<long>(MOUNT_ATTR_RDONLY, 0, 0, 0);
        var result = _first.Call(
            SystemCall.mount_setattr, AT_FDCWD, _first.Text(place), AT_RECURSIVE, readOnly, 4 * sizeof(long));

        // Before Linux 5.12, each mount must be changed by itself.
        if (result < 0) result = TryMountAt(place, null, null, MS_BIND | MS_REMOUNT | MS_RDONLY, null);
        Launcher.Check(result, $"{place} cannot be protected");
    }

    /// <summary>Takes away what would let programs of root change the real machine, such as its clock. They cannot get it back.</summary>
    private void DropRights()
    {
        const int count = 64;
        for (var right = 0; right < count; right++)
        {
            if (!KeptRights.Contains(right)) _first.Call(SystemCall.prctl, PR_CAPBSET_DROP, right);
        }
    }

    private void MakeLink(string path, string target) =>
        _first.Call(SystemCall.symlinkat, _first.Text(target), AT_FDCWD, _first.Text(path));

    /// <summary>
    /// Makes the folders of the root. An ordinary user gets a layer for changes for each of them, but none for all together, because some
    /// are the kernel's.
    /// </summary>
    /// <returns>Where files of users begin, parents first.</returns>
    private List<string> MakeFolders(List<string> disks)
    {
        var places = disks.ToHashSet();
        places.Remove("/");
        foreach (var entry in new DirectoryInfo("/").EnumerateDirectories().OrderBy(static entry => entry.Name, StringComparer.Ordinal))
        {
            if (entry.LinkTarget is { } target)
            {
                MakeLink(Root + entry.FullName, target);
                continue;
            }

            MakeFolder(Root + entry.FullName);
            if (!KernelFolders.Contains(entry.FullName)) places.Add(entry.FullName);
        }

        return [.. places.Order(StringComparer.Ordinal)];
    }

    /// <summary>Gets the folders that lead to a folder, without links, from the root down to itself. None if it does not exist.</summary>
    private static IEnumerable<string> WayTo(string folder)
    {
        using var open = Directory.Exists(folder) ? SandboxFiles.OpenLink(folder, O_PATH) : null;
        if (open is null) return [];
        var names = SandboxFiles.PathOf(open).Split('/');
        return Enumerable.Range(2, names.Length - 1).Select(count => string.Join('/', names[..count]));
    }

    /// <summary>Gets the mount points with files of users, parents first.</summary>
    private static List<string> Disks()
    {
        var disks = new List<string>();
        foreach (var line in File.ReadLines("/proc/self/mountinfo"))
        {
            var halves = line.Split(" - ");
            var (place, type) = (halves[0].Split(' ')[4], halves[1].Split(' ')[0]);
            if (!DiskTypes.Contains(type) || !Directory.Exists(place) || place.Contains('\\', StringComparison.Ordinal)) continue;
            if (!SandboxFiles.IsKernels(place)) disks.Add(place);
        }

        return [.. disks.Distinct().Order(StringComparer.Ordinal)];
    }

    private void WriteFile(string path, string content)
    {
        const int create = O_WRONLY | O_CREAT | O_TRUNC;
        var bytes = Encoding.UTF8.GetBytes(content);
        var file = _first.Call(SystemCall.openat, AT_FDCWD, _first.Text(path), create, 0b110_100_100);
        Launcher.Check(
            _first.Call(SystemCall.write, file, _first.Put<byte>(bytes), bytes.Length), $"{path} cannot be written");
        _first.Call(SystemCall.close, file);
    }

    private void MakeFolder(string path, int mode = 0b111_101_101) =>
        _first.Call(SystemCall.mkdirat, AT_FDCWD, _first.Text(path), mode);

    private void MountAt(string place, string? source, string? type, int flags, string? options) =>
        CheckPermission(TryMountAt(place, source, type, flags, options));

    private long TryMountAt(string place, string? source, string? type, int flags, string? options) =>
        _first.Call(
            SystemCall.mount, _first.Text(source ?? "none"), _first.Text(place), _first.Text(type), flags,
            _first.Text(options));

    private static void CheckPermission(long result) =>
        Launcher.Check(result, "this machine allows no namespaces, mounts or fixed addresses");
}
