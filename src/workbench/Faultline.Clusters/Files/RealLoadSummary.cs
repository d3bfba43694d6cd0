using Faultline.Measurement;
using Faultline.Model.Operations;
using Faultline.Workbench.Objectives;
using Faultline.Workbench.RealLoads;

namespace Faultline.Workbench.Files;

/// <summary>The JSON output of <c>cluster load --json</c>.</summary>
/// <param name="Clients">The number of clients.</param>
/// <param name="Rate">The requested rate in operations per second; null for as fast as possible.</param>
/// <param name="Seconds">The duration in seconds.</param>
/// <param name="PerSecond">The answered operations per second.</param>
/// <param name="Operations">The number of operations.</param>
/// <param name="GivenUp">
/// The number of operations that were never sent. Those given up because too many were waiting also count as failed.
/// </param>
/// <param name="ReadsMs">The latency of reads in milliseconds, from their intended time.</param>
/// <param name="WritesMs">The latency of other operations.</param>
/// <param name="History">The file with the history.</param>
public sealed record RealLoadSummary(
    int Clients, decimal? Rate, double Seconds, double PerSecond, OperationCounts Operations, long GivenUp, AnsweredLatency ReadsMs,
    AnsweredLatency WritesMs, string History)
{
    /// <summary>The results of the objectives; absent if none were requested.</summary>
    public IReadOnlyList<ObjectiveSummary>? Objectives { get; init; }

    /// <summary>Creates the summary of a report.</summary>
    /// <param name="report">The report.</param>
    /// <param name="rate">The requested rate.</param>
    /// <param name="clients">The number of clients.</param>
    /// <param name="history">The file with the history.</param>
    /// <returns>The summary.</returns>
    public static RealLoadSummary Create(RealLoadReport report, decimal? rate, int clients, string history) => new(
        clients, rate, Math.Round(report.Duration.TotalSeconds, 3), Math.Round(report.PerSecond, 1),
        new OperationCounts(report.Count(OperationOutcome.Ok), report.Count(OperationOutcome.Fail), report.Count(OperationOutcome.Info)),
        report.GivenUp, report.Answered(reads: true), report.Answered(reads: false), history);
}
