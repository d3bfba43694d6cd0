using Faultline.Programs.Exchanges;
using Faultline.Programs.Machines;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Sessions;

/// <summary>Delays all data from one host to another, such as the stream from a database to its standby.</summary>
internal sealed class LinkHold : ICallTrap
{
    private readonly Machine _machine;
    private readonly NodeId _from, _to;
    private readonly List<Segment> _packets = [];
    private bool _isReleased;

    public LinkHold(Machine machine, NodeId from, NodeId to)
    {
        _machine = machine;
        _from = from;
        _to = to;
        machine.World.Messages.Install(
            (sender, receiver, message) => message is Segment segment && Holds(sender.Id, receiver.Id, segment));
    }

    public bool HasCaught => _packets.Count > 0;

    public void Release()
    {
        if (_isReleased) return;
        _isReleased = true;
        var receiver = NetworkStack.Of(_machine.World, _to);
        _machine.After(Machine.Microsecond, () => _packets.ForEach(packet => receiver.Receive(_from, packet)));
    }

    private bool Holds(NodeId sender, NodeId receiver, Segment segment)
    {
        if (_isReleased || (sender, receiver) != (_from, _to) || segment.Bytes.IsEmpty) return false;
        _packets.Add(segment);
        return true;
    }
}
