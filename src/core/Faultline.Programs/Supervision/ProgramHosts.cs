using Faultline.Programs.Disks;
using Faultline.Programs.Live;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Disks;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Worlds;

namespace Faultline.Programs.Supervision;

/// <summary>Owns the programs on the hosts of a world, and lets the world's faults strike them.</summary>
/// <remarks>
/// Either the programs drive the world (<see cref="Run"/>), or the world gives them turns (<see cref="WorldTurns"/>).
/// Between two calls all state is in objects: the tracer's thread holds none.
/// </remarks>
internal sealed class ProgramHosts : WorldObserver, IDisposable
{
    private readonly SortedDictionary<NodeId, Supervisor> _programs = [];
    private readonly Action<ProgramOutput> _output;
    private TracerThread _tracer = new();

    /// <summary>Prepares a world for programs; no host has one yet.</summary>
    /// <param name="world">The world.</param>
    /// <param name="output">Takes what programs write to their logs.</param>
    /// <param name="calls">Takes a line for each system call; null for nobody.</param>
    /// <param name="cancellation">Ends the programs.</param>
    /// <param name="epoch">The date on which the run begins; null for the usual one.</param>
    /// <param name="watch">How somebody follows the run; null if nobody does.</param>
    /// <param name="place">Where the run was recorded; null for here.</param>
    /// <param name="emulates">Whether to do without namespaces even if this machine allows them.</param>
    /// <param name="live">How the programs run on the real kernel; null to simulate it.</param>
    public ProgramHosts(
        World world, Action<ProgramOutput> output, TextWriter? calls, CancellationToken cancellation,
        DateTimeOffset? epoch = null, ProgramWatch? watch = null, RecordedPlace? place = null, bool emulates = false,
        LiveRun? live = null)
    {
        _output = output;
        var hasNamespaces = !emulates && MachineCheck.Result.RemedyForNamespaces is null;
        Machine = new Machine(world, new CallLog(calls))
        {
            Epoch = ((epoch ?? ProgramDate.Usual) - DateTimeOffset.UnixEpoch).Ticks * Machine.Tick,
            Results = watch?.Results,
            HasNamespaces = hasNamespaces,
            Place = hasNamespaces ? place : null,
            Private = place?.Private ?? PrivateFolders.None,
        };
        Machine.Assertions.Log = output;
        Runner = Do<IRunner>(() => live is null
            ? new ThreadRunner(Machine, cancellation, watch?.Survey)
            : new LiveRunner(Machine, live, cancellation));
        TellOfStandstills(watch);
        world.Observe(this);
    }

    public Machine Machine { get; }

    public IRunner Runner { get; }

    /// <summary>Gets the supervisor of each host that has a program.</summary>
    public IReadOnlyDictionary<NodeId, Supervisor> Programs => _programs;

    /// <summary>Gives a host its sandbox and its program, which does not start yet.</summary>
    /// <param name="id">The host.</param>
    /// <param name="program">The program.</param>
    /// <param name="names">The names of hosts, as lines of <c>/etc/hosts</c>.</param>
    /// <exception cref="ProgramException">There is no such program, or this machine allows no sandbox.</exception>
    public Supervisor Add(NodeId id, ProgramOptions program, string names) => Do(() =>
    {
        var host = new ProgramHost(Machine, id, program, names, HasDiskFaults(id));
        if (host.Disk is { } disk) host.Host.Disk.RealFiles = new TracedDisk(this, disk);
        host.Stack.DnsChanged = () => Do(() => host.WriteNames());
        if (host.Stack.DnsOutages.Count > 0) host.WriteNames();
        _programs.Add(id, new Supervisor(Runner, host, _output));
        return _programs[id];
    });

    /// <summary>Runs programs and world until a condition holds, or up to a virtual time.</summary>
    /// <returns>Why it ended.</returns>
    public ProgramEnd Run(TimeSpan limit, Func<bool> isDone) =>
        Do(() => Runner.Run(Math.Min(limit.Ticks, long.MaxValue / Machine.Tick) * Machine.Tick, isDone));

    /// <summary>Does something with programs at the world's time, or a little later if they are ahead.</summary>
    public void Do(Action action) => _tracer.Do(() =>
    {
        Machine.Now = Math.Max(Machine.Now, Machine.World.Events.Now * Machine.Tick);
        action();
    });

    /// <summary>Gets a tracer of its own, because this is a copy. Its hosts have no sandboxes yet.</summary>
    public void Renew(ProgramWatch? watch, CancellationToken cancellation)
    {
        _tracer = new TracerThread();
        Machine.Hosts.Clear();
        _tracer.Do(() => ((ThreadRunner)Runner).Attach(cancellation));
        TellOfStandstills(watch);
    }

    private void TellOfStandstills(ProgramWatch? watch)
    {
        if (watch?.Notice is { } notice) (Runner as ThreadRunner)?.Watchdog.Standstill = new Standstill(notice);
    }

    /// <summary>Ends all programs, and removes their files.</summary>
    public void Dispose()
    {
        using (_tracer) _tracer.Do(Runner.Dispose);
    }

    internal override void OnOutage(NodeId node, Outage outage)
    {
        if (_programs.TryGetValue(node, out var program)) Do(program.Kill);
    }

    private T Do<T>(Func<T> work)
    {
        var result = default(T);
        Do(() => { result = work(); });
        return result!;
    }

    /// <summary>To follow unsynced writes costs time. Only other code can begin a fault that is not planned.</summary>
    private bool HasDiskFaults(NodeId id) =>
        Machine.WatchedDisks?.Contains(id) ?? (Machine.Turns is not null || HostDisk.IsNeeded(Machine.World.Plan, id));

    /// <summary>Lets faults strike a disk on the tracer's thread.</summary>
    private sealed class TracedDisk(ProgramHosts hosts, HostDisk disk) : IRealFiles
    {
        public void LosePower(PowerLossFault fault, FaultEffect effect) =>
            hosts.Do(() => disk.LosePower(fault, effect));

        public void Damage(DiskCorruptionFault fault, FaultEffect effect) => hosts.Do(() => disk.Damage(fault, effect));

        public void Lose(DiskLossFault fault, FaultEffect effect) => hosts.Do(() => disk.Lose(fault, effect));
    }
}
