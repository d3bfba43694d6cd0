using Faultline.Checking.Verdicts;
using Faultline.Workbench.Assertions;
using Faultline.Workbench.Checks;

namespace Faultline.Workbench.Runs;

/// <summary>Checks a run against its system's guarantees.</summary>
internal static class GuaranteeChecks
{
    public const string Invariants = "invariants";

    public static IReadOnlyList<PromiseReport> Check(
        RunSetup setup, RunEnd end, History history, RunWatch watch, Excess? excess, Action<string> stage,
        CheckTerms terms)
    {
        var reports = new List<PromiseReport>();
        foreach (var (guarantee, checker) in watch.Checkers)
        {
            stage("checking " + guarantee.Name);
            terms.Stop.ThrowIfCancellationRequested();
            var isProgress = Guarantees.IsOfProgress(guarantee);
            var result = end.Obstacle is not null ? new CheckResult(Verdict.Undecided, "no client has started")
                : isProgress && (end.Finding is not null || end.IsStopped) ? new CheckResult(Verdict.Undecided, "the run stopped early")
                : checker?.Conclude(history) ?? Guarantees.Check(guarantee, setup, history, terms);
            if (setup.HasPrograms && end.Finding is not null && result.Verdict == Verdict.Undecided)
                result = new CheckResult(Verdict.Undecided, "the run failed before it could show this");
            result = excess?.Excuse(result, found: null, isProgress) ?? result;
            var id = setup.HasPrograms ? FindingId.OfWitness(guarantee.Name, result) : new(guarantee.Name);
            reports.Add(new PromiseReport(guarantee.Name, guarantee.Statement, result) { Id = id });
        }

        reports.AddRange(end.Assertions.Failures.Select(one =>
            one with { Result = excess?.Excuse(one.Result, one.Result.ShownAt, isProgress: false) ?? one.Result }));
        reports.Add(OfEnd(setup, end, excess));
        return reports;
    }

    /// <summary>Reports the guarantee that every system has: its run does not end badly.</summary>
    public static PromiseReport OfEnd(RunSetup setup, RunEnd end, Excess? excess = null)
    {
        var invariants = end.Finding is { } found
            ? new(Verdict.Broken, found.Text) { ShownAt = end.FoundAt, Anomaly = found.Anomaly }
            : (end.Obstacle ?? end.Doubt) is { } obstacle ? new CheckResult(Verdict.Undecided, obstacle.Text)
            : new CheckResult(Verdict.Held, string.Join(
                "; ", (RunNote.TextsOf(end.Notes, NoteKind.Checked) ?? []).Prepend("none was broken")));
        invariants = excess?.Excuse(invariants, end.FoundAt, isProgress: false) ?? invariants;
        return new PromiseReport(Invariants, setup.Engine.Invariants, invariants)
        {
            Id = (end.Finding ?? end.Obstacle ?? end.Doubt)?.Id ?? new(Invariants),
        };
    }

    /// <summary>Broken if any is; else exceeded if any is; else undecided if any is; else held.</summary>
    public static Verdict Overall(IEnumerable<PromiseReport> guarantees) => Verdicts.Worst(
        guarantees.Select(static guarantee => guarantee.Result.Verdict));
}

/// <summary>The way in which a run ended.</summary>
/// <param name="Finding">
/// The node that found its own state impossible, with the reason, or another cause for the end of a node; null if there was none.
/// </param>
/// <param name="FoundAt">The time at which that was found; null if unknown.</param>
/// <param name="IsStopped">Whether it was stopped early.</param>
internal sealed record RunEnd(RunFinding? Finding, TimeSpan? FoundAt, bool IsStopped)
{
    /// <summary>Why no client has started, if that is nobody's mistake. Such a run decides nothing.</summary>
    public RunFinding? Obstacle { get; init; }

    /// <summary>
    /// Why the run has tested too little to hold, although its clients have started; null if it has not.
    /// </summary>
    public RunFinding? Doubt { get; init; }

    /// <inheritdoc cref="RunReport.Notes"/>
    public IReadOnlyList<RunNote> Notes { get; init; } = [];

    /// <summary>The assertions inside programs.</summary>
    public RunAssertions Assertions { get; init; } = RunAssertions.None;
}
