using Faultline.Exploring.Hosts;

namespace Faultline.Exploring.States;

/// <summary>
/// Knows which events of a host lead to the same in both orders, and which events can follow from others. An event is a message that
/// arrives or an operation that a client asks.
/// </summary>
/// <remarks>
/// This is learned from the steps that hosts have taken, and from further ones: if a host has taken two steps in one order, the other order
/// is tried as well, until nothing new is found.
/// </remarks>
internal sealed class Independence(SmallCase small, HostSteps steps)
{
    /// <summary>The largest number of events. A larger system is explored without this reduction.</summary>
    private const int MaxEvents = 3_000;

    private readonly List<EventSet> _consequences = [];

    /// <summary>For each state of a host, and each event, the events that conflict with it then or later.</summary>
    private readonly List<Dictionary<int, EventSet>> _conflicts = [];

    private int _knownHosts;
    private readonly List<List<int>> _compared = [];

    /// <summary>Messages that a step has sent more than once.</summary>
    private readonly SortedSet<int> _repeated = [];

    /// <summary>The events that can happen at the start.</summary>
    private int[] _first = [];

    /// <summary>Pairs of steps that happen in one order only, as far as is known.</summary>
    private List<(int Host, HostStep First, HostStep Second)> _later = [];

    /// <summary>The events with several outcomes, or after which an assertion has failed.</summary>
    private readonly SortedSet<int> _depending = [];

    private bool _isOn;
    private int _time;

    /// <summary>Whether anything is known and may be used.</summary>
    public bool IsKnown => _consequences.Count > 0;

    /// <summary>Begins at a time, which must not change any more.</summary>
    /// <param name="time">The number of the time.</param>
    /// <param name="first">The events that can happen at the start.</param>
    public void Begin(int time, int[] first) => (_isOn, _time, _first) = (true, time, first);

    /// <summary>The number of an event.</summary>
    public int OfPacket(int packet) => small.Operations.Count + packet;

    /// <summary>Whether an event was known when the exploration began.</summary>
    public bool Knows(int number) => number < _consequences.Count;

    /// <summary>Whether a state of a host was known when the exploration began.</summary>
    public bool KnowsHost(int host) => host < _knownHosts;

    /// <summary>The events for which the order makes a difference, if a host is in a state or in a later one; null for none.</summary>
    public EventSet? ConflictsOf(int host, int number) => _conflicts[host].GetValueOrDefault(number);

    /// <summary>Whether an event has several outcomes, or may fail an assertion.</summary>
    public bool IsDepending(int number) => _depending.Contains(number);

    /// <summary>The events that may follow from one, directly or not.</summary>
    public EventSet ConsequencesOf(int number) => _consequences[number];

    /// <summary>Learns from all steps that were taken.</summary>
    /// <returns>Whether something is new about events that were known.</returns>
    public bool Learn()
    {
        if (!_isOn || !IsPossible) return false;
        var (known, hosts) = (_consequences.Count, _knownHosts);
        var before = Total(known, hosts);
        Compare();
        if (!IsPossible)
        {
            _consequences.Clear();
            return known > 0;
        }

        ConflictsAt(steps.Count - 1);
        PassOn();
        _consequences.Clear();
        _consequences.AddRange(Consequences());
        _knownHosts = steps.Count;
        return known == 0 || Total(known, hosts) > before;
    }

    /// <summary>Lets each state of a host know the conflicts of the states that can follow.</summary>
    private void PassOn()
    {
        // An event with several outcomes conflicts with all that follow it.
        for (var host = 0; host < steps.Count; host++)
            foreach (var step in steps[host].Tried.ToArray())
                if (EventOf(step) is { } one && _depending.Contains(one))
                    foreach (var later in steps.Of(host, step, _time).SelectMany(outcome => steps[outcome.Host].Tried).ToArray())
                        if (EventOf(later) is { } other)
                        {
                            SetOf(host, one).Add(other);
                            SetOf(host, other).Add(one);
                        }

        for (var hasChanged = true; hasChanged;)
        {
            hasChanged = false;
            for (var host = steps.Count - 1; host >= 0; host--)
                foreach (var step in steps[host].Tried.ToArray())
                    foreach (var outcome in steps.Of(host, step, _time))
                        foreach (var (one, others) in ConflictsAt(outcome.Host))
                            if (outcome.Host != host)
                                hasChanged |= SetOf(host, one).AddAll(others);
        }
    }

    /// <summary>Whether the system is small enough.</summary>
    public bool IsPossible { get; private set; } = true;

    private int EventCount => OfPacket(steps.PacketCount);

    /// <summary>The number of facts about the first events and states.</summary>
    private long Total(int events, int hosts) =>
        _consequences.Take(events).Sum(static set => (long)set.Count) + _depending.Count
        + _conflicts.Take(hosts).Sum(static sets => sets.Values.Sum(static set => (long)set.Count));

    /// <summary>Compares both orders of all pairs of steps that a host has taken one after the other.</summary>
    private void Compare()
    {
        var later = _later;
        for (var hasTried = true; hasTried;)
        {
            hasTried = false;
            var next = Next();
            var without = new EventSet?[next.Length];
            var once = Once(next);
            var pairs = later;
            later = [];
            AddPairs(pairs);
            foreach (var (host, first, second) in pairs)
            {
                IsPossible = !steps.HasComparedTooMany && EventCount < MaxEvents;
                if (!IsPossible) return;
                var (one, other) = (EventOf(first)!.Value, EventOf(second)!.Value);
                if (one >= next.Length || (once.Contains(one) && !(without[one] ??= Without(next, one)).Contains(other)))
                {
                    // As far as is known, the second event happens only after the first one.
                    later.Add((host, first, second));
                    continue;
                }

                hasTried = true;
                if (AreSameInBothOrders(host, first, second)) continue;
                SetOf(host, one).Add(other);
                SetOf(host, other).Add(one);
            }
        }

        _later = later;
    }

