namespace Faultline.Model.Systems;

/// <summary>The guarantees that version 0.1 knew. They are identified by names now, such as <c>promises-kept</c>.</summary>
public enum PromiseKind
{
    /// <summary>Every operation appears to take effect at one moment between its invocation and its completion.</summary>
    Linearizable,

    /// <summary>No two nodes decide different values for the same index.</summary>
    Agreement,

    /// <summary>Only a proposed value is decided.</summary>
    Validity,

    /// <summary>No node decides two different values for the same index.</summary>
    Integrity,

    /// <summary>At most one node leads in each term, ballot or view.</summary>
    OneLeader,

    /// <summary>No acceptor accepts a ballot below one that it has promised, not even after a restart.</summary>
    PromisesKept,

    /// <summary>Every transfer arrives intact, in order and at most once, and acknowledged transfers have arrived.</summary>
    StreamIntegrity,

    /// <summary>Operations complete again within a bound after the last fault has healed.</summary>
    Progress,

    /// <summary>No acknowledged message is lost.</summary>
    NoLoss,

    /// <summary>Everyone sees the messages of a room in the same order.</summary>
    SameOrder,

    /// <summary>No message appears twice, and every message was posted by someone.</summary>
    NoDuplicates,

    /// <summary>No coins are created outside the schedule.</summary>
    Conservation,

    /// <summary>No honest node can be proven to have lied.</summary>
    Accountability,
}

/// <summary>A guarantee of a system. Each run checks those of its system, and those that a user adds.</summary>
/// <remarks>
/// The workbench finds the check by name. To check a guarantee of your own, use <c>CheckedPromise</c> in <c>Faultline.Checking</c>.
/// </remarks>
public record Promise
{
    /// <summary>Creates a guarantee.</summary>
    /// <param name="name">The name in reports and JSON, such as <c>linearizable</c>.</param>
    /// <param name="statement">The guarantee in one sentence.</param>
    /// <param name="bound">The time limit of a progress guarantee; zero otherwise.</param>
    public Promise(string name, string statement, TimeSpan bound = default) =>
        (Name, Statement, Bound) = (name, statement, bound);

    /// <summary>Creates a guarantee of a known kind.</summary>
    /// <param name="Kind">The kind of guarantee.</param>
    /// <param name="Statement">The guarantee in one sentence.</param>
    /// <param name="Bound">The time limit of a progress guarantee; zero otherwise.</param>
    [Obsolete("Give the name, such as \"linearizable\".")]
    public Promise(PromiseKind Kind, string Statement, TimeSpan Bound = default) : this(NameOf(Kind), Statement, Bound)
    {
    }

    /// <summary>The name in reports and JSON, such as <c>linearizable</c>. The workbench finds the check by this name.</summary>
    public string Name { get; init; }

    /// <summary>The guarantee in one sentence.</summary>
    public string Statement { get; init; }

    /// <summary>The time limit of a progress guarantee; zero otherwise.</summary>
    public TimeSpan Bound { get; init; }

    /// <summary>The kind of guarantee; -1 if version 0.1 did not know it.</summary>
    [Obsolete("Use Name.")]
    public PromiseKind Kind
    {
        get => Enum.GetValues<PromiseKind>().Cast<PromiseKind?>().FirstOrDefault(kind => NameOf(kind!.Value) == Name) ?? (PromiseKind)(-1);
        init => Name = NameOf(value);
    }

    /// <summary>Every operation appears to take effect at one moment between its invocation and its completion.</summary>
    public static Promise Linearizable { get; } = new(
        "linearizable", "every operation takes effect atomically between its invocation and its response");

    /// <summary>No two nodes decide different values for the same index.</summary>
    public static Promise Agreement { get; } = new("agreement", "no two nodes decide different values");

    /// <summary>Only a proposed value is decided.</summary>
    public static Promise Validity { get; } = new("validity", "only proposed values are decided");

    /// <summary>No node changes its decision.</summary>
    public static Promise Integrity { get; } = new("integrity", "no node changes a decision");

    /// <summary>At most one node leads in each term, ballot or view.</summary>
    public static Promise OneLeader { get; } = new("one-leader", "each ballot has at most one leader");

    /// <summary>No acceptor accepts a ballot below one that it has promised.</summary>
    public static Promise PromisesKept { get; } = new(
        "promises-kept", "no acceptor breaks a promise, even after a restart");

    /// <summary>Every transfer arrives intact, in order and at most once, and acknowledged transfers have arrived.</summary>
    public static Promise StreamIntegrity { get; } = new(
        "stream-integrity", "every transfer arrives intact, in order and at most once, and acknowledged data has arrived");

    /// <summary>No acknowledged message is lost.</summary>
    public static Promise NoLoss { get; } = new("no-loss", "every acknowledged message is visible to later readers of its room");

