using Faultline.Checking.Causal;
using Faultline.Checking.Graphs;

namespace Faultline.Checking.Sessions;

/// <summary>Checks whether versions can be ordered as required.</summary>
/// <remarks>They can if and only if there are no two different writes that must each be older than the other.</remarks>
internal sealed class VersionOrder(ReadsFrom history, IReadOnlyList<Demand> demands)
{
    private const int MaxTried = 64;

    private readonly EdgeGraph<Demand> _graph = new(2 * history.Count, demands);

    /// <summary>Finds a small set of contradictory requirements, not necessarily the smallest; null if there is none.</summary>
    public List<Demand>? FindContradiction()
    {
        // A read that found no version although one had to be visible.
        foreach (var demand in demands)
        {
            if (demand.To != Demand.Absent) continue;
            if (demand.From < history.Count) return [demand];
            var gathered = FirstGathered(demand.From);
            return gathered.To == demand.From ? [gathered, demand] : [gathered, .. _graph.Path(gathered.To, demand.From), demand];
        }

        return FindTangle() is { } tangle ? CycleThrough(tangle) : null;
    }

    private Demand FirstGathered(int newest)
    {
        var read = newest - history.Count;
        var process = history.Order.Processes[history.Order.ProcessOf[read]];
        var first = Array.Find(process, i => history.SourceOf[i] >= 0 && history.KeyOf[i] == history.KeyOf[read]);
        return new Demand(history.SourceOf[first], history.Count + first, DemandKind.Gathered, Via: first);
    }

    private List<Demand> CycleThrough(List<int> writes)
    {
        List<Demand>? shortest = null;
        foreach (var other in writes.Skip(1).Take(MaxTried))
        {
            List<Demand> cycle = [.. _graph.Path(writes[0], other), .. _graph.Path(other, writes[0])];
            if (cycle.Count < (shortest?.Count ?? int.MaxValue)) shortest = cycle;
        }

        return shortest!;
    }

    /// <summary>Finds two or more writes that must all be older than each other.</summary>
    private List<int>? FindTangle()
    {
        var components = Components.Find(_graph);
        var writes = Enumerable.Range(0, history.Count).Where(components.IsCyclic).GroupBy(write => components.Of[write]);
        return writes.Where(static tangle => tangle.Count() > 1).MinBy(static tangle => tangle.Key)?.ToList();
    }
}
