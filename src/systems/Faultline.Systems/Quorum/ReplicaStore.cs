using Faultline.Model.Operations;
using Faultline.Systems.Journals;
using Faultline.Systems.Sessions;
using MemoryPack;

namespace Faultline.Systems.Quorum;

/// <summary>A key that a node holds, for itself or for others.</summary>
/// <param name="key">The key.</param>
/// <param name="hash">The key's hash.</param>
/// <param name="place">The key's placement.</param>
internal sealed class HeldKey(string key, ulong hash, Placement place)
{
    public string Key => key;

    public ulong Hash => hash;

    public Placement Place { get; set; } = place;

    public KeyVersions Versions { get; set; } = KeyVersions.None;

    /// <summary>The journal's position at which all of the versions are durable.</summary>
    public long Position { get; set; }

    /// <summary>The node's total number of changes when it learned the newest of these versions.</summary>
    public long Change { get; set; }

    /// <summary>
    /// The actor under which the node counts the writes of the key that it coordinates; 0 for none yet. It is new after each start, and
    /// after the key was forgotten: if an actor counted from the beginning twice, two writes would have the same dot.
    /// </summary>
    public ulong Actor { get; set; }
}

/// <summary>The keys of one node, in memory and in a journal.</summary>
internal sealed class ReplicaStore(NodeId self, QuorumSettings settings, Ring ring)
{
    private static readonly StorageFile JournalFile = new("journal");

    /// <summary>
    /// The pause before a sync for copies of data that is durable elsewhere: an immediate one would delay the writes that clients wait for.
    /// </summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(20);

    /// <summary>The time after a reply within which most clients send their next request.</summary>
    private static readonly TimeSpan Return = TimeSpan.FromMilliseconds(1);

    private readonly Journal<QuorumRecord> _journal = new(JournalFile);
    private readonly Dictionary<string, HeldKey> _keys = new(StringComparer.Ordinal);
    private readonly List<QuorumRecord> _gathered = [];
    private readonly Gathering _writing = new(new TimerKind("write out"));
    private long _records;
    private ulong _life;
    private long _changes;
    private bool _isAwaited;
    private bool _isAsked;

    /// <summary>The content of a disk before a node's first start.</summary>
    public static IReadOnlyList<InitialFile> Format { get; } = [new InitialFile(JournalFile, FrameFile.Format())];

    /// <summary>The hash trees over the keys that this node shares with each other one.</summary>
    public KeyTrees Trees { get; } = new(self);

    /// <summary>The writes that the node keeps for others.</summary>
    public Hints Hints { get; } = new();

    /// <summary>Keys that were deleted, in the order in which the node has heard of it.</summary>
    public Queue<(long Since, string Key, ulong Digest)> Deleted { get; } = new();

    public bool IsReady { get; private set; }

    public Shortage Shortage => _journal.Shortage;

    public long Durable => _journal.Durable;

    /// <summary>The position at which all records so far will be durable.</summary>
    public long Recorded => _journal.Appended + (_gathered.Count > 0 ? 1 : 0);

    /// <summary>The current mark of the node's knowledge.</summary>
    public Mark Mark => new(_life, _changes);

    /// <summary>See <see cref="Node.CheckInvariants"/>.</summary>
    public void CheckInvariants()
    {
        Invariant.Holds(_keys.Count == Trees.Count, $"the hash trees cover just the keys of the node: {Trees.Count} of {_keys.Count}");
        Hints.CheckInvariants();
    }

    public void Load(NodeContext context)
    {
        _life = context.Random.NextUInt64() | 1;
        _journal.Load(context);
    }

    /// <summary>The keys that this node holds, in the order of their places on the ring.</summary>
    public IEnumerable<HeldKey> InRingOrder() =>
        _keys.Values.OrderBy(static held => held.Hash).ThenBy(static held => held.Key, StringComparer.Ordinal);

    public HeldKey? Find(string key) => _keys.GetValueOrDefault(key);

    /// <summary>The key, which is empty if the node did not know it.</summary>
    public HeldKey Hold(string key)
    {
        if (_keys.TryGetValue(key, out var held)) return held;
        var hash = Ring.HashOf(key);
        held = new HeldKey(key, hash, ring.PlaceOf(hash));
        _keys.Add(key, held);
        Trees.Add(held);
        return held;
    }

