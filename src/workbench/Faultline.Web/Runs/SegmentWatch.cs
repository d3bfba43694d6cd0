using System.Text.Json.Nodes;
using Faultline.Simulation.Tracing;
using Faultline.Systems.Streams;

namespace Faultline.Web.Runs;

/// <summary>Follows the data segments of the first transfer. It numbers them from 1, instead of their bytes.</summary>
internal sealed class SegmentWatch : MessageWatch
{
    private readonly List<JsonArray> _steps = [];

    /// <summary>The sequence number that follows each segment.</summary>
    private readonly SortedSet<long> _ends = [];

    private readonly Dictionary<long, int> _segmentOfMessage = [];
    private (NodeId Host, int Port)? _sender;

    public override void OnTrace(in TraceEntry entry)
    {
        if (_steps.Count == MaxRows) return;
        if (entry is { Kind: TraceKind.Sent, What: Segment segment }) OnSent(entry, segment);
        if (!_segmentOfMessage.TryGetValue(entry.Number, out var number)) return;
        if (entry.Kind == TraceKind.Lost) Add(entry, "lost", number);
        if (entry.Kind == TraceKind.Arrived) Add(entry, "arrived", number);
    }

    public override JsonObject ToJson() => new() { ["steps"] = new JsonArray([.. _steps]) };

    private void OnSent(in TraceEntry entry, Segment segment)
    {
        _sender ??= (entry.Host, segment.SourcePort);
        if (_sender == (entry.Peer, segment.DestinationPort))
            Add(entry, "acknowledged", SegmentsBefore(segment.AcknowledgmentNumber));
        if (_sender != (entry.Host, segment.SourcePort) || segment.Payload.Length == 0) return;

        var end = segment.SequenceNumber + segment.Payload.Length;
        var isNew = _ends.Add(end);
        var number = SegmentsBefore(end);
        _segmentOfMessage[entry.Number] = number;
        Add(entry, isNew ? "sent" : "retransmitted", number);
    }

    private int SegmentsBefore(long sequenceNumber) => _ends.Count(end => end <= sequenceNumber);

    private void Add(in TraceEntry entry, string kind, int number) =>
        _steps.Add(new JsonArray(entry.Time.TotalSeconds, kind, number));
}
