using Faultline.Crdt;
using Faultline.Systems.Journals;
using Faultline.Systems.Sessions;
using MemoryPack;

namespace Faultline.Systems.CausalStore;

/// <summary>A node that has the whole map, serves it alone, and tells the others of every change.</summary>
/// <remarks>
/// A node answers when its own disk has the change, whichever nodes can be reached. Updates are applied in causal order, and a client is
/// served only by nodes that have seen the same updates, so that no client sees an answer before its question.
/// </remarks>
internal sealed class CausalNode(Cluster cluster) : Node
{
    private const int MaxTogether = 200;
    private const int MaxClients = 10_000;

    /// <summary>The maximum number of requests by which a copy may be late. A restarted client counts from another number.</summary>
    private const int MaxLate = 1_000;

    private static readonly TimerKind Exchange = new("exchange");
    private static readonly StorageFile JournalFile = new("journal");

    private readonly string _names = string.Join(' ', cluster.Nodes);
    private readonly TimeSpan _interval = cluster.Options.Milliseconds("exchange");
    private readonly int _maxLog = cluster.Options.Number(KvCrdt.Log);
    private readonly bool _forgetsOrder = cluster.Options["mistake"] == KvCrdt.AnyOrder;
    private readonly StateExchange _states = new(SnapshotOffer.ChunkIn(cluster.Options));
    private readonly Journal<CausalRecord> _journal = new(JournalFile);
    private readonly Queue<CausalMessage<MapPart>> _log = new();
    private readonly Queue<(long Position, NodeId To, Message? Reply, CausalMessage<MapPart>? Update, bool IsOwn)> _waiting = new();
    private readonly SortedDictionary<ulong, long> _logStart = [];
    private readonly Dictionary<NodeId, long> _lastWrite = [];
    private ulong _replica;
    private OrMap<string, TimedValue> _map = new(0);
    private CausalDelivery<MapPart> _delivery = new(0);
    private long _time;
    private int _records;
    private bool _isReady;

    /// <summary>The content of a disk before a node's first start.</summary>
    public static IReadOnlyList<InitialFile> Format { get; } = [new InitialFile(JournalFile, FrameFile.Format())];

    public override bool CanServe(NodeContext context) => _isReady;

    public override void CheckInvariants()
    {
        Invariant.Holds(_log.Count <= _maxLog, $"a node remembers at most {_maxLog} updates for others: {_log.Count}");
        Invariant.Holds(
            !_waiting.TryPeek(out var next) || next.Position > _journal.Durable,
            $"nothing waits for what is durable: {next.Position} does");
    }

    public override void OnStart(NodeContext context)
    {
        // A new name with each start: what its disk had lost of its own updates is never mistaken for others.
        _replica = ((ulong)context.Self.Number << 48) | (ulong)(1 + context.Random.Below((1L << 48) - 1));
        _map = new OrMap<string, TimedValue>(_replica);
        _delivery = new CausalDelivery<MapPart>(_replica);
        _journal.Load(context);
    }

    public override void OnStorage(NodeContext context, in StorageCompletion completion)
    {
        if (completion.Request == StorageRequest.Read)
        {
            if (_journal.Recover(context, completion) is not { } recovered) return;
            Invariant.Holds(_records == 0, $"a node applies nothing before it has read its disk: it has {_records} updates");
            foreach (var record in recovered.Records) Restore(record);
            if (recovered.Damage is { } damage)
            {
                context.Emit(new NodeEvent(NodeEventKind.Damaged, Text: damage + "; the other nodes have the rest"));
                Rewrite(context);
            }

            _isReady = true;
            _waiting.Enqueue((_journal.Appended, default, null, null, false));
            context.Emit(new NodeEvent(NodeEventKind.Recovered, _map.Count));
            context.SetTimer(Exchange, context.Random.Between(TimeSpan.Zero, _interval));
        }
        else
        {
            _journal.OnStorage(context, completion);
        }

        while (_waiting.TryPeek(out var next) && next.Position <= _journal.Durable)
        {
            _waiting.Dequeue();
            if (next.Reply is not null) context.Send(next.To, next.Reply);
            else if (next.Update is { } update) Publish(context, update, next.IsOwn);
            else foreach (var (replica, number) in _delivery.Delivered) Report(context, replica, number);
        }
    }

    public override void OnTimer(NodeContext context, TimerKey timer)
    {
        if (FrameFile.Owns(timer))
        {
            _journal.OnTimer(context);
            return;
        }

        if (SnapshotOffer.Owns(timer))
        {
            _states.OnTimer(context);
            return;
        }

        context.SetTimer(Exchange, _interval);
        if (_states.AskAgain(context)) return;
        if (cluster.Nodes.Count < 2 || cluster.Options["mistake"] == KvCrdt.NoExchange) return;
        var other = context.Random.Pick(cluster.Nodes);
        if (other != context.Self) context.Send(other, new UpdatesWanted(Seen()));
    }

