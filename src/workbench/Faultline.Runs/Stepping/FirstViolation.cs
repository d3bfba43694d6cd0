using Faultline.Checking.Verdicts;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Stepping;

/// <summary>Finds the time of the first violation in a run.</summary>
public static class FirstViolation
{
    /// <summary>Gets the time of the first violation.</summary>
    /// <param name="report">The report.</param>
    /// <returns>The time; null if there is none or its time is unknown.</returns>
    public static TimeSpan? Of(RunReport report) => report.Promises.Select(static guarantee => guarantee.Result)
        .Where(static result => result.Verdict is Verdict.Broken or Verdict.Exceeded)
        .Select(static result => result.ShownAt ?? result.Evidence.Where(static entry => entry.HasEnded).Max(CompletionOf))
        .Min();

    private static TimeSpan? CompletionOf(HistoryEntry entry) => entry.Completed.Time;
}
