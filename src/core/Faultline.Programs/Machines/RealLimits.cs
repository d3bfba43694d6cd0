using Faultline.Programs.Sandboxes;
using Faultline.Programs.Sandboxes.Emulation;
using static System.FormattableString;

namespace Faultline.Programs.Machines;

/// <summary>Ends a run that has reached a limit of this machine, so that no program is blamed for it.</summary>
/// <remarks>Each method throws a <see cref="ProgramException"/> that names the limit and the remedy.</remarks>
internal static class RealLimits
{
    /// <summary>Lets the kernel run a call now, if only its result would show such a limit.</summary>
    public static void BeforeTurn(ProgramThread thread)
    {
        if (thread.State != RunState.AwaitsKernel) return;
        if (thread.Call is SystemCall.open or SystemCall.openat ? LacksDescriptors(thread)
            : Files.FileTimes.IsChangeOfOpenFile(thread.Call) && UsesTemporaryFolder(thread))
            thread.FinishCall();
    }

    /// <summary>Looks at the result of a call that the kernel has run.</summary>
    public static void AfterCall(ProgramThread thread)
    {
        var (call, result) = (thread.Tracee.Registers.Call, thread.Tracee.Registers.Result);
        if (result == -ENFILE || (result == -EMFILE && LacksDescriptors(thread))) throw NoDescriptors();
        if (!UsesTemporaryFolder(thread)) return;

        // A write that fills the disk is only short.
        if (call is SystemCall.write or SystemCall.pwrite64 && result >= 0 && (ulong)result < thread.Arguments[2])
            CheckRoom(thread);
        if (result is not (-ENOSPC or -EDQUOT) || call is SystemCall.shmget
            || (call == SystemCall.fallocate && thread.Arguments[2] + thread.Arguments[3] > HostLimits.MaxSize))
            return;

        // With namespaces, only volumes are there. The rest has the size of the simulated disk.
        var isOpen = Files.FileTimes.IsChangeOfOpenFile(call) || call == SystemCall.copy_file_range;
        var path = isOpen ? SandboxFiles.PathOf(thread.Tracee, thread.Int(call == SystemCall.copy_file_range ? 2 : 0))
            : null;
        if (path is null ? thread.Sandbox is EmulatedSandbox || result == -EDQUOT || ScratchFolders.IsFull
            : IsTemporary(thread.Sandbox, thread.Sandbox.Files.PathOf(path)))
            throw NoRoom();
    }

    /// <summary>A write has failed without a result, as one through a map does.</summary>
    public static void CheckRoom(ProgramThread thread)
    {
        if (UsesTemporaryFolder(thread) && ScratchFolders.IsFull) throw NoRoom();
    }

    /// <summary>Looks at the result of a call that creates a thread or a process.</summary>
    public static void AfterClone(long result)
    {
        if (result == -ENOMEM) throw NoMemory();
        if (result == -EAGAIN)
            throw new ProgramException(
                "this machine allows no more processes or threads: raise `ulimit -u` or the container's PID limit, "
                + "or use fewer --threads");
    }

    /// <summary>Something has killed a process that was running.</summary>
    public static void AfterKill(Machine machine)
    {
        if (CountKills() > machine.RealKills) throw NoMemory();
    }

    /// <summary>Gets how many processes this machine has killed for lack of memory.</summary>
    public static long CountKills()
    {
        const string counters = "/proc/vmstat", name = "oom_kill ";
        var line = File.Exists(counters)
            ? File.ReadLines(counters).FirstOrDefault(static one => one.StartsWith(name, StringComparison.Ordinal))
            : null;
        return long.TryParse(line?[name.Length..], out var count) ? count : 0;
    }

    /// <summary>Gets the limit that the simulator has reached with its own files; null for any other error.</summary>
    public static ProgramException? Explain(Exception error) => (error as IOException)?.HResult switch
    {
        ENOSPC or EDQUOT => NoRoom(),
        EMFILE or ENFILE => NoDescriptors(),
        _ => null,
    };

    private static bool LacksDescriptors(ProgramThread thread) =>
        thread.Process.Limits.OpenFiles.Soft > ProcessLimits.RealOpenFiles;

    private static bool UsesTemporaryFolder(ProgramThread thread) =>
        thread.Sandbox is EmulatedSandbox or { Table.Mounts.Count: > 0 };

    private static bool IsTemporary(Sandbox sandbox, string path) =>
        sandbox is EmulatedSandbox ? Sandboxes.Tables.FileTable.Has(path) : sandbox.Table.MountAt(path) is not null;

    private static ProgramException NoRoom() => new(
        $"this machine has no room for the programs' files in {Path.GetTempPath().TrimEnd('/')}: free some space, "
        + "or set TMPDIR to a directory on a larger disk");

    private static ProgramException NoDescriptors() => new(Invariant(
        $"this machine allows no more open files: raise `ulimit -n`, which is {ProcessLimits.RealOpenFiles}"));

    private static ProgramException NoMemory() =>
        new("this machine has run out of memory: use fewer --threads, or a machine or container with more memory");
}
