using Faultline.Measurement.Objectives;

namespace Faultline.Workbench.Objectives;

/// <summary>The combined result of several objectives.</summary>
public static class ObjectiveVerdict
{
    /// <summary>Missed if one was missed; else nothing if one had nothing to measure; else met.</summary>
    /// <param name="each">Whether each was met; null if there was nothing to measure.</param>
    /// <returns>Whether all were.</returns>
    public static bool? Combine(IEnumerable<bool?> each)
    {
        var all = each.ToList();
        return all.Contains(false) ? false : all.Contains(null) ? null : true;
    }

    /// <summary>The same for objectives and the composite objectives to which they belong.</summary>
    /// <param name="reports">The objectives.</param>
    /// <returns>Whether all were met.</returns>
    public static bool? Combine(IReadOnlyList<ObjectiveReport> reports) => Combine(
        [.. reports.Select(static report => report.IsMet), .. CompositeReport.From(reports).Select(static composite => composite.IsMet)]);
}
