using Faultline.Programs.Disks;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Disks;

namespace Faultline.Programs.Calls;

/// <summary>
/// Linux AIO. The kernel only makes the ring in the program's memory; the simulator fills it, in virtual time.
/// </summary>
/// <remarks>
/// Reads and writes are done when they are submitted, as Linux does with a cache. Syncs wait for the disk.
/// </remarks>
internal static class AsyncCalls
{
    private const uint RingMagic = 0xa10a10a1;
    private const ulong HeadAt = 8, TailAt = 12, EventsAt = 32, EventBytes = 32;
    private const int MaxBytes = 1 << 30;

    public static Answer Submit(ProgramThread thread)
    {
        (ulong context, int count) = thread.Arguments;
        if (RingOf(thread.Process, context) is not { } ring || count < 0) return -EINVAL;
        for (var i = 0; i < count; i++)
        {
            var address = AddressOf(thread, i);
            var error = address == 0 ? EFAULT
                : i >= ring.Room ? EAGAIN
                : Begin(thread, context, address, thread.Tracee.Read<Request>(address));
            if (error != 0) return i > 0 ? i : -error;
        }

        return count;
    }

    /// <summary>Gets the descriptors that a call of <c>io_submit</c> has begun to sync.</summary>
    /// <param name="thread">The thread that has made the call.</param>
    /// <param name="count">Its result.</param>
    public static List<int> SyncedBy(ProgramThread thread, long count) =>
    [
        .. Enumerable.Range(0, (int)Math.Max(0, count)).Select(i => thread.Tracee.Read<Request>(AddressOf(thread, i)))
            .Where(one => one.IsSync
                || (one.IsWrite && FileInformation.HasSynced(thread, one.Descriptor, one.WriteFlags)))
            .Select(static one => one.Descriptor),
    ];

    /// <summary>Answers <c>io_getevents</c> and <c>io_pgetevents</c>.</summary>
    public static Answer GetEvents(ProgramThread thread)
    {
        (ulong context, int least, int most, ulong events, ulong timeout, ulong signals) = thread.Arguments;
        if (RingOf(thread.Process, context) is not { } ring || least < 0 || least > most) return -EINVAL;
        if (thread.Call == SystemCall.io_pgetevents && thread.Tracee.Read<ulong>(signals) != 0)
            thread.Differs("io_pgetevents", "ignores its mask of signals");
        var time = timeout == 0 ? -1 : thread.ReadTime(timeout);
        if (ring.Count < least && time != 0 && thread.State != RunState.TimedOut)
            return thread.Wait(RunState.AwaitsFile, time < 0 ? 0 : thread.Clock.After(time));
        var count = (uint)Math.Min(ring.Count, most);
        for (var i = 0U; i < count; i++)
            thread.Tracee.Write(
                events + (i * EventBytes), thread.Tracee.Read<Completion>(ring.PlaceOf(context, ring.Head + i)));
        thread.Tracee.Write(context + HeadAt, (ring.Head + count) % ring.Size);
        return count;
    }

    /// <summary>Answers <c>io_destroy</c>, which waits for all requests, and ends all waits for events.</summary>
    public static Answer Destroy(ProgramThread thread)
    {
        var (process, context) = (thread.Process, thread.Arguments[0]);
        if (process.AsyncRequests.Contains(context)) return thread.Wait(RunState.AwaitsDisk);
        _ = thread.RunInKernel();
        foreach (var other in WaitersOf(process, context)) other.Complete(-EINVAL);
        return Answer.Done;
    }

    /// <summary>Gets the address of one of the requests that a thread submits.</summary>
    private static ulong AddressOf(ProgramThread thread, int index) =>
        thread.Tracee.Read<ulong>(thread.Arguments[2] + ((ulong)index * sizeof(ulong)));

    private static IEnumerable<ProgramThread> WaitersOf(ProgramProcess process, ulong context) =>
        process.Threads.Where(thread => thread.Arguments[0] == context
            && thread is { IsWaiting: true, Call: SystemCall.io_getevents or SystemCall.io_pgetevents });

    private static Ring? RingOf(ProgramProcess process, ulong context) =>
        process.Threads is [.., var thread] && thread.Tracee.Read<Ring>(context) is { Magic: RingMagic, Size: > 0 } ring
            ? ring : null;

