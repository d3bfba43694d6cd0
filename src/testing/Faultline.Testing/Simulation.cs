using System.Net;
using System.Text.RegularExpressions;
using Faultline.Checking.Recording;
using Faultline.Simulation.Networks;
using Faultline.Simulation.Searches;
using Faultline.Simulation.Transport;
using Faultline.Simulation.Worlds;
using Faultline.Testing.Driving;
using Faultline.Testing.Hosts;
using Faultline.Testing.Interposition;
using Faultline.Testing.Launching;
using Faultline.Testing.Networks;

namespace Faultline.Testing;

/// <summary>A simulation of ordinary async code in virtual time: hosts, clients, the network between them, and faults.</summary>
/// <remarks>
/// <para>Add all hosts first. The simulation starts at the first await; from then on the seed determines everything.</para>
/// <para>A process runs one simulation at a time, on a single thread.</para>
/// </remarks>
public sealed partial class Simulation
{
    private const string Early = "before the first wait, and before the first use of a host's Time, files or connections";

    private readonly SortedDictionary<NodeId, SimulatedHost> _hosts = [];
    private readonly Launch _launch;
    private readonly ReadyOrder _order = new();
    private readonly Driver _driver;
    private RealTimers? _timers;
    private World? _world;
    private Exception? _failure;
    private Task? _body;
    private ulong _randomness;
    private bool _isClosing;

    internal Simulation(Launch launch)
    {
        _launch = launch;
        Log = new SimulationLog(this);
        Options = new SimulationOptions();
        _driver = new Driver(Advance, _order)
        {
            // Inline the pool is the test framework's as well.
            Queue = launch.IsInline ? null : PoolQueue.Find(),
            Turns = launch.IsInline ? null : new HostTurns(this),
            Found = Fail,
            Now = () => Now,
            Last = () => Turn is { } turn ? $"{turn.Host.Name} had its turn at {Now}" : "the test itself went on",
        };
    }

    /// <summary>Gets or sets the options. Change them before the first await.</summary>
    /// <remarks>The seed and a replayed fault plan cannot be changed.</remarks>
    public SimulationOptions Options
    {
        get;
        set => field = _world is null
            ? _launch.Over(value)
            : throw new InvalidOperationException($"options cannot be changed now: set them {Early}");
    }

    /// <summary>Gets a hash of all events so far. Two runs with the same seed have the same hash.</summary>
    public ulong Hash => _world?.Trace.Hash ?? 0;

    /// <summary>A hash of the number of work items that ran between events.</summary>
    internal ulong Work { get; private set; }

    /// <summary>Gets the virtual time since the start.</summary>
    public TimeSpan Now => _world?.Now ?? TimeSpan.Zero;

    /// <summary>Gets the last log lines of all hosts.</summary>
    public SimulationLog Log { get; }

    /// <summary>The seed, for streams of random numbers. Unlike that of the options, reading it does not count as a use.</summary>
    internal ulong Seed => _launch.Seed;

    internal World World => _world ?? Create();

    /// <summary>The processes whose code has recorded effects that were not performed yet.</summary>
    internal List<HostProcess> Touched { get; } = [];

    internal Driver Driver => _driver;

    /// <summary>The behavior of this run, for a search; null if there is no search.</summary>
    internal RunFeatures? Features => _launch.Features;

    /// <summary>Whether the test's body has set the fault plan.</summary>
    internal bool HasOwnPlan => Features is not null && Options.Plan is not null;

    /// <summary>The operations and results of clients, and the start of each history.</summary>
    internal List<(TimeSpan Start, HistoryRecorder Recorder)> Histories { get; } = [];

    /// <summary>Whether the run has ended; later effects of finalizers are ignored.</summary>
    internal bool IsOver => _driver.Ended.IsCompleted;

    internal bool HasBegun => _world is not null;

    internal HostNames Names { get; } = new();

    /// <summary>The files of the machine that code has written, renamed or deleted.</summary>
    internal SortedSet<string> RealFiles { get; } = new(StringComparer.Ordinal);

    /// <summary>What the result says of hosts, a line each: where they did not run as they are configured.</summary>
    internal SortedSet<string> Notes { get; } = new(StringComparer.Ordinal);

    /// <summary>Its hosts, clients first.</summary>
    internal IEnumerable<SimulatedHost> Hosts => _hosts.Values;

    /// <summary>The process that took the last step; null if it was the world itself.</summary>
    internal HostProcess? Turn
    {
        get;
        set
        {
            field = value;
            ProcessClocks.Show(value is null ? World.TrueClock : World.ClockOf(value.Host.Id));
            ProcessVariables.Show(value?.Variables);
        }
    }

