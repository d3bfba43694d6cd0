using System.Globalization;
using Faultline.Programs.Machines;
using Faultline.Programs.Points;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Snapshots;

/// <summary>What the kernel knows of a process, apart from its descriptors and its family.</summary>
/// <remarks>It is made again from a new start of its program, which loses its memory before it has run.</remarks>
internal sealed class SavedProcess
{
    private const int ThreadFlags = CLONE_VM | CLONE_FS | CLONE_FILES | CLONE_SIGHAND | CLONE_THREAD | CLONE_SYSVSEM;

    private readonly SavedThread[] _threads;
    private readonly SavedMemory _memory;
    private readonly int _umask;
    private readonly FileReference _program;
    private readonly FileReference _folder;
    private readonly List<(int Signal, TrapHandler Action)> _actions = [];
    private readonly List<SignalInformation> _pending;

    /// <summary>The soft and the hard limit of each kind.</summary>
    private readonly (long, long)[] _limits;

    /// <summary>Reads a process whose threads are outside their calls.</summary>
    /// <param name="process">The process.</param>
    /// <param name="threads">Its threads, the first one first.</param>
    /// <param name="memory">Its memory.</param>
    /// <param name="files">Takes its program and its working folder.</param>
    /// <exception cref="SnapshotException">No snapshot can hold it.</exception>
    public SavedProcess(ProgramProcess process, SavedThread[] threads, SavedMemory memory, SavedFiles files)
    {
        var (tracee, sandbox) = (process.Leader!.Tracee, process.Host.Sandbox);
        var status = KernelText.StatusOf(tracee);
        (_threads, _memory, _umask) = (threads, memory, Convert.ToInt32(status["Umask"], 8));

        // All other changes of users and capabilities are only in its Identity.
        if (status["Uid"].Split('\t').Distinct().Count() > 1 || status["Gid"].Split('\t').Distinct().Count() > 1)
            throw SnapshotException.Of(process, "uses setfsuid or setfsgid", isPassing: true);
        if (SandboxFiles.LinkTarget(tracee.ProcessFile("root"))
            != SandboxFiles.LinkTarget(sandbox.Keeper.Process.ProcessFile("root")))
            throw SnapshotException.Of(process, "has another root directory");
        (_program, _folder) =
            (files.Hold(sandbox, tracee.ProcessFile("exe")), files.Hold(sandbox, tracee.ProcessFile("cwd")));
        _pending = SavedThread.PendingOf(process.Leader, isOfProcess: true);
        var set = Convert.ToUInt64(status["SigCgt"], 16) | Convert.ToUInt64(status["SigIgn"], 16);
        for (var signal = 1; signal <= SIGRTMAX; signal++)
        {
            if (signal != SIGCHLD && (set & Signals.Bit(signal)) == 0) continue;
            _actions.Add((signal, SavedThread.Ask<TrapHandler>(
                tracee, place => tracee.Inject(SystemCall.rt_sigaction, signal, 0, place, sizeof(ulong)))));
        }

        _limits = LimitsOf(tracee);
    }

    /// <summary>Gets its number, as programs see it.</summary>
    public int Number => _threads[0].Number;

    public long Size => _memory.Size;

    /// <inheritdoc cref="SavedMemory.Clock"/>
    public FileReference Clock => _memory.Clock;

    /// <summary>Makes a new process this one.</summary>
    /// <param name="process">The simulator's side.</param>
    /// <param name="created">The new process, which has its place in the family.</param>
    /// <param name="files">The files of its sandbox.</param>
    /// <param name="openDescriptors">Gives it its descriptors.</param>
    public void Restore(ProgramProcess process, Launcher created, RestoredFiles files, Action<Launcher> openDescriptors)
    {
        // The kernel places all maps by this limit when a program starts.
        SetLimit(created, RLIMIT_STACK);
        var first = created.Empty(files.Inside(_program));
        first.Queue(SystemCall.chdir, first.Text(files.Inside(_folder)));
        first.Queue(SystemCall.umask, _umask);
        _memory.Restore(first, files);
        openDescriptors(first);

        // This drops the news of children that have ended once more.
        first.Queue(SystemCall.rt_sigaction, SIGCHLD, first.Put(default(TrapHandler)), 0, sizeof(ulong));
        foreach (var (signal, action) in _actions)
            first.Queue(SystemCall.rt_sigaction, signal, first.Put(action), 0, sizeof(ulong));
        first.QueueOptional(SystemCall.membarrier, MEMBARRIER_CMD_REGISTER_PRIVATE_EXPEDITED);
        first.QueueOptional(SystemCall.membarrier, MEMBARRIER_CMD_REGISTER_PRIVATE_EXPEDITED_SYNC_CORE);
        if (process.AdoptsOrphans) first.Queue(SystemCall.prctl, PR_SET_CHILD_SUBREAPER, 1);
        for (var kind = 0; kind < _limits.Length; kind++) SetLimit(first, kind);

        Launcher[] real =
            [first, .. _threads.Skip(1).Select(one => process.Host.Sandbox.Recreate(one.Number, first, ThreadFlags))];
        var threads = Array.ConvertAll(_threads, saved => process.Threads.Find(one => one.OwnId == saved.Number)!);
        for (var i = 0; i < real.Length; i++) _threads[i].Restore(threads[i], real[i]);

        // No call is queued from here on: each batch can change the action for SIGTRAP.
        foreach (var (signal, action) in _actions.Where(static one => one.Signal == SIGTRAP))
            first.Must(SystemCall.rt_sigaction, signal, first.Put(action), 0, sizeof(ulong));
        foreach (var signal in _pending)
            first.Must(SystemCall.rt_sigqueueinfo, first.Call(SystemCall.getpid), signal.Signal, first.Put(signal));
        AddFilters(threads, real);
        first.Leave();
        for (var i = 0; i < real.Length; i++) _threads[i].Finish(threads[i].Tracee, real[i].Process.Id);
        process.Id = first.Process.Id;
    }

    /// <summary>Not even root may always ask for those of another user.</summary>
    private static (long, long)[] LimitsOf(Tracee process)
    {
        const int softAt = 26, hardAt = 47, width = 20;
        static long Number(string line, int at) =>
            long.TryParse(line.AsSpan(at, width), CultureInfo.InvariantCulture, out var limit) ? limit : -1;
        return Array.ConvertAll(
            KernelText.Of(process, "limits").Split('\n')[1..^1],
            static line => (Number(line, softAt), Number(line, hardAt)));
    }

    private void SetLimit(Launcher process, int kind) =>
        process.Queue(SystemCall.prlimit64, 0, kind, process.Put(_limits[kind]), 0);

    /// <summary>Threads share the filters that they had in common, so that one can add more to all of them.</summary>
    private static void AddFilters(ProgramThread[] threads, Launcher[] real)
    {
        var common = threads[0].Filters
            .TakeWhile((filter, i) => threads.All(other => other.Filters.ElementAtOrDefault(i) == filter)).ToList();
        foreach (var filter in common.Prepend(threads[0].Sandbox.Filter))
            real[0].AddFilter(filter, isForAllThreads: true);
        for (var i = 0; i < real.Length; i++)
            foreach (var filter in threads[i].Filters.Skip(common.Count))
                real[i].AddFilter(filter);
    }
}
