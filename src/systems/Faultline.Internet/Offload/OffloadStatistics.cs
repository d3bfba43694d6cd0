using Faultline.Systems;

namespace Faultline.Internet.Offload;

/// <summary>Counts where speech is recognized, and what it costs the devices.</summary>
internal sealed class OffloadStatistics : SystemStatistics
{
    private readonly HashSet<(NodeId Device, long Clip)> _recognizedByServers = [];
    private long _finished;
    private long _millijoules;

    public override bool CountsMessages => true;

    public override void OnEvent(TimeSpan time, NodeId node, in NodeEvent nodeEvent)
    {
        if (nodeEvent.Text != OffloadEvents.Energy) return;
        _finished++;
        _millijoules += nodeEvent.Index;
    }

    public override void OnSent(NodeId sender, NodeId receiver, Message message)
    {
        if (message is SpeechText text) _recognizedByServers.Add((receiver, text.Clip));
    }

    public override IEnumerable<(string Name, string Value)> Describe(History history)
    {
        if (_finished == 0) yield break;
        yield return ("recordings", $"{Figures.Count(_finished)}, "
            + $"at {Figures.Count(_millijoules / _finished)} mJ of battery each on average");
        if (_recognizedByServers.Count > 0)
            yield return ("servers", $"recognized {Figures.Count(_recognizedByServers.Count, "recording")}");
    }
}
