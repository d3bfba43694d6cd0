namespace Faultline.Internet.Gossip.Members;

/// <summary>A suspicion that time or its refutation will end.</summary>
internal sealed class Suspicion
{
    private readonly HashSet<NodeId> _accusers;
    private readonly TimeSpan _least;
    private readonly TimeSpan _most;
    private int _expected;

    /// <summary>Starts a suspicion.</summary>
    /// <param name="by">The first member that suspects.</param>
    /// <param name="since">The start time, by the node's clock.</param>
    /// <param name="members">The number of members.</param>
    /// <param name="settings">The options.</param>
    /// <param name="waits">Whether it waits for confirmations, or lasts the shortest time.</param>
    public Suspicion(NodeId by, long since, int members, GossipSettings settings, bool waits)
    {
        _accusers = [by];
        Since = since;
        _least = SwimRules.ShortestSuspicion(members, settings.Period, settings.SuspicionFactor);
        _most = SwimRules.LongestSuspicion(_least);
        _expected = waits ? SwimRules.ConfirmationsFrom(members, settings.SuspicionFactor) : 0;
    }

    public long Since { get; }

    /// <summary>The time that the suspect has to answer, from the start of the suspicion.</summary>
    public TimeSpan Lasts => SwimRules.Suspicion(_least, _most, _expected, _accusers.Count - 1);

    /// <summary>Stops waiting for confirmations, because another node is certain.</summary>
    public void StopWaiting() => _expected = 0;

    /// <summary>Counts an accuser; false if it has accused before, or if there are enough.</summary>
    public bool Confirm(NodeId by) => _accusers.Count <= _expected && _accusers.Add(by);
}
