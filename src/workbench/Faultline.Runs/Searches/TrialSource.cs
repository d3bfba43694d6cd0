using Faultline.Checking.Verdicts;
using Faultline.Programs;
using Faultline.Programs.Snapshots;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Moments;
using Faultline.Simulation.Searches;
using Faultline.Workbench.Engines;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Shrinking;

namespace Faultline.Workbench.Searches;

/// <summary>Makes the runs of a system that a search tries: their settings, and with <see cref="FaultVariation"/> their faults.</summary>
/// <param name="system">The system.</param>
/// <param name="asked">The user's settings.</param>
/// <param name="random">Decides everything.</param>
internal sealed class TrialSource(SystemDefinition system, RunSettings asked, Prng random) : ITrialSource<Trial>
{
    private const long MaxSeed = 1_000_000_000;

    /// <summary>One new run out of this many has no changing majorities.</summary>
    private const int SwarmShare = 8;

    /// <summary>One new run out of this many has many clients, slower links and often slower disks.</summary>
    private const int CrowdedShare = 2;

    /// <summary>One new run out of this many has low thresholds.</summary>
    private const int EagerShare = 2;

    /// <summary>For so much work of other strategies, new runs of programs spend one part on plain seeds.</summary>
    private const int WorkPerPlainSeed = 6;

    /// <summary>The time before the first fault.</summary>
    private static readonly TimeSpan Calm = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// One run with changing majorities out of this many begins with a third of its time without faults, the usual load and low thresholds.
    /// Changes of the members, for example, seldom get far while nodes are missing, and a later fault may get a system going again.
    /// </summary>
    private const int PeacefulShare = 8;

    /// <summary>The usual duration of a run after the last fault: users are served again by then.</summary>
    private static readonly TimeSpan Rest = TimeSpan.FromSeconds(2);

    /// <summary>A short time with more faults leaves programs none to get anywhere.</summary>
    private const int FaultsOfAFuture = 3;

    /// <summary>The least time for the faults of a <see cref="Searches.Branch"/>.</summary>
    private static readonly TimeSpan ShortestFuture = TimeSpan.FromMilliseconds(750);

    /// <summary>The time that a future goes on after its faults.</summary>
    private static readonly TimeSpan Aftermath = TimeSpan.FromSeconds(1);

    private static readonly string Progress = Promise.Progress(default).Name;

    private readonly RunEngine _engine = RunEngine.Of(system);
    private readonly WorkloadVariation _workloads = new(system, asked);

    /// <summary>Each workload of programs can have its own kinds of faults.</summary>
    private readonly SortedDictionary<string, FaultVariation> _faults = new(StringComparer.Ordinal)
    {
        [asked.Faults] = new(KindsOf(system, asked), random),
    };

    /// <summary>What runs of programs may spend; null for other systems.</summary>
    public ProgramBudget? Budget =>
        field ??= system is ProgramSystem programs ? new ProgramBudget(programs, asked, _workloads, random) : null;

    /// <summary>Varies what only programs have; null for other systems.</summary>
    private ProgramVariation? Programs =>
        field ??= system is ProgramSystem programs ? new ProgramVariation(programs, asked, random) : null;

    /// <summary>Chooses the strategy of each new run of programs.</summary>
    public StrategyBudget Strategies { get; } = new(random);

    /// <summary>What this search and those before it have spent.</summary>
    public SearchEffort Effort { get; set; }

    /// <summary>
    /// The number of new runs of programs with workloads before the first variation. Until then nearly each run reaches
    /// something new, and a variation would only repeat its options.
    /// </summary>
    public int FreshWorkloads { get; init; } = 200;

    /// <summary>The work after which variations begin even earlier, so that slow programs get some too.</summary>
    public long FreshWork { get; init; } = long.MaxValue;

    /// <summary>Learns what a run of programs has cost.</summary>
    public void Learn(Trial trial, ProgramWork? work)
    {
        if (work is null) return;
        var spent = Budget!.Learn(trial, work);
        Effort = Effort with { Calls = Effort.Calls + spent };
        Programs!.Learn(trial.Settings, work);
        if (trial.Strategy is { } strategy) Strategies.Charge(strategy, spent);
    }

