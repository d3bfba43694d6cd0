namespace Faultline.Internet.Gossip.Members;

/// <summary>A suspicion that time or its refutation will end.</summary>
/// <param name="by">The first member that suspects.</param>
/// <param name="since">The start time, by the node's clock.</param>
/// <param name="members">The number of members.</param>
/// <param name="settings">The options.</param>
/// <param name="waits">Whether it waits for confirmations, or lasts the shortest time.</param>
internal sealed class Suspicion(NodeId by, long since, int members, GossipSettings settings, bool waits)
{
    private readonly HashSet<NodeId> _accusers = [by];
    private readonly TimeSpan _least = SwimRules.ShortestSuspicion(members, settings.Period, settings.SuspicionFactor);
    private int _expected = waits ? SwimRules.ConfirmationsFrom(members, settings.SuspicionFactor) : 0;

    public long Since => since;

    /// <summary>The time that the suspect has to answer, from the start of the suspicion.</summary>
    public TimeSpan Lasts => SwimRules.Suspicion(_least, SwimRules.LongestSuspicion(_least), _expected, _accusers.Count - 1);

    /// <summary>Stops waiting for confirmations, because another node is certain.</summary>
    public void StopWaiting() => _expected = 0;

    /// <summary>Counts an accuser; false if it has accused before, or if there are enough.</summary>
    public bool Confirm(NodeId accuser) => _accusers.Count <= _expected && _accusers.Add(accuser);
}
