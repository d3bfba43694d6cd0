using Faultline.Internet.Gossip.Wire;
using Faultline.Internet.Shared;

namespace Faultline.Internet.Gossip.Checks;

/// <summary>Reads the counts that nodes report (<see cref="GossipEvents"/>).</summary>
internal abstract class MemberCheck : RunCheck
{
    protected override void OnCounted(NodeId node, TimeSpan time, string text, in NodeEvent nodeEvent)
    {
        var (count, about) = (nodeEvent.Index, (long)nodeEvent.Digest);
        switch (text)
        {
            case GossipEvents.Start:
                OnStart(node, time);
                break;
            case GossipEvents.Packets:
                OnPackets(node, time, count, (int)about);
                break;
            case GossipEvents.State:
                OnState(node, time, new NodeId((int)about), count);
                break;
            case GossipEvents.Accusation:
                OnAccusation(node, time, new NodeId((int)about));
                break;
            case GossipEvents.LastHeard:
                OnDeath(node, time, new NodeId((int)about), TimeSpan.FromMilliseconds(count));
                break;
            case GossipEvents.Sends:
                OnSends(node, time, (int)count, (int)about);
                break;
        }
    }

    /// <summary>A node starts, and has forgotten everything.</summary>
    protected virtual void OnStart(NodeId node, TimeSpan time)
    {
    }

    /// <summary>Called when a node sends a probe.</summary>
    /// <param name="node">The node.</param>
    /// <param name="time">The time.</param>
    /// <param name="packets">The number of packets that it has sent since its last probe.</param>
    /// <param name="answered">The number of its last ten probes that were answered directly.</param>
    protected virtual void OnPackets(NodeId node, TimeSpan time, long packets, int answered)
    {
    }

    /// <summary>Called when a node changes its view of a member.</summary>
    /// <param name="node">The node.</param>
    /// <param name="time">The time.</param>
    /// <param name="member">The member, which may be the node itself.</param>
    /// <param name="version">The new view: <see cref="Claim.Version"/>.</param>
    protected virtual void OnState(NodeId node, TimeSpan time, NodeId member, long version)
    {
    }

    /// <summary>A node suspects a member by its own probe.</summary>
    protected virtual void OnAccusation(NodeId node, TimeSpan time, NodeId member)
    {
    }

    /// <summary>Called when a node declares a member dead that it has heard from recently.</summary>
    /// <param name="node">The node.</param>
    /// <param name="time">The time.</param>
    /// <param name="member">The member.</param>
    /// <param name="ago">The time since the last packet from the member itself.</param>
    protected virtual void OnDeath(NodeId node, TimeSpan time, NodeId member, TimeSpan ago)
    {
    }

    /// <summary>A node has sent a piece of news on for the last time.</summary>
    protected virtual void OnSends(NodeId node, TimeSpan time, int sends, int members)
    {
    }
}
