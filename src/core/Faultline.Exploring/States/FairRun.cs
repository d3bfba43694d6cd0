using Faultline.Exploring.Hosts;

namespace Faultline.Exploring.States;

/// <summary>
/// Runs a system on from any state, without faults and with everything in its turn, to see whether all requests are answered, and whether
/// all guarantees still hold then.
/// </summary>
/// <remarks>
/// Messages in flight are lost first. Those that are not lost arrive in a later state, from which the system runs on as well.
/// </remarks>
internal sealed class FairRun(SmallCase small, HostSteps steps, Pasts pasts, Times times, Transitions transitions, StateChecks checks)
{
    /// <summary>The maximum number of steps at one moment. Nodes that send more would do so forever.</summary>
    private const int MaxStepsAtOnce = 10_000;

    private readonly ProgressGuarantee? _progress = small.Guarantees.OfType<ProgressGuarantee>().FirstOrDefault();

    /// <summary>States from which all requests are answered. Most runs soon come to one of them.</summary>
    private readonly HashSet<UInt128> _answered = [];

    /// <summary>Messages in flight, in the order in which they were sent.</summary>
    private readonly Queue<int> _flying = new();

    /// <summary>When a client has last asked again what it had given up; -1 for never.</summary>
    private int _askedAgain;

    /// <summary>For each moment at which no message is in flight, a hash that ignores the time, and the number of steps before.</summary>
    private readonly Dictionary<UInt128, int> _moments = [];

    /// <summary>The first steps that repeat forever; null if none do.</summary>
    public Range? Loop { get; private set; }

    /// <summary>
    /// Lets the system run on. Returns the guarantee that it breaks, and how; null if all requests are answered correctly.
    /// </summary>
    /// <param name="state">The state.</param>
    /// <param name="trail">Writes down what happens; null for nothing.</param>
    public (string Guarantee, string Detail)? Check(in SystemState state, StepTrail? trail = null)
    {
        if (_progress is null || pasts[state.Past].Unanswered is not { Length: > 0 } wanted) return null;
        steps.IsCalm = true;
        var broken = Run(state, wanted, trail);
        steps.IsCalm = false;
        return broken;
    }

    private (string Guarantee, string Detail)? Run(in SystemState start, int[] wanted, StepTrail? trail)
    {
        int[] numbers = [.. start.Hosts, start.Past, start.Time, 0, 0, int.MaxValue];
        var state = new SystemState(numbers, small.Places);
        var passed = new List<UInt128>();
        var (last, end) = (-1, 0L);
        _flying.Clear();
        _askedAgain = -1;
        for (var (count, moment) = (0, 0); ; count++, moment++)
        {
            var past = pasts[state.Past];
            if (Array.TrueForAll(wanted, past.IsAnswered)) break;
            var waiting = Array.Find(wanted, operation => !past.IsAnswered(operation));
            if (waiting != last) (last, end) = (waiting, times[state.Time] + _progress!.Bound.Ticks);
            if (_flying.Count == 0)
            {
                var hash = HashOf(state);
                if (trail is null && _answered.Contains(hash)) break;
                passed.Add(hash);
                if (trail is not null) FindLoop(state, trail);
            }

            if (moment == MaxStepsAtOnce) return Unanswered(waiting, "messages follow each other without end");
            if (Next(state, wanted) is not var (place, step, time)) return Unanswered(waiting, "nothing more can happen");
            if (times[time] > end) return Unanswered(waiting, $"not within {Figures.Duration(_progress!.Bound)}");
            if (time != state.Time) moment = 0;

            // Random numbers vary, so that nobody makes the same choice forever.
            var outcomes = steps.Of(state.Hosts[place], step, time);
            var outcome = outcomes[count % outcomes.Length];
            if (outcome.Finding is { } finding) return Unanswered(waiting, finding);
            foreach (var packet in outcome.Sent) _flying.Enqueue(packet);
            state = transitions.After(state, new Successor(place, step, outcome, time), trail);
        }

        // A history contains each operation once, so it cannot be judged if a client has asked again.
        if (_askedAgain < 0 && checks.Check(state) is { } broken) return broken;
        _answered.UnionWith(passed);
        return null;
    }

    private (string Guarantee, string Detail) Unanswered(int operation, string reason)
    {
        var (client, _, asked) = small.Operations[operation];
        return (_progress!.Name, $"{client} gets no answer to \"{asked}\" although nothing fails any more: {reason}");
    }

    /// <summary>
    /// What happens next: a disk completes a request, the oldest message arrives, a client asks, or the next timer fires. Clients ask again
    /// what they have given up.
    /// </summary>
    private (int Place, HostStep Step, int Time)? Next(in SystemState state, int[] wanted)
    {
        var (first, due) = (-1, long.MaxValue);
        for (var place = 0; place < state.Hosts.Length; place++)
        {
            var host = steps[state.Hosts[place]];
            if (host.Host.Disk.IsBusy) return (place, new HostStep(StepKind.Disk, 0), state.Time);
            if (host.FirstDue < due) (first, due) = (place, host.FirstDue);
        }

        if (_flying.TryDequeue(out var packet)) return (steps.PacketOf(packet).To, new HostStep(StepKind.Message, packet), state.Time);
        var past = pasts[state.Past];
        if (!past.HasOpen && _askedAgain != state.Time && Array.Exists(wanted, past.IsUnknown))
        {
            _askedAgain = state.Time;
            return Ask(Array.Find(wanted, past.IsUnknown), state.Time);
        }

        if (past.Next is [var next, ..]) return Ask(next, state.Time);
        if (first < 0) return null;
        var timer = steps[state.Hosts[first]].Host.Timers.FindIndex(timer => timer.Due == due);
        return (first, new HostStep(StepKind.Timer, timer), times.NumberOf(Math.Max(times[state.Time], due)));
    }

    private (int Place, HostStep Step, int Time) Ask(int operation, int time) =>
        (small.PlaceAsked(operation), new HostStep(StepKind.Request, operation), time);

    /// <summary>Finds out whether the system has come back to where it was, apart from the time.</summary>
    private void FindLoop(in SystemState state, StepTrail trail)
    {
        if (Loop is not null) return;
        var hash = pasts.HashOf(state.Past);
        foreach (var host in state.Hosts) hash = unchecked(hash + steps.HashAt(host, times[state.Time]));
        if (!_moments.TryAdd(hash, trail.Steps.Count)) Loop = _moments[hash]..trail.Steps.Count;
    }

    /// <summary>A hash of everything that decides how the system runs on.</summary>
    private UInt128 HashOf(in SystemState state)
    {
        var hash = unchecked(pasts.HashOf(state.Past) + times.HashOf(state.Time));
        foreach (var host in state.Hosts) hash = unchecked(hash + steps[host].Hash);
        return hash;
    }
}
