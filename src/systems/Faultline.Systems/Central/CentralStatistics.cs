using Faultline.Systems.Sessions;

namespace Faultline.Systems.Central;

/// <summary>Counts what the server serves and what it sheds, the requests of a flood included.</summary>
internal sealed class CentralStatistics : SystemStatistics
{
    private long _served;
    private long _refused;

    public override bool CountsMessages => true;

    public override void OnSent(NodeId sender, NodeId receiver, Message message)
    {
        if (message is Busy) _refused++;
        else if (sender == NodeId.Node(1)) _served++;
    }

    public override IEnumerable<(string Name, string Value)> Describe(History history)
    {
        if (_served + _refused > 0)
            yield return ("requests", $"{Figures.Count(_served)} served, {Figures.Count(_refused)} refused as busy");
    }
}
