using Faultline.Internet.Dns.Wire;
using Faultline.Systems;

namespace Faultline.Internet.Dns;

/// <summary>Counts the queries at each level of the tree, which shows what the caches save.</summary>
internal sealed class DnsStatistics(DnsWorld world) : SystemStatistics
{
    private long _toResolvers;
    private long _toRoot;
    private long _toTopLevel;
    private long _toZones;

    public override bool CountsMessages => true;

    public override void OnSent(NodeId sender, NodeId receiver, Message message)
    {
        if (message is not DnsMessage { IsResponse: false }) return;
        if (sender.IsClient) _toResolvers++;
        if (!world.Resolvers.Contains(sender)) return;

        if (receiver == world.Root) _toRoot++;
        else if (receiver == world.TopLevel) _toTopLevel++;
        else _toZones++;
    }

    public override IEnumerable<(string Name, string Value)> Describe(History history)
    {
        if (_toResolvers == 0) yield break;
        yield return ("queries", $"{Figures.Count(_toResolvers)} to the resolvers, which sent {Figures.Count(_toRoot)} "
            + $"to the root, {Figures.Count(_toTopLevel)} to the top level and {Figures.Count(_toZones)} to the zones");
    }
}
