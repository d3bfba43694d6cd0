using Faultline.Checking.Graphs;
using Faultline.Checking.Transactions.Versions;
using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;

namespace Faultline.Checking.Transactions;

/// <summary>Checks the isolation of transactions on lists and registers, like Elle.</summary>
/// <remarks>
/// Transactions append to lists and read them, or write and read registers. Each value is written once per key. Reads then show the order
/// of transactions, and a violation is a cycle of dependencies (Adya). Kingsbury and Alvaro, "Elle: Inferring Isolation Anomalies from
/// Experimental Observations" (2020). The time is nearly linear in the size of the reads. Failed transactions did not commit.
/// Transactions with unknown outcomes did if something they wrote was read; otherwise they are ignored. If the reads do not show the
/// order of a register's writes, or of the appends at the end of a list, the check searches for an order that the level allows. For
/// registers, a level that cannot be decided within the limits is undecided. For lists without unknown outcomes, the result is exact for
/// serializability, and also for snapshot isolation and consistent view, unless that search reaches its limits: then a broken level is
/// certainly broken, but an allowed one may be broken.
/// </remarks>
public static class TransactionChecker
{
    private const int ManyEdges = 2_000_000;

    /// <summary>Checks the isolation of the transactions in a history.</summary>
    /// <param name="history">The history, which contains only transactions.</param>
    /// <param name="options">The expected level and the limits; null for strict serializability.</param>
    /// <param name="cancellation">Cancels the check.</param>
    /// <returns>The result, which is the same for the same history and options.</returns>
    /// <exception cref="HistoryFormatException">The history has other operations or repeated writes of a value.</exception>
    /// <exception cref="OperationCanceledException">The check was cancelled before it found a violation.</exception>
    public static IsolationResult Check(History history, TransactionOptions? options = null, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(history);
        options ??= TransactionOptions.Default;
        if ((IsolationLevels.OrderOf(options.Level) == SideOrder.RealTime && !options.HasRealTime)
            || (IsolationLevels.OrderOf(options.Level) == SideOrder.Process && !options.HasProcesses))
        {
            throw new HistoryFormatException($"{IsolationLevels.NameOf(options.Level)} needs an order that this history does not have: "
                + "use a level without it, such as serializable");
        }

        var findings = new Findings(new TransactionTable(history));
        try
        {
            return FindLevels(history, new InferredHistory(findings, options, cancellation), options, cancellation);
        }
        catch (OperationCanceledException)
        {
            // The question may be answered even if the strongest level is not known yet.
            if (LevelVerdicts.Unfinished(options.Level, findings) is { } found) return found;
            throw;
        }
    }

    private static IsolationResult FindLevels(
        History history, InferredHistory inferred, TransactionOptions options, CancellationToken cancellation)
    {
        var (table, graph) = (inferred.Table, inferred.Graph);

        // The edges have just been copied, and the next steps need as much memory again. Free the originals first.
        if (graph.To.Length > ManyEdges) GC.Collect();
        var components = Components.Find(new PlainArcs(graph, EdgeKinds.All));
        cancellation.ThrowIfCancellationRequested();
        LevelCheck? cycles = null;
        if (components.AnyCyclic)
        {
            var words = new EdgeWords(table, inferred.Lists);
            cycles = new LevelCheck(graph.Within(components), inferred.Findings, words, options.Steps, cancellation)
            {
                Acknowledged = Enumerable.Range(0, table.Count).Any(one => table.Committed[one] && !table.IsOk(one))
                    ? new(() => CheckAcknowledged(history, inferred.Findings, options, cancellation))
                    : null,
            };
            foreach (var order in inferred.Orders)
            {
                cancellation.ThrowIfCancellationRequested();
                cycles.Check(order);
            }

            cycles.CheckFractures(new FracturedReads(inferred.Findings, inferred.Lists));
        }

        var registers = new RegisterLevels(inferred.Findings, options, cancellation);
        var levels = new LevelVerdicts(inferred.Findings, cycles, inferred.Orders);
        registers.Decide(inferred.Keys, graph, inferred.Orders, (level, order) => !levels.Allows(level, order));
        return levels.ToResult(options.Level, inferred.DataCount, SerialOrder(levels, inferred, components));
    }

    /// <summary>Prepares the check of cycles among only the transactions that were acknowledged.</summary>
    private static LevelCheck CheckAcknowledged(
        History history, Findings findings, TransactionOptions options, CancellationToken cancellation)
    {
        var table = new TransactionTable(history) { HasDirtyReads = true };
        var inferred = new InferredHistory(new Findings(table), options, cancellation);
        var cyclic = inferred.Graph.Within(Components.Find(new PlainArcs(inferred.Graph, EdgeKinds.All)));
        return new LevelCheck(cyclic, findings, new EdgeWords(table, inferred.Lists), options.Steps, cancellation);
    }

    /// <summary>The transactions in the order of their dependencies, if that order is a proof.</summary>
    private static OrderView SerialOrder(LevelVerdicts levels, InferredHistory inferred, Components components)
    {
        var table = inferred.Table;
        var order = inferred.Orders.LastOrDefault(order => levels.Allows(LevelBase.Serializable, order), (SideOrder)byte.MaxValue);
        if (order > SideOrder.RealTime || table.KindOfKey.Contains(StepKind.Write)) return new OrderView(table.Entries, []);
        if (components.AnyCyclic)
        {
            var side = order == SideOrder.Process ? EdgeKinds.Process : EdgeKinds.None;
            components = Components.Find(new PlainArcs(
                inferred.Graph, EdgeKinds.Ww | EdgeKinds.Wr | EdgeKinds.Rw | EdgeKinds.Key | EdgeKinds.Through | side));
        }

        var transactions = new int[components.Count];
        Array.Fill(transactions, -1);
        for (var i = 0; i < table.Count; i++)
            if (table.Committed[i])
                transactions[components.Of[i]] = i;
        Array.Reverse(transactions);
        return new OrderView(table.Entries, [.. transactions.Where(static i => i >= 0)]);
    }
}
