using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;

namespace Faultline.Workbench.Checks;

/// <summary>
/// The evidence that a history needs to hold: an acknowledged write, and a read that could have missed it.
/// </summary>
/// <remarks>
/// An operation that is not known to only read or only write counts as both, as a swap or a lock does.
/// </remarks>
internal static class WrittenAndRead
{
    /// <summary>Makes a result undecided if it holds without that evidence.</summary>
    public static CheckResult Demand(CheckResult result, History history) =>
        result.Verdict != Verdict.Held || LastRead(history) is not null ? result
        : new CheckResult(Verdict.Undecided, Succeeded(history).Any(static entry => !OnlyReads(entry.Operation))
            ? "no read succeeded after an acknowledged write, so a loss could not show: let the clients read at the end"
                + ErrorOf(history, static operation => !OnlyWrites(operation))
            : "no write was acknowledged, so nothing could be lost: check the clients' requests"
                + ErrorOf(history, static operation => !OnlyReads(operation)));

    /// <summary>Gets the last read that began after a write of its key was acknowledged; null for none.</summary>
    public static HistoryEntry? LastRead(History history)
    {
        var written = Succeeded(history).Where(static entry => !OnlyReads(entry.Operation))
            .GroupBy(static entry => KeyOf(entry.Operation), StringComparer.Ordinal)
            .ToDictionary(static same => same.Key, static same => same.Min(static entry => entry.Completed));
        HistoryMoment Written(string key) => written.GetValueOrDefault(key, HistoryMoment.Never);

        var first = written.Values.DefaultIfEmpty(HistoryMoment.Never).Min();
        return Succeeded(history).Where(entry => !OnlyWrites(entry.Operation) && (KeyOf(entry.Operation) is [_, ..] key
            ? Written(key) < entry.Invoked || Written("") < entry.Invoked
            : first < entry.Invoked)).MaxBy(static entry => entry.Completed);
    }

    private static IEnumerable<HistoryEntry> Succeeded(History history) =>
        history.Entries.Where(static entry => entry.Outcome == OperationOutcome.Ok);

    /// <summary>Quotes the last error of some operations; empty if none has one.</summary>
    public static string ErrorOf(History history, Func<Operation, bool> isMeant) => Programs.PrintedHistory.Quote(
        history.Entries.LastOrDefault(entry => entry.Reason is not null && isMeant(entry.Operation))?.Reason ?? "");

    /// <returns>Empty if it may touch any key.</returns>
    private static string KeyOf(Operation operation) => operation switch
    {
        KeyedOperation keyed => keyed.Key,
        KvOperation one => one.Key,
        KvAppend append => append.Key,
        _ => "",
    };

    /// <summary>To take from a queue shows a loss, and gives nothing that could be lost.</summary>
    private static bool OnlyReads(Operation operation) => KeyedOperation.WithoutKey(operation) switch
    {
        RegisterRead or KvGet or KeySpaceRead or SetRead or SetContains or CounterRead or BankRead => true,
        Dequeue or Drain or Pop or DeleteMin => true,
        Transaction transaction => transaction.Steps.All(static step => step.Kind == StepKind.Read),
        _ => false,
    };

    private static bool OnlyWrites(Operation operation) => KeyedOperation.WithoutKey(operation) switch
    {
        RegisterWrite or KvPut or KvDelete or KvAppend or SetAdd or SetRemove or CounterAdd or BankTransfer => true,
        Enqueue or Push or Insert => true,
        Transaction transaction => transaction.Steps.All(static step => step.Kind != StepKind.Read),
        _ => false,
    };
}
