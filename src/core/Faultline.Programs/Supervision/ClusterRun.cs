using Faultline.Programs.Machines;
using Faultline.Programs.Snapshots;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Transport;
using Faultline.Simulation.Worlds;

namespace Faultline.Programs.Supervision;

/// <summary>One run of a cluster: its clients start when its nodes are ready, and it ends with them.</summary>
/// <remarks>
/// It goes through each <see cref="RunPhase"/> in order, and only <see cref="Step"/> and <see cref="Conclude"/> lead to
/// the next. Between two calls all its state is in objects, which a snapshot copies.
/// </remarks>
internal sealed class ClusterRun : IDisposable
{
    private const int ProgressSteps = 400;

    private static readonly TimeSpan OvertimeStep = TimeSpan.FromMilliseconds(250);

    /// <summary>The time for the command that ends a test. Many of them wait until the system has recovered.</summary>
    private static readonly TimeSpan EndingLimit = TimeSpan.FromMinutes(5);

    private readonly World _world;
    private readonly ProgramHosts _hosts;
    private readonly Roles _roles;
    private readonly TestTimeline? _test;

    private ProgramCluster _cluster;
    private Visitor? _visitor;
    private Supervisor[] _nodes = [];
    private StartOrder _order = new([], static _ => { });
    private ClusterClients _clients = new([]);
    private RunPhase _phase;
    private ProgramCrash? _crash;
    private TimeSpan _served;
    private TimeSpan _delay;
    private TimeSpan _nextProgress;

    /// <summary>Creates the world, with nothing running in it yet.</summary>
    public ClusterRun(ProgramCluster cluster, CancellationToken cancellation)
    {
        _cluster = cluster;
        _world = new World(new WorldOptions
        {
            Seed = cluster.Seed,
            Cluster = cluster.Hosts,
            CreateNode = id => new ProgramNode(() => Soon(() => Boot(id)), () => Soon(() => ShutDown(id))),
            Kernel = ProgramNode.Kernel,
            HoldsPlan = cluster.ReadyBy is not null,
            Codec = IpPacket.Codec,
            Plan = cluster.Plan,
            Spares = cluster.Spares,
            Latency = cluster.Latency,
            DiskModel = cluster.DiskModel,
        });
        _roles = new Roles(_world, cluster.Nodes);
        _hosts = new ProgramHosts(
            _world, cluster.Output + _roles.Hear, cluster.Calls, cancellation, watch: cluster.Watch,
            place: cluster.Place, emulates: cluster.EmulatesSandbox);
        _world.Observers.Translator = new ProgramTraffic(_world.Observers, cluster.Watch?.Packets).Translate;
        if (cluster.Visit is { } visit) Expect(visit);
        if (cluster.Observer is { } observer) _world.Observe(observer);
        if (cluster.TestCommands is not [_, ..] commands) return;
        _test = new TestTimeline(commands, cluster.TestScript, _world.Random("test"), new TestHosts(_hosts, commands));
    }

    public ProgramHosts Hosts => _hosts;

    /// <summary>Gets the time as the plan counts it, which a slow start has postponed.</summary>
    public TimeSpan PlanTime => Now - _delay;

    /// <summary>Gives each host its sandbox and its program.</summary>
    public void Prepare()
    {
        (_nodes, var clients) = ClusterHosts.Add(_hosts, _cluster);
        (_order, _clients) = (new StartOrder(_nodes, Boot), new ClusterClients(clients));
        if (_cluster.EndsAt == CrashKinds.None) return;
        foreach (var programs in _nodes.Concat(clients)) programs.Crashed = OnCrash;
    }

    /// <summary>Runs the programs up to the first moment between two turns that is not before a time.</summary>
    /// <param name="time">A <see cref="PlanTime"/>. A plan that waits for the set-up has none before its end.</param>
    /// <returns>Whether the run goes on. The stop changes nothing in its course.</returns>
    public bool RunUntil(TimeSpan time)
    {
        bool HasCome()
        {
            _hosts.Machine.StopsAt = (time + _delay).Ticks * Machine.Tick;
            return PlanTime >= time;
        }

        if (time >= _cluster.Limit || (_cluster.ReadyBy is not null && Start() != ProgramEnd.Exited)) return false;
        return Run(Limit, () => IsOver || HasCome()) == ProgramEnd.Exited && !IsOver;
    }

    /// <summary>Lets the run end with a visit, which is not before the present time.</summary>
    public void Expect(HostVisit visit) => _visitor = new Visitor(visit, _hosts, Step);

    /// <summary>Gets whether a run with other faults would have come to this very moment.</summary>
    /// <remarks>A plan that has waited for the set-up without a delay has the past of one that does not wait.</remarks>
    public bool Precedes(Future future) => (future.ReadyBy is null || _cluster.ReadyBy is not null)
        && DelayFor(future.ReadyBy) == _delay && SharedPast.Is(_world.Plan, future.Plan, _hosts.Programs.Keys, PlanTime)
        && _hosts.Machine.Hosts.TrueForAll(host => host.Disk?.AgreesWith(future.Plan) != false);

