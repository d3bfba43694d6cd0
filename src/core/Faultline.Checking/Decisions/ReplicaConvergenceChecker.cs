using System.Globalization;
using Faultline.Checking.Verdicts;
using Faultline.Model.Collections;

namespace Faultline.Checking.Decisions;

/// <summary>
/// Checks convergence: within a bound after a write or the last fault, all replicas of the key have that version or a newer one.
/// </summary>
/// <remarks>
/// Uses the versions that nodes report (<see cref="NodeEventKind.Stored"/>), so it also covers replicas that no client reads.
/// </remarks>
/// <param name="healed">The end of the last fault; zero if there was none.</param>
/// <param name="bound">The maximum time that replicas may differ.</param>
/// <param name="end">The end of the run.</param>
/// <param name="lost">Nodes that failed permanently and are not checked.</param>
public sealed class ReplicaConvergenceChecker(TimeSpan healed, TimeSpan bound, TimeSpan end, IReadOnlySet<NodeId> lost) : INodeEventChecker
{
    private readonly Dictionary<ulong, Key> _keys = [];
    private (TimeSpan Time, string Words)? _first;
    private TimeSpan _longest;
    private long _versions;

    /// <inheritdoc />
    public void Observe(NodeId node, TimeSpan time, in NodeEvent nodeEvent)
    {
        if (nodeEvent.Kind != NodeEventKind.Stored) return;
        if (!_keys.TryGetValue(nodeEvent.Digest, out var key)) _keys.Add(nodeEvent.Digest, key = new Key());
        if (nodeEvent.Text is { } replicas && replicas != key.Replicas) key.Move(replicas, time);
        var isKnown = key.Has.TryGetValue(node, out var before);
        key.Has[node] = nodeEvent.Index;
        if (nodeEvent.Index == 0)
        {
            // All replicas have agreed to discard this version, so no replica needs it any more.
            key.Forgotten = Math.Max(key.Forgotten, before);
            return;
        }

        // A node that has just become a replica of the key is checked only at the end of the run.
        if (isKnown) Judge(node, nodeEvent.Digest, key, before, time, nodeEvent.Index);
        if (key.Versions.Count > 0 && key.Versions[^1].Index >= nodeEvent.Index) return;
        key.Versions.Add((nodeEvent.Index, time));
        _versions++;
    }

    /// <inheritdoc />
    public CheckResult Conclude(History history)
    {
        foreach (var (hash, key) in _keys)
            foreach (var name in key.Replicas.Split(' ', StringSplitOptions.RemoveEmptyEntries))
                if (NodeId.TryParse(name, out var node) && !lost.Contains(node))
                    Judge(node, hash, key, key.Has.GetValueOrDefault(node), end, long.MaxValue);
        if (_first is { } first) return new CheckResult(Verdict.Broken, first.Words) { ShownAt = first.Time };
        return _versions == 0
            ? new CheckResult(Verdict.Undecided, "no replica stored a value")
            : new CheckResult(Verdict.Held, $"{Figures.Count(_versions, "version")} of {Figures.Count(_keys.Count, "key")}, each "
                + $"on all replicas within {Words.Seconds(_longest)}");
    }

    /// <summary>
    /// Checks whether a node received the version after <paramref name="has"/>, if there is one up to <paramref name="upTo"/>, in time.
    /// </summary>
    private void Judge(NodeId node, ulong hash, Key key, long has, TimeSpan now, long upTo)
    {
        var next = key.FirstAfter(Math.Max(has, key.Forgotten));
        if (next == key.Versions.Count || key.Versions[next].Index > upTo) return;
        var (index, since) = key.Versions[next];
        if (since < healed) since = healed;
        if (key.Joined.TryGetValue(node, out var joined) && since < joined) since = joined;
        if (now - since <= bound)
        {
            if (upTo != long.MaxValue && now - since > _longest) _longest = now - since;
            return;
        }

        if (_first?.Time <= since + bound) return;
        _first = (since + bound, string.Create(
            CultureInfo.InvariantCulture,
            $"{node} did not have version {index} of the key with hash {hash:x16} {Words.Seconds(bound)} after {Words.Seconds(since)}; "
            + $"{(upTo == long.MaxValue ? "it never received it" : $"it received this or a newer version at {Words.Seconds(now)}")}"));
    }

    private sealed class Key
    {
        /// <summary>Each version that was the newest when it first appeared, with the time.</summary>
        public List<(long Index, TimeSpan Since)> Versions { get; } = [];

        public Dictionary<NodeId, long> Has { get; } = [];

        public string Replicas { get; private set; } = "";

        /// <summary>The time at which each node last became a replica of the key, except for the initial replicas.</summary>
        public Dictionary<NodeId, TimeSpan> Joined { get; } = [];

        public long Forgotten { get; set; }

        /// <summary>Records that the key has moved to other replicas.</summary>
        public void Move(string replicas, TimeSpan time)
        {
            var before = Replicas.Split(' ', StringSplitOptions.RemoveEmptyEntries);
            Replicas = replicas;
            if (before.Length == 0) return;
            foreach (var name in replicas.Split(' ').Except(before))
                if (NodeId.TryParse(name, out var node))
                    Joined[node] = time;
        }

        public int FirstAfter(long index) => Versions.CountWhile(index, static (version, index) => version.Index <= index);
    }
}
