using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;

namespace Faultline.Programs.Tracing;

/// <summary>
/// A place of their own for the programs of one host: process numbers from 1, host name, memory files, no network, and all files of
/// this machine, whose changes exist in memory only and end with the sandbox.
/// </summary>
/// <remarks>
/// Its first process never runs: the tracer makes it execute the system calls that set up the sandbox and start programs. Because it
/// is traced, the kernel ends it with the tracer, and everything in the sandbox with it.
/// </remarks>
internal sealed unsafe class Sandbox : IDisposable
{
    private const int NewMounts = 0x00020000;
    private const int NewHostName = 0x04000000;
    private const int NewMemoryFiles = 0x08000000;
    private const int NewUsers = 0x10000000;
    private const int NewProcesses = 0x20000000;
    private const int NewNetwork = 0x40000000;

    private const int Private = 1 << 18;
    private const int Recursive = 1 << 14;
    private const int Bind = 1 << 12;

    /// <summary>Reading leaves no trace: the kernel would write the real time.</summary>
    private const int NoAccessTimes = 1 << 10;

    private const long DefaultAction = 0;
    private const long IgnoreSignal = 1;

    private const int FixedAddresses = 0x0040000;
    private const int NoNewPrivileges = 38;
    private const int DataLimit = 2;

    /// <summary>The size of the memory in which the tracer writes what calls refer to, such as the arguments of programs.</summary>
    private const int AreaSize = 2 << 20;
    private const int ReadWrite = 3;
    private const int PrivateAnonymous = 0x22;
    private const int ReadOnlyAgain = 1 | 32;

    /// <summary>The new file system is put together where the old one has its processes, which the sandbox replaces anyway.</summary>
    private const string Workshop = "/proc";

    /// <summary>Where the sandbox has its root, as seen from outside.</summary>
    public const string Root = Workshop + "/root";
    private const string HostNames = Workshop + "/hosts";
    private const string OwnNames = "127.0.0.1 localhost\n::1 localhost\n";

    /// <summary>File systems that hold files of users; others belong to the kernel.</summary>
    private static readonly string[] DiskTypes =
        ["ext2", "ext3", "ext4", "xfs", "btrfs", "zfs", "f2fs", "overlay", "tmpfs", "9p", "virtiofs", "nfs", "nfs4"];

    /// <summary>Folders that the kernel fills.</summary>
    public static readonly string[] KernelFolders = ["/dev", "/proc", "/sys"];

    private static readonly string[] Devices = ["null", "zero", "full", "random", "urandom", "tty"];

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
    private static readonly int[] KeptRights = [0, 1, 3, 4, 5, 6, 7, 8, 10, 13, 14, 18, 24, 29, 31];

    private readonly Tracee _outer;
    private readonly Tracee _first;

    /// <summary>The memory for what calls refer to. Processes that the first one creates have it, too.</summary>
    private readonly ulong _area;

    /// <summary>Creates the sandbox.</summary>
    /// <param name="hostName">The name of its machine.</param>
    /// <param name="names">The names of other hosts, as lines of <c>/etc/hosts</c>.</param>
    /// <param name="memory">The space for changed files in MiB.</param>
    /// <param name="hasTemporaryFiles">Whether programs see the files in <c>/tmp</c>; otherwise it is empty.</param>
    /// <param name="folders">Where programs are likely to write.</param>
    /// <exception cref="ProgramException">This machine does not allow it.</exception>
    public Sandbox(string hostName, string names, int memory, bool hasTemporaryFiles, IEnumerable<string> folders)
    {
        _outer = StartTraced();
        _area = (ulong)_outer.Inject(SystemCall.Map, 0, AreaSize, ReadWrite, PrivateAnonymous, -1, 0);

        // Whoever started this process may have left files open.
        _outer.Inject(SystemCall.CloseRange, 3, uint.MaxValue, 0);
        var asRoot = Libc.Call(SystemCall.EffectiveUser) == 0;
        var parts = NewMounts | NewHostName | NewMemoryFiles | NewProcesses | NewNetwork | (asRoot ? 0 : NewUsers);
        CheckPermission(_outer.Inject(SystemCall.Unshare, parts));
        if (!asRoot) MapUser(_outer);
        _first = Fork(_outer);
        SetUpFiles(memory, hasTemporaryFiles, names, asRoot, asRoot ? [] : [.. folders.SelectMany(WayTo)]);
        if (asRoot) DropRights();
        _first.Inject(SystemCall.SetHostName, Text(_first, hostName), hostName.Length);

        // Nobody asks for the exit codes of processes whose parents have ended.
        SetChildSignal(_first, IgnoreSignal);
        Files = new SandboxFiles(_first);
    }

