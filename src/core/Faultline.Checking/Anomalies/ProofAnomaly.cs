using Faultline.Checking.Linearizability;
using Faultline.Checking.Linearizability.Models;
using Faultline.Checking.Verdicts;

namespace Faultline.Checking.Anomalies;

/// <summary>Names the anomaly in a proof about an object, if its operations establish one.</summary>
/// <remarks>
/// A proof is minimal, so it leaves out failed writes and much else. A name such as "read of an unwritten value" speaks
/// of all operations on the object, so the rules see these too.
/// </remarks>
internal static class ProofAnomaly
{
    /// <summary>Adds the name to a broken result; returns it unchanged if no name is certain.</summary>
    public static CheckResult Name<TState>(CheckResult result, History history, SequentialModel<TState> model)
    {
        if (result.Evidence is not [var first, ..] || !history.HasRealTime) return result;
        var part = model.PartOf(first.Operation);
        if (result.Evidence.Any(entry => model.PartOf(entry.Operation) != part)) return result;
        List<HistoryEntry> all = [.. history.Entries.Where(entry => model.PartOf(entry.Operation) == part)];
        var anomaly = model is CounterModel or KeyedModel<Int128> { OfKey: CounterModel }
            ? CounterAnomaly.Of(result.Evidence, all)
            : model.Collection is CollectionKind.None or CollectionKind.Set
                ? new ValueAnomaly<TState>(result.Evidence, all, model).Find()
                : new QueueAnomaly<TState>(result.Evidence, all, model).Find();
        return result with { Anomaly = anomaly };
    }

    /// <summary>Names a read that lacks something that an earlier read had returned.</summary>
    public static AnomalyName OfReads(HistoryEntry earlier, HistoryEntry later) =>
        earlier.Process == later.Process ? AnomalyName.NonMonotonicRead : AnomalyName.StaleRead;

    /// <summary>Names a read of a value that no write can have produced.</summary>
    /// <param name="read">The read.</param>
    /// <param name="tries">All operations that tried to write the value.</param>
    public static AnomalyName OfSourceless(HistoryEntry read, IEnumerable<HistoryEntry> tries) =>
        tries.Any(write => write.Invoked < read.Completed) ? AnomalyName.FailedWriteRead : AnomalyName.UnwrittenRead;
}
