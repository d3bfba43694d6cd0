using Faultline.Programs.Assertions;
using Faultline.Programs.Disks;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Disks;

namespace Faultline.Programs.Calls;

/// <summary>Calls that read, write and sync the content of the kernel's files.</summary>
/// <remarks>
/// The kernel runs them, and the simulated disk says how long a sync takes. Where a fault can strike the disk, the
/// <see cref="HostDisk"/> sees a file before and after each call, with no other thread in between.
/// </remarks>
internal static class DiskCalls
{
    /// <summary>Answers a call that reads from the descriptor in its first argument.</summary>
    public static Answer Read(ProgramThread thread) => FailsRead(thread, thread.Int(0)) ? -EIO : Answer.Kernel;

    /// <summary>Draws whether a fault of the disk strikes a read from a descriptor.</summary>
    public static bool FailsRead(ProgramThread thread, int fd) =>
        thread.Process.Host is { Host.Disk.IsImpaired: true, Disk: { } disk }
        && disk.Find(thread, fd) is { Length: > 0 } file && disk.Fails(DiskOperation.Read, file);

    /// <summary>Answers <c>write</c>, <c>writev</c>, <c>pwrite64</c>, <c>pwritev</c> and <c>pwritev2</c>.</summary>
    public static Answer Write(ProgramThread thread)
    {
        if (thread.Process.Files[thread.Int(0)] is SdkOutput) return FileCalls.Write(thread);
        if (thread.Process.Host.Disk is null) return Pass(thread);
        (int fd, ulong buffers, ulong count, ulong offset, _, int flags) = thread.Arguments;
        var call = thread.Call;
        if (call is not (SystemCall.write or SystemCall.pwrite64))
            count = thread.ReadBlocks(buffers, count)
                .Aggregate(0UL, static (sum, block) => sum + Math.Min(block.Length, MaxTransfer));
        var hasOffset = call is SystemCall.pwrite64 or SystemCall.pwritev
            || (call == SystemCall.pwritev2 && offset != ulong.MaxValue);
        return Write(thread, fd, hasOffset ? unchecked((long)offset) : null, count,
            call == SystemCall.pwritev2 ? flags : 0);
    }

    /// <summary>Lets the kernel run any call that writes to a file, and returns the number of written bytes.</summary>
    /// <param name="thread">The thread.</param>
    /// <param name="fd">The file.</param>
    /// <param name="offset">Where; null for the position of the descriptor.</param>
    /// <param name="count">The most bytes that it writes.</param>
    /// <param name="flags">The flags of <c>pwritev2</c>.</param>
    public static Answer Write(ProgramThread thread, int fd, long? offset, ulong count, int flags = 0)
    {
        if (thread.Process.Host.Disk is not { } disk || disk.Find(thread, fd) is not { } file) return Pass(thread, fd);
        var open = FileInformation.Of(thread, fd);
        var (start, length) = (offset ?? open.Position, (long)Math.Min(count, MaxTransfer));
        if (!open.CanWrite || length == 0 || start is < 0 or > long.MaxValue - MaxTransfer) return Answer.Kernel;
        if (open.Appends || (flags & RWF_APPEND) != 0) start = file.Length;
        var hasRun = false;
        var written = disk.Write(new FileRange(file, start, start + length), (thread.Process, fd), () =>
        {
            hasRun = true;
            return thread.RunInKernel();
        });
        if (!hasRun) return written;
        var syncs = written > 0 && open.Syncs(flags);
        var range = new FileRange(file, start, start + written) { IsDataOnly = !open.SyncsAll(flags) };
        return syncs ? Sync(thread, [range], fd, result: written) : Answer.Done;
    }

    public static Answer CopyFileRange(ProgramThread thread)
    {
        (int source, ulong from, int target, ulong to, ulong count) = thread.Arguments;
        if (thread.Process.Files[source] is not null || thread.Process.Files[target] is not null) return -EINVAL;
        if (thread.Process.Host.Disk is not null
            && Sandboxes.SandboxFiles.StateOf(thread.Tracee.DescriptorLink(source), follows: true) is { } state)
        {
            var start = from == 0 ? FileInformation.Of(thread, source).Position : thread.Tracee.Read<long>(from);
            count = Math.Min(count, (ulong)(state.Size - Math.Clamp(start, 0, state.Size)));
        }

        return Write(thread, target, to == 0 ? null : thread.Tracee.Read<long>(to), count);
    }