    /// <summary>Gets the files that its programs see.</summary>
    public SandboxFiles Files { get; }

    /// <summary>Starts a program, which stops before its first instruction.</summary>
    /// <param name="path">The program's file.</param>
    /// <param name="arguments">Its arguments, with its name as the first one.</param>
    /// <param name="environment">Its variables as <c>NAME=value</c>.</param>
    /// <param name="folder">Its working folder.</param>
    /// <param name="memory">The memory in MB that each of its processes may use; 0 for any.</param>
    /// <returns>Its thread.</returns>
    /// <exception cref="ProgramException">The kernel cannot start it.</exception>
    public Tracee Start(string path, IEnumerable<string> arguments, IEnumerable<string> environment, string folder, int memory)
    {
        var process = Fork(_first);
        process.Inject(SystemCall.NewSession);
        SetChildSignal(process, DefaultAction);
        Check(process.Inject(SystemCall.ChangeFolder, Text(process, folder)), $"the folder {folder} cannot be opened");
        process.Inject(SystemCall.Personality, FixedAddresses);
        process.Inject(SystemCall.ProcessControl, NoNewPrivileges, 1);

        if (memory > 0)
        {
            process.Write(_area, MemoryMarshal.AsBytes<long>([(long)memory << 20, (long)memory << 20]));
            process.Inject(SystemCall.SetLimit, DataLimit, (long)_area);
        }

        process.Write(_area, (long)CallFilter.Code.Length / 8);
        process.Write(_area + 8, _area + 16);
        process.Write(_area + 16, CallFilter.Code);
        Check(process.Inject(SystemCall.Filter, 1, 0, (long)_area), "system calls cannot be filtered (seccomp)");

        var area = _area;
        var file = Append(process, ref area, path);
        var names = arguments.Select(argument => Append(process, ref area, argument)).Append(0UL).ToArray();
        var variables = environment.Select(variable => Append(process, ref area, variable)).Append(0UL).ToArray();
        area = (area + 15) & ~15UL;
        process.Write(area, MemoryMarshal.AsBytes<ulong>(names));
        var second = area + (ulong)(names.Length * sizeof(ulong));
        process.Write(second, MemoryMarshal.AsBytes<ulong>(variables));
        var result = process.Inject(SystemCall.Execute, (long)file, (long)area, (long)second);
        if (result >= 0) return process;
        _ = Libc.Kill(process.Id, Signals.Kill);
        throw new ProgramException($"{path} cannot be started: {Marshal.GetPInvokeErrorMessage((int)-result)}");
    }

    /// <summary>Changes the names of hosts that programs find.</summary>
    public void WriteNames(string names) => WriteFile("/etc/hosts", OwnNames + names);

    /// <summary>Ends every program in the sandbox.</summary>
    public void Dispose()
    {
        Files.Dispose();

        // The first process ends only when all others of the sandbox have been waited for.
        var left = new HashSet<int>();
        foreach (var process in (Tracee?[])[_first, _outer])
        {
            if (process is not null && Libc.Kill(process.Id, Signals.Kill) == 0) left.Add(process.Id);
        }

        while (left.Count > 0 && Tracee.WaitAny(out var status) is var ended and >= 0)
        {
            if (status.HasEnded) left.Remove(ended);
        }
    }

    /// <summary>Starts a process that stops after its first system call, traced by this thread.</summary>
    private static Tracee StartTraced()
    {
        // The shell waits until it is traced, and then begins anew: from there on the tracer sees all that it does.
        string[] words = ["sh", "-c", "kill -STOP $$; exec /bin/sh"];
        var arguments = stackalloc byte*[words.Length + 1];
        for (var i = 0; i < words.Length; i++) arguments[i] = (byte*)Marshal.StringToCoTaskMemUTF8(words[i]);
        arguments[words.Length] = null;
        byte* none = null;
        var files = stackalloc byte[128];
        _ = Libc.InitializeFiles(files);

        // Only numbers: what programs read and write there is simulated. With /dev/null as its output, grep would write nothing.
        for (var descriptor = 0; descriptor < 3; descriptor++) _ = Libc.OpenFile(files, descriptor, "/dev/zero", 2, 0);
        var error = Libc.Spawn(out var process, "/bin/sh", files, null, arguments, &none);
        _ = Libc.DestroyFiles(files);
        for (var i = 0; i < words.Length; i++) Marshal.FreeCoTaskMem((nint)arguments[i]);
        if (error != 0) throw new ProgramException($"/bin/sh cannot be started: {Marshal.GetPInvokeErrorMessage(error)}");

        _ = Libc.Wait(process, out _, 2);
        var shell = new Tracee(process);
        shell.Seize();
        _ = Libc.Kill(process, Signals.Continue);
        while (shell.WaitOut() is var status && status.Event != TraceEvent.Exec)
        {
            if (status.HasEnded) throw new ProgramException("/bin/sh ended while it was being traced");
            shell.Resume();
        }

        shell.FinishCall(out _);
        return shell;
    }

