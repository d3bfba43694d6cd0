using Faultline.Model.Operations;

namespace Faultline.Exploring;

/// <summary>A small system whose runs are all explored: its hosts, what clients ask, what may go wrong, and what must hold.</summary>
/// <remarks>
/// Each message may arrive at any time after it was sent, or never. If no node reads its clock, each timer may fire at any time after it
/// was set. Otherwise all clocks are equal, and timers fire in the order of their times; messages may still take any time.
/// </remarks>
public sealed record SmallCase
{
    /// <summary>The hosts: nodes, and clients if they have hosts of their own.</summary>
    public required IReadOnlyList<NodeId> Hosts { get; init; }

    /// <summary>Creates a node or client, at its start and after each crash.</summary>
    public required Func<NodeId, Node> CreateNode { get; init; }

    /// <summary>Gets the files on a host's disk before its first start. Default: none.</summary>
    public Func<NodeId, IReadOnlyList<InitialFile>> Format { get; init; } = static _ => [];

    /// <summary>
    /// What clients ask. A client asks its first operation at any time, and each further one at any time after the answer to the one
    /// before. Default: nothing.
    /// </summary>
    public IReadOnlyList<AskedOperation> Operations { get; init; } = [];

    /// <summary>
    /// How long the system runs before its runs are explored, so that it can elect a leader: messages and disks take no time, and nothing
    /// fails. Only for systems that read their clocks. Default: zero.
    /// </summary>
    public TimeSpan Calm { get; init; }

    /// <summary>
    /// What clients ask after <see cref="Calm"/>, one after another, before runs are explored: they then know the leader and have sessions.
    /// Only for systems that read their clocks. Default: nothing.
    /// </summary>
    public IReadOnlyList<AskedOperation> CalmOperations { get; init; } = [];

    /// <summary>
    /// The maximum number of crashes in a run. Any node may crash at any time, also while it waits for its disk. It loses its memory, keeps
    /// all or nothing of what was not durable, and starts again. Default: 0.
    /// </summary>
    public int Crashes { get; init; }

    /// <summary>The maximum number of messages in a run that arrive a second time. Default: 0.</summary>
    public int Duplicates { get; init; }

    /// <summary>The maximum number of timers that fire in a run. Default: 0.</summary>
    public int Timers { get; init; }

    /// <summary>The maximum number of steps in a run. Default: unlimited.</summary>
    public int Depth { get; init; } = int.MaxValue;

    /// <summary>The maximum number of states. Default: 50 million.</summary>
    public int States { get; init; } = 50_000_000;

    /// <summary>
    /// The memory for states of the system, in bytes. Further states go to temporary files. The states of single nodes, of which there are
    /// far fewer, are always in memory. The result does not depend on it. Default: 1 GiB.
    /// </summary>
    public long Memory { get; init; } = 1L << 30;

    /// <summary>
    /// The number of threads; the result does not depend on it. With more than one, nodes run at the same time, so they must not change
    /// static fields or messages. Default: 1.
    /// </summary>
    public int Threads { get; init; } = 1;

    /// <summary>A node that lies; null for none. Default: null.</summary>
    public Liar? Liar { get; init; }

    /// <summary>
    /// Whether disks, and messages of a node to itself, can take any time too. Otherwise they take none, which gives far fewer states.
    /// Default: false.
    /// </summary>
    public bool HasInnerDelays { get; init; }

    /// <summary>Whether orders are left out that lead to the same as others. Only tests turn it off.</summary>
    internal bool IsReduced { get; init; } = true;

    /// <summary>Whether each message is a step of its own, in every order, so that the first run to a state is the shortest.</summary>
    internal bool HasAllOrders { get; init; }

    /// <summary>Whether nodes that behave alike count as interchangeable. Only tests turn it off.</summary>
    internal bool SwapsNames { get; init; } = true;

    /// <summary>The path in a <see cref="StateTree"/> to the state from which runs are explored; null if there is no tree.</summary>
    internal IReadOnlyList<int>? Path { get; init; }

    /// <summary>
    /// Whether there are so many states that it pays to learn which messages make a difference. The explorer finds out; only tests set it.
    /// </summary>
    internal bool IsLarge { get; init; }

    /// <summary>What must hold in every state. Failed assertions of nodes are always found. Default: nothing.</summary>
    public IReadOnlyList<StateGuarantee> Guarantees { get; init; } = [];

    /// <summary>Objects that nodes refer to and that never change, such as the description of the cluster. Default: none.</summary>
    public IReadOnlyList<object> Constants { get; init; } = [];

    /// <summary>Whether the system must run on from each state, which needs the times of its timers.</summary>
    internal bool HasProgress => Guarantees.Any(static guarantee => guarantee is ProgressGuarantee);

    /// <summary>The number of hosts. The second copy of a liar is the last one.</summary>
    internal int Places => Hosts.Count + (Liar is null ? 0 : 1);

    /// <summary>The case with all operations that are asked: those of the calm time come first if nodes read their clocks.</summary>
    internal SmallCase Timed(bool isTimed) => isTimed ? this with { Operations = [.. CalmOperations, .. Operations] } : this;

    internal bool IsTwin(int place) => place == Hosts.Count;

    internal NodeId HostAt(int place) => IsTwin(place) ? Liar!.Node : Hosts[place];

    /// <summary>The place of the host that gets an operation.</summary>
    internal int PlaceAsked(int operation) => PlaceOf(Operations[operation].Host);

    /// <summary>The place that a message reaches; null if a copy of a liar sends it to a host that knows only the other copy.</summary>
    internal int? Receiver(int sender, NodeId to)
    {
        var from = HostAt(sender);
        if (from == to) return sender;
        if (to == Liar?.Node && Liar.Towards.Contains(from)) return Hosts.Count;
        return from == Liar?.Node && Liar.Towards.Contains(to) != IsTwin(sender) ? null : PlaceOf(to);
    }

    /// <summary>Whether a guarantee depends on events of a kind.</summary>
    internal bool Observes(NodeEventKind kind) => Guarantees.OfType<ObservedGuarantee>().Any(guarantee => guarantee.Observes(kind));

    private int PlaceOf(NodeId host)
    {
        for (var place = 0; place < Hosts.Count; place++)
            if (Hosts[place] == host) return place;
        throw new InvalidOperationException($"there is no host {host}");
    }
}

/// <summary>
/// A node that runs twice under one name and with the same keys. Some hosts talk to the first copy, and the others to the second one, so it
/// tells each side a different story. Guarantees do not hear what it reports.
/// </summary>
/// <remarks>Bano et al., "Twins: BFT Systems Made Robust" (2021).</remarks>
/// <param name="Node">The node.</param>
/// <param name="Towards">The nodes and clients that talk to the second copy.</param>
public sealed record Liar(NodeId Node, IReadOnlyList<NodeId> Towards);

/// <summary>An operation that a client asks for.</summary>
/// <param name="Client">The client.</param>
/// <param name="Host">The host that gets the request: a node, or the client's own host.</param>
/// <param name="Operation">The operation.</param>
public sealed record AskedOperation(NodeId Client, NodeId Host, Operation Operation);
