using Faultline.Model.Operations;

namespace Faultline.Systems.Ids;

/// <summary>Nodes that generate unique ids while clocks jump, nodes restart and worker numbers change hands.</summary>
public sealed class IdsSystem : SystemDefinition, IHasStatistics
{
    public override string Name => "ids";

    public override string Summary => "unique ids from many nodes: Snowflake, UUIDv7, ULID and others";

    public override string Weakness => "telling the exact order of ids from different nodes, which depends on their clocks";

    public override string Source => "RFC 9562; Twitter Snowflake (2010)";

    public override int DefaultNodes => 3;

    public override IReadOnlyList<SystemOption> Options => IdSettings.Options;

    public override IReadOnlyDictionary<string, string> RealDefaults { get; } =
        new SortedDictionary<string, string>(StringComparer.Ordinal) { ["workers"] = "leased" };

    public override MessageCodec Codec { get; } = MessageCodec.Combine(MessageCodec.For<IdMessage>(), LeasedWorker.Codec);

    public override IReadOnlyList<Promise> Promises(Cluster cluster)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        var settings = new IdSettings(cluster.Options);

        // With other policies, a node may have to wait for as long as its clock was ahead.
        var progress = TimeSpan.FromSeconds(settings.Policy == Faultline.Ids.IdPolicy.Borrow ? 10 : 75);

        // With a newly leased worker number, a node knows the last time used with that number, but not with its previous one.
        return settings.IsSorted && !settings.LeasesWorkers
            ? [Promise.UniqueIds, Promise.SortedIds(cluster.Options.Milliseconds(IdSettings.SortedWithin)), Promise.Progress(progress)]
            : [Promise.UniqueIds, Promise.Progress(progress)];
    }

    public override FaultTolerance Tolerates(Cluster cluster)
    {
        var settings = new IdSettings(cluster.Options);
        var nodes = cluster.Nodes.Count;
        return new FaultTolerance { LostNodes = settings.Kind == "sequence" ? 0 : settings.LeasesWorkers ? (nodes - 1) / 2 : nodes - 1 };
    }

    public override IReadOnlyList<InitialFile> Format(Cluster cluster, NodeId self) =>
        self.IsClient ? [] : new IdSettings(cluster.Options).LeasesWorkers ? LeasedWorker.Format(cluster, self) : [Reservation.Format];

    public override bool IsForClients(Message message) => message is IdRequest;

    public override bool TryReadOperation(Message message, out Operation? operation)
    {
        operation = new GenerateId();
        return message is IdRequest;
    }

    public override Node CreateNode(Cluster cluster, NodeId self) => new IdNode(cluster, self);

    public override Node CreateClient(Cluster cluster, NodeId self)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        return new IdClient(new IdSettings(cluster.Options).Kind == "sequence" ? [cluster.Nodes[0]] : cluster.Nodes);
    }

    /// <inheritdoc />
    SystemStatistics IHasStatistics.CreateStatistics(Cluster cluster) => new IdStatistics();

    public override Workload CreateWorkload(Cluster cluster) => new Requests();

    private sealed class Requests : Workload
    {
        public override Operation NextOperation(int client, Prng random) => new GenerateId();
    }
}
