using Faultline.Internet.Phone.Calls;
using Faultline.Internet.Phone.Wire;
using Faultline.Internet.Shared;

namespace Faultline.Internet.Phone.Trunks;

/// <summary>Receives calls from other switches.</summary>
internal interface ITrunkUser : ILegUser
{
    /// <summary>Called when another switch sends the number for a new call.</summary>
    void OnAddress(NodeContext context, Circuit circuit);

    /// <summary>Called when another switch does not answer.</summary>
    void OnSilence(NodeContext context, NodeId neighbour);
}

/// <summary>
/// The circuits between this switch and another one. Both ends must have the same call on each. Messages may get lost or come late: each
/// has the number of its call, and is sent again until the other switch has reacted.
/// </summary>
internal sealed class TrunkGroup
{
    private const int Forgotten = 512;

    /// <summary>The number of unanswered requests after which a switch counts as silent.</summary>
    private const int MaxSilence = 3;

    /// <summary>The number of times that a release is sent before the circuit is reused without an answer.</summary>
    private const int MaxReleases = 10;

    private static readonly TimerKind Check = new("check a circuit");
    private static readonly TimeSpan Again = TimeSpan.FromSeconds(1);

    private readonly PhoneSettings _settings;
    private readonly NodeId _self;
    private readonly long _firstTimer;
    private readonly ITrunkUser _user;
    private readonly Circuit[] _circuits;
    private readonly BoundedCache<int, bool> _over = new(Forgotten);

    /// <summary>Idle circuits.</summary>
    /// <param name="settings">The options.</param>
    /// <param name="self">This switch.</param>
    /// <param name="neighbour">The other one.</param>
    /// <param name="firstTimer">The first number for timers, which no other group has.</param>
    /// <param name="user">The user of the circuits, which accepts calls.</param>
    public TrunkGroup(PhoneSettings settings, NodeId self, NodeId neighbour, long firstTimer, ITrunkUser user)
    {
        (_settings, _self, Neighbour, _firstTimer, _user) = (settings, self, neighbour, firstTimer, user);
        _circuits = [.. Enumerable.Range(0, settings.Circuits).Select(number => new Circuit(this, number))];
        Idle = _circuits.Length;
    }

    public NodeId Neighbour { get; }

    /// <summary>The number of free circuits.</summary>
    public int Idle { get; private set; }

    /// <summary>See <see cref="Node.CheckInvariants"/>.</summary>
    public void CheckInvariants()
    {
        var idle = 0;
        foreach (var circuit in _circuits)
            if (circuit.Stage == CircuitStage.Idle)
                idle++;
        Invariant.Holds(Idle == idle, $"a circuit is free or has a call: {Idle} to {Neighbour} count as free, and {idle} are");
    }

    /// <summary>Whether a timer belongs to a group.</summary>
    public static bool Owns(TimerKey timer) => timer.Kind == Check;

    /// <summary>Whether a call may take one of the free circuits.</summary>
    /// <param name="idle">The number of free circuits.</param>
    /// <param name="reserved">The number of circuits reserved for calls on their direct route.</param>
    /// <param name="isDetour">Whether the call is on its alternative route.</param>
    /// <param name="isEmergency">Whether it may have any circuit.</param>
    public static bool Admits(int idle, int reserved, bool isDetour, bool isEmergency = false) =>
        idle > (isDetour && !isEmergency ? reserved : 0);

    /// <summary>Takes a free circuit for a call, and asks the other switch for its number.</summary>
    public Circuit Seize(NodeContext context, string called, string callId, bool isEmergency, bool isFirst)
    {
        Invariant.Holds(Idle > 0, $"a call is admitted only to a free circuit: there are {Idle} to {Neighbour}");

        // Each end starts with the circuits that it keeps if both seize one at the same time.
        var circuit = Array.Find(_circuits, one => one.Stage == CircuitStage.Idle && Keeps(one))
            ?? Array.FindLast(_circuits, static one => one.Stage == CircuitStage.Idle)!;
        var reference = 1 + context.Random.Below(int.MaxValue - 1);
        Take(context, circuit, isOutgoing: true, new TrunkMessage(TrunkSignal.Address, circuit.Number, reference)
        {
            Called = called,
            CallId = callId,
            IsEmergency = isEmergency,
            IsFirst = isFirst,
        });
        context.Send(Neighbour, circuit.Call);
        return circuit;
    }

