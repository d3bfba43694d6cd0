using Faultline.Simulation.Faults;
using Faultline.Testing.Hosts;

namespace Faultline.Testing;

/// <summary>Faults that a test injects into its hosts and links. Each takes effect before virtual time advances.</summary>
public sealed partial class Simulation
{
    private static readonly TimeSpan Forever = TimeSpan.MaxValue;

    private readonly Dictionary<SimulatedHost, Action> _outages = [];
    private readonly Dictionary<(SimulatedHost One, SimulatedHost Other), Action> _held = [];
    private readonly List<Action> _cuts = [];

    /// <summary>The effects of everything that the test itself did to hosts.</summary>
    private readonly List<Func<FaultReport>> _struck = [];

    /// <summary>Gets the faults that are injected automatically in this run.</summary>
    public FaultPlan Plan { get; private set; } = FaultPlan.Empty;

    /// <summary>Injects random faults; the seed decides when and where. Call it before the first await.</summary>
    /// <remarks>Each seed gets at least one.</remarks>
    /// <param name="kinds">Kinds and groups, such as <c>network,node</c> or <c>crash,partition,clock-jump</c>.</param>
    /// <param name="until">Virtual time after which no fault is active. Default: 1 minute.</param>
    /// <exception cref="ArgumentException">There is no such kind, or services do not support it.</exception>
    public void UseFaults(string kinds, TimeSpan? until = null)
    {
        ArgumentNullException.ThrowIfNull(kinds);
        Options = Options with
        {
            Faults = ForeignFaults.RemoveFrom(FaultKinds.OfProfile(kinds)),
            FaultsUntil = until ?? Options.FaultsUntil,
        };
    }

    /// <summary>Changes which hosts a name leads to, like a change in DNS. Open connections are not affected.</summary>
    /// <param name="name">The name: a host's, or another one.</param>
    /// <param name="hosts">The hosts; none removes the name.</param>
    public void SetDns(string name, params SimulatedHost[] hosts)
    {
        Driving.Driver.MustBeHere();
        ArgumentNullException.ThrowIfNull(hosts);
        MustBeName(name);
        Names.Set(name, hosts);
        RenameForPrograms();
    }

    /// <summary>Disconnects two groups of hosts until <see cref="Heal"/>.</summary>
    /// <param name="side">The hosts of the first group.</param>
    /// <param name="other">The hosts of the second group. Default: all other hosts.</param>
    public void Partition(IEnumerable<SimulatedHost> side, IEnumerable<SimulatedHost>? other = null)
    {
        SimulatedHost[] one = [.. side];
        SimulatedHost[] rest = [.. other ?? _hosts.Values.Except(one)];
        _cuts.Add(Strike(new PartitionFault
        {
            Start = World.Now,
            End = Forever,
            Side = [.. one.Select(static host => host.Id)],
            Other = [.. rest.Select(static host => host.Id)],
        }));
    }

    /// <summary>Disconnects one host from all others until <see cref="Heal"/>.</summary>
    /// <param name="host">The host.</param>
    public void Partition(SimulatedHost host) => Partition([host]);

    /// <summary>Ends all partitions that the test created.</summary>
    public void Heal()
    {
        Driving.Driver.MustBeHere();
        foreach (var heal in _cuts) heal();
        _cuts.Clear();
    }

    /// <summary>Delays all packets between two hosts until <see cref="Release"/>. No packet is lost.</summary>
    /// <param name="one">The one host.</param>
    /// <param name="other">The other.</param>
    public void Hold(SimulatedHost one, SimulatedHost other)
    {
        Driving.Driver.MustBeHere();
        if (_held.ContainsKey((one, other)))
            throw new InvalidOperationException($"messages between {one.Name} and {other.Name} are already held");
        var (start, end) = (World.Now, Forever);
        var release = World.Hold(one.Id, other.Id);
        _held.Add((one, other), Release);
        _struck.Add(() => new FaultReport("hold", start, end, $"{one.Id} | {other.Id}", "messages held back", 1));

        void Release()
        {
            end = World.Now;
            release();
        }
    }

    /// <summary>Delivers all packets that <see cref="Hold"/> has delayed, in order.</summary>
    /// <param name="one">The one host, as in <see cref="Hold"/>.</param>
    /// <param name="other">The other.</param>
    public void Release(SimulatedHost one, SimulatedHost other)
    {
        Driving.Driver.MustBeHere();
        if (!_held.Remove((one, other), out var release))
            throw new InvalidOperationException($"messages between {one.Name} and {other.Name} are not held");
        release();
    }

    /// <summary>Kills a host's process, like <c>kill -9</c>. Its connections are reset.</summary>
    /// <param name="host">The host.</param>
    public void Crash(SimulatedHost host) =>
        TakeDown(host, new CrashFault { Start = World.Now, End = Forever, Nodes = [host.Id] });

    /// <summary>Cuts a host's power. Unsynced writes may be lost, and its peers are not notified.</summary>
    /// <param name="host">The host.</param>
    public void LosePower(SimulatedHost host) =>
        TakeDown(host, new PowerLossFault { Start = World.Now, End = Forever, Nodes = [host.Id] });

