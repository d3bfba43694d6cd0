using Faultline.Model.Operations;

using Edge = Faultline.Checking.Transactions.Versions.OrderGraph.Edge;
using Version = Faultline.Checking.Transactions.Versions.RegisterVersions.Version;

namespace Faultline.Checking.Transactions.Versions;

/// <summary>The graph in which a level forbids cycles, as far as it does not depend on the order of writes.</summary>
internal sealed class LevelGraph
{
    private readonly TransactionTable _table;
    private readonly int _width, _base;
    private readonly Dictionary<(int Key, int Writer), int> _over = [];
    private readonly EdgeKind[] _kindOf;
    private CausalPast? _past;

    /// <param name="level">The level.</param>
    /// <param name="order">The additional order that it respects.</param>
    /// <param name="table">The transactions.</param>
    /// <param name="known">Their known dependencies.</param>
    /// <param name="versions">The registers.</param>
    public LevelGraph(LevelBase level, SideOrder order, TransactionTable table, DependencyGraph known, RegisterVersions versions)
    {
        (Level, _table, Keys) = (level, table, versions.Keys);
        _width = level is LevelBase.SnapshotIsolation or LevelBase.Prefix ? 2 : 1;
        _base = _width * known.Nodes;
        Count = _base;
        _kindOf = KindsOf(known, table.Count);
        AddKnown(known, order);
        if (_width == 2)
            for (var i = 0; i < table.Count; i++) Add(2 * i, (2 * i) + 1, EdgeKind.Through);
        if (level is LevelBase.MonotonicAtomicView or LevelBase.ReadAtomic) AddSeenWhole();
        else if (level == LevelBase.Causal) AddSeenBefore(known);
        else AddReaders();
    }

    public LevelBase Level { get; }

    public IReadOnlyList<Version[]> Keys { get; }

    /// <summary>Whether the order of writes matters beyond what follows directly from the reads.</summary>
    public bool HasChoices => Level is not (LevelBase.MonotonicAtomicView or LevelBase.ReadAtomic or LevelBase.Causal);

    /// <summary>Whether the graph would have been too large and is therefore incomplete.</summary>
    public bool IsTooLarge { get; private set; }

    public int Count { get; private set; }

    public List<Edge> Edges { get; } = [];

    /// <summary>For consistent view: the certain anti-dependencies, from the reader to the transaction that overwrote the value.</summary>
    public List<Edge> Overwritten { get; } = [];

    public int CommitOf(int transaction) => (_width * transaction) + _width - 1;

    /// <summary>The transaction of a node; -1 for auxiliary nodes.</summary>
    public int TransactionOf(int node) => node / _width is var one && one < _table.Count ? one : -1;

    /// <summary>The preferred position of a node: commits by the end of their transaction, snapshots by its start.</summary>
    public long PlaceOf(int node)
    {
        if (TransactionOf(node) is not (>= 0 and var transaction)) return 0;
        return node == CommitOf(transaction) && _table.IsOk(transaction) ? _table.CompletedAt(transaction) : _table.InvokedAt(transaction);
    }

    /// <summary>The transactions through which a transaction had seen the start of an edge.</summary>
    public IEnumerable<int> Between(Edge edge) => _past is null || edge.SeenBy < 0 ? [] : _past.Way(TransactionOf(edge.From), edge.SeenBy);

    /// <summary>The edges that follow if one write to a register precedes another.</summary>
    public IEnumerable<Edge> EdgesOf(Version before, Version after, int reason)
    {
        // Overwriting a value without having seen it loses an update, which only prefix consistency allows.
        var end = Level == LevelBase.Prefix ? CommitOf(after.Writer) : _width * after.Writer;
        yield return new Edge(CommitOf(before.Writer), end, EdgeKind.Ww, reason);
        if (Level == LevelBase.ConsistentView) yield break;
        if (_over.TryGetValue((before.Key, before.Writer), out var over))
            yield return new Edge(over, CommitOf(after.Writer), EdgeKind.Through, reason);
        if (_width == 2) yield break;
        foreach (var updater in before.Updaters)
            if (updater != after.Writer) yield return new Edge(updater, after.Writer, EdgeKind.Rw, reason);
    }

    private static EdgeKind[] KindsOf(DependencyGraph known, int transactions)
    {
        // For auxiliary nodes: the kind of the edges that lead into them, which applies to their outgoing edges too.
        var kinds = new EdgeKind[known.Nodes];
        Array.Fill(kinds, EdgeKind.Through);
        var open = new Stack<int>();
        for (var node = 0; node < known.Nodes; node++)
            for (var edge = known.Starts[node]; edge < known.Starts[node + 1]; edge++)
                if (known.Kind[edge] != EdgeKind.Through && known.To[edge] >= transactions) Reach(known.To[edge], known.Kind[edge]);
        while (open.TryPop(out var node))
            for (var edge = known.Starts[node]; edge < known.Starts[node + 1]; edge++)
                if (known.To[edge] >= transactions) Reach(known.To[edge], kinds[node]);
        return kinds;

        void Reach(int node, EdgeKind kind)
        {
            if (kinds[node] != EdgeKind.Through) return;
            kinds[node] = kind;
            open.Push(node);
        }
    }

    private void Add(int from, int to, EdgeKind kind) => Edges.Add(new Edge(from, to, kind, OrderGraph.Always));

