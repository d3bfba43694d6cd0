using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Transport;
using Microsoft.Win32.SafeHandles;

namespace Faultline.Programs.Live.Networks;

/// <summary>Carries the frames of a host's real kernel over the links of the world, with all their faults.</summary>
internal sealed class Wire : IWire, IDisposable
{
    private const int MaxFrame = 70_000, MaxAtOnce = 64;

    private readonly ProgramHost _host;
    private readonly SafeFileHandle _socket;
    private readonly Dictionary<ConnectionKey, WireEnd> _ends = [];
    private readonly byte[] _buffer = new byte[MaxFrame];

    /// <summary>Shows the requests of probes, which are the causes of calls; null if no fault asks for those.</summary>
    private readonly SafeFileHandle? _loopback;

    /// <summary>Connects the sandbox of a host, which has no network yet.</summary>
    public Wire(ProgramHost host, Doorbell bell)
    {
        (_host, _socket) = (host, Devices.Plug((KernelSandbox)host.Sandbox, host.Host.Id));
        TakeAddress();
        bell.Watch(_socket, Read);
        if (!host.Machine.World.Plan.Faults.Any(static fault => fault is CallFault)) return;
        _loopback = Devices.Loopback(host.Sandbox);
        bell.Watch(_loopback, Read);
    }

    public IEnumerable<IConnectionEnd> Ends => _ends.Values;

    public void TakeAddress() => Devices.SetAddress(_host.Sandbox, _host.Address);

    public void Deliver(NodeId from, IpPacket packet)
    {
        var frame = packet is Segment segment ? Follow(from, segment) : packet.Frame;
        if (frame is not null) _socket.Transfer(SystemCall.write, frame);
    }

    public void Dispose()
    {
        _socket.Dispose();
        _loopback?.Dispose();
    }

    private static SegmentKind KindOf(int flags) => (flags & TH_RST) != 0 ? SegmentKind.Reset
        : (flags & TH_SYN) != 0 ? (flags & TH_ACK) == 0 ? SegmentKind.Open : SegmentKind.Accept
        : (flags & TH_FIN) != 0 ? SegmentKind.End
        : SegmentKind.None;

    private void Read()
    {
        foreach (var frame in FramesOf(_loopback).Where(one => one.IsTcp && one.To.V4 == _host.Address))
            Follow(_host.Host.Id, SegmentOf(frame, _host.Host.Id));
        foreach (var frame in FramesOf(_socket).Where(_ => _host.Host.BlackOuts == 0))
        {
            if (frame.AskedAddress is { } asked) AnswerArp(frame, asked);
            else if (frame.IsIp && _host.Stack.FindHost(frame.To.V4) is { } peer) Send(frame, peer);
        }
    }

    private IEnumerable<Frame> FramesOf(SafeFileHandle? socket)
    {
        for (var i = 0; i < MaxAtOnce && socket?.Transfer(SystemCall.read, _buffer) is > 0 and var length; i++)
            yield return new Frame(_buffer[..(int)length]);
    }

    private void AnswerArp(Frame request, uint address)
    {
        if (_host.Stack.FindHost(address) is { } owner
            && NetworkStack.Of(_host.Machine.World, owner).Address == address)
            _socket.Transfer(SystemCall.write, request.ReplyOf(owner).Bytes);
    }

    private void Send(Frame frame, NodeId peer)
    {
        var (messages, from, to) = (_host.Machine.World.Messages, frame.From, frame.To);
        if (!frame.IsTcp)
        {
            messages.Say(_host.Host, peer, new Datagram(from.Port, to.Port, frame.Payload)
            {
                FromAddress = from.Address,
                ToAddress = to.Address,
                Frame = frame.Bytes,
                IsRefusal = !frame.IsUdp,
            });
            return;
        }

        var segment = SegmentOf(frame, peer);
        var end = _ends.GetValueOrDefault(new ConnectionKey(from, to));
        var arrival = messages.SayInOrder(_host.Host, peer, segment, end?.LastArrival ?? 0);
        end?.LastArrival = arrival;
        if (end?.State == TcpState.Close) _ends.Remove(end.Key);
    }

    /// <summary>Follows a frame that the kernel has sent.</summary>
    private Segment SegmentOf(Frame frame, NodeId peer)
    {
        var (key, kind) = (new ConnectionKey(frame.From, frame.To), KindOf(frame.Flags));
        var id = ((ulong)frame.Sequence << 32) | (uint)((key.Local.Port << 16) | key.Remote.Port);
        if (kind == SegmentKind.Open && _ends.GetValueOrDefault(key)?.Id != id)
        {
            _ends[key] = new WireEnd(_host, peer, key, id, isCaller: true);
            if (peer != _host.Host.Id) _host.Stack.Attempts++;
        }

        if (kind == SegmentKind.Accept) _host.Stack.OnAccepted(peer, key.Local.Port);
        var end = _ends.GetValueOrDefault(key);
        var (sequence, acknowledged) = end?.Send(frame, kind) ?? default;
        return new Segment(
            key.Local.Port, key.Remote.Port, end?.Id ?? 0, kind, sequence, acknowledged, frame.Window, frame.Payload)
        {
            FromAddress = key.Local.Address,
            ToAddress = key.Remote.Address,
            Frame = frame.Bytes,
        };
    }

    /// <summary>Follows a segment that reaches the kernel.</summary>
    /// <returns>Its frame; null if a fault has sent it for a connection that is gone.</returns>
    private byte[]? Follow(NodeId from, Segment segment)
    {
        var key = new ConnectionKey(segment.To(), segment.From());
        if (segment is { Kind: SegmentKind.Open, Frame: not null }
            && _ends.GetValueOrDefault(key)?.Id != segment.Connection)
            _ends[key] = new WireEnd(_host, from, key, segment.Connection, isCaller: false);
        if (!_ends.TryGetValue(key, out var end) || (segment.Frame is null && end.Id != segment.Connection))
            return segment.Frame;
        var frame = end.Receive(segment);
        if (end.State == TcpState.Close) _ends.Remove(key);
        return frame.Bytes;
    }
}
