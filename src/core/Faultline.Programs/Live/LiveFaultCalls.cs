using Faultline.Programs.Calls;
using Faultline.Programs.Disks;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Points;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Disks;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Moments;
using Faultline.Simulation.Transport;
using static Faultline.Programs.Linux.SystemCall;

namespace Faultline.Programs.Live;

/// <summary>The live calls for which faults wait, and those that they delay or let fail.</summary>
internal static class LiveFaultCalls
{
    private static readonly SystemCall[] Syncs = [fsync, fdatasync, sync, syncfs];
    private static readonly SystemCall[] Writes = [write, writev, pwrite64, pwritev, pwritev2, sendfile, fallocate];
    private static readonly SystemCall[] Reads = [read, readv, pread64, preadv, preadv2];

    /// <summary>Gets the calls at which the programs of a host have to stop for its faults.</summary>
    public static IEnumerable<CallRule> RulesFor(ProgramHost host)
    {
        var faults = host.Machine.World.Plan.Faults;
        var awaitsSyncs = faults.Any(static fault => fault.When?.Event is Moment.Sync or Moment.Disk);
        var strikesWrites = awaitsSyncs || faults.Any(static fault => fault is DiskFullFault
            or PowerLossFault { AtWrite: true } or IoErrorFault { Operations: not null }
            or { When.Event: Moment.Write });
        return Syncs.Concat(strikesWrites ? Writes : []).Concat(awaitsSyncs ? [io_submit] : [])
            .Concat(AwaitsSends(host) ? CallPoints.Sends : [])
            .Concat(HostDisk.MayFailReads(host.Machine.World.Plan, host.Host.Id) ? Reads : [])
            .Select(static call => new CallRule(call));
    }

    /// <summary>Lets faults strike at a call, and then passes it on unless it fails.</summary>
    /// <param name="live">The thread that has stopped at it.</param>
    /// <param name="atResult">Takes its result; null for nobody.</param>
    public static void Take(LiveThread live, Action<long>? atResult)
    {
        var (thread, host) = (live.Thread, live.Thread.Process.Host);
        if (thread.Call is sync or syncfs)
        {
            // The first would wait for the disks of this machine, and save those of all hosts.
            Tell(host, new DiskStep(null, IsSync: true));
            AfterDisk(live, () => live.Answer(host.Live!.SyncAll()));
            return;
        }

        if (thread.Call == io_submit)
        {
            live.Pass(count => AsyncCalls.SyncedBy(thread, count).ForEach(fd => TellOfFile(thread, fd, isSync: true)));
            return;
        }

        if (Reads.Contains(thread.Call) && FailsRead(thread))
        {
            live.Answer(-EIO);
            return;
        }

        var connection = CallPoints.Sends.Contains(thread.Call) && AwaitsSends(host) ? ConnectionOf(thread) : null;
        var point = thread.Call == fallocate ? CallPoints.OfFile(thread, Moment.Write)
            : CallPoints.PointOf(thread, connection);
        if (point is null)
        {
            live.Pass(atResult);
            return;
        }

        var stop = thread.StoppedAt = new PointStop(point);
        if (point.Event == Moment.Sync) TellOfFile(thread, thread.Int(0), isSync: true);
        else if (thread.Call != fallocate) Tell(host, point, connection?.Peer ?? default);
        thread.StoppedAt = null;
        if (live.HasEnded) return;
        if (ErrorOf(thread, stop, connection) is > 0 and var error) live.Answer(-error);
        else if (point.Event == Moment.Sync) AfterDisk(live, () => live.Pass());
        else if (point.Event == Moment.Write) live.Pass(atResult + (written => TellOfWrite(thread, written)));
        else live.Pass(atResult);
    }

    /// <summary>As in the simulator, only files that the programs have written are on the faulty disk.</summary>
    private static bool FailsRead(ProgramThread thread)
    {
        var (host, fd) = (thread.Process.Host, thread.Int(0));
        if (!host.Host.Disk.IsImpaired || CallPoints.OfFile(thread, "read") is not { } point
            || SandboxFiles.StateOf(thread.Tracee.DescriptorLink(fd), follows: true) is not { Size: > 0 } file
            || (file.Touched.Seconds * Machine.Second) + file.Touched.Nanoseconds < host.Machine.Epoch
            || host.Host.Disk.Fails(DiskOperation.Read) is not { } fault)
            return false;
        host.NoteDiskError(fault, $"a read of `{point.Name}`");
        return true;
    }

