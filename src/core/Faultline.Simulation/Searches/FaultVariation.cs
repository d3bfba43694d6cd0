using Faultline.Simulation.Faults;
using Faultline.Simulation.Moments;
using Faultline.Simulation.Networks;

namespace Faultline.Simulation.Searches;

/// <summary>The limits for the faults of a run.</summary>
/// <param name="Hosts">The hosts that they can strike.</param>
/// <param name="Start">The earliest time for a fault.</param>
/// <param name="End">The time by which all faults must have healed.</param>
public sealed record FaultFrame(Cluster Hosts, TimeSpan Start, TimeSpan End)
{
    /// <summary>The network; null for a mesh.</summary>
    public NetworkGraph? Graph { get; init; }

    /// <summary>The faults that the system tolerates.</summary>
    public FaultTolerance Tolerance { get; init; } = new();

    /// <summary>Whether there is one fault of a kind at a time, as ordinary seeds have it.</summary>
    public bool HasOneOfAKind { get; init; }

    /// <summary>The number of nodes that a changing majority leaves out; null for those that may be lost.</summary>
    internal int? MayBeAway { get; init; }

    /// <summary>The limits for Linux programs; null for other hosts.</summary>
    internal ProgramLimits? Programs { get; init; }

    /// <summary>The time between both.</summary>
    public TimeSpan Length => End - Start;
}

/// <summary>Draws the faults of runs for a search, and changes them.</summary>
/// <param name="kinds">The kinds of faults, each with the time that it lasts.</param>
/// <param name="random">Decides everything.</param>
public sealed class FaultVariation(IReadOnlyList<FaultKind> kinds, Prng random)
{
    /// <summary>The maximum number of faults after which none are added.</summary>
    private const int MaxFaults = 200;

    /// <summary>A small number of kinds, which leaves room for many faults of each.</summary>
    private const int FewKinds = 6;

    /// <summary>The least number of faults in a run, more or less, however many kinds there are.</summary>
    private const int FewFaults = 20;

    /// <summary>
    /// Most faults last for at most this part of the time, so that the system recovers in between and is struck in the middle of that.
    /// </summary>
    private const int ShortShare = 16;

    /// <summary>The maximum number of moments in a run at which several faults come close together.</summary>
    private const int MaxBursts = 8;

    /// <summary>The maximum distance between these faults, in milliseconds: about the time of an election.</summary>
    private const int BurstMilliseconds = 500;

    /// <summary>Lies without false content. Other faults have the same effect: nodes that are cut off or slow.</summary>
    private static readonly string[] Omissions = [SilentFault.Name, SilentTowardsFault.Name, HeldBackFault.Name];

    private readonly ChangingMajority _majority = new(kinds, random);
    private readonly AimedFaults _aimed = new(random);
    private readonly SortedDictionary<string, (Moment Moment, long Count)> _moments = new(StringComparer.Ordinal);

    /// <summary>The kinds of faults.</summary>
    internal IReadOnlyList<FaultKind> Kinds => kinds;

    private ProgramStrategies Programs => field ??= new(kinds, this, _aimed, random);

    /// <summary>Learns the moments of a run for which faults could have waited.</summary>
    public void Learn(IEnumerable<(Moment Moment, long Count)> moments)
    {
        foreach (var (moment, count) in moments)
        {
            _aimed.Learn(moment, count);
            if (moment.IsPoint || moment.Event is Moment.Prints or Moment.Ack) continue;
            _moments[moment.ToString()] = (moment, _moments.GetValueOrDefault(moment.ToString()).Count + count);
        }
    }