    public static Answer Ftruncate(ProgramThread thread) =>
        thread.Process.Host.Disk?.Find(thread, thread.Int(0)) is { } file ? Resize(thread, file) : Pass(thread);

    public static Answer Truncate(ProgramThread thread)
    {
        var (disk, files) = (thread.Process.Host.Disk, thread.Sandbox.Files);
        var path = thread.ReadPath(0, null);
        FileWriters.Observe(thread);
        disk?.Sweep();
        return LockCalls.AwaitLease(thread, path, O_WRONLY)
            ?? (disk?.Find(files.OpenOwn(path, follows: true)) is { } file ? Resize(thread, file) : Pass(thread));
    }

    public static Answer Fallocate(ProgramThread thread)
    {
        (int fd, int mode, ulong offset, ulong length) = thread.Arguments;
        if (thread.Process.Host.Disk is not { } disk || disk.Find(thread, fd) is not { } file)
        {
            FileTimes.Observe(thread, fd);
            AllocateSparsely(thread);
            return Answer.Done;
        }

        if ((offset | length) > long.MaxValue / 2) return Answer.Kernel;
        if ((mode & ~(FALLOC_FL_KEEP_SIZE | FALLOC_FL_PUNCH_HOLE | FALLOC_FL_ZERO_RANGE)) != 0)
        {
            thread.Differs("fallocate", "fails with EOPNOTSUPP where it would move data");
            return -EOPNOTSUPP;
        }

        var (start, end, punches) = ((long)offset, (long)(offset + length), (mode & FALLOC_FL_PUNCH_HOLE) != 0);
        if (!punches && disk.IsFull(file, start, end)) return -ENOSPC;
        var former = file.Length;
        List<Overwritten> zeroed = (mode & ~FALLOC_FL_KEEP_SIZE) == 0 ? []
            : [.. file.DataIn(start, end).Select(part => disk.Before(file, part.Start, part.End - part.Start))];
        if (AllocateSparsely(thread) != 0) return Answer.Done;
        foreach (var part in zeroed) disk.Wrote(file, part, part.Bytes.Length, hasRemoved: true);
        disk.Resized(file, new Overwritten(file.Length, default, former));
        file.Reserve(start, end, isReserved: !punches);
        file.SetDate(thread.Clock.Date);
        return Answer.Done;
    }

    /// <summary>Answers <c>fsync</c> and <c>fdatasync</c>.</summary>
    public static Answer Fsync(ProgramThread thread)
    {
        var fd = thread.Int(0);
        if (thread.RunInKernel() < 0) return Answer.Done;
        var whole = new FileRange(thread.Process.Host.Disk?.Find(thread, fd))
        {
            IsDataOnly = thread.Call == SystemCall.fdatasync,
        };
        return Sync(thread, whole.File is null ? [] : [whole], fd);
    }

    /// <summary>
    /// Answers <c>sync</c> and <c>syncfs</c>. The first one would wait for the disks of the real machine.
    /// </summary>
    public static Answer SyncAll(ProgramThread thread) => thread.Call == SystemCall.syncfs && thread.RunInKernel() < 0
        ? Answer.Done
        : Sync(thread, [new FileRange(null)]);

    public static Answer Msync(ProgramThread thread)
    {
        (ulong address, ulong length, int flags) = thread.Arguments;
        if ((flags & MS_SYNC) == 0) return Answer.Kernel;
        if (thread.RunInKernel() < 0) return Answer.Done;
        if (thread.Process.Host.Disk is not { } disk) return Sync(thread, []);
        var (files, parts) = (thread.Sandbox.Files, new List<FileRange>());
        foreach (var region in MemoryRegion.Of(thread.Tracee))
        {
            var start = Math.Max(address, region.Memory.Address);
            var end = Math.Min(address + length, region.Memory.Address + region.Memory.Length);
            if (start >= end || !region.IsShared || !files.IsOnDisk(region.Path)) continue;
            var offset = (long)(region.Offset + (start - region.Memory.Address));
            if (disk.Find(files.OpenChanged(files.PathOf(region.Path))) is { } file)
                parts.Add(new FileRange(file, offset, offset + (long)(end - start)) { IsDataOnly = true });
        }

        return Sync(thread, parts);
    }

