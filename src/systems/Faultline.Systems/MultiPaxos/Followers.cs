using Faultline.Systems.Sessions;

namespace Faultline.Systems.MultiPaxos;

/// <summary>The leader's view of the members: their progress, their shortages, and when they last responded.</summary>
/// <param name="settings">The settings.</param>
/// <param name="members">The members.</param>
/// <param name="commitIndex">The leader's commit index at its election.</param>
internal sealed class Followers(ReplicaSettings settings, Members members, long commitIndex)
{
    private readonly PerNode<Follower> _followers = new(members.HighestNumber);

    /// <summary>Records the commit index that a member reports.</summary>
    public void Observe(NodeId node, long known) => _followers[node].CommitIndex = Math.Max(_followers[node].CommitIndex, known);

    /// <summary>A member has acknowledged a heartbeat.</summary>
    public void OnAck(NodeContext context, NodeId node, HeartbeatAck ack)
    {
        Observe(node, ack.CommitIndex);
        ref var follower = ref _followers[node];
        (follower.Shortage, follower.HeardAt) = (ack.Shortage, context.Clock.GetTimestamp());
    }

    /// <summary>The resource that a member is short of.</summary>
    public Shortage ShortageOf(NodeId node) => _followers[node].Shortage;

    /// <summary>Whether a member can follow if it gets a slot. Until it reports its progress, it counts as up to date.</summary>
    public bool CanFollow(NodeId node, long slot) => slot <= CommitIndexOf(node) + settings.FlowWindow;

    /// <summary>Whether a member has said that it knows the log up to a slot.</summary>
    public bool Knows(NodeId node, long slot) => _followers[node].CommitIndex >= slot;

    /// <summary>Whether a member was heard of within the election timeout.</summary>
    public bool IsUp(NodeContext context, NodeId node) => _followers[node].HeardAt is > 0 and var at
        && context.Clock.GetElapsedTime(at) < settings.ElectionTimeout;

    /// <summary>Gets the member with the highest commit index; none if the list is empty.</summary>
    public NodeId Furthest(IEnumerable<NodeId> nodes) => nodes.OrderByDescending(CommitIndexOf).FirstOrDefault();

    private long CommitIndexOf(NodeId node) => Math.Max(_followers[node].CommitIndex, commitIndex);

    private struct Follower
    {
        public long CommitIndex;
        public long HeardAt;
        public Shortage Shortage;
    }
}
