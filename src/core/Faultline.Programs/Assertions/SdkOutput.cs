using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Assertions;

/// <summary>The file <c>sdk.jsonl</c>, opened once: it takes messages, and always seems empty.</summary>
/// <remarks>An ordinary file would lose messages, because most SDKs truncate it when their process starts.</remarks>
/// <param name="machine">The machine on which it was opened.</param>
internal sealed class SdkOutput(Machine machine) : OpenFile(machine)
{
    private const int MaxAtOnce = 1 << 20;

    private readonly MessageLines _lines = new(hasOtherLines: false);

    public override Readiness Readiness => POLLIN | POLLOUT;

    public override bool IsStream => true;

    public override long Read(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags) => 0;

    public override long Write(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags)
    {
        var content = new byte[Math.Min(Length(memory), MaxAtOnce)];
        if (thread.Tracee.Gather(memory, content) < 0) return -EFAULT;
        Machine.Log.Add(content);
        SdkCalls.Take(thread.Process, _lines.Add(content));
        return content.Length;
    }
}
