using Faultline.Programs.Calls;
using Faultline.Programs.Machines;
using Faultline.Programs.Processors;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Sandboxes.Emulation;
using Faultline.Programs.Sandboxes.Tables;
using Faultline.Programs.Tracing;
using static Faultline.Programs.Linux.SystemCall;

namespace Faultline.Programs.Live;

/// <summary>The system calls at which live programs stop. The kernel runs nearly all of them unchanged.</summary>
/// <remarks>
/// A thread that prints waits until its line has a time. So an operation begins after its first line and ends before
/// its second one, however late the tracer is. Users and the owners of files are pretended, as in the simulator.
/// </remarks>
internal static class LiveCalls
{
    /// <summary>Where <c>stat</c> and <c>statx</c> have the inode number, and the latter the owner.</summary>
    private const ulong NumberAt = 8, LongNumberAt = 32, LongOwnerAt = 20;

    private static readonly SystemCall[] Always =
    [
        stat, lstat, fstat, newfstatat, statx, creat, mkdir, mkdirat, mknod, mknodat, symlink, symlinkat, link, linkat,
        unlink, unlinkat, rmdir, rename, renameat, renameat2, listen, wait4, waitid,
    ];

    /// <summary>Gets the filter for the programs of a host.</summary>
    public static byte[] FilterFor(ProgramHost host) => CallFilter.Only(
    [
        .. SystemCallTable.Rows.Where(TableCalls.IsAboutUsers).Select(static row => row.Call)
            .Concat(Always).Select(static call => new CallRule(call)),
        new(open, 1, O_CREAT, IsMask: true), new(openat, 2, O_CREAT, IsMask: true),
        new(write, 0, 1), new(write, 0, 2), new(writev, 0, 1), new(writev, 0, 2),
        .. LiveFaultCalls.RulesFor(host), .. LiveClock.RulesFor(host),
    ]);

    /// <summary>Deals with the call at which a thread has stopped.</summary>
    public static void Take(LiveThread live)
    {
        var thread = live.Thread;
        thread.Tracee.ReadRegisters();
        thread.BeginCall();
        thread.Process.Host.Running = thread;
        if (LiveClock.TryTake(live)) return;
        var call = new KernelCall(thread);
        var own = thread.Call is chown or lchown or fchown or fchownat ? OwnerCalls.Chown(call) : Identity.Answer(call);
        if (own is { } result) live.Answer(result);
        else LiveFaultCalls.Take(live, AtResultOf(thread));
    }

    private static Action<long>? AtResultOf(ProgramThread thread)
    {
        var (process, host) = (thread.Process, thread.Process.Host.Live!);
        if (thread.Call is write or writev && thread.Int(0) is 1 or 2) return _ => host.ReadOutputs();
        var follow = thread.Call switch
        {
            listen => _ => host.Ports.Look(process),
            wait4 when thread.Int(0) > 0 => _ => process.ActedAt = process.Machine.Now,
            waitid when thread.Int(0) is P_PID or P_PIDFD => _ => process.ActedAt = process.Machine.Now,
            stat or lstat or fstat => _ => PretendOwner(thread, thread.Arguments[1]),
            newfstatat => _ => PretendOwner(thread, thread.Arguments[2]),
            statx => _ => PretendOwner(thread, thread.Arguments[4]),
            _ => OwnerCalls.Follow(thread, thread.Sandbox.Table),
        };
        return follow is null ? null : result =>
        {
            if (result >= 0) follow(result);
        };
    }

    private static void PretendOwner(ProgramThread thread, ulong state)
    {
        var isLong = thread.Call == statx;
        var number = thread.Tracee.Read<ulong>(state + (isLong ? LongNumberAt : NumberAt));
        thread.Tracee.Write(
            state + (isLong ? LongOwnerAt : (ulong)Processor.Own.Layout.OwnerAt),
            OwnerCalls.Describe(thread, OwnerCalls.PathOfStat(thread), number).Owner);
    }
}
