using Faultline.Workbench.Objectives;
using Faultline.Workbench.Objectives.Sla;

namespace Faultline.Workbench.Files;

/// <summary>The objectives of a history as one JSON object: what <c>slo check --json</c> prints.</summary>
/// <param name="File">The history.</param>
/// <param name="Objectives">The result of each.</param>
public sealed record SloSummary(string File, IReadOnlyList<ObjectiveSummary> Objectives);

/// <summary>The months of a history as one JSON object: what <c>slo report --json</c> prints.</summary>
/// <param name="File">The history.</param>
/// <param name="Months">The result of each objective in each month.</param>
public sealed record SlaSummary(string File, IReadOnlyList<SlaMonthSummary> Months)
{
    /// <summary>The summary of a report.</summary>
    /// <param name="file">The history.</param>
    /// <param name="report">The report.</param>
    /// <returns>The summary.</returns>
    public static SlaSummary From(string file, SlaReport report)
    {
        ArgumentNullException.ThrowIfNull(report);
        return new SlaSummary(file,
        [
            .. report.Months.Select(static month => new SlaMonthSummary(
                month.Month, month.IsWhole, month.Credit, ObjectiveSummary.From([month.Report])[0])),
        ]);
    }
}

/// <summary>An objective in a month.</summary>
/// <param name="Month">Such as <c>2026-02</c>.</param>
/// <param name="IsWhole">Whether the history covers the whole month.</param>
/// <param name="Credit">The credit for users, as a share of their payments.</param>
/// <param name="Objective">The results of the objective.</param>
public sealed record SlaMonthSummary(string Month, bool IsWhole, decimal Credit, ObjectiveSummary Objective);
