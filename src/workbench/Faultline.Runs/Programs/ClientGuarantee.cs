using Faultline.Checking.Linearizability;
using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;
using Faultline.Workbench.Checks;

namespace Faultline.Workbench.Programs;

/// <summary>A guarantee that is checked on what the clients of a system of programs have printed, as <c>faultline check</c> does.</summary>
internal static class ClientGuarantee
{
    /// <summary>Creates the guarantee.</summary>
    /// <param name="name">The name of a <see cref="Consistency"/>.</param>
    /// <param name="model">The data model; null to detect it.</param>
    /// <param name="initial">The initial value of registers; null if it is unknown.</param>
    public static CheckedPromise Create(string name, string? model, string? initial) =>
        CheckedPromise.Create(name, $"the operations of all clients pass the check {name}",
            history => Check(name, model, initial, history));

    private static CheckResult Check(string name, string? modelName, string? initial, History history)
    {
        if (!history.Entries.Any(static entry => entry.Outcome == OperationOutcome.Ok))
        {
            return new CheckResult(Verdict.Undecided, history.Entries.Count == 0
                ? "no client has printed an operation: print each as a line of JSON, or write `check: none`"
                : "no operation of a client has succeeded");
        }

        var model = CheckedModel.All.FirstOrDefault(model => modelName is null ? model.FitsAll(history) : model.Name == modelName);
        if (model is null) return new CheckResult(Verdict.Undecided, "no data model has all operations of the clients");
        if (history.Entries.FirstOrDefault(entry => !model.Fits(entry.Operation)) is { } other)
            return new CheckResult(Verdict.Undecided, $"`{other.Operation}` is no operation on a {model.Name}: change the entry model");
        Consistency consistency;
        try
        {
            consistency = Consistency.Create(name, model, history);
        }
        catch (BadInputException) when (history.Entries.All(static entry => entry.Operation is RegisterRead))
        {
            // Without a change, the read of a set or a counter looks like that of a register.
            return new CheckResult(Verdict.Undecided, "the clients have only read, so there is nothing to check");
        }
        catch (BadInputException error)
        {
            return new CheckResult(Verdict.Undecided, error.Message.Replace("--consistency", "check", StringComparison.Ordinal));
        }

        IReadOnlyList<(string? Key, string Value)> starts = [];
        if (initial is null && model is { MayStart: true, IsOfTransactions: false } && !history.Entries.Any(SaysNothing))
            history = StartValues.Add(history, out starts);
        var result = consistency.Run(history, model, new CheckTerms(SearchLimits.Default, CancellationToken.None, initial)).Result;
        var remedy = result.Verdict == Verdict.Undecided && history.Entries.Any(static entry => entry.Operation is SetAdd)
            ? ". If the run ends too early for that, give it a longer --for, and its file a longer `quiet`"
            : "";
        return result with { Detail = result.Detail + StartValues.Words(starts) + remedy };
    }

    /// <summary>Whether a client has read that there is no value.</summary>
    private static bool SaysNothing(HistoryEntry entry) => entry.Operation is KvGet or RegisterRead
        && entry is { Outcome: OperationOutcome.Ok, Result: KvResult { Value: null } or RegisterResult { Value: null } };
}
