using Faultline.Simulation.Disks;
using Faultline.Simulation.Faults;

namespace Faultline.Simulation.Searches;

/// <summary>
/// Draws faults that outlast the leases, timeouts and logs of Linux programs, and long periods of rare errors.
/// </summary>
/// <param name="random">Decides everything.</param>
internal sealed class LongFaults(Prng random)
{
    /// <summary>The kinds with which a node may fail for good.</summary>
    public static readonly string[] Lasting =
    [
        PartitionFault.Name, PartitionFault.Name, PartitionFault.Name, PartitionFault.Name, SlowDiskFault.Name,
        CrashFault.Name, PowerLossFault.Name,
    ];

    /// <summary>The kinds that take a node away. Those after which it keeps its memory come more often.</summary>
    public static readonly string[] Absences =
    [
        PartitionFault.Name, PartitionFault.Name, PartitionFault.Name, SlowDiskFault.Name, SlowDiskFault.Name,
        PauseFault.Name, CrashFault.Name,
    ];

    private static readonly TimeSpan Moment = TimeSpan.FromMilliseconds(50);

    /// <summary>Draws one fault of each kind.</summary>
    /// <param name="kinds">The kinds.</param>
    /// <param name="frame">The limits for the faults.</param>
    /// <param name="limits">Those of its programs.</param>
    public IEnumerable<Fault> Draw(IReadOnlyList<FaultKind> kinds, FaultFrame frame, ProgramLimits limits)
    {
        // After an outage, TCP can wait as long again before it tries next. That must not count as a failure
        // to recover.
        var longest = FaultVariation.Shorter(frame.Length * 9 / 10, limits.Recovery / 2);
        foreach (var kind in kinds.Where(static kind => !kind.DamagesDisks && kind.Needs == HostFeatures.None))
        {
            var length = random.Between(longest / 3, longest);
            var start = random.Between(frame.Start, frame.End - length);
            var draw = new FaultDraw(random, frame.Hosts, start, start + length);
            if (kind.Draw(draw) is { } fault) yield return Lengthen(fault, draw, frame);
        }
    }

    /// <summary>Draws a run in which a minority of the nodes never works properly again.</summary>
    /// <param name="ways">The kinds that may do that to them, of <see cref="Lasting"/>.</param>
    /// <param name="frame">The limits for the faults.</param>
    /// <param name="limits">Those of its programs.</param>
    public IEnumerable<Fault> DrawLasting(IReadOnlyList<string> ways, FaultFrame frame, ProgramLimits limits)
    {
        NodeId[] nodes = [.. limits.Minority > 0 ? limits.Replicas : frame.Hosts.Nodes];
        random.Shuffle<NodeId>(nodes);
        var most = limits.Minority > 0 ? Math.Min(limits.Minority, limits.MayLose) : limits.MayLose;
        foreach (var node in nodes.Take(1 + random.Below(most)))
        {
            var draw = new FaultDraw(random, frame.Hosts, random.Between(frame.Start, frame.End), frame.End);
            NodeId[] others = [.. nodes.Except([node])];
            var cut = new PartitionFault { Start = draw.Start, End = draw.End, Side = [node], Other = others };
            Fault fault = random.Pick(ways) switch
            {
                CrashFault.Name => draw.At<CrashFault>(node),
                PowerLossFault.Name => draw.At<PowerLossFault>(node),
                SlowDiskFault.Name => draw.At<SlowDiskFault>(node) with { Extra = TimeSpan.FromDays(1) },

                // It is mute, or deaf, or reaches only some of the others.
                _ => random.Below(4) switch
                {
                    0 => cut,
                    1 => cut with { OneWay = true },
                    2 => cut with { OneWay = true, Side = others, Other = [node] },
                    _ => cut with { Other = others[..1] },
                },
            };
            yield return fault with { Forever = true };
        }
    }

    /// <summary>
    /// Draws a run in which wall clocks are set by minutes or hours and stay so, and nodes restart then.
    /// </summary>
    /// <param name="restarts">The kinds with which nodes may restart.</param>
    /// <param name="frame">The limits for the faults.</param>
    public IEnumerable<Fault> DrawClockSteps(IReadOnlyList<string> restarts, FaultFrame frame)
    {
        var at = random.Between(frame.Start + (frame.Length / 8), frame.End - (frame.Length / 3));
        var nodes = random.Below(2) == 0 ? frame.Hosts.Nodes : [random.Pick(frame.Hosts.Nodes)];
        var step = TimeSpan.FromMinutes(random.Pick([2, 10, 60, 6 * 60, 24 * 60])) * random.Pick([-1, -1, 1]);
        yield return new ClockJumpFault { Start = at, End = at, Forever = true, Nodes = nodes, Jump = step };

        // Some work is done with the new time before the restart, or none.
        for (var left = restarts.Count == 0 ? 0 : 1 + random.Below(3); left > 0; left--)
        {
            var start = random.Below(3) == 0 ? at : random.Between(at, frame.End);
            var draw = new FaultDraw(random, frame.Hosts, start, FaultVariation.Shorter(start + Moment, frame.End));
            var struck = random.Pick([nodes, frame.Hosts.Nodes, [draw.OneNode()]]);
            yield return draw.Restart(random.Pick(restarts), struck);
        }
    }

