using Faultline.Internet.Gossip.Wire;
using Faultline.Model.Operations;

namespace Faultline.Internet.Gossip.Overlay;

/// <summary>A node that knows few others, but receives every announcement: HyParView with Plumtree.</summary>
internal sealed class OverlayNode : Node
{
    private const double MaxPhi = 8;
    private const int MaxMissed = 3;
    private const int BeatsPerShuffle = 5;

    private static readonly TimerKind Beat = new("heartbeat");

    private readonly GossipSettings _settings;
    private readonly NodeId[] _seeds;
    private readonly PartialView _view;
    private readonly BroadcastTree _tree;
    private readonly Dictionary<NodeId, (PhiDetector Detector, long Last)> _heard = [];
    private int _beats;
    private int _packets;

    public OverlayNode(GossipSettings settings, NodeId self, NodeId[] seeds)
    {
        (_settings, _seeds) = (settings, [.. seeds.Where(seed => seed != self)]);
        _view = new PartialView(self, Send);
        _tree = new BroadcastTree(self, _view, Send, asks: settings.Mistake != GossipSettings.NoGraft);
        _view.Met = (context, peer) =>
        {
            _heard[peer] = (new PhiDetector(), context.Clock.GetTimestamp());
            _tree.Offer(context, peer);
        };
    }

    public override bool CanServe(NodeContext context) => _view.Active.Count > 0;

    public override void CheckInvariants() => Invariant.Holds(
        _view.Active.Count <= PartialView.MaxActive && _view.Passive.Count <= PartialView.MaxPassive,
        $"a node knows few others: {_view.Active.Count} neighbours and {_view.Passive.Count} in reserve");

    public override void OnStart(NodeContext context)
    {
        context.Emit(new NodeEvent(NodeEventKind.Counted, 1, Text: GossipEvents.Start));
        Send(context, context.Random.Pick(_seeds), new PeerMessage(PeerKind.Join));
        context.SetTimer(Beat, context.Random.Between(TimeSpan.Zero, _settings.Period));
    }

    public override void OnTimer(NodeContext context, TimerKey timer)
    {
        if (timer.Kind != Beat)
        {
            _tree.OnTimer(context, timer);
            return;
        }

        foreach (var peer in _view.Active.ToArray())
            if (IsGone(context, peer)) _view.Lose(context, peer);
            else Send(context, peer, new PeerMessage(PeerKind.Heartbeat) { Number = _tree.Digest });
        _view.Fill(context);
        if (_view.Active.Count == 0) Send(context, context.Random.Pick(_seeds), new PeerMessage(PeerKind.Join));
        if (++_beats % BeatsPerShuffle == 0)
        {
            _view.Shuffle(context);
            if (_settings.CallsDead) _view.Mix(context, context.Random.Pick<NodeId>([.. _view.Passive, .. _seeds]));
        }

        context.Emit(new NodeEvent(NodeEventKind.Counted, _packets, Text: GossipEvents.Packets));
        _packets = 0;
        context.SetTimer(Beat, _settings.Period);
    }

    public override void OnMessage(NodeContext context, NodeId from, Message message)
    {
        if (message is not PeerMessage peer) return;
        if (peer.Kind == PeerKind.Heartbeat)
        {
            if (!_view.Active.Contains(from))
            {
                // It takes this node for a neighbour, and is wrong.
                Send(context, from, new PeerMessage(PeerKind.Disconnect));
                return;
            }

            var isWatched = _heard.TryGetValue(from, out var heard);
            Invariant.Holds(isWatched, $"each neighbour has a failure detector: {from} has none");
            heard.Detector.Add(context.Clock.GetTimestamp());
            _heard[from] = (heard.Detector, context.Clock.GetTimestamp());
            if (peer.Number != _tree.Digest) _tree.Offer(context, from);
        }
        else if (peer.Kind is PeerKind.Payload or PeerKind.Have or PeerKind.Graft or PeerKind.Prune)
        {
            _tree.OnMessage(context, from, peer);
        }
        else
        {
            _view.OnMessage(context, from, peer);
        }
    }

    public override void OnRequest(NodeContext context, in ClientRequest request)
    {
        if (request.Operation is not Announce announce)
        {
            context.Abandon(request.Id, OperationOutcome.Fail, $"members cannot {request.Operation}");
        }
        else if (_view.Active.Count == 0)
        {
            context.Abandon(request.Id, OperationOutcome.Fail, "this node has no neighbours yet");
        }
        else
        {
            _tree.Announce(context, announce.Note);
            context.Complete(request.Id, new Announced(_view.Active.Count));
        }
    }

    private bool IsGone(NodeContext context, NodeId peer)
    {
        var (detector, last) = _heard[peer];
        var now = context.Clock.GetTimestamp();
        return _settings.UsesPhi ? detector.PhiAt(now) > MaxPhi || now - last > 10 * MaxMissed * _settings.Period.Ticks
            : now - last > MaxMissed * _settings.Period.Ticks;
    }

    private void Send(NodeContext context, NodeId to, PeerMessage message)
    {
        _packets++;
        context.Send(to, message);
    }
}
