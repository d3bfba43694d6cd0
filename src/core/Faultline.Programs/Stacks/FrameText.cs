using System.Globalization;
using System.Text.RegularExpressions;

namespace Faultline.Programs.Stacks;

/// <summary>Reads the frames that runtimes print.</summary>
internal static class FrameText
{
    /// <summary>Gets the frame in a match with the groups <c>file</c>, <c>line</c> and <c>function</c>.</summary>
    public static CodeFrame FrameOf(Match match) => new(
        match.Groups["file"].Value, int.Parse(match.Groups["line"].Value, CultureInfo.InvariantCulture),
        match.Groups["function"].Value);

    /// <summary>Gets the frames in those lines that match a pattern.</summary>
    public static IEnumerable<CodeFrame> FramesIn(IEnumerable<string> lines, Regex pattern) =>
        lines.Select(line => pattern.Match(line)).Where(static match => match.Success).Select(FrameOf);

    /// <summary>Gets the indented lines right after one.</summary>
    public static IEnumerable<string> IndentedAfter(IReadOnlyList<string> lines, int index) =>
        lines.Skip(index + 1).TakeWhile(IsIndented);

    public static bool IsIndented(string line) => line is [' ' or '\t', ..];

    /// <summary>Gets whether a frame's path has one of some parts.</summary>
    public static bool IsIn(this CodeFrame frame, params ReadOnlySpan<string> parts)
    {
        foreach (var part in parts)
            if (frame.File.Contains(part, StringComparison.Ordinal))
                return true;
        return false;
    }
}