    /// <summary>Reports the progress of a call to the other switch.</summary>
    public void Advance(NodeContext context, Circuit circuit, CircuitStage stage)
    {
        Invariant.Holds(
            circuit is { IsOutgoing: false, Stage: not CircuitStage.Idle } || _settings.Mistake == PhoneSettings.DoubleSeizure,
            $"progress goes back to the caller: circuit {circuit.Number} has no call from {Neighbour}");
        if (circuit.Stage >= stage) return;
        circuit.Stage = stage;
        TellStage(context, circuit);
    }

    /// <summary>Ends the call of a circuit.</summary>
    public void Release(NodeContext context, Circuit circuit, Cause cause)
    {
        if (circuit.Stage is CircuitStage.Idle or CircuitStage.Releasing) return;
        circuit.Call = new TrunkMessage(TrunkSignal.Release, circuit.Number, circuit.Call.Reference) { Cause = cause };
        (circuit.Stage, circuit.Silence) = (CircuitStage.Releasing, 0);
        context.Send(Neighbour, circuit.Call);
        CheckLater(context, circuit);
    }

    public void OnMessage(NodeContext context, TrunkMessage message)
    {
        if (message.Circuit >= _circuits.Length) return;
        var circuit = _circuits[message.Circuit];
        var isMine = circuit.Stage != CircuitStage.Idle && circuit.Call.Reference == message.Reference;
        if (isMine) (circuit.IsHeard, circuit.Silence) = (true, 0);
        switch (message.Signal)
        {
            case TrunkSignal.Address:
                OnAddress(context, circuit, message, isMine);
                break;
            case TrunkSignal.Release:
                _over.Set(message.Reference, true);
                context.Send(Neighbour, new TrunkMessage(TrunkSignal.Released, message.Circuit, message.Reference));
                if (isMine) Lose(context, circuit, message.Cause);
                break;
            case TrunkSignal.Released when isMine && circuit.Stage == CircuitStage.Releasing:
                if (_settings.Mistake == PhoneSettings.KeptCircuit) context.CancelTimer(Check, _firstTimer + circuit.Number);
                else Free(context, circuit);
                break;
            case TrunkSignal.Released or TrunkSignal.InUse:
                break;
            case var _ when isMine && circuit.Stage == CircuitStage.Releasing:
                context.Send(Neighbour, circuit.Call);
                break;
            case var _ when !isMine:
                Disown(context, message);
                break;
            case TrunkSignal.Query:
                context.Send(Neighbour, new TrunkMessage(TrunkSignal.InUse, message.Circuit, message.Reference));
                break;
            case TrunkSignal.Ringing when circuit is { IsOutgoing: true, Stage: CircuitStage.Calling }:
                circuit.Stage = CircuitStage.Ringing;
                _user.OnRinging(context, circuit);
                break;
            case TrunkSignal.Answer when circuit is { IsOutgoing: true, Stage: < CircuitStage.Answered }:
                circuit.Stage = CircuitStage.Answered;
                CheckLater(context, circuit);
                _user.OnAnswered(context, circuit);
                break;
        }
    }

    /// <summary>Takes a timer if it belongs to one of these circuits.</summary>
    public void OnTimer(NodeContext context, TimerKey timer)
    {
        var place = timer.Id - _firstTimer;
        if (place < 0 || place >= _circuits.Length) return;
        var circuit = _circuits[place];
        Invariant.Holds(circuit.Stage != CircuitStage.Idle, $"a free circuit has no timer: {circuit.Number} to {Neighbour} has one");
        circuit.Silence++;
        if (circuit.Stage == CircuitStage.Releasing)
        {
            if (circuit.Silence >= MaxReleases)
            {
                Free(context, circuit);
                return;
            }

            context.Send(Neighbour, circuit.Call);
        }
        else if (circuit.Silence > MaxSilence)
        {
            _user.OnSilence(context, Neighbour);
            Release(context, circuit, Cause.OutOfOrder);
            _user.OnEnded(context, circuit, Cause.OutOfOrder);
            return;
        }
        else
        {
            // Until the call is answered, its request is sent again: the reply shows its progress.
            var isOpen = circuit is { IsOutgoing: true, Stage: < CircuitStage.Answered };
            context.Send(Neighbour, isOpen ? circuit.Call : new TrunkMessage(TrunkSignal.Query, circuit.Number, circuit.Call.Reference));
        }

        CheckLater(context, circuit);
    }

    /// <summary>
    /// Whether this switch keeps a circuit that both ends have seized at the same time: one keeps the even circuits, the other the odd
    /// ones.
    /// </summary>
    private bool Keeps(Circuit circuit) => (circuit.Number % 2 == 0) == (_self < Neighbour);

