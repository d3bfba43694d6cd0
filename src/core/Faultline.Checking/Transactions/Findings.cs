namespace Faultline.Checking.Transactions;

/// <summary>The anomalies found so far: all kinds, with a limited number of each.</summary>
internal sealed class Findings(TransactionTable table)
{
    /// <summary>The maximum number of reported anomalies of each kind.</summary>
    public const int MaxPerKind = 8;

    private readonly SortedDictionary<(AnomalyKind Kind, SideOrder Order), List<Anomaly>> _found = [];

    public TransactionTable Table => table;

    public IEnumerable<Anomaly> All => _found.Values.SelectMany(static found => found);

    /// <summary>The levels that could be neither confirmed nor ruled out within the limits.</summary>
    public HashSet<(LevelBase Level, SideOrder Order)> Undecided { get; } = [];

    /// <summary>Adds an anomaly that is not a cycle.</summary>
    /// <param name="kind">The kind of anomaly.</param>
    /// <param name="key">The number of its key.</param>
    /// <param name="detail">
    /// Creates the explanation, in which T1 is the first of the transactions, and so on. Called only if the anomaly is reported.
    /// </param>
    /// <param name="transactions">The transactions that prove it.</param>
    public void Add(AnomalyKind kind, int key, Func<string> detail, params ReadOnlySpan<int> transactions)
    {
        var found = Of(kind, SideOrder.None);
        if (found.Count == MaxPerKind) return;
        var entries = new HistoryEntry[transactions.Length];
        for (var i = 0; i < entries.Length; i++) entries[i] = table.Entries[transactions[i]];
        found.Add(new Anomaly(kind, SideOrder.None, detail(), entries) { Key = table.Keys[key] });
    }

    public void Add(Anomaly anomaly)
    {
        var found = Of(anomaly.Kind, anomaly.Order);
        if (found.Exists(known => known.Detail == anomaly.Detail)) return;
        if (found.Count < MaxPerKind || anomaly.Breaks is not null) found.Add(anomaly);
    }

    private List<Anomaly> Of(AnomalyKind kind, SideOrder order)
    {
        if (!_found.TryGetValue((kind, order), out var found)) _found[(kind, order)] = found = [];
        return found;
    }
}