    /// <summary>Sees an <c>mmap</c> before the kernel does.</summary>
    public static void ObserveMap(ProgramThread thread)
    {
        (_, _, int protection, int flags, int fd, _) = thread.Arguments;
        if ((protection & PROT_WRITE) == 0 || (flags & (MAP_SHARED | MAP_ANONYMOUS)) != MAP_SHARED) return;
        if (thread.Process.Host.Disk is { } disk && disk.Find(thread, fd) is { State.IsFile: true } file)
            disk.Mapped(file);
    }

    /// <summary>Answers <c>io_uring_setup</c> as a kernel with <c>io_uring_disabled</c> does.</summary>
    public static Answer RefuseRing(ProgramThread thread)
    {
        thread.Differs("io_uring_setup", "fails with EPERM");
        return -EPERM;
    }

    /// <summary>
    /// Begins a sync. What it is for is durable only at its end, which comes even if the process has ended.
    /// </summary>
    /// <param name="thread">The thread that asks for it.</param>
    /// <param name="parts">What it is for.</param>
    /// <param name="fd">The descriptor through which it syncs; -1 for none.</param>
    /// <param name="ended">Takes whether it reports a failure.</param>
    public static void BeginSync(ProgramThread thread, List<FileRange> parts, int fd, Action<bool> ended)
    {
        var (machine, host) = (thread.Machine, thread.Process.Host);
        var syncs = host.Disk is { } disk ? parts.ConvertAll(disk.BeginSync) : [];
        machine.At(host.Host.Disk.Sync(machine.Now / Machine.Tick) * Machine.Tick, () =>
            ended(syncs.ConvertAll(sync => host.Disk!.EndSync(sync.Sync, sync.Fails, (thread.Process, fd)))
                .Contains(true)));
    }

    /// <summary>Leaves a call to the kernel, and follows it only for the times of files.</summary>
    public static Answer Pass(ProgramThread thread) => Pass(thread, thread.Int(0));

    private static Answer Pass(ProgramThread thread, int fd)
    {
        FileTimes.Observe(thread, fd);
        return Answer.Kernel;
    }

    /// <summary>
    /// Lets the kernel allocate only the last byte of a range. No program can see that the rest is missing.
    /// </summary>
    /// <remarks>A range that may not fit on the disk is left as it is, and counts for the host's limit.</remarks>
    private static long AllocateSparsely(ProgramThread thread)
    {
        const ulong longest = HostLimits.DefaultDisk / 16;
        var arguments = thread.Arguments;
        (int fd, int mode, ulong offset, ulong length) = arguments;
        if ((mode & ~FALLOC_FL_KEEP_SIZE) == 0 && length is > 0 and <= longest && offset <= longest)
        {
            (arguments[2], arguments[3]) = (offset + length - 1, 1);
            thread.Tracee.Registers.Arguments = arguments;
        }
        else if ((mode & ~(FALLOC_FL_KEEP_SIZE | FALLOC_FL_ZERO_RANGE)) == 0 && length > longest
            && (offset | length) <= HostLimits.MaxSize
            && Sandboxes.SandboxFiles.StateOf(thread.Tracee.DescriptorLink(fd), follows: true) is { IsFile: true } file)
        {
            thread.Process.Host.DiskLimit.Check(more: (long)length - (offset < (ulong)file.Size ? file.Allocated : 0));
        }

        return thread.RunInKernel();
    }

    private static Answer Resize(ProgramThread thread, RealFile file)
    {
        var (disk, length) = (thread.Process.Host.Disk!, unchecked((long)thread.Arguments[1]));
        if (length < 0) return Answer.Kernel;
        var before = disk.Before(file, length, PageCache.MaxBytes);
        if (thread.RunInKernel() != 0) return Answer.Done;
        disk.Resized(file, before);
        file.SetDate(thread.Clock.Date);
        return Answer.Done;
    }

    /// <summary>Lets a thread wait for a sync, and then gives it a result or <c>EIO</c>.</summary>
    private static Answer Sync(ProgramThread thread, List<FileRange> parts, int fd = -1, long result = 0)
    {
        var wait = thread.Waits;
        BeginSync(thread, parts, fd, hasFailed =>
        {
            if (thread.IsStillIn(wait)) thread.Complete(hasFailed ? -EIO : result);
        });
        return thread.Wait(RunState.AwaitsDisk);
    }
}
