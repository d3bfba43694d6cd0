using Faultline.Internet.Gossip.Wire;
using Faultline.Model.Operations;

namespace Faultline.Internet.Gossip.Kademlia;

/// <summary>A node of a distributed hash table: it keeps values whose keys are close to it, and finds the nodes that keep others.</summary>
internal sealed class KademliaNode(GossipSettings settings, NodeId self, NodeId[] seeds) : Node
{
    /// <summary>The number of nodes that a search asks at a time.</summary>
    public const int Parallel = 3;

    private static readonly TimerKind Silence = new("no answer");
    private static readonly TimerKind Refresh = new("refresh");
    private static readonly TimerKind Republish = new("publish again");
    private static readonly TimerKind Join = new("join again");
    private static readonly TimeSpan JoinEvery = TimeSpan.FromSeconds(1);

    private readonly Buckets _buckets = new(self, settings.Width, settings.KeepsOldest);
    private readonly SortedDictionary<string, string> _values = new(StringComparer.Ordinal);
    private readonly Dictionary<uint, (Search? Search, NodeId Node, NodeId Waiting)> _open = [];
    private uint _lastNumber;
    private int _packets;
    private bool _hasJoined;

    public override bool CanServe(NodeContext context) => _hasJoined;

    public override void OnStart(NodeContext context)
    {
        context.Emit(new NodeEvent(NodeEventKind.Counted, 1, Text: GossipEvents.Start));
        context.SetTimer(Join, TimeSpan.Zero);
        context.SetTimer(Refresh, settings.Refresh);
        context.SetTimer(Republish, settings.Refresh);
    }

    public override void OnTimer(NodeContext context, TimerKey timer)
    {
        if (timer.Kind == Silence)
        {
            OnSilence(context, (uint)timer.Id);
        }
        else if (timer.Kind == Join && !_hasJoined)
        {
            foreach (var seed in seeds) _buckets.Add(seed);
            Begin(context, new Search(self.ToString(), PeerId.From(self), settings.Width));
            context.SetTimer(Join, JoinEvery);
        }
        else if (timer.Kind == Refresh)
        {
            // A random place, so that all parts of the table stay fresh; and the seeds, through which separate networks find together.
            foreach (var seed in seeds) _buckets.Add(seed);
            var place = $"refresh {context.Random.NextUInt64()}";
            Begin(context, new Search(place, PeerId.From(place), settings.Width));
            context.Emit(new NodeEvent(NodeEventKind.Counted, _packets, Text: GossipEvents.Packets));
            _packets = 0;
            context.SetTimer(Refresh, settings.Refresh);
        }
        else if (timer.Kind == Republish)
        {
            foreach (var (key, value) in _values) Begin(context, new Search(key, PeerId.From(key), settings.Width) { Value = value });
            context.SetTimer(Republish, settings.Refresh);
        }
    }

    public override void OnRequest(NodeContext context, in ClientRequest request)
    {
        if (!_hasJoined || request.Operation is not (KvPut or KvGet))
        {
            var reason = _hasJoined ? $"a hash table cannot {request.Operation}" : "this node has not joined the network yet";
            context.Abandon(request.Id, OperationOutcome.Fail, reason);
            return;
        }

        var key = ((KvOperation)request.Operation).Key;
        var value = (request.Operation as KvPut)?.Value;
        if (value is null && _values.TryGetValue(key, out var own)) context.Complete(request.Id, new KvResult(Applied: true, own));
        else Begin(context, new Search(key, PeerId.From(key), settings.Width) { Value = value, Request = request.Id });
    }