    public override void OnMessage(NodeContext context, NodeId from, Message message)
    {
        if (!_isReady) return;
        switch (message)
        {
            case CausalRead { Key: not null, Seen: not null } read when HasSeen(read.Seen):
                Answer(context, from, read.Sequence, ValuesOf(read.Key));
                break;
            case CausalWrite { Key: not null, Seen: not null } write when HasSeen(write.Seen):
                if (_journal.Shortage == Shortage.None && IsFirstCopy(from, write.Sequence)) Write(context, from, write);
                break;
            case CausalRead read:
                context.Send(from, new CausalBehind(read.Sequence));
                break;
            case CausalWrite write:
                context.Send(from, new CausalBehind(write.Sequence));
                break;
            case Updates { Items: not null } updates:
                var isNew = false;
                foreach (var update in updates.Items)
                    if (update is { Seen: not null, Change: { Vector: not null, Cloud: not null, Entries: not null } })
                        isNew |= Receive(context, update.ToMessage());

                // There may be more where these come from.
                if (isNew && updates.Items.Length > 1) context.Send(from, new UpdatesWanted(Seen()));
                break;
            case UpdatesWanted { Seen: not null } wanted:
                Send(context, from, wanted.Seen);
                break;
            case StatePartRequest request:
                _states.Give(context, from, request);
                break;
            case StatePart { Bytes: not null } part:
                if (_states.Take(context, from, part) is
                    { Seen: not null, Map: { Vector: not null, Cloud: not null, Entries: not null } } whole)
                    Install(context, from, whole);
                break;
        }
    }

    /// <summary>Whether a client's write was not done yet: the network may deliver a request twice.</summary>
    private bool IsFirstCopy(NodeId client, long sequence)
    {
        if (_lastWrite.TryGetValue(client, out var last) && sequence <= last && last - sequence < MaxLate) return false;
        if (_lastWrite.Count >= MaxClients) _lastWrite.Clear();
        _lastWrite[client] = sequence;
        return true;
    }

    private string[] ValuesOf(string key) =>
    [
        .. _map[key].OrderByDescending(static value => value.Time).ThenBy(static value => value.Value, StringComparer.Ordinal)
            .Select(static value => value.Value),
    ];

    private Dot[] Seen() => [.. _delivery.Delivered.Select(static seen => new Dot(seen.Key, seen.Value))];

    private bool HasSeen(Dot[] seen) => _forgetsOrder
        || Array.TrueForAll(seen, dot => _delivery.Delivered.GetValueOrDefault(dot.Replica) >= dot.Number);

    private void Answer(NodeContext context, NodeId client, long sequence, string[] values)
    {
        // No user sees a change that a power loss could undo.
        var reply = new CausalReply(sequence, values, Seen());
        if (_journal.Appended <= _journal.Durable) context.Send(client, reply);
        else _waiting.Enqueue((_journal.Appended, client, reply, null, false));
    }

    private void Write(NodeContext context, NodeId client, CausalWrite write)
    {
        _time = Math.Max(_time + 1, context.Clock.GetUtcNow().UtcTicks);
        var change = write.Value is { } value ? _map.Set(write.Key, new TimedValue(_time, value)) : _map.Remove(write.Key);
        Invariant.Holds(
            _map[write.Key].Count == (write.Value is null ? 0 : 1),
            $"a write replaces all values that its node has seen: {_map[write.Key].Count} are left of {write.Key}");
        Apply(context, _delivery.Send(MapPart.From(change)), isOwn: true);
        Answer(context, client, write.Sequence, []);
    }

    /// <summary>Takes in another node's update.</summary>
    /// <returns>Whether it could be applied.</returns>
    private bool Receive(NodeContext context, CausalMessage<MapPart> update)
    {
        if (_journal.Shortage != Shortage.None) return false;
        if (_forgetsOrder) update = update with { Seen = new SortedDictionary<ulong, long>() };
        var ready = _delivery.Receive(update);
        foreach (var next in ready)
        {
            Invariant.Holds(
                next.Seen.All(seen => seen.Key == _replica || _delivery.Delivered.GetValueOrDefault(seen.Key) >= seen.Value),
                $"an update is applied after all that its author had seen: not {next.Number} of {next.Sender}");
            Merge(next.Content);
            Apply(context, next, isOwn: false);
        }

        return ready.Count > 0;
    }

    private void Merge(MapPart part)
    {
        _map.Merge(part.ToMap());
        foreach (var entry in part.Entries) _time = Math.Max(_time, entry.Time);
    }

