namespace Faultline.Checking.Transactions;

/// <summary>Adds the orders of transactions that do not result from their data.</summary>
internal static class SideOrders
{
    /// <summary>The edges that stand for an order.</summary>
    public static EdgeKinds Edges(this SideOrder order) => order switch
    {
        SideOrder.Process => EdgeKinds.Process,
        SideOrder.RealTime => EdgeKinds.RealTime,
        _ => EdgeKinds.None,
    };

    /// <summary>The write dependencies and anti-dependencies that are inferred from an order.</summary>
    public static EdgeKinds DerivedEdges(this SideOrder order) => order switch
    {
        SideOrder.Process => EdgeKinds.ProcessWw | EdgeKinds.ProcessRw,
        SideOrder.RealTime => EdgeKinds.RealTimeWw | EdgeKinds.RealTimeRw,
        _ => EdgeKinds.None,
    };

    /// <summary>Adds the order of transactions within each process.</summary>
    public static void AddProcesses(TransactionTable table, Dependencies dependencies) =>
        AddProcesses(table, dependencies, Committed(table), EdgeKind.Process);

    /// <summary>Adds the real-time order: a transaction that ended before another began precedes it.</summary>
    /// <remarks>
    /// A chain of auxiliary nodes represents time. Transactions that end lead into it, and transactions that begin come out of it, so each
    /// transaction needs only a few edges.
    /// </remarks>
    public static void AddRealTime(TransactionTable table, Dependencies dependencies) =>
        AddRealTime(table, dependencies, Committed(table), EdgeKind.RealTime);

    /// <summary>Adds the order of transactions on one key, if keys are known to respect an order.</summary>
    public static void AddKey(TransactionTable table, ReadOnlySpan<int> steps, SideOrder order, Dependencies dependencies)
    {
        var transactions = new List<int>();
        foreach (var step in steps)
        {
            var transaction = table.TransactionOf[step];
            if (table.Committed[transaction] && (transactions.Count == 0 || transactions[^1] != transaction)) transactions.Add(transaction);
        }

        if (order == SideOrder.Process) AddProcesses(table, dependencies, transactions, EdgeKind.Key);
        else AddRealTime(table, dependencies, transactions, EdgeKind.Key);
    }

    private static IEnumerable<int> Committed(TransactionTable table) =>
        Enumerable.Range(0, table.Count).Where(transaction => table.Committed[transaction]);

    private static void AddProcesses(TransactionTable table, Dependencies dependencies, IEnumerable<int> transactions, EdgeKind kind)
    {
        var last = new Dictionary<int, int>();
        foreach (var transaction in transactions)
        {
            var process = table.ProcessOf(transaction);
            if (last.TryGetValue(process, out var before)) dependencies.Add(before, transaction, kind);
            last[process] = transaction;
        }
    }

    private static void AddRealTime(
        TransactionTable table, Dependencies dependencies, IEnumerable<int> transactions, EdgeKind kind)
    {
        int[] begun = [.. transactions];
        int[] ended = [.. begun.Where(table.IsOk)];
        var ends = Array.ConvertAll(ended, i => table.CompletedAt(i));
        Array.Sort(ends, ended);
        var (moment, next, isNew) = (-1, 0, true);
        foreach (var transaction in begun)
        {
            for (; next < ended.Length && ends[next] < table.InvokedAt(transaction); next++)
            {
                // Transactions that end while none begins share a node.
                if (isNew)
                {
                    var later = dependencies.AddNode();
                    if (moment >= 0) dependencies.Add(moment, later, EdgeKind.Through);
                    (moment, isNew) = (later, false);
                }

                dependencies.Add(ended[next], moment, kind);
            }

            if (moment >= 0) dependencies.Add(moment, transaction, EdgeKind.Through);
            isNew = true;
        }
    }
}
