using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Sockets;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Calls;

/// <summary>Calls that move bytes from one file to another.</summary>
/// <remarks>
/// The bytes pass through the program's <see cref="KernelQuestions.Buffer"/>, so each file sees ordinary reads and
/// writes. The source gives up only those that the target has taken.
/// </remarks>
internal static class SpliceCalls
{
    private const int MaxAtOnce = 256 * 1024;
    private const int AllFlags = (2 * SPLICE_F_GIFT) - 1;

    public static Answer Sendfile(ProgramThread thread)
    {
        (int to, int from, ulong offset, ulong count) = thread.Arguments;
        var (source, target) = (new End(thread, from, offset, writes: false), new End(thread, to, 0, writes: true));
        if (source.Error != 0 || target.Error != 0) return -(source.Error != 0 ? source.Error : target.Error);
        if (offset != 0 && source.File is not null) return -ESPIPE;
        if (source.IsPipe || (long)count < 0) return -EINVAL;
        if (source.File is null && target.File is null)
            return DiskCalls.FailsRead(thread, from) ? -EIO : DiskCalls.Write(thread, to, null, source.AtMost(count));
        return offset == 0 || source.Save() ? Move(thread, source, target, count, waits: true) : -EFAULT;
    }

    public static Answer Splice(ProgramThread thread)
    {
        (int from, ulong fromOffset, int to, ulong toOffset, ulong count, int flags) = thread.Arguments;
        if (count == 0) return 0;
        var (source, target) =
            (new End(thread, from, fromOffset, writes: false), new End(thread, to, toOffset, writes: true));
        if ((flags & ~AllFlags) != 0) return -EINVAL;
        if ((fromOffset != 0 && source.IsPipe) || (toOffset != 0 && target.IsPipe)) return -ESPIPE;
        if (source.Error != 0 || target.Error != 0) return -(source.Error != 0 ? source.Error : target.Error);
        var hasFalseOffset = (fromOffset != 0 && source.File is not null) || (toOffset != 0 && target.File is not null);
        if (hasFalseOffset || !(source.IsPipe || target.IsPipe) || source.IsOfSamePipe(target)) return -EINVAL;
        return Move(thread, source, target, count, Waits(source, target, flags));
    }

    public static Answer Tee(ProgramThread thread)
    {
        (int from, int to, ulong count, int flags) = thread.Arguments;
        if ((flags & ~AllFlags) != 0) return -EINVAL;
        if (count == 0) return 0;
        var (source, target) = (new End(thread, from, 0, writes: false), new End(thread, to, 0, writes: true));
        if (source.Error != 0 || target.Error != 0) return -(source.Error != 0 ? source.Error : target.Error);
        if (!source.IsPipe || !target.IsPipe || source.IsOfSamePipe(target)) return -EINVAL;
        return Move(thread, source, target, count, Waits(source, target, flags));
    }

    public static Answer Vmsplice(ProgramThread thread)
    {
        (int fd, ulong blocks, ulong count, int flags) = thread.Arguments;
        if (thread.FileAt(fd) is not ({ } file and (PipeEnd or StandardInput or StandardOutput)))
            return Answer.Kernel;
        if ((flags & ~AllFlags) != 0 || count > CallExtensions.MaxBlocks) return -EINVAL;
        var (memory, writes) = (thread.ReadBlocks(blocks, count), file is PipeEnd { Writes: true } or StandardOutput);
        if (writes) thread.Differs("vmsplice", "copies the bytes, so the reader does not see later changes");
        var result = writes
            ? file.Write(thread, memory, MessageFlags.None)
            : file.Read(thread, memory, MessageFlags.None);
        return thread.OrWait(file, result, (flags & SPLICE_F_NONBLOCK) != 0 ? MSG_DONTWAIT : MessageFlags.None, writes);
    }

    private static bool Waits(End source, End target, int flags) => (flags & SPLICE_F_NONBLOCK) == 0
        && source.File is not PipeEnd { IsNonblocking: true } && target.File is not PipeEnd { IsNonblocking: true };

    /// <param name="thread">The thread.</param>
    /// <param name="source">What it reads.</param>
    /// <param name="target">What it writes.</param>
    /// <param name="count">The most bytes.</param>
    /// <param name="waits">Whether it waits for a pipe.</param>
    private static Answer Move(ProgramThread thread, End source, End target, ulong count, bool waits)
    {
        if (!source.CanSplice || !target.CanSplice) return -EINVAL;

        // What cannot be read a second time must have room.
        var keeps = thread.Call == SystemCall.tee;
        if (!source.CanPeek && (keeps || !(target.IsPipe || source.File is RandomDevice)))
        {
            if (source.IsPipe) thread.Differs($"{thread.Call} from the standard input", "fails with EINVAL");
            return -EINVAL;
        }

        var (buffer, most) = (thread.Buffer(), (long)Math.Min(count, MaxTransfer));
        if (target.File is null)
        {
            var read = source.Peek(new Block(buffer, (ulong)Math.Min(most, KernelQuestions.BufferSize)));
            return read <= 0 ? OrWait(source, read) : target.Store(new Block(buffer, (ulong)read), source);
        }

        while (thread.Transferred < most)
        {
            var room = target.File is PipeEnd { Pipe: { HasReader: true } pipe } ? pipe.Room : MaxAtOnce;
            if (room == 0) return OrWait(target, -EAGAIN);
            var read = source.Peek(
                new Block(buffer, (ulong)Math.Min(Math.Min(room, MaxAtOnce), most - thread.Transferred)));
            if (read <= 0) return OrWait(source, read);
            var written = target.File.Write(thread, [new Block(buffer, (ulong)read)], MessageFlags.None);
            if (written <= 0) return OrWait(target, written);
            if (!keeps) source.Advance(written);
            thread.Transferred += written;
            if (keeps || (!source.CanPeek && source.File is not RandomDevice)) break;
        }

        return thread.Transferred;

        // Only a socket or terminal that is written lets the call wait after the first byte.
        Answer OrWait(End end, long result) =>
            end.File is null || (thread.Transferred > 0 && (end == source || end.IsPipe))
            ? thread.Transferred > 0 ? thread.Transferred : result
            : thread.OrWait(end.File, result, end.IsPipe && !waits ? MSG_DONTWAIT : MessageFlags.None, end == target);
    }

