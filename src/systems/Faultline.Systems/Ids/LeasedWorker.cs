using System.Globalization;
using Faultline.Clocks;
using Faultline.Model.Operations;
using Faultline.Systems.MultiPaxos;
using Faultline.Systems.Sessions;

namespace Faultline.Systems.Ids;

/// <summary>Leases a worker number from a <c>kv-paxos</c> cluster on the same nodes.</summary>
/// <remarks>
/// The key of a worker number stores its holder and the latest time that the holder may use in ids. This time is the fence: the next holder
/// uses only later times. Two nodes that both believe they hold the number therefore generate no duplicates, whatever their clocks show.
/// Clocks only decide when a number may be taken over.
/// </remarks>
/// <param name="cluster">The run's nodes, clients and options.</param>
/// <param name="self">The node.</param>
/// <param name="ignoresFence">The planted bug: a new holder starts at its own clock's time.</param>
internal sealed class LeasedWorker(Cluster cluster, NodeId self, bool ignoresFence)
{
    private const long Term = 10_000;
    private const int Workers = 1024;

    private static readonly KvPaxos Store = new();
    private static readonly TimerKind Look = new("worker lease");
    private static readonly TimeSpan LookEvery = TimeSpan.FromSeconds(1);

    private readonly Node _replica = Store.CreateNode(ClusterOf(cluster), self);
    private readonly NestedNode _client = new(Store.CreateClient(ClusterOf(cluster), self));
    private Operation? _open;
    private string? _record;
    private int _number;

    /// <summary>Whether the outcome of the last claim is unknown, so that the key must be read.</summary>
    private bool _isUnsure;

    /// <summary>The codec for the store's messages.</summary>
    public static MessageCodec Codec => Store.Codec;

    /// <summary>The worker number and the times that this node may use with it; null if it has none.</summary>
    public (int Number, TimeBound Bound)? Lease { get; private set; }

    public long MemoryInUse => _replica.MemoryInUse;

    public static IReadOnlyList<InitialFile> Format(Cluster cluster, NodeId self) => Store.Format(ClusterOf(cluster), self);

    /// <summary>See <see cref="Node.CheckInvariants"/>.</summary>
    public void CheckInvariants() => _replica.CheckInvariants();

    public void OnStart(NodeContext context)
    {
        _replica.OnStart(context);
        _client.Step(context, static (client, inner) => client.OnStart(inner));
        context.SetTimer(Look, LookEvery);
    }

    public void OnStorage(NodeContext context, in StorageCompletion completion) => _replica.OnStorage(context, completion);

    /// <summary>Handles a message of the store.</summary>
    /// <returns>True if the lease changed.</returns>
    public bool OnMessage(NodeContext context, NodeId from, Message message)
    {
        if (message is ClientMessage and not (OpenSession or SessionRequest))
            return Step(context, (client, inner) => client.OnMessage(inner, from, message));
        _replica.OnMessage(context, from, message);
        return false;
    }

    /// <summary>Handles a timer of the store or the lease.</summary>
    /// <returns>True if the lease changed.</returns>
    public bool OnTimer(NodeContext context, TimerKey timer)
    {
        if (_client.Owns(timer)) return Step(context, (client, inner) => client.OnTimer(inner, timer));
        if (timer.Kind != Look)
        {
            _replica.OnTimer(context, timer);
            return false;
        }

        context.SetTimer(Look, LookEvery);
        if (Lease is not { } lease || _isUnsure || Now(context) > lease.Bound.Limit.ToUnixTimeMilliseconds() - (Term / 2)) Extend(context);
        return false;
    }

    /// <summary>Claims a worker number, or extends the lease of the current one.</summary>
    public void Extend(NodeContext context)
    {
        if (_open is not null) return;
        if (Lease is null || _isUnsure) Ask(context, new KvGet(Key));
        else Claim(context);
    }

    private static Cluster ClusterOf(Cluster cluster) => cluster with { Options = Store.RealOptions() };

    private static long Now(NodeContext context) => context.Clock.GetUtcNow().ToUnixTimeMilliseconds();

    private string Key => string.Create(CultureInfo.InvariantCulture, $"worker/{_number}");

    private bool Step(NodeContext context, Action<Node, NodeContext> step)
    {
        if (_client.Step(context, step) is not { } end || _open is not { } asked) return false;
        _open = null;
        switch (asked, end.Result)
        {
            case (KvGet, KvResult read):
                return OnRecord(context, read.Value);
            case (KvCas claim, KvResult { Applied: true }):
                Hold(context, claim.Expected, claim.Value);
                return true;
            case (KvCas, _):
                _isUnsure = true;
                Extend(context);
                return false;
            default:
                return false;
        }
    }

    private bool OnRecord(NodeContext context, string? record)
    {
        var (holder, limit) = Read(record);
        var isOwn = holder == context.Self.ToString();
        _isUnsure = false;
        if (Lease is not null)
        {
            if (isOwn) Hold(context, _record, record!);
            else Lease = null;
            return true;
        }

        _record = record;
        if (record is null || isOwn || limit < Now(context))
        {
            Claim(context);
            return false;
        }

        _number = (_number + 1) % Workers;
        Ask(context, new KvGet(Key));
        return false;
    }

    private void Claim(NodeContext context)
    {
        var limit = Math.Max(Read(_record).Limit, Now(context)) + Term;
        Ask(context, new KvCas(Key, _record, string.Create(CultureInfo.InvariantCulture, $"{context.Self} {limit}")));
    }

    private void Hold(NodeContext context, string? before, string record)
    {
        if (Lease is null)
        {
            var fence = DateTimeOffset.FromUnixTimeMilliseconds(Read(before).Limit);
            Lease = (_number, new TimeBound(ignoresFence ? null : fence));
            context.Emit(new NodeEvent(NodeEventKind.Note, Text: FormattableString.Invariant($"has worker number {_number}")));
        }

        var (holder, limit) = Read(record);
        Invariant.Holds(holder == context.Self.ToString(), $"a worker number has one holder: {_number} belongs to {holder}");
        Invariant.Holds(Lease.Value.Number == _number, $"a lease is extended only under its own number: {Lease.Value.Number} as {_number}");
        _record = record;
        Lease.Value.Bound.Limit = DateTimeOffset.FromUnixTimeMilliseconds(limit);
    }

    private void Ask(NodeContext context, Operation operation)
    {
        Invariant.Holds(_open is null, $"a node makes one claim or read at a time: {operation} during {_open}");
        _open = operation;
        Step(context, (client, inner) => client.OnRequest(inner, new ClientRequest(0, operation)));
    }

    /// <summary>Parses a record such as <c>n3 1700000000000</c>.</summary>
    private static (string Holder, long Limit) Read(string? record) =>
        record?.Split(' ') is [var holder, var limit] ? (holder, long.Parse(limit, CultureInfo.InvariantCulture)) : ("", 0);
}
