using Faultline.Checking.Verdicts;
using Faultline.Measurement;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Loads;

/// <summary>The results of a system at several rates.</summary>
/// <param name="Settings">The settings, without the rate.</param>
/// <param name="SystemSummary">A description of the system in one sentence.</param>
/// <param name="Points">The results by rate, lowest first.</param>
public sealed record LoadReport(RunSettings Settings, string SystemSummary, IReadOnlyList<LoadPoint> Points)
{
    /// <summary>The worst verdict of all rates.</summary>
    public Verdict Verdict => Verdicts.Worst(Points.Select(static point => point.Verdict));
}

/// <summary>The results at one rate.</summary>
/// <param name="Rate">The requested rate in operations per second.</param>
/// <param name="Offered">The actual offered load in operations per second.</param>
/// <param name="Goodput">The successful operations per second.</param>
/// <param name="Levels">Counts and latencies.</param>
/// <param name="Verdict">The verdict.</param>
/// <param name="TraceHash">The trace hash.</param>
public sealed record LoadPoint(int Rate, double Offered, double Goodput, ServiceLevels Levels, Verdict Verdict, string TraceHash)
{
    internal static LoadPoint From(RunReport report)
    {
        var levels = report.ServiceLevels;
        var seconds = report.VirtualTime.TotalSeconds;
        return new LoadPoint(
            (int)report.Settings.Rate, report.Wanted.Count / seconds, levels.Ok / seconds, levels, report.Verdict, report.TraceHash);
    }
}
