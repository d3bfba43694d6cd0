using System.Globalization;
using Faultline.Internet.Phone.Calls;
using Faultline.Internet.Phone.Wire;
using Faultline.Model.Operations;

namespace Faultline.Internet.Phone.Users;

/// <summary>A phone with several lines, and its user, who calls, answers, loses patience and hangs up.</summary>
internal sealed class PhoneNode : Node, ISipUser
{
    private static readonly TimerKind RegisterAgain = new("tell the switch where the phone is");
    private static readonly TimerKind PickUp = new("pick up");
    private static readonly TimerKind LosePatience = new("lose patience");
    private static readonly TimerKind HangUp = new("hang up");
    private static readonly TimerKind Redial = new("dial again");

    private static readonly TimeSpan RegisterEvery = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan RedialAfter = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan LoadValidity = TimeSpan.FromMilliseconds(500);
    private static readonly (TimeSpan Least, TimeSpan Most) PickUpAfter = (TimeSpan.FromMilliseconds(500), TimeSpan.FromSeconds(5));
    private static readonly (TimeSpan Least, TimeSpan Most) Patience = (TimeSpan.FromSeconds(3), TimeSpan.FromSeconds(20));
    private static readonly Chance Declines = Chance.Percent(5);

    private readonly PhoneWorld _world;
    private readonly NodeId _self;
    private readonly NodeId _switch;
    private readonly SipAgent _agent;
    private readonly Dictionary<long, SipCall> _calls = [];
    private readonly Dictionary<long, Dialled> _dialled = [];
    private readonly Dictionary<long, Dialled> _redials = [];
    private (int Percent, TimeSpan Until) _load;
    private long _last;

    public PhoneNode(PhoneWorld world, NodeId self)
    {
        (_world, _self, _switch) = (world, self, world.SwitchOf(self));
        _agent = new SipAgent(world, self, refreshes: false, 0, this);
    }

    public override void OnStart(NodeContext context)
    {
        context.Emit(new NodeEvent(NodeEventKind.Counted, Text: PhoneEvents.Start));
        Register(context);
    }

    public override void OnMessage(NodeContext context, NodeId from, Message message)
    {
        if (message is SipMessage sip) _agent.OnMessage(context, from, sip);
    }

    public override void OnRequest(NodeContext context, in ClientRequest request)
    {
        var call = (PlaceCall)request.Operation;
        Dial(context, new Dialled(request.Id, call.Number, TimeSpan.FromSeconds(call.Seconds), _world.Settings.Redials));
    }

    public override void OnTimer(NodeContext context, TimerKey timer)
    {
        if (_agent.OnTimer(context, timer)) return;
        if (timer.Kind == RegisterAgain)
        {
            Register(context);
        }
        else if (timer.Kind == Redial)
        {
            if (_redials.Remove(timer.Id, out var again)) Dial(context, again);
        }
        else if (_calls.TryGetValue(timer.Id, out var call))
        {
            if (timer.Kind == PickUp) OnPickUp(context, call);
            else End(context, call, Cause.HungUp, isOwn: true);
        }
    }

    void ISipUser.OnInvite(NodeContext context, SipCall call)
    {
        if (_calls.Count >= _world.Settings.Lines)
        {
            call.Release(context, Cause.Busy);
            return;
        }

        _calls.Add(call.Number, call);
        PhoneEvents.Tell(context, PhoneEvents.Rings, call.Id);
        call.Ring(context);
        context.SetTimer(PickUp, context.Random.Between(PickUpAfter.Least, PickUpAfter.Most), call.Number);
    }

    SipResponse ISipUser.OnRegister(NodeContext context, NodeId from, SipRequest request) => request.Reply(SipCodes.NotAllowed, "");

    void ISipUser.OnConfirmed(NodeContext context, SipCall call) => PhoneEvents.Tell(context, PhoneEvents.Confirmed, call.Id);

    void ISipUser.OnLoad(NodeContext context, SipResponse response)
    {
        if (int.TryParse(response.Vias[0]["oc"], NumberStyles.None, CultureInfo.InvariantCulture, out var percent))
            _load = (percent, Now(context) + LoadValidity);
    }

    void ILegUser.OnRinging(NodeContext context, ILeg leg) => Hear(context, (SipCall)leg, new CallProgress("ringing"));

    void ILegUser.OnAnswered(NodeContext context, ILeg leg)
    {
        var call = (SipCall)leg;
        Hear(context, call, new CallProgress("answered"));
        PhoneEvents.Tell(context, PhoneEvents.Connected, call.Id);
        context.CancelTimer(LosePatience, call.Number);
        if (_dialled.TryGetValue(call.Number, out var dialled)) context.SetTimer(HangUp, dialled.Talk, call.Number);
    }