    /// <summary>Says whether a run only failed to serve its clients, under a load that the search has added.</summary>
    public bool MayBeOverloaded(Trial trial, RunReport report)
    {
        var failures = report.Promises.Where(static one => one.Result.Verdict == Verdict.Broken).ToList();
        return Programs is not null && failures.Count > 0
            && failures.TrueForAll(static one => one.Id.Kind is FindingKind.NoRecovery or FindingKind.NotEnded)
            && (trial.Settings.Clients != OwnClientsIn(trial) || trial.Settings.Disk != asked.Disk);
    }

    /// <summary>Gets a run again with the user's own load, if it <see cref="MayBeOverloaded"/>; else null.</summary>
    public Trial? Lighter(Trial trial, RunReport report)
    {
        if (!MayBeOverloaded(trial, report)) return null;
        var settings = trial.Settings with { Clients = OwnClientsIn(trial), Disk = asked.Disk };
        var hosts = RunSetup.Create(system, settings, FaultPlan.Empty).Hosts;
        var faults = HostNames.Rename(trial.Plan.Faults, host => hosts.Has(host) ? host : null);
        var plan = FaultVariation.Possible(faults, FrameOf(settings, Rest));
        return trial with { Settings = settings, Plan = plan };
    }

    private int OwnClientsIn(Trial trial) =>
        _workloads.HasAny ? trial.Settings.Clients : Math.Min(trial.Settings.Clients, asked.Clients);

    /// <summary>Refuses a run whose failure may be the search's own doing, and no fault of the system.</summary>
    /// <remarks>More clients or slower disks can overload a system, and commands may rely on their number.</remarks>
    /// <exception cref="BadInputException">It is such a run.</exception>
    public void RefuseUnfair(Trial trial, CompletedRun run)
    {
        if (MayBeOverloaded(trial, run.Report))
        {
            throw new BadInputException("clients were not served after the search had added clients or slowed the "
                + "disks. That may be overload, so the search tried the same faults with your own load. To count "
                + "failures under a higher load, set it with --clients and --disk");
        }

        if (run.Setup.Settings.Clients <= asked.Clients || _workloads.HasAny
            || run.Exits.FirstOrDefault(static exit => exit is { Host.IsClient: true, ExitCode: not 0 }) is not { } end
            || ((ProgramSystem)system).Spec.Clients[^1].Programs[0].Client is not null)
            return;
        Programs!.AreCrowdsRefused = true;
        throw new BadInputException($"{run.Setup.Naming.NameOf(end.Host)} ended with exit code {end.ExitCode} in a run "
            + $"with {run.Setup.Settings.Clients} clients, and the file has {asked.Clients}. If more are possible, "
            + "list their numbers under `search: {clients: [...]}`");
    }

    public void Learn(IEnumerable<(Moment Moment, long Count)> moments)
    {
        (Moment, long)[] all = [.. moments];
        foreach (var faults in _faults.Values) faults.Learn(all);
    }

    /// <summary>Other workloads of programs have other files, so faults would wait for these moments in vain.</summary>
    public void Learn(Trial trial, IEnumerable<(Moment Moment, long Count)> moments) =>
        FaultsOf(trial.Settings).Learn(moments);

    /// <summary>A run of an earlier search with the user's current settings; a new one if they do not go together.</summary>
    public Trial Adopt(Trial earlier) =>
        _workloads.Adopt(earlier) is { } trial && Variation.IsValid(system, trial)
        && (trial.Settings.Faults == earlier.Settings.Faults || HasOnlyAskedFaults(trial))
            ? trial
            : Fresh();

    /// <summary>The system may guarantee nothing under a kind that the user has taken out since.</summary>
    private bool HasOnlyAskedFaults(Trial trial) =>
        trial.Plan.Faults.All(fault => FaultsOf(trial.Settings).Kinds.Any(kind => kind.Name == fault.Kind));

    /// <summary>Learns of a failure, so that new runs seldom repeat a frequent one.</summary>
    public void Avoid(SearchFinding finding) => _workloads.Avoid(finding.Id, finding.Trial.Settings);

    public Trial Ordinary()
    {
        var settings = NextSettings(OrdinaryDuration);
        return OfSeed(Budget?.Boot(settings) ?? settings, firstFault: TimeSpan.Zero);
    }