    /// <summary>Makes a process create another one, which stops at once.</summary>
    private static Tracee Fork(Tracee parent)
    {
        // Without an address for its stack, a clone is a fork.
        var child = parent.Inject(SystemCall.Clone, Signals.Child);
        Check(child, "no further process can be created");
        var process = new Tracee(parent.Created);
        process.WaitOut();
        process.ReadRegisters();
        return process;
    }

    /// <summary>Sets what happens when a child process ends. Programs inherit it.</summary>
    private void SetChildSignal(Tracee process, long action)
    {
        process.Write(_area, MemoryMarshal.AsBytes<long>([action, 0, 0, 0]));
        process.Inject(SystemCall.SetSignalAction, Signals.Child, (long)_area, 0, sizeof(long));
    }

    /// <summary>Lets an ordinary user set up a sandbox. Inside, programs run as the same user.</summary>
    private static void MapUser(Tracee process)
    {
        File.WriteAllText(process.ProcessFile("setgroups"), "deny");
        var (user, group) = (Libc.Call(SystemCall.EffectiveUser), Libc.Call(SystemCall.EffectiveGroup, 0, 0, 0));
        File.WriteAllText(process.ProcessFile("uid_map"), string.Create(CultureInfo.InvariantCulture, $"{user} {user} 1"));
        File.WriteAllText(process.ProcessFile("gid_map"), string.Create(CultureInfo.InvariantCulture, $"{group} {group} 1"));
    }

    /// <summary>Gives the sandbox a copy of all files that costs nothing: what programs change is kept in memory.</summary>
    private void SetUpFiles(int memory, bool hasTemporaryFiles, string names, bool asRoot, string[] ways)
    {
        MountAt("/", null, null, Private | Recursive, null);
        var places = Disks();
        MountAt(Workshop, "tmpfs", "tmpfs", 0, $"size={memory}m,mode=755");
        MakeFolder(Root);
        if (!asRoot) places = MakeFolders(places);
        for (var i = 0; i < places.Count; i++)
        {
            var (place, layer) = (places[i], $"{Workshop}/{i}");
            foreach (var folder in (string[])[layer, layer + "/changes", layer + "/work"]) MakeFolder(folder);

            // The kernel cannot copy a folder of another user into the layer, which it would before any change below it (EOVERFLOW).
            foreach (var way in ways.Where(way => way.StartsWith(place + "/", StringComparison.Ordinal)))
                MakeFolder($"{layer}/changes{way[place.Length..]}", (int)new DirectoryInfo(way).UnixFileMode);
            var options = $"lowerdir={place},upperdir={layer}/changes,workdir={layer}/work,userxattr";
            if (TryMountAt(Root + place, "overlay", "overlay", NoAccessTimes, options) < 0)
            {
                MountAt(Root + place, place, null, Bind | Recursive, null);
                TryMountAt(Root + place, null, null, Bind | ReadOnlyAgain, null);
            }
        }

        if (!hasTemporaryFiles) TryMountAt(Root + "/tmp", "tmpfs", "tmpfs", NoAccessTimes, $"size={memory}m,mode=1777");
        WriteFile(HostNames, OwnNames + names);
        TryMountAt(Root + "/etc/hosts", HostNames, null, Bind, null);
        AddDevices();
        MountAt(Root + "/proc", "proc", "proc", 0, null);
        TryMountAt(Root + "/sys", "/sys", null, Bind | Recursive, null);
        Protect(Root + "/sys");
        foreach (var file in KernelSettings)
        {
            if (TryMountAt(Root + file, Root + file, null, Bind | Recursive, null) >= 0) Protect(Root + file);
        }

        Check(_first.Inject(SystemCall.ChangeRoot, Text(_first, Root)), "the root folder cannot be changed");
        _first.Inject(SystemCall.ChangeFolder, Text(_first, "/"));
    }

