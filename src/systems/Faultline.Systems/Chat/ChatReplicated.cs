using Faultline.Model.Operations;
using Faultline.Systems.MultiPaxos;
using Faultline.Systems.Replication;
using Faultline.Systems.Sessions;

namespace Faultline.Systems.Chat;

/// <summary>A chat on a log that Multi-Paxos replicates: no centre, any node can serve any client.</summary>
public sealed class ChatReplicated : SystemDefinition, IHasStatistics
{
    private readonly KvPaxos _log = new();

    public override string Name => "chat-replicated";

    public override string Summary =>
        "chat replicated with Multi-Paxos: available while a majority of nodes is up";

    public override string Weakness => "serving a minority of nodes, and distance: every message waits for a majority";

    public override string Source => "Lamport, Paxos Made Simple (2001)";

    public override IReadOnlyList<SystemOption> Options { get; } =
    [
        .. ReplicaSettings.Options, .. ChatLimits.Options, .. ChatWorkload.Options,
        ReplicaSettings.MistakeOption(ChatGuarantees.SortedByTime),
    ];

    public override IReadOnlyDictionary<string, string> RealDefaults => ReplicatedSystem.RealDefaultsOfLog;

    public override bool HasMemberChanges => true;

    public override bool NeedsLeader => true;

    public override MessageCodec Codec => _log.Codec;

    public override IReadOnlyList<Promise> Promises(Cluster cluster) =>
        [.. ChatGuarantees.All, Promise.Agreement, Promise.Integrity, Promise.PromisesKept, Promise.Progress(TimeSpan.FromSeconds(10))];

    public override FaultTolerance Tolerates(Cluster cluster) => _log.Tolerates(cluster);

    public override IReadOnlyList<InitialFile> Format(Cluster cluster, NodeId self) => _log.Format(cluster, self);

    public override SavedState? Load(Cluster cluster, Func<StorageFile, ReadOnlyMemory<byte>?> read, long? decided)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        var machine = new ChatMachine(new ReplicaSettings(cluster).SessionCapacity, ChatLimits.From(cluster.Options));
        return StoredReplica.Load(read, machine, decided);
    }

    public override IReadOnlyList<LongFile> Format(Cluster cluster, NodeId self, SavedState state) =>
        StoredReplica.Format(cluster, state);

    public override bool IsForClients(Message message) => _log.IsForClients(message);

    public override bool TryReadOperation(Message message, out Operation? operation) => _log.TryReadOperation(message, out operation);

    public override Node CreateNode(Cluster cluster, NodeId self)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        var settings = new ReplicaSettings(cluster);
        return new Replica(cluster, settings, new ChatMachine(settings.SessionCapacity, ChatLimits.From(cluster.Options))
        {
            ForgetsRetries = settings.Mistake == Mistake.RepeatedRetry,
            SortsByTime = cluster.Options["mistake"] == ChatGuarantees.SortedByTime,
        });
    }

    public override Node CreateClient(Cluster cluster, NodeId self) => _log.CreateClient(cluster, self);

    public override Message? Flood(long number) => Floods.Post(number);

    /// <inheritdoc />
    SystemStatistics IHasStatistics.CreateStatistics(Cluster cluster) => new ChatStatistics();

    public override Workload CreateWorkload(Cluster cluster) => ChatWorkload.From(cluster);
}