    private Trial OfSeed(RunSettings settings, TimeSpan firstFault)
    {
        var faults = RunSetup.Create(system, settings).PlanOfSeed.Faults.Where(fault => fault.Start >= firstFault);
        var trial = new Trial(settings, new FaultPlan([.. faults])) { Strategy = Strategy.Ordinary };
        return Budget?.Limit(trial) ?? trial;
    }

    public Trial Fresh()
    {
        Effort = Effort with { NewRuns = Effort.NewRuns + 1 };
        return Programs is not null ? OfPrograms()
            : random.Below(SwarmShare) > 0 && ChangingMajority() is { Plan.Faults.Count: > 0 } run ? run
            : Swarm();
    }

    private Trial OfPrograms()
    {
        var plain = NextSettings(asked.Duration);
        var settings = Programs!.Resize(Variation.Draw(system, plain));
        settings = Programs.Roles.ChooseReplicas(settings, random);
        var (faults, rest) = (FaultsOf(settings), NextRest());
        var possible = faults.StrategiesFor(FrameOf(settings, rest));
        var plainShare = possible.Sum(static entry => entry.Share) / WorkPerPlainSeed;
        var strategy = Strategies.Pick([.. possible, (Strategy.Ordinary, plainShare)]);
        if (strategy == Strategy.Ordinary)
        {
            // A fault before the nodes are ready would cost a start of its own.
            plain = Budget!.Share(plain);
            return OfSeed(plain, Budget.FirstFault(plain));
        }

        settings = Programs.Draw(settings, faults.Kinds, Budget!.MayStartSlowly(settings));
        if (strategy != Strategy.FirstStart) settings = Budget.Share(settings);

        // Such episodes take several failovers each, and wait for operations, which are rare between busy periods.
        var isSteady = strategy == Strategy.Roles && random.Below(4) > 0;
        if (!isSteady) settings = Budget.Shorten(settings, Programs.Roles.Failover);
        var plan = faults.Draw(strategy, settings.Seed, FrameOf(settings, rest));

        // Only a power loss tells the models apart. A shared start keeps its own.
        if (settings.BootSeed is null && !plan.Faults.Any(static fault => fault is PowerLossFault))
            settings = settings with { DiskModel = asked.DiskModel };
        var trial = Budget.Limit(new Trial(settings, plan) { Strategy = strategy });
        return isSteady ? trial : Budget.Load(trial);
    }

    /// <summary>
    /// A run in which majorities change. It ends early enough to be continued within the limit (<see cref="Longer"/>). Half of these runs
    /// have the usual load and options.
    /// </summary>
    private Trial ChangingMajority()
    {
        var rest = NextRest();
        var longest = asked.Duration > Quiet * 3 / 2 ? asked.Duration - (Quiet - rest) : asked.Duration;
        var settings = NextSettings(FaultVariation.Shorter(OrdinaryDuration, longest));
        var isPeaceful = random.Below(PeacefulShare) == 0;
        if (!isPeaceful && random.Below(2) == 0) settings = Variation.Draw(system, settings);
        settings = isPeaceful ? Variation.LowerThresholds(system, asked, settings, random) : Stress(settings);
        var frame = FrameOf(settings, rest);
        if (isPeaceful) frame = frame with { Start = frame.Start + (frame.Length / 3) };
        return new Trial(settings, FaultsOf(settings).DrawChangingMajority(settings.Seed, frame))
        {
            Strategy = Strategy.Majorities,
        };
    }

    /// <summary>A short run with a few kinds of faults.</summary>
    private Trial Swarm()
    {
        var (time, rest) = (TimeSpan.FromSeconds(random.Pick([8, 18, 38])), NextRest());
        var settings = Stress(Variation.Draw(system, NextSettings((time * system.FaultTimeScale) + rest)));
        var plan = FaultsOf(settings).Draw(settings.Seed, FrameOf(settings, rest));
        return new Trial(settings, plan) { Strategy = Strategy.Random };
    }

    /// <summary>Settings in which more happens at once.</summary>
    private RunSettings Stress(RunSettings settings)
    {
        if (random.Below(CrowdedShare) == 0) settings = Variation.Crowd(system, asked, settings, random);
        return random.Below(EagerShare) == 0 ? Variation.LowerThresholds(system, asked, settings, random) : settings;
    }

