using System.Text.RegularExpressions;
using Faultline.Programs.Calls;
using Faultline.Programs.Machines;
using Faultline.Programs.Sessions;

namespace Faultline.Programs.Stacks.Runtimes;

/// <summary>From <c>SIGURG</c> on, <c>Hooks/stack.cjs</c> prints the origin of each write to a socket.</summary>
internal sealed partial class NodeStacks : IStackReader
{
    public StackHook Hook { get; } = new("stack.cjs", "NODE_OPTIONS", "--enable-source-maps --require=", ' ');

    public bool Runs(ProcessCode code) => code.Has("node", "libnode.so");

    public void Prepare(ProgramHost caller, CallPoint call)
    {
        foreach (var process in ProcessFamily.Of(caller)) SignalCalls.Send(process, SIGURG);
    }

    public void Ask(Sender sender)
    {
    }

    public StackReading Read(Sender sender) =>
        Parse(sender.EarlierOutput, sender.Descriptor, sender.IsFirstOnConnection, sender.IsInBatch);

    public IEnumerable<CodeFrame> ReadError(IReadOnlyList<string> log, int message) =>
        FrameText.FramesIn(FrameText.IndentedAfter(log, message), Frame)
            .Where(static frame => !frame.IsIn("/node_modules/")).Select(AsScript);

    /// <param name="output">What the process has printed before the call.</param>
    /// <param name="descriptor">The descriptor of the connection.</param>
    /// <param name="isFirst">Whether it is the first call on that connection.</param>
    /// <param name="isInBatch">Whether another call comes before it in the same write.</param>
    public static StackReading Parse(string output, int descriptor, bool isFirst, bool isInBatch)
    {
        var prefix = FormattableString.Invariant($"{descriptor} ");
        var (word, frames) = StackHook.LinesIn(output)
            .LastOrDefault(line => line.Word.StartsWith(prefix, StringComparison.Ordinal));
        if (word is null) return StackReading.Missing(StackGap.NoStack);
        var isCertain = word[prefix.Length..] switch
        {
            "direct" => true,
            "inherited" => !isInBatch,

            // What a connection sends in its own callbacks inherits the line that has opened it.
            "connection" => isFirst,
            _ => false,
        };
        return isCertain ? StackReading.Of(frames.Select(AsScript)) : StackReading.Missing(StackGap.Deferred);
    }

    /// <summary>A source map can lead to a file that the image does not have.</summary>
    private static CodeFrame AsScript(CodeFrame frame) => frame with
    {
        IsScript = frame.File is ['/', ..] && Path.GetExtension(frame.File) is ".js" or ".cjs" or ".mjs",
        FileInModule = frame.File.Split("/node_modules/") is [_, .., var inPackage] ? inPackage : null,
    };

    [GeneratedRegex(@"^\s+at (async )?((?<function>.+) \()?(file://)?(?<file>/[^():]+):(?<line>[0-9]{1,9}):[0-9]+")]
    private static partial Regex Frame { get; }
}
