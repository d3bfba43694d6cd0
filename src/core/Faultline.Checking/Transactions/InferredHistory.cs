using Faultline.Checking.Graphs;
using Faultline.Model.Operations;

namespace Faultline.Checking.Transactions;

/// <summary>The dependencies between transactions, inferred from the reads of a history.</summary>
internal sealed class InferredHistory
{
    private readonly TransactionOptions _options;

    /// <param name="findings">Receives the anomalies of single reads.</param>
    /// <param name="options">The known properties of the transactions.</param>
    /// <param name="cancellation">Cancels the inference.</param>
    public InferredHistory(Findings findings, TransactionOptions options, CancellationToken cancellation)
    {
        _options = options;
        Findings = findings;
        Lists = new ListKeys(Findings);
        Keys = new Groups(Table.Keys.Count, Table.KeyOf);
        Orders =
        [
            SideOrder.None,
            .. options.HasProcesses ? [SideOrder.Process] : Array.Empty<SideOrder>(),
            .. options.HasRealTime ? [SideOrder.RealTime] : Array.Empty<SideOrder>(),
        ];
        var dependencies = new Dependencies(Table.Count);
        ReadKeys(dependencies, cancellation);
        if (options.HasProcesses) SideOrders.AddProcesses(Table, dependencies);
        if (options.HasRealTime) SideOrders.AddRealTime(Table, dependencies);
        cancellation.ThrowIfCancellationRequested();
        (Graph, DataCount) = (dependencies.ToGraph(), dependencies.DataCount);
    }

    public TransactionTable Table => Findings.Table;

    /// <summary>The anomalies of single reads. The cycle checks add theirs.</summary>
    public Findings Findings { get; }

    public ListKeys Lists { get; }

    /// <summary>The steps of each key, in the order of their transactions.</summary>
    public Groups Keys { get; }

    /// <summary>The orders that are known for the history.</summary>
    public SideOrder[] Orders { get; }

    public DependencyGraph Graph { get; }

    /// <summary>The number of data dependencies.</summary>
    public long DataCount { get; }

    private void ReadKeys(Dependencies dependencies, CancellationToken cancellation)
    {
        var registers = new RegisterKeys(Findings, _options.InitialValue);
        var transactions = new ListTransactions(Findings, Lists);
        for (var key = 0; key < Table.Keys.Count; key++)
        {
            cancellation.ThrowIfCancellationRequested();
            if (IsList(key)) Lists.Read(key, Keys.Of(key));
            else registers.Read(key, Keys.Of(key));
        }

        var listEdges = new ListEdges(Table, Lists, dependencies);
        var registerEdges = new RegisterEdges(Table, dependencies);
        var versionOrder = new RegisterVersionOrder(Findings, dependencies);
        for (var key = 0; key < Table.Keys.Count; key++)
        {
            if (_options.KeyOrder != SideOrder.None) SideOrders.AddKey(Table, Keys.Of(key), _options.KeyOrder, dependencies);
            if (IsList(key))
            {
                transactions.Check(key, Keys.Of(key));
                listEdges.Add(key, Keys.Of(key));
            }
            else
            {
                registerEdges.Add(Keys.Of(key));
                AddVersions(key, SideOrder.Process, EdgeKind.ProcessWw, EdgeKind.ProcessRw);
                AddVersions(key, SideOrder.RealTime, EdgeKind.RealTimeWw, EdgeKind.RealTimeRw);
            }
        }

        void AddVersions(int key, SideOrder order, EdgeKind ww, EdgeKind rw)
        {
            if (_options.KeyOrder == order) versionOrder.Add(key, Keys.Of(key), order, EdgeKind.Ww, EdgeKind.Rw);
            else if (Orders.Contains(order)) versionOrder.Add(key, Keys.Of(key), order, ww, rw);
        }
    }

    private bool IsList(int key) => Table.KindOfKey[key] == StepKind.Append;
}
