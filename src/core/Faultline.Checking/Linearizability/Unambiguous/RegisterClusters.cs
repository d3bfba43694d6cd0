using Faultline.Checking.Graphs;
using Faultline.Checking.Linearizability.Search;

namespace Faultline.Checking.Linearizability.Unambiguous;

/// <summary>
/// Groups the operations of a register by value. A cluster consists of the operation that wrote a value and all operations that found it.
/// If a compare-and-set replaced the value, the cluster of the new value follows.
/// </summary>
/// <remarks>
/// <para>Cluster 0 belongs to the initial value. A write whose value was never found has its own cluster.</para>
/// <para>
/// An operation with an unknown outcome is in a cluster only if its value was found. All others can be omitted from any legal order: the
/// previous value then simply remains until the next write, and no operation in between found the omitted value.
/// </para>
/// </remarks>
internal sealed class RegisterClusters
{
    /// <summary>No operation, or no cluster.</summary>
    public const int None = -1;

    private const int AtStart = -2;
    private const int Several = -3;

    private readonly RegisterPart _part;
    private readonly int[] _writerOf;
    private readonly int[] _finderOf;
    private readonly int[] _clusterOf;
    private readonly int[] _writers;
    private readonly int[] _next;
    private readonly int[] _previous;
    private readonly Groups _readers;

    private RegisterClusters(RegisterPart part, int[] writerOf, int[] finderOf)
    {
        _part = part;
        _writerOf = writerOf;
        _finderOf = finderOf;
        _clusterOf = new int[finderOf.Length];
        Array.Fill(_clusterOf, None);
        _writers = FindWriters();
        _next = new int[Count];
        _previous = new int[Count];
        Array.Fill(_next, None);
        Array.Fill(_previous, None);
        Link();
        _readers = FindReaders();
    }

    /// <summary>The number of clusters.</summary>
    public int Count => _writers.Length;

    /// <summary>The number of operations in clusters.</summary>
    public int Operations => _writers.Length - 1 + _readers.Members;

    /// <summary>An operation that found a value that was never written, or <see cref="None"/>.</summary>
    public int FoundUnwritten { get; private set; } = None;

    /// <summary>Two operations that both replaced the same value, or <see cref="None"/>.</summary>
    public (int First, int Second) TookTwice { get; private set; } = (None, None);

    /// <summary>Groups the operations; null if the writer of a found value is ambiguous.</summary>
    public static RegisterClusters? From(RegisterPart part)
    {
        var values = part.Initial + 1;
        foreach (var operation in part.Operations)
        {
            // A compare-and-set that found a different value could belong to any other cluster.
            if (operation.Rule == ReadRule.NotEqual || operation is { Rule: ReadRule.None, Writes: false }) return null;
            values = Math.Max(values, Math.Max(operation.Read, operation.Written) + 1);
        }

        var writerOf = WritersOf(part, values);
        return FindersOf(part, writerOf) is { } finderOf ? new RegisterClusters(part, writerOf, finderOf) : null;
    }

    /// <summary>Whether an operation changes the value. One that replaces a value by itself is a read.</summary>
    public static bool Changes(in RegisterOperation operation) =>
        operation.Writes && (operation.Rule == ReadRule.None || operation.Read != operation.Written);

    /// <summary>The operation that wrote the value of a cluster; <see cref="None"/> for the initial value.</summary>
    public int Writer(int cluster) => _writers[cluster];

    /// <summary>The cluster of the value that replaced this one by compare-and-set, or <see cref="None"/>.</summary>
    public int Next(int cluster) => _next[cluster];

    /// <summary>The cluster of the value that this one replaced by compare-and-set, or <see cref="None"/>.</summary>
    public int Previous(int cluster) => _previous[cluster];

    /// <summary>The operations that found the value and did not change it, in the order of their invocations.</summary>
    public ReadOnlySpan<int> Readers(int cluster) => _readers.Of(cluster);

    /// <summary>The operation that wrote a value that was found; <see cref="None"/> for the initial value.</summary>
    public int WriterOf(int value) => _writers[_clusterOf[value]];

