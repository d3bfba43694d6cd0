using Faultline.Workbench.Loads;

namespace Faultline.Workbench.Files;

/// <summary>The content of <c>load.json</c>, and the JSON output of <c>load --json</c>.</summary>
/// <param name="System">The name of the system.</param>
/// <param name="Seed">The seed.</param>
/// <param name="Verdict"><c>held</c>, <c>broken</c> or <c>undecided</c>.</param>
/// <param name="Settings">The settings, without the rate.</param>
/// <param name="Points">The results by rate, lowest first.</param>
public sealed record LoadSummary(
    string System, ulong Seed, string Verdict, Runs.RunSettings Settings, IReadOnlyList<LoadPointSummary> Points)
{
    /// <summary>Creates the summary of a report.</summary>
    /// <param name="report">The report.</param>
    /// <returns>The summary.</returns>
    public static LoadSummary From(LoadReport report) => new(
        report.Settings.System, report.Settings.Seed, RunSummary.NameOf(report.Verdict), report.Settings,
        [.. report.Points.Select(LoadPointSummary.From)]);
}

/// <summary>The results at one rate.</summary>
/// <param name="Rate">The requested rate in operations per second.</param>
/// <param name="Offered">The actual offered load in operations per second.</param>
/// <param name="Goodput">The successful operations per second.</param>
/// <param name="Operations">The number of operations.</param>
/// <param name="LatencyMs">The latency of successful operations, in milliseconds.</param>
/// <param name="Verdict"><c>held</c>, <c>broken</c> or <c>undecided</c>.</param>
/// <param name="TraceHash">The run's trace hash: 16 hexadecimal digits.</param>
public sealed record LoadPointSummary(
    int Rate, double Offered, double Goodput, OperationCounts Operations, LatencyNumbers LatencyMs, string Verdict, string TraceHash)
{
    internal static LoadPointSummary From(LoadPoint point) => new(
        point.Rate, Math.Round(point.Offered, 2), Math.Round(point.Goodput, 2),
        new OperationCounts(point.Levels.Ok, point.Levels.Failed, point.Levels.Unknown),
        new LatencyNumbers(
            Math.Round(point.Levels.Latency.P50, 3), Math.Round(point.Levels.Latency.P99, 3), Math.Round(point.Levels.Latency.Max, 3)),
        RunSummary.NameOf(point.Verdict), point.TraceHash);
}
