using Faultline.Simulation.Faults;

namespace Faultline.Simulation.Searches;

/// <summary>
/// Draws runs in which just enough nodes can reach each other, and which ones changes again and again. Often a node that belongs to both
/// the old and the new majority fails at that moment.
/// </summary>
/// <remarks>
/// Agreement depends on the nodes that any two majorities share. Independent faults hardly ever leave the smallest possible majority,
/// then another one, and strike a node that they share in between.
/// </remarks>
/// <param name="kinds">The kinds of faults, each with the time that it lasts.</param>
/// <param name="random">Decides everything.</param>
internal sealed class ChangingMajority(IReadOnlyList<FaultKind> kinds, Prng random)
{
    /// <summary>
    /// The kinds that take nodes away, of which a run uses one. After a partition or a pause an old leader may still answer, and a power
    /// loss also undoes what was not yet durable.
    /// </summary>
    private static readonly string[] Away =
    [
        PartitionFault.Name, PartitionFault.Name, PartitionFault.Name, PartitionFault.Name, PowerLossFault.Name, PowerLossFault.Name,
        PauseFault.Name, PauseFault.Name, CrashFault.Name,
    ];

    /// <summary>The failures of shared nodes.</summary>
    private static readonly string[] Failures =
    [
        PowerLossFault.Name, PowerLossFault.Name, PowerLossFault.Name, PowerLossFault.Name, CrashFault.Name, PauseFault.Name,
        DiskCorruptionFault.Name, DiskCorruptionFault.Name,
    ];

    /// <summary>The mean times between two changes, as multiples of the shortest fault.</summary>
    private static readonly int[] Paces = [12, 25, 50, 100];

    /// <summary>Whether it decides itself when faults of a kind strike.</summary>
    public static bool Uses(string kind) => Away.Contains(kind) || Failures.Contains(kind);

    /// <summary>Draws the faults of a run.</summary>
    /// <param name="frame">The limits for the faults.</param>
    /// <param name="liars">
    /// Whether nodes lie between two changes. All nodes are there for a while then, and no disk is damaged: a liar together with such a
    /// node can be more than a system tolerates.
    /// </param>
    /// <returns>The faults; none if the system cannot lose a node, or no kind takes nodes away.</returns>
    public IEnumerable<Fault> Draw(FaultFrame frame, bool liars)
    {
        FaultKind[] away = [.. Away.SelectMany(Asked)];
        var (members, most) = (frame.Hosts.Members, frame.MayBeAway ?? frame.Tolerance.LostNodes);
        if (most == 0 || away.Length == 0 || members.Count < 2) yield break;
        var way = random.Pick(away);
        var delays = random.Below(3) == 0;
        var timersLast = random.Below(2) == 0;

        // A process that pauses for long loses its connections. Then nothing tells it what has happened meanwhile.
        var isCutOff = way.Name == PauseFault.Name && Asked(PartitionFault.Name).Any() && random.Below(2) == 0;
        var longest = FaultVariation.Shorter(way.Longest, 2 * random.Pick(Paces) * way.Shortest);
        var failures = new SharedFailures(
            [.. Failures.Where(name => !liars || name != DiskCorruptionFault.Name).SelectMany(Asked)], random, frame);
        NodeId[] gone = [];
        for (var start = frame.Start; start + way.Shortest < frame.End;)
        {
            var end = FaultVariation.Shorter(start + random.Between(way.Shortest, longest), frame.End);
            NodeId[] others = [.. members.Except(gone)];
            random.Shuffle<NodeId>(others);
            foreach (var fault in gone.Length == 0 ? [] : failures.At(start, others[Math.Min(most, others.Length)..])) yield return fault;

            // Spare machines may have become members.
            gone = [.. others.Take(most), .. frame.Hosts.Nodes.Except(members).Where(_ => random.Below(2) == 0)];
            if (isCutOff || way.Name == PartitionFault.Name)
            {
                yield return new PartitionFault
                {
                    Start = start,
                    End = end,
                    Side = gone,
                    Other = [.. frame.Hosts.Nodes.Except(gone)],
                    Delays = delays && !isCutOff,
                };
            }

            if (way.Name == PauseFault.Name)
                yield return new PauseFault { Start = start, End = end, Nodes = gone, TimersLast = timersLast };
            if (way.Name == PowerLossFault.Name) yield return new PowerLossFault { Start = start, End = end, Nodes = gone };
            if (way.Name == CrashFault.Name) yield return new CrashFault { Start = start, End = end, Nodes = gone };
            start = liars ? end + random.Between(way.Shortest, longest) : end;
        }
    }

    /// <summary>
    /// The kind of a name, if the user has asked for it. A power loss does what a crash does, and more, so it takes its place.
    /// </summary>
    private IEnumerable<FaultKind> Asked(string name) =>
        kinds.Where(kind => kind.Name == name && (name != CrashFault.Name || kinds.All(static other => other.Name != PowerLossFault.Name)));

    /// <summary>The failures of nodes that belong to both majorities, in one run.</summary>
    private sealed class SharedFailures
    {
        private readonly Prng _random;
        private readonly FaultFrame _frame;
        private readonly FaultKind[] _kinds;
        private readonly int _percent;
        private readonly NodeId[] _victims;

        public SharedFailures(FaultKind[] kinds, Prng random, FaultFrame frame)
        {
            (_random, _frame) = (random, frame);

            // Most runs have one kind of failure, because one can hide the effect of another. A node with a damaged disk starts anew, which
            // hides most others.
            random.Shuffle<FaultKind>(kinds);
            _kinds = kinds[..Math.Min(1, kinds.Length)];
            if (random.Below(4) == 0 && _kinds is [var first] && first.Name != DiskCorruptionFault.Name)
                _kinds = [.. kinds.Where(static kind => kind.Name != DiskCorruptionFault.Name)];
            _percent = kinds.Length == 0 ? 0 : random.Pick([0, 50, 100, 100]);
            _victims = [.. frame.Hosts.Members];
            random.Shuffle<NodeId>(_victims);
            _victims = _victims[..Math.Min(frame.Tolerance.DamagedDisks, _victims.Length)];
        }

        /// <summary>The failure at a change of the majority, if there is one.</summary>
        public IEnumerable<Fault> At(TimeSpan change, NodeId[] shared)
        {
            if (shared.Length == 0 || _random.Below(100) >= _percent) yield break;
            var (kind, node) = (_random.Pick(_kinds), _random.Pick(shared));

            // Shortly before the change, so that nothing undoes the harm in between; or after it, when a leader is elected. A power loss
            // waits for a write that can be lost.
            var isBefore = _random.Below(2) == 0;
            var distance = kind.Shortest / (1 << _random.Below(6));
            var start = isBefore ? change - distance : change + (distance * _random.Below(8));
            var end = start + (kind.Shortest * _random.Pick<int>(isBefore ? [1, 2, 4, 20] : [4, 20, 40]) * (1 + _random.Below(4)) / 4);
            if (start < _frame.Start || end > _frame.End) yield break;
            if (kind.Name == DiskCorruptionFault.Name)
            {
                if (_victims.Length == 0) yield break;
                node = _random.Pick(_victims);
                yield return DiskCorruptionFault.Draw(new FaultDraw(_random, _frame.Hosts, start, end) { Victims = [node] });
            }

            yield return kind.Name switch
            {
                PauseFault.Name => new PauseFault { Start = start, End = end, Nodes = [node] },
                PowerLossFault.Name => new PowerLossFault { Start = start, End = end, Nodes = [node], AtWrite = true },
                _ => new CrashFault { Start = start, End = end, Nodes = [node] },
            };
        }
    }
}
