using Faultline.Programs.Disks;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;
using Microsoft.Win32.SafeHandles;

namespace Faultline.Programs.Snapshots;

/// <summary>All that the real kernel has of a host: its files and its processes.</summary>
internal sealed class SavedHost
{
    private readonly SavedFiles _files;
    private readonly SavedFamily _family;
    private readonly SavedDescriptors _descriptors;
    private readonly List<SavedProcess> _processes = [];
    private readonly int _lastNumber;

    /// <summary>The files that the simulator holds for faults, by the descriptors that it had.</summary>
    private readonly Dictionary<SafeFileHandle, FileReference> _held = [];

    /// <summary>Reads a host, which notices nothing of it.</summary>
    /// <param name="host">The host.</param>
    /// <param name="threads">All threads of the run, which are outside their calls.</param>
    /// <param name="held">The files that the simulator holds on all hosts.</param>
    /// <exception cref="SnapshotException">No snapshot can hold something of it.</exception>
    /// <exception cref="IOException">A file cannot be read.</exception>
    public SavedHost(ProgramHost host, Dictionary<ProgramThread, SavedThread> threads, IEnumerable<RealFile> held)
    {
        var (sandbox, processes) = (host.Sandbox, ProcessFamily.Of(host));
        if (Directory.GetFileSystemEntries(sandbox.Keeper.Process.ProcessFile("fdinfo")).Length > 3)
            throw new SnapshotException($"a program on {host.Name} passes a descriptor on") { IsPassing = true };
        if (processes.Find(one => processes.Exists(
            other => other != one && (other.Files == one.Files || other.Memory == one.Memory))) is { } sharer)
            throw SnapshotException.Of(sharer, "shares its memory or its descriptors", isPassing: true);
        (_family, _files, _lastNumber) = (new SavedFamily(processes), new SavedFiles(sandbox), sandbox.LastNumber);
        _descriptors = new SavedDescriptors(processes, _files);
        foreach (var file in held.Where(file => file.Host.Host.Id == host.Host.Id && !file.Handle.IsClosed))
            _held[file.Handle] = _files.Hold(sandbox, file.Link);
        var (locked, read) = (_descriptors.Locked, new HashSet<(NamelessFile, Block)>());
        foreach (var process in processes)
        {
            SavedThread[] own = [.. process.Threads.OrderBy(one => one != process.Leader).Select(one => threads[one])];
            _processes.Add(new SavedProcess(process, own, new SavedMemory(process, _files, locked, read), _files));
        }
    }

    /// <summary>Gets the number of bytes that it keeps.</summary>
    public long Size => _files.Size + _processes.Sum(static process => process.Size);

    /// <summary>Gives the copy of a host a sandbox with all of it.</summary>
    /// <param name="host">The copy.</param>
    /// <param name="held">The copies of the files that the simulator holds, with the descriptors that they had.</param>
    /// <param name="moves">Takes what has other names now.</param>
    public void Restore(ProgramHost host, IEnumerable<(RealFile File, SafeFileHandle Former)> held, Relocation moves)
    {
        host.Renew(moves);
        if (host.Container is null && host.Sandbox is KernelSandbox) host.WriteNames();
        var (sandbox, processes) = (host.Sandbox, ProcessFamily.Of(host));
        var files = _files.Restore(sandbox, moves, _descriptors.FirstFree);
        foreach (var (file, handle) in held)
        {
            if (!_held.TryGetValue(handle, out var reference)) continue;
            var flags = O_PATH | (reference.Nameless is null ? O_NOFOLLOW : 0);
            file.Become(SandboxFiles.OpenLink(files.Outside(reference), flags)
                ?? throw SandboxFiles.NotOpened(reference.Path));
        }

        var opened = _descriptors.Open(sandbox.Keeper, files);
        var created = _family.Restore(sandbox);
        var clocks = new Dictionary<FileReference, ClockPage>();
        foreach (var (saved, process) in _processes.Zip(processes))
        {
            if (!clocks.ContainsKey(saved.Clock)) clocks[saved.Clock] = ClockPage.In(files.Outside(saved.Clock));
            process.ClockPage = clocks[saved.Clock];
            saved.Restore(
                process, created[saved.Number], files, real => _descriptors.Restore(saved.Number, real, opened, files));
        }

        sandbox.LastNumber = _lastNumber;
        host.RealFiles.Watcher.WatchAgain(files.Open);
        foreach (var (file, descriptor) in files.Nameless) file.Seal(sandbox.Keeper, descriptor);
        files.Close(sandbox.Keeper);
        sandbox.Keeper.Flush();
    }
}
