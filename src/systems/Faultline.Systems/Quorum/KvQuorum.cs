using Faultline.Model.Operations;
using Faultline.Systems.KeyValue;
using Faultline.Systems.MultiPaxos;

namespace Faultline.Systems.Quorum;

/// <summary>A key-value store without a leader, after Dynamo: every read and write asks as many replicas as the user wants.</summary>
public sealed class KvQuorum : SystemDefinition, IHasStatistics
{
    /// <summary>The time after the last fault by which all replicas have all writes.</summary>
    private static readonly TimeSpan Repaired = TimeSpan.FromSeconds(10);

    public override string Name => "kv-quorum";

    public override string Summary =>
        "key-value store without a leader: each read asks R and each write W of a key's N replicas; can stay available in a partition";

    public override string Weakness => "anything that needs one order of all writes, such as compare and set";

    public override string Source => "DeCandia et al., Dynamo (2007)";

    public override IReadOnlyList<SystemOption> Options { get; } =
        [.. QuorumSettings.Options, .. KvWorkload.Options, QuorumMistake.Option];

    public override IReadOnlyDictionary<string, string> RealDefaults => new SortedDictionary<string, string>(StringComparer.Ordinal)
    {
        ["anti-entropy"] = "10000",
        ["coordinator"] = "shared",
        ["copy-delay"] = "20",
        ["gossip"] = "500",
        ["rewrite-every"] = "200000",
        ["tombstone-grace"] = "864000",
        ["virtual-nodes"] = "64",
    };

    public override MessageCodec Codec { get; } = MessageCodec.For<QuorumMessage>();

    /// <summary>Exactly what the options allow: where a read may miss the last write, nobody is promised to see it.</summary>
    public override IReadOnlyList<Promise> Promises(Cluster cluster)
    {
        var settings = new QuorumSettings(cluster);
        var guarantees = new List<Promise>();

        // A deleted key that is forgotten too early can come back.
        var keepsAll = settings is { KeepsSiblings: true, SendsContext: true, ConfirmsCollection: true };
        if (settings.IsAtomic)
        {
            guarantees.Add(Promise.Linearizable);
        }
        else if (settings is { QuorumsMeet: true, IsSloppy: false, HasFixedMembers: true, ConfirmsCollection: true })
        {
            guarantees.AddRange([Promise.ReadYourWrites, Promise.MonotonicWrites]);

            // The last writer by clocks that differ may be an earlier one.
            if (keepsAll) guarantees.Add(Promise.BoundedStaleness(TimeSpan.Zero));
        }

        if (keepsAll) guarantees.Add(Promise.NoLostWrites(Repaired));
        if (settings is { Hints: true } or { ReadRepair: true } or { AntiEntropy.Ticks: > 0 })
            guarantees.Add(Promise.Convergence(Repaired));
        return [.. guarantees, Promise.Progress(TimeSpan.FromSeconds(10))];
    }

    public override FaultTolerance Tolerates(Cluster cluster)
    {
        var settings = new QuorumSettings(cluster);
        var spare = settings.Replicas - Math.Max(settings.ReadQuorum, settings.WriteQuorum);
        return new FaultTolerance { LostNodes = Math.Min(spare, settings.WriteQuorum - 1) };
    }

    public override IReadOnlyList<InitialFile> Format(Cluster cluster, NodeId self) => self.IsClient ? [] : ReplicaStore.Format;

    public override bool IsForClients(Message message) =>
        message is ReadKey or WriteKey or KeyRead or KeyWritten or Refused or ChangeMembers or MembersAnswer;

    public override bool TryReadOperation(Message message, out Operation? operation)
    {
        operation = message switch
        {
            ReadKey read => new KvGet(read.Key),
            WriteKey { Value: null } delete => new KvDelete(delete.Key),
            WriteKey write => new KvPut(write.Key, write.Value),
            ChangeMembers change => change.Operation,
            _ => null,
        };
        return operation is not null;
    }

    public override Node CreateNode(Cluster cluster, NodeId self) => new QuorumNode(cluster, self);

    public override Node CreateClient(Cluster cluster, NodeId self) => new QuorumClient(cluster);

    public override Message? Flood(long number) => new ReadKey(-number, "flood", 1, WritesBack: false);

    /// <inheritdoc />
    SystemStatistics IHasStatistics.CreateStatistics(Cluster cluster) => new QuorumStatistics();

    public override Workload CreateWorkload(Cluster cluster) => MemberWorkload.Of(KvWorkload.From(cluster, compares: false), cluster);

    public override string SparesOption => QuorumSettings.Spares;

    public override bool HasMemberChanges => true;
}
