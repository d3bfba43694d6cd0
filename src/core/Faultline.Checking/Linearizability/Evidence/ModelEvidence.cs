using Faultline.Checking.Linearizability.Search;
using Faultline.Checking.Reduction;
using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;

namespace Faultline.Checking.Linearizability.Evidence;

/// <summary>Finds a small set of operations that proves a part of a history not linearizable, for any model.</summary>
/// <remarks>
/// Removing operations must not turn a linearizable history into one that is not; otherwise the rest proves nothing. Operations invoked
/// after the first completion that no order gets past can always go, and so can operations that change nothing. For collections, all
/// operations on one value can go together, because operations on other values neither see them nor depend on them. The exception is an
/// operation that observes the whole collection, or that took an unknown value.
/// </remarks>
internal sealed class ModelEvidence<TState>(
    HistoryPart part, SequentialModel<TState> model, SearchLimits limits, EnginePair engines)
{
    private readonly ShrinkBudget _budget = new(limits);

    public long Steps => _budget.Used;

    /// <summary>Shrinks the evidence.</summary>
    public CheckResult Find(in SearchOutcome outcome)
    {
        _budget.Found(outcome.Steps);
        var stuck = part.Entries[outcome.Furthest];
        var kept = part.Entries.Where(entry => entry.Invoked < stuck.Completed).ToList();
        if (TextEvidence.From(kept)?.Find() is var (evidence, words)) return Broken(evidence, words);
        if (model.Explain(new History(kept)) is { Verdict: Verdict.Broken } found)
            return found with { LongestOrder = engines.LongestOrder(found.Evidence, model) };
        int before;
        do
        {
            before = kept.Count;
            kept = ShrinkByUnits(kept, ValuesOf(kept));
            kept = ShrinkByUnits(kept, [.. kept.Where(CanBeLeftOut).Select(static entry => new[] { entry })]);
        }
        while (kept.Count < before && model.Collection != CollectionKind.None && kept.Exists(CanBeLeftOut));
        var witness = kept.Contains(stuck) ? stuck : null;
        return Broken(kept, Blame.Sentence(kept, witness: witness)) with { Witness = witness };
    }

    private CheckResult Broken(List<HistoryEntry> evidence, string words) =>
        new(Verdict.Broken, words, evidence) { LongestOrder = engines.LongestOrder(evidence, model) };

    private bool CanBeLeftOut(HistoryEntry entry) => model.CanBeLeftOut(entry.Operation, entry.Observed())
        || AccessOf(entry) is { Act: CollectionAct.Find or CollectionAct.Miss or CollectionAct.FindEmpty };

    private CollectionAccess? AccessOf(HistoryEntry entry) =>
        model.Collection == CollectionKind.None ? null : model.CollectionAccessOf(entry.Operation, entry.Observed());

    private List<HistoryEntry[]> ValuesOf(List<HistoryEntry> kept)
    {
        var accesses = kept.Select(entry => (Entry: entry, Access: AccessOf(entry))).ToList();
        if (accesses.Exists(static pair => pair.Access is null && pair.Entry.Outcome == OperationOutcome.Ok)) return [];
        return
        [
            .. accesses.Where(static pair => pair.Access is { Value: not null })
                .GroupBy(static pair => pair.Access!.Value.Value, static pair => pair.Entry, StringComparer.Ordinal)
                .Select(static value => value.ToArray()),
        ];
    }

    private List<HistoryEntry> ShrinkByUnits(List<HistoryEntry> kept, List<HistoryEntry[]> units)
    {
        if (units.Count == 0) return kept;
        var inUnits = units.SelectMany(static unit => unit).ToHashSet();
        return With(SmallestProof.AtEnd(units, some => IsBroken(With(some))) ?? units);

        List<HistoryEntry> With(List<HistoryEntry[]> some)
        {
            var chosen = some.SelectMany(static unit => unit).ToHashSet();
            return [.. kept.Where(entry => !inUnits.Contains(entry) || chosen.Contains(entry))];
        }
    }

    private bool? IsBroken(List<HistoryEntry> entries)
    {
        if (_budget.IsOver || engines.Clock.IsOver()) return null;
        var candidate = new HistoryPart(part.Name, entries);
        var found = engines.Decide(MachineOf(candidate), candidate.ToTimeline(), _budget.OfOneTry);

        // Each operation costs at least one step. Otherwise a long history would be tried far too often.
        _budget.Use(found.Steps + entries.Count);
        return found.End == SearchEnd.NotLinearizable;
    }

    private ModelMachine<TState> MachineOf(HistoryPart candidate) => new(model, ModelOperation.AllOf(candidate.Entries));
}
