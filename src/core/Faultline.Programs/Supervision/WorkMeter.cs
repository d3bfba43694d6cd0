using Faultline.Programs.Machines;

namespace Faultline.Programs.Supervision;

/// <summary>Divides the work of a run into the parts of <see cref="ProgramWork"/>.</summary>
internal sealed class WorkMeter(Machine machine)
{
    private readonly List<long> _restarts = [];
    private long _start, _busy;
    private TimeSpan? _readyAt;

    public ProgramWork Work => new(Total, _start, _readyAt, _busy, [.. _restarts.Where(static work => work > 0)])
    {
        HasThreads = machine.HasThreads,
    };

    private long Total => machine.Hosts.Sum(static host => host.Work);

    /// <summary>
    /// Follows the restarts of a node. One is over when it has opened the last port of its first start.
    /// </summary>
    public void Watch(Supervisor node)
    {
        var (host, ports, starts, before, place) = (node.Host, new HashSet<int>(), 0, 0L, -1);
        node.Starting = () =>
        {
            if (++starts == 1) return;
            (before, place) = (host.Work, _restarts.Count);
            _restarts.Add(0);
        };
        host.PortChanged += (port, _, isOpen) =>
        {
            if (isOpen && place < 0) ports.Add(port);
            else if (isOpen && ports.Contains(port)) _restarts[place] = host.Work - before;
        };
    }

    /// <summary>The nodes are ready.</summary>
    public void OnReady()
    {
        if (_readyAt is null) (_start, _readyAt) = (Total, TimeSpan.FromTicks(machine.Now / Machine.Tick));
    }

    /// <summary>Counts the work within periods that have yet to come.</summary>
    public void Watch(BusyPeriods periods)
    {
        foreach (var (start, end) in periods.All)
        {
            var before = 0L;
            machine.At(start.Ticks * Machine.Tick, () => before = Total);
            machine.At(end.Ticks * Machine.Tick, () => _busy += Total - before);
        }
    }
}
