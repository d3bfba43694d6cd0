using Faultline.Programs.Drivers;
using Faultline.Programs.Exchanges;
using Faultline.Programs.Machines;
using Faultline.Programs.Sessions;
using Faultline.Programs.Supervision;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Probing;

/// <summary>
/// Leads the probes of a run through its <see cref="Baseline"/>, its faults and its <see cref="RecoveryWatch"/>.
/// </summary>
/// <remarks>
/// Nothing before the first fault depends on the plan, so all experiments can go on from one snapshot.
/// </remarks>
internal sealed class ProbeDriver : IRunDriver
{
    /// <summary>The most runs of a command during the faults: a few more than most pools have connections.</summary>
    private const int MaxCommands = 12;

    private const int MaxStartCalls = 20_000;

    /// <summary>A run may take so much counted work, and so many times that of its start and baseline.</summary>
    private const long LeastWorkLimit = 6_000_000, WorkFactor = 60;

    /// <summary>A brief run ends if a probe keeps failing for so long after the faults.</summary>
    private static readonly TimeSpan BriefPatience = TimeSpan.FromSeconds(45);

    private readonly IDrivenRun _run;
    private readonly Machine _machine;
    private readonly Supervisor[] _nodes;
    private readonly ProbeQueue _queue;
    private readonly TrafficLog _traffic;
    private readonly ProcessWatch[] _processes;
    private readonly StormWatch[] _storms;
    private readonly BusyLoopWatch _loops;
    private Baseline? _baseline;
    private RecoveryWatch? _recovery;
    private Action? _prepared;
    private ServiceLink[] _links = [];
    private TimeSpan? _baselineEnd;
    private bool _haveFaultsBegun, _isBrief, _isOverworked;
    private long _workLimit = long.MaxValue;
    private IRequestLoop? _replay;
    private MadeCall[] _startCalls = [];
    private long[] _startWork = [];
    private NodeId[] _dirty = [];

    /// <summary>A storm or a busy loop. It makes virtual time pass very slowly, so it ends the run at once.</summary>
    private ProbeState? _runaway;

    /// <summary>What was known when the probes ended; null before that.</summary>
    private ProbeResult? _final;

    public ProbeDriver(IDrivenRun run, Supervisor[] nodes)
    {
        _run = run;
        _nodes = nodes;
        _machine = nodes[0].Host.Machine;
        _queue = new ProbeQueue(_machine);
        _traffic = new TrafficLog(nodes);
        _processes = Array.ConvertAll(nodes, static node => new ProcessWatch(node));
        _storms = Array.ConvertAll(nodes, static _ => new StormWatch());
        Journal = new CallJournal(_machine);
        _loops = new BusyLoopWatch(_machine);
        foreach (var node in nodes) node.BacksOff = true;
        _machine.After(run.Cluster.StartLimit.Ticks * Machine.Tick, () => HasFailed |= _baseline is null);
    }

    /// <summary>Gets whether the cluster does not start, or does not pass its probes without faults.</summary>
    public bool HasFailed { get; private set; }

    public bool IsOver { get => field || _runaway is not null || _isOverworked; private set; }

    /// <remarks>One exit must not hide another.</remarks>
    public bool OutlastsNodes => true;

    /// <summary>Gets the calls of the start, and later those that a <see cref="Session"/> causes.</summary>
    public CallJournal Journal { get; }

    /// <summary>Gets or sets whether a <see cref="Session"/> takes over after the baseline.</summary>
    public bool IsScripted { get; set; }

    public bool HasHandedOver { get; private set; }

    /// <summary>Gets whether the set-up is over, and no probe has done anything yet.</summary>
    public bool AwaitsFirstPoll { get; private set; }

