using System.Runtime.InteropServices;
using Faultline.Programs.Assertions;
using Faultline.Programs.Code;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Calls;

/// <summary>Calls that read, write and close. Files on disk pass; what is simulated is answered.</summary>
internal static class FileCalls
{
    private const int MaxLogged = 4096;

    /// <summary>Gets whether flags ask for a file that never waits. All calls have the same bit for that.</summary>
    public static bool IsNonblocking(ulong flags) => (flags & O_NONBLOCK) != 0;

    /// <summary>Answers <c>read</c> and <c>readv</c>.</summary>
    public static Answer Read(ProgramThread thread)
    {
        var fd = thread.Int(0);
        if (thread.FileAt(fd) is not { } file) return DiskCalls.Read(thread);
        var waits = thread.Call != SystemCall.preadv2 || (thread.Int(5) & RWF_NOWAIT) == 0;
        return CheckBuffers(thread)
            ?? Transfers.Read(thread, file, Buffers(thread), waits ? MessageFlags.None : MSG_DONTWAIT);
    }

    /// <summary>
    /// Without a place it is <c>readv</c>. With one, the kernel refuses the real file behind a simulated one.
    /// </summary>
    public static Answer Preadv2(ProgramThread thread) =>
        thread.Arguments[3] == ulong.MaxValue || thread.Process.Files[thread.Int(0)] is null or RandomDevice
            ? Read(thread)
            : Answer.Kernel;

    /// <summary>Answers <c>write</c> and <c>writev</c>.</summary>
    public static Answer Write(ProgramThread thread)
    {
        var fd = thread.Int(0);
        if (fd == VoidstarLibrary.Descriptor && thread.Call == SystemCall.write) return SdkCalls.Send(thread);
        var memory = Buffers(thread);
        thread.Process.Host.Writes?.Invoke(thread, memory);
        if (thread.FileAt(fd) is { } file)
            return CheckBuffers(thread) ?? Transfers.Write(thread, file, memory, MessageFlags.None);
        if (memory.Length == 0) return Answer.Kernel;
        Span<byte> written = stackalloc byte[(int)Math.Min(MaxLogged, memory[0].Length)];
        thread.Machine.Log.Add(written[..thread.Tracee.Read(memory[0].Address, written)]);
        return DiskCalls.Write(thread);
    }

    public static Answer Close(ProgramThread thread)
    {
        var fd = thread.Int(0);
        if (thread.Process.Files[fd] is { HasOneReference: true } file && thread.State != RunState.TimedOut
            && file.Linger() is > 0 and var time)
            return thread.Wait(RunState.AwaitsFile, thread.Machine.Now + time, file);
        if (thread.Process.Files[fd] is null) return Answer.Kernel;

        // Other threads must find it closed in the kernel too: they would wait for the real file behind it.
        _ = thread.RunInKernel();
        thread.Process.Files[fd] = null;
        return Answer.Done;
    }

    public static Answer CloseRange(ProgramThread thread)
    {
        (uint first, uint last, int flags) = thread.Arguments;
        if (thread.RunInKernel() != 0) return Answer.Done;
        if ((flags & CLOSE_RANGE_UNSHARE) != 0) thread.Process.Files = thread.Process.Files.Own();
        if ((flags & CLOSE_RANGE_CLOEXEC) != 0) return Answer.Done;
        var files = thread.Process.Files;
        for (var fd = first; fd <= last && fd < files.Count; fd++) files[(int)fd] = null;
        return Answer.Done;
    }

    public static Answer Dup(ProgramThread thread)
    {
        var fd = thread.Int(0);
        var file = thread.Process.Files[fd];
        var copy = thread.RunInKernel();
        if (copy >= 0 && copy != fd) thread.Process.Files[(int)copy] = file;
        return Answer.Done;
    }

    /// <summary>Answers <c>pipe</c> and <c>pipe2</c>.</summary>
    public static Answer Pipe(ProgramThread thread)
    {
        (ulong ends, int flags) = thread.Arguments;
        if (thread.Call == SystemCall.pipe) flags = 0;
        if (thread.RunInKernel() != 0) return Answer.Done;
        var (machine, files, pipe) = (thread.Machine, thread.Process.Files, new Pipe());
        var (reader, writer) = thread.Tracee.Read<(int, int)>(ends);
        files[reader] = new PipeEnd(machine, pipe, flags | O_RDONLY).Attach();
        files[writer] = new PipeEnd(
            machine, pipe, flags | O_WRONLY)
        { WritesPackets = (flags & O_DIRECT) != 0 }.Attach();
        return Answer.Done;
    }

    /// <summary>Answers <c>eventfd</c> and <c>eventfd2</c>.</summary>
    public static Answer Eventfd(ProgramThread thread)
    {
        (uint count, ulong flags) = thread.Arguments;
        if (thread.Call == SystemCall.eventfd) flags = 0;
        var isSemaphore = (flags & EFD_SEMAPHORE) != 0;
        return thread.Open(() =>
            new EventCounter(thread.Machine, count, isSemaphore) { IsNonblocking = IsNonblocking(flags) });
    }

    public static Answer Getrandom(ProgramThread thread)
    {
        (ulong buffer, ulong length, uint flags) = thread.Arguments;
        const uint sources = GRND_RANDOM | GRND_INSECURE;
        var isValid = (flags & ~(sources | GRND_NONBLOCK)) == 0 && (flags & sources) != sources;
        return isValid ? RandomDevice.Fill(thread, [new Block(buffer, length)]) : -EINVAL;
    }

    /// <summary>Answers <c>mmap</c> of code, and sees that of a file which can be written through it.</summary>
    public static Answer Mmap(ProgramThread thread)
    {
        (_, ulong length, int protection, _, int fd, ulong offset) = thread.Arguments;
        DiskCalls.ObserveMap(thread);
        if ((protection & PROT_EXEC) == 0) return Answer.Kernel;
        var isOwn = ProcessorReadings.IsForOwnCode(thread.Tracee.Registers);
        var address = thread.RunInKernel();
        if (address <= 0 || isOwn) return Answer.Done;
        var path = SandboxFiles.PathOf(thread.Tracee, fd) ?? "";
        thread.Machine.Readings.Replace(thread, new Block((ulong)address, length), path, offset);
        return Answer.Done;
    }

    /// <summary>Gets the memory that a read or a write names.</summary>
    public static Block[] Buffers(ProgramThread thread)
    {
        (_, ulong address, ulong count) = thread.Arguments;
        return HasList(thread) ? thread.ReadBlocks(address, count) : [new Block(address, Math.Min(count, MaxTransfer))];
    }

    private static bool HasList(ProgramThread thread) =>
        thread.Call is not (SystemCall.read or SystemCall.write or SystemCall.pwrite64);

    /// <summary>Gets the error for a list of blocks of memory; null if it is valid, or the call has none.</summary>
    private static Answer? CheckBuffers(ProgramThread thread)
    {
        if (!HasList(thread)) return null;
        (_, ulong address, ulong count) = thread.Arguments;
        if (count > CallExtensions.MaxBlocks) return -EINVAL;
        Span<Block> blocks = stackalloc Block[(int)count];
        if (thread.Tracee.Read(address, MemoryMarshal.AsBytes(blocks)) < MemoryMarshal.AsBytes(blocks).Length)
            return -EFAULT;
        foreach (var block in blocks)
        {
            if (block.Length > MaxTransfer) return -EINVAL;
        }

        return null;
    }
}
