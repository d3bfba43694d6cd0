using Faultline.Model.Operations;
using Faultline.Systems.Journals;
using Faultline.Systems.KeyValue;

namespace Faultline.Systems.CausalStore;

/// <summary>A key-value store in which every node has everything, answers alone, and merges with the others.</summary>
public sealed class KvCrdt : SystemDefinition
{
    internal const string Log = "log";

    internal const string AnyOrder = "any-order";

    internal const string NoExchange = "no-exchange";

    public override string Name => "kv-crdt";

    public override string Summary =>
        "key-value store of mergeable data types: every node stays available on its own; clients see changes in causal order";

    public override string Weakness => "anything that needs one order, such as unique names or limits";

    public override string Source => "Shapiro et al., Conflict-free Replicated Data Types (2011)";

    public override IReadOnlyList<SystemOption> Options { get; } =
    [
        new("exchange", "500", "interval in milliseconds at which a node asks another for updates that it has missed"),
        new(Log, "5000", "maximum number of updates kept for peers; a peer that lacks more gets the whole state")
        {
            IsThreshold = true,
            Variations = ["50"],
        },
        SnapshotOffer.ChunkOption with { Variations = ["1000"] },
        .. KvWorkload.Options,
        new("mistake", "none", "plant a bug, to see the checks find it", "none", AnyOrder, NoExchange),
    ];

    public override MessageCodec Codec { get; } = MessageCodec.For<CausalStoreMessage>();

    public override IReadOnlyList<Promise> Promises(Cluster cluster)
    {
        cluster.Options.Number("exchange", 1);
        SnapshotOffer.ChunkIn(cluster.Options);
        var bound = TimeSpan.FromSeconds(10);
        return [Promise.Causal, Promise.Convergence(bound), Promise.Progress(bound)];
    }

    public override IReadOnlyList<InitialFile> Format(Cluster cluster, NodeId self) => self.IsClient ? [] : CausalNode.Format;

    public override bool IsForClients(Message message) => message is CausalRead or CausalWrite or CausalReply or CausalBehind;

    public override bool TryReadOperation(Message message, out Operation? operation)
    {
        operation = message switch
        {
            CausalRead read => new KvGet(read.Key),
            CausalWrite { Value: null } delete => new KvDelete(delete.Key),
            CausalWrite write => new KvPut(write.Key, write.Value),
            _ => null,
        };
        return operation is not null;
    }

    public override Node CreateNode(Cluster cluster, NodeId self) => new CausalNode(cluster);

    public override Node CreateClient(Cluster cluster, NodeId self) => new CausalClient(cluster);

    public override Message? Flood(long number) => new CausalRead(-number, "flood", []);

    public override Workload CreateWorkload(Cluster cluster) => KvWorkload.From(cluster, compares: false);
}
