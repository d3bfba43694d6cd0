using System.Text.RegularExpressions;
using Faultline.Programs.Code;

namespace Faultline.Programs.Stacks.Runtimes;

/// <summary>At <c>SIGABRT</c>, Go prints all goroutines, beginning with the one that has got the signal.</summary>
internal sealed partial class GoStacks : IStackReader
{
    /// <summary>These hosts have the modules of many owners.</summary>
    private static readonly string[] Forges = ["github.com", "gitlab.com", "bitbucket.org", "codeberg.org"];

    public bool Runs(ProcessCode code) => code.IsGo;

    public void Ask(Sender sender) => sender.Resume(SIGABRT);

    public StackReading? Read(Sender sender) => sender.Thread.Process.HasEnded ? Parse(sender.Output) : null;

    public IEnumerable<CodeFrame> ReadError(IReadOnlyList<string> log, int message) =>
        log[message].Contains("panic", StringComparison.Ordinal)
        && GoroutinesIn(string.Join('\n', log.Skip(message))) is [var first, ..] all
            ? OwnFrames(first, all)
            : [];

    public static StackReading Parse(string dump)
    {
        var start = dump.IndexOf("SIGABRT: abort", StringComparison.Ordinal);
        if (start < 0 || GoroutinesIn(dump[start..]) is not [var sender, ..] all)
            return StackReading.Missing(StackGap.NoStack);
        if (!Has(sender, "net/http.(*persistConn).writeLoop")) return StackReading.Of(OwnFrames(sender, all));

        // The HTTP client sends from a goroutine of its own.
        var callers = all.FindAll(static frames => Has(frames, "net/http.(*persistConn).roundTrip"));
        return callers is [var only] ? StackReading.Of(OwnFrames(only, all)) : StackReading.Missing(StackGap.Deferred);
    }

    private static bool Has(List<CodeFrame> frames, string function) =>
        frames.Exists(frame => frame.Function == function);

    private static List<List<CodeFrame>> GoroutinesIn(string dump) =>
    [
        .. Goroutine.Matches(dump).Select(static one => Frame.Matches(one.Value).Select(FrameText.FrameOf).ToList()),
    ];

    private static IEnumerable<CodeFrame> OwnFrames(List<CodeFrame> frames, List<List<CodeFrame>> all)
    {
        var main = all.SelectMany(static other => other).FirstOrDefault(static frame => frame.Function == "main.main");
        foreach (var frame in frames)
        {
            if (FunctionTable.IsOfGo(frame.Function) || IsOfLibrary(frame, main)) continue;
            var dot = frame.Function.IndexOf('.', frame.Function.LastIndexOf('/') + 1);
            var package = frame.Function[..Math.Max(0, dot)];
            yield return frame with { Function = frame.Function[(dot + 1)..], FileInModule = Shorten(frame, package) };
        }
    }

    /// <summary>The directory of a file ends as the name of its package does.</summary>
    private static string Shorten(CodeFrame frame, string package)
    {
        var parts = frame.File.Split('/');
        var shared = parts.SkipLast(1).Reverse().Zip(package.Split('/').Reverse())
            .TakeWhile(static pair => pair.First == pair.Second);
        return string.Join('/', parts.TakeLast(shared.Count() + 1));
    }

    /// <summary>With <c>-trimpath</c>, a file is named by its package. Only modules add their version.</summary>
    private static bool IsOfLibrary(CodeFrame frame, CodeFrame? main)
    {
        if (!frame.File.EndsWith(".go", StringComparison.Ordinal)) return true;
        if (frame.IsIn("@v", "/vendor/", "/share/gocode/")) return true;
        if (main is null || frame.File is ['/' or '.', ..] || main.File is ['/' or '.', ..]) return false;
        return OwnerOf(frame) != OwnerOf(main);
    }

    private static string OwnerOf(CodeFrame frame)
    {
        var parts = frame.File.Split('/');
        return string.Join('/', parts.Take(Forges.Contains(parts[0]) ? 2 : 1));
    }

    /// <summary>Goroutine 0 is the scheduler.</summary>
    [GeneratedRegex(@"(?m)^goroutine [1-9][0-9]* .*:(\n.+)*")]
    private static partial Regex Goroutine { get; }

    /// <summary>The values of the arguments are left out.</summary>
    [GeneratedRegex(@"(?m)^(?<function>\S+)\([^()\n]*\)\n\t(?<file>.+?):(?<line>[0-9]{1,9})( |$)")]
    private static partial Regex Frame { get; }
}
