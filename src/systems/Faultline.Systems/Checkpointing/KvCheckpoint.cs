using Faultline.Systems.Journals;
using Faultline.Systems.KeyValue;
using Faultline.Systems.Sessions;

namespace Faultline.Systems.Checkpointing;

/// <summary>A key-value store in the memory of one server, with checkpoints on a second machine.</summary>
/// <remarks>
/// It claims linearizability, but a failure loses the operations since the last checkpoint, even if they were acknowledged.
/// </remarks>
public sealed class KvCheckpoint : SystemDefinition
{
    /// <summary>The value of the option <c>interval</c> that adapts the interval to the duration of a checkpoint.</summary>
    internal const string Auto = "auto";

    public override string Name => "kv-checkpoint";

    public override string Summary =>
        "key-value store in the memory of one server, with checkpoints on a second machine: fastest, but a crash loses the newest writes";

    public override string Weakness => "the moments since the last checkpoint, which every crash loses";

    public override string Source => "baseline: checkpoint and restart";

    public override int DefaultNodes => 2;

    public override int LeastNodes => 2;

    public override int MostNodes => 2;

    public override IReadOnlyList<SystemOption> Options { get; } =
    [
        new("interval", "1000", "time between checkpoints in milliseconds; auto: Daly's formula, from their cost and mtbf",
            Auto, "50", "100", "200", "500", "1000", "2000", "5000", "10000", "30000", "60000"),
        new("mtbf", "3600", "with interval=auto: expected time between failures in seconds"),
        new("keep", "3", "number of checkpoints that are kept"),
        SnapshotOffer.ChunkOption,
        .. KvWorkload.Options,
    ];

    public override MessageCodec Codec { get; } =
        MessageCodec.Combine(MessageCodec.For<ClientMessage>(), MessageCodec.For<CheckpointMessage>());

    public override IReadOnlyList<Promise> Promises(Cluster cluster) =>
        [Promise.Linearizable, Promise.Progress(TimeSpan.FromSeconds(10))];

    public override IReadOnlyList<InitialFile> Format(Cluster cluster, NodeId self)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        return self == cluster.Nodes[1] ? CheckpointArchive.Format(cluster) : [];
    }

    public override bool IsForClients(Message message) => message is ClientMessage;

    public override Node CreateNode(Cluster cluster, NodeId self)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        return self == cluster.Nodes[0] ? new CheckpointServer(cluster) : new CheckpointArchive(cluster);
    }

    public override Node CreateClient(Cluster cluster, NodeId self)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        return new SessionClient([cluster.Nodes[0]]);
    }

    public override Message? Flood(long number) => Floods.Put(number);

    public override Workload CreateWorkload(Cluster cluster) => KvWorkload.From(cluster);
}
