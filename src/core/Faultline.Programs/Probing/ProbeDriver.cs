using Faultline.Programs.Drivers;
using Faultline.Programs.Exchanges;
using Faultline.Programs.Machines;
using Faultline.Programs.Supervision;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Probing;

/// <summary>
/// Leads the probes of a run through its <see cref="Baseline"/>, its faults and its <see cref="Recovery"/>.
/// </summary>
/// <remarks>
/// Nothing before the first fault depends on the plan, so all experiments can go on from one snapshot.
/// </remarks>
internal sealed class ProbeDriver : IRunDriver
{
    /// <summary>The most runs of a command during the faults: a few more than most pools have connections.</summary>
    private const int MaxCommands = 12;

    private readonly IDrivenRun _run;
    private readonly Machine _machine;
    private readonly Supervisor[] _nodes;
    private readonly StormWatch _storms;
    private Baseline? _baseline;
    private Recovery? _recovery;
    private Action? _passed;
    private ServiceLink[] _links = [];
    private TimeSpan? _baselineEnd;
    private bool _haveFaultsBegun;

    public ProbeDriver(IDrivenRun run, Supervisor[] nodes)
    {
        _run = run;
        _nodes = nodes;
        _machine = nodes[0].Host.Machine;
        _storms = new StormWatch(nodes);
        foreach (var node in nodes) node.BacksOff = true;
        _machine.After(run.Cluster.StartLimit.Ticks * Machine.Tick, () => HasFailed |= _baseline is null);
    }

    /// <summary>Gets whether the cluster does not start, or does not pass its probes without faults.</summary>
    public bool HasFailed { get; private set; }

    /// <summary>Gets whether it is decided how the cluster has recovered.</summary>
    public bool IsOver { get => field || _storms.Found is not null; private set; }

    /// <remarks>One exit must not hide another.</remarks>
    public bool OutlastsNodes => true;

    public ProbeResult Result => new(
        [.. Probes.Select(probe => probe.StateOf(StandingOf(probe))), .. OfTraffic], _links)
    {
        Calls = [.. _baseline?.Survey.Usual ?? []],
        NewCalls = [.. _baseline?.Survey.New ?? []],
        HasCommandFailed = Probes.Exists(static probe => probe is CommandProbe { HasFailedUnderFaults: true }),
        Deceived =
        [
            .. Probes.OfType<CommandProbe>().Where(static probe => probe.Deception is not null)
                .Select(static probe => probe.StateOf(Standing.Lasting) with { Failure = probe.Deception }),
        ],
        BaselineEnd = _baselineEnd,
        Begun = FaultsBegin,
        Healed = FaultsEnd,
        Dropped = _baseline?.Dropped ?? [],
    };

    private ProbeOptions Options => _run.Cluster.Probes!;

    private List<Probe> Probes => _baseline?.Probes ?? [];

    private TimeSpan Now => _machine.World.Now;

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

    private IEnumerable<ProbeState> OfTraffic => _storms.Found is { } storm ? [storm] : !IsOver ? [] : Unanswered
        .Where(_ => Now >= _recovery!.Deadline).DistinctBy(static request => request.Call.Callee)
        .Select(request => (request.Call, Failure: new ProbeFailure(
            Symptom.Unanswered, $"never responds to `{request.Call.Name}`, and keeps its connection open")
        {
            Time = (request.Time, Now),
        }))
        .Select(static one => new ProbeState(one.Call.Callee, ProbeKind.Traffic, one.Call.Name, Standing.Lasting)
        {
            Failure = one.Failure,
            FirstFailure = one.Failure,
        });

    /// <summary>Does what is due between two turns of programs.</summary>
    public void BetweenTurns()
    {
        if (_haveFaultsBegun) _storms.BetweenTurns(_machine);
    }

    /// <summary>Begins the baseline.</summary>
    public void Prepare(Action prepared)
    {
        (_baseline, _passed) = (new Baseline(Options, _nodes, _run.Clients.All, _machine), prepared);

        // Faults begin and end at whole seconds, between two looks.
        _machine.At((((_machine.Now / Machine.Second) + 1) * Machine.Second) + (Machine.Second / 2), Look);
    }

    /// <summary>Does nothing: the probes have been running since the baseline.</summary>
    public void Start(BusyPeriods? busy)
    {
    }

    /// <remarks>Data in a cluster that has not recovered would seem lost, so such a run has no final read.</remarks>
    public ProgramEnd Finish(ProgramEnd end, TimeSpan healed)
    {
        var hasRecovered = IsOver && Result.Probes.All(static probe => probe.Standing == Standing.Steady);
        return hasRecovered ? _run.Conclude(end) : end;
    }

    public ProgramResult AddEvidence(ProgramResult result) => result with { Probed = Result };

    private Standing StandingOf(Probe probe) => _recovery?.StandingOf(probe, Now)
        ?? (_baseline!.Failed.Contains(probe) ? Standing.Lasting : Standing.Open);

    private bool IsCareful(Probe command) => Options.SparesCommands || Options.OnlyAfter.Contains(command.Host.Id);

    private void Look()
    {
        var now = Now;
        _storms.Look(_haveFaultsBegun);
        if (_baselineEnd is null) LookBeforeFaults(now);
        else if (now < FaultsEnd || !_haveFaultsBegun) MakeLoad(now);
        else IsOver = (_recovery ??= BeginRecovery(now)).Look(now) && (now >= _recovery.Deadline || !Unanswered.Any());
        if (!IsOver && !HasFailed) _machine.At((now + Probe.Tick).Ticks * Machine.Tick, Look);
    }

    private void LookBeforeFaults(TimeSpan now)
    {
        var hasPassed = _baseline!.Look(now);
        HasFailed = _baseline.Failed.Count > 0;
        if (hasPassed || HasFailed) _links = _baseline.Links;
        if (!hasPassed) return;
        _baselineEnd = now;
        _passed!();
    }

    /// <summary>During the faults no result counts. A command runs once, also if they take no time.</summary>
    /// <remarks>A fault that breaks many calls needs as many.</remarks>
    private void MakeLoad(TimeSpan now)
    {
        var isFirst = !_haveFaultsBegun && now >= FaultsBegin;
        _haveFaultsBegun |= isFirst;
        var needsMore = _haveFaultsBegun && _machine.World.Plan.Faults.Zip(_machine.World.Effects)
            .Any(static one =>
                one.First is CallFault { Times: { } times } && one.Second[EffectUnit.CallsBroken] < times);
        foreach (var probe in Probes)
        {
            if (isFirst) probe.Restart(now);
            probe.Hurries = needsMore;
            var isWanted = isFirst || (needsMore && probe.Attempts < MaxCommands);
            probe.Look(now, probe is not CommandProbe || (isWanted && !IsCareful(probe)), window: null);
        }
    }

    private Recovery BeginRecovery(TimeSpan now)
    {
        foreach (var probe in Probes) probe.Restart(now);
        foreach (var node in _nodes) node.AskWhetherReady();
        return new Recovery(Probes, _links, _nodes, FaultsEnd, _run.Cluster.Overtime, IsCareful);
    }
}
