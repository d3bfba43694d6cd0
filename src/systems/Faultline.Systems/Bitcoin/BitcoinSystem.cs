using Faultline.Systems.Bitcoin.Attacks;
using Faultline.Systems.Bitcoin.Messages;
using Faultline.Systems.Journals;
using Faultline.Systems.KeyValue;

namespace Faultline.Systems.Bitcoin;

/// <summary>A block chain with proof of work, which carries a key-value store in its transactions.</summary>
public sealed class BitcoinSystem : SystemDefinition, IProofOfWorkSystem, IHasStatistics
{
    public override string Name => "bitcoin";

    public override string Summary => "open block chain: agreement by proof of work, slow and only probabilistic";

    public override string Weakness => "latency, throughput and energy";

    public override string Source => "Nakamoto, Bitcoin: A Peer-to-Peer Electronic Cash System (2008)";

    public override int DefaultNodes => 10;

    public override int MostNodes => 2_000;

    public override decimal DefaultRate => 0.002m;

    public override TimeSpan DefaultDuration => TimeSpan.FromHours(24);

    public override int FaultTimeScale => 120;

    public override IReadOnlyList<SystemOption> Options => BitcoinSettings.Options;

    public override bool IsOpen => true;

    /// <inheritdoc />
    double IProofOfWorkSystem.HashesPerSecond(Cluster cluster) => BitcoinNetwork.From(cluster).HashesPerSecond;

    /// <inheritdoc />
    double IProofOfWorkSystem.HashShareOf(Cluster cluster, NodeId node) => BitcoinNetwork.From(cluster).Settings.ShareOf(node);

    public override bool SignsMessages => true;

    public override MessageCodec Codec { get; } = MessageCodec.For<BitcoinMessage>();

    public override IReadOnlyList<Promise> Promises(Cluster cluster) =>
        [Promise.Agreement, Promise.Integrity, Promise.Conservation, Promise.Progress(new BitcoinSettings(cluster).Patience)];

    public override FaultTolerance Tolerates(Cluster cluster)
    {
        var settings = new BitcoinSettings(cluster);
        var share = AttackPlan.SafeShare(settings.Confirmations);
        return new FaultTolerance
        {
            LyingHashShare = share,
            LyingNodes = settings.LargestWithin(share),
            LostNodes = Math.Max(0, (cluster.Nodes.Count / 2) - 1),
            AbsentNodes = Math.Max(0, (cluster.Nodes.Count / 2) - 1),

            // One node must keep the chain: without any copy, a new chain begins.
            DamagedDisks = cluster.Nodes.Count - 1,
            ExceededByOptions = AttackPlan.WhyTooStrong(settings),
        };
    }

    /// <inheritdoc />
    string? IProofOfWorkSystem.ExpectedOfAttack(Cluster cluster) => AttackPlan.Expected(new BitcoinSettings(cluster));

    public override IReadOnlyList<InitialFile> Format(Cluster cluster, NodeId self) =>
        [new InitialFile(BitcoinNode.ChainFile, FrameFile.Format())];

    public override Node CreateNode(Cluster cluster, NodeId self) => new BitcoinNode(cluster, self);

    public override Node? CreateClient(Cluster cluster, NodeId self) => null;

    /// <inheritdoc />
    SystemStatistics IHasStatistics.CreateStatistics(Cluster cluster) => new BitcoinStatistics();

    public override Workload CreateWorkload(Cluster cluster) => KvWorkload.From(cluster);
}
