using Faultline.Crdt;
using Faultline.Systems.Sessions;

namespace Faultline.Systems.Quorum;

/// <summary>The writes that a node coordinates: each goes to all replicas of its key, and is acknowledged when W have it.</summary>
/// <remarks>
/// With sloppy quorums the next reachable nodes take the place of replicas that are down, and keep the write for them with a hint. So a
/// write is always possible, but a read may miss it although R + W > N.
/// </remarks>
internal sealed class Writes(NodeId self, QuorumSettings settings, ReplicaStore store, Ring ring, Peers peers, Outbox outbox)
{
    /// <summary>
    /// The maximum number of concurrent values of a key: otherwise clients that write without reading would accumulate them forever.
    /// </summary>
    public const int MaxValues = 100;

    /// <summary>
    /// All values of a key go in one message, so their length has a bound too: each replica takes its share of a message while it cannot
    /// reach the others.
    /// </summary>
    private const int MaxBytesOfCharacter = 3;

    /// <summary>No honest context has more entries.</summary>
    private const int MaxContextEntries = 1_000;

    /// <summary>The maximum number of refused writes remembered, for as long as a message can be in flight.</summary>
    private const int MaxRefused = 10_000;

    private readonly Dictionary<long, Write> _open = [];

    /// <summary>Clients rely on a refused write having no effect, so that a copy that arrives later is refused as well.</summary>
    private readonly HashSet<Stamp> _refused = [];
    private readonly Queue<Stamp> _refusedInOrder = new();
    private readonly Due<long> _patience = new(new TimerKind("missing replicas"), settings.Patience);
    private readonly Due<long> _end = new(new TimerKind("end of write"), Reads.Timeout);

    /// <summary>Completes the causal context of a write whose client has not seen the key.</summary>
    /// <returns>The write; null if the client has to read the key first.</returns>
    public WriteKey? Complete(WriteKey asked, HeldKey? held)
    {
        if (asked.Since == default) return asked;
        var place = held?.Place ?? ring.PlaceOf(Ring.HashOf(asked.Key));
        if (!place.IsHome(self) || asked.Since.Life != store.Mark.Life) return null;
        if (held is null) return asked;
        var isNews = held.Change > asked.Since.Change || held.Versions.Newest?.Stamp.CompareTo(asked.Stamp) >= 0;
        return isNews ? null : asked with { Context = held.Versions.Seen };
    }

    public void Start(NodeContext context, NodeId client, WriteKey asked, HeldKey? held, long request)
    {
        var place = held?.Place ?? ring.PlaceOf(Ring.HashOf(asked.Key));
        var wasRefused = _refused.Contains(asked.Stamp);
        if ((wasRefused ? Refusal.TooFewReplicas : Validate(context, asked, held, place)) is { } refusal)
        {
            // The effect of an earlier copy on other nodes is unknown, unless this node would have stored it as well.
            var isCertain = wasRefused || (place.IsHome(self) && !(held?.Versions.Newest?.Stamp.CompareTo(asked.Stamp) >= 0));
            if (isCertain) Remember(asked.Stamp);
            context.Send(client, new Refused(asked.Sequence, refusal, isCertain));
            return;
        }

        NodeId[] missing = settings.IsSloppy ? [.. place.Home.Where(node => !peers.IsUp(context, node))] : [];
        var isHome = place.IsHome(self);
        var keeps = isHome || missing.Length > 0;
        var (versions, actor) = VersionsOf(context, asked, keeps ? held : null);
        HeldKey? kept = null;
        if (keeps)
        {
            kept = store.Merge(context, held ?? store.Hold(asked.Key), versions);
            kept.Actor = actor;
            if (isHome && asked.Replicas == 1)
            {
                AnswerAlone(context, client, asked, versions, kept, missing);
                return;
            }
        }

        var write = new Write(client, asked, versions, place);
        _open.Add(request, write);
        if (settings.IsSloppy) _patience.Add(context, request);
        _end.Add(context, request);
        if (kept is not null)
        {
            var position = kept.Position;
            write.Asked.Add(self);
            if (!isHome)
            {
                position = Math.Max(position, store.SetHint(context, missing[0], asked.Key, isOwed: true));
                write.Replaced.Add(missing[0]);
            }

            outbox.SendWhenDurable(context, store, position, self, new Stored([request]));
        }

        foreach (var replica in place.Home)
            if (replica != self && Array.IndexOf(missing, replica) < 0)
                Ask(write, request, replica, default, isAwaited: true);
        foreach (var replica in missing) Replace(context, write, request, replica, isAwaited: true);
    }

