using Faultline.Checking.Verdicts;
using Faultline.Internet.Gossip.Members;
using Faultline.Internet.Gossip.Wire;

namespace Faultline.Internet.Gossip.Checks;

/// <summary>Checks that no node returns to an older state of a member, and that only the member itself increases its incarnation.</summary>
internal sealed class OwnLives : MemberCheck
{
    private readonly Dictionary<NodeId, Dictionary<NodeId, long>> _views = [];
    private readonly Dictionary<NodeId, long> _lives = [];
    private long _states;

    public override CheckResult Conclude(History history) => Violations.Conclude(_states, "changes of what a member knows");

    protected override void OnStart(NodeId node, TimeSpan time) => _views[node] = [];

    protected override void OnState(NodeId node, TimeSpan time, NodeId member, long version)
    {
        _states++;
        var life = version - (long)Claim.StateOf(version);
        if (node == member) _lives[member] = Math.Max(life, _lives.GetValueOrDefault(member));
        else if (life > _lives.GetValueOrDefault(member))
            Violations.Add(time, () => $"{node} heard of a life of {member} that {member} had not begun");
        var last = _views[node].GetValueOrDefault(member);
        if (version < last) Violations.Add(time, () => $"{node} took {member} for {Words(version)} again after {Words(last)}");
        _views[node][member] = version;
    }

    private static string Words(long version) => $"{Claim.WordFor(Claim.StateOf(version))} in life {version >> 2}";
}

/// <summary>A member sends as much in a large network as in a small one.</summary>
internal sealed class FlatLoad : MemberCheck
{
    /// <summary>The most packets a second.</summary>
    private const int Limit = 30;

    private static readonly TimeSpan Min = TimeSpan.FromSeconds(30);

    private readonly SortedDictionary<NodeId, (TimeSpan First, TimeSpan Last, long Packets)> _sent = [];

    public static CheckedPromise Guarantee { get; } = new(
        "flat-load", $"a member sends at most {Limit} packets a second on average, however many members there are",
        static () => new FlatLoad());

    public override CheckResult Conclude(History history)
    {
        var most = 0.0;
        foreach (var (node, (first, last, packets)) in _sent)
        {
            if (last - first < Min) continue;
            var rate = packets / (last - first).TotalSeconds;
            most = Math.Max(most, rate);
            if (rate > Limit)
                Violations.Add(last, () => FormattableString.Invariant($"{node} sent {rate:0.#} packets a second; {Limit} are allowed"));
        }

        return Violations.Conclude(_sent.Count, "members", FormattableString.Invariant($"; the busiest sent {most:0.#} packets a second"));
    }

    protected override void OnPackets(NodeId node, TimeSpan time, long packets, int answered)
    {
        var (first, _, sent) = _sent.GetValueOrDefault(node, (time, time, -packets));
        _sent[node] = (first, time, sent + packets);
    }
}

/// <summary>News is sent on as often as the number of members asks for.</summary>
internal sealed class EnoughSends : MemberCheck
{
    private long _news;

    public override CheckResult Conclude(History history) => Violations.Conclude(_news, "pieces of news sent on");

    protected override void OnSends(NodeId node, TimeSpan time, int sends, int members)
    {
        _news++;
        if (sends < SwimRules.SendLimit(members))
            Violations.Add(time, () => $"{node} sent news on {sends} times; {members} members need {SwimRules.SendLimit(members)}");
    }
}
