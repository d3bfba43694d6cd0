using Faultline.Simulation.Transport;
using Faultline.Simulation.Worlds;

namespace Faultline.Programs.Machines;

/// <summary>One run of a cluster: its clients start when its nodes are ready, and it ends with them.</summary>
/// <remarks>Between two calls all its state is in objects, which can be copied except for <see cref="Shared"/>.</remarks>
internal sealed class ClusterRun : IDisposable
{
    private const int ProgressSteps = 400;

    private readonly ProgramCluster _cluster;
    private readonly World _world;
    private readonly ProgramHosts _hosts;
    private HostProgram[] _nodes = [];
    private HostProgram[] _clients = [];
    private bool _hasClients;
    private TimeSpan _nextProgress;

    /// <summary>Creates the world, with nothing running in it yet.</summary>
    public ClusterRun(ProgramCluster cluster, CancellationToken cancellation)
    {
        _cluster = cluster;
        _world = new World(new WorldOptions
        {
            Seed = cluster.Seed,
            Cluster = cluster.Hosts,
            CreateNode = id => new ProgramNode(() => _hosts!.Machine.After(0, () => Boot(id))),
            Codec = IpPacket.Codec,
            Plan = cluster.Plan,
            Latency = cluster.Latency,
            DiskModel = cluster.DiskModel,
        });
        _hosts = new ProgramHosts(_world, cluster.Output, cluster.Calls, cancellation);
        _world.Observers.Translator = new ProgramTraffic(_world.Observers).Translate;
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
        _nodes = [.. nodes.Select(host => _hosts.Add(host.First, host.Second, names))];
        _clients = [.. clients.Select(host => _hosts.Add(host.First, host.Second, names))];
    }

    /// <summary>Runs the programs up to the first moment between two turns that is not before a time.</summary>
    /// <returns>Whether the run goes on. The stop changes nothing in its course.</returns>
    public bool RunUntil(TimeSpan time) =>
        _hosts.Run(_cluster.Limit, () => IsDone() || _world.Now >= time) == ProgramEnd.Exited && !IsDone();

    /// <summary>Runs the programs until the clients have ended.</summary>
    public ProgramResult Finish()
    {
        var end = _hosts.Run(_cluster.Limit, IsDone);
        _world.Outages.CountPresent();
        return new ProgramResult(end, Hash, TimeSpan.FromTicks(_hosts.Machine.Now / Machine.Tick))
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
            Unrepeatable = _hosts.Runner.Unrepeatable,
            Warning = _hosts.Runner.Warning,
            Differences = _hosts.Machine.Differences.All,
        };
    }

    public void Dispose() => _hosts.Dispose();

    /// <summary>A host has been switched on, or its program has to start again after a crash.</summary>
    private void Boot(NodeId id)
    {
        // A fault can strike in the moment between: the program would then run on a host that is down, and twice after it.
        if (_world.Hosts[id].IsUp && (!id.IsClient || _hasClients)) _hosts.Programs[id].Start();
    }

    private bool IsDone()
    {
        _hosts.Runner.Watchdog.ThrowIfCancelled();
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

    /// <summary>Gets the names of the hosts for <c>/etc/hosts</c>.</summary>
    private static string HostNames(IEnumerable<(NodeId Id, ProgramOptions Program)> hosts) =>
        string.Concat(hosts.Select(static host => $"{ProgramCluster.AddressOf(host.Id)} {host.Id} {host.Program.HostName}\n"));
}