    private void Apply(NodeContext context, CausalMessage<MapPart> update, bool isOwn)
    {
        Log(update);
        _waiting.Enqueue((_journal.Append(context, new UpdateRecord(Update.From(update))), default, null, update, isOwn));
        if (++_records > _maxLog + _map.Count) Rewrite(context);
    }

    private void Log(CausalMessage<MapPart> update)
    {
        _log.Enqueue(update);
        _logStart.TryAdd(update.Sender, update.Number);
        if (_log.Count <= _maxLog) return;
        var oldest = _log.Dequeue();
        _logStart[oldest.Sender] = oldest.Number + 1;
    }

    /// <summary>Sends an update to the others, because it is durable here.</summary>
    private void Publish(NodeContext context, CausalMessage<MapPart> update, bool isOwn)
    {
        Invariant.Holds(
            update.Number <= _delivery.Delivered.GetValueOrDefault(update.Sender),
            $"a node's version vector covers all that it has stored: not {update.Number} of {update.Sender}");
        Report(context, update.Sender, update.Number);
        if (isOwn) context.Broadcast(cluster.Nodes, new Updates([Update.From(update)]));
    }

    private void Report(NodeContext context, ulong replica, long number) =>
        context.Emit(new NodeEvent(NodeEventKind.Stored, number, StableHash.Mix(StableHash.Start, replica), _names));

    /// <summary>Sends another node what it lacks: updates if they are remembered, otherwise the whole state.</summary>
    private void Send(NodeContext context, NodeId to, Dot[] seen)
    {
        var has = seen.DistinctBy(static dot => dot.Replica).ToDictionary(static dot => dot.Replica, static dot => dot.Number);
        if (_delivery.Delivered.All(delivered => has.GetValueOrDefault(delivered.Key) >= delivered.Value)) return;
        if (_delivery.Delivered.All(delivered => has.GetValueOrDefault(delivered.Key) >= delivered.Value
            || has.GetValueOrDefault(delivered.Key) + 1 >= _logStart.GetValueOrDefault(delivered.Key, long.MaxValue)))
        {
            Update[] missing =
            [
                .. _log.Where(update => update.Number > has.GetValueOrDefault(update.Sender)).Select(Update.From).Take(MaxTogether)
                    .ForOneMessage(static update => update.Change.Bytes),
            ];
            context.Send(to, new Updates(missing));
            return;
        }

        _states.Give(context, to, has, () => new WholeState(Seen(), MapPart.From(_map)));
    }

    private void Install(NodeContext context, NodeId from, WholeState whole)
    {
        if (_journal.Shortage != Shortage.None) return;
        Merge(whole.Map);
        var ready = _delivery.Resume(whole.Seen.Select(static dot => KeyValuePair.Create(dot.Replica, dot.Number)));
        foreach (var next in ready) Merge(next.Content);
        Invariant.Holds(HasSeen(whole.Seen), $"a node's version vector covers each state that it has merged: not that of {from}");

        // The log has a gap now: nodes that lack its updates get the whole state.
        _log.Clear();
        _logStart.Clear();
        foreach (var (replica, number) in _delivery.Delivered) _logStart[replica] = number + 1;
        Rewrite(context);
        _waiting.Enqueue((_journal.Appended, default, null, null, false));

        // There may be newer updates than the state has.
        context.Send(from, new UpdatesWanted(Seen()));
    }

    private void Restore(CausalRecord record)
    {
        _records++;
        if (record is MapRecord { Seen: var seen, Map: var map })
        {
            Merge(map);
            _delivery.Resume(seen.Select(static dot => KeyValuePair.Create(dot.Replica, dot.Number)));
            foreach (var dot in seen) _logStart[dot.Replica] = dot.Number + 1;
        }
        else if (record is UpdateRecord { Update: var update })
        {
            Merge(update.Change);
            _delivery.Resume([KeyValuePair.Create(update.Replica, update.Number)]);
            Log(update.ToMessage());
        }
    }

    private void Rewrite(NodeContext context)
    {
        _records = 1;
        _journal.Rewrite(context, [new MapRecord(Seen(), MapPart.From(_map))]);
    }
}

/// <summary>The records that a node keeps on disk.</summary>
[MemoryPackable]
[MemoryPackUnion(0, typeof(UpdateRecord))]
[MemoryPackUnion(1, typeof(MapRecord))]
internal abstract partial record CausalRecord;

/// <summary>The next update.</summary>
[MemoryPackable]
internal sealed partial record UpdateRecord(Update Update) : CausalRecord;

/// <summary>The whole map.</summary>
[MemoryPackable]
internal sealed partial record MapRecord(Dot[] Seen, MapPart Map) : CausalRecord;
