using System.Runtime.InteropServices;
using Faultline.Programs.Code;
using Faultline.Programs.Disks;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Points;
using Faultline.Programs.Resources;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Sandboxes.Containers;
using Faultline.Programs.Supervision;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Snapshots;

/// <summary>Copies an object with all that it refers to, as <c>GraphCopy.Of</c> in Faultline.Exploring does.</summary>
/// <param name="original">The object.</param>
/// <param name="substitute">Gets what the copy refers to instead of an object; null to copy that.</param>
/// <returns>The copy, and all objects that were made or substituted for it.</returns>
public delegate (object Copy, IReadOnlyCollection<object> Parts) StateCopier(
    object original, Func<object, object?> substitute);

/// <summary>A run of programs at one moment: its processes, its files, and the simulator's own state.</summary>
/// <remarks>
/// It is plain data in this process, and never changes. So it outlives its run, and any number of runs can go on from
/// it, also at the same time. Each gets new sandboxes, in which its processes are made again.
/// </remarks>
public sealed class RunSnapshot
{
    /// <summary>About what each object of the simulator takes.</summary>
    private const int ObjectSize = 100;

    private readonly StateCopier _copy;
    private readonly State _state;
    private readonly List<SavedVolume> _volumes;
    private readonly List<SavedHost> _hosts = [];

    /// <summary>Saves a run, on the tracer's thread and between two turns.</summary>
    /// <exception cref="SnapshotException">No snapshot can hold something of it.</exception>
    /// <exception cref="IOException">A file cannot be read.</exception>
    internal RunSnapshot(ClusterRun run, object? own, StateCopier copy)
    {
        var machine = run.Hosts.Machine;
        if (RuntimeInformation.ProcessArchitecture != Architecture.X64)
            throw new SnapshotException("snapshots need x64");
        if (machine.Place is not null) throw new SnapshotException("the run comes from a bundle");

        // Each restored process has pages of its own, which a limit would count several times.
        foreach (var host in machine.Hosts.Where(static host => host.OomKiller is not null))
            if (new ChargedMemory(host).Sharers is [_, var child, ..])
                throw SnapshotException.Of(
                    child, "shares pages since a fork, and has a memory limit",
                    isPassing: host.Clock.SinceBoot - child.Started < 2 * Machine.Second);
        var threads = machine.Threads.ToDictionary(static thread => thread, static thread => new SavedThread(thread));
        (_copy, Time, IsRoot) = (copy, run.PlanTime, run.IsAtRoot);
        foreach (var host in machine.Hosts) host.RealFiles.Watcher.Fetch();
        (_state, var parts) = Copy(new State(run, own));
        var returns = machine.Threads.ConvertAll(thread => threads[thread].StepAside(thread.Tracee));
        try
        {
            _volumes = [.. VolumesOf(machine.Hosts).Select(static one => new SavedVolume(one))];
            foreach (var thread in machine.Threads) threads[thread].ReadRest(thread.Tracee);
            var held = parts.OfType<RealFile>().ToList();
            _hosts.AddRange(machine.Hosts.Select(host => new SavedHost(host, threads, held)));
        }
        finally
        {
            returns.ForEach(static stand => stand());
            foreach (var host in machine.Hosts) host.RealFiles.Watcher.Discard();
        }

        Size = _hosts.Sum(static host => host.Size) + _volumes.Sum(static volume => volume.Size)
            + parts.Sum(static part => part is byte[] bytes ? bytes.LongLength : ObjectSize);
    }

    /// <summary>Gets its virtual time, as the plan of faults counts it.</summary>
    public TimeSpan Time { get; }

    /// <summary>Gets about how many bytes of memory it takes.</summary>
    public long Size { get; }

    /// <summary>
    /// Gets whether it has only the start of the nodes, which runs with other seeds and clients share.
    /// </summary>
    internal bool IsRoot { get; }

    /// <summary>Gets whether a run with other faults would have come to this very moment.</summary>
    /// <param name="future">The run, which must differ in nothing but <see cref="Future"/> has.</param>
    /// <returns>True if it can go on from here.</returns>
    public bool Precedes(Future future) =>
        _state.Run.Precedes(future ?? throw new ArgumentNullException(nameof(future)));

    /// <summary>Goes on from this moment.</summary>
    /// <param name="future">How; the snapshot must precede it.</param>
    /// <param name="cancellation">Ends the run, and all programs.</param>
    /// <returns>The run, and a copy of what was saved with it.</returns>
    /// <exception cref="SnapshotException">Its programs cannot be made again.</exception>
    public (OpenRun Run, object? Own) Resume(Future future, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(future);
        if (future.Reseed is null && !Precedes(future))
            throw new ArgumentException("the run has another past", nameof(future));
        var ((run, own), parts) = Copy(_state);

        // From here on nothing in the copy can close or end what belongs to the original.
        var held = parts.OfType<RealFile>().Select(static file => (file, file.LetGo())).ToList();
        foreach (var watcher in parts.OfType<FileWatcher>()) watcher.LetGo();
        var (moves, hosts) = (new Relocation(), run.Hosts.Machine.Hosts.ToList());
        run.Continue(future, own, cancellation);
        try
        {
            run.Hosts.Do(() =>
            {
                RestoreVolumes(hosts, moves);
                foreach (var (saved, host) in _hosts.Zip(hosts)) saved.Restore(host, held, moves);
                foreach (var part in parts.OfType<IRenumbered>()) part.Renumber(moves);
                foreach (var host in hosts) host.RealFiles.Watcher.Discard();
            });
        }
        catch (Exception error)
        {
            run.Dispose();
            if (!SnapshotException.IsCause(error)) throw;
            throw new SnapshotException($"its programs cannot be made again: {error.Message}", error);
        }

        if (future.Reseed is { } seed)
            foreach (var random in parts.OfType<Prng>())
                random.Reseed(seed);
        return (new OpenRun(run), own);
    }

    private static IEnumerable<Volume> VolumesOf(IEnumerable<ProgramHost> hosts) =>
        hosts.SelectMany(static host => host.Container?.Mounts ?? []).Select(static mount => mount.Volume).Distinct();

    /// <summary>Gets whether an object never changes, is for many runs, or is replaced before a copy goes on.</summary>
    private static bool IsShared(object part) => part
        is ProgramOptions or ContainerImage or FunctionTable or CodeCoverage or CoveredProgram or Sockets.SocketOption
        or TracerThread or Watchdog or TracerProcessor or Uri || Tls.TlsSession.IsConstant(part);

    private (State State, IReadOnlyCollection<object> Parts) Copy(State state)
    {
        try
        {
            var (copy, parts) = _copy(state, part => IsShared(part) || state.Run.IsListener(part) ? part : null);
            Invariant.Holds(!parts.OfType<RunSnapshot>().Any(), $"no run leads to a snapshot: one of {Time} does");
            return ((State)copy, parts);
        }
        catch (NotSupportedException error)
        {
            throw new SnapshotException($"the run cannot be copied: {error.Message}", error);
        }
    }

    private void RestoreVolumes(List<ProgramHost> hosts, Relocation moves)
    {
        // All move first: after an error, the copy removes the folders that it has.
        var writes = _volumes.Zip(VolumesOf(hosts), (saved, volume) => saved.Move(volume, moves)).ToList();
        writes.ForEach(static write => write());

        // Each later change of these files must give them another ctime.
        if (writes.Count > 0) RealPeriod.AwaitFileClock();
    }

    private sealed record State(ClusterRun Run, object? Own);
}
