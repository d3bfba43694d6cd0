using Faultline.Systems.Paxos;

namespace Faultline.Systems.MultiPaxos;

/// <summary>Heartbeats in numbered rounds, and the newest round that a quorum has acknowledged.</summary>
/// <remarks>
/// The members of a quorum that acknowledges a round had not promised a higher ballot at that time, so no other node could lead before the
/// round was sent. Reads by read index, leases, and the detection of a lost quorum are based on this.
/// </remarks>
/// <param name="settings">The settings.</param>
/// <param name="members">The members, who stay the same as long as the ballot leads.</param>
/// <param name="ballot">The leader's ballot.</param>
/// <param name="now">The leader's clock; being elected counts as a confirmation.</param>
internal sealed class QuorumConfirmation(ReplicaSettings settings, Members members, Ballot ballot, long now)
{
    private readonly PerNode<long> _acknowledged = new(members.HighestNumber);
    private readonly Queue<(long Round, long SentAt)> _sent = new();
    private bool _leaseGivenUp;

    /// <summary>The newest round that was sent.</summary>
    public long SentRound { get; private set; }

    /// <summary>The newest round that a quorum has acknowledged.</summary>
    public long ConfirmedRound { get; private set; }

    /// <summary>The time at which that round was sent, by the leader's clock.</summary>
    public long ConfirmedAt { get; private set; } = now;

    /// <summary>Sends the next round.</summary>
    public void SendRound(NodeContext context, long commitIndex)
    {
        Invariant.Holds(
            _sent.Count >= SentRound - ConfirmedRound,
            $"each unconfirmed round has the time at which its lease begins: {_sent.Count} of {SentRound - ConfirmedRound}");
        SentRound++;
        _sent.Enqueue((SentRound, context.Clock.GetTimestamp()));
        var heartbeat = new Heartbeat(ballot, SentRound, commitIndex);
        foreach (var node in members.All) context.Send(node, heartbeat);
    }

    /// <summary>A node has acknowledged a round, and with it all before.</summary>
    public void OnAck(NodeId node, long round)
    {
        ref var newest = ref _acknowledged[node];
        if (round <= newest) return;
        newest = round;
        var confirmed = NewestOfQuorum();
        Invariant.Holds(confirmed >= ConfirmedRound, $"a confirmed round stays confirmed: {confirmed} after {ConfirmedRound}");
        ConfirmedRound = confirmed;
        while (_sent.TryPeek(out var sent) && sent.Round <= ConfirmedRound) ConfirmedAt = _sent.Dequeue().SentAt;
    }

    /// <summary>Whether no other node can lead at this moment, if all clocks keep their bound.</summary>
    public bool HoldsLease(NodeContext context) => LeaseLeft(context.Clock) > TimeSpan.Zero;

    /// <summary>The time for which the lease still lasts; not positive if there is none.</summary>
    public TimeSpan LeaseLeft(LocalClock clock) => settings.Reads == ReadMode.Lease && !_leaseGivenUp && ConfirmedRound > 0
        ? settings.LeaderLease - clock.GetElapsedTime(ConfirmedAt)
        : TimeSpan.Zero;

    /// <summary>The leader hands over: it uses no lease any more in this ballot.</summary>
    public void GiveLeaseUp() => _leaseGivenUp = true;

    /// <summary>Gets the newest round acknowledged by a quorum of phase 2, which intersects every electing quorum.</summary>
    private long NewestOfQuorum()
    {
        Span<long> rounds = stackalloc long[members.Voters.Count];
        for (var i = 0; i < rounds.Length; i++) rounds[i] = _acknowledged[members.Voters[i]];
        rounds.Sort();
        return rounds[^members.Quorums.Phase2];
    }
}