    /// <summary>The source or the target of a call.</summary>
    private sealed class End
    {
        private readonly ProgramThread _thread;
        private readonly int _descriptor;

        /// <summary>Where the program has the place in the file; 0 if the file's own place counts.</summary>
        private readonly ulong _offset;
        private readonly bool _appends;
        private long _place;

        public End(ProgramThread thread, int descriptor, ulong offset, bool writes)
        {
            (_thread, _descriptor, _offset, File) = (thread, descriptor, offset, thread.FileAt(descriptor));
            var flags = File switch
            {
                null => thread.Ask(SystemCall.fcntl, descriptor, F_GETFL),
                PipeEnd end => end.Access,
                StandardInput or WatchList => O_RDONLY,
                StandardOutput => O_WRONLY,
                _ => O_RDWR,
            };
            _appends = writes && (flags & O_APPEND) != 0;
            _place = offset != 0 ? thread.Tracee.Read<long>(offset)
                : File is null ? Math.Max(0, thread.Ask(SystemCall.lseek, descriptor, 0, SEEK_CUR))
                : 0;
            Error = offset != 0 && !thread.Tracee.TryRead(offset, out long _) ? EFAULT
                : flags < 0 || (flags & O_PATH) != 0 || (flags & O_ACCMODE) == (writes ? O_RDONLY : O_WRONLY) ? EBADF
                : _place < 0 ? EINVAL
                : 0;
        }

        /// <summary>Gets the simulated file; null for one of the kernel.</summary>
        public OpenFile? File { get; }

        /// <summary>Gets why it cannot be used; 0 if it can.</summary>
        public int Error { get; }

        public bool IsPipe => File is PipeEnd or StandardInput or StandardOutput;

        public bool CanSplice => !_appends && (IsPipe || File is null or SimulatedSocket or Terminal or RandomDevice);

        /// <summary>Gets whether <see cref="Peek"/> leaves the bytes where they are.</summary>
        public bool CanPeek => File is null or PipeEnd;

        public bool IsOfSamePipe(End other) => File is PipeEnd end && end.Pipe == (other.File as PipeEnd)?.Pipe;

        public long Peek(Block memory)
        {
            if (File is not null) return File.Read(_thread, [memory], CanPeek ? MSG_PEEK : MessageFlags.None);
            if (DiskCalls.FailsRead(_thread, _descriptor)) return -EIO;
            var result = _thread.Ask(
                SystemCall.pread64, _descriptor, (long)memory.Address, (long)memory.Length, _place);
            return result is -EISDIR or -ESPIPE ? -EINVAL : result;
        }

        /// <summary>Gets how many of some bytes a file of the kernel has behind the place.</summary>
        public ulong AtMost(ulong count) =>
            SandboxFiles.StateOf(
                _thread.Tracee.DescriptorLink(_descriptor), follows: true) is { IsFile: true, Size: > 0 } state
                ? Math.Min(count, (ulong)Math.Max(0, state.Size - _place))
                : count;

        /// <summary>
        /// Ends the call with a real write to a file of the kernel, which the disk sees like any other.
        /// </summary>
        public Answer Store(Block memory, End source)
        {
            ref var registers = ref _thread.Tracee.Registers;
            var own = registers;
            registers.Call = _offset == 0 ? SystemCall.write : SystemCall.pwrite64;
            registers.Arguments = CallArguments.Of([_descriptor, (long)memory.Address, (long)memory.Length, _place]);
            var answer = DiskCalls.Write(_thread, _descriptor, _offset == 0 ? null : _place, memory.Length);
            if (answer.Kind == AnswerKind.Value)
            {
                registers = own;
                return answer;
            }

            if ((answer.Kind == AnswerKind.Kernel ? _thread.RunInKernel() : registers.Result) is var written and > 0)
            {
                source.Advance(written);
                if (_offset != 0) Advance(written);
            }

            return answer.Kind == AnswerKind.Kernel ? Answer.Done : answer;
        }

        /// <summary>Goes on behind bytes that have been moved.</summary>
        public void Advance(long count)
        {
            _place += count;
            if (File is PipeEnd end) end.Pipe.Remove((int)count);
            else if (_offset != 0) _ = Save();
            else if (File is null) _ = _thread.Ask(SystemCall.lseek, _descriptor, _place, SEEK_SET);
        }

        /// <summary>Gives the program the place.</summary>
        public bool Save() => _thread.Tracee.TryWrite(_offset, _place);
    }
}