    /// <summary>Handles a completed storage operation.</summary>
    public void OnStorage(NodeContext context, in StorageCompletion completion)
    {
        if (completion.Request != StorageRequest.Read)
        {
            _journal.OnStorage(context, completion);
            return;
        }

        if (_journal.Recover(context, completion) is not { } recovered) return;
        Invariant.Holds(_keys.Count == 0, $"a node stores nothing before it has read its disk: it has {_keys.Count} keys");
        foreach (var record in recovered.Records) Restore(context, record);
        if (recovered.Damage is { } damage)
        {
            // The other replicas send the lost versions, as after an outage.
            context.Emit(new NodeEvent(NodeEventKind.Damaged, Text: damage + "; the other replicas have the rest"));
            Rewrite(context);
        }

        foreach (var held in Trees.All) held.Position = _journal.Appended;
        IsReady = true;
        context.Emit(new NodeEvent(NodeEventKind.Recovered, _keys.Count));
    }

    /// <returns>Whether the timer was the store's own.</returns>
    public bool OnTimer(NodeContext context, TimerKey timer)
    {
        if (_writing.IsOver(timer))
        {
            if (_gathered.Count == 0 || _journal.Durable < _journal.Appended) return true;
            var awaited = Recorded;
            var position = _journal.Append(context, _gathered is [var single] ? single : new RecordGroup([.. _gathered]));
            Invariant.Holds(position == awaited, $"acknowledgements wait for the record with their writes: {awaited}, not {position}");
            _gathered.Clear();
            _isAwaited = false;
            return true;
        }

        if (!FrameFile.Owns(timer)) return false;
        _journal.OnTimer(context);
        return true;
    }

    /// <summary>Records that a client waits until a position is durable.</summary>
    public void Await(long position)
    {
        _isAsked = position > _journal.Appended;
        _isAwaited |= _isAsked;
    }

    /// <summary>
    /// Group commit: makes all records so far durable with one sync. During a sync further ones collect, and after it there is a short wait
    /// for the clients that were just answered: otherwise they would take turns, half of them in each sync.
    /// </summary>
    public void WriteOut(NodeContext context)
    {
        if (_gathered.Count > 0 && _journal.Durable == _journal.Appended)
            _writing.EndWithin(context, _isAsked ? TimeSpan.Zero : _isAwaited ? Return : Pause);
        _isAsked = false;
    }

    /// <summary>The members that the journal remembers; null where they have never changed.</summary>
    public MemberList? Members { get; private set; }

    /// <summary>Applies a new list of members: the node hands over the keys that it no longer owns.</summary>
    /// <returns>The position at which the members are durable.</returns>
    public long Use(NodeContext context, MemberList members)
    {
        Members = members;
        var position = Append(context, new MembersRecord(members));
        var kept = Trees.All.ToArray();
        Trees.Clear();
        foreach (var held in kept)
        {
            var before = held.Place;
            held.Place = ring.PlaceOf(held.Hash);
            Trees.Change(held, 0, held.Versions.Digest);
            Report(context, held);
            if (!before.IsHome(self) || held.Place.IsHome(self)) continue;
            foreach (var owner in held.Place.Home)
                if (!before.IsHome(owner))
                    SetHint(context, owner, held.Key, isOwed: true);
        }

        return position;
    }

    /// <summary>Merges versions into those of the node.</summary>
    /// <returns>The key; its position says when all is durable.</returns>
    public HeldKey Merge(NodeContext context, HeldKey held, KeyVersions versions)
    {
        if (Add(context, held, versions)) held.Position = Append(context, new KeyRecord(held.Key, versions));
        return held;
    }

    /// <summary>Remembers a hint, or that it was delivered.</summary>
    /// <returns>The position at which that is durable.</returns>
    public long SetHint(NodeContext context, NodeId replica, string key, bool isOwed)
    {
        var isNew = isOwed ? Hints.Add(replica, key, context.Clock.GetTimestamp()) : Hints.Remove(replica, key);
        return isNew ? Append(context, new HintRecord(replica, key, isOwed)) : 0;
    }

    public void Forget(NodeContext context, HeldKey held)
    {
        Invariant.Holds(Find(held.Key) == held, $"a node forgets only the versions that it has examined: {held.Key} has others");
        Trees.Remove(held);
        _keys.Remove(held.Key);
        Append(context, new ForgottenRecord(held.Key));
    }

