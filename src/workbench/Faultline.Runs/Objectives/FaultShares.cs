using Faultline.Measurement.Objectives;
using Faultline.Model.Collections;
using Faultline.Simulation.Faults;

namespace Faultline.Workbench.Objectives;

/// <summary>A fault, and what it may have to do with an error budget.</summary>
/// <param name="Fault">The fault; null for bad operations without a fault at that time.</param>
/// <param name="Share">The estimated share of the bad operations that are its doing, 0 to 1.</param>
public sealed record FaultShare(FaultReport? Fault, double Share)
{
    /// <summary>The share of the bad operations whose users waited while the fault was active, 0 to 1.</summary>
    public double During { get; init; }

    /// <summary>The spent part of the budget in the same run without the fault; null if that was not tested.</summary>
    public double? SpentWithout { get; init; }
}

/// <summary>Estimates which faults have spent an error budget, from their times alone.</summary>
/// <remarks>
/// <para>
/// A bad operation is charged to the faults that were active while its user waited. If there are several, the more harmful ones are charged
/// more: those during which more operations went bad. If there was none, the last fault before it is charged, but only if it had ended
/// recently: systems need time to recover. Faults without effect are charged nothing.
/// </para>
/// <para>The harm of each fault depends on its charges, and vice versa: both are computed in turns, as in any mixture model.</para>
/// </remarks>
public static class FaultShares
{
    private const int Turns = 30;

    /// <summary>The time after its end for which a fault is to blame.</summary>
    private static readonly TimeSpan Recovery = TimeSpan.FromSeconds(30);

    /// <summary>Charges the bad operations of a run to its faults.</summary>
    /// <param name="indicator">Says which operations were bad.</param>
    /// <param name="history">The operations of the users, and their results.</param>
    /// <param name="faults">The faults of the run.</param>
    /// <param name="end">The end of the run.</param>
    /// <returns>The faults that spent something, the most expensive one first; nothing if no operation was bad.</returns>
    public static IReadOnlyList<FaultShare> Measure(
        Indicator indicator, History history, IReadOnlyList<FaultReport> faults, TimeSpan end)
    {
        ArgumentNullException.ThrowIfNull(indicator);
        ArgumentNullException.ThrowIfNull(history);
        ArgumentNullException.ThrowIfNull(faults);
        FaultReport[] real = [.. faults.Where(static fault => !fault.IsInert)];
        var bad = BadByFaults(indicator, history, real, end);
        if (bad.Count == 0) return [];
        var during = OperationsDuring(real, history);
        double[] harm = [.. real.Select(static _ => 1.0)];
        var paid = new double[real.Length + 1];
        for (var turn = 0; turn < Turns; turn++)
        {
            Array.Clear(paid);
            foreach (var (charged, _, count) in bad)
            {
                var sum = charged.Sum(fault => harm[fault]);
                foreach (var fault in charged) paid[fault] += count * harm[fault] / sum;
                if (charged.Length == 0) paid[^1] += count;
            }

            // Never zero: a fault that pays nothing yet may still be the only one to blame for something.
            for (var fault = 0; fault < harm.Length; fault++) harm[fault] = Math.Max(paid[fault], 1e-9) / during[fault];
        }

        var all = bad.Sum(static group => group.Count);
        return
        [
            .. paid.Select((count, fault) => new FaultShare(fault < real.Length ? real[fault] : null, count / all)
                {
                    During = bad.Where(group => fault < real.Length ? group.IsActive && group.Charged.Contains(fault) : !group.IsActive)
                        .Sum(static group => group.Count) / all,
                })
                .Where(static share => share.Share >= 0.000_5).OrderByDescending(static share => share.Share),
        ];
    }

    /// <summary>Counts the operations during each fault, and those during none.</summary>
    private static double[] OperationsDuring(FaultReport[] faults, History history)
    {
        TimeSpan[] bounds = [.. faults.SelectMany(static fault => (TimeSpan[])[fault.Start, fault.End]).Order()];
        var between = new long[bounds.Length + 1];
        foreach (var entry in history.Entries)
            between[bounds.CountWhile(entry.Scheduled, static (bound, time) => bound <= time)]++;
        return [.. faults.Select(fault => 1.0 + WantedBefore(fault.End) - WantedBefore(fault.Start))];

        long WantedBefore(TimeSpan time) => between.Take(Before(bounds, time) + 1).Sum();
    }

    /// <summary>The bad operations, together where the same faults were active: between two changes of these, all are alike.</summary>
    private static List<BadOperations> BadByFaults(
        Indicator indicator, History history, FaultReport[] faults, TimeSpan end)
    {
        TimeSpan[] starts = [.. faults.Select(static fault => fault.Start).Order()];
        TimeSpan[] ends = [.. faults.Select(static fault => fault.End).Order()];
        var ages = indicator is FreshnessIndicator ? DataAge.OfReads(history) : null;
        var groups = new Dictionary<(int Begun, int Over, int Recovered), BadOperations>();
        for (var place = 0; place < history.Entries.Count; place++)
        {
            var operation = MeasuredOperation.From(history.Entries[place]) with { Age = ages?[place] };
            if (indicator.Judge(operation, end) is not { IsGood: false } judgement) continue;
            var key = (Before(starts, judgement.KnownAt), Before(ends, operation.Wanted), Before(ends, operation.Wanted - Recovery));
            var group = groups.TryGetValue(key, out var known) ? known : Charge(faults, operation.Wanted, judgement.KnownAt);
            groups[key] = group with { Count = group.Count + 1 };
        }

        return [.. groups.OrderBy(static group => group.Key).Select(static group => group.Value)];
    }

    private static BadOperations Charge(FaultReport[] faults, TimeSpan wanted, TimeSpan known)
    {
        int[] active = [.. Enumerable.Range(0, faults.Length).Where(fault => faults[fault].Start < known && faults[fault].End >= wanted)];
        if (active.Length > 0) return new BadOperations(active, true, 0);
        var last = Enumerable.Range(0, faults.Length).Where(fault => faults[fault].End < wanted && wanted - faults[fault].End <= Recovery)
            .OrderByDescending(fault => faults[fault].End).Take(1);
        return new BadOperations([.. last], false, 0);
    }

    /// <summary>Counts the sorted times before a given one.</summary>
    private static int Before(TimeSpan[] times, TimeSpan time) => times.CountWhile(time, static (one, time) => one < time);

    /// <summary>Bad operations that are alike.</summary>
    /// <param name="Charged">The faults to which they are charged.</param>
    /// <param name="IsActive">Whether these were active at that time, and not shortly before.</param>
    /// <param name="Count">The number of operations.</param>
    private readonly record struct BadOperations(int[] Charged, bool IsActive, double Count);
}
