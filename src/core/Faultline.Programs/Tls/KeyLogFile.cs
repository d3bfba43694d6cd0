using System.Text;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Tls;

/// <summary>The file of the <see cref="KeyLog"/>, opened once: it takes lines, and always seems empty.</summary>
/// <param name="machine">The machine on which it was opened.</param>
internal sealed class KeyLogFile(Machine machine) : OpenFile(machine)
{
    private const int MaxAtOnce = 1 << 20, MaxLine = 1 << 10;

    private string _begun = "";

    public override Readiness Readiness => POLLIN | POLLOUT;

    public override bool IsStream => true;

    public override long Read(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags) => 0;

    public override long Write(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags)
    {
        var content = new byte[Math.Min(Length(memory), MaxAtOnce)];
        if (thread.Tracee.Gather(memory, content) < 0) return -EFAULT;
        var lines = (_begun + Encoding.Latin1.GetString(content)).Split('\n');
        _begun = lines[^1].Length > MaxLine ? "" : lines[^1];
        foreach (var line in lines.SkipLast(1)) Machine.Conversations.KeyLog.Add(line);
        return content.Length;
    }
}
