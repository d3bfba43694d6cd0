namespace Faultline.Systems.Streams;

/// <summary>The states of a connection (RFC 9293, section 3.3.2). Listening ports are not connections here.</summary>
internal enum ConnectionState
{
    SynSent,
    SynReceived,
    Established,
    FinWait1,
    FinWait2,
    CloseWait,
    Closing,
    LastAck,
    TimeWait,
    Closed,
}

/// <summary>Identifies a connection on a host.</summary>
/// <param name="Peer">The peer.</param>
/// <param name="LocalPort">The local port.</param>
/// <param name="PeerPort">The peer's port.</param>
internal readonly record struct ConnectionKey(NodeId Peer, int LocalPort, int PeerPort);

/// <summary>One end of a bidirectional stream: the state machine of a connection.</summary>
/// <remarks>
/// It is a pure state machine: it receives segments and the time, and records segments to send and timers to set. Call <see cref="Flush"/>
/// after every change, to send what can be sent.
/// </remarks>
/// <param name="settings">The settings.</param>
/// <param name="key">The key.</param>
/// <param name="number">The connection's number on this host, which is also the id of its timers.</param>
/// <param name="initialSequenceNumber">ISS: random, so that segments of earlier connections with the same key are rejected.</param>
internal sealed class StreamConnection(StreamSettings settings, ConnectionKey key, long number, long initialSequenceNumber)
{
    /// <summary>MSL: the maximum time that a segment stays in the network.</summary>
    public static readonly TimeSpan MaximumSegmentLifetime = TimeSpan.FromMilliseconds(500);

    public static readonly TimerKind Retransmission = new("retransmission");
    public static readonly TimerKind User = new("user timeout");
    public static readonly TimerKind TimeWaited = new("time-wait");

    private readonly Sender _sender = new(settings, initialSequenceNumber);
    private readonly Receiver _receiver = new(settings);
    private long _lastHeard;
    private bool _owesAcknowledgment;
    private bool _timerIsSet;
    private bool _timerStartsAgain;

    public ConnectionKey Key => key;

    public long Number => number;

    public ConnectionState State { get; private set; }

    /// <summary>The reason why the connection was lost; null if it was not.</summary>
    public string? Failure { get; private set; }

    /// <summary>The number of bytes that the application can read.</summary>
    public int Available => _receiver.Available;

    /// <summary>Whether the peer has finished and all of its bytes have arrived.</summary>
    public bool PeerFinished => _receiver.Finished;

    /// <summary>The number of bytes that the application can write now.</summary>
    public int Room => _sender.Room;

    /// <summary>Whether the FIN was ever sent.</summary>
    public bool FinishSent => _sender.FinishSent;

    private bool IsSynchronized => State is not (ConnectionState.SynSent or ConnectionState.SynReceived or ConnectionState.Closed);

    /// <summary>Opens the connection actively.</summary>
    public void Open(NodeContext context) => Begin(context, ConnectionState.SynSent);

    /// <summary>Opens the connection passively, for a SYN from the peer.</summary>
    public void Accept(NodeContext context, Segment synchronize)
    {
        _receiver.Synchronize(synchronize.SequenceNumber);
        Begin(context, ConnectionState.SynReceived);
    }

    public int Write(ReadOnlySpan<byte> bytes) => _sender.Write(bytes);

    public byte[] Read(int most) => _receiver.Read(most);

    /// <summary>The application has finished writing. It can still read.</summary>
    public void Close()
    {
        _sender.Close();
        State = State switch
        {
            ConnectionState.Established => ConnectionState.FinWait1,
            ConnectionState.CloseWait => ConnectionState.LastAck,
            _ => State,
        };
    }

    public void OnSegment(NodeContext context, Segment segment)
    {
        if (State == ConnectionState.SynSent) OnAnswerToSynchronize(context, segment);
        else if (State != ConnectionState.SynReceived || CompletesHandshake(context, segment)) OnSynchronized(context, segment);
    }

