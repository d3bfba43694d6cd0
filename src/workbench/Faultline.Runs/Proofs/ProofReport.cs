using Faultline.Checking.Verdicts;
using Faultline.Exploring;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Traces;

namespace Faultline.Workbench.Proofs;

/// <summary>The result of exploring a small case of a system.</summary>
public sealed record ProofReport
{
    /// <summary>The case.</summary>
    public required ProofRequest Request { get; init; }

    /// <summary>What clients ask.</summary>
    public required IReadOnlyList<AskedOperation> Operations { get; init; }

    /// <summary>The liar with the split that was explored last, such as the one that breaks a guarantee; null if no node lies.</summary>
    public Liar? Liar { get; init; }

    /// <summary>The names of the guarantees that were checked in every state.</summary>
    public required IReadOnlyList<string> Checked { get; init; }

    /// <summary>The names of guarantees that cannot be checked here, such as those about time.</summary>
    public required IReadOnlyList<string> NotChecked { get; init; }

    /// <summary>What was explored.</summary>
    public required ExplorationResult Result { get; init; }

    /// <summary>The run that breaks a guarantee, repeated in the simulator; null if there is none.</summary>
    public CompletedRun? Run { get; init; }

    /// <summary>How long it took.</summary>
    public required TimeSpan WallTime { get; init; }

    /// <summary>Whether the simulator has repeated the violation.</summary>
    public bool IsRepeated => Repeated is not null;

    /// <summary>What is wrong in the run that breaks a guarantee, with its times if the simulator has repeated it.</summary>
    public string? Detail => Result.Violation is { } violation && violation.Guarantee == Promise.Progress(default).Name
        ? violation.Detail
        : Repeated?.Result.Detail ?? Result.Violation?.Detail;

    /// <summary>The run that breaks a guarantee, a sentence for each step.</summary>
    public IEnumerable<string> Story => Result.Violation?.Describe(FieldWords.Of) ?? [];

    private PromiseReport? Repeated => Run?.Report.Promises.FirstOrDefault(guarantee =>
        guarantee.Name == Result.Violation!.Guarantee && guarantee.Result.Verdict is Verdict.Broken or Verdict.Exceeded);

    /// <summary>
    /// The verdict: undecided if there were more states than allowed. It is held if every run within the requested bounds was explored.
    /// </summary>
    public Verdict Verdict =>
        IsRepeated ? Run!.Report.Verdict
        : Result.Violation is not null ? Verdict.Broken
        : Result.Limits.HasFlag(ExplorationLimits.States) ? Verdict.Undecided
        : Verdict.Held;
}
