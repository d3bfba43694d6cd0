using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Files;

/// <summary>The end of a pipe from which a program reads.</summary>
internal sealed class PipeReader : OpenFile
{
    private readonly ByteQueue _bytes;

    public PipeReader(Machine machine, ByteQueue bytes)
        : base(machine)
    {
        _bytes = bytes;
        bytes.Reader = this;
    }

    public override int Available => _bytes.Available;

    public override Readiness Readiness =>
        (_bytes.Available > 0 ? POLLIN : Readiness.Nothing) | (_bytes.HasEnded ? POLLHUP : Readiness.Nothing);

    public override long Read(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags) =>
        Read(_bytes, thread, memory, flags);

    /// <summary>Reads what has arrived, for pipes and connections alike.</summary>
    public static long Read(ByteQueue bytes, ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags)
    {
        var wanted = (int)Math.Min(Length(memory), bytes.Available);
        if (wanted == 0) return bytes.HasEnded || Length(memory) == 0 ? 0 : -EAGAIN;
        var content = new byte[wanted];
        var read = bytes.Take(content, flags.HasFlag(MSG_PEEK));
        return Give(thread, memory, content.AsSpan(0, read));
    }

    protected override void Close()
    {
        _bytes.Reader = null;
        _bytes.Writer?.Notify();
    }
}

/// <summary>The end of a pipe to which a program writes.</summary>
internal sealed class PipeWriter : OpenFile
{
    private const int MaxAtOnce = 1 << 20;

    private readonly ByteQueue _bytes;

    public PipeWriter(Machine machine, ByteQueue bytes)
        : base(machine)
    {
        _bytes = bytes;
        bytes.Writer = this;
    }

    public override bool IsStream => true;

    public override Readiness Readiness =>
        _bytes.IsBroken ? POLLOUT | POLLERR : _bytes.HasSpace ? POLLOUT : Readiness.Nothing;

    public override long Write(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags) =>
        Write(_bytes, thread, memory, flags);

    /// <summary>Writes to a pipe or connection. Without a reader, the program gets the signal that ends most programs.</summary>
    public static long Write(ByteQueue bytes, ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags)
    {
        if (bytes.IsBroken) return BreakPipe(thread, flags);
        if (Length(memory) == 0) return 0;
        if (!bytes.HasSpace) return -EAGAIN;
        var content = new byte[Math.Min(Length(memory), MaxAtOnce)];
        if (thread.Tracee.Gather(memory, content) < 0) return -EFAULT;
        thread.Process.Machine.Log.Add(content);
        bytes.Send(content);
        return content.Length;
    }

    protected override void Close()
    {
        _bytes.Writer = null;
        _bytes.End();
    }
}