    /// <summary>
    /// Draws a run in which the majority changes again and again (<see cref="ChangingMajority"/>). Some runs add other faults, all of one
    /// group, such as slow links. Lies are added most often: they are only among the kinds if the user has asked for them.
    /// </summary>
    /// <returns>The faults; empty if the system has no majorities.</returns>
    public FaultPlan DrawChangingMajority(ulong seed, FaultFrame frame)
    {
        FaultKind[] others = [.. kinds.Where(static kind => !ChangingMajority.Uses(kind.Name))];
        string[] groups = [.. others.Select(static kind => kind.Group).Distinct()];
        var group = random.Below(4) > 0 && groups.Contains(FaultKinds.Lies) ? FaultKinds.Lies
            : random.Below(3) == 0 && groups.Length > 0 ? random.Pick(groups)
            : null;
        Fault[] changes = [.. _majority.Draw(frame, liars: group == FaultKinds.Lies)];
        if (changes.Length == 0 || group is null) return Possible(changes, frame);
        if (group == FaultKinds.Lies) return Possible(changes.Concat(LiesBetween(changes, frame)), frame);
        others = [.. others.Where(kind => kind.Group == group)];
        random.Shuffle<FaultKind>(others);
        var part = frame.Length / 4;
        others = [.. others.Take(1 + random.Below(4)).Select(kind => Fit(kind, frame, part) with { MeanPause = part })];
        var added = FaultPlan.Draw(others, seed, frame.Hosts, frame.Start, frame.End, frame.Tolerance, frame.Graph);
        return Possible(changes.Concat(added.Faults), frame);
    }

    /// <summary>
    /// Lies while all nodes are there. A liar and a missing node together can be more than a system tolerates. It then stops, and nobody
    /// hears the lies.
    /// </summary>
    private IEnumerable<Fault> LiesBetween(Fault[] outages, FaultFrame frame)
    {
        FaultKind[] lies = [.. kinds.Where(static kind => kind.Group == FaultKinds.Lies && !Omissions.Contains(kind.Name))];
        random.Shuffle<FaultKind>(lies);
        lies = lies[..Math.Min(lies.Length, 2 + random.Below(4))];
        NodeId[] liars = [random.Pick(frame.Hosts.Members)];
        var from = frame.Start;
        foreach (var outage in outages.OrderBy(static outage => outage.Start))
        {
            foreach (var lie in lies)
            {
                if (outage.Start - from < lie.Shortest) continue;
                var draw = new FaultDraw(random, frame.Hosts, from, outage.Start) { Liars = liars };
                if (lie.Draw(draw) is { } told) yield return told;
            }

            if (outage.End > from) from = outage.End;
        }
    }

    /// <summary>Draws the faults of a new run.</summary>
    public FaultPlan Draw(ulong seed, FaultFrame frame)
    {
        if (frame.Programs is not null)
            return Draw(random.PickWeighted(StrategiesFor(frame), static entry => entry.Share).Strategy, seed, frame);
        if (kinds.Count == 0) return FaultPlan.Empty;

        // A swarm: faults that are left out of a run cannot hide bugs that the others reveal.
        FaultKind[] some = [.. kinds];
        random.Shuffle<FaultKind>(some);
        var most = random.Pick([FewKinds, FewKinds, 2 * FewKinds, some.Length]);
        return DrawAtRandom(some[..Math.Min(some.Length, 1 + random.Below(most))], seed, frame);
    }

    /// <inheritdoc cref="ProgramStrategies.Possible"/>
    internal List<(Strategy Strategy, int Share)> StrategiesFor(FaultFrame frame) => Programs.Possible(frame);

    /// <inheritdoc cref="ProgramStrategies.Draw"/>
    internal FaultPlan Draw(Strategy strategy, ulong seed, FaultFrame frame) =>
        Possible(Programs.Draw(strategy, seed, frame), frame);

    internal FaultPlan DrawAtRandom(FaultKind[] some, ulong seed, FaultFrame frame)
    {
        var longest = frame.Length / (random.Below(4) == 0 ? 2 : ShortShare);
        var pause = frame.Length * some.Length / (FewFaults * random.Pick([1, 2, 4]));
        some = [.. some.Select(kind => Fit(kind, frame, longest) with { MeanPause = pause })];
        var plan = FaultPlan.Draw(some, seed, frame.Hosts, frame.Start, frame.End, frame.Tolerance, frame.Graph);

        // Rare bugs need several things at one moment: some runs have their faults in bursts, or let them wait for events.
        TimeSpan[] bursts = [.. Enumerable.Range(0, 1 + random.Below(MaxBursts)).Select(_ => random.Between(frame.Start, frame.End))];
        var (together, waiting) = (random.Pick([0, 60, 60]), random.Pick([0, 40, 80]));
        return Possible(
            plan.Faults
                .Select(fault => random.Below(100) < together ? InBurst(fault, random.Pick(bursts), frame) : fault)
                .Select(fault => random.Below(100) < waiting ? Waiting(fault, frame) : fault),
            frame);
    }

