using Faultline.Systems.KeyValue;
using Faultline.Systems.Sessions;

namespace Faultline.Systems.Central;

/// <summary>A key-value store on a single server: the baseline for the other systems.</summary>
public sealed class KvCentral : SystemDefinition, IHasStatistics
{
    private const string Unsynced = "unsynced";

    public override string Name => "kv-central";

    public override string Summary => "key-value store on a single server: simple and fast, but unavailable while the server is down";

    public override string Weakness => "availability: while its only server is down, nobody is served";

    public override string Source => "baseline";

    public override int DefaultNodes => 1;

    public override int MostNodes => 1;

    public override IReadOnlyList<SystemOption> Options { get; } =
    [
        .. Admission.Options, .. KvWorkload.Options,
        new("mistake", "none", "plant a bug, to see the checks find it", "none", Unsynced),
    ];

    public override MessageCodec Codec { get; } = MessageCodec.For<ClientMessage>();

    public override IReadOnlyList<Promise> Promises(Cluster cluster) =>
        [Promise.Linearizable, Promise.Progress(TimeSpan.FromSeconds(10))];

    public override IReadOnlyList<InitialFile> Format(Cluster cluster, NodeId self) => self.IsClient ? [] : DurableStore.Format;

    public override Node CreateNode(Cluster cluster, NodeId self)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        var machine = new KvMachine(DurableStore.SessionCapacity);
        return new CentralServer(cluster, new DurableStore(machine) { AnswersBeforeSync = cluster.Options["mistake"] == Unsynced });
    }

    public override Node CreateClient(Cluster cluster, NodeId self) => new SessionClient(cluster.Nodes);

    public override Message? Flood(long number) => Floods.Put(number);

    /// <inheritdoc />
    SystemStatistics IHasStatistics.CreateStatistics(Cluster cluster) => new CentralStatistics();

    public override Workload CreateWorkload(Cluster cluster) => KvWorkload.From(cluster);
}