    private void OnAddress(NodeContext context, Circuit circuit, TrunkMessage message, bool isMine)
    {
        if (isMine && !circuit.IsOutgoing && circuit.Stage != CircuitStage.Releasing)
        {
            TellStage(context, circuit);
            return;
        }

        if (_over.TryGet(message.Reference, out _))
        {
            Disown(context, message);
            return;
        }

        if (circuit is { IsOutgoing: true, IsHeard: false, Stage: CircuitStage.Calling })
        {
            if (Keeps(circuit)) return;
            if (_settings.Mistake != PhoneSettings.DoubleSeizure) Clear(context, circuit, Cause.CircuitTaken);
        }
        else if (circuit.Stage != CircuitStage.Idle)
        {
            // The other switch has forgotten the old call, or was told that it is over.
            Clear(context, circuit, Cause.Failed);
        }

        Invariant.Holds(
            circuit.Stage is CircuitStage.Idle or CircuitStage.Releasing || _settings.Mistake == PhoneSettings.DoubleSeizure,
            $"a circuit carries one call: {circuit.Number} to {Neighbour} is {circuit.Stage}");
        Take(context, circuit, isOutgoing: false, message);
        TellStage(context, circuit);
        _user.OnAddress(context, circuit);
    }

    /// <summary>Makes room for a call of the other switch. Meanwhile, no local call may take the circuit.</summary>
    private void Clear(NodeContext context, Circuit circuit, Cause cause)
    {
        var isOpen = circuit.Stage != CircuitStage.Releasing;
        _over.Set(circuit.Call.Reference, true);
        circuit.Stage = CircuitStage.Releasing;
        PhoneEvents.TellFree(context, Neighbour, circuit.Number);
        if (isOpen) _user.OnEnded(context, circuit, cause);
    }

    /// <summary>Ends a call that this switch does not have, or no longer has.</summary>
    private void Disown(NodeContext context, TrunkMessage message) =>
        context.Send(Neighbour, new TrunkMessage(TrunkSignal.Release, message.Circuit, message.Reference) { Cause = Cause.Failed });

    private void TellStage(NodeContext context, Circuit circuit)
    {
        var signal = circuit.Stage switch
        {
            CircuitStage.Calling => TrunkSignal.Complete,
            CircuitStage.Ringing => TrunkSignal.Ringing,
            _ => TrunkSignal.Answer,
        };
        context.Send(Neighbour, new TrunkMessage(signal, circuit.Number, circuit.Call.Reference));
    }

    private void Take(NodeContext context, Circuit circuit, bool isOutgoing, TrunkMessage call)
    {
        Invariant.Holds(!isOutgoing || circuit.Stage == CircuitStage.Idle, $"a switch seizes only free circuits: {circuit.Number} is not");
        if (circuit.Stage == CircuitStage.Idle) Idle--;
        (circuit.Stage, circuit.IsOutgoing, circuit.Call) = (CircuitStage.Calling, isOutgoing, call);
        (circuit.IsHeard, circuit.Silence) = (!isOutgoing, 0);
        PhoneEvents.TellTaken(context, Neighbour, circuit.Number, call.CallId);
        CheckLater(context, circuit);
    }

    /// <summary>Ends the local call on a circuit on which the other end no longer has one.</summary>
    private void Lose(NodeContext context, Circuit circuit, Cause cause)
    {
        var isOpen = circuit.Stage != CircuitStage.Releasing;
        Free(context, circuit);
        if (isOpen) _user.OnEnded(context, circuit, cause);
    }

    private void Free(NodeContext context, Circuit circuit)
    {
        Invariant.Holds(circuit.Stage != CircuitStage.Idle, $"a circuit is freed once: {circuit.Number} to {Neighbour} is free");
        _over.Set(circuit.Call.Reference, true);
        circuit.Stage = CircuitStage.Idle;
        Idle++;
        context.CancelTimer(Check, _firstTimer + circuit.Number);
        PhoneEvents.TellFree(context, Neighbour, circuit.Number);
    }

    private void CheckLater(NodeContext context, Circuit circuit)
    {
        var isUrgent = circuit.Stage == CircuitStage.Releasing || circuit is { IsOutgoing: true, Stage: < CircuitStage.Answered };
        if (isUrgent || _settings.Audit > TimeSpan.Zero)
            context.SetTimer(Check, isUrgent ? Again : _settings.Audit, _firstTimer + circuit.Number);
        else
            context.CancelTimer(Check, _firstTimer + circuit.Number);
    }
}