    public void OnTimer(NodeContext context, TimerKind kind)
    {
        if (kind == TimeWaited)
        {
            Invariant.Holds(State == ConnectionState.TimeWait, $"only a finished connection expires: {key} is in {State}");
            State = ConnectionState.Closed;
        }
        else if (kind == Retransmission)
        {
            _timerIsSet = false;
            _sender.TimedOut(context.Clock.GetTimestamp(), out var probe);
            if (probe) Send(context, _sender.Unacknowledged, SegmentControl.None, _sender.Probe());
        }
        else
        {
            var left = settings.UserTimeout - context.Clock.GetElapsedTime(_lastHeard);
            if (left > TimeSpan.Zero)
            {
                context.SetTimer(User, left, number);
                return;
            }

            Send(context, _sender.Next, SegmentControl.Reset, []);
            Abort("the other end was silent");
        }
    }

    /// <summary>Sends pending segments and acknowledgments, and updates the retransmission timer.</summary>
    public void Flush(NodeContext context)
    {
        if (State == ConnectionState.Closed)
        {
            context.CancelTimer(Retransmission, number);
            context.CancelTimer(User, number);
            return;
        }

        var now = context.Clock.GetTimestamp();
        while (_sender.TryTake(now, out var sequence, out var payload, out var control)) Send(context, sequence, control, payload);
        if (IsSynchronized && (_owesAcknowledgment || _receiver.OpensWindow)) Send(context, _sender.Next, SegmentControl.None, []);
        if (_sender.Waits && (!_timerIsSet || _timerStartsAgain)) context.SetTimer(Retransmission, _sender.Timeout, number);
        else if (!_sender.Waits && _timerIsSet) context.CancelTimer(Retransmission, number);
        _timerIsSet = _sender.Waits;
        _timerStartsAgain = false;
        _sender.CheckInvariants();
        _receiver.CheckInvariants();
    }

    private void Begin(NodeContext context, ConnectionState state)
    {
        State = state;
        _lastHeard = context.Clock.GetTimestamp();
        context.SetTimer(User, settings.UserTimeout, number);
    }

    /// <summary>
    /// Handles a segment in SYN-SENT (RFC 9293, section 3.10.7.3). Simultaneous opens are unsupported: only one end listens.
    /// </summary>
    private void OnAnswerToSynchronize(NodeContext context, Segment segment)
    {
        if (!segment.Has(SegmentControl.Acknowledge)) return;
        if (segment.AcknowledgmentNumber != initialSequenceNumber + 1)
        {
            // The peer still has an earlier connection with the same key. Reset it, so that the next SYN is accepted.
            if (!segment.Has(SegmentControl.Reset)) context.Send(key.Peer, Refusal(segment));
        }
        else if (segment.Has(SegmentControl.Reset))
        {
            Abort("the connection was refused");
        }
        else if (segment.Has(SegmentControl.Synchronize))
        {
            _receiver.Synchronize(segment.SequenceNumber);
            OnAcknowledgment(context, segment);
            State = _sender.Closed ? ConnectionState.FinWait1 : ConnectionState.Established;
            _owesAcknowledgment = true;
        }
    }

    /// <summary>Handles a segment in SYN-RECEIVED.</summary>
    /// <returns>True if it acknowledges the SYN, which completes the handshake.</returns>
    private bool CompletesHandshake(NodeContext context, Segment segment)
    {
        if (segment.Has(SegmentControl.Reset))
        {
            if (segment.SequenceNumber == _receiver.Next) Abort("the connection was reset");
            return false;
        }

        if (segment.Has(SegmentControl.Synchronize) || !segment.Has(SegmentControl.Acknowledge)) return false;
        if (segment.AcknowledgmentNumber != initialSequenceNumber + 1)
        {
            context.Send(key.Peer, Refusal(segment));
            return false;
        }

        if (!_receiver.Accepts(segment)) return false;
        State = ConnectionState.Established;
        return true;
    }

