using Faultline.Simulation.Faults;
using Faultline.Simulation.Moments;

namespace Faultline.Simulation.Searches;

/// <summary>Lists the strategies for a new run of Linux programs, and draws their faults.</summary>
/// <param name="all">The kinds of faults, each with the time that it lasts.</param>
/// <param name="general">Draws faults as for any system.</param>
/// <param name="aimed">Knows the points of earlier runs.</param>
/// <param name="random">Decides everything.</param>
internal sealed class ProgramStrategies(
    IReadOnlyList<FaultKind> all, FaultVariation general, AimedFaults aimed, Prng random)
{
    /// <summary>The most kinds in a run. Programs take seconds to recover from each fault.</summary>
    private const int MaxKinds = 3;

    /// <summary>The shortest fault of a <see cref="ChangingMajority"/>, which sets its pace, in a failover.</summary>
    private const int StepsOfAFailover = 20;

    private static readonly string[] Restarts = [CrashFault.Name, PowerLossFault.Name];
    private static readonly string[] OfFilesAndLogs = [Moment.Write, Moment.Sync, Moment.Rename, Moment.Prints];

    /// <summary>The kinds that make messages late, double or lost, and yet leave a cluster working.</summary>
    private static readonly string[] OfBadLinks =
        [ReorderingFault.Name, ReorderingFault.Name, ReorderingFault.Name, DuplicationFault.Name, LossFault.Name];

    private readonly FaultKind[] _kinds = [.. all.Where(static kind => kind.Name != ActionFault.Name)];
    private readonly FaultKind? _action = all.FirstOrDefault(static kind => kind.Name == ActionFault.Name);
    private readonly LongFaults _long = new(random);

    /// <summary>Gets the strategies that a run can have, each with its share of the work.</summary>
    public List<(Strategy Strategy, int Share)> Possible(FaultFrame frame) =>
        [.. TableFor(0, frame).Where(static row => row.Weight > 0).Select(static row => (row.Strategy, row.Weight))];

    /// <summary>Draws the faults of a run.</summary>
    public IEnumerable<Fault> Draw(Strategy strategy, ulong seed, FaultFrame frame)
    {
        if (frame.Length <= TimeSpan.Zero) return [];
        Fault[] faults = [.. TableFor(seed, frame).First(one => one.Strategy == strategy).Draw()];
        return _action is null || random.Below(4) == 0 ? faults : faults.Concat(Actions(faults, frame));
    }

    /// <summary>Gets each strategy with its share of the work, which is 0 if it is not possible.</summary>
    /// <remarks>
    /// Several nodes take longer to run, so they get more of the faults that a single one cannot have. Handovers test
    /// the agreement itself. Features on top of it, such as watches and leases, mostly fail when a node has been away.
    /// </remarks>
    private (Strategy Strategy, int Weight, Func<IEnumerable<Fault>> Draw)[] TableFor(ulong seed, FaultFrame frame)
    {
        var limits = frame.Programs!;
        var (restarts, away, absences) = (Asked(Restarts), Asked(Handovers.Ways), Asked(LongFaults.Absences));
        if (away is []) away = restarts;
        var lasting = Asked(LongFaults.Lasting);
        var (hasAny, canRestart) = (_kinds.Length > 0, restarts.Length > 0);
        var hasMajority = limits.Minority > 0 && away.Length > 0;
        var pause = Array.Find(_kinds, static kind => kind.Name == PauseFault.Name);
        var (absent, handovers, majorities, roles) = limits switch
        {
            { HasWorkloads: true } or { Roles: [] } => (28, 6, 2, 8),
            { Roles.Count: 1 } when hasMajority => (12, 96, 28, 8),
            _ => (10, 15, 2, 150),
        };
        var hasEpisodes = limits.Roles.Sum(static role => role.Nodes.Count) > 1 && RoleEpisode.Ways.Any(Has);

        // Among replicas, episodes and ordinary seeds find sooner what faults without an aim would.
        var needsUnaimed = limits.HasWorkloads || !hasEpisodes || !limits.Roles.Any(static role => role.IsReplicated);
        int If(bool isPossible, int weight) => isPossible ? weight : 0;
        return
        [
            (Strategy.Few, If(needsUnaimed, 2),
                () => random.Below(2) == 0 && general.New(frame) is { } one ? [one] : []),
            (Strategy.Long, If(hasAny && needsUnaimed, 3), () => Long(seed, frame)),
            (Strategy.Aimed, If(_kinds.Any(aimed.CanAim), 3), () => Aimed(seed, frame)),
            (Strategy.RareEvents, If(canRestart && OfFilesAndLogs.Any(aimed.Knows), 3),
                () => aimed.DrawAtRareEvents(KindOf(random.Pick([restarts[0], .. restarts])), OfFilesAndLogs, frame)),
            (Strategy.Acks, If(canRestart && aimed.Knows(Moment.Ack), 2), () => aimed.DrawAfterAcks(
                random.Pick(restarts), frame, random.Between(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(2))
                    + (limits.Minority > 0 ? 2 * limits.Failover : TimeSpan.Zero))),
            (Strategy.Overtaken, If(canRestart && pause is not null && aimed.CanAim(pause), 2),
                () => aimed.DrawOvertaken(pause!, KindOf(random.Pick(restarts)), frame)),
            (Strategy.Unsynced, If(Has(SlowDiskFault.Name) && Has(PowerLossFault.Name), 2),
                () => _long.DrawUnsynced(frame)),
            (Strategy.ClockSteps, If(Has(ClockJumpFault.Name), 3), () => _long.DrawClockSteps(restarts, frame)),
            (Strategy.Starved, If(pause is not null && limits.HasThreads, 1), () => _long.DrawStarved(frame)),
            (Strategy.FirstStart, If(canRestart && limits.MayStrikeFirstStart, 2), () => InFirstStart(restarts, frame)),
            (Strategy.Lasting, If(limits.MayLose > 0 && lasting.Length > 0, 8),
                () => _long.DrawLasting(lasting, frame, limits).Select(AtTheLeader)),
            (Strategy.Absences, If(frame.Hosts.Nodes.Count > 1 && absences.Length > 0, absent),
                () => _long.DrawAbsences(absences, frame).Select(one => one is SlowDiskFault ? AtTheLeader(one) : one)),
            (Strategy.Majorities, If(hasMajority, majorities), () => Majorities(frame).Concat(BadLinks(frame))),
            (Strategy.Handovers, If(hasMajority, handovers),
                () => new Handovers(away, restarts, aimed, frame, random).Draw().Concat(BadLinks(frame))),
            (Strategy.Roles, If(hasEpisodes, roles), () => RoleEpisode.DrawRun(Has, aimed, frame, random)),
        ];
    }

    private bool Has(string name) => Array.Exists(_kinds, kind => kind.Name == name);

    private string[] Asked(string[] names) => Array.FindAll(names, Has);

    private FaultKind KindOf(string name) => _kinds.First(kind => kind.Name == name);

    /// <summary>A swarm: faults that are left out of a run cannot hide bugs that the others reveal.</summary>
    private FaultKind[] Some()
    {
        FaultKind[] some = [.. _kinds];
        random.Shuffle<FaultKind>(some);
        return some[..Math.Min(some.Length, 1 + random.Below(MaxKinds))];
    }

    private IEnumerable<Fault> AtRandom(IEnumerable<FaultKind> kinds, ulong seed, FaultFrame frame) =>
        general.DrawAtRandom([.. kinds], seed, frame).Faults
            .Select(fault => frame.Programs!.AimsAtLeader ? fault : AtTheLeader(fault));

    private Fault AtTheLeader(Fault fault) =>
        aimed.Knows(Moment.Election) && fault is { First: not null, Aim: null, When: null } && random.Below(2) == 0
            ? fault with { Aim = FaultAim.Leader }
            : fault;

    /// <summary>Some points are only reached during or after another fault.</summary>
    private IEnumerable<Fault> Long(ulong seed, FaultFrame frame)
    {
        var (some, limits) = (Some(), frame.Programs!);
        return random.Below(3) switch
        {
            0 => _long.Draw(some, frame, limits),
            1 => _long.Draw(some[..1], frame, limits)
                .Concat(AtRandom(some[1..], seed, frame).Where(_ => random.Below(4) == 0)),
            _ => _long.Draw(some[..1], frame, limits).Concat(aimed.Draw([.. some.Where(aimed.CanAim)], frame)),
        };
    }

    private IEnumerable<Fault> Aimed(ulong seed, FaultFrame frame)
    {
        var some = Some().Append(random.Pick(Array.FindAll(_kinds, aimed.CanAim))).Distinct().TakeLast(MaxKinds)
            .ToLookup(aimed.CanAim);
        return AtRandom(some[false], seed, frame).Concat(aimed.Draw([.. some[true]], frame));
    }

    private IEnumerable<Fault> Majorities(FaultFrame frame)
    {
        var limits = frame.Programs!;
        FaultKind[] paced = [.. _kinds.Select(kind => kind with { Shortest = limits.Failover / StepsOfAFailover })];
        return new ChangingMajority(paced, random).Draw(
            frame with
            {
                Hosts = frame.Hosts with { Nodes = limits.Replicas, Members = limits.Replicas },
                MayBeAway = limits.Minority,
            },
            liars: false);
    }

    /// <summary>In half of the runs, all links are bad throughout.</summary>
    private IEnumerable<Fault> BadLinks(FaultFrame frame) =>
        Asked(OfBadLinks) is [_, ..] names && random.Below(2) == 0
        && KindOf(random.Pick(names)).Draw(new(random, frame.Hosts, frame.Start, frame.End)) is LinkFault fault
            ? [fault is DelayFault delay
                ? delay with { Node = null, Delay = frame.Programs!.Failover / (2 << random.Below(3)) }
                : fault with { Node = null }]
            : [];

    /// <summary>Each start of a node gets one sync further than the one before it.</summary>
    private IEnumerable<Fault> InFirstStart(string[] restarts, FaultFrame frame)
    {
        const int starts = 4, earliestSync = 8;
        var (kind, node, first) =
            (random.Pick(restarts), random.Pick(frame.Hosts.Nodes), 1 + random.Below(earliestSync));
        var length = frame.Start / starts;
        return Enumerable.Range(0, starts).Select(turn =>
            new FaultDraw(random, frame.Hosts, turn * length, (turn + 1) * length).Restart(kind, [node]) with
            {
                When = new Moment { Event = Moment.Sync, Node = node, Count = first + turn },
            });
    }

    /// <summary>An action meets trouble if a fault begins or ends just before or after it.</summary>
    private IEnumerable<Fault> Actions(Fault[] faults, FaultFrame frame)
    {
        for (var left = random.Pick([2, 4, 8, 16]); left > 0; left--)
        {
            var draw = new FaultDraw(random, frame.Hosts, frame.Start, frame.End);
            var start = faults.Length > 0 && random.Below(4) > 0 && random.Pick(faults) is var near
                ? random.Pick([near.Start, near.End]) + draw.EitherWay(draw.Milliseconds(1, 9))
                : random.Between(frame.Start, frame.End);
            if (start >= frame.Start && start + RoundTime.Step <= frame.End
                && _action!.Draw(draw with { Start = start, End = start + RoundTime.Step }) is { } action)
                yield return AtTheLeader(action);
        }
    }
}
