using Faultline.Model.Operations;

namespace Faultline.Systems.Streams;

/// <summary>Transfers over reliable streams, like TCP on a network that loses, duplicates and reorders packets.</summary>
public sealed class StreamsSystem : SystemDefinition, IHasStatistics
{
    public override string Name => "streams";

    public override string Summary => "bulk transfers over reliable, ordered streams with flow and congestion control, like TCP";

    public override string Weakness => "fast links with high latency, and telling loss from congestion";

    public override string Source => "RFC 9293 (TCP), RFC 6298 (timeouts), RFC 5681 and 6582 (congestion control); Jacobson 1988";

    public override int DefaultNodes => 2;

    public override decimal DefaultRate => 10;

    public override IReadOnlyList<SystemOption> Options => StreamSettings.Options;

    public override MessageCodec Codec { get; } = MessageCodec.For<Segment>();

    public override IReadOnlyList<Promise> Promises(Cluster cluster) =>
    [
        Promise.StreamIntegrity,

        // A broken connection is abandoned after the user timeout at the latest. The next transfer opens a new one.
        Promise.Progress(cluster.Options.Milliseconds("user-timeout") + TimeSpan.FromSeconds(10)),
    ];

    public override Node CreateNode(Cluster cluster, NodeId self) => new TransferServer(new StreamSettings(cluster.Options));

    public override Node CreateClient(Cluster cluster, NodeId self) => new TransferClient(new StreamSettings(cluster.Options));

    /// <inheritdoc />
    SystemStatistics IHasStatistics.CreateStatistics(Cluster cluster) => new StreamStatistics();

    public override Workload CreateWorkload(Cluster cluster) => new Transfers(cluster);

    /// <summary>Clients that send transfers of equal size to random nodes.</summary>
    private sealed class Transfers(Cluster cluster) : Workload
    {
        private readonly int _size = cluster.Options.Number("size");
        private long _count;

        public override Operation NextOperation(int client, Prng random) =>
            new Transfer(++_count, random.Pick(cluster.Nodes).ToString(), _size);
    }
}
