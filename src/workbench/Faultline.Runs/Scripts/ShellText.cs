using System.Text.RegularExpressions;

namespace Faultline.Workbench.Scripts;

/// <summary>The parts of shell scripts. Texts of users stay text in them.</summary>
internal static partial class ShellText
{
    private static readonly TimeSpan Shortest = TimeSpan.FromMilliseconds(50);

    /// <summary>Gets the line that waits; none for a time that does not matter.</summary>
    public static string[] Sleep(TimeSpan time) => time < Shortest ? [] : [$"sleep {Seconds(time)}"];

    public static string Seconds(TimeSpan time) => FormattableString.Invariant($"{time.TotalSeconds:0.##}");

    /// <summary>Gets the lines of a comment.</summary>
    public static IEnumerable<string> Comment(string text) =>
        Line.Matches(Printable.Line(text) + " ").Take(4).Select(static line => "# " + line.Value.TrimEnd());

    /// <summary>Quotes a text for <c>printf %b</c>.</summary>
    public static string Escaped(string text) => "'" + text.Replace("\\", @"\\", StringComparison.Ordinal)
        .Replace("'", @"\x27", StringComparison.Ordinal).Replace("\r", @"\r", StringComparison.Ordinal)
        .Replace("\n", @"\n", StringComparison.Ordinal) + "'";

    [GeneratedRegex(@"\S.{0,109}\s|\S{1,110}")]
    private static partial Regex Line { get; }
}
