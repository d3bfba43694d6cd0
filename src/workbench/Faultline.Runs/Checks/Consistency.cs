using Faultline.Checking.Causal;
using Faultline.Checking.Linearizability;
using Faultline.Checking.Properties;
using Faultline.Checking.Sequential;
using Faultline.Checking.Sessions;
using Faultline.Checking.Transactions;
using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;

namespace Faultline.Workbench.Checks;

/// <summary>The result of a check, before the source of the history is known.</summary>
internal sealed record CheckAnswer(CheckResult Result)
{
    public IReadOnlyList<PartResult> Parts { get; init; } = [];

    public IReadOnlyList<HistoryEntry> Order { get; init; } = [];

    public IsolationResult? Isolation { get; init; }
}

/// <summary>The limits of a check.</summary>
/// <param name="Limits">The limits of the search.</param>
/// <param name="Stop">Cancels the check.</param>
/// <param name="Initial">The initial value of registers; null for that of the model.</param>
internal readonly record struct CheckTerms(SearchLimits Limits, CancellationToken Stop, string? Initial = null);

/// <summary>A consistency model or property that a history can be checked for, as named by <c>--consistency</c>.</summary>
public sealed class Consistency
{
    private readonly string? _only;

    private Consistency(
        string name, bool isOfTransactions, Func<History, CheckedModel, CheckTerms, CheckAnswer> run, string? only = null) =>
        (Name, IsOfTransactions, Run, _only) = (name, isOfTransactions, run, only);

    /// <summary>The built-in consistency models, for <see cref="GuaranteeRegistry"/>.</summary>
    internal static IReadOnlyList<Consistency> BuiltIn { get; } =
    [
        Property("conservation", "bank", static history => ConservationChecker.Check(history, AccountsOf(history))),
        OfObjects("linearizable", static terms => new Linearizable(terms)),
        OfObjects("sequential", static terms => new Sequential(terms)),
        OfObjects("causal", static terms => new Causal(CausalModel.CausalConsistency, terms)),
        OfObjects("causal-convergence", static terms => new Causal(CausalModel.CausalConvergence, terms)),
        OfObjects("causal-memory", static terms => new Causal(CausalModel.CausalMemory, terms)),
        OfObjects("read-your-writes", static terms => new Session(SessionGuarantee.ReadYourWrites, terms)),
        OfObjects("monotonic-reads", static terms => new Session(SessionGuarantee.MonotonicReads, terms)),
        OfObjects("monotonic-writes", static terms => new Session(SessionGuarantee.MonotonicWrites, terms)),
        OfObjects("writes-follow-reads", static terms => new Session(SessionGuarantee.WritesFollowReads, terms)),
        Property("set-elements", "set", static history => SetChecker.Check(history)),
        Property("eventual-elements", "broadcast", static history => SetChecker.Check(history, SetReads.Last)),
        Property("unique-ids", "unique-ids", NoDuplicatesChecker.CheckIds),
        Property("counter-bounds", "counter", CounterChecker.Check),
        Property("log-offsets", "log", LogChecker.Check),
        Property("chat-promises", "chat", ChatChecks.Overall),
        .. ChatChecks.All.Select(static one => Property(one.Promise, "chat", one.Check)),
        OfTransactions(IsolationLevel.StrictSerializable),
        .. IsolationLevels.All.Where(static level => level != IsolationLevel.StrictSerializable).Select(OfTransactions),
    ];

    /// <summary>The name, such as <c>linearizable</c>.</summary>
    public string Name { get; }

    /// <summary>Whether it applies to transactions instead of single objects.</summary>
    public bool IsOfTransactions { get; }

    /// <summary>Whether it is a property of certain histories instead of a consistency model.</summary>
    public bool IsProperty => _only is not null;

    internal Func<History, CheckedModel, CheckTerms, CheckAnswer> Run { get; }

    /// <summary>Whether histories of a data model can be checked for it.</summary>
    /// <param name="model">The data model.</param>
    /// <returns>True if they can.</returns>
    public bool AppliesTo(CheckedModel model)
    {
        ArgumentNullException.ThrowIfNull(model);
        return _only is not null ? _only == model.Name : IsOfTransactions ? model.IsOfTransactions : model.IsObject;
    }

    /// <summary>Finds the check for a name, or the default one of a model for null.</summary>
    /// <exception cref="BadInputException">It does not apply.</exception>
    internal static Consistency Create(string? name, CheckedModel model, History history)
    {
        var applying = GuaranteeRegistry.OfHistories.Where(consistency => consistency.AppliesTo(model)).ToList();
        if (name is null)
        {
            // Without times, an order in real time is nothing that a history could keep.
            return model.IsOfTransactions && !history.HasRealTime
                ? applying.First(static one => one.Name == IsolationLevels.NameOf(IsolationLevel.StrongSessionSerializable))
                : applying[0];
        }

        return applying.Find(consistency => consistency.Name == name) ?? throw new BadInputException(
            $"--consistency cannot be \"{name}\" for a {model.Name}: write one of "
            + string.Join(", ", applying.Select(static one => one.Name)));
    }