    /// <summary>Changes one thing in a list of faults.</summary>
    /// <param name="faults">The faults.</param>
    /// <param name="others">The faults of another run, one of which may be added.</param>
    /// <param name="frame">The limits for the faults.</param>
    public void Change(List<Fault> faults, IReadOnlyList<Fault> others, FaultFrame frame)
    {
        if (frame is { Programs: not null, Length.Ticks: > 0 } && faults.Count < MaxFaults && random.Below(3) == 0
            && kinds.Where(_aimed.CanAim).ToList() is [_, ..] aimable)
        {
            if (_aimed.DrawOne(random.Pick(aimable), frame) is { } aimed) faults.Add(aimed);
            return;
        }

        var at = faults.Count == 0 ? -1 : random.Below(faults.Count);
        switch (random.Below(8))
        {
            case 0 when at >= 0:
            case var _ when faults.Count >= MaxFaults:
                faults.RemoveAt(at);
                break;
            case 1 when others.Count > 0:
                faults.Add(random.Pick(others));
                break;
            case 2 or 3 when at >= 0:
                faults[at] = Waiting(faults[at], frame);
                break;
            case 4 when at >= 0:
                faults[at] = Moved(faults[at], frame);
                break;

            // A node of another role may not have the same action.
            case 5 when at >= 0 && faults[at] is HostFault { Nodes.Count: 1 } fault and not ActionFault:
                faults[at] = fault with { Nodes = [random.Pick(frame.Hosts.Nodes)] };
                break;
            default:
                if (New(frame) is { } added) faults.Add(added);
                break;
        }
    }

    /// <summary>The faults that can happen together in a run, without those that would leave too few nodes for good.</summary>
    /// <param name="faults">The faults.</param>
    /// <param name="frame">The limits for the faults.</param>
    /// <param name="duration">The duration of the run; null if it is long enough.</param>
    public static FaultPlan Possible(IEnumerable<Fault> faults, FaultFrame frame, TimeSpan? duration = null)
    {
        var (plan, active) = (new List<Fault>(), new List<Fault>());
        var mayLose = frame.Programs?.MayLose ?? frame.Tolerance.LostNodes;
        if (frame.Programs is { } limits) faults = faults.Select(limits.Narrow).OfType<Fault>();
        foreach (var fault in faults.OrderBy(static fault => fault.Start))
        {
            // Only the active ones can clash with it. A look at the whole plan for each fault would take longer than the run.
            active.RemoveAll(earlier => earlier.End <= fault.Start);
            if (active.Exists(earlier => (frame.HasOneOfAKind && earlier.Kind == fault.Kind) || fault.Clash(earlier) is not null)) continue;
            if (new FaultPlan([fault]).Validate(frame.Hosts, duration, frame.Graph) is not null) continue;
            if (fault.Forever && new FaultPlan([.. plan, fault]).Lost.Count() > mayLose) continue;
            plan.Add(fault);
            active.Add(fault);
        }

        return new FaultPlan(plan);
    }

    /// <summary>A kind whose faults end in time.</summary>
    private static FaultKind Fit(FaultKind kind, FaultFrame frame, TimeSpan? most = null)
    {
        var longest = Shorter(kind.Longest, most ?? (frame.Length / 2));
        return kind with { Shortest = Shorter(kind.Shortest, longest), Longest = longest };
    }

    internal static TimeSpan Shorter(TimeSpan one, TimeSpan other) => one < other ? one : other;

    internal Fault? New(FaultFrame frame)
    {
        if (kinds.Count == 0 || frame.Length <= TimeSpan.Zero) return null;
        var kind = Fit(random.Pick(kinds), frame);
        var from = frame.Start + new TimeSpan(random.Below(frame.Length.Ticks));
        var drawn = FaultPlan.Draw(
            [kind with { MeanPause = kind.Shortest }], random.NextUInt64(), frame.Hosts, from, frame.End, frame.Tolerance,
            frame.Graph).Faults;
        if (drawn.Count == 0) return null;
        return random.Below(2) == 0 ? Waiting(drawn[0], frame) : drawn[0];
    }

