using Faultline.Programs.Exchanges;
using Faultline.Programs.Machines;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Sessions;

/// <summary>Delays one call on its way, with all that its caller sends after it on the same connection.</summary>
internal sealed class CallHold : ICallTrap
{
    private readonly Machine _machine;
    private readonly CallPoint _point;
    private readonly List<Segment> _packets = [];
    private ulong? _connection;
    private int _seen;
    private bool _isReleased;

    public CallHold(Machine machine, CallPoint point)
    {
        _machine = machine;
        _point = point;
        machine.Calls.Called += OnCalled;
        machine.World.Messages.Install((from, _, message) => message is Segment segment && Holds(from.Id, segment));
    }

    public bool HasCaught => _connection is not null;

    public void Release()
    {
        if (_isReleased) return;
        _isReleased = true;
        var callee = NetworkStack.Of(_machine.World, _point.Callee);
        _machine.After(Machine.Microsecond, () => _packets.ForEach(packet => callee.Receive(_point.Caller, packet)));
    }

    private void OnCalled(TrackedCall tracked)
    {
        if (!_isReleased && _point.Fits(tracked.Site) && ++_seen == _point.Occurrence)
            _connection = tracked.Call.Connection;
    }

    private bool Holds(NodeId sender, Segment segment)
    {
        if (_isReleased || sender != _point.Caller || segment.Connection != _connection || segment.IsBare) return false;
        _packets.Add(segment);
        return true;
    }
}