    public override void OnMessage(NodeContext context, NodeId from, Message message)
    {
        if (message is not PeerMessage peer) return;
        if (_buckets.Add(from) is { IsNone: false } oldest) Ask(context, oldest, null, waiting: from);
        switch (peer.Kind)
        {
            case PeerKind.Find:
                var value = _values.GetValueOrDefault(peer.Text);
                Send(context, from, new PeerMessage(PeerKind.Found)
                {
                    Number = peer.Number,
                    Value = value,
                    Members = [.. _buckets.Closest(PeerId.From(peer.Text))],
                });
                break;
            case PeerKind.Store when peer.Value is { } stored:
                _values[peer.Text] = stored;
                break;
            case PeerKind.Found when _open.Remove(peer.Number, out var open):
                context.CancelTimer(Silence, peer.Number);
                if (open.Search is { } search) OnFound(context, search, peer);
                break;
        }
    }

    private void Begin(NodeContext context, Search search)
    {
        foreach (var node in _buckets.Closest(search.Target)) search.Closest.Add(node);
        Continue(context, search);
    }

    private void Continue(NodeContext context, Search search)
    {
        Invariant.Holds(search.Open is >= 0 and < Parallel, $"a search asks at most {Parallel} nodes at a time: {search.Open} besides");
        while (search.Open < Parallel && search.Closest.Next() is { IsNone: false } next)
        {
            search.Open++;
            Ask(context, next, search, waiting: default);
        }

        if (search.Open == 0 && !search.IsOver) End(context, search);
    }

    private void OnFound(NodeContext context, Search search, PeerMessage found)
    {
        search.Open--;
        Invariant.Holds(search.Open >= 0, $"a search gets only answers that it asked for: that of {search.Key} has {search.Open} open");
        _hasJoined = true;
        if (search.IsOver) return;
        var isHasty = settings.Mistake == GossipSettings.HastySearch;
        if (search is { Request: { } request, Value: null } && (found.Value is not null || isHasty))
        {
            search.IsOver = true;
            context.Complete(request, new KvResult(Applied: true, found.Value));
            return;
        }

        foreach (var node in found.Members)
            if (node != self)
                search.Closest.Add(node);
        Continue(context, search);
    }

    /// <summary>All of the closest nodes have answered.</summary>
    private void End(NodeContext context, Search search)
    {
        search.IsOver = true;
        if (search.Value is { } value)
        {
            // This node may be one of them itself.
            _values[search.Key] = value;
            foreach (var node in search.Closest.Closest)
                Send(context, node, new PeerMessage(PeerKind.Store) { Text = search.Key, Value = value });
        }

        if (search.Request is not { } request) return;
        if (search.Closest.Closest.Length == 0) context.Abandon(request, OperationOutcome.Info, "no other node answers");
        else context.Complete(request, new KvResult(Applied: true, null));
    }

    private void Ask(NodeContext context, NodeId node, Search? search, NodeId waiting)
    {
        Invariant.Holds(node != self, $"a node is not its own contact: {node} asks itself");
        var number = ++_lastNumber;
        _open[number] = (search, node, waiting);
        Send(context, node, new PeerMessage(PeerKind.Find) { Number = number, Text = search?.Key ?? "" });
        context.SetTimer(Silence, settings.Timeout, number);
    }

    private void OnSilence(NodeContext context, uint number)
    {
        if (!_open.Remove(number, out var open)) return;
        _buckets.Remove(open.Node);
        if (!open.Waiting.IsNone) _buckets.Add(open.Waiting);
        if (open.Search is not { } search) return;
        search.Closest.Remove(open.Node);
        search.Open--;
        Continue(context, search);
    }

    private void Send(NodeContext context, NodeId to, PeerMessage message)
    {
        _packets++;
        context.Send(to, message);
    }

    /// <summary>A search in progress.</summary>
    private sealed class Search(string key, PeerId target, int width)
    {
        public string Key => key;

        public PeerId Target => target;

        public ClosestSearch Closest { get; } = new(target, width);

        /// <summary>The value to store; null for none.</summary>
        public string? Value { get; init; }

        /// <summary>The request that waits for it; null for none.</summary>
        public long? Request { get; init; }

        public int Open { get; set; }

        public bool IsOver { get; set; }
    }
}
