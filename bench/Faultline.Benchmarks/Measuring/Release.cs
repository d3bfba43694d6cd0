using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;

namespace Faultline.Benchmarks.Measuring;

/// <summary>The last release, with which a benchmark compares times that depend on the machine.</summary>
internal static partial class Release
{
    public const string Commit = "7cac0c37";

    /// <summary>Two runs of one build differ by up to a fifth on a shared machine.</summary>
    public const double Tolerance = 1.3;

    /// <summary>Gets its build. The first call makes it, which takes minutes.</summary>
    public static Build Build => field ??= Build.Of(Commit, Build.UsualFolder);

    /// <summary>Gets what its own benchmark has printed for the arguments of this process. It runs once.</summary>
    private static string[] Lines => field ??= Run(Environment.GetCommandLineArgs()[1..]).Split('\n');

    /// <summary>Gets what the same benchmark of the release measures now; null if it has no such figure.</summary>
    /// <param name="requirement">The name of a row of its requirements.</param>
    public static double? Figure(string requirement) => Lines.Select(static line => Gap.Split(line.Trim()))
        .LastOrDefault(cells => cells[0] == requirement) is [_, _, var measured, _]
        && double.TryParse(measured.Split(' ')[0], NumberStyles.Number, CultureInfo.InvariantCulture, out var figure)
            ? figure
            : null;

    /// <summary>
    /// Runs a benchmark of the release, and returns its output, whether or not it has met its thresholds.
    /// </summary>
    public static string Run(IEnumerable<string> arguments)
    {
        using var process =
            Process.Start(new ProcessStartInfo(Build.Benchmarks, arguments) { RedirectStandardOutput = true })!;
        var output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return output;
    }

    [GeneratedRegex(" {2,}")]
    private static partial Regex Gap { get; }
}
