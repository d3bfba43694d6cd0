using System.Diagnostics.Metrics;
using Faultline.Model.Operations;
using Faultline.Runtime.Hosting;
using Faultline.Runtime.Security;
using Faultline.Runtime.Transport;

namespace Faultline.Runtime.Nodes;

/// <summary>A node's metrics, of the meter <see cref="NodeServer.MeterName"/>. Each value has the label <c>node</c>.</summary>
/// <remarks>Names follow OpenTelemetry: units stand beside the names and not in them; exporters add them as their format wants.</remarks>
internal sealed class NodeMetrics : IDisposable
{
    private static readonly InstrumentAdvice<double> Times = new()
    {
        HistogramBucketBoundaries = [0.0001, 0.0002, 0.0005, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5],
    };

    private readonly KeyValuePair<string, object?> _node;
    private readonly Meter _meter;
    private readonly Histogram<double> _requests;
    private readonly Histogram<double> _turns;
    private readonly Histogram<double> _syncs;
    private readonly Counter<long> _events;
    private long _elections;
    private long _snapshotsTaken;
    private long _snapshotsInstalled;
    private long _timesFull;
    private long _timesFailed;

    public NodeMetrics(NodeId node)
    {
        _node = new("node", node.ToString());
        _meter = new Meter(NodeServer.MeterName, null, [_node]);
        _requests = Time("faultline.request.duration", "Time from a client's request to the node's response, including redirects.");
        _turns = Time("faultline.loop.turn", "Duration of one turn of the event loop.");
        _syncs = Time("faultline.disk.sync", "Duration of disk syncs.");
        _events = _meter.CreateCounter<long>("faultline.loop.events", "{event}", "Events handled by the node.");
        Sum("faultline.elections.won", () => Volatile.Read(ref _elections), "{election}", "Elections won by the node.");
        _meter.CreateObservableCounter(
            "faultline.snapshots",
            () => Both("type", ("taken", Volatile.Read(ref _snapshotsTaken)), ("installed", Volatile.Read(ref _snapshotsInstalled))),
            "{snapshot}", "Snapshots taken by the node or installed from another node.");
        _meter.CreateObservableCounter(
            "faultline.disk.errors",
            () => Both("error.type", ("full", Volatile.Read(ref _timesFull)), ("failed", Volatile.Read(ref _timesFailed))),
            "{error}", "Failed writes and syncs.");
    }

    /// <summary>Adds the metrics that are read from the parts of a node.</summary>
    public void Observe(HostedNode hosted, NodeWatch watch, Traffic traffic, Credentials? credentials, Func<long> diskFree)
    {
        Gauge("faultline.leads", () => watch.Leads ? 1 : 0, null, "1 if the node is the leader, else 0.");
        Gauge("faultline.log.commit_index", () => watch.CommitIndex, "{entry}", "Highest log index that the node knows to be committed.");
        Gauge("faultline.disk.used", () => hosted.Disk!.Space.Used, "By", "Size of the node's files.");
        Gauge("faultline.disk.free", diskFree, "By", "Free space on the node's disk.");
        Gauge("faultline.memory.used", () => hosted.Node.MemoryInUse, "By", "Memory used by the node's data, as the node counts it.");
        Gauge("faultline.memory.limit", () => hosted.Context.MemoryBudget, "By", "Memory that the node's data may use.");
        Gauge("faultline.refuses_writes", () => watch.WriteRefusal is null ? 0 : 1, null, "1 while writes are refused, else 0.");
        _meter.CreateObservableGauge(
            "faultline.members", () => Members(watch.Members), "{member}",
            "Members of the cluster as the node knows them: voters and learners.");
        _meter.CreateObservableGauge(
            "faultline.certificate.remaining", () => Remaining(credentials?.Expiry), "s",
            "Time until the node's certificate or authority expires.");
        Gauge("faultline.connections", () => traffic.Connections, "{connection}", "Open connections.");
        Sum("faultline.disk.written", () => watch.DiskWritten, "By", "Bytes written to the node's files.");
        Sum("faultline.messages.sent", () => traffic.MessagesSent, "{message}", "Messages that the node tried to send.");
        Sum("faultline.messages.received", () => traffic.MessagesReceived, "{message}", "Messages that came.");
        Sum("faultline.messages.dropped", () => traffic.MessagesDropped, "{message}", "Messages that could not be sent.");
        Sum("faultline.network.sent", () => traffic.BytesSent, "By", "Bytes sent, before encryption.");
        Sum("faultline.network.received", () => traffic.BytesReceived, "By", "Bytes received, after decryption.");
        Sum("faultline.refused", () => traffic.Refused, "{refusal}", "Connections and messages that were refused.");

        // The names of version 0.1.0, for one version more.
        Sum("faultline.bytes.sent", () => traffic.BytesSent, "By", "Use faultline.network.sent.");
        Sum("faultline.bytes.received", () => traffic.BytesReceived, "By", "Use faultline.network.received.");
    }

    public void Answered(TimeSpan took) => _requests.Record(took.TotalSeconds, _node);

    public void Turned(int events, TimeSpan took)
    {
        _events.Add(events, _node);
        _turns.Record(took.TotalSeconds, _node);
    }

    public void Synced(TimeSpan took) => _syncs.Record(took.TotalSeconds, _node);

    public void Elected() => Interlocked.Increment(ref _elections);

    public void TookSnapshot() => Interlocked.Increment(ref _snapshotsTaken);

    public void InstalledSnapshot() => Interlocked.Increment(ref _snapshotsInstalled);

    public void DiskFailed(bool isFull) => Interlocked.Increment(ref isFull ? ref _timesFull : ref _timesFailed);

    public void Dispose() => _meter.Dispose();

    private Histogram<double> Time(string name, string description) => _meter.CreateHistogram(name, "s", description, [], Times);

    private void Gauge(string name, Func<long> read, string? unit, string description) =>
        _meter.CreateObservableGauge(name, () => new Measurement<long>(read(), _node), unit, description);

    private void Sum(string name, Func<long> read, string unit, string description) =>
        _meter.CreateObservableCounter(name, () => new Measurement<long>(read(), _node), unit, description);

    private Measurement<long>[] Remaining(CertificateExpiry? expiry) =>
        expiry is null ? [] : [new Measurement<long>((long)(expiry.End - TimeProvider.System.GetUtcNow()).TotalSeconds, _node)];

    private Measurement<long>[] Members(MemberList? known) => known is { Members: var members }
        ? Both("role", ("voter", members.Count(static one => one.Role == MemberRole.Voter)),
            ("learner", members.Count(static one => one.Role == MemberRole.Learner)))
        : [];

    private Measurement<long>[] Both(string label, params (string Kind, long Number)[] counts) =>
        [.. counts.Select(count => new Measurement<long>(count.Number, _node, new(label, count.Kind)))];
}
