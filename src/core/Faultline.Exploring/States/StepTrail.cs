using Faultline.Exploring.Hosts;

namespace Faultline.Exploring.States;

/// <summary>
/// Writes down a run step by step. It counts the messages, timers and disk requests of each host, so that a simulation can let the same
/// ones happen in the same order.
/// </summary>
internal sealed class StepTrail
{
    private readonly SmallCase _small;
    private readonly HostSteps _steps;
    private readonly HostTrail[] _hosts;

    /// <summary>The messages in flight: for each packet, its sender's place and its number among all that the sender has sent.</summary>
    private readonly Dictionary<int, Queue<(int From, int Number)>> _packets = [];

    /// <summary>The messages that hosts have absorbed, and whether each has changed its host.</summary>
    private readonly Dictionary<int, Stack<((int From, int Number) Copy, bool HasChanged)>> _absorbed = [];

    /// <summary>The messages that hosts had absorbed before they crashed, and can get again.</summary>
    private readonly HashSet<(int From, int Number)> _forgotten = [];
    private readonly List<ExploredStep> _trail = [];

    public StepTrail(SmallCase small, HostSteps steps)
    {
        (_small, _steps) = (small, steps);
        _hosts = [.. Enumerable.Range(0, small.Places).Select(static _ => new HostTrail())];
        for (var place = 0; place < _hosts.Length; place++)
        {
            var outcome = steps.Begin(place, out var log);
            if (outcome.Draw != 0) FirstSeeds.Add((small.HostAt(place), small.IsTwin(place), outcome.Draw));
            Add(place, log, outcome, now: 0);
        }
    }

    public IReadOnlyList<ExploredStep> Steps => _trail;

    /// <inheritdoc cref="StateViolation.FirstSeeds" />
    public List<(NodeId Host, bool IsTwin, ulong Seed)> FirstSeeds { get; } = [];

    /// <summary>The steps of hosts as they were added, each with the state of its host afterwards.</summary>
    public List<(int Place, HostStep Step, int After)> Taken { get; } = [];

    /// <summary>The packets that arrived before a crash and once more after it, which no network would do.</summary>
    public HashSet<int> Impossible { get; } = [];

    /// <summary>Adds a step of a host.</summary>
    /// <param name="place">The host.</param>
    /// <param name="host">Its state before.</param>
    /// <param name="step">The step.</param>
    /// <param name="outcome">The outcome.</param>
    /// <param name="now">The time, in ticks.</param>
    public void Add(int place, int host, HostStep step, HostOutcome outcome, long now)
    {
        Taken.Add((place, step, outcome.Host));
        if (step.IsArrival)
        {
            var (from, number) = step.Kind == StepKind.Message ? Take(step.Number) : OneOf(step.Number);
            Add(ExploredStepKind.Message, place, from, number, _steps.PacketOf(step.Number).Message, now, outcome.Draw);
        }
        else if (step.Kind == StepKind.Request)
        {
            var asked = _small.Operations[step.Number];
            Add(ExploredStepKind.Request, place, place, step.Number, asked.Operation, now, outcome.Draw);
            _trail[^1] = _trail[^1] with { Source = asked.Client };
        }

        Add(place, _steps.LogOf(host, step, outcome, now), outcome, now, step.KeepsWrites);
    }

    /// <summary>Adds a message that its receiver has absorbed.</summary>
    public void Absorb(int place, int host, int packet, HostOutcome outcome)
    {
        var copy = Take(packet);
        if (!_absorbed.TryGetValue(packet, out var copies)) _absorbed.Add(packet, copies = []);
        copies.Push((copy, outcome.Host != host));

        // What changes nothing is as good as lost.
        if (outcome.Host == host) return;
        Taken.Add((place, new HostStep(StepKind.Message, packet), outcome.Host));
        Add(ExploredStepKind.Message, place, copy.From, copy.Number, _steps.PacketOf(packet).Message, now: 0, outcome.Draw);
    }

    private void Forget(int place)
    {
        foreach (var (packet, copies) in _absorbed.Where(one => _steps.PacketOf(one.Key).To == place))
        {
            while (copies.TryPop(out var absorbed))
            {
                if (absorbed.HasChanged) _forgotten.Add(absorbed.Copy);
                _packets[packet].Enqueue(absorbed.Copy);
            }
        }
    }

    private (int From, int Number) Take(int packet)
    {
        var copy = _packets[packet].Dequeue();
        if (_forgotten.Contains(copy)) Impossible.Add(packet);
        return copy;
    }

    private (int From, int Number) OneOf(int packet) =>
        _packets[packet].TryPeek(out var copy) ? copy : _absorbed[packet].Peek().Copy;

    private void Add(int place, IReadOnlyList<Happening> log, HostOutcome outcome, long now, bool keepsWrites = false)
    {
        var host = _hosts[place];
        var sent = 0;
        foreach (var (kind, what) in log)
        {
            switch (kind)
            {
                case HappeningKind.Sent when outcome.Finding is not null:
                    break;
                case HappeningKind.Sent:
                    var packet = outcome.Sent[sent++];
                    if (!_packets.TryGetValue(packet, out var copies)) _packets.Add(packet, copies = []);
                    copies.Enqueue((place, host.Sent++));
                    break;
                case HappeningKind.SentToItself:
                    host.Own.Enqueue(host.Sent++);
                    break;
                case HappeningKind.OwnArrived:
                    Add(ExploredStepKind.Message, place, place, host.Own.Dequeue(), (Message)what!, now, outcome.Draw);
                    break;
                case HappeningKind.TimerSet:
                    host.Timers[(TimerKey)what!] = host.TimersSet++;
                    break;
                case HappeningKind.TimerFired:
                    Add(ExploredStepKind.Timer, place, place, host.Timers[(TimerKey)what!], what, now, outcome.Draw);
                    break;
                case HappeningKind.DiskAsked:
                    host.Disk.Enqueue(host.DiskAsked++);
                    break;
                case HappeningKind.DiskDone:
                    Add(ExploredStepKind.Disk, place, place, host.Disk.Dequeue(), null, now, outcome.Draw);
                    break;
                default:
                    Add(keepsWrites ? ExploredStepKind.Crash : ExploredStepKind.PowerLoss, place, place, 0, null, now, outcome.Draw);
                    Forget(place);
                    host.Own.Clear();
                    host.Disk.Clear();
                    break;
            }
        }
    }

    private void Add(ExploredStepKind kind, int place, int source, int number, object? what, long now, ulong seed) =>
        _trail.Add(new ExploredStep(kind, _small.HostAt(place), _small.HostAt(source), number, what, new TimeSpan(now))
        {
            Seed = seed,
            IsAtTwin = _small.IsTwin(place),
            IsFromTwin = _small.IsTwin(source),
        });

    /// <summary>What a host has done so far.</summary>
    private sealed class HostTrail
    {
        public int Sent { get; set; }

        public int TimersSet { get; set; }

        public int DiskAsked { get; set; }

        public Queue<int> Own { get; } = [];

        public Queue<int> Disk { get; } = [];

        public Dictionary<TimerKey, int> Timers { get; } = [];
    }
}