    /// <summary>Adds the devices that mean nothing but themselves. Disks, for example, are missing.</summary>
    private void AddDevices()
    {
        const string devices = Root + "/dev";
        MountAt(devices, "tmpfs", "tmpfs", 0, "mode=755");
        foreach (var name in Devices)
        {
            WriteFile($"{devices}/{name}", "");
            MountAt($"{devices}/{name}", $"/dev/{name}", null, Bind, null);
        }

        foreach (var (name, target) in DeviceLinks) MakeLink($"{devices}/{name}", target);
        foreach (var folder in (string[])["shm", "pts"]) MakeFolder($"{devices}/{folder}");
        TryMountAt(devices + "/shm", "tmpfs", "tmpfs", NoAccessTimes, "mode=1777");
        TryMountAt(devices + "/pts", "devpts", "devpts", 0, "newinstance,ptmxmode=0666,mode=0620");
    }

    /// <summary>Lets programs read what is mounted at a place, and below it, but not write.</summary>
    private void Protect(string place)
    {
        const int currentFolder = -100, withAllBelow = 0x8000;
        var area = _area;
        var name = (long)Append(_first, ref area, place);
        area = (area + 7) & ~7UL;
        _first.Write(area, MemoryMarshal.AsBytes<long>([1, 0, 0, 0]));
        var result = _first.Inject(SystemCall.ChangeMounts, currentFolder, name, withAllBelow, (long)area, 4 * sizeof(long));

        // Before Linux 5.12, each mount must be changed by itself.
        if (result < 0) result = TryMountAt(place, null, null, Bind | ReadOnlyAgain, null);
        Check(result, $"{place} cannot be protected");
    }

    /// <summary>Takes away what would let programs of root change the real machine, such as its clock. They cannot get it back.</summary>
    private void DropRights()
    {
        const int dropRight = 24, count = 64;
        for (var right = 0; right < count; right++)
        {
            if (!KeptRights.Contains(right)) _first.Inject(SystemCall.ProcessControl, dropRight, right);
        }
    }

    private void MakeLink(string path, string target)
    {
        var area = _area;
        var from = (long)Append(_first, ref area, target);
        _first.Inject(SystemCall.Link, from, (long)Append(_first, ref area, path));
    }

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
        using var open = Directory.Exists(folder) ? SandboxFiles.OpenLink(folder, SandboxFiles.PathOnly) : null;
        if (open is null) return [];
        var names = new FileInfo(FormattableString.Invariant($"/proc/self/fd/{open.DangerousGetHandle()}")).LinkTarget!.Split('/');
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
            if (!Array.Exists(KernelFolders, folder => (place + "/").StartsWith(folder + "/", StringComparison.Ordinal))) disks.Add(place);
        }

        return [.. disks.Distinct().Order(StringComparer.Ordinal)];
    }

    private void WriteFile(string path, string content)
    {
        const int create = 0x241;
        var (area, bytes) = (_area, Encoding.UTF8.GetBytes(content));
        var name = (long)Append(_first, ref area, path);
        var file = _first.Inject(SystemCall.Open, name, create, 0b110_100_100);
        if (!_first.Write(area, bytes)) throw new ProgramException("there are too many hosts");
        Check(_first.Inject(SystemCall.Write, file, (long)area, bytes.Length), $"{path} cannot be written");
        _first.Inject(SystemCall.Close, file);
    }

    private void MakeFolder(string path, int mode = 0b111_101_101) => _first.Inject(SystemCall.MakeFolder, Text(_first, path), mode);

    private void MountAt(string place, string? source, string? type, int flags, string? options) =>
        CheckPermission(TryMountAt(place, source, type, flags, options));

    private long TryMountAt(string place, string? source, string? type, int flags, string? options)
    {
        var area = _area;
        long Next(string? text) => text is null ? 0 : (long)Append(_first, ref area, text);
        return _first.Inject(SystemCall.Mount, Next(source ?? "none"), Next(place), Next(type), flags, Next(options));
    }

    private static void CheckPermission(long result) =>
        Check(result, $"this machine allows no sandbox for programs: {Permissions.RemedyForSandbox}");

    private static void Check(long result, string what)
    {
        if (result < 0) throw new ProgramException($"{what} ({Marshal.GetPInvokeErrorMessage((int)-result)})");
    }

    private long Text(Tracee process, string text)
    {
        var area = _area;
        return (long)Append(process, ref area, text);
    }

    private static ulong Append(Tracee process, ref ulong area, string text)
    {
        var (place, bytes) = (area, Encoding.UTF8.GetBytes(text + "\0"));
        if (!process.Write(place, bytes)) throw new ProgramException("the arguments and variables of a program are too long");
        area += (ulong)bytes.Length;
        return place;
    }
}
