using Faultline.Systems.Central;
using Faultline.Systems.Sessions;

namespace Faultline.Systems.Chat;

/// <summary>A chat on a single server with one durable store, like a hosted service.</summary>
public sealed class ChatHosted : SystemDefinition, IHasStatistics
{
    private const string Unsynced = "unsynced";
    private const string RepeatedRetry = "repeated-retry";

    public override string Name => "chat-hosted";

    public override string Summary => "chat on a single server: simple, but unavailable while the server is down";

    public override string Weakness => "availability: while its only server is down, nobody can talk";

    public override string Source => "baseline";

    public override int DefaultNodes => 1;

    public override int MostNodes => 1;

    public override IReadOnlyList<SystemOption> Options { get; } =
    [
        .. Admission.Options, .. ChatLimits.Options, .. ChatWorkload.Options,
        new("mistake", "none", "plant a bug, to see the checks find it", "none", Unsynced, RepeatedRetry, ChatGuarantees.SortedByTime),
    ];

    public override MessageCodec Codec { get; } = MessageCodec.For<ClientMessage>();

    public override IReadOnlyList<Promise> Promises(Cluster cluster) =>
        [.. ChatGuarantees.All, Promise.Progress(TimeSpan.FromSeconds(10))];

    public override IReadOnlyList<InitialFile> Format(Cluster cluster, NodeId self) => self.IsClient ? [] : DurableStore.Format;

    public override Node CreateNode(Cluster cluster, NodeId self)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        var mistake = cluster.Options["mistake"];
        var machine = new ChatMachine(DurableStore.SessionCapacity, ChatLimits.From(cluster.Options))
        {
            ForgetsRetries = mistake == RepeatedRetry,
            SortsByTime = mistake == ChatGuarantees.SortedByTime,
        };
        return new CentralServer(cluster, new DurableStore(machine) { AnswersBeforeSync = mistake == Unsynced });
    }

    public override Node CreateClient(Cluster cluster, NodeId self)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        return new SessionClient(cluster.Nodes);
    }

    public override Message? Flood(long number) => Floods.Post(number);

    /// <inheritdoc />
    SystemStatistics IHasStatistics.CreateStatistics(Cluster cluster) => new ChatStatistics();

    public override Workload CreateWorkload(Cluster cluster) => ChatWorkload.From(cluster);
}
