using System.Text.RegularExpressions;

namespace Faultline.Workbench.Files;

/// <summary>
/// Puts any text into Markdown so that it stays text: no link, picture, HTML, mention or end of a table.
/// </summary>
internal static partial class Markdown
{
    /// <summary>Gets one line as code, which can stand in a table too.</summary>
    public static string Code(string text)
    {
        var line = Printable.Line(text).Replace("|", "¦", StringComparison.Ordinal);
        var fence = new string('`', LongestTicks(line) + 1);
        return line.Contains('`', StringComparison.Ordinal) || line is [] ? $"{fence} {line} {fence}" : $"`{line}`";
    }

    /// <summary>Gets lines as a block.</summary>
    public static string Block(IEnumerable<string> lines)
    {
        var text = Printable.Lines(string.Join('\n', lines)).TrimEnd();
        var fence = new string('`', Math.Max(3, LongestTicks(text) + 1));
        return $"{fence}text\n{text}\n{fence}\n";
    }

    /// <summary>Gets a table whose cells are Markdown already.</summary>
    public static string Table(string[] columns, IEnumerable<string[]> rows) => string.Concat(
        rows.Prepend(Array.ConvertAll(columns, static _ => "---")).Prepend(columns)
            .Select(static cells => $"| {string.Join(" | ", cells)} |\n"));

    private static int LongestTicks(string text) =>
        Ticks.Matches(text).Select(static run => run.Length).DefaultIfEmpty().Max();

    [GeneratedRegex("`+")]
    private static partial Regex Ticks { get; }
}