    /// <summary>Gets what the probes have observed so far.</summary>
    public ProbeResult Result => _final ?? new(
        [.. Probes.Select(probe => probe.StateOf(StandingOf(probe))), .. TrafficFailures()], _links)
    {
        Calls = [.. _baseline?.Survey.Usual ?? []],
        BackgroundCalls = [.. _baseline?.Survey.InBackground ?? []],
        NewCalls = [.. _baseline?.Survey.New ?? []],
        CallHistories = [.. _traffic.Calls],
        Uses = [.. _traffic.Uses],
        Services = [.. _processes.Select(static watch => watch.State)],
        HasCommandFailed = Probes.Exists(static probe => probe is CommandProbe { HasFailedUnderFaults: true }),
        FailedSilently =
        [
            .. Probes.OfType<CommandProbe>().Where(static probe => probe.SilentFailure is not null)
                .Select(static probe => probe.StateOf(Standing.Failing) with { Failure = probe.SilentFailure }),
        ],
        StartCalls = _startCalls,
        StartWork = _startWork,
        Dirty = _dirty,
        IsOverworked = _isOverworked,
        Passes = [.. Probes.OfType<CommandProbe>().SelectMany(static probe => probe.LastPasses)],
        BaselineEnd = _baselineEnd,
        Begun = FaultsBegin,
        Healed = FaultsEnd,
        Ended = Now,
        Deadline = _recovery?.Deadline ?? FaultsEnd + RecoveryWatch.UsualPatience,
        Outside = _machine.Outside.Use,
        Encrypted = [.. _machine.Conversations.Encrypted],
        Dropped = _baseline?.Dropped ?? [],
    };

    private ProbeOptions Options => _run.Cluster.Probes!;

    private List<Probe> Probes => _baseline?.Probes ?? [];

    private TimeSpan Now => _machine.World.Now;

    private long Work => _machine.Hosts.Sum(static host => host.Work);

    private TimeSpan FaultsBegin => _run.Cluster.ReadyBy!.Value + _run.Delay;

    /// <summary>A fault that lasts forever is over for the probes when it has begun, as a step of a clock is.</summary>
    private TimeSpan FaultsEnd => _machine.World.Plan.Faults
        .Select(fault => _run.Delay + (fault.Forever ? fault.Start : fault.End)).Append(FaultsBegin).Max();

    private IEnumerable<CallFault> CallFaults => _machine.World.Plan.Faults.OfType<CallFault>();

    /// <summary>
    /// Gets the requests of probes and clients that began during a fault of a call, and that still wait. After other
    /// faults a server may not know that it has lost a connection.
    /// </summary>
    private IEnumerable<ServedRequest> Unanswered => !CallFaults.Any() ? [] : _machine.Calls.Open.Where(request =>
        request.Time >= FaultsBegin && request.Time < FaultsEnd
        && (request.Call.Caller.IsClient || request.Call.Caller == request.Call.Callee)
        && _machine.Calls.EndOf(request.Call.Callee, request.Call) is { State: TcpState.Established, HasOwner: true });

    /// <summary>Makes the run cheap from its first fault on. It can then show a recovery, but no failure.</summary>
    /// <param name="replay">The requests that take the place of the command; null to run it.</param>
    public void Shorten(IRequestLoop? replay)
    {
        _isBrief = true;
        _replay = replay;
    }

    /// <summary>Ends a run that a <see cref="Session"/> has led.</summary>
    public void EndScript() => IsOver = true;

    public void BetweenTurns()
    {
        if (_loops.Poll(isBaseline: _baselineEnd is null) is var (node, words)) OnRunaway(node, words);
    }

    /// <summary>Ends the start. A set-up is no part of it, since no restart repeats that.</summary>
    public void OnNodesReady()
    {
        _startCalls = [.. Journal.Since(TimeSpan.Zero).Take(MaxStartCalls)];
        _startWork = Array.ConvertAll(_nodes, static node => node.Host.Work);
    }

    /// <summary>Adds requests to the probes of a run without clients, before their first poll.</summary>
    public void Add(IRequestLoop requests) => _baseline!.Add(requests);

    /// <summary>Begins the baseline.</summary>
    public void Prepare(Action prepared)
    {
        _baseline = new Baseline(_run.Cluster, _nodes, _run.Clients.All);
        _prepared = prepared;
        AwaitsFirstPoll = true;
        Journal.IsOpen = false;
        Journal.Clear();
        _traffic.KeepsCalls = true;

        // Faults begin and end at whole seconds, between two polls.
        _machine.At((((_machine.Now / Machine.Second) + 1) * Machine.Second) + (Machine.Second / 2), Poll);
    }