    /// <summary>Asks a host's process to shut down, like <c>kill</c> or a deployment (SIGTERM).</summary>
    /// <remarks>
    /// Its applications have their shutdown timeout, 30 s by default; a process that has not ended then is killed. Code without an
    /// application (<see cref="Microsoft.Extensions.Hosting.IHost"/>) ends at once.
    /// </remarks>
    /// <param name="host">The host.</param>
    public void Stop(SimulatedHost host) =>
        TakeDown(host, new AbsentFault { Start = World.Now, End = Forever, Nodes = [host.Id] }, "stop");

    /// <summary>
    /// Starts a host's next process: after a crash, a power loss, the end of its program, or as soon as the process has shut down that
    /// <see cref="Stop"/> has asked to.
    /// </summary>
    /// <param name="host">The host.</param>
    public void Restart(SimulatedHost host)
    {
        Driving.Driver.MustBeHere();
        if (!_outages.Remove(host, out var heal)) throw new InvalidOperationException($"{host.Name} is up: stop it first");
        heal();
    }

    /// <summary>A process has run to its end.</summary>
    internal void End(HostProcess process) => World.At(Now, $"the process of {process.Host.Name} ends", () =>
    {
        if (_isClosing || !process.IsRunning) return;
        var host = process.Host;
        if (World.End(host.Id) is { } start) _outages[host] = () => World.At(Now, $"{host.Name} starts again", start);
    });

    /// <summary>Pauses a host, as a long garbage collection would.</summary>
    /// <param name="host">The host.</param>
    /// <param name="time">Duration.</param>
    public void Pause(SimulatedHost host, TimeSpan time) =>
        Strike(new PauseFault { Start = World.Now, End = World.Now + time, Nodes = [host.Id] });

    /// <summary>Changes a host's wall clock. Its timers are not affected.</summary>
    /// <param name="host">The host.</param>
    /// <param name="by">Change of the clock; negative to set it back.</param>
    public void JumpClock(SimulatedHost host, TimeSpan by) =>
        Strike(new ClockJumpFault { Start = World.Now, End = Forever, Nodes = [host.Id], Jump = by });

    /// <summary>Makes a host's clocks run fast or slow from now on.</summary>
    /// <param name="host">The host.</param>
    /// <param name="perMillion">Drift in parts per million; negative for slow.</param>
    public void DriftClock(SimulatedHost host, int perMillion) =>
        Strike(new ClockDriftFault { Start = World.Now, End = Forever, Nodes = [host.Id], PerMillion = perMillion });

    /// <summary>All faults so far, those of the plan and those of the test, with host names and in order of time.</summary>
    internal IReadOnlyList<FaultReport> ToFaultReports() =>
    [
        .. Plan.Faults.Zip(World.Effects, (fault, effect) => FaultReport.Create(fault, effect, Now))
            .Concat(_struck.Select(static report => report()))
            .Where(fault => fault.Start <= Now)
            .OrderBy(static fault => fault.Start)
            .Select(fault => fault with { End = fault.End < Now ? fault.End : Now, Where = WithNames(fault.Where) }),
    ];

    /// <summary>Describes the faults that the test itself caused, one per line.</summary>
    internal IEnumerable<string> ToOwnFaults() => _struck.Select(static report => report()).Select(fault =>
        $"  {Duration.Format(fault.Start)} to {Duration.Format(fault.End < Now ? fault.End : Now)}: {fault.Kind} {WithNames(fault.Where)}");

    /// <summary>Describes what the latest faults did to files, one sentence per line.</summary>
    internal IEnumerable<string> ToDiskLosses() =>
        ToFaultReports().Reverse().SelectMany(static fault => fault.Details).Take(8)
        .Select(static sentence => sentence.Split(':', 2)).Select(parts => $"  {WithNames(parts[0])}:{parts[1]}");

    /// <summary>
    /// The kinds of the plan's faults that have struck: they had an effect, or still keep a host down.
    /// </summary>
    internal IEnumerable<string> ToStruckKinds() => Plan.Faults.Zip(World.Effects)
        .Where(one => one.Second.Count > 0 || (one.First is OutageFault outage && outage.Start <= Now
            && (outage.Forever || Now < outage.End) && outage.Nodes.Any(id => !World.IsUp(id))))
        .Select(static one => one.First switch
        {
            PowerLossFault { Forever: true } => "machine loss",
            PowerLossFault { NewAddress: true } => "new address",
            var fault => fault.Kind,
        });

    private void RenameForPrograms()
    {
        if (_linux is { } linux) World.At(Now, "programs learn new names", linux.Rename);
    }

    private void TakeDown(SimulatedHost host, Fault fault, string? verb = null)
    {
        if (_outages.ContainsKey(host)) throw new InvalidOperationException($"{host.Name} is down already");
        _outages.Add(host, Strike(fault, verb));
    }

    private Action Strike(Fault fault, string? verb = null)
    {
        Driving.Driver.MustBeHere();
        var effect = new FaultEffect();
        var (end, heal) = (fault.End, World.Begin(fault, effect));
        _struck.Add(() => FaultReport.Create(fault with { End = end }, effect, Now) with { Kind = verb ?? fault.Kind });
        return () =>
        {
            end = World.Now;
            heal();
        };
    }
}