    private bool Add(NodeContext context, HeldKey held, KeyVersions versions)
    {
        var before = held.Versions;
        var after = settings.KeepsSiblings && settings.Mistake != QuorumMistake.DropsSiblings
            ? before.Merge(versions)
            : before.MergeLatest(versions);
        if (after.Digest == before.Digest) return false;

        // With siblings, the context of a write decides what it replaces, whatever time its client gave it.
        Invariant.Holds(
            settings.KeepsSiblings || !(before.Newest?.Stamp.Time > after.Newest?.Stamp.Time),
            $"the newest value of a key never gets older: that of {held.Key} has {after.Newest?.Stamp} after {before.Newest?.Stamp}");
        held.Versions = after;
        held.Change = ++_changes;
        Trees.Change(held, before.Digest, after.Digest);
        if (after.IsDeleted) Deleted.Enqueue((context.Clock.GetTimestamp(), held.Key, after.Digest));
        if (after.Newest != before.Newest) Report(context, held);
        return true;
    }

    private void Report(NodeContext context, HeldKey held)
    {
        if (held.Versions.Newest is { } newest && held.Place.IsHome(self))
            context.Emit(new NodeEvent(NodeEventKind.Stored, newest.Stamp.Time, held.Hash, held.Place.Names));
    }

    private void Restore(NodeContext context, QuorumRecord record)
    {
        _records++;
        switch (record)
        {
            case KeyRecord { Key: var key, Versions: var versions }:
                Add(context, Hold(key), versions);
                break;
            case HintRecord { IsOwed: true } hint:
                Hints.Add(hint.For, hint.Key, context.Clock.GetTimestamp());
                break;
            case HintRecord hint:
                Hints.Remove(hint.For, hint.Key);
                break;
            case MembersRecord { Members: var members }:
                Members = members;
                break;
            case ForgottenRecord { Key: var key } when _keys.Remove(key, out var held):
                Trees.Remove(held);
                break;
            case RecordGroup group:
                foreach (var one in group.Records) Restore(context, one);
                break;
        }
    }

    /// <returns>The position at which the record will be durable.</returns>
    private long Append(NodeContext context, QuorumRecord record)
    {
        _gathered.Add(record);
        if (++_records > (2 * (_keys.Count + Hints.Count)) + settings.RewriteEvery) Rewrite(context);
        Invariant.Holds(Recorded > Durable, $"a change counts as stored only after a sync: it is at {Recorded}, and {Durable} is durable");
        return Recorded;
    }

    private void Rewrite(NodeContext context)
    {
        QuorumRecord[] records =
        [
            .. Trees.All.Select(static held => new KeyRecord(held.Key, held.Versions)),
            .. Hints.All.Select(static hint => new HintRecord(hint.For, hint.Key, IsOwed: true)),
            .. Members is null ? [] : (QuorumRecord[])[new MembersRecord(Members)],
        ];
        _records = records.Length;
        _gathered.Clear();
        _journal.Rewrite(context, records);
    }
}

/// <summary>A record of the state that a node must not lose in a power loss.</summary>
[MemoryPackable]
[MemoryPackUnion(0, typeof(KeyRecord))]
[MemoryPackUnion(1, typeof(HintRecord))]
[MemoryPackUnion(2, typeof(ForgottenRecord))]
[MemoryPackUnion(3, typeof(MembersRecord))]
[MemoryPackUnion(4, typeof(RecordGroup))]
internal abstract partial record QuorumRecord;

/// <summary>Versions of a key were added.</summary>
[MemoryPackable]
internal sealed partial record KeyRecord([property: BoundedText] string Key, KeyVersions Versions) : QuorumRecord;

/// <summary>A replica should get a key, or has got it.</summary>
[MemoryPackable]
internal sealed partial record HintRecord(NodeId For, [property: BoundedText] string Key, bool IsOwed) : QuorumRecord;

/// <summary>A key was forgotten.</summary>
[MemoryPackable]
internal sealed partial record ForgottenRecord([property: BoundedText] string Key) : QuorumRecord;

/// <summary>The members have changed.</summary>
[MemoryPackable]
internal sealed partial record MembersRecord(MemberList Members) : QuorumRecord;

/// <summary>Records that came while the disk was busy.</summary>
[MemoryPackable]
internal sealed partial record RecordGroup(QuorumRecord[] Records) : QuorumRecord;
