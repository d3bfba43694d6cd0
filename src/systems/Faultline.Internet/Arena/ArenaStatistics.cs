using Faultline.Systems;

namespace Faultline.Internet.Arena;

/// <summary>Counts the kills, and the predictions that the server had to correct.</summary>
internal sealed class ArenaStatistics : SystemStatistics
{
    private long _kills;
    private long _corrections;

    public override void OnEvent(TimeSpan time, NodeId node, in NodeEvent nodeEvent)
    {
        if (nodeEvent.Text == ArenaEvents.Killed) _kills++;
        else if (nodeEvent.Text == ArenaEvents.Corrected) _corrections++;
    }

    public override IEnumerable<(string Name, string Value)> Describe(History history) =>
        [("game", $"{Figures.Count(_kills, "kill")}, {Figures.Count(_corrections, "corrected prediction")}")];
}
