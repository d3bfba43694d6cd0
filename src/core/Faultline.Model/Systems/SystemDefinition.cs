using Faultline.Model.Operations;

namespace Faultline.Model.Systems;

/// <summary>Defines a distributed system: its nodes, clients, workload, options and guarantees.</summary>
public abstract class SystemDefinition
{
    /// <summary>The name that users type, such as <c>kv-paxos</c>.</summary>
    public abstract string Name { get; }

    /// <summary>A description in one sentence.</summary>
    public abstract string Summary { get; }

    /// <summary>The system's main weakness, in one sentence; empty if unknown. Default: empty.</summary>
    public virtual string Weakness => "";

    /// <summary>The source: a paper, or "baseline".</summary>
    public abstract string Source { get; }

    /// <summary>The default number of nodes.</summary>
    public virtual int DefaultNodes => 5;

    /// <summary>The minimum number of nodes. Default: 1.</summary>
    public virtual int LeastNodes => 1;

    /// <summary>The maximum number of nodes. Default: 99.</summary>
    public virtual int MostNodes => 99;

    /// <summary>The default rate of all clients together, in operations per second.</summary>
    public virtual decimal DefaultRate => 100;

    /// <summary>The default duration of a run in virtual time. Default: five minutes.</summary>
    public virtual TimeSpan DefaultDuration => TimeSpan.FromMinutes(5);

    /// <summary>
    /// Scales the duration of generated faults and of the pauses between them. Increase it for a system that answers within hours and
    /// would not notice short faults. Default: 1.
    /// </summary>
    public virtual int FaultTimeScale => 1;

    /// <summary>
    /// Whether each client stands beside the node that it asks, so that generated faults do not come between them. Default: false.
    /// </summary>
    public virtual bool HasLocalClients => false;

    /// <summary>Whether nodes may join during a run without being known to the others. Default: false.</summary>
    public virtual bool IsOpen => false;

    /// <summary>
    /// Defaults of options that differ for real clusters. The ordinary defaults suit simulated runs, which should reach rare paths often.
    /// Default: none.
    /// </summary>
    public virtual IReadOnlyDictionary<string, string> RealDefaults => new Dictionary<string, string>();

    /// <summary>
    /// Whether clients can use <see cref="Operations.KeySpaceOperation"/>: transactions, ranges, leases and watches. Default: false.
    /// </summary>
    public virtual bool HasKeySpace => false;

    /// <summary>Whether the members can change during a run (<see cref="Operations.MemberOperation"/>). Default: false.</summary>
    public virtual bool HasMemberChanges => false;

    /// <summary>Whether clients get responses only while an elected node leads. Default: false.</summary>
    public virtual bool NeedsLeader => false;

    /// <summary>The options that users can set.</summary>
    public virtual IReadOnlyList<SystemOption> Options => [];

    /// <summary>The name of the option that sets the number of spare nodes in a simulated run. Default: null, no spare nodes.</summary>
    public virtual string? SparesOption => null;