    /// <summary>Gets whether an object only hears how far the run has come, so that no copy needs one.</summary>
    public bool IsListener(object part) =>
        ReferenceEquals(part, _cluster.Progress) || ReferenceEquals(part, _cluster.Watch?.Notice);

    /// <summary>Lets a copy take another course. Its hosts have no sandboxes yet.</summary>
    public void Continue(Future future, CancellationToken cancellation)
    {
        _cluster = _cluster with { Plan = future.Plan, ReadyBy = future.ReadyBy, Progress = future.Progress };
        _world.Replan(future.Plan);
        _hosts.Renew(cancellation);
    }

    /// <summary>Runs the programs until the clients have ended.</summary>
    public ProgramResult Finish()
    {
        var end = Start();
        if (_phase >= RunPhase.Serving) end = Run(Limit, () => IsOver);

        // Without clients, nodes that may exit may all come to rest.
        if (end == ProgramEnd.Deadlock && _clients.All.Count == 0
            && Array.Exists(_nodes, static node => node.Policy.AcceptedExitCodes.Contains(0)))
            end = ProgramEnd.Exited;
        if (_phase == RunPhase.Serving && !HasFailed) end = Settle(end);
        if (_phase == RunPhase.Serving && !HasFailed && _cluster.StopsClients && end != ProgramEnd.Deadlock)
            end = Conclude();
        if (_phase >= RunPhase.Serving && _test is not null)
            Run(Now + _cluster.Overtime + EndingLimit, () => HasFailed || _test.IsOver);
        var unwell = _phase >= RunPhase.Serving && _cluster.ChecksHealth ? AwaitHealth() : [];
        Supervisor[] late = _phase == RunPhase.Starting ? [.. _order.Late] : unwell;
        _visitor?.AfterRun(_crash?.Host ?? Array.Find(_nodes, static node => node.HasFailed)?.Id);
        _world.Outages.CountPresent();
        return new ProgramResult(end, _hosts.Machine.Hash, Now)
        {
            Exits =
            [
                .. _nodes.Concat(_clients.All).SelectMany(static one => new[] { one.OwnExit, one.FailedHook })
                    .Append(_clients.FailedCommand).OfType<ProgramExit>().OrderBy(static exit => exit.Time),
            ],
            NotReady = [.. late.Select(static node => node.Id)],
            LastProbe = late.FirstOrDefault()?.Commands.LastProbe ?? "",
            Phase = _phase,
            Delay = _delay,
            Running = _clients.Running(),
            Commands = _test?.Runs ?? [],
            Crash = _crash,
            Effects = _world.Effects,
            Network = _world.NetworkCounters,
            Events = _world.Trace.Events,
            Unrepeatable = _hosts.Runner.Unrepeatable,
            Warning = _hosts.Runner.Warning,
            Differences = _hosts.Machine.Differences.All,
            Inputs = _hosts.Machine.Used.Inputs,
            Assertions = _hosts.Machine.Assertions.All,
            Guidance = _hosts.Machine.Assertions.Guidance,
            BadMessage = _hosts.Machine.Assertions.BadMessage,
        };
    }

    public void Dispose() => _hosts.Dispose();

    private TimeSpan Now => TimeSpan.FromTicks(_hosts.Machine.Now / Machine.Tick);

    private TimeSpan Limit => _cluster.Limit + _delay;

    private bool HasFailed => _crash is not null || _visitor?.HasLeft == true || HaveNodesFailed || HasWorkloadFailed;

    private bool HaveNodesFailed => (_phase == RunPhase.Starting && _order.Unhealthy is not null)
        || Array.Exists(_nodes, static node => node.FailedHook is not null)
        || (!_cluster.OutlastsNodes && Array.Exists(_nodes, static node => node.HasFailed));

    private bool HasWorkloadFailed =>
        _clients.FailedCommand is not null || (_cluster.StopsClients && _clients.HasFailed) || _test?.HasFailed == true;

    /// <summary>Gets whether the present phase has nothing left to wait for.</summary>
    private bool IsOver => HasFailed || _phase switch
    {
        RunPhase.Serving when _test is not null => _test.IsOver && _clients.All.Count == 0,

        // The last command needs a cluster that has healed.
        RunPhase.Serving => _clients.HaveEnded && (_cluster.Finally is null || _cluster.Plan.Faults.Count == 0),
        _ => _phase == RunPhase.Finished,
    };

    private ProgramEnd Start() => Run(
        _cluster.StartLimit > _cluster.Limit ? _cluster.StartLimit : _cluster.Limit,
        () => IsOver || _phase >= RunPhase.Serving);

    private ProgramEnd Run(TimeSpan limit, Func<bool> until) => _hosts.Run(limit, () =>
    {
        Step();
        return until();
    });

