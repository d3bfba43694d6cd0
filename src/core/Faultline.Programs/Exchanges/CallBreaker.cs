using Faultline.Programs.Machines;
using Faultline.Programs.Protocols;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Transport;
using Faultline.Simulation.Worlds;

namespace Faultline.Programs.Exchanges;

/// <summary>Injects a <see cref="CallFault"/>. It hears of each call before the packets of that call leave.</summary>
internal sealed class CallBreaker : ICallTrap
{
    private static readonly TimeSpan Downtime = TimeSpan.FromSeconds(3);

    private static readonly byte[] ServiceUnavailable =
        "HTTP/1.1 503 Service Unavailable\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"u8.ToArray();

    private static readonly byte[] TooManyRequests =
        "HTTP/1.1 429 Too Many Requests\r\nRetry-After: 1\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"u8
            .ToArray();

    private readonly Machine _machine;
    private readonly CallFault _fault;
    private readonly FaultEffect _effect;

    /// <summary>The calls whose responses it waits for.</summary>
    private readonly List<TrackedCall> _awaited = [];

    /// <summary>The connections that lose all packets, each with whether its ends are still to be reset.</summary>
    private readonly Dictionary<ulong, bool> _cut = [];

    /// <summary>The calls whose responses are late, with the packets of these.</summary>
    private readonly List<(TrackedCall Call, List<Segment> Packets)> _held = [];

    private TrackedCall? _struck;
    private int _left;

    public CallBreaker(Machine machine, CallFault fault, FaultEffect effect)
    {
        (_machine, _fault, _effect, _left) = (machine, fault, effect, fault.Times ?? 1);
        machine.Calls.Called += OnCalled;
        machine.Conversations.Responded += OnResponded;
        World.Messages.Install(Drops);
    }

    /// <summary>Gets or sets the number of fitting calls that still pass before one is broken.</summary>
    public int Skips { get; set; }

    /// <summary>Gets whether a response is lost by an orderly close, as at a proxy, instead of a reset.</summary>
    public bool ClosesInOrder { get; init; }

    /// <summary>Gets whether the caller also crashes when its request is lost.</summary>
    public bool CrashesCaller { get; init; }

    /// <summary>Gets the last call that it has broken; null for none.</summary>
    public RemoteCall? Broken => _struck?.Call;

    public bool HasCaught => _struck is not null;

    private World World => _machine.World;

    /// <summary>Kills a node, and starts it again a few seconds later.</summary>
    public static void Crash(Machine machine, NodeId node, FaultEffect effect)
    {
        var world = machine.World;
        var crash = new CrashFault { Start = world.Now, End = world.Now + Downtime, Nodes = [node] };
        machine.After(Downtime.Ticks * Machine.Tick, world.Begin(crash, effect));
    }

    void ICallTrap.Release() => Heal();

    /// <summary>Breaks no more calls, and delivers what is late.</summary>
    public void Heal()
    {
        _left = 0;
        _awaited.Clear();
        while (_held.Count > 0) Release(0);
    }

    private void OnCalled(TrackedCall tracked)
    {
        var (call, site, cause) = tracked;
        if (_held.FindIndex(
            one => one.Call.Call.Connection == call.Connection && HasGivenUp(one.Call)) is >= 0 and var late)
            Release(late);
        if (site.Caller != _fault.Node || site.Callee != _fault.Peer) return;
        if (_fault.Call is null ? call.IsSetup : site.Name != _fault.Call) return;
        if (cause is not null && cause == _struck?.Cause && call.Text == _struck.Call.Text) _effect.IsRepeated = true;
        if (_left == 0 || (_fault.During ?? site.During) != site.During || !Fits(call)) return;
        if (Skips-- > 0) return;
        _left--;
        if (call.ExpectsResponse
            && _fault.Failure is not (CallFailure.LostRequest or CallFailure.Unavailable or CallFailure.RateLimited))
            _awaited.Add(tracked);
        else
            Strike(tracked);
    }

    private bool Fits(RemoteCall call) => _fault.Failure switch
    {
        CallFailure.Unavailable or CallFailure.RateLimited =>
            call is { Protocol: ProtocolNames.Http, Witness: null or { IsCallee: true } },
        CallFailure.LostResponse or CallFailure.LateResponse => call.ExpectsResponse,
        _ => true,
    };

    private bool HasGivenUp(TrackedCall call) => !_machine.Calls.Open.Contains(call.Cause);

    private void OnResponded(RemoteCall call)
    {
        if (_awaited.Find(one => one.Call == call) is { } tracked && _awaited.Remove(tracked)) Strike(tracked);
    }

    private void Strike(TrackedCall tracked)
    {
        var call = tracked.Call;
        if (_struck is null && _fault.Settle is { } time) ClientPause.Begin(_machine, time, _effect);
        _struck = tracked;
        _effect.Add(EffectUnit.CallsBroken, 1);
        switch (_fault.Failure)
        {
            case CallFailure.LostResponse when ClosesInOrder:
                _cut.TryAdd(call.Connection, false);
                _machine.After(Machine.Second / 1000, () => Close(call, lastBytes: []));
                break;
            case CallFailure.LostRequest or CallFailure.LostResponse:
                _cut.TryAdd(call.Connection, true);
                if (CrashesCaller) _machine.After(0, Crash);
                break;
            case CallFailure.LateResponse:
                _held.Add((tracked, []));
                break;
            case CallFailure.Unavailable or CallFailure.RateLimited:
                var refusal = _fault.Failure == CallFailure.Unavailable ? ServiceUnavailable : TooManyRequests;
                _cut.TryAdd(call.Connection, false);
                _machine.After(Machine.Second / 1000, () => Close(call, call.Witness?.Forge(refusal) ?? refusal));
                break;
            case CallFailure.CallerCrash:
                // The request of a call without a response must have left.
                _machine.After(call.ExpectsResponse ? 0 : Machine.Microsecond, Crash);
                break;
        }
    }

    private void Crash() => Crash(_machine, _fault.Node, _effect);

    /// <summary>Responds as a proxy in front of the callee would, and ends the connection.</summary>
    private void Close(RemoteCall call, byte[] lastBytes)
    {
        if (_machine.Calls.EndOf(call.Caller, call) is not { } end) return;
        var reset = PathReset.SegmentOf(end).Refusal();
        Deliver(call.Caller, call.Callee, reset with
        {
            Kind = SegmentKind.End,
            Sequence = end.Received,
            Acknowledged = end.Sent,
            Window = ushort.MaxValue,
            Bytes = lastBytes,
        });
        Deliver(call.Callee, call.Caller, reset.Refusal());
    }

    private void Release(int place)
    {
        var packets = _held[place].Packets;
        _held.RemoveAt(place);
        _machine.After(Machine.Microsecond, () => packets.ForEach(one => Deliver(_fault.Node, _fault.Peer, one)));
    }

    private void Deliver(NodeId to, NodeId from, Segment segment)
    {
        if (World.Hosts[to].BlackOuts == 0) NetworkStack.Of(World, to).Receive(from, segment);
    }

    private bool Drops(Host from, Host to, Message message)
    {
        if (message is not Segment segment) return false;
        if (_cut.TryGetValue(segment.Connection, out var isOpen))
        {
            if (isOpen) PathReset.Send(World, from, to, segment);
            _cut[segment.Connection] = false;
            return true;
        }

        if (from.Id != _fault.Peer || (segment.Bytes.IsEmpty && segment.Kind != SegmentKind.End)) return false;
        var packets = _held.Find(one => one.Call.Call.Connection == segment.Connection).Packets;
        packets?.Add(segment);
        return packets is not null;
    }
}
