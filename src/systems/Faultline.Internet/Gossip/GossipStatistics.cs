using Faultline.Systems;

namespace Faultline.Internet.Gossip;

/// <summary>Counts the packets that the nodes report, and the probes that end in a suspicion.</summary>
internal sealed class GossipStatistics : SystemStatistics
{
    private long _packets;
    private long _suspicions;

    public override void OnEvent(TimeSpan time, NodeId node, in NodeEvent nodeEvent)
    {
        if (nodeEvent.Text == GossipEvents.Packets) _packets += nodeEvent.Index;
        else if (nodeEvent.Text == GossipEvents.Accusation) _suspicions++;
    }

    public override IEnumerable<(string Name, string Value)> Describe(History history)
    {
        yield return ("gossip", Figures.Count(_packets, "packet"));
        if (_suspicions > 0) yield return ("suspicions", Figures.Count(_suspicions, "unanswered probe"));
    }
}
