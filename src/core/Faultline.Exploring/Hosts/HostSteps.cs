using System.Runtime.InteropServices;

namespace Faultline.Exploring.Hosts;

/// <summary>Takes each step from each state of a host once, however many states of the system contain it.</summary>
/// <remarks>
/// A node sees its own state and one event, so the outcome of a step depends on nothing else. A system of three nodes has far more states
/// than its nodes have together, and most of its steps are only looked up here.
/// </remarks>
/// <param name="small">The system.</param>
/// <param name="times">The times that clocks have shown.</param>
/// <param name="isTimed">Whether the order of timers follows from their times.</param>
internal sealed class HostSteps(SmallCase small, Times times, bool isTimed) : IOutcomes
{
    /// <summary>
    /// How many times as many states may be found by comparing orders as by exploring. A node that counts what it gets would have states
    /// without end.
    /// </summary>
    private const int MaxGrowth = 12;

    /// <summary>The number of steps whose copies of hosts exist at once. Most of them turn out to be known.</summary>
    private const int StepsAtOnce = 128;

    private readonly Workers<HostRunner> _workers = new(small.Threads, () => new HostRunner(small, isTimed));
    private readonly List<KnownHost> _hosts = [];
    private readonly Dictionary<UInt128, int> _hostNumbers = [];
    private readonly List<Packet> _packets = [];
    private readonly Dictionary<UInt128, int> _packetNumbers = [];
    private readonly Dictionary<StepAt, HostOutcome[]> _calmOutcomes = [];
    private readonly bool[] _keepsGenerator = new bool[small.Places];
    private OutcomeTable _outcomes = new();
    private int _lastOutcome;
    private int _compared;

    /// <summary>Whether the order of timers follows from their times.</summary>
    public bool IsTimed => isTimed;

    /// <summary>Whether a node has read its clock.</summary>
    public bool ReadsClock { get; private set; }

    /// <summary>Whether times are ignored, although they make a difference.</summary>
    public bool MissesTimes => !isTimed && (ReadsClock || small.HasProgress);

    /// <summary>Whether the system runs in one order without faults, and not in all that are possible.</summary>
    public bool IsCalm { get; set; }

    /// <summary>Whether timers can fire. If not, states do not contain them.</summary>
    public bool HasTimers => IsCalm || small.Timers > 0 || small.HasProgress;

    /// <summary>Whether timers were set although none may fire.</summary>
    public bool HasCutTimers { get; private set; }

    /// <summary>Whether random numbers have made a difference.</summary>
    public bool DependsOnDraws { get; private set; }

    /// <summary>The number of states of hosts.</summary>
    public int Count => _hosts.Count;

    /// <summary>Whether steps are taken only to compare different orders.</summary>
    public bool IsComparing { get; set; }

    /// <summary>Whether comparing orders leads too far.</summary>
    public bool HasComparedTooMany => _compared > MaxGrowth * (_hosts.Count - _compared);

    /// <summary>The number of packets.</summary>
    public int PacketCount => _packets.Count;

    public KnownHost this[int host] => _hosts[host];

    public Packet PacketOf(int packet) => _packets[packet];

    /// <summary>Receives each step when it is first taken, unless the system is calm; null for nothing.</summary>
    public List<StepAt>? News { get; set; }

    private HostRunner Runner => _workers.Tools[0];

    /// <summary>Starts a host for the first time.</summary>
    public HostOutcome Begin(int place, out IReadOnlyList<Happening> log)
    {
        var runs = Runner.Begin(place, HasTimers);
        _keepsGenerator[place] = runs[0].KeepsGenerator;
        DependsOnDraws |= runs[0].KeepsGenerator || runs.Exists(other => other.Host.Hash != runs[0].Host.Hash);
        log = runs[0].Run.Log;
        return OutcomeOf(runs[0]);
    }

    /// <summary>What a step can lead to. It is taken now if it is new.</summary>
    public HostOutcome[] Of(int host, in HostStep step, int time)
    {
        var at = new StepAt(host, step, time);
        if (!IsCalm) return Find(at) ?? Add(at, Run(Runner, at));
        ref var calm = ref CollectionsMarshal.GetValueRefOrAddDefault(_calmOutcomes, at, out _);
        return calm ??= OutcomesOf(Run(Runner, at));
    }

