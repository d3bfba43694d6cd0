using Faultline.Systems.Journals;
using Faultline.Systems.KeyValue;
using Faultline.Systems.Sessions;

namespace Faultline.Systems.AsyncBackup;

/// <summary>
/// A key-value store with a primary and asynchronous backups, one of which takes over when the primary stops responding.
/// </summary>
/// <remarks>It declares linearizability and can lose it, to show what asynchronous replication costs.</remarks>
public sealed class KvAsync : SystemDefinition
{
    public override string Name => "kv-async";

    public override string Summary =>
        "key-value store with a primary, asynchronous backups and automatic failover: fast, but may lose acknowledged writes";

    public override string Weakness =>
        "failures of the primary: a backup takes over without the last writes, and without asking whether the primary still works";

    public override string Source => "baseline: a database with asynchronous replication";

    public override int DefaultNodes => 3;

    public override int LeastNodes => 2;

    public override IReadOnlyList<SystemOption> Options { get; } =
    [
        new("heartbeat", "50", "interval of the primary's heartbeats in milliseconds"),
        new("fail-over", "500",
            "time without a heartbeat after which n1 takes over, in milliseconds; n2 waits twice as long, and so on"),
        new("acknowledge", "primary",
            "who must have a write before it is acknowledged; backup: also the node that takes over next, for up to 1 s (semi-synchronous)",
            "primary", "backup"),
        SnapshotOffer.ChunkOption,
        .. KvWorkload.Options,
    ];

    public override MessageCodec Codec { get; } =
        MessageCodec.Combine(MessageCodec.For<ClientMessage>(), MessageCodec.For<BackupMessage>());

    public override IReadOnlyList<Promise> Promises(Cluster cluster)
    {
        SnapshotOffer.ChunkIn(cluster.Options);
        return [Promise.Linearizable, Promise.Progress(TimeSpan.FromSeconds(10))];
    }

    public override IReadOnlyList<InitialFile> Format(Cluster cluster, NodeId self) => self.IsClient ? [] : DurableStore.Format;

    public override bool IsForClients(Message message) => message is ClientMessage;

    public override Node CreateNode(Cluster cluster, NodeId self) => new BackupServer(cluster, self);

    public override Node CreateClient(Cluster cluster, NodeId self) => new SessionClient(cluster.Nodes);

    public override Message? Flood(long number) => Floods.Put(number);

    public override Workload CreateWorkload(Cluster cluster) => KvWorkload.From(cluster);
}
