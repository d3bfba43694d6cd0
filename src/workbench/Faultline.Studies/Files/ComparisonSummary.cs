using Faultline.Simulation.Faults;
using Faultline.Workbench.Comparisons;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Files;

/// <summary>The JSON output of <c>compare --json</c>.</summary>
/// <param name="Seeds">The seeds.</param>
/// <param name="FinalRisk">The maximum probability that a final answer is reversed, 0 to 1, for systems with confirmations.</param>
/// <param name="AttackerShare">The attacker's share of the hash rate, 0 to 1.</param>
/// <param name="Systems">The results, in the order of the command.</param>
/// <param name="Advice">Recommendations, derived from rules.</param>
/// <param name="WallSeconds">The wall time in seconds.</param>
public sealed record ComparisonSummary(
    string Seeds, double FinalRisk, double AttackerShare, IReadOnlyList<ComparedSystemSummary> Systems, IReadOnlyList<Advice> Advice,
    double WallSeconds)
{
    /// <summary>Creates the summary of a report.</summary>
    /// <param name="report">The report.</param>
    /// <returns>The summary.</returns>
    public static ComparisonSummary From(ComparisonReport report) => new(
        report.Request.Seeds.ToString(), report.Request.Finality.Risk, report.Request.Finality.AttackerShare,
        [.. report.Systems.Select(ComparedSystemSummary.From)], report.Advice, Math.Round(report.WallTime.TotalSeconds, 3));
}

/// <summary>The results of one system.</summary>
/// <param name="System">The name of the system.</param>
/// <param name="Settings">The settings, without seed and faults.</param>
/// <param name="IsOpen">Whether anyone may join.</param>
/// <param name="IsLinearizable">Whether it guarantees linearizability.</param>
/// <param name="Tolerates">The faults that it tolerates.</param>
/// <param name="Confirmations">The number of confirmations after which a write is final; absent if answers are final immediately.</param>
/// <param name="MedianWriteMs">The median latency until a write is final, in milliseconds; absent if none was answered.</param>
/// <param name="P99WriteMs">The 99th percentile of this latency.</param>
/// <param name="WantedPerSecond">The offered load in operations per second.</param>
/// <param name="AnsweredPerSecond">The answered operations per second.</param>
/// <param name="MostPerSecond">The highest sustained rate; absent if it was not measured.</param>
/// <param name="MostIsAtLeast">True if the clients were the limit, so that the system may sustain more; otherwise absent.</param>
/// <param name="MostWithinMs">The time within which 99% were answered at that rate, in milliseconds.</param>
/// <param name="MessagesPerOperation">The number of messages per answered operation.</param>
/// <param name="BytesPerOperation">The number of sent bytes per answered operation.</param>
/// <param name="HashesPerOperation">The number of hashes per answered operation that nodes compute to reach agreement.</param>
/// <param name="Situations">The results by situation.</param>
public sealed record ComparedSystemSummary(
    string System, RunSettings Settings, bool IsOpen, bool IsLinearizable, FaultTolerance Tolerates, int? Confirmations,
    double? MedianWriteMs, double? P99WriteMs, double WantedPerSecond, double AnsweredPerSecond, double? MostPerSecond,
    bool? MostIsAtLeast, double? MostWithinMs, double MessagesPerOperation, double BytesPerOperation,
    double HashesPerOperation, IReadOnlyList<SituationSummary> Situations)
{
    internal static ComparedSystemSummary From(SystemComparison system) => new(
        system.Name, system.Settings, system.IsOpen, system.IsLinearizable, system.Tolerance, system.Confirmations,
        system.Costs.MedianWrite?.TotalMilliseconds, system.Costs.P99Write?.TotalMilliseconds, Math.Round(system.Costs.Wanted, 6),
        Math.Round(system.Costs.Answered, 6), system.Sustained?.PerSecond, system.Sustained?.IsAtLeast is true ? true : null,
        system.Sustained?.Within.TotalMilliseconds, Math.Round(system.Costs.Messages, 3), Math.Round(system.Costs.Bytes, 1),
        Math.Round(system.Costs.Hashes), [.. system.Situations.Select(SituationSummary.From)]);
}

/// <summary>The results of a system in one situation: the worst of all seeds.</summary>
/// <param name="Situation">The name, such as <c>one crash</c>.</param>
/// <param name="Verdict"><c>held</c>, <c>broken</c>, <c>exceeded</c> or <c>undecided</c>; absent if there were no runs.</param>
/// <param name="NotPossible">The reason for which the situation is not possible; absent if it is.</param>
/// <param name="Served">The operations answered during the fault, relative to the same period without it.</param>
/// <param name="PauseMs">The longest period without any answer, in milliseconds.</param>
/// <param name="BackMs">The time from the end of the fault until all waiting clients had an answer, in milliseconds.</param>
/// <param name="Runs">The runs.</param>
public sealed record SituationSummary(
    string Situation, string? Verdict, string? NotPossible, double? Served, double? PauseMs, double? BackMs,
    IReadOnlyList<SituationRunSummary> Runs)
{
    /// <summary>The spent part of each objective's error budget, in the order of the command; absent if none were requested.</summary>
    public IReadOnlyList<double?>? BudgetsSpent { get; init; }

    internal static SituationSummary From(SituationReport report) => new(
        ComparisonWords.Of(report.Kind), report.NotPossible is null ? RunSummary.NameOf(report.Verdict) : null, report.NotPossible,
        report.Served is { } served ? Math.Round(served, 4) : null, report.Pause?.TotalMilliseconds, report.Back?.TotalMilliseconds,
        [.. report.Runs.Select(static run => new SituationRunSummary(
            run.Seed, RunSummary.NameOf(run.Verdict), run.NotHeld, run.NotCovered, run.Faults, run.TraceHash))])
    {
        BudgetsSpent = report.Runs is [{ BudgetsSpent.Count: > 0 and var count }, ..]
            ? [.. Enumerable.Range(0, count).Select(report.BudgetSpent)]
            : null,
    };
}

/// <summary>One run of a comparison.</summary>
/// <param name="Seed">The seed.</param>
/// <param name="Verdict"><c>held</c>, <c>broken</c>, <c>exceeded</c> or <c>undecided</c>.</param>
/// <param name="NotHeld">The names of the guarantees that did not hold.</param>
/// <param name="NotCovered">The faults that exceeded what the system tolerates; absent if there were none.</param>
/// <param name="Faults">The faults as a plan. With the settings, <c>run --faults</c> repeats the run.</param>
/// <param name="TraceHash">The trace hash: 16 hexadecimal digits.</param>
public sealed record SituationRunSummary(
    ulong Seed, string Verdict, IReadOnlyList<string> NotHeld, string? NotCovered, IReadOnlyList<Fault> Faults, string TraceHash);
