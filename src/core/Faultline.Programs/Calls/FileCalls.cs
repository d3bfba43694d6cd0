using Faultline.Programs.Code;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Calls;

/// <summary>Calls that open, read, write and close. Files on disk pass; what is simulated is answered.</summary>
internal static class FileCalls
{
    private const int MaxLogged = 4096;
    private const int MaxRandom = 1 << 20;

    /// <summary>Gets whether flags ask for a file that never waits. All calls have the same bit for that.</summary>
    public static bool IsNonblocking(ulong flags) => (flags & O_NONBLOCK) != 0;

    /// <summary>Answers <c>read</c> and <c>readv</c>.</summary>
    public static Answer Read(ProgramThread thread)
    {
        var fd = thread.Int(0);
        if (thread.Process.Files[fd] is not { } file) return DiskCalls.Read(thread);
        return Transfers.Read(thread, file, Buffers(thread), MessageFlags.None);
    }

    /// <summary>Answers <c>write</c> and <c>writev</c>.</summary>
    public static Answer Write(ProgramThread thread)
    {
        var fd = thread.Int(0);
        var memory = Buffers(thread);
        if (thread.Process.Files[fd] is { } file) return Transfers.Write(thread, file, memory, MessageFlags.None);
        if (memory.Length == 0) return Answer.Kernel;
        Span<byte> written = stackalloc byte[(int)Math.Min(MaxLogged, memory[0].Length)];
        thread.Machine.Log.Add(written[..thread.Tracee.Read(memory[0].Address, written)]);
        return DiskCalls.Write(thread);
    }

    public static Answer Open(ProgramThread thread) => Open(thread, AT_FDCWD, pathArgument: 0);

    public static Answer Openat(ProgramThread thread) => Open(thread, folder: thread.Int(0), pathArgument: 1);

    public static Answer Close(ProgramThread thread)
    {
        var fd = thread.Int(0);
        if (thread.Process.Files[fd] is { HasOneReference: true } file && thread.State != RunState.TimedOut
            && file.Linger() is > 0 and var time)
            return thread.Wait(RunState.AwaitsFile, thread.Machine.Now + time, file);
        thread.Process.Files[fd] = null;
        return Answer.Kernel;
    }

    public static Answer CloseRange(ProgramThread thread)
    {
        (ulong first, ulong last, int flags) = thread.Arguments;
        if ((flags & CLOSE_RANGE_CLOEXEC) != 0) return Answer.Kernel;
        var files = thread.Process.Files;
        for (var fd = first; fd <= last && fd < (ulong)files.Count; fd++) files[(int)fd] = null;
        return Answer.Kernel;
    }

    public static Answer Dup(ProgramThread thread)
    {
        var fd = thread.Int(0);
        var file = thread.Process.Files[fd];
        var copy = thread.RunInKernel();
        if (copy >= 0 && copy != fd) thread.Process.Files[(int)copy] = file;
        return Answer.Done;
    }

    public static Answer Fcntl(ProgramThread thread)
    {
        (int fd, ulong command, ulong value) = thread.Arguments;
        if (command is F_DUPFD or F_DUPFD_CLOEXEC) return Dup(thread);
        if (command == F_SETFL && thread.Process.Files[fd] is { } file) file.IsNonblocking = IsNonblocking(value);
        return Answer.Kernel;
    }

    public static Answer Ioctl(ProgramThread thread)
    {
        (int fd, ulong request, ulong value) = thread.Arguments;
        if (thread.Process.Files[fd] is not { } file) return Answer.Kernel;
        switch (request)
        {
            case FIONBIO:
                file.IsNonblocking = thread.Tracee.Read<int>(value) != 0;
                return Answer.Kernel;
            case FIONREAD:
                thread.Tracee.Write(value, file.Available);
                return 0;
            case FIONCLEX or FIOCLEX or FIOASYNC:
                return Answer.Kernel;
            default:
                return -ENOTTY;
        }
    }

    /// <summary>Answers <c>pipe</c> and <c>pipe2</c>.</summary>
    public static Answer Pipe(ProgramThread thread)
    {
        (ulong ends, ulong flags) = thread.Arguments;
        var isNonblocking = thread.Call == SystemCall.pipe2 && IsNonblocking(flags);
        if (thread.RunInKernel() != 0) return Answer.Done;
        var bytes = new ByteQueue();
        var (reader, writer) = thread.Tracee.Read<(int, int)>(ends);
        thread.Process.Files[reader] = new PipeReader(thread.Machine, bytes) { IsNonblocking = isNonblocking };
        thread.Process.Files[writer] = new PipeWriter(thread.Machine, bytes) { IsNonblocking = isNonblocking };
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

    /// <summary>Programs then read and write, which is followed for the times of files and for power losses.</summary>
    public static Answer RefuseCopy(ProgramThread _) => -EINVAL;

    public static Answer Getrandom(ProgramThread thread)
    {
        (ulong buffer, ulong length) = thread.Arguments;
        var random = thread.Machine.RandomBytes((int)Math.Min(length, MaxRandom));
        thread.Tracee.Write(buffer, random);
        return random.Length;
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

    /// <summary>Gets the memory that a call reads into or writes from.</summary>
    /// <summary>Gets the memory that a read or a write names.</summary>
    public static Block[] Buffers(ProgramThread thread)
    {
        (_, ulong address, ulong count) = thread.Arguments;
        var isList = thread.Call is SystemCall.readv or SystemCall.writev;
        return isList ? thread.ReadBlocks(address, count) : [new Block(address, count)];
    }

    private static Answer Open(ProgramThread thread, int folder, int pathArgument)
    {
        var name = thread.Arguments[pathArgument];
        var path = thread.Tracee.ReadText(name);
        if (path is "/dev/urandom" or "/dev/random") return thread.Open(() => new RandomDevice(thread.Machine));
        if (OpenAgain(thread, path) is { } same) return thread.Open(() => same);
        ProcessorFiles.Observe(thread, path);
        if (!FixedText.IsNeededFor(path) && !ProcessorFiles.Has(path))
            return thread.Machine.NamedPipes.Open(thread, folder, path, pathArgument + 1) ?? NameCalls.Open(thread);
        var fd = (int)thread.RunInKernel();
        if (fd < 0) return Answer.Done;
        FixedText.Replace(thread, fd, path, name);
        ProcessorFiles.Correct(thread, fd, path);
        return Answer.Done;
    }

    /// <summary>Gets the simulated file that a path such as <c>/dev/stdout</c> or <c>/dev/fd/63</c> means.</summary>
    private static OpenFile? OpenAgain(ProgramThread thread, string path)
    {
        var number = path switch
        {
            "/dev/stdin" => "0",
            "/dev/stdout" => "1",
            "/dev/stderr" => "2",
            _ when path.StartsWith("/dev/fd/", StringComparison.Ordinal) => path[8..],
            _ when path.StartsWith("/proc/self/fd/", StringComparison.Ordinal) => path[14..],
            _ => "",
        };
        return int.TryParse(number, out var descriptor) ? thread.Process.Files[descriptor] : null;
    }
}
