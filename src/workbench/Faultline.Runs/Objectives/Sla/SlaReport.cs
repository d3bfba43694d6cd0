using System.Globalization;
using Faultline.Measurement.Objectives;
using Faultline.Workbench.Objectives.Histories;

namespace Faultline.Workbench.Objectives.Sla;

/// <summary>The results of objectives in each month of a history.</summary>
/// <param name="Months">The months, the first one first.</param>
public sealed record SlaReport(IReadOnlyList<SlaMonth> Months)
{
    /// <summary>Whether each objective was met in each month; null if there was nothing to measure.</summary>
    public bool? IsMet => ObjectiveVerdict.Combine(Months.Select(static month => month.Report.IsMet));

    /// <summary>Makes the report of a history.</summary>
    /// <param name="path">The history.</param>
    /// <param name="format">The name of its format; null to find it out.</param>
    /// <param name="objectives">The objectives.</param>
    /// <param name="terms">The terms of the credits.</param>
    /// <param name="date">The start of the history; null if the history contains it.</param>
    /// <param name="cancellation">Stops it.</param>
    /// <returns>The report.</returns>
    /// <exception cref="BadInputException">The history cannot be used, or has no date.</exception>
    public static SlaReport Create(
        string path, string? format, ObjectiveChoice objectives, SlaTerms terms, DateTimeOffset? date,
        CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(objectives);
        ArgumentNullException.ThrowIfNull(terms);
        Check(objectives, terms);
        var months = new CalendarWindow(CalendarUnit.Month, 1, new DateTime(2000, 1, 1), terms.Zone);
        var meters = new SortedDictionary<DateTimeOffset, ObjectiveMeter>();
        (DateTimeOffset Start, DateTimeOffset End) month = default;

        // If the history contains its date, operations are still timed from its start: they wait until that is known.
        var early = new List<MeasuredOperation>();
        var needsData = objectives.Objectives.Any(static objective => objective.Indicator is FreshnessIndicator);
        var history = MeasuredHistory.Read(path, format, needsData, operation =>
        {
            if (date is { } start) Add(operation, start);
            else early.Add(operation);
        }, cancellation);
        var begin = date ?? history.Date
            ?? throw new BadInputException($"{path} does not tell its date: give it with --date 2026-01-01T00:00Z");
        foreach (var operation in early) Add(operation, begin);
        var end = begin + history.End;
        return new SlaReport([.. meters.SelectMany(meter => Report(meter.Key, meter.Value))]);

        void Add(in MeasuredOperation operation, DateTimeOffset start)
        {
            var moment = start + operation.Wanted;
            if (terms.IsExcluded(moment)) return;
            if (moment < month.Start || moment >= month.End) month = months.PeriodAt(moment);
            if (!meters.TryGetValue(month.Start, out var meter))
            {
                meter = new ObjectiveMeter([.. objectives.Objectives.Select(static one => one with { Window = null })]);
                meters.Add(month.Start, meter);
            }

            var shift = start - month.Start;
            meter.Add(operation with { Wanted = operation.Wanted + shift, Ended = operation.Ended + shift });
        }

        IEnumerable<SlaMonth> Report(DateTimeOffset start, ObjectiveMeter meter)
        {
            var next = months.PeriodAt(start).End;
            var isWhole = begin <= start && end >= next;
            return meter.Report((end < next ? end : next) - start).Select(report => new SlaMonth(
                start.ToString("yyyy-MM", CultureInfo.InvariantCulture), isWhole, next - start, report, CreditOf(terms, report.Achieved)));
        }
    }

    /// <summary>
    /// Checks that the agreement does not promise more than the objective: otherwise, it could be broken without an alert.
    /// </summary>
    private static void Check(ObjectiveChoice objectives, SlaTerms terms)
    {
        if (terms.Credits.Count == 0) return;
        var highest = terms.Credits[^1].Below;
        foreach (var objective in objectives.Objectives)
        {
            if (highest <= objective.Target) continue;
            throw new BadInputException(
                $"--credit promises {ObjectiveWords.Share((double)highest)}, and the objective {objective.Name} is only "
                + $"{ObjectiveWords.Share((double)objective.Target)}: an objective must be at least as strict as the agreement");
        }
    }

    private static decimal CreditOf(SlaTerms terms, double? achieved) =>
        terms.Credits.FirstOrDefault(credit => achieved < (double)credit.Below)?.Credit ?? 0;
}

/// <summary>The result of an objective in a month.</summary>
/// <param name="Month">Such as <c>2026-02</c>.</param>
/// <param name="IsWhole">Whether the history covers the whole month.</param>
/// <param name="Length">The length of the month.</param>
/// <param name="Report">The results of the objective.</param>
/// <param name="Credit">The credit for users, as a share of their payments.</param>
public sealed record SlaMonth(string Month, bool IsWhole, TimeSpan Length, ObjectiveReport Report, decimal Credit);
