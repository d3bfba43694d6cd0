using Faultline.Programs.Assertions;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Files;

/// <summary>What a program reads from its standard input.</summary>
/// <param name="machine">The machine on which the program runs.</param>
/// <param name="input">The input. A reading waits for it in real time, which does not count.</param>
internal sealed class StandardInput(Machine machine, Stream input) : OpenFile(machine)
{
    private const int MaxAtOnce = 1 << 16;

    /// <summary>Gets whether a reading takes what has come so far, because a person waits for the answer.</summary>
    public bool IsTyped { get; init; }

    /// <summary>Gets whether it never has anything, and never ends.</summary>
    public bool IsIdle { get; init; }

    public override Readiness Readiness => IsIdle ? Readiness.Nothing : POLLIN;

    public override long Read(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags)
    {
        if (IsIdle) return -EAGAIN;

        // How much arrives at once is chance, so a reading fills what it has got.
        var content = new byte[Math.Min(Length(memory), MaxAtOnce)];
        var read = input.ReadAtLeast(
            content, IsTyped ? Math.Min(1, content.Length) : content.Length, throwOnEndOfStream: false);
        Machine.Log.Add(content.AsSpan(0, read));
        return Give(thread, memory, content.AsSpan(0, read));
    }

    public override long Write(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags) => -EBADF;
}

/// <summary>What a program writes to its standard output or its standard error.</summary>
/// <param name="machine">The machine on which the program runs.</param>
/// <param name="write">Takes what the program writes.</param>
/// <param name="cut">Is called if it is closed in the middle of a line; null for nothing.</param>
internal sealed class StandardOutput(Machine machine, Action<ReadOnlyMemory<byte>> write, Action? cut = null)
    : OpenFile(machine)
{
    private const int MaxAtOnce = 1 << 20;

    private readonly MessageLines _messages = new(hasOtherLines: true);
    private bool _isInLine;

    public override Readiness Readiness => POLLOUT;

    public override bool IsStream => true;

    public override long Read(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags) => -EBADF;

    public override long Write(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags)
    {
        var content = new byte[Math.Min(Length(memory), MaxAtOnce)];
        if (thread.Tracee.Gather(memory, content) < 0) return -EFAULT;
        Take(thread.Process, content);
        return content.Length;
    }

    /// <summary>Takes what a process has written.</summary>
    public void Take(ProgramProcess writer, byte[] content)
    {
        Machine.Log.Add(content);
        write(content);
        if (content is [.., var last]) _isInLine = last != '\n';
        SdkCalls.Take(writer, _messages.Add(content));
    }

    protected override void Close()
    {
        if (_isInLine) cut?.Invoke();
    }
}
