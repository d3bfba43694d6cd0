using System.Text.Json.Serialization;
using Faultline.Checking.Verdicts;
using Faultline.Programs.Probing;
using Faultline.Programs.Stacks;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Experiments.Running;

/// <summary>All that is needed to run an experiment, here or on a farm.</summary>
internal sealed record PlannedRun(ExperimentSpec Spec, FaultPlan Plan);

/// <summary>The result of an experiment, with what only its test needs.</summary>
/// <param name="Result">The result, without its name and place.</param>
/// <param name="Planned">The run that shows it. It can be longer than the one that was planned at first.</param>
internal sealed record ExperimentTrial(ExperimentResult Result, PlannedRun Planned)
{
    /// <inheritdoc cref="Judgement.Findings"/>
    public IReadOnlyList<Finding> Findings { get; init; } = [];

    /// <inheritdoc cref="Judgement.NewCalls"/>
    public IReadOnlyList<SeenCall> NewCalls { get; init; } = [];

    /// <inheritdoc cref="Judgement.Suspicion"/>
    public string? Suspicion { get; init; }

    public IReadOnlyList<Remark> Remarks { get; init; } = [];

    public IReadOnlyList<OperationAvailability> Availability { get; init; } = [];

    /// <inheritdoc cref="ScriptEvidence.Masked"/>
    public IReadOnlyList<MaskedField> Masked { get; init; } = [];

    /// <inheritdoc cref="LoggedErrors.StacksOf"/>
    [JsonIgnore]
    public IReadOnlyDictionary<string, IReadOnlyList<CodeFrame>> ErrorStacks { get; init; } =
        new Dictionary<string, IReadOnlyList<CodeFrame>>();

    /// <summary>Whether it was brief, and has seen something that only an ordinary run can judge.</summary>
    [JsonIgnore]
    public bool IsNominated => Planned.Spec.Schedule.Brief
        && Result.Outcome is ExperimentOutcome.Undecided or ExperimentOutcome.Accepted or ExperimentOutcome.Broken;

    /// <summary>That run; null if it came to no end, or was on another machine.</summary>
    [JsonIgnore]
    public CompletedRun? Run { get; init; }

    /// <summary>Restates the verdict of a run as the result of its experiment. It decides nothing itself.</summary>
    public static ExperimentTrial Of(PlannedRun planned, CompletedRun run)
    {
        var report = run.Report;
        var judgement = report.Judgement ?? throw new ArgumentException("The run is no experiment.", nameof(run));
        var outcome = OutcomeOf(report, judgement);
        var shown = outcome == ExperimentOutcome.Accepted ? judgement.Tolerated : judgement.Findings;
        var doubts = report.Promises.Where(static guarantee => guarantee.Result.Verdict != Verdict.Held)
            .OrderBy(static guarantee => guarantee.Id.Kind == FindingKind.Untested);
        var hasReason = outcome is ExperimentOutcome.Undecided or ExperimentOutcome.NotExercised;
        var hasRecovered = outcome == ExperimentOutcome.Recovered && planned.Spec.Script is null;
        var result = new ExperimentResult(outcome)
        {
            Victims = [.. shown.Select(Victim.Of)],
            Reason = hasReason ? doubts.First().Result.Detail : null,
            RecoverySeconds = hasRecovered ? (int)judgement.Recovery.TotalSeconds : null,
            FailedPercent = hasRecovered ? judgement.FailedPercent : null,
            CallRepeated = judgement.IsCallRepeated,
            VirtualSeconds = Math.Round((report.VirtualTime - planned.Spec.Schedule.Start).TotalSeconds),
            TraceHash = report.TraceHash,
        };
        return new(result, planned)
        {
            Findings = judgement.Findings,
            ErrorStacks = LoggedErrors.StacksOf(judgement.Findings, run.Logs),
            NewCalls = judgement.NewCalls,
            Suspicion = judgement.Suspicion,
            Remarks = judgement.Remarks,
            Availability = judgement.Availability,
            Masked = judgement.Masked,
            Run = run,
        };
    }

    /// <summary>Creates the result of an experiment whose run came to no end, or cannot be trusted.</summary>
    public static ExperimentTrial Undecided(PlannedRun planned, string reason) =>
        new(new ExperimentResult(ExperimentOutcome.Undecided) { Reason = reason }, planned);

    private static ExperimentOutcome OutcomeOf(RunReport report, Judgement judgement)
    {
        if (report.Verdict == Verdict.Broken) return ExperimentOutcome.Broken;
        if (report.Verdict != Verdict.Held && !report.IsUntested) return ExperimentOutcome.Undecided;
        if (judgement.Tolerated.Count > 0) return ExperimentOutcome.Accepted;
        if (judgement.HasNoEffect) return ExperimentOutcome.NoEffect;
        return report.IsUntested ? ExperimentOutcome.NotExercised : ExperimentOutcome.Recovered;
    }
}
