using System.Globalization;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;

namespace Faultline.Programs.Snapshots;

/// <summary>The descriptors of all processes of a host, with their locks.</summary>
/// <remarks>The keeper opens each file once, and the processes inherit it: so those that shared one do again.</remarks>
internal sealed class SavedDescriptors
{
    private readonly List<SavedOpenFile> _opened = [];

    /// <summary>The descriptors of each process by its number, with their places in <see cref="_opened"/>.</summary>
    private readonly Dictionary<int, List<(DescriptorState State, int File)>> _tables = [];

    /// <summary>Reads the descriptors of processes whose threads are outside their calls.</summary>
    /// <exception cref="SnapshotException">No snapshot can hold one of them.</exception>
    public SavedDescriptors(IReadOnlyList<ProgramProcess> processes, SavedFiles files)
    {
        var all = processes.SelectMany(static process => Directory
            .GetFileSystemEntries(process.Leader!.Tracee.ProcessFile("fdinfo"))
            .Select(static path => int.Parse(Path.GetFileName(path), CultureInfo.InvariantCulture)).Order()
            .Select(number => new Holder(process, DescriptorState.Of(process.Leader.Tracee, number)))).ToList();
        foreach (var process in processes) _tables[process.OwnId] = [];
        foreach (var alike in all.GroupBy(static one => one.Looks))
        {
            for (var rest = alike.ToList(); rest is [var first, ..];)
            {
                var same = first.Simulated is null && rest.Count > 1 ? SameAsFirst(rest) : [.. rest];
                foreach (var one in same) _tables[one.Process.OwnId].Add((one.State, _opened.Count));
                _opened.Add(new SavedOpenFile(first.Process, first.State, files));
                rest.RemoveAll(same.Contains);
            }
        }

        if (all.Find(static one => one.State.Locks.Any(static held => held[0] == "LEASE")) is { } lessee)
            throw SnapshotException.Of(lessee.Process, "has a lease");
        FirstFree = all.Select(static one => one.State.Number + 1).Append(3).Max();
        Locked = [.. all.Where(static one => one.State.Locks.Any()).Select(static one => one.State.Path)];
    }

    /// <summary>Gets the lowest descriptor above those of all processes.</summary>
    public int FirstFree { get; }

    /// <summary>Gets the files that are locked through a descriptor, as the kernel names them to the tracer.</summary>
    public HashSet<string> Locked { get; }

    /// <summary>Lets the keeper open all files.</summary>
    /// <returns>Its descriptors for them.</returns>
    public long[] Open(Launcher keeper, RestoredFiles files) => [.. _opened.Select(file => file.Open(keeper, files))];

    /// <summary>Gives a process its descriptors and locks, and closes all others.</summary>
    /// <param name="number">Its number, as programs see it.</param>
    /// <param name="process">The process.</param>
    /// <param name="opened">What <see cref="Open"/> has returned.</param>
    /// <param name="files">The files of its sandbox.</param>
    public void Restore(int number, Launcher process, long[] opened, RestoredFiles files)
    {
        process.Queue(SystemCall.close_range, 0, FirstFree - 1, 0);
        foreach (var (state, file) in _tables[number])
            process.Queue(SystemCall.dup3, opened[file], state.Number, state.Flags & O_CLOEXEC);
        files.Close(process);

        // Only now, because a process loses its locks of a file when it closes any descriptor for it.
        foreach (var (state, _) in _tables[number])
            foreach (var held in state.Locks)
                Lock(process, state.Number, held);
    }

    private static void Lock(Launcher process, int descriptor, string[] held)
    {
        var (kind, writes, start) = (held[0], held[2] == "WRITE", long.Parse(held[5], CultureInfo.InvariantCulture));
        var length = held[6] == "EOF" ? 0 : long.Parse(held[6], CultureInfo.InvariantCulture) - start + 1;
        var range = process.Put(writes ? F_WRLCK : F_RDLCK, start, length, 0L);
        if (kind == "FLOCK") process.Queue(SystemCall.flock, descriptor, (writes ? LOCK_EX : LOCK_SH) | LOCK_NB);
        else process.Queue(SystemCall.fcntl, descriptor, kind == "POSIX" ? F_SETLK : F_OFD_SETLK, range);
    }

    /// <summary>Changes a flag for a moment, and sees who shows it. Containers forbid <c>kcmp</c>.</summary>
    private static List<Holder> SameAsFirst(List<Holder> alike)
    {
        var (tracee, (number, _, _)) = (alike[0].Process.Leader!.Tracee, alike[0].State);
        var flags = alike[0].State.Flags;
        if (tracee.Inject(SystemCall.fcntl, number, F_SETFL, flags ^ O_NONBLOCK) < 0) return [.. alike];
        var same = alike.FindAll(one =>
            ((FileInformation.Of(one.Process.Leader!, one.State.Number).Flags ^ flags) & O_NONBLOCK) != 0);
        tracee.Inject(SystemCall.fcntl, number, F_SETFL, flags);
        return same;
    }

    /// <summary>A process with one of its descriptors.</summary>
    private sealed class Holder(ProgramProcess process, DescriptorState state)
    {
        public ProgramProcess Process => process;

        public DescriptorState State => state;

        public OpenFile? Simulated => process.Files[state.Number];

        /// <summary>Gets what all descriptors have in common that refer to one open file.</summary>
        public (OpenFile?, string, long, long) Looks =>
            (Simulated, state.Path, state.Position, state.Flags & ~O_CLOEXEC);
    }
}