    /// <summary>
    /// Operations that prove that one with an unknown outcome took effect: one that found its value and, if that one's outcome is also
    /// unknown, the proof for it.
    /// </summary>
    public IEnumerable<int> FindersOf(int unknown)
    {
        while (_part.Timeline.Returns[unknown] == Timeline.Never)
            yield return unknown = _finderOf[_part.Operations[unknown].Written];
    }

    /// <summary>Finds a cycle of operations in which each found the value of the previous one; null if there is none.</summary>
    public List<int>? FindCircle()
    {
        var isInChain = new bool[Count];
        for (var head = 0; head < Count; head++)
        {
            if (_previous[head] != None) continue;
            for (var cluster = head; cluster != None; cluster = _next[cluster]) isInChain[cluster] = true;
        }

        var first = Array.IndexOf(isInChain, false);
        if (first < 0) return null;
        var circle = new List<int> { _writers[first] };
        for (var cluster = _next[first]; cluster != first; cluster = _next[cluster]) circle.Add(_writers[cluster]);
        return circle;
    }

    /// <summary>The operation that wrote each numbered value.</summary>
    private static int[] WritersOf(RegisterPart part, int values)
    {
        var writerOf = new int[values];
        Array.Fill(writerOf, None);
        writerOf[part.Initial] = AtStart;
        for (var i = 0; i < part.Operations.Length; i++)
        {
            if (!Changes(part.Operations[i])) continue;
            ref var writer = ref writerOf[part.Operations[i].Written];
            writer = writer == None ? i : Several;
        }

        return writerOf;
    }

    /// <summary>An operation that certainly found each value; null if a found value has several writers.</summary>
    private static int[]? FindersOf(RegisterPart part, int[] writerOf)
    {
        var finderOf = new int[writerOf.Length];
        Array.Fill(finderOf, None);
        for (var i = 0; i < part.Operations.Length; i++)
        {
            if (part.Timeline.Returns[i] == Timeline.Never) continue;

            // If an unknown compare-and-set's value was found, it took effect and therefore found its expected value.
            for (var finder = i; finder >= 0 && part.Operations[finder].Rule == ReadRule.Equal;)
            {
                var value = part.Operations[finder].Read;
                if (finderOf[value] != None) break;
                finderOf[value] = finder;
                finder = writerOf[value];
                if (finder == Several) return null;
            }
        }

        return finderOf;
    }

    private bool TookEffect(int i) =>
        _part.Timeline.Returns[i] != Timeline.Never || (Changes(_part.Operations[i]) && _finderOf[_part.Operations[i].Written] != None);

    private int[] FindWriters()
    {
        var writers = new List<int> { None };
        if (_writerOf[_part.Initial] == AtStart) _clusterOf[_part.Initial] = 0;
        for (var i = 0; i < _part.Operations.Length; i++)
        {
            if (!Changes(_part.Operations[i]) || !TookEffect(i)) continue;
            var value = _part.Operations[i].Written;
            if (_finderOf[value] != None) _clusterOf[value] = writers.Count;
            writers.Add(i);
        }

        return [.. writers];
    }

    private void Link()
    {
        for (var cluster = 1; cluster < Count; cluster++)
        {
            var writer = _writers[cluster];
            if (_part.Operations[writer].Rule == ReadRule.None) continue;
            var source = ClusterFoundBy(writer);
            if (source == None) continue;
            if (_next[source] != None)
            {
                TookTwice = (_writers[_next[source]], writer);
                continue;
            }

            _next[source] = cluster;
            _previous[cluster] = source;
        }
    }

    private Groups FindReaders()
    {
        var clusters = new int[_part.Operations.Length];
        for (var i = 0; i < clusters.Length; i++) clusters[i] = !Changes(_part.Operations[i]) && TookEffect(i) ? ClusterFoundBy(i) : None;
        return new Groups(Count, clusters);
    }

    private int ClusterFoundBy(int finder)
    {
        var cluster = _clusterOf[_part.Operations[finder].Read];
        if (cluster == None && FoundUnwritten == None) FoundUnwritten = finder;
        return cluster;
    }
}