    private void AddKnown(DependencyGraph known, SideOrder order)
    {
        var allowed = EdgeKinds.Ww | EdgeKinds.Wr | EdgeKinds.Key | order.Edges();
        if (Level is LevelBase.Prefix or >= LevelBase.ConsistentView) allowed |= EdgeKinds.Rw | order.DerivedEdges();
        for (var from = 0; from < known.Nodes; from++)
        {
            for (var edge = known.Starts[from]; edge < known.Starts[from + 1]; edge++)
            {
                var (to, kind) = (known.To[edge], known.Kind[edge]);
                var meaning = kind == EdgeKind.Through ? _kindOf[from] : kind;
                if (((int)allowed & (1 << (int)meaning)) == 0) continue;
                var isRw = ((int)EdgeKinds.AnyRw & (1 << (int)meaning)) != 0;
                if (isRw && kind != EdgeKind.Through && Level == LevelBase.ConsistentView)
                {
                    Overwritten.Add(new Edge(from, to, kind, OrderGraph.Always));
                    continue;
                }

                // A snapshot precedes the commit that overwrites it. All other edges lead from a commit to a snapshot, except lost updates.
                var source = from >= _table.Count || isRw ? _width * from : CommitOf(from);
                var isToCommit = isRw || (Level == LevelBase.Prefix && ((int)EdgeKinds.AnyWw & (1 << (int)meaning)) != 0);
                Add(source, to >= _table.Count || !isToCommit ? _width * to : CommitOf(to), kind);
            }
        }
    }

    /// <summary>
    /// Adds a node for each version that was read. It comes after the version's readers and before those that overwrite it.
    /// </summary>
    private void AddReaders()
    {
        foreach (var versions in Keys)
        {
            for (var i = 0; i < versions.Length; i++)
            {
                var version = versions[i];
                IEnumerable<int> readers = _width == 2 ? version.Readers.Concat(version.Updaters) : version.Readers;
                if (Level is LevelBase.ConsistentView or LevelBase.CursorStability
                    && (i > 0 || Level == LevelBase.ConsistentView))
                {
                    continue;
                }

                if (Level != LevelBase.CursorStability && readers.Any())
                {
                    _over[(version.Key, version.Writer)] = Count;
                    foreach (var reader in readers) Add(_width * reader, Count, EdgeKind.Rw);
                    Count++;
                }

                if (i > 0) continue;
                foreach (var after in versions.Skip(1))
                    Edges.AddRange(EdgesOf(version, after, OrderGraph.Always).Skip(1));
            }
        }
    }

    /// <summary>
    /// If a transaction read from one writer, and read another writer's value of a key that both wrote, the first writer's value was
    /// overwritten: the rules of Biswas and Enea, "On the Complexity of Checking Transactional Consistency" (2019).
    /// </summary>
    private void AddSeenWhole()
    {
        var written = new HashSet<(int Writer, int Key)>();
        foreach (var version in Keys.SelectMany(static key => key)) written.Add((version.Writer, version.Key));
        var reads = new List<(int Key, int Writer)>();
        var seen = new List<int>();
        for (var reader = 0; reader < _table.Count; reader++)
        {
            if (!_table.Committed[reader]) continue;
            ReadsOf(reader, reads);
            seen.Clear();
            if (Level == LevelBase.ReadAtomic) seen.AddRange(reads.Select(static read => read.Writer).Distinct());
            foreach (var (key, writer) in reads)
            {
                // The initial version overwrites nothing.
                foreach (var other in seen)
                    if (other != writer && other >= 0 && written.Contains((other, key)))
                        Edges.Add(new Edge(other, writer < 0 ? other : writer, EdgeKind.Ww, OrderGraph.SeenBy(reader)));
                if (Level != LevelBase.ReadAtomic && !seen.Contains(writer)) seen.Add(writer);
            }
        }
    }

    /// <summary>
    /// If a transaction had seen a write in any way, but read another write of the same key, the first write was overwritten.
    /// </summary>
    private void AddSeenBefore(DependencyGraph known)
    {
        if (CausalPast.Create(_table, known) is not { } past)
        {
            IsTooLarge = true;
            return;
        }

        _past = past;

        var writers = new Dictionary<(int Key, int Session), List<int>>();
        foreach (var version in Keys.SelectMany(static key => key).Where(static version => version.Writer >= 0))
        {
            var place = (version.Key, past.SessionOf(version.Writer));
            if (!writers.TryGetValue(place, out var ofSession)) writers.Add(place, ofSession = []);
            ofSession.Add(version.Writer);
        }

        var reads = new List<(int Key, int Writer)>();
        for (var reader = 0; reader < _table.Count; reader++)
        {
            if (!_table.Committed[reader]) continue;
            ReadsOf(reader, reads);
            foreach (var (key, writer) in reads)
            {
                for (var session = 0; session < past.Sessions; session++)
                {
                    if (!writers.TryGetValue((key, session), out var ofSession)) continue;
                    var last = past.LastSeen(reader, session, ofSession);
                    if (last < 0 || ofSession[last] is var other && other == writer) continue;
                    Edges.Add(new Edge(other, writer < 0 ? other : writer, EdgeKind.Ww, OrderGraph.SeenBy(reader)));
                }
            }
        }
    }

    /// <summary>The versions of registers that a transaction read, without its own writes.</summary>
    private void ReadsOf(int reader, List<(int Key, int Writer)> reads)
    {
        reads.Clear();
        for (var step = _table.Starts[reader]; step < _table.Starts[reader + 1]; step++)
        {
            var (key, version) = (_table.KeyOf[step], _table.Version[step]);
            if (_table.KindOf[step] != StepKind.Read || _table.KindOfKey[key] == StepKind.Append
                || version == TransactionTable.Unknown)
            {
                continue;
            }

            var writer = version == TransactionTable.Initial ? -1 : _table.TransactionOf[version];
            if (writer != reader) reads.Add((key, writer));
        }
    }
}
