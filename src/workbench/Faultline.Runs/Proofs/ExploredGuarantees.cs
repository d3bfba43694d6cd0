using Faultline.Checking.Linearizability;
using Faultline.Checking.Verdicts;
using Faultline.Exploring;
using Faultline.Workbench.Checks;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Proofs;

/// <summary>The guarantees of a system as checks of single states.</summary>
internal static class ExploredGuarantees
{
    /// <summary>
    /// What the checks of the usual guarantees depend on. Others get all that nodes report and all that clients see, which gives more
    /// states.
    /// </summary>
    private static readonly Dictionary<string, (NodeEventKind[] Reads, HistoryUse History)> Known = new(StringComparer.Ordinal)
    {
        [Promise.Agreement.Name] = ([NodeEventKind.Decided], HistoryUse.None),
        [Promise.Integrity.Name] = ([NodeEventKind.Decided], HistoryUse.None),
        [Promise.Validity.Name] = ([NodeEventKind.Decided], HistoryUse.Operations),
        [Promise.PromisesKept.Name] =
            ([NodeEventKind.Promised, NodeEventKind.Accepted, NodeEventKind.Rejoined], HistoryUse.None),
        [Promise.Accountability.Name] = ([NodeEventKind.Convicted], HistoryUse.None),
        [Promise.OneLeader.Name] = ([NodeEventKind.BecameLeader], HistoryUse.None),
    };

    /// <summary>Whether a guarantee can be checked in a single state. Those about time cannot.</summary>
    public static bool CanCheck(Promise guarantee) => guarantee.Bound == TimeSpan.Zero;

    /// <summary>Whether a guarantee says that clients are answered once nothing fails any more.</summary>
    public static bool IsOfAnswers(Promise guarantee) => guarantee.Name == Promise.Progress(guarantee.Bound).Name;

    /// <summary>Creates the check of a guarantee.</summary>
    /// <param name="guarantee">The guarantee.</param>
    /// <param name="setup">The case.</param>
    /// <param name="undecided">Receives the name of the guarantee if its check cannot judge a state.</param>
    public static ObservedGuarantee Create(Promise guarantee, RunSetup setup, ISet<string> undecided)
    {
        var terms = new CheckTerms(SearchLimits.Default, CancellationToken.None);
        var isOfNodes = Guarantees.Watch(guarantee, setup) is not null;
        var (reads, use) = Known.GetValueOrDefault(guarantee.Name, (isOfNodes ? null! : [], HistoryUse.Order));
        return new ObservedGuarantee(guarantee.Name, Check) { Reads = reads, History = use, IsLasting = true };

        CheckResult Check(IReadOnlyList<(NodeId Node, NodeEvent Event)> said, History history)
        {
            var checker = Guarantees.Watch(guarantee, setup);
            foreach (var (node, one) in said) checker?.Observe(node, TimeSpan.Zero, one);
            var result = checker?.Conclude(history) ?? Guarantees.Check(guarantee, setup, history, terms);
            if (result.Verdict == Verdict.Undecided) undecided.Add(guarantee.Name);
            return result;
        }
    }
}