    public bool OnStored(NodeContext context, NodeId from, long request)
    {
        if (!_open.TryGetValue(request, out var write)) return false;
        if (write.Has.Contains(from)) return true;
        write.Has.Add(from);
        if (!write.IsAnswered && (write.Has.Count >= write.Request.Replicas || settings.Mistake == QuorumMistake.EarlyAnswer))
        {
            write.IsAnswered = true;
            context.Send(write.Client, new KeyWritten(write.Request.Sequence, write.Versions.Seen, store.Mark));
        }

        if (Array.TrueForAll(write.Place.Home, write.Has.Contains)) _open.Remove(request);
        return true;
    }

    public bool OnTimer(NodeContext context, TimerKey timer)
    {
        if (_patience.Owns(timer))
        {
            foreach (var request in _patience.Take(context))
            {
                if (!_open.TryGetValue(request, out var write)) continue;
                foreach (var replica in Missing(write)) Replace(context, write, request, replica, isAwaited: !write.IsAnswered);
                if (!write.IsAnswered) AskRest(write, request);
            }

            return true;
        }

        if (!_end.Owns(timer)) return false;
        foreach (var request in _end.Take(context))
            if (_open.Remove(request, out var write))
                End(context, write);
        return true;
    }

    private Refusal? Validate(NodeContext context, WriteKey asked, HeldKey? held, Placement place)
    {
        if (store.Shortage != Sessions.Shortage.None) return Refusal.Disk;
        if (!settings.IsSloppy && !(asked.Replicas == 1 && place.IsHome(self))
            && place.Home.Count(node => peers.IsUp(context, node)) < asked.Replicas) return Refusal.TooFewReplicas;
        if (asked.Context.Count > MaxContextEntries) return Refusal.TooManyValues;
        if (!settings.KeepsSiblings || held is null) return null;
        var (count, characters) = (0, 0L);
        foreach (var version in held.Versions.Live)
        {
            if (version.Stamp == asked.Stamp || asked.Context.Contains(version.Dot)) continue;
            count++;
            characters += version.Value?.Length ?? 0;
        }

        var most = MessageBounds.Longest / MaxBytesOfCharacter / settings.Replicas;
        var hasRoom = MessageBounds.HaveRoom(characters, asked.Value?.Length ?? 0, most);
        return count < MaxValues && hasRoom ? null : Refusal.TooManyValues;
    }

    private void Remember(Stamp stamp)
    {
        if (!_refused.Add(stamp)) return;
        _refusedInOrder.Enqueue(stamp);
        if (_refusedInOrder.Count > MaxRefused) _refused.Remove(_refusedInOrder.Dequeue());
    }

    /// <summary>The write as versions, and the name under which it is counted.</summary>
    private (KeyVersions Versions, ulong Actor) VersionsOf(NodeContext context, WriteKey asked, HeldKey? held)
    {
        if (!settings.KeepsSiblings)
            return (new KeyVersions(CausalContext.Empty, [new KeyVersion(default, asked.Stamp, asked.Value)]), 0);

        var actor = held?.Actor ?? 0;
        if (actor == 0) actor = ((ulong)self.Number << 48) | (ulong)context.Random.Below(1L << 48);
        return ((held?.Versions ?? KeyVersions.None).Write(asked.Context, asked.Stamp, asked.Value, actor), actor);
    }

