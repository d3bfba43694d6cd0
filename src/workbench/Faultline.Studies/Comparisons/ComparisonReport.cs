using Faultline.Checking.Verdicts;
using Faultline.Measurement;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Comparisons;

/// <summary>A comparison of systems under the same load and faults.</summary>
/// <param name="Request">The request.</param>
/// <param name="Systems">The results, in the order of the request.</param>
/// <param name="Advice">Recommendations, derived from rules.</param>
/// <param name="WallTime">The wall time.</param>
public sealed record ComparisonReport(
    ComparisonRequest Request, IReadOnlyList<SystemComparison> Systems, IReadOnlyList<Advice> Advice, TimeSpan WallTime)
{
    /// <summary>The situations, in display order.</summary>
    public IReadOnlyList<SituationKind> Situations => [.. Systems[0].Situations.Select(static situation => situation.Kind)];

    /// <summary>Whether all systems are programs, of which nobody knows what they tolerate.</summary>
    public bool IsOfPrograms => Systems.All(static system => system.Settings.HasPrograms);
}

/// <summary>The results of one system.</summary>
public sealed record SystemComparison
{
    /// <summary>The settings, without seed and faults.</summary>
    public required RunSettings Settings { get; init; }

    /// <summary>A description of the system in one sentence.</summary>
    public required string Summary { get; init; }

    /// <summary>Whether anyone may join.</summary>
    public required bool IsOpen { get; init; }

    /// <summary>Whether it guarantees linearizability.</summary>
    public required bool IsLinearizable { get; init; }

    /// <summary>The faults that it tolerates.</summary>
    public required FaultTolerance Tolerance { get; init; }

    /// <summary>The number of confirmations after which a write is final; null if answers are final immediately.</summary>
    public int? Confirmations { get; init; }

    /// <summary>The costs without faults.</summary>
    public required CostFigures Costs { get; init; }

    /// <summary>The highest sustained rate without faults; null if it was not measured.</summary>
    public SustainedRate? Sustained { get; init; }

    /// <summary>The results by situation.</summary>
    public required IReadOnlyList<SituationReport> Situations { get; init; }

    /// <summary>The name of the system, with the options that the user has set. Default: only the name.</summary>
    public string Name
    {
        get => field ?? Settings.System;
        init;
    }

    /// <summary>Gets the results of one situation.</summary>
    /// <param name="kind">The situation.</param>
    /// <returns>The results.</returns>
    public SituationReport this[SituationKind kind] => Situations.First(situation => situation.Kind == kind);
}

/// <summary>The costs of a system without faults, over all seeds.</summary>
/// <param name="Writes">The number of answered writes.</param>
/// <param name="MedianWrite">The median latency until a write is final; null if none was answered.</param>
/// <param name="P99Write">The 99th percentile of this latency.</param>
/// <param name="Wanted">The offered load in operations per second.</param>
/// <param name="Answered">The answered operations per second.</param>
/// <param name="Messages">The number of messages per answered operation.</param>
/// <param name="Bytes">The number of sent bytes per answered operation.</param>
/// <param name="Hashes">The number of hashes per answered operation that nodes compute to reach agreement.</param>
public sealed record CostFigures(
    long Writes, TimeSpan? MedianWrite, TimeSpan? P99Write, double Wanted, double Answered, double Messages, double Bytes, double Hashes);

/// <summary>The results of a system in one situation.</summary>
/// <param name="Kind">The situation.</param>
/// <param name="NotPossible">The reason for which the situation is not possible; null if it is.</param>
/// <param name="Runs">The runs, one per seed.</param>
public sealed record SituationReport(SituationKind Kind, string? NotPossible, IReadOnlyList<SituationRun> Runs)
{
    /// <summary>Less than this share served is called a standstill.</summary>
    private const double Standstill = 0.05;

    /// <summary>The worst verdict of all seeds.</summary>
    public Verdict Verdict => Verdicts.Worst(Runs
        .Where(run => !run.IsUntested || Runs.All(static other => other.IsUntested)).Select(static run => run.Verdict));

    /// <summary>The first run with the worst verdict; null without runs.</summary>
    public SituationRun? Worst => Runs.FirstOrDefault(run => run.Verdict == Verdict);

    /// <summary>The lowest share of served operations of all seeds; null if it does not apply.</summary>
    public double? Served => Runs.Min(static run => run.Served);

    /// <summary>The longest period without an answer of all seeds; null without runs.</summary>
    public TimeSpan? Pause => Runs.Max(static run => (TimeSpan?)run.Pause);

    /// <summary>The longest recovery time of all seeds; null if it does not apply.</summary>
    public TimeSpan? Back => Runs.Max(static run => run.Back);

    /// <summary>Of all seeds the most that was spent of an objective's error budget; null if there was nothing to measure.</summary>
    /// <param name="objective">The number of the objective in the request.</param>
    /// <returns>The part: 1 for the whole budget.</returns>
    public double? BudgetSpent(int objective) => Runs.Max(run => run.BudgetsSpent[objective]);

    /// <summary>Whether almost nothing was answered during the fault in some seed.</summary>
    public bool IsStandstill => Served < Standstill;

    /// <summary>The results over time of the first seed, for situations with a chart; otherwise null.</summary>
    public ServiceLevelSeries? Series { get; init; }

    /// <summary>The faults of that run.</summary>
    public IReadOnlyList<FaultReport> Faults { get; init; } = [];
}

/// <summary>One run of a comparison.</summary>
public sealed record SituationRun
{
    /// <summary>The seed.</summary>
    public required ulong Seed { get; init; }

    /// <summary>The verdict.</summary>
    public required Verdict Verdict { get; init; }

    /// <summary>Whether it has missed its faults. Such a run counts only if all others have too.</summary>
    internal bool IsUntested { get; init; }

    /// <summary>The names of the guarantees that did not hold.</summary>
    public required IReadOnlyList<string> NotHeld { get; init; }

    /// <summary>The faults that exceeded what the system tolerates; null if there were none.</summary>
    public string? NotCovered { get; init; }

    /// <summary>
    /// The operations answered during the fault, relative to the same period of the same seed without it, 0 to 1; null if there was no
    /// fault or nothing to answer.
    /// </summary>
    public double? Served { get; init; }

    /// <summary>The longest period without any answer, from the start of the fault to the end of the run.</summary>
    public required TimeSpan Pause { get; init; }

    /// <summary>
    /// The time from the end of the fault until all clients that were waiting then had an answer; null if there was no fault or no
    /// answer.
    /// </summary>
    public TimeSpan? Back { get; init; }

    /// <summary>The faults.</summary>
    public required IReadOnlyList<Fault> Faults { get; init; }

    /// <summary>The spent part of each objective's error budget; null if there was nothing to measure. Default: none.</summary>
    public IReadOnlyList<double?> BudgetsSpent { get; init; } = [];

    /// <summary>The trace hash: 16 hexadecimal digits.</summary>
    public required string TraceHash { get; init; }
}

/// <summary>A recommendation.</summary>
/// <param name="Where">The condition for which it applies.</param>
/// <param name="Rule">The rule that was applied to the results.</param>
/// <param name="System">The recommended system; null if none fits.</param>
/// <param name="Facts">The results that support it, and its costs.</param>
public sealed record Advice(string Where, string Rule, string? System, string Facts);