    /// <returns>The number of an error that refuses the request; 0 for none.</returns>
    private static int Begin(ProgramThread thread, ulong context, ulong address, Request request)
    {
        var (process, fd) = (thread.Process, request.Descriptor);
        var (syncs, writes) = (request.IsSync, request.IsWrite);
        if (SandboxFiles.StateOf(thread.Tracee.DescriptorLink(fd), follows: true) is not { } state) return EBADF;
        if (process.Files[fd] is not null || !(syncs || writes || request.Command is IOCB_CMD_PREAD or IOCB_CMD_PREADV)
            || !(state.IsFile || syncs))
        {
            thread.Differs("io_submit", "fails with EINVAL except for reads, writes and syncs of files");
            return EINVAL;
        }

        var counter = (request.Flags & IOCB_FLAG_RESFD) == 0 ? null : process.Files[request.Counter] as EventCounter;
        if (((request.Flags & IOCB_FLAG_RESFD) != 0 && counter is null) || request.Offset is < 0 or > long.MaxValue / 2)
            return EINVAL;
        var open = FileInformation.Of(thread, fd);
        if (!syncs && !(writes ? open.CanWrite : open.CanRead)) return EBADF;
        var file = process.Host.Disk?.Find(thread, fd);
        var start = writes && (open.Appends || (request.WriteFlags & RWF_APPEND) != 0) ? state.Size : request.Offset;
        var result = syncs ? 0 : Transfer(thread, request, file, start, writes);
        void End(long outcome) =>
            Complete(process, context, new Completion(request.Data, address, outcome, 0), counter);
        if (syncs || (writes && result > 0 && open.Syncs(request.WriteFlags)))
        {
            var part = syncs
                ? new FileRange(file) { IsDataOnly = request.Command == IOCB_CMD_FDSYNC }
                : new FileRange(file, start, start + result) { IsDataOnly = !open.SyncsAll(request.WriteFlags) };
            process.AsyncRequests.Add(context);
            DiskCalls.BeginSync(thread, file is null ? [] : [part], fd, hasFailed =>
            {
                process.AsyncRequests.Remove(context);
                End(hasFailed ? -EIO : result);
                foreach (var other in process.Threads.Where(static one => one.Call == SystemCall.io_destroy))
                    other.Wake(RunState.AwaitsDisk);
            });
        }
        else
        {
            End(result);
        }

        return 0;
    }

    private static long Transfer(ProgramThread thread, Request request, RealFile? file, long start, bool writes)
    {
        Block[] blocks = request.Command is IOCB_CMD_PREADV or IOCB_CMD_PWRITEV
            ? thread.ReadBlocks(request.Buffer, request.Count)
            : [new Block(request.Buffer, request.Count)];
        var bytes = new byte[Math.Min(blocks.Sum(static block => (long)Math.Min(block.Length, MaxBytes)), MaxBytes)];
        using var open =
            SandboxFiles.OpenLink(thread.Tracee.DescriptorLink(request.Descriptor), writes ? O_WRONLY : O_RDONLY);
        if (open is null) return -EACCES;
        if (!writes)
        {
            if (file is not null && thread.Process.Host.Disk!.Fails(DiskOperation.Read, file)) return -EIO;
            var count = RandomAccess.Read(open, bytes, start);
            return thread.Tracee.Scatter(blocks, bytes.AsSpan(0, count)) ? count : -EFAULT;
        }

        if (thread.Tracee.Gather(blocks, bytes) < bytes.Length) return -EFAULT;
        unsafe long Write()
        {
            long written;
            fixed (byte* first = bytes)
                written = Libc.Call(SystemCall.pwrite64, open.DangerousGetHandle(), (long)first, bytes.Length, start);
            FileTimes.Set(thread.Machine, open, thread.Clock.Date);
            return written < 0 ? -ENOSPC : written;
        }

        return file is null ? Write() : thread.Process.Host.Disk!.Write(
            new FileRange(file, start, start + bytes.Length), (thread.Process, request.Descriptor), Write);
    }

    private static void Complete(ProgramProcess process, ulong context, Completion completion, EventCounter? counter)
    {
        if (RingOf(process, context) is not { } ring) return;
        if (ring.Room == 0)
        {
            process.Machine.After(1_000 * Machine.Microsecond, () => Complete(process, context, completion, counter));
            return;
        }

        var memory = process.Threads[^1].Tracee;
        memory.Write(ring.PlaceOf(context, ring.Tail), completion);
        memory.Write(context + TailAt, (ring.Tail + 1) % ring.Size);
        counter?.Add(1);
        foreach (var thread in WaitersOf(process, context)) thread.Wake(RunState.AwaitsFile);
    }

    /// <summary>The kernel's <c>iocb</c>.</summary>
    private readonly record struct Request(
        ulong Data, uint Key, int WriteFlags, ushort Command, short Priority, int Descriptor, ulong Buffer, ulong Count,
        long Offset, ulong Reserved, int Flags, int Counter)
    {
        public bool IsSync => Command is IOCB_CMD_FSYNC or IOCB_CMD_FDSYNC;

        public bool IsWrite => Command is IOCB_CMD_PWRITE or IOCB_CMD_PWRITEV;
    }

    /// <summary>The kernel's <c>io_event</c>.</summary>
    private readonly record struct Completion(ulong Data, ulong Request, long Result, long SecondResult);

    /// <summary>The beginning of the kernel's <c>aio_ring</c>, which libraries read too.</summary>
    private readonly record struct Ring(uint Id, uint Size, uint Head, uint Tail, uint Magic)
    {
        public long Count => ((long)(Tail % Size) + Size - (Head % Size)) % Size;

        public long Room => Size - 1 - Count;

        public ulong PlaceOf(ulong context, uint number) => context + EventsAt + (number % Size * EventBytes);
    }
}