    /// <summary>
    /// Answers a write for which the local copy is enough, once that is durable. No client waits for the other replicas, so the copies sent
    /// to them are not tracked here (<see cref="Copies"/>).
    /// </summary>
    private void AnswerAlone(NodeContext context, NodeId client, WriteKey asked, KeyVersions versions, HeldKey kept, NodeId[] missing)
    {
        var position = settings.Mistake == QuorumMistake.EarlyAnswer ? 0 : kept.Position;
        outbox.SendWhenDurable(context, store, position, client, new KeyWritten(asked.Sequence, versions.Seen, store.Mark));
        var copy = new StoreItem(StoreItem.OfCopy, asked.Key, versions, default);
        foreach (var replica in kept.Place.Home)
            if (replica != self && Array.IndexOf(missing, replica) < 0)
                outbox.Store(replica, copy);
        var spares = new List<NodeId>();
        foreach (var replica in missing)
        {
            if (peers.FindSpare(context, kept.Place, spares) is { } spare)
            {
                spares.Add(spare);
                outbox.Store(spare, copy with { For = replica });
            }
            else if (settings.Hints)
            {
                store.SetHint(context, replica, asked.Key, isOwed: true);
            }
        }
    }

    private static NodeId[] Missing(Write write) =>
        [.. write.Place.Home.Where(node => !write.Has.Contains(node) && !write.Replaced.Contains(node))];

    /// <summary>The next node that is up takes the place of a replica.</summary>
    private void Replace(NodeContext context, Write write, long request, NodeId replica, bool isAwaited)
    {
        if (write.Replaced.Contains(replica) || peers.FindSpare(context, write.Place, write.Asked) is not { } spare) return;
        write.Replaced.Add(replica);
        Ask(write, request, spare, replica, isAwaited);
    }

    /// <summary>
    /// Asks the remaining nodes, because too few have stored the write in time. A node may count as down and still be up.
    /// </summary>
    private void AskRest(Write write, long request)
    {
        var missing = write.Place.Home.First(node => !write.Has.Contains(node));
        foreach (var node in write.Place.Order)
            if (!write.Asked.Contains(node))
                Ask(write, request, node, write.Place.IsHome(node) ? default : missing, isAwaited: true);
    }

    private void Ask(Write write, long request, NodeId node, NodeId instead, bool isAwaited)
    {
        Invariant.Holds(settings.IsSloppy || write.Place.IsHome(node), $"a strict write goes only to its key's replicas: not to {node}");
        write.Asked.Add(node);
        var item = write.Item is { } same && instead.IsNone ? same : new StoreItem(request, write.Request.Key, write.Versions, instead);
        if (instead.IsNone) write.Item = item;
        outbox.Store(node, item, isAwaited);
    }

    /// <summary>Ends a write. Replicas that have not answered get it later from this node, unless another one keeps it for them.</summary>
    private void End(NodeContext context, Write write)
    {
        Invariant.Holds(
            write.IsAnswered || write.Has.Count < Math.Max(1, write.Request.Replicas),
            $"a write that W replicas have is acknowledged: {write.Has.Count} have that of {write.Client}");
        if (!write.IsAnswered) context.Send(write.Client, new Refused(write.Request.Sequence, Refusal.TooFewReplicas, IsCertain: false));
        if (!settings.Hints || store.Find(write.Request.Key) is null) return;
        foreach (var replica in Missing(write)) store.SetHint(context, replica, write.Request.Key, isOwed: true);
    }

    private sealed class Write(NodeId client, WriteKey asked, KeyVersions versions, Placement place)
    {
        public NodeId Client => client;

        public WriteKey Request => asked;

        public KeyVersions Versions => versions;

        public Placement Place => place;

        public bool IsAnswered { get; set; }

        /// <summary>The item sent to the replicas.</summary>
        public StoreItem? Item { get; set; }

        /// <summary>The replicas that were asked to store it.</summary>
        public List<NodeId> Asked { get; } = [];

        /// <summary>The replicas that have stored it durably.</summary>
        public List<NodeId> Has { get; } = [];

        /// <summary>The replicas for which another node was asked.</summary>
        public List<NodeId> Replaced { get; } = [];
    }
}
