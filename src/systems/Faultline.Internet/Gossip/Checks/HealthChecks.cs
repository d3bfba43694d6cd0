using Faultline.Checking.Verdicts;
using Faultline.Internet.Gossip.Members;
using Faultline.Internet.Gossip.Wire;

namespace Faultline.Internet.Gossip.Checks;

/// <summary>Knows which members work well: they have run for a while, and others answer their probes.</summary>
internal abstract class HealthCheck : MemberCheck
{
    private const int MaxUnanswered = 1;

    private static readonly TimeSpan While = TimeSpan.FromSeconds(LocalHealth.Window);

    private readonly Dictionary<NodeId, (TimeSpan Since, TimeSpan Last, int Answered)> _signs = [];

    /// <summary>The longest time without a sign of life from a member that works well.</summary>
    protected static TimeSpan LongestPause { get; } = TimeSpan.FromSeconds(5);

    /// <summary>The total running time of all members.</summary>
    protected TimeSpan RunTime { get; private set; }

    protected override void OnStart(NodeId node, TimeSpan time) => _signs[node] = (time, time, 0);

    protected override void OnPackets(NodeId node, TimeSpan time, long packets, int answered)
    {
        var (since, last, _) = _signs.GetValueOrDefault(node, (time, time, 0));
        var isSteady = time - last <= LongestPause;
        if (isSteady) RunTime += time - last;
        _signs[node] = (isSteady ? since : time, time, answered);
    }

    /// <summary>Whether a member has given a sign of life just now.</summary>
    protected bool Runs(NodeId node, TimeSpan time) => _signs.TryGetValue(node, out var signs) && time - signs.Last <= LongestPause / 2;

    /// <summary>Whether a member works well.</summary>
    protected bool Works(NodeId node, TimeSpan time) => _signs.TryGetValue(node, out var signs) && time - signs.Last <= LongestPause
        && time - signs.Since >= While && signs.Answered >= LocalHealth.Window - MaxUnanswered;
}

/// <summary>Checks that no member declares another one dead from which it has just heard, while both work well.</summary>
internal sealed class FalseDeaths : HealthCheck
{
    private static readonly TimeSpan JustNow = TimeSpan.FromSeconds(1);

    private readonly HashSet<NodeId> _left = [];
    private long _false;

    public override CheckResult Conclude(History history)
    {
        var perDay = RunTime > TimeSpan.Zero ? _false / RunTime.TotalDays : 0;
        var deaths = FormattableString.Invariant($"; {_false:N0} false deaths in all, {perDay:N0} per member and day");
        return Violations.Conclude((long)RunTime.TotalMinutes, "minutes of members", deaths);
    }

    protected override void OnStart(NodeId node, TimeSpan time)
    {
        base.OnStart(node, time);
        _left.Remove(node);
    }

    protected override void OnState(NodeId node, TimeSpan time, NodeId member, long version)
    {
        var state = Claim.StateOf(version);
        if (node == member && state == MemberState.Left) _left.Add(member);
        if (state == MemberState.Dead && !_left.Contains(member) && Runs(member, time)) _false++;
    }

    protected override void OnDeath(NodeId node, TimeSpan time, NodeId member, TimeSpan ago)
    {
        if (ago <= JustNow && !_left.Contains(member) && Works(node, time) && Works(member, time))
        {
            Violations.Add(time, () => FormattableString.Invariant(
                $"{node} took {member} for dead {ago.TotalSeconds:0.0} s after it had heard from it"));
        }
    }
}

/// <summary>No member that works well suspects another one again and again that works well.</summary>
/// <remarks>
/// A member that has just crashed or been cut off still looks healthy. So a suspicion counts only if both members still
/// work well after the time in which such a failure shows.
/// </remarks>
internal sealed class FalseAlarms : HealthCheck
{
    /// <summary>The number of cases that counts as too many.</summary>
    public const int Limit = 5;

    private readonly Dictionary<(NodeId, NodeId), int> _alarms = [];
    private readonly Queue<(NodeId Node, TimeSpan Time, NodeId Member)> _recent = new();
    private long _all;

    public override CheckResult Conclude(History history) =>
        Violations.Conclude((long)RunTime.TotalMinutes, "minutes of members", FormattableString.Invariant($"; {_all:N0} false alarms"));

    protected override void OnAccusation(NodeId node, TimeSpan time, NodeId member)
    {
        if (Works(node, time) && Works(member, time)) _recent.Enqueue((node, time, member));
    }

    protected override void OnPackets(NodeId node, TimeSpan time, long packets, int answered)
    {
        base.OnPackets(node, time, packets, answered);
        while (_recent.TryPeek(out var alarm) && time - alarm.Time > LongestPause)
        {
            _recent.Dequeue();
            if (Works(alarm.Node, time) && Works(alarm.Member, time)) Count(alarm.Node, alarm.Time, alarm.Member);
        }
    }

    private void Count(NodeId node, TimeSpan time, NodeId member)
    {
        _all++;
        var alarms = _alarms[(node, member)] = _alarms.GetValueOrDefault((node, member)) + 1;
        if (alarms == Limit) Violations.Add(time, () => $"{node} suspected {member} {Limit} times, although both worked well");
    }
}