    /// <summary>Draws a run in which single threads get no turn for 1 ms to 2 s, as in the chaos mode of rr.</summary>
    /// <param name="frame">The limits for the faults.</param>
    public IEnumerable<Fault> DrawStarved(FaultFrame frame)
    {
        for (var left = random.Pick([8, 16, 32, 64]); left > 0; left--)
        {
            var start = random.Between(frame.Start, frame.End);
            var length = TimeSpan.FromMilliseconds(Math.Min(2_000, 1 << random.Below(12)));
            var draw = new FaultDraw(random, frame.Hosts, start, FaultVariation.Shorter(start + length, frame.End));
            yield return draw.At<PauseFault>(draw.OneNode()) with { OneThread = true };
        }
    }

    /// <summary>
    /// Draws a run in which disks stall, and the power fails before they go on. Whatever programs confirm meanwhile
    /// is not durable. A sync is so short otherwise that a power loss seldom falls between an early answer and its end.
    /// </summary>
    /// <param name="frame">The limits for the faults.</param>
    public IEnumerable<Fault> DrawUnsynced(FaultFrame frame)
    {
        // Programs need time to start and to elect a leader in between.
        var interval = TimeSpan.FromSeconds(random.Pick([2, 3, 5]) * (frame.Hosts.Nodes.Count > 1 ? 1.5 : 1));
        for (var start = frame.Start + (interval / 3); start + (interval / 2) <= frame.End; start += interval)
        {
            // A majority, so that the others cannot make up for it, or all.
            NodeId[] nodes = [.. frame.Hosts.Nodes];
            random.Shuffle<NodeId>(nodes);
            nodes = nodes[..(random.Below(2) == 0 ? nodes.Length : (nodes.Length / 2) + 1)];
            var loss = start + TimeSpan.FromMilliseconds(100 << random.Below(4));
            var end = loss + Moment;
            Survivors? keeps = random.Below(2) == 0 ? Survivors.Nothing : null;
            yield return new SlowDiskFault { Start = start, End = end, Nodes = nodes, Stalls = true };
            yield return new PowerLossFault { Start = loss, End = end, Nodes = nodes, Keeps = keeps };
        }
    }

    /// <summary>
    /// Draws a run in which one node after another is away for seconds, while clients can still ask it. In some runs
    /// the others restart before it returns. They then have only what is on their disks, such as a snapshot in place
    /// of the entries that it lacks.
    /// </summary>
    /// <param name="ways">The kinds that the search has of <see cref="Absences"/>.</param>
    /// <param name="frame">The limits for the faults.</param>
    public IEnumerable<Fault> DrawAbsences(IReadOnlyList<string> ways, FaultFrame frame)
    {
        var way = random.Pick(ways);
        var restarts = way != SlowDiskFault.Name && ways.Contains(CrashFault.Name) && random.Below(3) > 0;
        NodeId[] nodes = [.. frame.Hosts.Nodes];
        random.Shuffle<NodeId>(nodes);
        for (var (start, turn) = (frame.Start + Seconds(0, 1), 0); start < frame.End; turn++)
        {
            var node = nodes[turn % nodes.Length];
            var end = FaultVariation.Shorter(start + Seconds(2, restarts ? 5 : 9), frame.End);
            var (draw, others) = (new FaultDraw(random, frame.Hosts, start, end), nodes.Except([node]).ToArray());
            yield return way switch
            {
                PartitionFault.Name => new PartitionFault { Start = start, End = end, Side = [node], Other = others },
                SlowDiskFault.Name => draw.At<SlowDiskFault>(node) with { Stalls = true },
                PauseFault.Name => draw.At<PauseFault>(node),
                _ => draw.At<CrashFault>(node),
            };
            var restart = random.Between(start + ((end - start) / 2), end);
            var back = FaultVariation.Shorter(restart + Moment, frame.End);
            if (restarts) yield return new CrashFault { Start = restart, End = back, Nodes = others };
            start = end + (restarts ? Seconds(2, 4) : Seconds(0, 1));
        }
    }

    private TimeSpan Seconds(int least, int most) =>
        random.Between(TimeSpan.FromSeconds(least), TimeSpan.FromSeconds(most));

    private Fault Lengthen(Fault fault, FaultDraw draw, FaultFrame frame)
    {
        var rare = new Chance(1_000 << random.Below(6));
        return fault switch
        {
            SlowDiskFault disk => disk with { Times = null, Stalls = true },
            IoErrorFault error => error with { Start = frame.Start, End = frame.End, Chance = rare },
            LossFault loss => loss with { Start = frame.Start, End = frame.End, Chance = rare },
            ConnectionResetFault reset => reset with { Start = frame.Start, End = frame.End, Chance = rare },

            // The others have to go on meanwhile, or nobody falls behind.
            PartitionFault when frame.Hosts.Nodes.Count > 1 =>
                PartitionFault.Create(draw, draw.OneNode()) with { Aim = fault.Aim },
            PowerLossFault loss => loss with { Nodes = [draw.OneNode()], AtWrite = false },
            PauseFault pause => pause with { OneThread = random.Below(2) == 0 },
            _ => fault,
        };
    }
}
