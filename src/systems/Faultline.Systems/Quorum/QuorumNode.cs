using Faultline.Model.Operations;
using Faultline.Systems.Sessions;

namespace Faultline.Systems.Quorum;

/// <summary>A node of a quorum store: a replica of its share of the keys, and a coordinator for any client that asks it.</summary>
/// <remarks>DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store" (2007).</remarks>
internal sealed class QuorumNode : Node, IHasFacts
{
    private const int MaxListed = 32;

    private readonly NodeId _self;
    private readonly Membership _membership;
    private readonly Ring _ring;
    private readonly ReplicaStore _store;
    private readonly Peers _peers;
    private readonly Copies _copies;
    private readonly Outbox _outbox;
    private readonly Writes _writes;
    private readonly Reads _reads;
    private readonly Handoff _handoff;
    private readonly AntiEntropy _antiEntropy;
    private readonly Collector _collector;
    private readonly Gathering _sending = new(new TimerKind("send copies"));
    private readonly TimeSpan _copyDelay;
    private long _request;

    public QuorumNode(Cluster cluster, NodeId self)
    {
        var settings = new QuorumSettings(cluster);
        _self = self;
        _membership = new Membership(cluster.Members, settings.Replicas);
        _ring = new Ring(cluster.Members, settings.VirtualNodes, settings.Replicas);
        _store = new ReplicaStore(self, settings, _ring);
        _peers = new Peers(_membership, settings.Heartbeat);
        _copies = new Copies(settings, _store);
        _outbox = new Outbox(self, _copies);
        _writes = new Writes(self, settings, _store, _ring, _peers, _outbox);
        _reads = new Reads(settings, _store, _ring, _peers, _outbox);
        _handoff = new Handoff(self, settings, _store, _peers, _outbox);
        _antiEntropy = new AntiEntropy(settings, _store, _outbox);
        _collector = new Collector(self, settings, _store);
        _copyDelay = settings.CopyDelay;
    }

    public override bool CanServe(NodeContext context) => _store.IsReady;

    public override void CheckInvariants()
    {
        _store.CheckInvariants();
        _outbox.CheckInvariants();
    }

    public IEnumerable<(string Name, string Value)> Facts(LocalClock clock) =>
    [
        ("Places on the ring", Listed(_ring.TokensOf(_self).Select(Ring.AngleOf))),
        ("Keys", Listed(_store.InRingOrder().Select(static held => $"{held.Key} at {Ring.AngleOf(held.Hash)}"))),
    ];

    public override void OnStart(NodeContext context)
    {
        // Not from zero: an answer to what was asked before a restart must not be taken for another.
        _request = 1 + context.Random.Below(1L << 48);
        _store.Load(context);
    }

    public override void OnStorage(NodeContext context, in StorageCompletion completion)
    {
        var wasReady = _store.IsReady;
        _store.OnStorage(context, completion);
        if (!_store.IsReady) return;
        if (!wasReady)
        {
            if (_store.Members is { } members && _membership.Merge(members)) Adopt(context);
            context.ShowMembers(_membership.List);
            _peers.Start(context);
            _antiEntropy.Start(context);
            _collector.Start(context);
            Handoff.Start(context);
        }

        _outbox.OnDurable(context, _store.Durable);
        Finish(context);
    }

    public override void OnTimer(NodeContext context, TimerKey timer)
    {
        if (_sending.IsOver(timer)) _outbox.Flush(context, () => ++_request);
        else if (_store.OnTimer(context, timer)) return;
        else if (Peers.Owns(timer)) _peers.OnTimer(context);
        else if (AntiEntropy.Owns(timer)) _antiEntropy.OnTimer(context, _ring.Nodes);
        else if (Handoff.Owns(timer)) _handoff.OnTimer(context, () => ++_request);
        else if (Collector.Owns(timer)) _collector.OnTimer(context);
        else if (!_writes.OnTimer(context, timer) && !_copies.OnTimer(context, timer)) _reads.OnTimer(context, timer);
        Finish(context);
    }

    public override void OnMessage(NodeContext context, NodeId from, Message message)
    {
        if (!_store.IsReady) return;
        Handle(context, from, message);
        Finish(context);
    }

    private static string Listed(IEnumerable<string> all) =>
        string.Join(", ", all.Take(MaxListed + 1).Select(static (one, place) => place < MaxListed ? one : "..."));

