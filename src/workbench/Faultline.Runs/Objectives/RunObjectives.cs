using Faultline.Measurement.Objectives;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Objectives;

/// <summary>The result of an objective in a run.</summary>
/// <param name="Report">The report of the measurement.</param>
/// <param name="Faults">The faults that may have spent the budget, the most expensive one by estimate first.</param>
public sealed record RunObjective(ObjectiveReport Report, IReadOnlyList<FaultShare> Faults)
{
    /// <summary>Timing alone changes the spent budget a little, whatever is removed.</summary>
    private const double Noise = 0.1;

    /// <summary>The faults without which clearly less was spent when the run was repeated, the most expensive one first.</summary>
    public IReadOnlyList<FaultShare> Spenders =>
        [.. Faults.Where(IsSpender).OrderBy(static share => share.SpentWithout)];

    /// <summary>The other faults during which operations were bad, the one with most of them first.</summary>
    public IReadOnlyList<FaultShare> Others =>
        [.. Faults.Where(share => !IsSpender(share) && share.During > 0).OrderByDescending(static share => share.During)];

    private bool IsSpender(FaultShare share) => share.SpentWithout <= (1 - Noise) * Report.BudgetSpent;
}

/// <summary>Measures the objectives of finished runs, simulated or real.</summary>
public static class RunObjectives
{
    /// <summary>The number of faults per objective whose removal is tested.</summary>
    private const int MaxTested = 5;

    /// <summary>Whether a run met its objectives.</summary>
    /// <param name="report">The run.</param>
    /// <returns>Whether it met all; null if there was nothing to measure.</returns>
    public static bool? AreMet(RunReport report)
    {
        ArgumentNullException.ThrowIfNull(report);
        return ObjectiveVerdict.Combine([.. report.Objectives.Select(static objective => objective.Report)]);
    }

    /// <summary>Adds the results of objectives to the report of a run.</summary>
    /// <param name="report">The report.</param>
    /// <param name="choice">The objectives.</param>
    /// <returns>The report with them; its command repeats the run with them too.</returns>
    public static RunReport With(this RunReport report, ObjectiveChoice choice)
    {
        ArgumentNullException.ThrowIfNull(report);
        ArgumentNullException.ThrowIfNull(choice);
        if (choice.Objectives.Count == 0) return report;
        return report with
        {
            Objectives =
            [
                .. ObjectiveMeter.Measure(choice.Objectives, report.History, report.VirtualTime).Select(measured => new RunObjective(
                    measured, FaultShares.Measure(measured.Objective.Indicator, report.History, report.Faults, report.VirtualTime))),
            ],
            Command = CommandLine.With(report.Command, "slo", choice.Words),
        };
    }

    /// <summary>
    /// Adds the results of objectives to a simulated run, and repeats it without its worst faults to see what they spent.
    /// </summary>
    /// <param name="run">The run.</param>
    /// <param name="choice">The objectives.</param>
    /// <param name="cancellation">Cancels the repeated runs.</param>
    /// <returns>The run with the results. In a run that is too large to repeat, <see cref="FaultShare.SpentWithout"/> is missing.</returns>
    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    public static CompletedRun With(this CompletedRun run, ObjectiveChoice choice, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(run);
        var report = run.Report.With(choice);
        FaultReport[] likely =
        [
            .. report.Objectives.Where(static objective => objective.Report.BudgetSpent > 0)
                .SelectMany(static objective => objective.Faults.Select(static share => share.Fault).OfType<FaultReport>().Take(MaxTested))
                .Distinct(),
        ];
        var trials = new FaultTrials(run, cancellation);
        if (likely.Length == 0 || report.StoppedAt is not null || trials.Reserve(likely.Length, report.VirtualTime) < likely.Length)
            return run with { Report = report };
        var without = new IReadOnlyList<ObjectiveReport>?[likely.Length];
        Threads.ForEach(likely.Length, Environment.ProcessorCount, place =>
        {
            var faults = run.Plan.Faults.Where((_, fault) => report.Faults[fault] != likely[place]);
            if (trials.Repeat(faults, report.VirtualTime) is { } history)
                without[place] = ObjectiveMeter.Measure(choice.Objectives, history, report.VirtualTime);
        });
        return run with
        {
            Report = report with
            {
                Objectives =
                [
                    .. report.Objectives.Select((objective, number) => objective with
                    {
                        Faults = [.. objective.Faults.Select(share => Array.IndexOf(likely, share.Fault) is >= 0 and var place
                            ? share with { SpentWithout = without[place]?[number].BudgetSpent }
                            : share)],
                    }),
                ],
            },
        };
    }
}
