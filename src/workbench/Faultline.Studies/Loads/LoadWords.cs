using System.Globalization;
using Faultline.Workbench.Comparisons;
using Faultline.Workbench.Files;
using Faultline.Workbench.Studies;

namespace Faultline.Workbench.Loads;

/// <summary>The results of a system at several rates in words.</summary>
public static class LoadWords
{
    /// <summary>Describes a load curve.</summary>
    /// <param name="report">The results.</param>
    /// <returns>Its table, with a row for each rate.</returns>
    public static Study StudyOf(LoadReport report)
    {
        ArgumentNullException.ThrowIfNull(report);
        var settings = report.Settings;
        var best = report.Points.MaxBy(static point => point.Goodput)!;
        var last = report.Points[^1];
        return new Study(
            settings.System,
            $"The best goodput is {Rate(best.Goodput)} operations a second, at {Rate(best.Offered)} offered; "
                + $"at {Rate(last.Offered)} offered it is {Rate(last.Goodput)}",
            string.Create(CultureInfo.InvariantCulture, $"{report.SystemSummary}; nodes: {settings.Nodes}, clients: {settings.Clients}; ")
                + $"{Duration.Format(settings.Duration)} at each rate; seed {settings.Seed}"
                + string.Concat(settings.Options.Select(static option => $", {option.Key} = {option.Value}")),
            [
                new StudyTable(
                    ["offered/s", "goodput/s", "p50", "p99", "failed", "unknown", "guarantees", "trace hash"],
                    [.. report.Points.Select(RowOf)]),
            ])
        {
            Notes = ["latency: of answered operations, from the moment the user wanted the operation"],
        };
    }

    private static StudyRow RowOf(LoadPoint point) => new(
        Rate(point.Offered),
        [
            new(Rate(point.Goodput)), new(ComparisonWords.Milliseconds(point.Levels.Latency.P50)),
            new(ComparisonWords.Milliseconds(point.Levels.Latency.P99)), new(Figures.Count(point.Levels.Failed)),
            new(Figures.Count(point.Levels.Unknown)), new(RunSummary.NameOf(point.Verdict), point.Verdict), new(point.TraceHash),
        ]);

    private static string Rate(double perSecond) => perSecond.ToString("#,0.#", CultureInfo.InvariantCulture);
}
