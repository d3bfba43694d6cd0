using Faultline.Checking.Causal;
using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;

namespace Faultline.Checking.Sessions;

/// <summary>The proof that a session guarantee was violated.</summary>
/// <param name="history">The history.</param>
/// <param name="impossible">A read that is impossible by itself; -1 if there is none.</param>
/// <param name="demands">Otherwise, requirements that contradict each other.</param>
internal sealed class SessionContradiction(ReadsFrom history, int impossible, IReadOnlyList<Demand> demands)
{
    public static SessionContradiction? Find(ReadsFrom history, SessionGuarantee guarantee)
    {
        var impossible = Array.IndexOf(history.SourceOf, ReadsFrom.ThinAir);
        if (impossible >= 0) return new SessionContradiction(history, impossible, []);
        if (guarantee == SessionGuarantee.WritesFollowReads && FutureRead(history) is >= 0 and var read)
            return new SessionContradiction(history, read, []);
        return new VersionOrder(history, new Demands(history, guarantee).All).FindContradiction() is { } demands
            ? new SessionContradiction(history, -1, demands)
            : null;
    }

    /// <summary>The operations involved, in ascending order.</summary>
    public List<int> Operations()
    {
        var operations = new List<int>();
        Add(impossible);
        foreach (var demand in demands)
        {
            Add(demand.From);
            Add(demand.To);
            Add(demand.Read);
            Add(demand.Via);
            if (demand.From >= history.Count) Add(demand.From - history.Count);
        }

        return history.WithWitnesses(operations);

        void Add(int operation)
        {
            if (operation < 0 || operation >= history.Count) return;
            operations.Add(operation);
            if (history.SourceOf[operation] >= 0) operations.Add(history.SourceOf[operation]);
        }
    }

    /// <summary>Explains the violation.</summary>
    public string Why()
    {
        if (impossible < 0)
            return string.Join("; ", demands.Select(Sentence).Where(static sentence => sentence.Length > 0).Distinct());
        return history.SourceOf[impossible] == ReadsFrom.ThinAir
            ? $"{Saw(impossible)}, but no other operation wrote that value"
            : $"{Saw(impossible)}, which it wrote only later";
    }

    private static int FutureRead(ReadsFrom history)
    {
        var order = history.Order;
        for (var read = 0; read < history.Count; read++)
        {
            var source = history.SourceOf[read];
            if (source >= 0 && order.ProcessOf[source] == order.ProcessOf[read] && order.PositionOf[source] > order.PositionOf[read])
                return read;
        }

        return -1;
    }

    private string Sentence(Demand demand) => demand.Kind switch
    {
        DemandKind.WroteBefore => $"{Process(demand.From)} executed {Named(demand.From)} before {Named(demand.To)}",
        DemandKind.OwnWrite => $"{Saw(demand.Read)}, after its own {Named(demand.From)} had completed at {At(demand.From)}",
        DemandKind.OwnRead => $"{Saw(demand.Read)}, after it had read {Read(demand.Via)} at {At(demand.Via)}",
        DemandKind.WriterWrote when demand.Via == demand.Read =>
            $"{Saw(demand.Read)}, which {Process(demand.From)} wrote after {Named(demand.From)}",
        DemandKind.WriterWrote => $"{Saw(demand.Read)}, after it had read {Read(demand.Via)} at {At(demand.Via)}, which "
            + $"{Process(demand.From)} wrote after {Named(demand.From)}",
        DemandKind.WriterRead => $"{Saw(demand.Read)}, after it had read {Read(demand.Via)} at {At(demand.Via)}, which "
            + $"{Process(history.SourceOf[demand.Via])} wrote after it had read {Read(demand.From - history.Count)}",
        DemandKind.WroteAfterRead =>
            $"{Process(demand.To)} executed {Named(demand.To)} after it had read {Read(demand.From - history.Count)}",
        DemandKind.Gathered when demand.Via >= 0 => $"{Process(demand.Via)} read {Read(demand.Via)} at {At(demand.Via)}",
        _ => "",
    };

    private string Saw(int read) => $"{Process(read)} read {Read(read)} at {At(read)}";

    private string Read(int read) => $"{history.Keys[history.KeyOf[read]]} = {history.Accesses[read].Read ?? "nothing"}";

    private string Process(int operation) => $"{history.Order.Entries[operation].Who}";

    private string Named(int operation) => $"`{history.Order.Entries[operation].Operation}`";

    private string At(int operation) => history.Order.Entries[operation] is { Outcome: OperationOutcome.Ok, Completed.Time: var time }
        ? Words.Seconds(time)
        : "an unknown time";
}