    /// <summary>Does nothing: the probes have been running since the baseline.</summary>
    public void Start(BusyPeriods? busy)
    {
    }

    /// <remarks>Data in a cluster that has not recovered would seem lost, so such a run has no final read.</remarks>
    public ProgramEnd Finish(ProgramEnd end, TimeSpan healed)
    {
        _traffic.OnWatchEnded();
        foreach (var command in Probes.OfType<CommandProbe>()) command.ShowRequests();
        _final = Result;
        var hasRecovered = IsOver && !IsScripted && !_isOverworked
            && _final.Probes.All(static probe => probe.Standing == Standing.Steady);
        return hasRecovered ? _run.Conclude(end) : end;
    }

    public ProgramResult AddEvidence(ProgramResult result) => result with { Probed = Result };

    private static ProbeState TrafficFailure(NodeId node, ProbeFailure failure) =>
        new(node, ProbeKind.Traffic, "traffic", Standing.Failing) { Failure = failure, FirstFailure = failure };

    private IEnumerable<ProbeState> TrafficFailures()
    {
        if (_runaway is not null) return [_runaway];
        if (!IsOver || Now < _recovery?.Deadline) return [];
        return Unanswered.DistinctBy(static request => request.Call.Callee).Select(request =>
        {
            var words = $"never responds to `{request.Call.Name}`, and keeps its connection open";
            return TrafficFailure(request.Call.Callee, new(Symptom.Unanswered, words) { Time = (request.Time, Now) });
        });
    }

    private void OnRunaway(NodeId node, string words) =>
        _runaway ??= TrafficFailure(node, new(Symptom.Storm, words) { Time = (Now, Now) });

    private Standing StandingOf(Probe probe) => _recovery?.StandingOf(probe, Now)
        ?? (_baseline!.Failed.Contains(probe) ? Standing.Failing : Standing.Open);

    private bool WaitsForRecovery(Probe command) =>
        Options.SparesCommands || Options.OnlyAfter.Contains(command.Host.Id);

    private FaultStage StageAt(TimeSpan now)
    {
        if (_baselineEnd is null) return FaultStage.Before;
        if (!_haveFaultsBegun || now < FaultsEnd) return FaultStage.During;
        return _recovery is null ? FaultStage.JustEnded : FaultStage.After;
    }

    private void Poll()
    {
        var now = Now;
        var stage = StageAt(now);
        AwaitsFirstPoll = false;
        _isOverworked |= Work > _workLimit;
        foreach (var watch in _processes) watch.Poll(now, IsScripted ? now : FaultsEnd);
        foreach (var (node, storms) in _nodes.Zip(_storms))
        {
            if (storms.Poll(node.Host.Stack.Attempts, _traffic.CountsOf(node.Id), stage) is { } words)
                OnRunaway(node.Id, words);
        }

        if (stage == FaultStage.Before) PollBaseline(now);
        else if (IsScripted) HandOver(now);
        else if (stage == FaultStage.During) MakeLoad(now);
        else PollRecovery(now);
        if (IsOver || HasFailed) return;
        if (!HasHandedOver) _queue.BeginDue(Probes);
        _machine.At((now + Probe.Tick).Ticks * Machine.Tick, Poll);
    }

    private void PollBaseline(TimeSpan now)
    {
        var hasPassed = _baseline!.Poll(now);
        HasFailed = _baseline.Failed.Count > 0;
        if (hasPassed || HasFailed) _links = [.. _traffic.Links];
        if (!hasPassed) return;
        _baselineEnd = now;
        _dirty = [.. _nodes.Where(static node => node.Host.Disk is { IsDirty: true }).Select(static node => node.Id)];
        _workLimit = LeastWorkLimit + (WorkFactor * Work);
        foreach (var probe in Probes) probe.OnBaselinePassed();
        foreach (var watch in _processes) watch.OnBaselinePassed();
        foreach (var node in _nodes) node.Ports.Required = [.. node.Ports.Open.Where(port => IsRequired(node, port))];
        _prepared!();
    }

