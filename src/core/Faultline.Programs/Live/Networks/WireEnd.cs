using Faultline.Programs.Machines;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Live.Networks;

/// <summary>One end of a real TCP connection, as its segments show it.</summary>
internal sealed class WireEnd(ProgramHost host, NodeId peer, ConnectionKey key, ulong id, bool isCaller)
    : IConnectionEnd
{
    private IStreamTap? _tap;
    private long _acknowledged, _heardAt = host.Stack.Now;

    /// <summary>The sequence numbers of its own first byte, and of the other end's.</summary>
    private (uint Own, uint Other) _first;

    public ulong Id => id;

    public NodeId Peer => peer;

    public ConnectionKey Key => key;

    public bool IsCaller => isCaller;

    public TcpState State { get; private set; } = isCaller ? TcpState.SynSent : TcpState.SynRecv;

    public bool HasOwner => State is TcpState.SynSent or TcpState.Established or TcpState.CloseWait;

    public long Received { get; private set; }

    public long Sent { get; private set; }

    public bool HasUnread => Row?.HasUnread == true;

    public long Silence => host.Stack.Now - _heardAt;

    /// <summary>Gets or sets when its last segment arrives, which the next one does not overtake.</summary>
    public long LastArrival { get; set; }

    private KernelSocket? Row => KernelSocket.AllOf(host).Find(row => row.Is(this));

    public bool WouldNoticeLoss(TimeSpan within) => Row?.Timer is var (kind, time)
        && (kind == KernelSocket.Retransmission || (kind == KernelSocket.KeepAlive && time <= within));

    /// <summary>Its kernel has sent a frame.</summary>
    /// <returns>The places of the frame's first byte and of its acknowledgement, from 0 in their streams.</returns>
    public (long Sequence, long Acknowledged) Send(Frame frame, SegmentKind kind)
    {
        if (kind is SegmentKind.Open or SegmentKind.Accept)
        {
            _first.Own = frame.Sequence + 1;
            _tap ??= host.Stack.Tap?.Invoke(host.Host.Id, this);
            if (State == TcpState.SynRecv) State = TcpState.Established;
            return (0, 0);
        }

        var sequence = Near(Sent, frame.Sequence - _first.Own);
        var bytes = frame.Payload.Span;
        if (sequence <= Sent && Sent < sequence + bytes.Length)
        {
            var fresh = bytes[(int)(Sent - sequence)..];
            Sent += fresh.Length;
            _tap?.Take(fresh, _acknowledged);
        }

        if ((frame.Flags & TH_ACK) != 0)
            Received = Math.Max(Received, Near(Received, frame.Acknowledged - _first.Other));
        Follow(kind, TcpState.FinWait1, TcpState.CloseWait);
        return (sequence, Received);
    }

    /// <summary>A segment is about to reach its kernel.</summary>
    /// <returns>Its frame, which is made here if a fault has sent it.</returns>
    public Frame Receive(Segment segment)
    {
        var (sequence, acknowledged) = segment.Kind == SegmentKind.Reset
            ? (Received, Sent)
            : (segment.Sequence, segment.Acknowledged);
        var frame = segment.Frame is { } real ? new Frame(real)
            : Frame.Of(peer, host.Host.Id, segment, _first.Other + (uint)sequence, _first.Own + (uint)acknowledged);
        (_heardAt, _acknowledged) = (host.Stack.Now, Math.Max(_acknowledged, Math.Min(Sent, acknowledged)));
        if (segment.Kind is SegmentKind.Open or SegmentKind.Accept) _first.Other = frame.Sequence + 1;
        if (segment.Kind == SegmentKind.Accept && State == TcpState.SynSent) State = TcpState.Established;
        if (sequence <= Received)
            Received = Math.Max(Received, sequence + segment.Bytes.Length + (segment.Kind == SegmentKind.End ? 1 : 0));
        Follow(segment.Kind, TcpState.CloseWait, TcpState.FinWait1);
        return frame;
    }

    /// <summary>Gets the number next to a known one that has these low 32 bits.</summary>
    private static long Near(long known, uint low) => known + (int)(low - (uint)known);

    private void Follow(SegmentKind kind, TcpState afterEnd, TcpState afterOtherEnd)
    {
        if (kind == SegmentKind.Reset || (kind == SegmentKind.End && State == afterOtherEnd)) State = TcpState.Close;
        else if (kind == SegmentKind.End) State = afterEnd;
        if (State is not (TcpState.Close or TcpState.FinWait1)) return;
        _tap?.End();
        _tap = null;
    }
}
