using Faultline.Simulation.Faults;
using Faultline.Simulation.Worlds;

namespace Faultline.Programs.Machines;

/// <summary>One run of programs on the hosts of a simulated world.</summary>
internal sealed class ClusterRun : WorldObserver, IDisposable
{
    private const int ProgressSteps = 400;

    private readonly ProgramCluster _cluster;
    private readonly CancellationToken _cancellation;
    private readonly World _world;
    private readonly Machine _machine;
    private readonly ThreadRunner _runner;
    private readonly Dictionary<NodeId, HostProgram> _programs = [];
    private readonly HostProgram[] _nodes;
    private readonly HostProgram[] _clients;
    private bool _hasClients;
    private TimeSpan _nextProgress;

    /// <summary>Creates the hosts, with nothing running on them yet.</summary>
    public ClusterRun(ProgramCluster cluster, CancellationToken cancellation)
    {
        (_cluster, _cancellation) = (cluster, cancellation);
        var hosts = cluster.Hosts;
        (NodeId Id, ProgramOptions Program)[] all = [.. hosts.Nodes.Zip(cluster.Nodes), .. hosts.Clients.Zip(cluster.Clients)];
        _world = new World(new WorldOptions
        {
            Seed = cluster.Seed,
            Cluster = hosts,
            CreateNode = id => new ProgramNode(() => _machine!.After(0, () => Boot(id))),
            Codec = MessageCodec.Combine(),
            Plan = new FaultPlan([.. cluster.Plan.Faults.Select(WithoutDelay)]),
            Latency = cluster.Latency,
        });
        _world.Observe(this);
        if (cluster.Observer is { } observer) _world.Observe(observer);
        _machine = new Machine(_world, new CallLog(cluster.Calls));
        _runner = new ThreadRunner(_machine, cancellation);
        try
        {
            var names = HostNames(all);
            foreach (var (id, program) in all)
            {
                var losesWrites = cluster.Plan.Faults.OfType<HostFault>()
                    .Any(fault => fault is PowerLossFault or IoErrorFault && fault.Nodes.Contains(id));
                var host = new ProgramHost(_machine, id, program, names, losesWrites);
                _programs.Add(id, new HostProgram(_machine, _runner, host, cluster.Output));
            }
        }
        catch
        {
            Dispose();
            throw;
        }

        _nodes = [.. hosts.Nodes.Select(id => _programs[id])];
        _clients = [.. hosts.Clients.Select(id => _programs[id])];
    }

    /// <summary>Runs the programs until the clients have ended.</summary>
    public ProgramResult Run()
    {
        var limit = Math.Min(_cluster.Limit.Ticks, long.MaxValue / Machine.Tick) * Machine.Tick;
        var end = _machine.Run(_runner, limit, IsDone);
        CountPresentOutages();
        return new ProgramResult(end, _machine.Hash, TimeSpan.FromTicks(_machine.Now / Machine.Tick))
        {
            Exits =
            [
                .. _nodes.Concat(_clients).Select(static program => program.Exit).OfType<ProgramExit>()
                    .OrderBy(static exit => exit.Time),
            ],
            NotReady = _hasClients ? [] : [.. _nodes.Where(static node => !node.IsReady).Select(static node => node.Host.Host.Id)],
            Effects = _world.Effects,
            Network = _world.NetworkCounters,
            Events = _world.Trace.Events,
            Unrepeatable = _runner.Unrepeatable,
            Warning = _runner.Warning,
        };
    }

    public override void OnDown(TimeSpan time, NodeId node)
    {
        _programs[node].Kill();
        foreach (var (fault, effect) in _cluster.Plan.Faults.Zip(_world.Effects))
        {
            if (fault is PowerLossFault power && power.Nodes.Contains(node) && power.Start <= time && time < power.End)
                effect.Add(EffectUnit.BytesLost, _programs[node].Host.Unsynced!.LosePower());
        }
    }

    public void Dispose() => _runner.Dispose();

    /// <summary>Outages count when they end, and the run can end before.</summary>
    private void CountPresentOutages()
    {
        foreach (var (fault, effect) in _cluster.Plan.Faults.Zip(_world.Effects))
        {
            if (_machine.Hosts.Exists(host => host.Host.OutageEffects.Contains(effect)))
                effect.Add(EffectUnit.TicksDown, (_world.Now - fault.Start).Ticks);
        }
    }

    /// <summary>A host has been switched on, or its program has to start again after a crash.</summary>
    private void Boot(NodeId id)
    {
        // A fault can strike in the moment between: the program would then run on a host that is down, and twice after it.
        if (_world.Hosts[id].IsUp && (!id.IsClient || _hasClients)) _programs[id].Start();
    }

    private bool IsDone()
    {
        _cancellation.ThrowIfCancellationRequested();
        if (_world.Now >= _nextProgress)
        {
            _cluster.Progress(_world.Now, _world.Trace.Events);
            _nextProgress = _world.Now + (_cluster.Limit / ProgressSteps);
        }

        if (Array.Exists(_nodes, static node => node.Exit is { ExitCode: not 0 })) return true;
        if (_hasClients) return _clients.Length > 0 && Array.TrueForAll(_clients, static client => client.Exit is not null);
        if (!Array.TrueForAll(_nodes, static node => node.IsReady)) return false;
        _hasClients = true;
        foreach (var client in _clients.Where(static client => client.Host.Host.IsUp)) client.Start();
        return false;
    }

    /// <summary>A power loss need not wait for an unsynced write, of which programs have some all the time.</summary>
    private static Fault WithoutDelay(Fault fault) => fault is PowerLossFault power ? power with { AtWrite = false } : fault;

    /// <summary>Gets the names of the hosts for <c>/etc/hosts</c>.</summary>
    private static string HostNames(IEnumerable<(NodeId Id, ProgramOptions Program)> hosts) =>
        string.Concat(hosts.Select(static host => $"{ProgramCluster.AddressOf(host.Id)} {host.Id} {host.Program.HostName}\n"));
}