    /// <summary>
    /// Handles a segment in the synchronized states (RFC 9293, section 3.10.7.4), with the checks of RFC 5961 against forged and old
    /// segments.
    /// </summary>
    private void OnSynchronized(NodeContext context, Segment segment)
    {
        if (!_receiver.Accepts(segment))
        {
            // Never answer an empty segment: two ends that disagree would answer each other forever.
            _owesAcknowledgment |= !segment.Has(SegmentControl.Reset) && segment.Length > 0;
        }
        else if (segment.Has(SegmentControl.Reset))
        {
            // Only a reset with the expected sequence number is valid. Others may be forged or old, and get a challenge ACK.
            if (segment.SequenceNumber == _receiver.Next) Abort("the connection was reset");
            else _owesAcknowledgment = true;
        }
        else if (segment.Has(SegmentControl.Synchronize))
        {
            _owesAcknowledgment = true;
        }
        else if (segment.Has(SegmentControl.Acknowledge))
        {
            if (segment.AcknowledgmentNumber > _sender.Highest || segment.AcknowledgmentNumber < _sender.Unacknowledged - settings.Window)
                _owesAcknowledgment |= segment.Length > 0;
            else
                OnAcceptable(context, segment);
        }
    }

    private void OnAcceptable(NodeContext context, Segment segment)
    {
        OnAcknowledgment(context, segment);
        Invariant.Holds(_sender.SynchronizeAcknowledged, $"data is accepted only after the handshake: {key} is in {State}");
        if (_sender.FinishAcknowledged)
        {
            State = State switch
            {
                ConnectionState.FinWait1 => ConnectionState.FinWait2,
                ConnectionState.Closing => WaitForOldSegments(context),
                ConnectionState.LastAck => ConnectionState.Closed,
                _ => State,
            };
        }

        if (segment.Length == 0) return;
        _owesAcknowledgment = true;
        if (State is not (ConnectionState.Established or ConnectionState.FinWait1 or ConnectionState.FinWait2)) return;
        _receiver.Take(segment);
        if (!_receiver.Finished) return;
        State = State switch
        {
            ConnectionState.Established => ConnectionState.CloseWait,
            ConnectionState.FinWait1 => ConnectionState.Closing,
            _ => WaitForOldSegments(context),
        };
    }

    private void OnAcknowledgment(NodeContext context, Segment segment)
    {
        var now = context.Clock.GetTimestamp();
        _lastHeard = now;

        // RFC 6298, section 5.3: an acknowledgment of new data restarts the timer.
        _timerStartsAgain |= _sender.OnAcknowledgment(segment, now);
    }

    private ConnectionState WaitForOldSegments(NodeContext context)
    {
        Invariant.Holds(_sender.FinishAcknowledged && _receiver.Finished, $"a connection ends when both streams have arrived: not {key}");
        context.CancelTimer(User, number);
        context.SetTimer(TimeWaited, 2 * MaximumSegmentLifetime, number);
        return ConnectionState.TimeWait;
    }

    private void Abort(string reason)
    {
        State = ConnectionState.Closed;
        Failure = reason;
    }

    private void Send(NodeContext context, long sequence, SegmentControl control, byte[] payload)
    {
        if (State != ConnectionState.SynSent)
        {
            control |= SegmentControl.Acknowledge;
            _owesAcknowledgment = false;
        }

        context.Send(key.Peer, new Segment(
            key.LocalPort, key.PeerPort, sequence, _receiver.Next, control, _receiver.AnnounceWindow(), payload));
    }

    /// <summary>Creates the reset that answers a segment without a connection (RFC 9293, section 3.10.7.1).</summary>
    public static Segment Refusal(Segment segment) => segment.Has(SegmentControl.Acknowledge)
        ? new Segment(segment.DestinationPort, segment.SourcePort, segment.AcknowledgmentNumber, 0, SegmentControl.Reset, 0, [])
        : new Segment(segment.DestinationPort, segment.SourcePort, 0, segment.SequenceNumber + segment.Length,
            SegmentControl.Reset | SegmentControl.Acknowledge, 0, []);
}
