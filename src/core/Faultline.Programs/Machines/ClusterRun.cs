using Faultline.Simulation.Faults;
using Faultline.Simulation.Transport;
using Faultline.Simulation.Worlds;

namespace Faultline.Programs.Machines;

/// <summary>One run of a cluster: its clients start when its nodes are ready, and it ends with them.</summary>
/// <remarks>
/// Between two calls all its state is in objects, which can be copied except for <see cref="Shared"/>.
/// </remarks>
internal sealed class ClusterRun : IDisposable
{
    private const int ProgressSteps = 400;

    private static readonly TimeSpan OvertimeStep = TimeSpan.FromMilliseconds(250);

    private readonly ProgramCluster _cluster;
    private readonly World _world;
    private readonly ProgramHosts _hosts;
    private readonly Roles _roles;
    private readonly Visitor? _visitor;

    /// <summary>The nodes whose first start waits for others.</summary>
    private readonly List<HostProgram> _waiting = [];

    private HostProgram[] _nodes = [];
    private HostProgram[] _clients = [];
    private RunPhase _phase;
    private ProgramExit? _failedCommand;
    private ProgramCrash? _crash;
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
            Latency = cluster.Latency,
            DiskModel = cluster.DiskModel,
        });
        _roles = new Roles(_world, cluster.Nodes);
        _hosts = new ProgramHosts(
            _world, cluster.Output + _roles.Hear, cluster.Calls, cancellation, watch: cluster.Watch,
            place: cluster.Place);
        _world.Observers.Translator = new ProgramTraffic(_world.Observers, cluster.Watch?.Packets).Translate;
        if (cluster.Visit is { } visit) _visitor = new Visitor(visit, _hosts, () => IsDone());
        if (cluster.Observer is { } observer) _world.Observe(observer);
    }

    /// <summary>Gets the objects of which there cannot be two: a copy of the run refers to the same ones.</summary>
    public IEnumerable<object> Shared => _hosts.Shared;

    /// <summary>Gets a hash of all that has happened.</summary>
    public ulong Hash => _hosts.Machine.Hash;

    /// <summary>Gives each host its sandbox and its program.</summary>
    public void Prepare()
    {
        var nodes = _world.Cluster.Nodes.Zip(_cluster.Nodes);
        var clients = _world.Cluster.Clients.Zip(_cluster.Clients);
        var names = HostNames(nodes.Concat(clients));
        _cluster.Watch?.Packets?.Begin(_hosts.Machine.Epoch, nodes.Concat(clients).Select(static host =>
            (ProgramCluster.AddressOf(host.First), host.Second.HostName ?? $"{host.First}")));
        _nodes = [.. nodes.Select(host => _hosts.Add(host.First, host.Second, names))];
        ProgramOptions[] commands = [.. new[] { _cluster.Setup, _cluster.Finally }.OfType<ProgramOptions>()];
        _clients = [.. clients.Select(host => _hosts.Add(host.First, host.Second with { Commands = commands }, names))];
        _waiting.AddRange(_nodes.Where(static node => node.Version.After.Count > 0));
        if (_cluster.EndsAt == CrashKinds.None) return;
        foreach (var programs in _nodes.Concat(_clients)) programs.Crashed = OnCrash;
    }

    /// <summary>Runs the programs up to the first moment between two turns that is not before a time.</summary>
    /// <returns>Whether the run goes on. The stop changes nothing in its course.</returns>
    public bool RunUntil(TimeSpan time) =>
        _hosts.Run(_cluster.Limit, () => IsDone() || _world.Now >= time) == ProgramEnd.Exited && !IsDone();

    /// <summary>Runs the programs until the clients have ended.</summary>
    public ProgramResult Finish()
    {
        var end = _hosts.Run(_cluster.Limit, IsDone);
        if (end == ProgramEnd.TimeLimit && _delay > TimeSpan.Zero) end = _hosts.Run(Limit, IsDone);
        if (_phase == RunPhase.Serving && !HasFailed) end = Settle(end);
        if (_phase == RunPhase.Serving && !HasFailed && _cluster.StopsClients && end != ProgramEnd.Deadlock)
            end = Conclude();
        HostProgram[] late = _phase == RunPhase.Starting ? [.. _nodes.Where(IsAwaited).OrderBy(_waiting.Contains)] : [];
        _visitor?.AfterRun(_crash?.Host ?? Array.Find(_nodes, static node => node.HasFailed)?.Host.Host.Id);
        _world.Outages.CountPresent();
        return new ProgramResult(end, Hash, Now)
        {
            Exits =
            [
                .. _nodes.Concat(_clients).Where(static one => !one.IsToEnd).Select(static one => one.Exit)
                    .Append(_failedCommand).OfType<ProgramExit>().OrderBy(static exit => exit.Time),
            ],
            NotReady = [.. late.Select(static node => node.Host.Host.Id)],
            LastProbe = late.FirstOrDefault()?.LastProbe ?? "",
            Phase = _phase,
            Delay = _delay,
            Running = Running(),
            Crash = _crash,
            Effects = _world.Effects,
            Network = _world.NetworkCounters,
            Events = _world.Trace.Events,
            Unrepeatable = _hosts.Runner.Unrepeatable,
            Warning = _hosts.Runner.Warning,
            Differences = _hosts.Machine.Differences.All,
            Inputs = _hosts.Machine.Used.Inputs,
        };
    }

    public void Dispose() => _hosts.Dispose();

    private TimeSpan Now => TimeSpan.FromTicks(_hosts.Machine.Now / Machine.Tick);

    private TimeSpan Limit => _cluster.Limit + _delay;

    private bool HasFailed => _crash is not null || _failedCommand is not null || _visitor?.HasLeft == true
        || (!_cluster.OutlastsNodes && Array.Exists(_nodes, static node => node is { HasFailed: true, IsToEnd: false }))
        || (_cluster.StopsClients && Array.Exists(_clients, static one => one is { HasFailed: true, IsToEnd: false }));

    private void Soon(Action action) => _hosts.Machine.After(0, action);

    /// <summary>A host has been switched on, or its programs have to start again after a fault.</summary>
    private void Boot(NodeId id)
    {
        // A fault can strike in the moment between: the program would then run on a host that is down, and twice after it.
        var (host, programs) = (_world.Hosts[id], _hosts.Programs[id]);
        if (!host.IsUp || (id.IsClient && _phase != RunPhase.Serving) || _waiting.Contains(programs)) return;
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
        if (_phase == RunPhase.Starting && (!HasFailed || _visitor is not null)) GoOnStarting();
        if (HasFailed) return true;
        if (_phase != RunPhase.Serving) return _phase == RunPhase.Finished;

        // The last command needs a cluster that has healed.
        return _clients.Length > 0 && Array.TrueForAll(_clients, static client => client.Exit is not null)
            && (_cluster.Finally is null || _cluster.Plan.Faults.Count == 0);
    }

    /// <summary>Goes on while it is open whether the cluster and its clients have recovered.</summary>
    private ProgramEnd Settle(ProgramEnd end)
    {
        var plan = _cluster.Plan.Postponed(_delay);
        while (_cluster.IsUnsettled(new ClusterState(Now, Limit, plan, Running()))
            && end == ProgramEnd.TimeLimit && Now - Limit < 2 * _cluster.Overtime)
            end = _hosts.Run(Now + OvertimeStep, IsDone);
        return end;
    }

    /// <summary>Ends the clients, and runs the last command.</summary>
    private ProgramEnd Conclude()
    {
        _phase = RunPhase.Stopping;
        var left = _clients.Count(static client => client.Host.Host.IsUp);
        _hosts.Do(() =>
        {
            foreach (var client in _clients.Where(static client => client.Host.Host.IsUp)) client.Stop(() => left--);
        });
        var end = _hosts.Run(Now + _cluster.Overtime, () => IsDone() || left == 0);
        _failedCommand ??= _clients.Select(static client => client.Exit)
            .FirstOrDefault(static exit => exit is { ExitCode: not (0 or 128 + SIGTERM) });
        if (left > 0 || HasFailed) return end;
        _phase = _cluster.Finally is null ? RunPhase.Finished : RunPhase.Finishing;
        if (_cluster.Finally is not { } last) return end;
        _hosts.Do(() => RunCommand(last, () => _phase = RunPhase.Finished));
        return _hosts.Run(Now + _cluster.Overtime, IsDone);
    }

    private NodeId[] Running() =>
        [.. _clients.Where(static one => one.Host.Host.IsUp && one.Exit is null)
            .Select(static one => one.Host.Host.Id)];

    private void GoOnStarting()
    {
        foreach (var node in _waiting.FindAll(node => node.Version.After.All(id => _hosts.Programs[id].IsReady)))
        {
            _waiting.Remove(node);
            Boot(node.Host.Host.Id);
        }

        if (Array.Exists(_nodes, IsAwaited)) return;
        _phase = RunPhase.SettingUp;
        if (_cluster.Setup is { } setup) RunCommand(setup, Serve);
        else Serve();
    }

    /// <summary>Nobody waits for a node that joins later.</summary>
    private static bool IsAwaited(HostProgram node) => !node.IsReady && node.Host.Host.LeftFor is not AbsentFault;

    private void Serve()
    {
        _phase = RunPhase.Serving;
        if (_cluster.ReadyBy is { } expected)
        {
            _delay = TimeSpan.FromSeconds(Math.Max(0, Math.Ceiling((Now - expected).TotalSeconds)));
            _world.Release(_delay);
        }

        foreach (var client in _clients.Where(static client => client.Host.Host.IsUp)) client.Start();
    }

    private void RunCommand(ProgramOptions command, Action succeeded) => _clients[0].Run(command, exitCode =>
    {
        if (exitCode == 0) succeeded();
        else _failedCommand = new ProgramExit(_clients[0].Host.Host.Id, exitCode, _world.Now);
    });

    /// <summary>Gets the names of the hosts for <c>/etc/hosts</c>.</summary>
    private static string HostNames(IEnumerable<(NodeId Id, ProgramOptions Program)> hosts) =>
        string.Concat(hosts.Select(static host => $"{ProgramCluster.AddressOf(host.Id)} {host.Id} {host.Program.HostName}\n"));
}