    void ILegUser.OnEnded(NodeContext context, ILeg leg, Cause cause) => End(context, (SipCall)leg, cause, isOwn: false);

    private static TimeSpan Now(NodeContext context) => new(context.Clock.GetTimestamp());

    private void Register(NodeContext context)
    {
        _agent.Register(context, _switch, "sip:" + _world.HostOf(_switch), _world.NumberOf(_self));
        context.SetTimer(RegisterAgain, RegisterEvery);
    }

    private void Dial(NodeContext context, Dialled dialled)
    {
        var (percent, until) = _load;
        var isEmergency = dialled.Number == PhoneWorld.Emergency;
        if (!isEmergency && Now(context) < until && context.Random.Happens(Chance.Percent(percent)))
        {
            if (dialled.Request is { } request)
                context.Abandon(request, OperationOutcome.Fail, "the switch has asked phones to hold calls back");
            return;
        }

        var id = $"{context.Random.NextUInt64():x}@{_world.HostOf(_self)}";
        var uri = $"sip:{dialled.Number}@{_world.HostOf(_switch)}";
        var call = _agent.Call(context, _switch, uri, _world.NumberOf(_self), id, isEmergency);
        _calls.Add(call.Number, call);
        _dialled.Add(call.Number, dialled with { At = Now(context) });
        PhoneEvents.Tell(context, PhoneEvents.Dials, id);
        context.SetTimer(LosePatience, context.Random.Between(Patience.Least, Patience.Most), call.Number);
    }

    /// <summary>Reports the first progress of a call to its caller.</summary>
    private void Hear(NodeContext context, SipCall call, OperationResult? result, Cause cause = default)
    {
        if (!_dialled.TryGetValue(call.Number, out var dialled) || dialled.HasHeard) return;
        PhoneEvents.Tell(context, PhoneEvents.Heard, call.Id, (long)(Now(context) - dialled.At).TotalMilliseconds);
        if (dialled.Request is { } request)
        {
            if (result is not null) context.Complete(request, result);
            else context.Abandon(request, OperationOutcome.Fail, $"{Causes.ToCode(cause)} {SipCodes.ReasonOf(Causes.ToCode(cause))}");
        }

        _dialled[call.Number] = dialled with { HasHeard = true, Request = null };
    }

    private void OnPickUp(NodeContext context, SipCall call)
    {
        Invariant.Holds(call.Stage == SipCallStage.Ringing, $"only a ringing phone is picked up: {call.Id} is {call.Stage}");
        if (context.Random.Happens(Declines))
        {
            End(context, call, Cause.Declined, isOwn: true);
            return;
        }

        PhoneEvents.Tell(context, PhoneEvents.Connected, call.Id);
        call.Answer(context);
    }

    private void End(NodeContext context, SipCall call, Cause cause, bool isOwn)
    {
        if (!_calls.Remove(call.Number)) return;
        foreach (var kind in (TimerKind[])[PickUp, LosePatience, HangUp]) context.CancelTimer(kind, call.Number);
        if (isOwn) call.Release(context, cause);
        Invariant.Holds(call.Stage == SipCallStage.Ended, $"a line is free only after its call: {call.Id} is {call.Stage}");
        var isAnswer = cause is Cause.Busy or Cause.Declined;
        if (_dialled.TryGetValue(call.Number, out var dialled))
        {
            // A caller that hangs up without having heard anything was not served.
            var progress = isAnswer ? new CallProgress(cause == Cause.Busy ? "busy" : "declined") : null;
            Hear(context, call, progress, isOwn ? Cause.TimedOut : cause);
            _dialled.Remove(call.Number);
            if (dialled.Redials > 0 && !isOwn && (cause == Cause.Busy || Causes.IsOfTheWay(cause)))
            {
                _redials.Add(++_last, dialled with { Request = null, HasHeard = false, Redials = dialled.Redials - 1 });
                context.SetTimer(Redial, RedialAfter, _last);
            }
        }

        PhoneEvents.TellOver(context, call.Id, cause);
    }

    /// <summary>A number that the user has dialled.</summary>
    /// <param name="Request">The operation that waits for a first sign; null if none does.</param>
    /// <param name="Number">The number.</param>
    /// <param name="Talk">The duration of the conversation.</param>
    /// <param name="Redials">The number of times that the user redials if the line is busy.</param>
    private sealed record Dialled(long? Request, string Number, TimeSpan Talk, int Redials)
    {
        public TimeSpan At { get; init; }

        public bool HasHeard { get; init; }
    }
}