    /// <summary>
    /// The fault, but striking at a moment that has come in runs before, or for a fault of links or a lie, aimed at one type of message.
    /// </summary>
    private Fault Waiting(Fault fault, FaultFrame frame)
    {
        if (_moments.Count == 0 || fault.Forever || fault.NotYetThere.Count > 0) return fault;
        var (moment, seen) = NextMoment();
        if (fault is LinkFault or OccasionalLie && moment.Event is Moment.Message or Moment.Arrival && random.Below(2) == 0)
            return AimedAt(moment.Type!, fault);

        // Usually it happens to the struck node: a newly elected leader crashes, or is cut off.
        if (random.Below(4) > 0) moment = moment with { Node = StruckBy(fault) ?? random.Pick(frame.Hosts.Nodes) };
        if (moment.Event is Moment.Message or Moment.Arrival && random.Below(4) == 0 && moment.Node is { } from)
            moment = moment with { Peer = random.Pick([.. frame.Hosts.Nodes.Where(other => other != from).DefaultIfEmpty(from)]) };
        if (seen > 1 && random.Below(3) == 0) moment = moment with { Count = 1 + random.Below(1 << random.Below(8)) };
        var start = frame.Start + new TimeSpan(random.Below(Math.Max(1, frame.Length.Ticks * 3 / 4)));
        if (start >= frame.End) return fault;
        var kind = KindOf(fault);
        var longest = Shorter(kind?.Longest ?? TimeSpan.MaxValue, (frame.End - start) / 2);
        var shortest = kind?.Shortest ?? fault.End - fault.Start;
        var lasts = longest > shortest
            ? random.Between(shortest, random.Below(2) == 0 ? longest : Shorter(longest, shortest + (longest / 10)))
            : longest;
        return fault with { Start = start, End = random.Between(start + lasts, frame.End), When = moment, Lasts = lasts };
    }

    /// <summary>The fault, but only in messages of one type, and often in all of them.</summary>
    private Fault AimedAt(string type, Fault fault)
    {
        Chance? always = random.Below(2) == 0 ? Chance.Always : null;
        return fault switch
        {
            LinkFault link => link with { Message = type, Chance = always ?? link.Chance },
            OccasionalLie lie => lie with { Message = type, Chance = always ?? lie.Chance },
            _ => fault,
        };
    }

    /// <summary>The node that a fault is about; null if it is about several.</summary>
    private static NodeId? StruckBy(Fault fault) => fault switch
    {
        HostFault { Nodes: [var node] } => node,
        PartitionFault { Side: var side } => side.Where(static host => !host.IsClient).Cast<NodeId?>().FirstOrDefault(),
        _ => null,
    };

    /// <summary>Draws a moment. Rare events are as likely as frequent ones: elections are few beside heartbeats.</summary>
    private (Moment Moment, long Count) NextMoment()
    {
        string[] events = [.. _moments.Values.Select(static known => known.Moment.Event).Distinct()];
        var name = random.Pick(events);
        return random.Pick([.. _moments.Values.Where(known => known.Moment.Event == name)]);
    }

    private Fault InBurst(Fault fault, TimeSpan burst, FaultFrame frame)
    {
        var length = fault.End - fault.Start;
        var start = burst + TimeSpan.FromMilliseconds(random.Below(1 + random.Below(BurstMilliseconds)));
        if (fault.Forever || fault.NotYetThere.Count > 0 || start + length > frame.End) return fault;
        return fault with { Start = start, End = start + length };
    }

    private Fault Moved(Fault fault, FaultFrame frame)
    {
        var length = fault.End - fault.Start;
        if (random.Below(2) == 0 && KindOf(fault) is { } kind && length / 2 > kind.Shortest) length /= 2;
        var most = frame.Length - length;
        if (fault.Forever || fault.NotYetThere.Count > 0 || most <= TimeSpan.Zero) return fault;
        var start = frame.Start + new TimeSpan(random.Below(most.Ticks));
        return fault with { Start = start, End = start + length };
    }

    /// <summary>Null for a fault of another plan, such as the first one of a scenario.</summary>
    private FaultKind? KindOf(Fault fault) => kinds.FirstOrDefault(kind => kind.Name == fault.Kind);
}