    public Trial Vary(Trial kept, Trial other)
    {
        if (_workloads.HasAny && Effort.NewRuns < FreshWorkloads && Effort.Calls < FreshWork) return Fresh();

        // What is new in runs of programs says little of their bugs, so they get fewer variations.
        if (Programs is not null && random.Below(_workloads.HasAny ? 2 : 4) > 0) return Fresh();
        var (settings, faults) = (kept.Settings, kept.Plan.Faults.ToList());
        if (other.Settings.Faults != settings.Faults) other = kept;
        if (random.Below(8) == 0)
        {
            // The first part of one and the second part of the other.
            var cut = new TimeSpan(random.Below(Math.Max(1, settings.Duration.Ticks)));
            faults = [.. faults.Where(fault => fault.Start < cut), .. other.Plan.Faults.Where(fault => fault.Start >= cut)];
        }

        var rest = NextRest();
        for (var changes = 1 << random.Below(4); changes > 0; changes--)
        {
            switch (random.Below(10))
            {
                case 0:
                    settings = settings with { Seed = NextSeed() };
                    break;
                case 1:
                    settings = _workloads.Change(settings, random) ?? Variation.Change(system, asked, settings, random);
                    break;
                default:
                    FaultsOf(settings).Change(faults, other.Plan.Faults, FrameOf(settings, rest));
                    break;
            }
        }

        // Clients of programs rely on the quiet time, which begins later in some other runs.
        if (_engine.Times?.EndIn(settings) is { } quiet)
            faults.RemoveAll(fault => fault.End > quiet && !kept.Plan.Faults.Contains(fault));

        // A run with a slow start keeps it, if it still has a snapshot.
        if (settings.BootSeed is not null) settings = Budget!.Share(settings);
        var varied = new Trial(settings, FaultVariation.Possible(faults, FrameOf(settings, rest), settings.Duration))
        {
            Strategy = Strategy.Variations,
        };
        return Budget is null || random.Below(2) == 0 ? varied : Budget.Load(varied);
    }

    /// <summary>Gets the first and the last moment of a run of programs that can have other futures.</summary>
    public (TimeSpan Start, TimeSpan End) BranchTimes(Trial trial)
    {
        var frame = FrameOf(trial.Settings, TimeSpan.Zero);
        return (frame.Start - (2 * ProgramRun.Lead), frame.End - ShortestFuture);
    }

    /// <summary>Gives a run of programs other faults for a short time after a moment; null if it cannot.</summary>
    public Branch? Branch(Trial kept, TimeSpan from)
    {
        const int maxDraws = 50;
        var (settings, start) = (kept.Settings, from + (2 * ProgramRun.Lead));
        var whole = FrameOf(settings, TimeSpan.Zero);
        for (var draws = 0; draws < maxDraws; draws++)
        {
            var end = FaultVariation.Shorter(start + (ShortestFuture * random.Pick([1, 1, 2, 3])), whole.End);
            var until = end + Aftermath;
            var added = FaultsOf(settings).Draw(random.NextUInt64(), whole with { Start = start, End = end }).Faults
                .Take(FaultsOfAFuture);
            var others = kept.Plan.Faults.Where(fault => fault.Start < start || fault.Start > until);
            var plan = FaultVariation.Possible(others.Concat(added), whole, settings.Duration);
            if (plan.Faults.Any(fault => fault.Start >= start && fault.Start < end)
                && SharedPast.Is(kept.Plan, plan, whole.Hosts.Nodes, start - TimeSpan.FromTicks(1)))
                return new Branch(new Trial(settings, plan), from, until);
        }

        return null;
    }

    /// <summary>
    /// The same run, but long enough to see whether the users who were still waiting at its end are ever served; null if there were none.
    /// </summary>
    public Trial? Longer(Trial trial, RunReport report)
    {
        if (!report.Promises.Any(static guarantee => guarantee.Name == Progress && guarantee.Result.Verdict == Verdict.Undecided))
            return null;
        var duration = trial.Plan.HealedAt + Quiet;
        return duration > trial.Settings.Duration && duration <= asked.Duration
            ? trial with { Settings = trial.Settings with { Duration = duration } }
            : null;
    }

