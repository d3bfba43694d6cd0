using Edge = Faultline.Checking.Transactions.Versions.OrderGraph.Edge;
using Version = Faultline.Checking.Transactions.Versions.RegisterVersions.Version;

namespace Faultline.Checking.Transactions.Versions;

/// <summary>The order of the writes to each register, with one choice for each pair of writes.</summary>
/// <remarks>
/// A level forbids cycles in a graph that grows with the choices. For snapshot isolation, each transaction has two nodes, its snapshot and
/// its commit. A transaction takes its snapshot after the commits of those that it depends on, and before the commits of those that
/// overwrite what it read (Cerone and Gotsman, "Analysing Snapshot Isolation", 2016). For consistent view, no path may lead from a
/// transaction that overwrote a value back to one that read it. PolySI leaves the same choices to a solver (Huang et al., "Efficient
/// Black-box Checking of Snapshot Isolation in Databases", 2023).
/// </remarks>
internal sealed class VersionChoices
{
    private readonly LevelGraph _nodes;
    private readonly OrderGraph _graph;
    private readonly List<(int Key, int One, int Other)> _pairs = [];
    private readonly int[] _firstPair;

    private VersionChoices(LevelGraph nodes, OrderGraph graph)
    {
        (_nodes, _graph) = (nodes, graph);
        _firstPair = new int[nodes.Keys.Count];
        for (var key = 0; nodes.HasChoices && key < nodes.Keys.Count; key++)
        {
            _firstPair[key] = _pairs.Count;
            for (var one = 1; one < nodes.Keys[key].Length; one++)
                for (var other = one + 1; other < nodes.Keys[key].Length; other++)
                    _pairs.Add((key, one, other));
        }
    }

    /// <summary>The number of choices. Choice i has the sides 2 i and 2 i + 1.</summary>
    public int Count => _pairs.Count;

    /// <summary>The number of steps so far.</summary>
    public long Steps => _graph.Steps;

    /// <summary>Sides that cannot all be selected together.</summary>
    public List<int> Conflict { get; } = [];

    /// <summary>The cycle of the last conflict.</summary>
    public IReadOnlyList<Edge> Cycle => _graph.Cycle;

    /// <summary>The transactions that were part of any conflict.</summary>
    public SortedSet<int> Involved { get; } = [];

    /// <summary>Creates the choices of a level; null if the known dependencies already form a cycle.</summary>
    public static VersionChoices? From(LevelGraph nodes) =>
        OrderGraph.Create(nodes.Count, nodes.Edges, nodes.PlaceOf) is { } graph ? new VersionChoices(nodes, graph) : null;

    /// <summary>The sides that are certain, because a transaction read the version that it overwrote.</summary>
    public IEnumerable<int> Known()
    {
        for (var i = 0; i < _pairs.Count; i++)
        {
            var (one, other) = PairOf(i);
            if (one.Updaters.Contains(other.Writer)) yield return 2 * i;
            else if (other.Updaters.Contains(one.Writer)) yield return (2 * i) + 1;
        }
    }

    /// <summary>The two versions of a choice.</summary>
    public (Version One, Version Other) PairOf(int choice)
    {
        var (key, one, other) = _pairs[choice];
        return (_nodes.Keys[key][one], _nodes.Keys[key][other]);
    }

    /// <summary>The side to try first.</summary>
    public int Preferred(int choice)
    {
        var (one, other) = PairOf(choice);
        return (2 * choice) + (_graph.RankOf(_nodes.CommitOf(one.Writer)) < _graph.RankOf(_nodes.CommitOf(other.Writer)) ? 0 : 1);
    }

    /// <summary>Selects a side; false if it contradicts selected ones. <see cref="Conflict"/> then contains those and it.</summary>
    public bool TryTake(int side)
    {
        var (before, after) = PairOf(side / 2);
        if ((side & 1) != 0) (before, after) = (after, before);
        foreach (var edge in _nodes.EdgesOf(before, after, side))
            if (!_graph.TryAdd(edge)) return Contradict();
        return true;
    }

    /// <summary>For consistent view: whether no path leads from a certain overwrite back to a reader of the overwritten value.</summary>
    public bool IsConsistent()
    {
        foreach (var rw in _nodes.Overwritten)
            if (_graph.HasPath(rw.To, rw.From)) return Contradict(rw);
        return true;
    }

    /// <summary>Whether the selected sides are a solution. If not, <see cref="Conflict"/> contains a contradictory set.</summary>
    public bool IsSolved()
    {
        if (!IsConsistent()) return false;
        if (_nodes.Level != LevelBase.ConsistentView) return true;

        // Checking the next writer of each version is enough, because it precedes all later ones.
        for (var key = 0; key < _nodes.Keys.Count; key++)
        {
            var versions = _nodes.Keys[key];
            int[] order = [.. Enumerable.Range(1, versions.Length - 1).OrderBy(i => _graph.RankOf(versions[i].Writer))];
            for (var i = 0; i < order.Length; i++)
            {
                var (before, after) = (i == 0 ? 0 : order[i - 1], order[i]);
                var side = i == 0 ? OrderGraph.Always : SideOf(key, before, after, versions.Length - 1);
                foreach (var reader in versions[before].Readers.Concat(versions[before].Updaters))
                {
                    if (reader != versions[after].Writer && _graph.HasPath(versions[after].Writer, reader))
                        return Contradict(new Edge(reader, versions[after].Writer, EdgeKind.Rw, side));
                }
            }
        }

        return true;
    }

    /// <summary>Creates a marker for <see cref="GoBack"/>.</summary>
    public int Mark() => _graph.Count;

    /// <summary>Undoes all selections since a marker.</summary>
    public void GoBack(int mark) => _graph.TakeBack(mark);

    private int SideOf(int key, int before, int after, int writers)
    {
        var (one, other) = (Math.Min(before, after) - 1, Math.Max(before, after) - 1);
        var pair = _firstPair[key] + (one * ((2 * writers) - one - 1) / 2) + (other - one - 1);
        return (2 * pair) + (before < after ? 0 : 1);
    }

    private bool Contradict(Edge? last = null)
    {
        if (last is { } edge) _graph.Cycle.Add(edge);
        Conflict.Clear();
        foreach (var one in _graph.Cycle)
        {
            if (one.Reason >= 0 && !Conflict.Contains(one.Reason)) Conflict.Add(one.Reason);
            if (_nodes.TransactionOf(one.From) is >= 0 and var transaction) Involved.Add(transaction);
        }

        foreach (var side in Conflict)
        {
            Involved.Add(PairOf(side / 2).One.Writer);
            Involved.Add(PairOf(side / 2).Other.Writer);
        }

        return false;
    }
}
