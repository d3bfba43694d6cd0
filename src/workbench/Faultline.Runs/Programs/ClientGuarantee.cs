using Faultline.Checking.Linearizability;
using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;
using Faultline.Workbench.Checks;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Programs;

/// <summary>A guarantee that is checked on what the clients of a system of programs have printed, as <c>faultline check</c> does.</summary>
internal static class ClientGuarantee
{
    /// <summary>The value of <c>check</c> with which only the exit codes of programs count.</summary>
    private const string NoCheck = "none";

    /// <summary>Creates the guarantees that a file names.</summary>
    /// <exception cref="BadInputException">A guarantee or the data model is unknown.</exception>
    public static Promise[] Of(ClusterSpec spec, SystemOptions options)
    {
        var models = CheckedModel.All.Select(static model => model.Name).ToList();
        if (spec.Model is { } own && !models.Contains(own.Text))
            throw own.Position.Error($"model cannot be \"{own.Text}\": write one of {string.Join(", ", models)}");
        var names = spec.Checks.SelectMany(word => options.Values
            .Aggregate(
                word.Text, static (text, one) => text.Replace($"{{{one.Key}}}", one.Value, StringComparison.Ordinal))
            .Split(',', StringSplitOptions.TrimEntries)).ToList();
        if (names is [NoCheck]) return [];
        var known = GuaranteeRegistry.OfHistories.Select(static one => one.Name).ToList();
        return names.Except(known).FirstOrDefault() is { } unknown
            ? throw spec.Checks[0].Position.Error(
                $"check cannot be \"{unknown}\": write {NoCheck}, or one of {string.Join(", ", known)}")
            : [.. names.Select(name => CheckedPromise.Create(
                name, Statements.Of(name), history => Check(name, spec.Model?.Text, spec.Initial, history)))];
    }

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
        var printed = history;
        if (initial is null && model is { MayStart: true, IsOfTransactions: false }
            && ProgramHistory.IsStartUnknown(history))
            history = StartValues.Add(history, out starts);
        var result = consistency.Run(history, model, new CheckTerms(SearchLimits.Default, CancellationToken.None, initial)).Result;
        var remedy = result.Verdict == Verdict.Undecided ? RemedyForSet(history) : "";
        return WrittenAndRead.Demand(
            result with { Detail = result.Detail + StartValues.Words(starts) + remedy }, printed);
    }

    /// <summary>Gets the end of the sentence that says why a set could not be checked; empty for other data.</summary>
    private static string RemedyForSet(History history)
    {
        var additions = history.Entries.Where(static entry => entry.Operation is SetAdd).ToList();
        if (additions.Count == 0) return "";
        var hasSuccess = additions.Exists(static entry => entry.Outcome == OperationOutcome.Ok);
        var error = WrittenAndRead.ErrorOf(history, static operation => operation is SetAdd);
        return !hasSuccess && error is not ""
            ? $": check the clients' requests{error}"
            : ". If the run ends too early for that, give it a longer --for, and its file a longer `quiet`";
    }
}