    /// <summary>A minute, or for slow systems their usual duration.</summary>
    private TimeSpan OrdinaryDuration => system.FaultTimeScale > 1 ? system.DefaultDuration : TimeSpan.FromMinutes(1);

    private RunSettings NextSettings(TimeSpan wanted)
    {
        var settings = _workloads.Draw(NextSeed());
        return settings with { Duration = _engine.SearchDuration(settings, wanted), Swarm = false };
    }

    private FaultVariation FaultsOf(RunSettings settings) => _faults.GetValueOrDefault(settings.Faults)
        ?? (_faults[settings.Faults] = new FaultVariation(KindsOf(system, settings), random));

    private ulong NextSeed() => 1 + (ulong)random.Below(MaxSeed);

    /// <summary>The kinds that the user has asked for, and delays by the type of messages.</summary>
    private static FaultKind[] KindsOf(SystemDefinition system, RunSettings asked)
    {
        // The frame of each run spares its own hosts, and the first seed spares the fewest.
        var setup = RunSetup.Create(system, system is ProgramSystem ? asked with { Seed = 1 } : asked);
        var kinds = setup.Kinds;
        var ordering = kinds.Any(static kind => kind.Group == "network")
            ? FaultKinds.All.Where(kind =>
                kind.Name == PrioritiesFault.Name && kind.CanStrike(setup.Engine.Features) && !kinds.Contains(kind))
            : [];
        var shortest = TimeSpan.FromMilliseconds(20) * system.FaultTimeScale;

        // A miner that is cut off for good decides alone, sooner or later: nothing is to be learnt from that.
        var isMined = system is IProofOfWorkSystem;
        return
        [
            .. kinds.Concat(ordering).Select(kind => kind with
            {
                Shortest = shortest,
                Longest = asked.Duration,
                TakeAway = isMined && kind.Name == PartitionFault.Name ? null : kind.TakeAway,
            }),
        ];
    }

    /// <summary>The duration of a run after its faults. One in eight is long enough for every guarantee that has a bound.</summary>
    private TimeSpan NextRest() => random.Below(8) == 0 ? Quiet : Rest * system.FaultTimeScale;

    /// <summary>The time needed to detect that a system has stopped for good.</summary>
    private TimeSpan Quiet { get; } = RunSetup.Create(system, asked, FaultPlan.Empty).Promises
        .Select(static guarantee => guarantee.Bound).DefaultIfEmpty().Max() + TimeSpan.FromSeconds(2);

    /// <summary>The possible targets and times of faults in a run.</summary>
    private FaultFrame FrameOf(RunSettings settings, TimeSpan rest)
    {
        var setup = RunSetup.Create(system, settings, FaultPlan.Empty);
        var (start, end) = (Calm, settings.Duration - (settings.Duration > rest + (2 * Calm) ? rest : Calm));

        // A run is in vain if its programs have no time to start, or to recover before the last reads.
        if (_engine.Times is { } times && times.Calm < times.EndIn(settings))
            (start, end) = (times.Calm, times.EndIn(settings));
        if (Budget?.FirstFault(settings) is { } ready && ready > start && ready + Rest <= end) start = ready;
        return new FaultFrame(setup.Hosts, start, end)
        {
            Graph = setup.Graph,
            Tolerance = system.Tolerates(setup.Cluster),
            MayBeAway = _engine.MayBeAway(setup.Cluster),
            Programs = system is ProgramSystem programs ? LimitsOf(programs, settings, setup.Hosts) : null,
        };
    }

    private ProgramLimits LimitsOf(ProgramSystem programs, RunSettings settings, Cluster hosts)
    {
        var (cluster, spared) = (programs.With(settings), SparedHosts.In(programs, settings));
        return new ProgramLimits(cluster.Spec.Recovery, cluster.MayLose)
        {
            Narrow = fault => spared.Narrow(fault, hosts),
            Roles = Programs!.Roles.In(settings),
            Replicas = Programs.Roles.ReplicasIn(settings),
            Failover = Programs.Roles.Failover,
            AimsAtLeader = cluster.KnowsLeader,
            HasThreads = Programs.HasThreads,
            HasWorkloads = _workloads.HasAny,
            MayStrikeFirstStart = _workloads.StrikesFirstStart(settings),
        };
    }
}
