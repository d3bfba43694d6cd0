using Faultline.Checking.Reduction;
using Faultline.Model.Operations;
using Edge = Faultline.Checking.Transactions.Versions.OrderGraph.Edge;

namespace Faultline.Checking.Transactions.Versions;

/// <summary>Finds and explains a few transactions whose reads no order of the writes can explain.</summary>
internal sealed class VersionEvidence(
    TransactionTable table, LevelBase level, SideOrder order, TransactionOptions options, CancellationToken cancellation)
{
    /// <summary>Shrinking may visit this fraction of the edges that the search may visit.</summary>
    private const int StepsPart = 4;

    /// <summary>The maximum number of transactions to start shrinking from.</summary>
    private const int MaxTransactions = 2_000;

    /// <summary>The transaction that appended each element of a list.</summary>
    private readonly Lazy<Dictionary<(string Key, string Value), int>> _appenders = new(() => Enumerable.Range(0, table.StepCount)
        .Where(step => table.KindOf[step] == StepKind.Append)
        .ToDictionary(step => (table.Keys[table.KeyOf[step]], table.Written(step)), step => table.TransactionOf[step]));

    private long _steps = options.Steps / StepsPart;

    /// <param name="involved">The transactions that were part of a contradiction.</param>
    public Anomaly Find(IReadOnlyCollection<int> involved)
    {
        List<int> start = [.. involved.Distinct().Order()];
        var kept = Smallest(start);
        if (kept is null && table.Count <= MaxTransactions)
        {
            start = [.. Enumerable.Range(0, table.Count).Where(i => table.Committed[i])];
            kept = Smallest(start);
        }

        kept ??= start;
        return new Anomaly(KindOf(level), order, Explain(kept), [.. kept.Select(i => table.Entries[i])])
        {
            Breaks = level is LevelBase.Causal or LevelBase.Prefix ? level : null,
        };
    }

    private static AnomalyKind KindOf(LevelBase level) => level switch
    {
        LevelBase.CursorStability => AnomalyKind.LostUpdate,
        LevelBase.MonotonicAtomicView => AnomalyKind.ObservedTransactionVanishes,
        LevelBase.ReadAtomic => AnomalyKind.FracturedRead,
        LevelBase.Causal or LevelBase.ConsistentView => AnomalyKind.GSingle,
        LevelBase.Prefix or LevelBase.SnapshotIsolation => AnomalyKind.GNonadjacent,
        _ => AnomalyKind.G2Item,
    };

    private List<int>? Smallest(List<int> transactions) =>
        transactions.Count <= MaxTransactions ? SmallestProof.AtEnd(transactions, IsBroken) : null;

    private bool? IsBroken(List<int> transactions)
    {
        if (_steps <= 0) return null;
        if (transactions.Count == 0) return false;
        var (graph, pairs, _) = GraphOf(transactions, cancellation);
        _steps -= graph.Edges.Count + pairs;
        return RegisterLevels.IsPossible(graph, pairs, Math.Max(1, _steps), cancellation, out _) == false;
    }

    private (LevelGraph Graph, long Pairs, InferredHistory History) GraphOf(List<int> transactions, CancellationToken stop)
    {
        var inferred = new InferredHistory(new Findings(new TransactionTable(HistoryOf(transactions))), options with
        {
            HasProcesses = order == SideOrder.Process,
            HasRealTime = order == SideOrder.RealTime,
        }, stop);
        var versions = new RegisterVersions(inferred.Table, inferred.Keys, withLists: level != LevelBase.Serializable);
        return (new LevelGraph(level, order, inferred.Table, inferred.Graph, versions), versions.Pairs, inferred);
    }

    /// <summary>A history of some transactions only, without their reads from others.</summary>
    private History HistoryOf(List<int> transactions)
    {
        var kept = transactions.ToHashSet();
        return new History([.. transactions.Select(i =>
        {
            var steps = new List<TransactionStep>();
            for (var step = table.Starts[i]; step < table.Starts[i + 1]; step++)
            {
                var key = table.Keys[table.KeyOf[step]];
                if (table.KindOf[step] != StepKind.Read)
                {
                    steps.Add(new TransactionStep(table.KindOf[step], key, table.Written(step)));
                }
                else if (table.KindOfKey[table.KeyOf[step]] == StepKind.Append)
                {
                    var list = table.FoundList(step).ToArray()
                        .Where(value => _appenders.Value.TryGetValue((key, value), out var by) && kept.Contains(by));
                    steps.Add(new TransactionStep(StepKind.Read, key, List: [.. list]));
                }
                else if (IsKept(table.Version[step]))
                {
                    steps.Add(new TransactionStep(StepKind.Read, key, table.Found(step)));
                }
            }

            var entry = table.Entries[i];
            return new HistoryEntry
            {
                Process = entry.Process,
                Operation = new Transaction(steps),
                Scheduled = entry.Scheduled,
                Invoked = entry.Invoked,
                Completed = table.IsOk(i) ? entry.Completed : HistoryMoment.Never,
                Outcome = OperationOutcome.Ok,
                Result = new TransactionResult(steps),
                Line = entry.Line,
            };
        })]);

        bool IsKept(int version) => version == TransactionTable.Initial || (version >= 0 && kept.Contains(table.TransactionOf[version]));
    }

    private string Explain(List<int> transactions)
    {
        var otherwise = $"in any order of these {transactions.Count} transactions, one of them read an overwritten value";

        // A cancelled check still reports the transactions.
        if (cancellation.IsCancellationRequested) return otherwise;
        var (graph, _, inferred) = GraphOf(transactions, CancellationToken.None);
        var words = new EdgeWords(inferred.Table, inferred.Lists);
        if (VersionChoices.From(graph) is not { } choices) return Words(OrderGraph.CycleOf(graph.Count, graph.Edges));
        for (var choice = 0; choice < choices.Count; choice++)
        {
            if (CycleOf(2 * choice) is not { } first || CycleOf((2 * choice) + 1) is not { } second) continue;
            var (one, other) = choices.PairOf(choice);
            var key = inferred.Table.Keys[one.Key];
            var wrote = inferred.Table.KindOfKey[one.Key] == StepKind.Append ? "appended to" : "wrote";
            return $"if T{one.Writer + 1} {wrote} {key} before T{other.Writer + 1}: {Words(first)}. "
                + $"If T{other.Writer + 1} {wrote} it first: {Words(second)}";
        }

        return otherwise;

        List<Edge>? CycleOf(int side)
        {
            var mark = choices.Mark();
            List<Edge>? cycle = choices.TryTake(side) && (choices.Count > 1 ? choices.IsConsistent() : choices.IsSolved())
                ? null
                : [.. choices.Cycle];
            choices.GoBack(mark);
            return cycle;
        }

        string Words(IReadOnlyList<Edge> cycle)
        {
            var reasons = new List<string>();
            var start = Math.Max(0, cycle.Index()
                .FirstOrDefault(edge => graph.TransactionOf(edge.Item.From) >= 0 && edge.Item.Kind != EdgeKind.Through).Index);
            var (from, kind) = (graph.TransactionOf(cycle[start].From), EdgeKind.Through);
            for (var i = 0; i < cycle.Count; i++)
            {
                var edge = cycle[(start + i) % cycle.Count];
                if (edge.Kind != EdgeKind.Through) kind = edge.Kind;
                var to = graph.TransactionOf(edge.To);
                if (edge.SeenBy >= 0) reasons.Add(Seen(edge));
                else if (to >= 0 && to != from) reasons.Add(words.Explain(from, to, kind, $"T{from + 1}", $"T{to + 1}").Reason);
                if (to >= 0) from = to;
            }

            return string.Join("; ", reasons);
        }

        // A transaction saw one writer, but returned the other writer's value of a key that both wrote.
        string Seen(Edge edge)
        {
            var (seen, reader) = (inferred.Table, edge.SeenBy);
            var found = seen.StepsOf(reader).Where(step => seen.KindOf[step] == StepKind.Read).ToList();
            var ofOther = found.Find(step => seen.CommittedWriter(seen.Version[step]) == (edge.To == edge.From ? -1 : edge.To)
                && Writes(edge.From, seen.KeyOf[step]));
            var conclusion = edge.To == edge.From
                ? $"but T{edge.From + 1} had written that too"
                : $"so T{edge.From + 1} wrote it before T{edge.To + 1}";
            if (level == LevelBase.Causal)
            {
                return $"T{edge.From + 1}, which wrote {seen.Keys[seen.KeyOf[ofOther]]}, causally precedes T{reader + 1}, "
                    + $"and T{reader + 1} {seen.Words(ofOther)}, {conclusion}";
            }

            var ofOne = found.Find(step => seen.CommittedWriter(seen.Version[step]) == edge.From);
            return $"T{reader + 1} {seen.Words(ofOne)}, which T{edge.From + 1} wrote, and {seen.Words(ofOther)}, {conclusion}";

            bool Writes(int transaction, int key) =>
                seen.StepsOf(transaction).Any(step => seen.KeyOf[step] == key && seen.KindOf[step] != StepKind.Read);
        }
    }
}
