using Faultline.Programs.Containers;
using Faultline.Programs.Snapshots;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Transport;
using Faultline.Simulation.Worlds;

namespace Faultline.Programs.Machines;

/// <summary>One run of a cluster: its clients start when its nodes are ready, and it ends with them.</summary>
/// <remarks>
/// Between two calls all its state is in objects, which a <see cref="RunSnapshot"/> copies.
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
    private HostProgram[] _nodes = [];
    private Container[] _containers = [];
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
            place: cluster.Place);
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
        _containers = [.. _nodes.Select(static node => node.Container).OfType<Container>()];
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

        return time < _cluster.Limit && (_cluster.ReadyBy is null || Start() == ProgramEnd.Exited)
            && _hosts.Run(Limit, () => IsDone() || HasCome()) == ProgramEnd.Exited && !IsDone();
    }

    /// <summary>Lets the run end with a visit, which is not before the present time.</summary>
    public void Expect(HostVisit visit) => _visitor = new Visitor(visit, _hosts, () => IsDone());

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
        if (_phase >= RunPhase.Serving) end = _hosts.Run(Limit, IsDone);

        // Containers without clients may all come to rest.
        if (end == ProgramEnd.Deadlock && _containers.Length > 0 && _clients.All.Count == 0) end = ProgramEnd.Exited;
        if (_phase == RunPhase.Serving && !HasFailed) end = Settle(end);
        if (_phase == RunPhase.Serving && !HasFailed && _cluster.StopsClients && end != ProgramEnd.Deadlock)
            end = Conclude();
        if (_phase >= RunPhase.Serving && _test is not null)
            RunFor(_cluster.Overtime + EndingLimit, () => _test.IsOver);
        var unwell = _phase >= RunPhase.Serving && _cluster.ChecksHealth ? AwaitHealth() : [];
        HostProgram[] late = _phase == RunPhase.Starting ? [.. _order.Late] : unwell;
        _visitor?.AfterRun(_crash?.Host ?? Array.Find(_nodes, static node => node.HasFailed)?.Host.Host.Id);
        _world.Outages.CountPresent();
        return new ProgramResult(end, _hosts.Machine.Hash, Now)
        {
            Exits =
            [
                .. _nodes.Concat(_clients.All)
                    .Where(static one => !one.IsToEnd && (one.Container is null || one.HasFailed))
                    .Select(static one => one.Exit).Concat(_containers.Select(static one => one.FailedHook))
                    .Append(_clients.FailedCommand).OfType<ProgramExit>().OrderBy(static exit => exit.Time),
            ],
            NotReady = [.. late.Select(static node => node.Host.Host.Id)],
            LastProbe = late.FirstOrDefault()?.LastProbe ?? "",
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

    private bool HasFailed => _crash is not null || _clients.FailedCommand is not null || _visitor?.HasLeft == true
        || (!_cluster.OutlastsNodes && Array.Exists(_nodes, static node => node is { HasFailed: true, IsToEnd: false }))
        || (_cluster.StopsClients && _clients.HasFailed) || _test?.HasFailed == true
        || (_phase == RunPhase.Starting && _order.Unhealthy is not null)
        || Array.Exists(_containers, static container => container.FailedHook is not null);

    private ProgramEnd Start() => _hosts.Run(
        _cluster.StartLimit > _cluster.Limit ? _cluster.StartLimit : _cluster.Limit,
        () => IsDone() || _phase >= RunPhase.Serving);

    private TimeSpan DelayFor(TimeSpan? readyBy) =>
        TimeSpan.FromSeconds(Math.Max(0, Math.Ceiling((_served - (readyBy ?? _served)).TotalSeconds)));

    private void Soon(Action action) => _hosts.Machine.After(0, action);

    /// <summary>A host has been switched on, or its programs have to start again after a fault.</summary>
    private void Boot(NodeId id)
    {
        // A fault can strike in the moment between: the program would then run on a host that is down, and twice after it.
        var (host, programs) = (_world.Hosts[id], _hosts.Programs[id]);
        if (!host.IsUp || (id.IsClient && _phase != RunPhase.Serving) || _order.Holds(programs)) return;
        if (programs.Container is { HasFinished: true }) return;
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

    private bool IsDone()
    {
        _hosts.Runner.Watchdog.ThrowIfCancelled();
        if (_world.Now >= _nextProgress)
        {
            _cluster.Progress(_world.Now, _world.Trace.Events);
            _nextProgress = _world.Now + (_cluster.Limit / ProgressSteps);
        }

        _visitor?.BetweenTurns();
        if (!HasFailed || _visitor is not null) GoOnStarting();
        if (HasFailed) return true;
        if (_phase != RunPhase.Serving) return _phase == RunPhase.Finished;
        if (_test is not null) return _test.IsOver && _clients.All.Count == 0;

        // The last command needs a cluster that has healed.
        return _clients.HaveEnded && (_cluster.Finally is null || _cluster.Plan.Faults.Count == 0);
    }

    /// <summary>Goes on after the end of the clients, until something fails or a condition holds.</summary>
    private void RunFor(TimeSpan time, Func<bool> isOver) =>
        _hosts.Run(Now + time, () => (IsDone() && HasFailed) || isOver());

    /// <summary>Gets the containers that do not recover, although the faults have ended.</summary>
    private HostProgram[] AwaitHealth()
    {
        if (HasFailed || _cluster.Plan.Faults.Any(static fault => fault.Forever)) return [];
        _hosts.Do(() =>
        {
            _world.StopFaults(TimeSpan.MaxValue);
            foreach (var container in _containers) container.CheckAgain();
        });
        RunFor(_cluster.Overtime, () => Array.TrueForAll(_containers, static container => container.IsWell));
        return HasFailed ? [] : Array.FindAll(_nodes, static node => node.Container is { IsWell: false });
    }

    /// <summary>Goes on while it is open whether the cluster and its clients have recovered.</summary>
    private ProgramEnd Settle(ProgramEnd end)
    {
        var plan = _cluster.Plan.Postponed(_delay);
        while (_cluster.IsUnsettled(new ClusterState(Now, Limit, plan, _clients.Running()))
            && end == ProgramEnd.TimeLimit && Now - Limit < 2 * _cluster.Overtime)
            end = _hosts.Run(Now + OvertimeStep, IsDone);
        return end;
    }

    /// <summary>Ends the clients, and runs the last command.</summary>
    private ProgramEnd Conclude()
    {
        _phase = RunPhase.Stopping;
        _hosts.Do(_clients.Stop);
        var end = _hosts.Run(Now + _cluster.Overtime, () => IsDone() || _clients.Ending == 0);
        _clients.CheckEnds();
        if (_clients.Ending > 0 || HasFailed) return end;
        _phase = _cluster.Finally is null ? RunPhase.Finished : RunPhase.Finishing;
        if (_cluster.Finally is not { } last) return end;
        _hosts.Do(() => _clients.Run(last, () => _phase = RunPhase.Finished));
        return _hosts.Run(Now + _cluster.Overtime, IsDone);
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
