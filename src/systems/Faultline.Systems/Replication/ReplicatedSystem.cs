using Faultline.Model.Operations;
using Faultline.Systems.MultiPaxos;
using Faultline.Systems.Sessions;

namespace Faultline.Systems.Replication;

/// <summary>A system of your own whose nodes replicate a state with Multi-Paxos: available while a majority of them is.</summary>
/// <remarks>
/// Write the state as a <see cref="ReplicatedMachine"/>, and its operations and results as records that derive from
/// <see cref="Operation"/> and <see cref="OperationResult"/>. Elections, recovery, snapshots, retries and members are those of
/// <c>kv-paxos</c>, with its options.
/// </remarks>
public abstract class ReplicatedSystem : SystemDefinition
{
    private static readonly KvPaxos Log = new();

    /// <summary>The log's default options on real clusters.</summary>
    internal static IReadOnlyDictionary<string, string> RealDefaultsOfLog { get; } = new SortedDictionary<string, string>(
        Log.RealDefaults.Where(static entry => ReplicaSettings.Options.Any(option => option.Name == entry.Key)).ToDictionary(),
        StringComparer.Ordinal);

    public override string Source => Log.Source;

    /// <summary>Gets the options of the log. Add your own: <c>[.. base.Options, new(...)]</c>.</summary>
    public override IReadOnlyList<SystemOption> Options { get; } = [.. ReplicaSettings.Options, ReplicaSettings.MistakeOption()];

    public override IReadOnlyDictionary<string, string> RealDefaults => RealDefaultsOfLog;

    public override bool HasMemberChanges => true;

    public override bool NeedsLeader => true;

    public override MessageCodec Codec => Log.Codec;

    /// <summary>
    /// Gets the guarantees of the log. Add those of your state, such as <c>CheckedPromise.LinearizableAs(new MyModel())</c>.
    /// </summary>
    /// <param name="cluster">The run's nodes, clients and options.</param>
    /// <returns>The guarantees, each of which a run checks.</returns>
    public override IReadOnlyList<Promise> Promises(Cluster cluster) =>
        [Promise.Agreement, Promise.Integrity, Promise.PromisesKept, Promise.Progress(TimeSpan.FromSeconds(10))];

    public override FaultTolerance Tolerates(Cluster cluster) => Log.Tolerates(cluster);

    public override IReadOnlyList<InitialFile> Format(Cluster cluster, NodeId self) => Log.Format(cluster, self);

    public override IReadOnlyList<LongFile> Format(Cluster cluster, NodeId self, SavedState state) => Log.Format(cluster, self, state);

    public override SavedState? Load(Cluster cluster, Func<StorageFile, ReadOnlyMemory<byte>?> read, long? decided) =>
        StoredReplica.Load(read, MachineOf(cluster, new ReplicaSettings(cluster)), decided);

    public override SavedState? LoadLong(Cluster cluster, Func<StorageFile, StoredContent?> read, long? decided) =>
        StoredReplica.Load(read, MachineOf(cluster, new ReplicaSettings(cluster)), decided);

    public override bool IsForClients(Message message) => Log.IsForClients(message);

    public override bool TryReadOperation(Message message, out Operation? operation)
    {
        var isKnown = Log.TryReadOperation(message, out operation);
        if (operation is OwnOperation own && OperationText.TryRead<Operation>(own.Text, out var read)) operation = read;
        return isKnown;
    }

    public override Node CreateNode(Cluster cluster, NodeId self)
    {
        var settings = new ReplicaSettings(cluster);
        return new Replica(cluster, settings, MachineOf(cluster, settings));
    }

    public override Node CreateClient(Cluster cluster, NodeId self)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        return new SessionClient(cluster.Members, cluster.Options.IsOn("follower-reads"), followsMembers: true) { IsOwnRead = IsRead };
    }

    /// <summary>Creates the state with which every node begins.</summary>
    /// <param name="cluster">The run's nodes, clients and options.</param>
    /// <returns>A new state.</returns>
    protected abstract ReplicatedMachine CreateMachine(Cluster cluster);

    /// <summary>Returns whether an operation leaves the state unchanged, so that it need not be logged. Default: false for all.</summary>
    /// <param name="operation">An operation of the workload.</param>
    /// <returns>Whether it only reads.</returns>
    protected virtual bool IsRead(Operation operation) => false;

    private OwnMachine MachineOf(Cluster cluster, ReplicaSettings settings) =>
        new(CreateMachine(cluster), settings.SessionCapacity) { ForgetsRetries = settings.Mistake == Mistake.RepeatedRetry };
}
