using Faultline.Simulation.Disks;
using Faultline.Simulation.Faults;

namespace Faultline.Simulation.Worlds;

/// <summary>
/// The hosts of a world by index: first the nodes, then the clients, then the crowd that sends floods, and finally the twins, each of which
/// uses the name of a node.
/// </summary>
internal sealed class HostTable
{
    private readonly Host[] _hosts;
    private readonly WorldOptions _options;
    private readonly int _nodes;
    private readonly int _firstTwin;

    public HostTable(WorldOptions options, EventQueue events)
    {
        _options = options;
        var (cluster, faults) = (options.Cluster, options.Plan.Faults);
        NodeId[] twins = [.. faults.OfType<TwinsFault>().SelectMany(static fault => fault.Nodes).Distinct()];
        var crowd = faults.OfType<FloodFault>().Where(static flood => flood.Clients is null).Select(static flood => flood.CrowdSize)
            .DefaultIfEmpty().Max();
        var strangers = Enumerable.Range(cluster.Clients.Count + 1, crowd + twins.Length).Select(NodeId.Client);
        Ends = cluster with { Clients = [.. cluster.Clients, .. strangers] };
        NodeId[] names = [.. cluster.Nodes, .. Ends.Clients.SkipLast(twins.Length), .. twins];
        (_nodes, _firstTwin) = (cluster.Nodes.Count, names.Length - twins.Length);
        var firstOfCrowd = _firstTwin - crowd;
        _hosts = new Host[names.Length];
        Func<long> clock = () => events.Now;
        for (var place = 0; place < names.Length; place++)
        {
            var disk = new SimulatedDisk(
                options.DiskLatency, Prng.Stream(options.Seed, "disk", place),
                Prng.Stream(options.Seed, "disk faults", place))
            {
                Model = options.DiskModel,
                Clock = clock,
            };
            var (isTwin, isOfCrowd) = (place >= _firstTwin, place >= firstOfCrowd && place < _firstTwin);
            _hosts[place] = new Host(names[place], place, disk) { IsTwin = isTwin, IsOfCrowd = isOfCrowd };
            if (!isOfCrowd) Format(_hosts[place]);
        }
    }

    /// <summary>All ends of the network, each by a name of its own: crowd and twins are further clients.</summary>
    public Cluster Ends { get; }

    public int Count => _hosts.Length;

    public IEnumerable<int> NodePlaces => Enumerable.Range(0, _nodes);

    /// <summary>The places of the hosts that are there for floods only.</summary>
    public IEnumerable<int> CrowdPlaces => _hosts.Where(static host => host.IsOfCrowd).Select(static host => host.Index);

    public Host this[int place] => _hosts[place];

    public Host this[NodeId id] => _hosts[PlaceOf(id)];

    public int PlaceOf(NodeId id)
    {
        var place = Find(id);
        return place >= 0 ? place : throw new InvalidOperationException("there is no " + id + " in this world");
    }

    /// <summary>Puts the files on a host's disk that a new node starts with.</summary>
    public void Format(Host host)
    {
        foreach (var file in _options.Format(host.Id)) host.Disk.Format(file);
    }

    /// <summary>The index of a host; -1 if there is none with this name.</summary>
    public int Find(NodeId id)
    {
        var place = id.IsClient ? _nodes - id.Number - 1 : id.Number - 1;
        return place < (id.IsClient ? _firstTwin : _nodes) ? place : -1;
    }

    /// <summary>The place of the host that another one reaches by a name.</summary>
    public int Reached(Host by, NodeId name)
    {
        if (name == by.Id) return by.Index;
        var place = PlaceOf(name);
        return _hosts[place].Twin is { } twin && (by.IsTwin || twin.Believers.Contains(by.Id)) ? twin.Index : place;
    }

    /// <summary>The host that may go by the name of another one.</summary>
    public Host TwinOf(Host host) => Array.Find(_hosts, other => other.IsTwin && other.Id == host.Id)
        ?? throw new InvalidOperationException($"{host.Id} has no twin: twins must be in the plan that the world begins with");
}