    /// <summary>Everyone sees the messages of a room in the same order.</summary>
    public static Promise SameOrder { get; } = new(
        "same-order",
        "all users see the messages of a room in the same order, which respects real time");

    /// <summary>No message appears twice, and every message was posted by someone.</summary>
    public static Promise NoDuplicates { get; } = new("no-duplicates", "no message is duplicated or invented");

    /// <summary>No coins are created outside the schedule.</summary>
    public static Promise Conservation { get; } = new("conservation", "no node accepts more coins than the schedule allows");

    /// <summary>No honest node can be proven to have lied.</summary>
    public static Promise Accountability { get; } = new("accountability", "no proof of misbehaviour against an honest node");

    /// <summary>A client sees what it has written.</summary>
    public static Promise ReadYourWrites { get; } = new("read-your-writes", "a client reads its own last write of a key, or a newer one");

    /// <summary>A client never goes back in time.</summary>
    public static Promise MonotonicReads { get; } = new(
        "monotonic-reads", "a client never reads an older value of a key than it has read before");

    /// <summary>Whoever sees a client's write also sees its earlier writes.</summary>
    public static Promise MonotonicWrites { get; } = new(
        "monotonic-writes", "whoever has read a write also reads what the same client had written before it");

    /// <summary>Whoever sees a client's write also sees what the client had read.</summary>
    public static Promise WritesFollowReads { get; } = new(
        "writes-follow-reads", "whoever has read a write also reads what its client had read before it, or something newer");

    /// <summary>Everyone sees changes after those that they build on.</summary>
    public static Promise Causal { get; } = new("causal", "whoever sees a write has also seen what its client had seen before it");

    /// <summary>No acknowledged write is lost, although there is no order of all writes.</summary>
    /// <param name="bound">The maximum time until all nodes have it, also after the last fault.</param>
    /// <returns>The guarantee.</returns>
    public static Promise NoLostWrites(TimeSpan bound) => new(
        "no-lost-writes", $"{bound.TotalSeconds:0.###} s after a write is acknowledged and the last fault has ended, every read shows it, "
            + "or a write by a client that had seen it", bound);

    /// <summary>No read is staler than a bound, not even during faults.</summary>
    /// <param name="bound">The maximum age of a missed write, counted from its acknowledgement; zero if reads miss none.</param>
    /// <returns>The guarantee.</returns>
    public static Promise BoundedStaleness(TimeSpan bound) => new(
        "bounded-staleness",
        $"every read shows all writes that were acknowledged {(bound == TimeSpan.Zero ? "" : $"{bound.TotalSeconds:0.###} s ")}"
            + "before it began, or writes by clients that had seen them", bound);

    /// <summary>All replicas come to the same contents.</summary>
    /// <param name="bound">The time limit, counted from the write and from the last fault.</param>
    /// <returns>The guarantee.</returns>
    public static Promise Convergence(TimeSpan bound) => new(
        "convergence", $"{bound.TotalSeconds:0.###} s after a write and the last fault, all replicas of its key have it or a newer one",
        bound);

    /// <summary>No id is given out twice.</summary>
    public static Promise UniqueIds { get; } = new("unique-ids", "no id is given out twice");

    /// <summary>The ids of each node ascend, and ids of different nodes are in order if enough time lies between them.</summary>
    /// <param name="within">The time.</param>
    /// <returns>The guarantee.</returns>
    public static Promise SortedIds(TimeSpan within) => new(
        "sorted-ids",
        $"the ids of each node ascend, and ids of different nodes do if more than {within.TotalSeconds:0.###} s lie between them");

    /// <summary>No clock is further off than its node claims.</summary>
    public static Promise ClockError { get; } = new("clock-error", "no clock is further off than its node claims");

    /// <summary>Operations complete again within a bound after the last fault has healed.</summary>
    /// <param name="bound">The time limit.</param>
    /// <returns>The guarantee.</returns>
    public static Promise Progress(TimeSpan bound) => new(
        "progress",
        $"within {bound.TotalSeconds:0.###} s after the last fault ends, every client gets responses again", bound);

    /// <summary>Deconstructs the guarantee.</summary>
    /// <param name="Kind">The kind of guarantee; -1 if version 0.1 did not know it.</param>
    /// <param name="Statement">The guarantee in one sentence.</param>
    /// <param name="Bound">The time limit of a progress guarantee; zero otherwise.</param>
    [Obsolete("Use the properties.")]
    public void Deconstruct(out PromiseKind Kind, out string Statement, out TimeSpan Bound) =>
        (Kind, Statement, Bound) = (this.Kind, this.Statement, this.Bound);

    /// <summary><see cref="PromiseKind.PromisesKept"/> is called <c>promises-kept</c>.</summary>
    private static string NameOf(PromiseKind kind) => string.Concat(kind.ToString().Select(static (letter, place) =>
        char.IsUpper(letter) ? (place > 0 ? "-" : "") + char.ToLowerInvariant(letter) : letter.ToString()));
}
