using System.Text.RegularExpressions;

namespace Faultline.Programs.Stacks.Runtimes;

/// <summary>At <c>SIGSEGV</c>, Ruby prints a bug report with the backtrace of the thread.</summary>
internal sealed partial class RubyStacks : IStackReader
{
    public bool Runs(ProcessCode code) => code.Has("ruby", "libruby");

    public void Ask(Sender sender) => sender.Resume(SIGSEGV);

    public StackReading? Read(Sender sender) => Parse(
        sender.Output, file => sender.Thread.Sandbox.Files.FullPath(sender.Thread.Tracee, file));

    public IEnumerable<CodeFrame> ReadError(IReadOnlyList<string> log, int message)
    {
        var callers = log.Skip(message + 1).SkipWhile(static line => line is "")
            .TakeWhile(static line => Frame.IsMatch(line));
        return OwnFrames(callers.Prepend(log[message]));
    }

    /// <param name="report">The output so far.</param>
    /// <param name="fullPath">Completes a path. Ruby names the main script as its command line does.</param>
    public static StackReading? Parse(string report, Func<string, string> fullPath)
    {
        if (Backtrace.Match(report) is not { Success: true } backtrace) return null;
        var frames = OwnFrames(backtrace.Value.Split('\n').Reverse());
        return StackReading.Of(frames.Select(frame => frame with { File = fullPath(frame.File) }));
    }

    private static IEnumerable<CodeFrame> OwnFrames(IEnumerable<string> lines) => FrameText.FramesIn(lines, Frame)
        .Where(static frame => !frame.IsIn("/gems/", "/lib/ruby/", "/rubygems", "/vendor/", "/bin/", "<internal:"))
        .Where(static frame => Path.HasExtension(frame.File))
        .Select(static frame => frame with { IsScript = true });

    /// <summary>The outermost frame is first.</summary>
    [GeneratedRegex(@"-- Ruby level backtrace information.*\n(.+\n)*\n")]
    private static partial Regex Backtrace { get; }

    [GeneratedRegex(@"^\s*(from )?(?<file>[^\s(]+):(?<line>[0-9]{1,9}):in [`'](?<function>[^']*)'")]
    private static partial Regex Frame { get; }
}