    /// <summary>Gets the options of a real cluster, with <see cref="RealDefaults"/> for options that the user has not set.</summary>
    /// <param name="changes">The values that the user has set, by name; null for none.</param>
    /// <returns>The options.</returns>
    /// <exception cref="ArgumentException">An option is unknown or its value is invalid.</exception>
    public SystemOptions RealOptions(IReadOnlyDictionary<string, string>? changes = null)
    {
        var values = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var (name, value) in RealDefaults.Concat(changes ?? new Dictionary<string, string>())) values[name] = value;
        return new SystemOptions(Options, values);
    }

    /// <summary>Gets the guarantees for a configuration.</summary>
    /// <param name="cluster">The run's nodes, clients and options.</param>
    /// <returns>The guarantees, which each run checks.</returns>
    public abstract IReadOnlyList<Promise> Promises(Cluster cluster);

    /// <summary>Gets the faults under which the guarantees hold.</summary>
    /// <param name="cluster">The run's nodes, clients and options.</param>
    /// <returns>The tolerance. Default: no lying node and no damaged disk.</returns>
    public virtual FaultTolerance Tolerates(Cluster cluster) => new();

    /// <summary>Gets the expected outcome of the attack that the options configure.</summary>
    /// <param name="cluster">The run's nodes, clients and options.</param>
    /// <returns>A description; null if no node attacks others or no formula is known. Default: null.</returns>
    [Obsolete("Implement IProofOfWorkSystem.")]
    public virtual string? ExpectedOfAttack(Cluster cluster) => (this as IProofOfWorkSystem)?.ExpectedOfAttack(cluster);

    /// <summary>Gets the number of hashes per second that all nodes together compute to reach agreement, whatever the load.</summary>
    /// <param name="cluster">The run's nodes, clients and options.</param>
    /// <returns>Hashes per second. Default: zero.</returns>
    [Obsolete("Implement IProofOfWorkSystem.")]
    public virtual double HashesPerSecond(Cluster cluster) => (this as IProofOfWorkSystem)?.HashesPerSecond(cluster) ?? 0;

    /// <summary>Gets the share of the hashes that one node computes.</summary>
    /// <param name="cluster">The run's nodes, clients and options.</param>
    /// <param name="node">The node.</param>
    /// <returns>0 to 1. Default: zero.</returns>
    [Obsolete("Implement IProofOfWorkSystem.")]
    public virtual double HashShareOf(Cluster cluster, NodeId node) => (this as IProofOfWorkSystem)?.HashShareOf(cluster, node) ?? 0;

    /// <summary>
    /// Whether every message proves its sender, by a signature or an authenticated channel, so that receivers reject forged senders.
    /// Default: false.
    /// </summary>
    public virtual bool SignsMessages => false;

    /// <summary>
    /// Signs an altered message with the lying node's own key, so that the lie has a valid signature. Signatures of other nodes inside
    /// the message stay unchanged.
    /// </summary>
    /// <param name="cluster">The run's nodes, clients and options.</param>
    /// <param name="self">The lying node.</param>
    /// <param name="altered">The altered message.</param>
    /// <returns>The signed message. Default: the message itself, for systems without signatures in messages.</returns>
    public virtual Message Seal(Cluster cluster, NodeId self, Message altered) => altered;

    /// <summary>
    /// Gets the files on a node's disk before its first start. A node that finds them missing later knows that its disk was replaced.
    /// </summary>
    /// <param name="cluster">The run's nodes, clients and options.</param>
    /// <param name="self">The node or client.</param>
    /// <returns>The files. Default: none.</returns>
    public virtual IReadOnlyList<InitialFile> Format(Cluster cluster, NodeId self) => [];

    /// <summary>Reads the state from the files of a stopped node, for backups.</summary>
    /// <param name="cluster">The cluster to which the node belongs.</param>
    /// <param name="read">Reads a file of the node; returns null if it does not exist.</param>
    /// <param name="decided">
    /// The index up to which all entries are known to be decided. Null if it is unknown: then all entries that may have been decided are
    /// included.
    /// </param>
    /// <returns>The state; null if the system does not support backups. Default: null.</returns>
    /// <exception cref="InvalidDataException">The files are damaged or incomplete.</exception>
    public virtual SavedState? Load(Cluster cluster, Func<StorageFile, ReadOnlyMemory<byte>?> read, long? decided) => null;

    /// <summary>Reads the state as <see cref="Load"/> does, also from files of more than 2 GB.</summary>
    /// <param name="cluster">The cluster to which the node belongs.</param>
    /// <param name="read">Reads a file of the node; returns null if it does not exist.</param>
    /// <param name="decided">See <see cref="Load"/>.</param>
    /// <returns>The state; null if the system does not support backups. Default: the result of <see cref="Load"/>.</returns>
    /// <exception cref="InvalidDataException">The files are damaged or incomplete.</exception>
    public virtual SavedState? LoadLong(Cluster cluster, Func<StorageFile, StoredContent?> read, long? decided) =>
        Load(cluster, file => read(file)?.Whole, decided);

    /// <summary>Gets the files on a node's disk before its first start in a cluster that starts from a restored state.</summary>
    /// <param name="cluster">The new cluster; its members may differ.</param>
    /// <param name="self">The node.</param>
    /// <param name="state">A state returned by <see cref="Load"/>.</param>
    /// <returns>The files.</returns>
    public virtual IReadOnlyList<LongFile> Format(Cluster cluster, NodeId self, SavedState state) =>
        throw new NotSupportedException($"{Name} has no backups");

    /// <summary>The codec of the system's messages.</summary>
    public abstract MessageCodec Codec { get; }

    /// <summary>Whether clients may send a message. Real hosts drop other messages from clients. Default: all are allowed.</summary>
    /// <param name="message">A message that the codec knows.</param>
    /// <returns>True if clients may send it.</returns>
    public virtual bool IsForClients(Message message) => true;

    /// <summary>
    /// Gets the operation in a client's message, so that a real host can check the client's access rights. Clients with limited rights
    /// can send only messages for which this returns true.
    /// </summary>
    /// <param name="message">A message that the codec knows.</param>
    /// <param name="operation">The operation; null if the message contains none, for example one that opens a session.</param>
    /// <returns>True if the message is known. Default: false.</returns>
    public virtual bool TryReadOperation(Message message, out Operation? operation)
    {
        operation = null;
        return false;
    }

    /// <summary>Creates a node at its start or restart.</summary>
    /// <param name="cluster">The run's nodes, clients and options.</param>
    /// <param name="self">The node's id.</param>
    /// <returns>The new node.</returns>
    public abstract Node CreateNode(Cluster cluster, NodeId self);

    /// <summary>Creates a client, which receives operations and sends messages to the nodes.</summary>
    /// <param name="cluster">The run's nodes, clients and options.</param>
    /// <param name="self">The client's id.</param>
    /// <returns>The new client; null if operations go directly to the nodes, distributed round-robin.</returns>
    public abstract Node? CreateClient(Cluster cluster, NodeId self);

    /// <summary>
    /// Creates a request for a flood of requests. It must cost a node as much as an ordinary request, and must not change any results.
    /// </summary>
    /// <param name="number">The number of the request, from 1, unique within a run.</param>
    /// <returns>The request; null if the system cannot be flooded. Default: null.</returns>
    public virtual Message? Flood(long number) => null;

    /// <summary>Creates the workload.</summary>
    /// <param name="cluster">The run's nodes, clients and options.</param>
    /// <returns>A new workload.</returns>
    public abstract Workload CreateWorkload(Cluster cluster);
}
