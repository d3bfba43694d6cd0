using System.Globalization;
using Faultline.Measurement.Objectives;

namespace Faultline.Workbench.Objectives;

/// <summary>The texts of objectives, for the terminal and pages.</summary>
public static class ObjectiveWords
{
    private static readonly CultureInfo Invariant = CultureInfo.InvariantCulture;

    /// <summary>Whether an objective was met.</summary>
    /// <param name="isMet">Whether it was; null if there was nothing to measure.</param>
    /// <returns><c>met</c>, <c>missed</c> or <c>no data</c>.</returns>
    public static string Verdict(bool? isMet) => isMet switch
    {
        true => "met",
        false => "missed",
        _ => "no data",
    };

    /// <summary>A share of good operations, rounded down: 100% means all.</summary>
    /// <param name="share">The share, 0 to 1; null for none.</param>
    /// <returns>Such as <c>99.95%</c>.</returns>
    public static string Share(double? share) =>
        share is { } known ? (Math.Floor((known * 1e6) + 1e-3) / 1e4).ToString("0.####", Invariant) + "%" : "-";

    /// <summary>The spent part of a budget, rounded up: 100% means that nothing more may go wrong.</summary>
    /// <param name="spent">The part, 1 for all; null for none.</param>
    /// <returns>Such as <c>12%</c> or <c>3,400%</c>.</returns>
    public static string Spent(double? spent) =>
        spent is { } known
            ? (Math.Ceiling(Math.Max(0, (known * 1000) - 1e-6)) / 10).ToString(known < 1 ? "0.#" : "N0", Invariant) + "%"
            : "-";

    /// <summary>A burn rate.</summary>
    /// <param name="rate">The rate; null for none.</param>
    /// <returns>Such as <c>14.4</c>.</returns>
    public static string Rate(double? rate) => rate is { } known ? Figures.Number(known) : "-";

    /// <summary>Formats the downtime that a share of good operations amounts to.</summary>
    /// <param name="achieved">The share of good operations.</param>
    /// <returns>Such as <c>43.2 min a month, 8.8 h a year</c>.</returns>
    public static string Downtime(double achieved) =>
        $"{Time(ErrorBudget.Downtime((decimal)achieved, TimeSpan.FromDays(30)))} a month, "
        + $"{Time(ErrorBudget.Downtime((decimal)achieved, TimeSpan.FromDays(365)))} a year";

    /// <summary>An alert that fired.</summary>
    /// <param name="fired">The alert.</param>
    /// <returns>Such as <c>page (1h window) from 62.4s to 371s</c>.</returns>
    public static string Alert(FiredAlert fired)
    {
        ArgumentNullException.ThrowIfNull(fired);
        var end = fired.ClearedAt is { } cleared ? $"to {Moment(cleared)}" : "to the end";
        return $"{fired.Alert.Severity} ({new RollingWindow(fired.Alert.LongWindow)} window) from {Moment(fired.FiredAt)} {end}";
    }

    /// <summary>Describes the bad operations during a fault, which need not be its doing.</summary>
    /// <param name="share">The fault and its share.</param>
    /// <returns>Such as <c>crash (n1) from 12s to 15s: 62% of the bad operations</c>.</returns>
    public static string Fault(FaultShare share)
    {
        ArgumentNullException.ThrowIfNull(share);
        return $"{Name(share)}: {(100 * share.During).ToString(share.During < 0.1 ? "0.#" : "0", Invariant)}% of the bad operations";
    }

    /// <summary>Describes what a fault has spent, as the same run without it has shown.</summary>
    /// <param name="share">One of the <see cref="RunObjective.Spenders"/>.</param>
    /// <param name="spent">The part of the budget that was spent with it.</param>
    /// <returns>Such as <c>crash (n1) from 12s to 15s: without it 12% instead of 340%</c>.</returns>
    public static string Spender(FaultShare share, double? spent)
    {
        ArgumentNullException.ThrowIfNull(share);
        return $"{Name(share)}: without it {Spent(share.SpentWithout)} instead of {Spent(spent)}";
    }

    private static string Name(FaultShare share) => share.Fault is { } fault
        ? $"{fault.Kind} ({fault.Where}) from {Moment(fault.Start)} to {Moment(fault.End)}"
        : "no active fault";

    private static string Time(TimeSpan time) =>
        time.TotalDays >= 3 ? time.TotalDays.ToString("0.#", Invariant) + " days" : Figures.Milliseconds(time.TotalMilliseconds);

    private static string Moment(TimeSpan time) => Duration.Format(TimeSpan.FromMilliseconds(Math.Round(time.TotalMilliseconds)));
}
