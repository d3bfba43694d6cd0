using Faultline.Simulation.Worlds;

namespace Faultline.Workbench.Recoveries;

/// <summary>Observes how nodes react to a failure, from their own events.</summary>
/// <param name="failure">The start of the failure.</param>
/// <param name="end">The time at which the failed machine is back.</param>
internal sealed class RecoveryWatch(TimeSpan failure, TimeSpan end) : WorldObserver
{
    private readonly Dictionary<ulong, TimeSpan> _candidates = [];
    private readonly List<(TimeSpan Time, ulong Ballot)> _leaders = [];
    private readonly List<TimeSpan> _recovered = [];

    public override void OnNodeEvent(TimeSpan time, NodeId node, in NodeEvent nodeEvent)
    {
        if (time < failure) return;
        switch (nodeEvent.Kind)
        {
            case NodeEventKind.Promised:
                _candidates.TryAdd(nodeEvent.Digest, time);
                break;
            case NodeEventKind.BecameLeader:
                _leaders.Add((time, (ulong)nodeEvent.Index));
                break;
            case NodeEventKind.Recovered or NodeEventKind.Rejoined:
                _recovered.Add(time);
                break;
        }
    }

    /// <summary>The parts of the time until users were served again.</summary>
    /// <param name="served">The time at which they were served again.</param>
    public RecoveryTime Until(TimeSpan served)
    {
        var (detected, decided, ready) = (failure, failure, failure);
        var taken = _leaders.Where(leader => leader.Time <= served).ToList();
        if (taken is [.., var (led, ballot)])
        {
            // Another took over: it asked for votes first, where there are any.
            detected = _candidates.TryGetValue(ballot, out var asked) && asked < led ? asked : led;
            decided = ready = led;
        }
        else if (served > end)
        {
            // The machine itself came back, and recovered its data.
            detected = decided = end;
            ready = _recovered.Where(time => time >= end && time <= served).DefaultIfEmpty(end).Min();
        }

        return new RecoveryTime(detected - failure, decided - detected, ready - decided, served - ready);
    }
}
