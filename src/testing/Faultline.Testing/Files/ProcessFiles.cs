using Faultline.Simulation.Disks;
using Faultline.Testing.Databases.Sqlite;
using Faultline.Testing.Driving;
using Faultline.Testing.Hosts;

namespace Faultline.Testing.Files;

/// <summary>The files that a process has open on its host's disk. Its locks and its shared memory end with it.</summary>
internal sealed class ProcessFiles
{
    private static int _last;
    private static Simulation? _current;
    private static ProcessFiles? _ofTest;

    private readonly Dictionary<string, SharedFile> _open = [];
    private readonly Simulation _simulation;
    private nint _fileSystem;

    /// <param name="simulation">The simulation.</param>
    /// <param name="process">The process that owns them; null for the test's own code, whose disk never fails.</param>
    public ProcessFiles(Simulation simulation, HostProcess? process)
    {
        (_simulation, Process) = (simulation, process);
        Disk = process is not null
            ? simulation.World.DiskOn(process.Host.Id)
            : new SimulatedDisk(new DiskLatency(), Prng.Stream(simulation.Seed, "test disk"), Prng.Stream(0, "no faults"));
    }

    /// <summary>A number that no other process of this program has.</summary>
    public int Number { get; } = ++_last;

    /// <summary>The process that owns the files; null for the test's own code.</summary>
    public HostProcess? Process { get; }

    /// <summary>The disk with the files.</summary>
    public SimulatedDisk Disk { get; }

    /// <summary>All files of the host. The test's own code has none.</summary>
    public FileTree Tree => Process!.Host.Tree;

    /// <summary>Whether the process can still use them.</summary>
    public bool IsAlive => Process?.IsRunning ?? !_simulation.IsOver;

    public ulong Seed => _simulation.Seed;

    /// <summary>The current time of the host's clock.</summary>
    public DateTimeOffset Clock => Process?.Time.GetUtcNow() ?? DateTimeOffset.UnixEpoch + _simulation.Now;

    /// <summary>The working folder that the process has set; null for that of the test.</summary>
    public string? WorkingFolder { get; set; }

    /// <summary>The working folder of the test, whichever a host has.</summary>
    private static string RealFolder
    {
        get
        {
            using (SimulatedThread.Current?.Enter()) return Environment.CurrentDirectory;
        }
    }

    /// <summary>A simulation begins; null if one has ended.</summary>
    public static void Begin(Simulation? simulation) => (_current, _ofTest) = (simulation, null);

    /// <summary>The files of the process whose code runs; null outside simulated code.</summary>
    public static ProcessFiles? Current()
    {
        if (_current is not { IsOver: false } simulation || !Driver.IsHere) return null;

        // The test's own code continues in the turn of its client.
        return simulation.Turn is { Host.Id.IsClient: false } process ? process.OpenFiles : _ofTest ??= new ProcessFiles(simulation, null);
    }

    /// <summary>A file's name on the disk: the same on all machines where the path is in the program's own folder.</summary>
    public static string NameOf(string path)
    {
        var full = Path.GetFullPath(path);
        var folder = Path.TrimEndingDirectorySeparator(RealFolder) + Path.DirectorySeparatorChar;
        return full.StartsWith(folder, StringComparison.Ordinal) ? full[folder.Length..] : full;
    }

    /// <summary>The path of a file with a name on the disk.</summary>
    public static string PathOf(string name) => Path.GetFullPath(name, RealFolder);

    /// <summary>The file system by which the library distinguishes this process from others.</summary>
    /// <param name="general">The file system that all processes share.</param>
    public nint FileSystem(nint general) => _fileSystem == 0 ? _fileSystem = SqliteFileSystem.Copy(general) : _fileSystem;

    /// <summary>Opens a file.</summary>
    /// <param name="name">Its name; null for a temporary file, which nobody else sees and which is deleted when it is closed.</param>
    /// <param name="creates">Whether to create it if it is missing.</param>
    /// <param name="isNew">Whether there must be none.</param>
    /// <returns>The file; null if it cannot be opened.</returns>
    public OpenFile? Open(string? name, bool creates, bool isNew)
    {
        if (name is null) return new OpenFile(this, new SharedFile(null, new DiskFile()));
        var file = Disk.Find(name);
        if (file is null ? !creates : isNew) return null;
        file ??= Disk.Create(name);
        if (!_open.TryGetValue(name, out var shared) || shared.Content != file) _open[name] = shared = new SharedFile(name, file);
        return new OpenFile(this, shared);
    }

    /// <summary>An open file has got another name.</summary>
    public void Rename(string from, string to)
    {
        _open.Remove(to);
        if (!_open.Remove(from, out var file)) return;
        file.Name = to;
        _open.Add(to, file);
    }

    /// <summary>Forgets a file that is no longer open anywhere.</summary>
    public void Forget(SharedFile file)
    {
        if (file.Name is { } name && _open.GetValueOrDefault(name) == file) _open.Remove(name);
    }

    /// <summary>
    /// Records a change in the trace, without the content of the pages: the library leaves random memory contents in them.
    /// </summary>
    public void Mark(long offset, long length)
    {
        if (Process is not null) _simulation.World.Mark(StableHash.Mix((ulong)offset, (ulong)length));
    }
}
