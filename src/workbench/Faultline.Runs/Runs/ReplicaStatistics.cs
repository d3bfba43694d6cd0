using Faultline.Systems;

namespace Faultline.Workbench.Runs;

/// <summary>The figures of a system that defines none, from the events that replicated systems share.</summary>
internal sealed class ReplicaStatistics : SystemStatistics
{
    private readonly SortedSet<long> _liars = [];
    private long _elections;
    private long _snapshots;
    private long _updates;
    private long _lastDecided;

    public override void OnEvent(TimeSpan time, NodeId node, in NodeEvent nodeEvent)
    {
        if (nodeEvent.Kind == NodeEventKind.Decided) _lastDecided = Math.Max(_lastDecided, nodeEvent.Index);
        else if (nodeEvent.Kind == NodeEventKind.BecameLeader) _elections++;
        else if (nodeEvent.Kind == NodeEventKind.SnapshotTaken) _snapshots++;
        else if (nodeEvent.Kind == NodeEventKind.Stored) _updates++;
        else if (nodeEvent.Kind == NodeEventKind.Convicted) _liars.Add(nodeEvent.Index);
    }

    public override IEnumerable<(string Name, string Value)> Describe(History history)
    {
        var parts = new List<string>();
        if (_elections > 0) parts.Add(Figures.Count(_elections, "election"));
        if (_lastDecided > 0) parts.Add($"decided up to index {Figures.Count(_lastDecided)}");
        if (_updates > 0) parts.Add(Figures.Count(_updates, "stored update"));
        if (_snapshots > 0) parts.Add(Figures.Count(_snapshots, "snapshot"));
        if (parts.Count > 0) yield return ("replicas", string.Join(", ", parts));

        if (_liars.Count > 0)
            yield return ("liars", $"proof against {string.Join(", ", _liars.Select(static liar => $"n{liar}"))}");
    }
}
