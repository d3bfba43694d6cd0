using System.Globalization;
using System.Text;
using Faultline.Workbench.Masking;
using Spectre.Console;

namespace Faultline.App.Screens;

/// <summary>The maximum line width: unlimited for files and pagers, unless <c>COLUMNS</c> sets it.</summary>
internal static class OutputWidth
{
    private const int NoLimit = 10_000;

    public static int Current =>
        !Console.IsOutputRedirected && Console.WindowWidth is > 0 and var window ? window
        : int.TryParse(Environment.GetEnvironmentVariable("COLUMNS"), CultureInfo.InvariantCulture, out var columns) && columns > 0
            ? columns
        : NoLimit;

    /// <summary>The columns that a printable text takes: two for each Chinese character, for example.</summary>
    public static int Of(string text) => Ascii.IsValid(text) ? text.Length : text.GetCellWidth();

    /// <summary>Masks a text, makes it printable, and breaks it at spaces. A longer word stays whole.</summary>
    public static List<string> Wrap(string text, int width)
    {
        var lines = new List<string>();
        var line = new StringBuilder();
        foreach (var paragraph in Mask.Text(text).Split(["\r\n", "\n"], StringSplitOptions.None))
        {
            var used = -1;
            foreach (var word in Printable.Line(paragraph).Split(' '))
            {
                if (used > 0 && used + 1 + Of(word) > width) EndLine(ref used);
                if (used >= 0) line.Append(' ');
                line.Append(word);
                used += 1 + Of(word);
            }

            EndLine(ref used);
        }

        return lines;

        void EndLine(ref int used)
        {
            lines.Add(line.ToString());
            line.Clear();
            used = -1;
        }
    }
}