    /// <summary>Adds the pairs of steps that hosts have taken one after the other since the last time.</summary>
    private void AddPairs(List<(int Host, HostStep First, HostStep Second)> pairs)
    {
        for (var host = 0; host < steps.Count; host++)
        {
            if (host == _compared.Count) _compared.Add([]);
            var tried = steps[host].Tried;
            for (var first = 0; first < tried.Count; first++)
            {
                if (first == _compared[host].Count) _compared[host].Add(0);
                if (EventOf(tried[first]) is not { } one) continue;
                if (Single(host, tried[first]) is not { } outcome)
                {
                    _depending.Add(one);
                    continue;
                }

                for (var later = steps[outcome.Host].Tried; _compared[host][first] < later.Count; _compared[host][first]++)
                    if (EventOf(later[_compared[host][first]]) is { } other && one != other)
                        pairs.Add((host, tried[first], later[_compared[host][first]]));
            }
        }
    }

    /// <summary>The events that can happen only once, because a single other one leads to them.</summary>
    private EventSet Once(EventSet[] next)
    {
        var causes = new int[next.Length];
        foreach (var first in _first) causes[first]++;
        foreach (var one in next)
            foreach (var to in one.Members())
                if (to < next.Length)
                    causes[to]++;
        foreach (var repeated in _repeated)
            if (repeated < next.Length)
                causes[repeated]++;

        // What follows from an event that happens once happens once too, if nothing else leads to it.
        return Reached(next, one => causes[one] == 1);
    }

    /// <summary>The events that can happen although one does not.</summary>
    private EventSet Without(EventSet[] next, int one) => Reached(next, other => other != one);

    /// <summary>The events that can be reached from the start through some of them only.</summary>
    private EventSet Reached(EventSet[] next, Func<int, bool> isAllowed)
    {
        var reached = new EventSet();
        var open = new Stack<int>(_first);
        while (open.TryPop(out var from))
        {
            if (from >= next.Length || !isAllowed(from) || reached.Contains(from)) continue;
            reached.Add(from);
            foreach (var to in next[from].Members()) open.Push(to);
        }

        return reached;
    }

    private bool AreSameInBothOrders(int host, HostStep one, HostStep other)
    {
        // The second step is taken first in any case, so that others are compared with it too.
        var early = Single(host, other);
        return early is not null && Single(host, one) is { } first && Single(first.Host, other) is { } second
            && Single(early.Host, one) is { } late && second.Host == late.Host
            && first.Noticed.AsSpan().SequenceEqual(late.Noticed) && second.Noticed.AsSpan().SequenceEqual(early.Noticed)
            && ((first.Sent.AsSpan().SequenceEqual(late.Sent) && second.Sent.AsSpan().SequenceEqual(early.Sent))
                || first.Sent.Concat(second.Sent).Order().SequenceEqual(early.Sent.Concat(late.Sent).Order()));
    }

    /// <summary>For each event, those that may follow from it, directly or not.</summary>
    private EventSet[] Consequences()
    {
        var next = Next();
        for (var between = 0; between < next.Length; between++)
            foreach (var one in next)
                if (one.Contains(between))
                    one.AddAll(next[between]);
        return next;
    }

    /// <summary>For each event, those that may follow directly from it.</summary>
    private EventSet[] Next()
    {
        EventSet[] next = [.. Enumerable.Range(0, OfPacket(steps.PacketCount)).Select(static _ => new EventSet())];
        for (var host = 0; host < steps.Count; host++)
        {
            foreach (var step in steps[host].Tried.ToArray())
            {
                if (EventOf(step) is not { } one) continue;
                foreach (var outcome in steps.Of(host, step, _time))
                {
                    foreach (var packet in outcome.Sent) next[one].Add(OfPacket(packet));
                    foreach (var group in outcome.Sent.GroupBy(static packet => packet))
                        if (group.Skip(1).Any())
                            _repeated.Add(OfPacket(group.Key));
                    foreach (var noticed in outcome.Noticed)
                        if (noticed.Kind == ClientEventKind.Answered && After(noticed.Number) is { } request)
                            next[one].Add(request);
                }
            }
        }

        return next;
    }

    /// <summary>The operation that a client asks after another one; null if it is the last.</summary>
    private int? After(int operation)
    {
        for (var later = operation + 1; later < small.Operations.Count; later++)
            if (small.Operations[later].Client == small.Operations[operation].Client) return later;
        return null;
    }

    private int? EventOf(HostStep step) => step switch
    {
        { Crashes: true } => null,
        { IsArrival: true } => OfPacket(step.Number),
        { Kind: StepKind.Request } => step.Number,
        _ => null,
    };

    private EventSet SetOf(int host, int number)
    {
        var sets = ConflictsAt(host);
        if (!sets.TryGetValue(number, out var set)) sets.Add(number, set = new EventSet());
        return set;
    }

    private Dictionary<int, EventSet> ConflictsAt(int host)
    {
        while (_conflicts.Count <= host) _conflicts.Add([]);
        return _conflicts[host];
    }

    /// <summary>The outcome of a step; null if there are several, or if an assertion fails.</summary>
    private HostOutcome? Single(int host, HostStep step) =>
        steps.Of(host, step, _time) is [{ Finding: null } outcome] ? outcome : null;
}
