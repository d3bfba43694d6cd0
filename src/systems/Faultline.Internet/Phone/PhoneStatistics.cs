using Faultline.Systems;

namespace Faultline.Internet.Phone;

/// <summary>Counts how far calls get, and how many circuits they need.</summary>
internal sealed class PhoneStatistics : SystemStatistics
{
    private readonly HashSet<string> _connected = [];
    private readonly HashSet<string> _onCircuits = [];
    private long _dialed;

    public override void OnEvent(TimeSpan time, NodeId node, in NodeEvent nodeEvent)
    {
        if (nodeEvent.Kind != NodeEventKind.Counted || nodeEvent.Text?.Split(' ') is not [var step, var call]) return;
        if (step == PhoneEvents.Dials) _dialed++;
        else if (step == PhoneEvents.Connected) _connected.Add(call);
        else if (step == PhoneEvents.Taken) _onCircuits.Add(call);
    }

    public override IEnumerable<(string Name, string Value)> Describe(History history)
    {
        yield return ("calls", $"{Figures.Count(_dialed)} dialed, {Figures.Count(_connected.Count)} connected; "
            + $"{Figures.Count(_onCircuits.Count)} took a circuit between switches");
    }
}