    /// <summary>Adds a host that faults can affect.</summary>
    /// <remarks>
    /// Several hosts can have one name, as behind a load balancer: clients get all addresses, each time with another one first. The second
    /// host's own name is <c>name-2</c>. <see cref="SetDns"/> changes where a name leads.
    /// </remarks>
    /// <param name="name">Host name in the network.</param>
    /// <param name="main">The host's code, run at each start.</param>
    /// <returns>The host.</returns>
    public SimulatedHost AddHost(string name, Func<SimulatedHost, Task> main)
    {
        ArgumentNullException.ThrowIfNull(main);
        return AddServer(name, main, runsProgram: false);
    }

    /// <summary>Adds a host for the test's own requests. It never crashes unless the test says so.</summary>
    /// <param name="name">Host name in the network.</param>
    /// <returns>The host.</returns>
    public SimulatedHost AddClient(string name = "client") =>
        Add(name, NodeId.Client(_hosts.Keys.Count(static id => id.IsClient) + 1), null, runsProgram: false);

    /// <summary>Starts recording client operations in virtual time. Failure reports show them.</summary>
    /// <returns>The recorder. Every checker accepts its history.</returns>
    public HistoryRecorder RecordHistory()
    {
        var recorder = new HistoryRecorder(new SimulationTime(this));
        Histories.Add((Now, recorder));
        return recorder;
    }

    /// <summary>Waits in virtual time.</summary>
    /// <param name="time">Duration.</param>
    /// <returns>A task that completes after this time.</returns>
    public Task Delay(TimeSpan time)
    {
        Driver.MustBeHere();
        ArgumentOutOfRangeException.ThrowIfLessThan(time, TimeSpan.Zero);
        var passed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        World.At(World.Now + time, "the test goes on", () =>
        {
            Turn = null;
            passed.SetResult();
        });
        return passed.Task;
    }

    /// <summary>The host with an address; null if there is none.</summary>
    internal SimulatedHost? Find(IPAddress address) => _hosts.Values.FirstOrDefault(one => one.Address.Equals(address));

    internal SimulatedHost HostOf(NodeId id) => _hosts[id];

    /// <summary>Words of the world, which knows hosts by their numbers, with their names.</summary>
    internal string WithNames(string words) => HostNumber().Replace(
        words, match => NodeId.TryParse(match.Value, out var id) && _hosts.TryGetValue(id, out var host) ? host.Name : match.Value);

    [GeneratedRegex(@"\b[nc][0-9]+\b")]
    private static partial Regex HostNumber();

    /// <summary>Starts the world if it has not started.</summary>
    internal void Begin() => _ = World;

    /// <summary>Makes the run fail once the code has come to rest, for errors in code whose exceptions are caught elsewhere.</summary>
    /// <param name="error">The failure. Only the first one counts.</param>
    public void Fail(Exception error) => Interlocked.CompareExchange(ref _failure, error, null);

    /// <summary>Runs a test's body to its end.</summary>
    /// <returns>Completes with the body, or with another failure.</returns>
    internal Task RunAsync(Func<Simulation, Task> body)
    {
        // In the test's own process the framework's timers are its runner's too.
        _timers = _launch.IsInline ? null : RealTimers.TryTake();

        _driver.Start(() =>
        {
            SeedUse.PrepareThread();

            // The body reads clocks before it adds anything to the world.
            ProcessClocks.Show(World.FirstClock);
            _randomness = Prng.Stream(Seed, "process").NextUInt64();
            ProcessRandomness.Begin(_randomness);
            _order.Begin(_randomness, Options.Interleave);
            if (_launch.WatchesSeed) SeedUse.Begin();
            _body = RunToTheEndAsync(body);
        });
        return _driver.Ended;
    }

    /// <summary>Describes where code is waiting.</summary>
    internal string Waits() => string.Join(
        Environment.NewLine,
        [
            "the test", AsyncPlace.WaitsOf(_body!),
            .. _hosts.Values.Where(static host => host.IsUp).SelectMany(static host => host.Process.Waits),
            .. _driver.Relay?.Waits() ?? [],
        ]);

    private async Task RunToTheEndAsync(Func<Simulation, Task> body)
    {
        await body(this).ConfigureAwait(false);
        _isClosing = true;
        foreach (var host in _hosts.Values.Where(static host => host.IsUp)) await host.Process.CloseAsync().ConfigureAwait(false);
    }

    private SimulatedHost AddServer(string name, Func<SimulatedHost, Task> main, bool runsProgram) =>
        Add(name, NodeId.Node(_hosts.Keys.Count(static id => !id.IsClient) + 1), main, runsProgram);

