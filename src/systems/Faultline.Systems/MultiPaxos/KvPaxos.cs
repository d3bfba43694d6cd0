using Faultline.Model.Operations;
using Faultline.Systems.KeyValue;
using Faultline.Systems.Replication;
using Faultline.Systems.Sessions;
using Faultline.Systems.Snapshots;

namespace Faultline.Systems.MultiPaxos;

/// <summary>A key-value store on a log that Multi-Paxos replicates.</summary>
public sealed class KvPaxos : SystemDefinition
{
    private const string History = "history";

    public override string Name => "kv-paxos";

    public override string Summary =>
        "key-value store replicated with Multi-Paxos: available while a majority of nodes is up";

    public override string Weakness => "serving a minority of nodes, and distance: every write waits for a majority";

    public override string Source => "Lamport, Paxos Made Simple (2001)";

    public override IReadOnlyList<SystemOption> Options { get; } =
    [
        .. ReplicaSettings.Options, .. KvWorkload.Options, KeySpaceWorkload.Option,
        new(History, "1000", "maximum number of changes that are kept for watches") { IsThreshold = true },
        MemberWorkload.Option, MemberWorkload.Interval, MemberWorkload.LeadInterval, .. SnapshotSettings.Options,
        ReplicaSettings.MistakeOption(),
    ];

    /// <remarks>
    /// Few large batches instead of many small ones: each takes a round of messages and a sync of every disk. Few large parts of a
    /// snapshot, of which each takes a round as well. Sessions for twice the clients that one load may have.
    /// </remarks>
    public override IReadOnlyDictionary<string, string> RealDefaults => new SortedDictionary<string, string>(StringComparer.Ordinal)
    {
        ["batch"] = "1000",
        [History] = "100000",
        ["pipeline"] = "1",
        ["sessions"] = "20000",
        ["snapshot-chunk"] = "1048576",
        ["snapshot-every"] = "1000000",
    };

    public override bool HasKeySpace => true;

    public override bool HasMemberChanges => true;

    public override bool NeedsLeader => true;

    public override MessageCodec Codec { get; } =
        MessageCodec.Combine(MessageCodec.For<ClientMessage>(), MessageCodec.For<PaxosMessage>());

    public override IReadOnlyList<Promise> Promises(Cluster cluster) =>
        [
        Promise.Linearizable, Promise.Agreement, Promise.Integrity, Promise.PromisesKept,
        Promise.Progress(TimeSpan.FromSeconds(10)),
    ];

    public override FaultTolerance Tolerates(Cluster cluster)
    {
        // As many others must be left as a node needs to regain its memory: no quorum takes more.
        var spare = Math.Max(0, cluster.Members.Count - new ReplicaSettings(cluster).QuorumsOf(cluster.Members.Count).Rejoin);
        return new FaultTolerance { LostNodes = spare, DamagedDisks = spare };
    }

    public override IReadOnlyList<InitialFile> Format(Cluster cluster, NodeId self) =>
        self.IsClient ? [] : StoredReplica.Format(cluster);

    public override SavedState? Load(Cluster cluster, Func<StorageFile, ReadOnlyMemory<byte>?> read, long? decided) =>
        StoredReplica.Load(read, MachineOf(cluster, new ReplicaSettings(cluster)), decided);

    public override SavedState? LoadLong(Cluster cluster, Func<StorageFile, StoredContent?> read, long? decided) =>
        StoredReplica.Load(read, MachineOf(cluster, new ReplicaSettings(cluster)), decided);

    public override IReadOnlyList<LongFile> Format(Cluster cluster, NodeId self, SavedState state) =>
        StoredReplica.Format(cluster, state);

    public override bool IsForClients(Message message) => message is ClientMessage;

    public override bool TryReadOperation(Message message, out Operation? operation)
    {
        operation = (message as SessionRequest)?.Operation;
        return message is SessionRequest or OpenSession;
    }

    public override Node CreateNode(Cluster cluster, NodeId self)
    {
        var settings = new ReplicaSettings(cluster);
        return new Replica(cluster, settings, MachineOf(cluster, settings));
    }

    public override Node CreateClient(Cluster cluster, NodeId self) => SnapshotSettings.AreOn(cluster.Options)
        ? new SnapshotClient(cluster, self)
        : new SessionClient(cluster.Members, cluster.Options.IsOn("follower-reads"), followsMembers: true);

    public override Message? Flood(long number) => Floods.Put(number);

    public override Workload CreateWorkload(Cluster cluster) => MemberWorkload.Of(
        SnapshotSettings.AreOn(cluster.Options) ? new SnapshotWorkload(cluster) : KeySpaceWorkload.Of(cluster), cluster);

    public override string SparesOption => MemberWorkload.Option.Name;

    private static IStateMachine MachineOf(Cluster cluster, ReplicaSettings settings)
    {
        var forgets = settings.Mistake == Mistake.RepeatedRetry;
        return SnapshotSettings.AreOn(cluster.Options)
            ? new OwnMachine(new SnapshotMachine(), settings.SessionCapacity) { ForgetsRetries = forgets }
            : new KvMachine(settings.SessionCapacity, cluster.Options.Number(History)) { ForgetsRetries = forgets };
    }
}
