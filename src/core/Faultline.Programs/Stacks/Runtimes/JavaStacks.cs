using System.Text.RegularExpressions;
using Faultline.Programs.Calls;
using static System.FormattableString;

namespace Faultline.Programs.Stacks.Runtimes;

/// <summary>At <c>SIGQUIT</c>, the JVM prints all threads. The sender stays paused meanwhile.</summary>
/// <remarks>A frame has a class and no path, so only the project's files tell the application from libraries.</remarks>
internal sealed partial class JavaStacks : IStackReader
{
    public bool Runs(ProcessCode code) => code.Has("libjvm.so");

    public void Ask(Sender sender)
    {
        // The paused thread must not be the one that gets the signal.
        sender.Thread.Tracee.Blocked |= Tracing.Signals.Bit(SIGQUIT);
        SignalCalls.Send(sender.Thread.Process, SIGQUIT);
    }

    public StackReading? Read(Sender sender) => Parse(sender.Output, sender.Thread.OwnId);

    public IEnumerable<CodeFrame> ReadError(IReadOnlyList<string> log, int message) =>
        FramesIn(FrameText.IndentedAfter(log, message));

    /// <param name="dump">The output so far.</param>
    /// <param name="thread">The kernel's number of the thread.</param>
    public static StackReading? Parse(string dump, int thread)
    {
        if (!dump.Contains("JNI global ref", StringComparison.Ordinal)) return null;

        // Newer versions print the number in decimal.
        string[] names = [Invariant($" nid=0x{thread:x} "), Invariant($" nid={thread} ")];
        var lines = dump.Split('\n');
        var start = Array.FindIndex(lines, line => names.Any(name => line.Contains(name, StringComparison.Ordinal)));
        return start < 0
            ? StackReading.Missing(StackGap.NoStack)
            : StackReading.Of(FramesIn(FrameText.IndentedAfter(lines, start)));
    }

    private static IEnumerable<CodeFrame> FramesIn(IEnumerable<string> lines)
    {
        foreach (var frame in FrameText.FramesIn(lines, Frame))
        {
            if (frame.Function.Split('.') is not [.. var package, var type, var method]) continue;
            var file = string.Join('/', [.. package, frame.File]);
            yield return new CodeFrame(file, frame.Line, $"{type}.{method}") { MayBeLibrary = true };
        }
    }

    /// <summary>The frames of the JDK name their module, and do not match.</summary>
    [GeneratedRegex(@"^\s+at (?<function>[\w.$<>]+)\((?<file>[\w$-]+\.\w+):(?<line>[0-9]{1,9})\)")]
    private static partial Regex Frame { get; }
}
