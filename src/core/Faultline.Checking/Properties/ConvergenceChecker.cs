using Faultline.Checking.Linearizability;
using Faultline.Checking.Linearizability.Search;
using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;

namespace Faultline.Checking.Properties;

/// <summary>Checks convergence: some time after the last write, all clients read the same value.</summary>
/// <remarks>
/// For each key, the check compares the reads that were invoked at least the given time after the last change had completed. A change
/// with an unknown outcome may take effect later; if that could explain a difference, the result is undecided. The check is necessary but
/// not sufficient: it does not verify that the value is correct, and it cannot see replicas that nobody read.
/// </remarks>
public static class ConvergenceChecker
{
    /// <summary>Checks a history.</summary>
    /// <typeparam name="TState">The state type of the model.</typeparam>
    /// <param name="history">The history.</param>
    /// <param name="model">Determines which values operations read and write (<see cref="SequentialModel{TState}.AccessOf"/>).</param>
    /// <param name="rest">The time after the last change within which replicas must converge.</param>
    /// <returns>The result; undecided if no key was read twice after that time.</returns>
    public static CheckResult Check<TState>(History history, SequentialModel<TState> model, TimeSpan rest)
    {
        ArgumentNullException.ThrowIfNull(history);
        ArgumentNullException.ThrowIfNull(model);
        var keys = new OrderedDictionary<string, List<(HistoryEntry Entry, ValueAccess Access)>>(StringComparer.Ordinal);
        foreach (var entry in history.Entries)
        {
            if (entry.Outcome == OperationOutcome.Fail || model.AccessOf(entry.Operation, entry.Observed()) is not { } access) continue;
            var name = model.NameOfPart(model.PartOf(entry.Operation));
            if (!keys.TryGetValue(name, out var operations)) keys.Add(name, operations = []);
            operations.Add((entry, access));
        }

        var (reads, undecided) = (0L, (string?)null);
        foreach (var (name, operations) in keys)
        {
            var changes = operations.Where(static pair => pair.Access.Writes).ToList();
            var quiet = changes.Select(static pair => pair.Entry.HasEnded ? pair.Entry.Completed.Time : pair.Entry.Invoked.Time)
                .Append(TimeSpan.Zero).Max() + (changes.Count == 0 ? TimeSpan.Zero : rest);
            var final = operations.Where(pair => pair.Access is { Rule: ReadRule.Equal, Writes: false }
                && pair.Entry.Outcome == OperationOutcome.Ok && pair.Entry.Invoked.Time >= quiet).ToList();
            if (final.Count < 2) continue;
            reads += final.Count;
            var other = final.Find(pair => pair.Access.Read != final[0].Access.Read);
            if (other.Entry is null) continue;
            var words = $"{Words.Seconds(rest)} after the last change of {name}, {Saw(final[0])}, but {Saw(other)}";
            if (changes.All(static pair => pair.Entry.Outcome == OperationOutcome.Ok))
                return new CheckResult(Verdict.Broken, words, final[0].Entry, other.Entry);
            undecided ??= words + "; a change with an unknown outcome may have taken effect between them";
        }

        if (undecided is not null) return new CheckResult(Verdict.Undecided, undecided);
        return reads == 0
            ? new CheckResult(Verdict.Undecided, $"no key was read twice, {Words.Seconds(rest)} or more after its last change; "
                + "read each key at each replica at the end of the run")
            : new CheckResult(Verdict.Held, $"{Figures.Count(reads, "final read")} agree");
    }

    private static string Saw((HistoryEntry Entry, ValueAccess Access) read) =>
        $"{read.Entry.Who} read {read.Access.Read ?? "nothing"} at {Words.Seconds(read.Entry.Completed.Time)}";
}
