using Faultline.Internet.Phone.Calls;
using Faultline.Internet.Phone.Charges;
using Faultline.Internet.Phone.Trunks;
using Faultline.Internet.Phone.Wire;
using Faultline.Internet.Shared;

namespace Faultline.Internet.Phone.Switches;

/// <summary>The state that a switch loses in a reset: the locations of its phones, its circuits, and the calls that it connects.</summary>
internal sealed class Exchange : ISipUser, ITrunkUser
{
    /// <summary>The number of routes that a call tries: the direct one and one through a third switch. Emergency calls try more.</summary>
    private const int Ways = 2;
    private const int EmergencyWays = 8;
    private const int BusyNumbers = 1000;

    private readonly PhoneWorld _world;
    private readonly NodeId _self;
    private readonly ChargeBook _charges;
    private readonly SipAgent _agent;
    private readonly SetupQueue _queue;
    private readonly Neighbours _neighbours;
    private readonly SortedDictionary<NodeId, TrunkGroup> _groups = [];
    private readonly Dictionary<ILeg, SwitchedCall> _calls = [];
    private readonly Registrar _phones;
    private readonly BoundedCache<string, TimeSpan> _busy = new(BusyNumbers);
    private readonly HashSet<NodeId> _untold;
    private TrunkGroup? _current;
    private bool _hasEnded;

    /// <summary>A switch that starts.</summary>
    /// <param name="world">The others.</param>
    /// <param name="self">This switch.</param>
    /// <param name="charges">The callers' charges, which survive a reset.</param>
    /// <param name="life">The number of resets so far. Timers of earlier lives must not reach this one.</param>
    public Exchange(PhoneWorld world, NodeId self, ChargeBook charges, int life)
    {
        (_world, _self, _charges) = (world, self, charges);
        var firstNumber = (long)life << 40;
        _agent = new SipAgent(world, self, refreshes: true, firstNumber, this);
        _phones = new Registrar(world);
        _queue = new SetupQueue(world.Settings, firstNumber, SetUp);
        _neighbours = new Neighbours(world.Settings.HoldsDown);
        foreach (var other in world.Switches.Where(other => other != self))
        {
            var firstTimer = firstNumber + ((long)other.Number * PhoneSettings.MaxCircuits);
            _groups.Add(other, new TrunkGroup(world.Settings, self, other, firstTimer, this));
        }

        _untold = life == 0 ? [] : [.. _groups.Keys];
    }

    /// <summary>See <see cref="Node.CheckInvariants"/>. Of the circuits, only those of the present step can have changed.</summary>
    public void CheckInvariants() => _current?.CheckInvariants();

    /// <summary>Ends this life of the switch, which resets itself: nothing of it may happen later.</summary>
    public void Stop() => _hasEnded = true;

    /// <summary>Whether the next call to another switch is the first one since this one has reset itself.</summary>
    public bool IsFirstCall(NodeId neighbour) => _untold.Remove(neighbour);

    public void OnMessage(NodeContext context, NodeId from, SipMessage message) => _agent.OnMessage(context, from, message);

    public void OnMessage(NodeContext context, NodeId from, TrunkMessage message)
    {
        if (_groups.TryGetValue(from, out _current)) _current.OnMessage(context, message);
    }

    public void OnTimer(NodeContext context, TimerKey timer)
    {
        if (_agent.OnTimer(context, timer) || _queue.OnTimer(context, timer) || !TrunkGroup.Owns(timer)) return;
        var neighbour = new NodeId((int)((timer.Id & uint.MaxValue) / PhoneSettings.MaxCircuits));
        if (_groups.TryGetValue(neighbour, out _current)) _current.OnTimer(context, timer);
    }

    void ISipUser.OnInvite(NodeContext context, SipCall leg)
    {
        var user = SipParty.UserOf(leg.Invite!.Request.Uri);
        var called = user == "service" ? PhoneWorld.Machine : user;
        Take(context, new SwitchedCall(leg, leg.Id, called)
        {
            IsEmergency = user == PhoneWorld.Emergency,
            Hops = leg.Invite!.Request.Hops,
        });
    }

    void ITrunkUser.OnAddress(NodeContext context, Circuit circuit) => Take(
        context, new SwitchedCall(circuit, circuit.Call.CallId, circuit.Call.Called) { IsEmergency = circuit.Call.IsEmergency });

    SipResponse ISipUser.OnRegister(NodeContext context, NodeId from, SipRequest request) => _phones.Register(from, request, Now(context));

    string ISipUser.LoadFor(NodeContext context) => _queue.Load;

    void ITrunkUser.OnSilence(NodeContext context, NodeId neighbour) => _neighbours.OnSilence(neighbour, Now(context));

    void ILegUser.OnRinging(NodeContext context, ILeg leg)
    {
        if (!_calls.TryGetValue(leg, out var call) || call.IsRinging) return;
        Invariant.Holds(leg == call.Callee, $"only the current route of a call rings: not in {call.Id}");
        call.IsRinging = true;
        call.Caller.Ring(context);
    }

    void ILegUser.OnAnswered(NodeContext context, ILeg leg)
    {
        if (!_calls.TryGetValue(leg, out var call)) return;
        Invariant.Holds(leg == call.Callee && !call.IsOver, $"only the current route of an open call answers: not in {call.Id}");
        (call.IsAnswered, call.AnsweredAt) = (true, context.Clock.GetTimestamp());
        if (call.Caller is not SipCall || call.IsEmergency)
        {
            if (call.Caller is SipCall) PhoneEvents.Tell(context, PhoneEvents.Unpaid, call.Id);
            call.Caller.Answer(context);
            return;
        }

        // A call that could be lost is not connected. On another route, the phone may answer it again.
        if (call.Charge is null && _world.Settings.Mistake != PhoneSettings.LateCharge) BeginCharge(context, call);
        WhenSafe(context, context =>
        {
            if (!call.IsOver) call.Caller.Answer(context);
        });
    }

