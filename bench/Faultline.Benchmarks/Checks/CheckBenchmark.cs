using System.Diagnostics;
using System.Globalization;
using Faultline.Benchmarks.Measuring;

namespace Faultline.Benchmarks.Checks;

/// <summary>Measures the time and the memory that checks of histories take.</summary>
/// <remarks>Each row runs in its own process, so that rows do not share peak memory or compiled code.</remarks>
internal static class CheckBenchmark
{
    public const string Name = "check";

    /// <summary>The best of so many rounds counts, in turns with the release.</summary>
    private const int Rounds = 2;

    public static bool Run()
    {
        var table = new Table("work", "Porcupine", Release.Commit, "measured", "ratio", "peak", "found", "met");
        var allMet = true;
        foreach (var (number, row) in CheckRows.All.Index())
        {
            string[] arguments = [Name, number.ToString(CultureInfo.InvariantCulture)];
            var rounds = Enumerable.Range(0, Rounds).Select(_ => (
                Before: Number(Release.Run(arguments).Split('|')[0]),
                Now: Build.Run(".", Environment.ProcessPath!, arguments).Trim().Split('|'))).ToList();
            var (before, seconds) =
                (rounds.Min(static one => one.Before), rounds.Min(static one => Number(one.Now[0])));
            var mebibytes = Number(rounds[0].Now[1]);
            var isMet = seconds < Release.Tolerance * before && (row.Mebibytes == 0 || mebibytes < row.Mebibytes);
            allMet &= isMet;
            table.Add(
                row.Name, row.Porcupine, Time(before), Time(seconds), $"{seconds / before:0.00}",
                $"{mebibytes:0}{(row.Mebibytes == 0 ? "" : $" of {row.Mebibytes:0}")} MiB",
                rounds[0].Now[2], isMet ? "yes" : "NO");
        }

        table.Print();
        return allMet;
    }

    /// <summary>Measures one row, and prints the seconds, the mebibytes and the result.</summary>
    public static void RunRow(int number)
    {
        var (seconds, verdict) = CheckRows.All[number].Measure();
        using var process = Process.GetCurrentProcess();
        var peak = process.PeakWorkingSet64 / Units.Mebibyte;
        Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{seconds}|{peak}|{verdict}"));
    }

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    private static string Time(double seconds) => seconds < 1
        ? string.Create(CultureInfo.InvariantCulture, $"{1_000 * seconds:0.0} ms")
        : string.Create(CultureInfo.InvariantCulture, $"{seconds:0.00} s");
}
