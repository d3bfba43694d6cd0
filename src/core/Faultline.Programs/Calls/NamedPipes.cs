using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Calls;

/// <summary>Named pipes (<c>mkfifo</c>): whoever opens one waits for its other end.</summary>
/// <param name="machine">The simulation.</param>
internal sealed class NamedPipes(Machine machine)
{
    /// <summary>What has been opened, by its file.</summary>
    private readonly Dictionary<FileNumber, ByteQueue> _pipes = [];

    /// <summary>Opens a path if it is a named pipe.</summary>
    /// <param name="thread">Who opens it.</param>
    /// <param name="folder">The open folder in which a relative path begins.</param>
    /// <param name="path">The path.</param>
    /// <param name="flagsArgument">Which argument of the call has the flags.</param>
    /// <returns>The answer; null if it is something else.</returns>
    public Answer? Open(ProgramThread thread, int folder, string path, int flagsArgument)
    {
        var files = thread.Sandbox.Files;
        var full = files.FullPath(thread.Tracee, path, SandboxFiles.LinkOf(folder));
        if (files.StateAt(full) is not { IsNamedPipe: true, Id: var pipe }) return null;
        if (!_pipes.TryGetValue(pipe, out var bytes) || (bytes.Reader is null && bytes.Writer is null))
            _pipes[pipe] = bytes = new ByteQueue();

        var flags = thread.Arguments[flagsArgument];
        var access = (int)(flags & O_ACCMODE);
        var isNonblocking = FileCalls.IsNonblocking(flags);
        if (access == O_WRONLY && isNonblocking && bytes.Reader is null) return -ENXIO;

        // The other end may wait for this one.
        var reader = access == O_WRONLY ? null : bytes.Reader ?? new PipeReader(machine, bytes);
        var writer = access is O_WRONLY or O_RDWR ? bytes.Writer ?? new PipeWriter(machine, bytes) : null;
        if (writer is not null) bytes.Reopen();

        // Only once: two that wait for their other ends would wake each other for ever.
        if (thread.IsFirstTry) Announce(thread.Process.Host, (reader ?? writer)!);
        var isAlone = bytes.Reader is null || (bytes.Writer is null && !bytes.HasEnded);
        if (isAlone && !isNonblocking) return thread.Wait(RunState.AwaitsOtherEnd);

        // The kernel must not wait.
        var arguments = thread.Arguments;
        arguments[flagsArgument] = (flags & ~(ulong)O_ACCMODE) | O_RDWR | O_NONBLOCK;
        thread.Tracee.Registers.Arguments = arguments;
        return thread.Open(() => access == O_RDWR
            ? new BothEnds(machine, reader!, writer!) { IsNonblocking = isNonblocking }
            : (reader ?? writer)!);
    }

    private void Announce(ProgramHost host, OpenFile end)
    {
        end.Notify();
        foreach (var other in machine.Threads)
        {
            if (other.Process.Host == host) other.Wake(RunState.AwaitsOtherEnd);
        }
    }

    /// <summary>Both ends in one file, as scripts open them to keep a pipe alive.</summary>
    private sealed class BothEnds : OpenFile
    {
        private readonly OpenFile _reader;
        private readonly OpenFile _writer;

        public BothEnds(Machine machine, OpenFile reader, OpenFile writer)
            : base(machine)
        {
            (_reader, _writer) = (reader, writer);
            reader.AddReference();
            writer.AddReference();
            reader.Changed += Notify;
            writer.Changed += Notify;
        }

        public override Readiness Readiness => (_reader.Readiness & POLLIN) | (_writer.Readiness & POLLOUT);

        public override int Available => _reader.Available;

        public override long Read(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags) =>
            _reader.Read(thread, memory, flags);

        public override long Write(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags) =>
            _writer.Write(thread, memory, flags);

        protected override void Close()
        {
            _reader.Changed -= Notify;
            _writer.Changed -= Notify;
            _reader.RemoveReference();
            _writer.RemoveReference();
        }
    }
}