    void ILegUser.OnEnded(NodeContext context, ILeg leg, Cause cause)
    {
        if (!_calls.Remove(leg, out var call)) return;
        if (leg == call.Caller)
        {
            call.Callee?.Release(context, cause);
            End(context, call);
            return;
        }

        call.Callee = null;
        if (leg is SipCall && Causes.IsOfTheWay(cause) && !call.IsRinging) cause = Cause.PhoneOutOfOrder;
        if (cause == Cause.Busy) _busy.Set(call.Called, Now(context) + _world.Settings.Gap);
        if (call.IsRinging || !Causes.IsOfTheWay(cause))
        {
            Refuse(context, call, cause);
            return;
        }

        // Back to this switch, which knows another way. A circuit that the other side took was no try.
        if (cause == Cause.CircuitTaken) call.Tries--;
        Route(context, call);
    }

    private static TimeSpan Now(NodeContext context) => new(context.Clock.GetTimestamp());

    private void Take(NodeContext context, SwitchedCall call)
    {
        _calls[call.Caller] = call;
        var isGapped = !call.IsEmergency && call.Caller is SipCall && _busy.TryGet(call.Called, out var until) && Now(context) < until;
        if (isGapped) Refuse(context, call, Cause.Busy);
        else if (!_queue.TryAdd(context, call)) Refuse(context, call, Cause.Congestion);
    }

    private void SetUp(NodeContext context, SwitchedCall call)
    {
        if (call.IsOver) return;
        var home = _world.SwitchOf(call.Called);
        if (home == _self && call.Called is PhoneWorld.Emergency or PhoneWorld.Machine)
        {
            var machine = new MachineLeg(call.Id);
            Join(call, machine);
            machine.Answer(context);
            ((ILegUser)this).OnRinging(context, machine);
            ((ILegUser)this).OnAnswered(context, machine);
        }
        else if (_phones.Find(call.Called, Now(context)) is { } phone)
        {
            // Phones that forward calls to each other would do so for ever.
            if (call.Hops == 0)
            {
                Refuse(context, call, Cause.RoutingError);
                return;
            }

            var caller = call.Caller is SipCall sip ? SipParty.UserOf(sip.Remote.Uri) : "anonymous";
            Join(call, _agent.Call(context, phone.Phone, phone.Uri, caller, call.Id, call.IsEmergency, call.Hops - 1));
        }
        else if (home.IsNone || home == _self)
        {
            Refuse(context, call, home.IsNone ? Cause.UnknownNumber : Cause.Absent);
        }
        else
        {
            Route(context, call);
        }
    }

    /// <summary>
    /// Sends a call on its next way: first the direct one, then one through a third switch, which must reach the number directly.
    /// </summary>
    private void Route(NodeContext context, SwitchedCall call)
    {
        var home = _world.SwitchOf(call.Called);
        var isFromOther = call.Caller is Circuit;
        var ways = isFromOther || !_world.Settings.HasDetours ? 1 : call.IsEmergency ? EmergencyWays : Ways;
        while (call.Tries < ways)
        {
            var next = call.Tries++ == 0 ? home : DrawThird(context, home);
            if (next.IsNone || (next != home && !_neighbours.IsUp(next, Now(context)))) continue;
            if (next == home && !isFromOther && !_neighbours.IsUp(home, Now(context)) && _world.Settings.HasDetours) continue;
            var isDetour = isFromOther || next != home;
            var group = _groups[next];
            if (!TrunkGroup.Admits(group.Idle, _world.Settings.Reserved, isDetour, call.IsEmergency)) continue;
            Join(call, group.Seize(context, call.Called, call.Id, call.IsEmergency, IsFirstCall(next)));
            return;
        }

        Refuse(context, call, Cause.NoCircuit);
    }

    private NodeId DrawThird(NodeContext context, NodeId home)
    {
        var others = _groups.Keys.Where(other => other != home).ToArray();
        return others.Length == 0 ? default : context.Random.Pick(others);
    }

    private void Join(SwitchedCall call, ILeg callee)
    {
        Invariant.Holds(call is { Callee: null, IsOver: false }, $"a call has one route at a time until it ends: not {call.Id}");
        call.Callee = callee;
        _calls[callee] = call;
    }

    private void Refuse(NodeContext context, SwitchedCall call, Cause cause)
    {
        call.Caller.Release(context, cause);
        End(context, call);
    }

    private void End(NodeContext context, SwitchedCall call)
    {
        Invariant.Holds(!call.IsOver, $"a call ends and is charged once: not {call.Id}");
        call.IsOver = true;
        _calls.Remove(call.Caller);
        if (call.Callee is not null) _calls.Remove(call.Callee);
        var isDue = call.IsAnswered || (call.IsRinging && _world.Settings.Mistake == PhoneSettings.ChargedRinging);
        if (!isDue || call.IsEmergency || call.Caller is not SipCall) return;
        if (call.Charge is null) BeginCharge(context, call);
        _charges.End(context, call.Charge!, context.Clock.GetElapsedTime(call.AnsweredAt));
    }

    private void BeginCharge(NodeContext context, SwitchedCall call)
    {
        call.Charge = Charge.Create(((SipCall)call.Caller).Remote.Uri, call.Called, context.Clock.GetUtcNow(), call.Id);
        _charges.Begin(context, call.Charge);
    }

    public void WhenSafe(NodeContext context, Action<NodeContext> then) => _charges.WhenDurable(context, context =>
    {
        if (!_hasEnded) then(context);
    });
}