    private static bool AwaitsSends(ProgramHost host) =>
        host.Machine.World.Plan.Faults.Any(static fault => fault.When?.Event == Moment.Send);

    private static IConnectionEnd? ConnectionOf(ProgramThread thread) =>
        SandboxFiles.StateOf(thread.Tracee.DescriptorLink(thread.Int(0)), follows: true) is { } state
        && (state.Mode & S_IFMT) == S_IFSOCK
            ? thread.Process.Host.Live!.EndOf(state.Number)
            : null;

    private static void AfterDisk(LiveThread live, Action goOn)
    {
        var (machine, host) = (live.Thread.Machine, live.Thread.Process.Host);
        machine.At(host.Host.Disk.Sync(machine.Now / Machine.Tick) * Machine.Tick, () =>
        {
            if (!live.HasEnded) goOn();
        });
    }

    /// <summary>As in the simulator, a write that is durable when it returns also counts as a sync.</summary>
    private static void TellOfWrite(ProgramThread thread, long written)
    {
        var (fd, flags) = (thread.Int(0), thread.Call == pwritev2 ? thread.Int(5) : 0);
        var syncs = written > 0 && FileInformation.HasSynced(thread, fd, flags);
        TellOfFile(thread, fd, isSync: false);
        if (syncs) TellOfFile(thread, fd, isSync: true);
    }

    private static void TellOfFile(ProgramThread thread, int fd, bool isSync)
    {
        if (thread.Machine.World.ProgramWatches is []
            || SandboxFiles.OpenLink(thread.Tracee.DescriptorLink(fd), O_PATH) is not { } place)
            return;
        using var file = new RealFile(thread.Process.Host, place);
        Tell(thread.Process.Host, new DiskStep(file, isSync));
    }

    /// <summary>A fault that has waited for this strikes before the thread goes on.</summary>
    private static void Tell(ProgramHost host, object step, NodeId peer = default)
    {
        if (host.Machine.World.TellOfProgram(host.Host.Id, step, peer)) host.Machine.RunWorld();
    }

    private static int ErrorOf(ProgramThread thread, PointStop stop, IConnectionEnd? connection)
    {
        var (host, point, world) = (thread.Process.Host, stop.Point, thread.Machine.World);
        if (stop.Failure is var (fault, effect))
        {
            if (connection is null) return CallPoints.FailOnDisk(host, point, fault, effect);
            PathReset.Send(world, host.Host, world.Hosts[connection.Peer], PathReset.SegmentOf(connection));
            effect.Add(EffectUnit.ConnectionsReset, 1);
            return ECONNRESET;
        }

        var disk = host.Host.Disk;
        if (!disk.IsImpaired || point.Event is not (Moment.Sync or Moment.Write)) return 0;
        var failing = disk.Fails(point.Event == Moment.Sync ? DiskOperation.Sync : DiskOperation.Write);
        var full = failing is null && point.Event == Moment.Write ? disk.Refuses(GrowthOf(thread)) : null;
        if ((failing ?? full) is not { } struck) return 0;
        host.NoteDiskError(struck, $"a {point.Event} of `{point.Name}`");
        return failing is null ? ENOSPC : EIO;
    }

    /// <summary>Gets by how many bytes a call would make its file longer.</summary>
    private static long GrowthOf(ProgramThread thread)
    {
        (int fd, ulong second, ulong third, ulong fourth) = thread.Arguments;
        if (SandboxFiles.StateOf(thread.Tracee.DescriptorLink(fd), follows: true) is not { Size: var size }) return 0;
        var open = FileInformation.Of(thread, fd);
        var start = thread.Call == fallocate ? (long)third
            : open.Appends ? size
            : thread.Call is pwrite64 or pwritev or pwritev2 && fourth != ulong.MaxValue ? (long)fourth
            : open.Position;
        var count = thread.Call switch
        {
            fallocate or sendfile => (long)fourth,
            write or pwrite64 => (long)third,
            _ => thread.ReadBlocks(second, third).Sum(static block => (long)block.Length),
        };
        return Math.Max(0, start + count - size);
    }
}