    /// <summary>Handles the node's messages to itself, and sends the combined ones.</summary>
    private void Finish(NodeContext context)
    {
        while (_outbox.TakeOwn() is { } own) Handle(context, context.Self, own);
        if (_outbox.HasGathered) _sending.EndWithin(context, _outbox.IsAwaited ? TimeSpan.Zero : _copyDelay);
        _store.WriteOut(context);
    }

    private void Handle(NodeContext context, NodeId from, Message message)
    {
        switch (message)
        {
            case ReadKey { Key: not null } read:
                _reads.Start(context, from, read, ++_request);
                break;
            case WriteKey { Key: not null, Context: not null } write:
                var held = _store.Find(write.Key);
                if (_writes.Complete(write, held) is { } complete) _writes.Start(context, from, complete, held, ++_request);
                else _reads.Start(context, from, new ReadKey(write.Sequence, write.Key, Replicas: 1, WritesBack: false), ++_request);
                break;
            case Fetch { Key: not null } fetch:
                var found = _store.Find(fetch.Key);
                _outbox.SendWhenDurable(
                    context, _store, found?.Position ?? 0, from, new Fetched(fetch.Request, found?.Versions ?? KeyVersions.None));
                break;
            case Fetched { Versions: not null } fetched:
                _reads.OnFetched(context, from, fetched);
                break;
            case Store { Items: not null } store:
                OnStore(context, from, store);
                break;
            case Stored { Requests: not null } stored:
                foreach (var request in stored.Requests)
                {
                    if (!_writes.OnStored(context, from, request) && !_copies.OnStored(from, request)
                        && !_reads.OnStored(context, from, request)) _handoff.OnStored(context, from, request);
                }

                break;
            case Gossip { Heartbeats: not null } gossip:
                _peers.OnGossip(context, from, gossip);
                if (gossip.Members is { } members && _membership.Merge(members)) Adopt(context);
                break;
            case ChangeMembers { Operation: MemberOperation operation } change:
                OnChange(context, from, change.Sequence, operation);
                break;
            case TreeRoot root:
                _antiEntropy.OnRoot(context, from, root);
                break;
            case TreeBranches { Hashes: not null } branches:
                _antiEntropy.OnBranches(context, from, branches);
                break;
            case TreeLeaves { Leaves: not null, Hashes: not null } leaves:
                _antiEntropy.OnLeaves(context, from, leaves);
                break;
            case LeafKeys { Leaves: not null, Keys: not null } keys:
                _antiEntropy.OnKeys(context, from, keys);
                break;
            case WantKeys { Hashes: not null } wanted:
                _antiEntropy.OnWanted(from, wanted);
                break;
            case CollectKey { Key: not null } collect:
                _collector.OnCollect(context, from, collect);
                break;
            case KeyCollectable { Key: not null } confirmed:
                _collector.OnCollectable(context, from, confirmed);
                break;
        }
    }

    private void OnChange(NodeContext context, NodeId client, long sequence, MemberOperation operation)
    {
        var result = _membership.Plan(operation);
        var position = result is MemberList next && _membership.Merge(next) ? Adopt(context) : 0;
        _outbox.SendWhenDurable(context, _store, position, client, new MembersAnswer(sequence, result));
    }

    /// <summary>Puts new members into force.</summary>
    /// <returns>The position at which they are durable.</returns>
    private long Adopt(NodeContext context)
    {
        var list = _membership.List;
        _ring.Use(_membership.Owners);
        _peers.Update(context.Self);
        context.ShowMembers(list);
        context.Emit(new NodeEvent(NodeEventKind.MembersChanged, list.Version, (ulong)_ring.Nodes.Count, $"{list}"));
        return _store.Use(context, list);
    }

    private void OnStore(NodeContext context, NodeId from, Store store)
    {
        // A disk that takes nothing would let it wait in memory: the sender keeps it, or anti-entropy brings it later.
        if (_store.Shortage != Shortage.None) return;
        var last = 0L;
        foreach (var item in store.Items)
        {
            if (item is not { Key: not null, Versions: not null }) continue;
            var position = _store.Merge(context, _store.Hold(item.Key), item.Versions).Position;
            if (!item.For.IsNone && item.For != context.Self)
                position = Math.Max(position, _store.SetHint(context, item.For, item.Key, isOwed: true));
            last = Math.Max(last, position);
            if (item.Request > 0) _outbox.SendWhenDurable(context, _store, position, from, new Stored([item.Request]), store.IsAwaited);
        }

        if (store.Receipt != 0) _outbox.SendWhenDurable(context, _store, last, from, new Stored([store.Receipt]), isAwaited: false);
    }
}
