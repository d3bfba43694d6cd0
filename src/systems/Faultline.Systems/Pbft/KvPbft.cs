using Faultline.Model.Operations;
using Faultline.Systems.Journals;
using Faultline.Systems.KeyValue;

namespace Faultline.Systems.Pbft;

/// <summary>A key-value store that tolerates f malicious replicas of 3 f + 1.</summary>
public sealed class KvPbft : SystemDefinition
{
    public override string Name => "kv-pbft";

    public override string Summary => "key-value store replicated with PBFT: tolerates malicious nodes, up to a third";

    public override string Weakness => "speed: three phases, with a signature on each of n² messages";

    public override string Source => "Castro and Liskov, Practical Byzantine Fault Tolerance (1999)";

    public override int DefaultNodes => 4;

    public override IReadOnlyList<SystemOption> Options => PbftSettings.Options;

    /// <remarks>
    /// Few large batches instead of many small ones, and many groups of keys, because a real state may be large. Real disks and processors
    /// stall now and then, which is no reason to replace a primary.
    /// </remarks>
    public override IReadOnlyDictionary<string, string> RealDefaults => new SortedDictionary<string, string>(StringComparer.Ordinal)
    {
        ["batch"] = "1000",
        ["checkpoint-every"] = "256",
        ["slow-primary"] = PbftSettings.Off,
        ["state-chunk"] = "262144",
        ["state-groups"] = "4096",
        ["view-timeout"] = "1000",
        ["view-timeout-most"] = "8000",
        ["window"] = "1024",
    };

    public override MessageCodec Codec { get; } = MessageCodec.For<PbftMessage>();

    public override bool IsForClients(Message message) => message is Request;

    public override IReadOnlyList<Promise> Promises(Cluster cluster) =>
    [
        Promise.Linearizable, Promise.Agreement, Promise.Integrity, Promise.OneLeader, Promise.Accountability,
        Promise.Progress(TimeSpan.FromSeconds(15)),
    ];

    public override FaultTolerance Tolerates(Cluster cluster)
    {
        // A replica that has lost its votes may contradict them, like a malicious one. Together there can be at most f of both.
        var faulty = Quorums.Faulty(cluster.Nodes.Count);
        return new FaultTolerance { LyingNodes = faulty, LostNodes = faulty, DamagedDisks = faulty, FaultyNodes = faulty };
    }

    public override IReadOnlyList<InitialFile> Format(Cluster cluster, NodeId self) =>
        self.IsClient ? [] : [new InitialFile(ReplicaState.JournalFile, FrameFile.Format())];

    public override Message Seal(Cluster cluster, NodeId self, Message altered) => Sealing.Seal(Membership.From(cluster), self, altered);

    public override Node CreateNode(Cluster cluster, NodeId self) => new Replica(cluster, self);

    public override Node CreateClient(Cluster cluster, NodeId self) => new PbftClient(cluster, self);

    public override Message? Flood(long number) =>
        new Request(NodeId.Client(1), number, IsReadOnly: false, new KvPut("flood", "flood"), []);

    public override Workload CreateWorkload(Cluster cluster) => KvWorkload.From(cluster);
}