    /// <summary>Clients that went on would change the data at times that depend on the faults.</summary>
    private void HandOver(TimeSpan now)
    {
        if (HasHandedOver || now < FaultsBegin) return;
        foreach (var client in _run.Clients.All) client.Kill();
        HasHandedOver = true;
        Journal.IsOpen = true;
        Journal.WatchDisks();
    }

    /// <summary>A port must come back if it is declared or used.</summary>
    private bool IsRequired(Supervisor node, int port) => _traffic.IsUsed(node.Id, port)
        || node.Policy.DeclaredPorts.Contains(port) || node.Version.ReadyPort == port
        || Options.Urls.Any(url => url.Host == node.Id && url.Port == port);

    /// <summary>During the faults no result counts. A command runs once, also if they take no time.</summary>
    /// <remarks>A fault that breaks many calls needs as many.</remarks>
    private void MakeLoad(TimeSpan now)
    {
        var isFirst = !_haveFaultsBegun && now >= FaultsBegin;
        _haveFaultsBegun |= isFirst;
        if (isFirst && _machine.World.Plan.Faults.Count == 0) _links = [.. _links.Union(_traffic.Links)];
        var needsMore = _haveFaultsBegun && _machine.World.Plan.Faults.Zip(_machine.World.Effects)
            .Any(static one =>
                one.First is CallFault { Times: { } times } && one.Second[EffectUnit.CallsBroken] < times);
        var brokenCalls = _machine.World.Effects.Sum(static effect => effect[EffectUnit.CallsBroken]);

        // If no request has met the fault, its call may be one that only a health check makes.
        var needsHealthChecks = brokenCalls < CallFaults.Count() && now >= FaultsBegin + (2 * Probe.Tick);
        foreach (var probe in Probes)
        {
            if (isFirst) probe.Restart(now);
            probe.IsSparse = _isBrief && _haveFaultsBegun && probe is not WorkloadProbe;
            (probe as CommandProbe)?.Replay = _replay;
            if (probe is HealthProbe { IsSparse: true } && !needsHealthChecks) continue;
            probe.Hurries = needsMore;
            probe.BrokenCalls = brokenCalls;
            var isWanted = isFirst || (needsMore && probe.Attempts < MaxCommands);
            probe.Poll(now, probe is not CommandProbe || (isWanted && !WaitsForRecovery(probe)), window: null);
        }
    }

    private void PollRecovery(TimeSpan now)
    {
        _recovery ??= BeginRecovery(now);
        var isDecided = _recovery.Poll(now);
        var hasGivenUp = _isBrief && now >= _recovery.StalledUntil + BriefPatience
            && Probes.Exists(static probe => probe is { KeepsFailing: true, Failure: not null });
        IsOver = hasGivenUp || (isDecided && (now >= _recovery.Deadline || !Unanswered.Any()));
    }

    private RecoveryWatch BeginRecovery(TimeSpan now)
    {
        _traffic.OnFaultsEnded();
        foreach (var probe in Probes) probe.Restart(now);
        foreach (var node in _nodes) node.AskWhetherReady();

        // Work that is done twice can show late, so a run that checks a history always gets the whole window.
        var hasHistory = Probes.Exists(static probe => probe is WorkloadProbe);
        return new RecoveryWatch(Probes, _links, _nodes, FaultsEnd, _run.Cluster, WaitsForRecovery)
        {
            HasShortWindow = _isBrief && !hasHistory && _machine.World.Plan.Faults.All(IsNoticedAtOnce),
        };
    }

    /// <summary>Gets whether a fault leaves no caller with an idle connection that is broken.</summary>
    private bool IsNoticedAtOnce(Fault fault) => fault switch
    {
        CallFault or ClockJumpFault => true,
        HostFault { Nodes: var nodes } and (CrashFault or PowerLossFault or AbsentFault or PauseFault) =>
            !Array.Exists(_links, link => nodes.Contains(link.Callee) && !nodes.Contains(link.Caller)),
        _ => false,
    };
}
