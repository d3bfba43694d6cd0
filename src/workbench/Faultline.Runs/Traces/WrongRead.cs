using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Traces;

/// <summary>The read of a key that completes the proof of a failed guarantee.</summary>
/// <param name="Guarantee">The name of the guarantee.</param>
/// <param name="Proof">The operations that prove the failure.</param>
/// <param name="Read">The last read among them.</param>
internal sealed record WrongRead(string Guarantee, IReadOnlyList<HistoryEntry> Proof, HistoryEntry Read)
{
    public string Key => ((KvGet)Read.Operation).Key;

    /// <summary>Finds the wrong read of the first guarantee that failed; null if no read proves that.</summary>
    public static WrongRead? In(RunReport report)
    {
        var failed = report.Promises.FirstOrDefault(static guarantee =>
            guarantee.Result is { Verdict: Verdict.Broken or Verdict.Exceeded, Evidence.Count: > 0 });
        return failed?.Result.Evidence.Where(IsAnsweredRead).MaxBy(static entry => entry.Completed) is { } read
            ? new WrongRead(failed.Name, failed.Result.Evidence, read)
            : null;
    }

    /// <summary>Whether an operation is on one of the keys of the proof.</summary>
    public bool IsOnItsKeys(HistoryEntry entry) =>
        entry.Operation is KvOperation operation && Proof.Any(one => one.Operation is KvOperation other && other.Key == operation.Key);

    private static bool IsAnsweredRead(HistoryEntry entry) =>
        entry is { Operation: KvGet, Outcome: OperationOutcome.Ok, Result: KvResult, HasEnded: true };
}