    private SimulatedHost Add(string name, NodeId id, Func<SimulatedHost, Task>? main, bool runsProgram)
    {
        Driver.MustBeHere();
        if (_world is not null) throw new InvalidOperationException($"{name} cannot be added now: add hosts {Early}");
        MustBeName(name);
        var host = new SimulatedHost(this, id, Names.OwnNameFor(name), main) { RunsProgram = runsProgram };
        Names.Add(name, host);
        _hosts.Add(id, host);
        return host;
    }

    private static void MustBeName(string name)
    {
        if (!HostNames.IsValid(name))
            throw new ArgumentException($"\"{name}\" is not a valid host name: use letters, digits, - and .", nameof(name));
    }

    private World Create()
    {
        Driver.MustBeHere();
        var cluster = new Cluster(
            [.. _hosts.Keys.Where(static id => !id.IsClient)], [.. _hosts.Keys.Where(static id => id.IsClient).OrderDescending()],
            new SystemOptions([]));
        LinkSettings[] links = [.. _links.Values];
        var graph = NetworkGraph.Create(Options.Topology, cluster, links, Seed, Options.Latency);
        Plan = ChoosePlan(cluster, graph);
        if ((Plan.Validate(cluster, graph: graph) ?? ForeignFaults.ObjectionTo(Plan)) is { } objection)
            throw new ArgumentException(objection);
        _world = new World(new WorldOptions
        {
            Seed = Seed,
            Cluster = cluster,
            CreateNode = id => new HostProcess(this, _hosts[id]),
            Codec = IpPacket.Codec,
            Kernel = new MachineKernel(),
            Move = Move,
            Plan = Plan,
            Latency = Options.Latency,
            Bandwidth = Options.Bandwidth,
            Topology = Options.Topology,
            Links = links,
            Queue = Options.Queue,
            Convergence = Options.Convergence,
            DiskLatency = Options.DiskLatency,
            DiskModel = Options.DiskModel,
        }, _launch.KeepsFingerprints, _launch.Expected);
        _world.Observe(new Watch(this));
        if (_launch.Log is { } log) _world.Observe(log);
        if (Features is { } features) _world.Observe(features);

        // Machines that are there from the start are there when the first line behind the first wait runs; their code begins after that.
        while (_hosts.Values.Any(static host => host.Starts == 0) && _world.NextEvent == TimeSpan.Zero) _world.TakeStep();
        Turn = null;
        _launch.Begun?.Invoke(this);
        return _world;
    }

    /// <summary>Lets the next event happen, because all code has come to rest.</summary>
    /// <returns>Whether the run continues.</returns>
    private bool Advance()
    {
        if (_failure is not null) throw _failure;
        if (_body!.IsCompleted)
        {
            _body.GetAwaiter().GetResult();
            return false;
        }

        if (_world is null)
        {
            // The code of the hosts comes first.
            Begin();
            return true;
        }

        var world = _world;
        if (_timers is { HasNew: true }) Adopt();
        for (var i = 0; i < Touched.Count; i++) Touched[i].Flush();
        Touched.Clear();
        if (_driver.Relay?.Registered.Look() == true) return true;
        if (world.Finding is { } finding) throw new FindingException(finding);
        if (world.NextEvent is not { } next)
            return _driver.Relay?.WaitForForeign() == true ? true : throw new DeadlockException(world.Now, Waits());
        if (next > Options.TimeLimit) throw new TimeLimitException(Options.TimeLimit, Waits());
        _order.Begin(StableHash.Mix(_randomness, (ulong)world.Trace.Events), Options.Interleave);
        Work = StableHash.Mix(Work, (ulong)_driver.Works);
        using (_hasPrograms ? Border.Leave() : null) world.TakeStep();
        return true;
    }

    /// <summary>Makes the framework's own timers follow the clock of the host that set them.</summary>
    private void Adopt()
    {
        foreach (var timer in _timers!.TakeNew())
        {
            // Each turn is one host's, or the test's own.
            if (Turn is null) Ring(timer, timer.Due);
            else if (Turn.IsRunning) _ = new AdoptedTimer(Turn, timer);
        }
    }

    private void Ring(RealTimers.RealTimer timer, TimeSpan due) => World.At(World.Now + due, "a timer of nobody's", () =>
    {
        Turn = null;
        if (!timer.IsValid) return;
        if (timer.Period is { } period) Ring(timer, period);
        ThreadPool.UnsafeQueueUserWorkItem(static timer => timer.Ring(), timer, preferLocal: false);
    });

    /// <summary>The time of the world itself, without timers.</summary>
    private sealed class SimulationTime(Simulation simulation) : TimeProvider
    {
        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => simulation.Now.Ticks;
    }

    private sealed class Watch(Simulation simulation) : WorldObserver
    {
        public override void OnDown(TimeSpan time, NodeId node) => simulation._hosts[node].Process.Die();
    }
}
