using Faultline.Internet.Phone.Charges;
using Faultline.Internet.Phone.Wire;

namespace Faultline.Internet.Phone.Switches;

/// <summary>A switch. With the software of 1990, it resets itself when its memory is damaged, and forgets all calls.</summary>
internal sealed class SwitchNode : Node
{
    public static readonly TimeSpan LongestReset = TimeSpan.FromSeconds(6);

    private static readonly TimerKind FirstReset = new("the first switch resets itself");
    private static readonly TimerKind Return = new("a switch is back");
    private static readonly TimeSpan Calm = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan ShortestReset = TimeSpan.FromSeconds(4);

    private readonly PhoneWorld _world;
    private readonly NodeId _self;
    private readonly Crowd _crowd;
    private readonly bool _hasOldSoftware;
    private readonly ChargeBook _charges = new();
    private StatusMap _map = new();
    private Exchange? _exchange;
    private int _resets;

    public SwitchNode(PhoneWorld world, NodeId self)
    {
        (_world, _self, _crowd) = (world, self, new Crowd(world.Settings.Crowd));
        _exchange = new Exchange(world, self, _charges, life: 0);

        // The last ones are the first to get new software.
        var place = world.Switches.Count - self.Number;
        _hasOldSoftware = world.Settings.HasOldSoftware && 100 * place < world.Settings.Rollout * world.Switches.Count;
    }

    public override void CheckInvariants()
    {
        _charges.CheckInvariants();
        _exchange?.CheckInvariants();
    }

    public override void OnStart(NodeContext context)
    {
        context.Emit(new NodeEvent(NodeEventKind.Counted, Text: PhoneEvents.Start));
        _charges.OnStart(context);
        if (_self.Number <= _world.Settings.Resets) context.SetTimer(FirstReset, Calm);
    }

    public override void OnMessage(NodeContext context, NodeId from, Message message)
    {
        if (_exchange is null) return;
        if (message is SipMessage sip) _exchange.OnMessage(context, from, sip);
        if (message is not TrunkMessage trunk) return;
        var isCall = trunk.Signal is TrunkSignal.Address or TrunkSignal.OfOthers;
        if (isCall && _hasOldSoftware && _map.IsDamagedBy(from, trunk.IsFirst, new TimeSpan(context.Clock.GetTimestamp())))
            Reset(context, isOwn: false);
        else if (trunk.Signal != TrunkSignal.OfOthers)
            _exchange.OnMessage(context, from, trunk);
    }

    public override void OnTimer(NodeContext context, TimerKey timer)
    {
        if (_charges.OnTimer(context, timer)) return;
        if (timer.Kind == FirstReset)
        {
            Reset(context, isOwn: true);
        }
        else if (timer.Kind == Return)
        {
            Invariant.Holds(_exchange is null, $"a switch has no calls during a reset: it has in reset {_resets}");
            _exchange = new Exchange(_world, _self, _charges, _resets);
            context.Emit(new NodeEvent(NodeEventKind.Counted, Text: PhoneEvents.Start));
            _crowd.Begin(context, _world.Switches);
        }
        else if (_exchange is not null && !Crowd.OnTimer(context, timer, _exchange))
        {
            _exchange.OnTimer(context, timer);
        }
    }

    public override void OnStorage(NodeContext context, in StorageCompletion completion) => _charges.OnStorage(context, completion);

    private void Reset(NodeContext context, bool isOwn)
    {
        _resets++;
        _exchange?.Stop();
        _charges.EndAll(context);
        (_exchange, _map) = (null, new StatusMap());
        Crowd.End(context, _world.Switches);
        context.Emit(new NodeEvent(NodeEventKind.Counted, isOwn ? 0 : _resets, Text: PhoneEvents.Reset));
        context.SetTimer(Return, context.Random.Between(ShortestReset, LongestReset));
    }
}