    /// <summary>The guarantees of a program's own system that can be checked from a history alone: first all together, then each.</summary>
    internal static IReadOnlyList<Consistency> OfSystem(SystemDefinition system)
    {
        var cluster = Cluster.Create(system.DefaultNodes, 1, new SystemOptions(system.Options));
        CheckedPromise[] own = [.. system.Promises(cluster).OfType<CheckedPromise>().Where(static guarantee => guarantee.IsOfHistory)];
        var each = own.Select(guarantee => Property(guarantee.Name, system.Name, history => guarantee.Start().Conclude(history)));
        return own.Length < 2 ? [.. each] : [Property("guarantees", system.Name, All), .. each];

        CheckResult All(History history) => Overall([.. own.Select(guarantee => (guarantee.Name, guarantee.Start().Conclude(history)))]);
    }

    /// <summary>Combines several results: the worst verdict, with the details of all that have it and the evidence of the first.</summary>
    internal static CheckResult Overall(IReadOnlyList<(string Name, CheckResult Result)> found)
    {
        var worst = Verdicts.Worst(found.Select(static one => one.Result.Verdict));
        var telling = found.Where(one => one.Result.Verdict == worst).ToList();
        return telling[0].Result with { Detail = string.Join("; ", telling.Select(static one => $"{one.Name}: {one.Result.Detail}")) };
    }

    private static Consistency OfObjects(string name, Func<CheckTerms, IObjectCheck> check) =>
        new(name, isOfTransactions: false, (history, model, terms) =>
            name == "linearizable" && MissingOf(history, model) is { } missing ? missing : model.Run(history, check(terms), terms.Initial));

    private static Consistency OfTransactions(IsolationLevel level) =>
        new(IsolationLevels.NameOf(level), isOfTransactions: true, (history, _, terms) =>
        {
            var options = new TransactionOptions { Level = level, HasRealTime = history.HasRealTime, InitialValue = terms.Initial };
            var found = TransactionChecker.Check(history, options, terms.Stop);
            return new CheckAnswer(found.Result) { Isolation = found, Order = found.SerialOrder };
        });

    private static Consistency Property(string name, string model, Func<History, CheckResult> check) =>
        new(name, isOfTransactions: false, (history, _, _) => new CheckAnswer(CheckEachKey(history, check)), model);

    /// <summary>Finds lost elements of a set. This is faster, and the message is clearer, than a search for a valid order.</summary>
    private static CheckAnswer? MissingOf(History history, CheckedModel model) =>
        model.Name == "set" && CheckEachKey(history, static one => SetChecker.Check(one)) is { Verdict: Verdict.Broken } missing
            ? new CheckAnswer(missing)
            : null;

    /// <summary>Checks each object of a history separately, and returns the worst result.</summary>
    private static CheckResult CheckEachKey(History history, Func<History, CheckResult> check)
    {
        if (!history.Entries.Any(static entry => entry.Operation is KeyedOperation)) return check(history);
        var found = history.Entries.GroupBy(static entry => (entry.Operation as KeyedOperation)?.Key, StringComparer.Ordinal)
            .Select(one =>
            {
                var entries = one.Select(static entry => entry.With(KeyedOperation.WithoutKey(entry.Operation)));
                return (one.Key, Result: check(new History([.. entries]) { HasRealTime = history.HasRealTime }));
            })
            .ToList();
        var worst = Verdicts.Worst(found.Select(static one => one.Result.Verdict));
        var (key, result) = found.First(one => one.Result.Verdict == worst);
        return result with
        {
            Detail = worst == Verdict.Held ? $"{found.Count} keys, such as {key}: {result.Detail}" : $"key {key}: {result.Detail}",
        };
    }

    /// <summary>The initial balances of a bank: those of the first read, because the total never changes.</summary>
    private static IReadOnlyList<Account> AccountsOf(History history) => history.Entries
        .Where(static entry => entry is { Operation: BankRead, Outcome: OperationOutcome.Ok })
        .MinBy(static entry => entry.Completed.Index)?.Result is Balances first ? first.Accounts : throw new HistoryFormatException(
            "nothing read the balances, so that nothing can be said of them");

    private sealed class Linearizable(CheckTerms terms) : IObjectCheck
    {
        public CheckAnswer Run<TState>(History history, SequentialModel<TState> model)
        {
            var found = LinearizabilityChecker.Check(history, model, terms.Limits, terms.Stop);
            return new CheckAnswer(found.Result) { Parts = found.ByPart };
        }
    }

    private sealed class Sequential(CheckTerms terms) : IObjectCheck
    {
        public CheckAnswer Run<TState>(History history, SequentialModel<TState> model)
        {
            var found = SequentialConsistencyChecker.Check(history, model, terms.Limits, terms.Stop);
            return new CheckAnswer(found.Result) { Order = found.Order };
        }
    }

    private sealed class Causal(CausalModel meaning, CheckTerms terms) : IObjectCheck
    {
        public CheckAnswer Run<TState>(History history, SequentialModel<TState> model) =>
            new(CausalConsistencyChecker.Check(history, model, meaning, terms.Limits, terms.Stop).Result);
    }

    private sealed class Session(SessionGuarantee guarantee, CheckTerms terms) : IObjectCheck
    {
        public CheckAnswer Run<TState>(History history, SequentialModel<TState> model) =>
            new(SessionChecker.Check(history, model, guarantee, terms.Stop));
    }
}