    /// <summary>What a step can lead to; null if it was not taken yet. Several threads may ask while no step is taken.</summary>
    public HostOutcome[]? Find(in StepAt at) => _outcomes.Find(at.Key);

    /// <summary>Takes those steps that are new, on all threads. Their outcomes get numbers in the order of the steps.</summary>
    public void TakeAll(IEnumerable<StepAt> steps)
    {
        foreach (var some in steps.Where(at => Find(at) is null).DistinctBy(static at => at.Key).Chunk(StepsAtOnce))
        {
            // A crash creates a node, which may get objects that all new nodes share and change. So only this thread runs it.
            var runs = new List<FinishedRun>?[some.Length];
            _workers.Do(some.Length, portion: 1, (runner, i) => runs[i] = some[i].Step.Crashes ? null : Run(runner, some[i]));
            for (var i = 0; i < some.Length; i++) Add(some[i], runs[i] ?? Run(Runner, some[i]));
        }
    }

    /// <summary>Forgets which steps were taken, and what they led to.</summary>
    public void Forget()
    {
        _outcomes = new OutcomeTable();
        foreach (var host in _hosts) host.Tried.Clear();
    }

    /// <summary>The same state of a host without its timers.</summary>
    public int WithoutTimers(int host)
    {
        HasCutTimers |= _hosts[host].Host.Timers.Count > 0;
        return NumberOf(Runner.WithoutTimers(_hosts[host]));
    }

    /// <inheritdoc cref="HostRunner.HashAt" />
    public UInt128 HashAt(int host, long now) => Runner.HashAt(_hosts[host].Host, now);

    /// <summary>What happens in the course of a step that was taken before.</summary>
    public IReadOnlyList<Happening> LogOf(int host, HostStep step, HostOutcome outcome, long now) =>
        Runner.Take(_hosts[host], step, PacketOf(step), outcome.Draw, now, HasTimers).Run.Log;

    private Packet? PacketOf(in HostStep step) => step.IsArrival ? _packets[step.Number] : null;

    private List<FinishedRun> Run(HostRunner runner, in StepAt at) =>
        runner.TakeAll(_hosts[at.Host], at.Step, PacketOf(at.Step), times[at.Time], HasTimers, _keepsGenerator[_hosts[at.Host].Place]);

    private HostOutcome[] Add(in StepAt at, List<FinishedRun> runs)
    {
        _hosts[at.Host].Tried.Add(at.Step.Kind == StepKind.Duplicate ? at.Step with { Kind = StepKind.Message } : at.Step);
        News?.Add(at);
        return _outcomes.Add(at.Key, OutcomesOf(runs));
    }

    private HostOutcome[] OutcomesOf(List<FinishedRun> runs)
    {
        var outcomes = new List<HostOutcome>();
        foreach (var outcome in runs.Select(OutcomeOf))
            if (!outcomes.Exists(other => AreSame(outcome, other))) outcomes.Add(outcome);
        DependsOnDraws |= outcomes.Count > 1;
        return [.. outcomes];
    }

    private static bool AreSame(HostOutcome one, HostOutcome other) =>
        one.Host == other.Host && one.Finding == other.Finding && one.Sent.AsSpan().SequenceEqual(other.Sent)
        && one.Noticed.AsSpan().SequenceEqual(other.Noticed);

    private HostOutcome OutcomeOf(FinishedRun finished)
    {
        var run = finished.Run;
        ReadsClock |= finished.HasReadClock;
        HasCutTimers |= run.SetsTimers;
        return new HostOutcome
        {
            Id = ++_lastOutcome,
            Host = NumberOf(finished.Host),
            Sent = [.. finished.Sent.Select(NumberOf)],
            Noticed = [.. run.Noticed],
            Finding = finished.Finding,
            IsSilent = run.IsSilent && finished.Finding is null,
            DiskRequests = run.Log.Count(static one => one.Kind == HappeningKind.DiskDone),
            Draw = finished.Draw,
        };
    }

    private int NumberOf(KnownHost host)
    {
        if (_hostNumbers.TryGetValue(host.Hash, out var known)) return known;
        if (IsComparing) _compared++;
        _hosts.Add(host);
        return _hostNumbers[host.Hash] = _hosts.Count - 1;
    }

    private int NumberOf(Packet packet)
    {
        if (_packetNumbers.TryGetValue(packet.Hash, out var known)) return known;
        _packets.Add(packet);
        return _packetNumbers[packet.Hash] = _packets.Count - 1;
    }
}