    private TimeSpan DelayFor(TimeSpan? readyBy) =>
        TimeSpan.FromSeconds(Math.Max(0, Math.Ceiling((_served - (readyBy ?? _served)).TotalSeconds)));

    private void Soon(Action action) => _hosts.Machine.After(0, action);

    /// <summary>A host has been switched on, or its programs have to start again after a fault.</summary>
    private void Boot(NodeId id)
    {
        // A fault can strike in the moment between: the program would then run on a host that is down, and twice after it.
        var (host, programs) = (_world.Hosts[id], _hosts.Programs[id]);
        if (!host.IsUp || (id.IsClient && _phase != RunPhase.Serving) || _order.Holds(programs)) return;
        var reason = host.LeftFor;
        host.LeftFor = null;
        programs.Boot(reason, () => _roles.Watch(programs));
    }

    /// <summary>A fault asks the programs of a host to end.</summary>
    private void ShutDown(NodeId id)
    {
        var (host, programs) = (_world.Hosts[id], _hosts.Programs[id]);
        if (host.IsUp) programs.Stop(() => _world.End(id), host.LeftFor is AbsentFault ? programs.Version.Leave : null);
    }

    /// <summary>A program with a rule for restarts may fail until those that it needs are there.</summary>
    private void OnCrash(ProgramCrash crash)
    {
        var mayFail = _phase == RunPhase.Starting && crash.Kind == CrashKinds.Panic
            && _hosts.Programs[crash.Host].Version.WithOthers.Any(static one => one.Restart != RestartRule.Never);
        if (!mayFail && _cluster.EndsAt.HasFlag(crash.Kind)) _crash ??= crash;
    }

    /// <summary>Does what is due between two turns of programs.</summary>
    private void Step()
    {
        _hosts.Runner.Watchdog.ThrowIfCancelled();
        if (_world.Now >= _nextProgress)
        {
            _cluster.Progress(_world.Now, _world.Trace.Events);
            _nextProgress = _world.Now + (_cluster.Limit / ProgressSteps);
        }

        _visitor?.BetweenTurns();
        if (!HasFailed || _visitor is not null) GoOnStarting();
    }

    /// <summary>Gets the nodes that do not recover, although the faults have ended.</summary>
    private Supervisor[] AwaitHealth()
    {
        if (HasFailed || _cluster.Plan.Faults.Any(static fault => fault.Forever)
            || Array.TrueForAll(_nodes, static node => node is { Policy.HealthCheck: null, IsWell: true }))
            return [];
        _hosts.Do(() =>
        {
            _world.StopFaults(TimeSpan.MaxValue);
            foreach (var node in _nodes) node.Health.CheckAgain();
        });
        Run(Now + _cluster.Overtime, () => HasFailed || Array.TrueForAll(_nodes, static node => node.IsWell));
        return HasFailed ? [] : Array.FindAll(_nodes, static node => !node.IsWell);
    }

    /// <summary>Goes on while it is open whether the cluster and its clients have recovered.</summary>
    private ProgramEnd Settle(ProgramEnd end)
    {
        var plan = _cluster.Plan.Postponed(_delay);
        while (_cluster.IsUnsettled(new ClusterState(Now, Limit, plan, _clients.Running()))
            && end == ProgramEnd.TimeLimit && Now - Limit < 2 * _cluster.Overtime)
            end = Run(Now + OvertimeStep, () => IsOver);
        return end;
    }

    /// <summary>Ends the clients, and runs the last command.</summary>
    private ProgramEnd Conclude()
    {
        _phase = RunPhase.Stopping;
        _hosts.Do(_clients.Stop);
        var end = Run(Now + _cluster.Overtime, () => IsOver || _clients.Ending == 0);
        _clients.CheckEnds();
        if (_clients.Ending > 0 || HasFailed) return end;
        _phase = _cluster.Finally is null ? RunPhase.Finished : RunPhase.Finishing;
        if (_cluster.Finally is not { } last) return end;
        _hosts.Do(() => _clients.Run(last, () => _phase = RunPhase.Finished));
        return Run(Now + _cluster.Overtime, () => IsOver);
    }

    private void GoOnStarting()
    {
        _order.Release();
        if (_phase != RunPhase.Starting) return;
        if (!(_cluster.AwaitsSetUp ? _hosts.Machine.Assertions.IsSetupComplete : _order.AreAllReady)) return;
        _phase = RunPhase.SettingUp;
        if (_cluster.Setup is { } setup) _clients.Run(setup, PrepareTest);
        else PrepareTest();
    }

    private void PrepareTest()
    {
        if (_test is null) Serve();
        else _test.Prepare(Serve);
    }

    private void Serve()
    {
        (_phase, _served) = (RunPhase.Serving, Now);
        _delay = DelayFor(_cluster.ReadyBy);
        if (_cluster.ReadyBy is not null) _world.Release(_delay);
        _clients.Start();
        _test?.Begin(Limit, _cluster.Overtime);
    }
}
