using Faultline.Simulation.Worlds;
using static Faultline.Simulation.Transport.TcpState;

namespace Faultline.Simulation.Transport;

/// <summary>What a connection does when nothing comes. All times are ticks of the world.</summary>
/// <remarks>
/// Deadlines change with nearly every segment, so they are only fields. An event is scheduled if none is due by the
/// earliest one, and it looks again.
/// </remarks>
internal sealed partial class TcpConnection
{
    private const long Never = long.MaxValue;

    /// <summary><c>TCP_DELACK_MIN</c>.</summary>
    private const long AcknowledgementDelay = 40 * TimeSpan.TicksPerMillisecond;

    /// <summary>The times of <c>tcp_synack_retries</c>, <c>tcp_orphan_retries</c> and <c>tcp_fin_timeout</c>.</summary>
    private const long AcceptTimeout = 63 * TimeSpan.TicksPerSecond, OrphanTimeout = 102 * TimeSpan.TicksPerSecond,
        EndTimeout = 60 * TimeSpan.TicksPerSecond;

    private readonly WorldAction _timer;

    /// <summary>The times of its scheduled events, the earliest on top.</summary>
    private readonly Stack<long> _scheduled = new();

    private long _retransmitAt = Never;
    private long _repairAt = Never;
    private long _acknowledgeAt = Never;
    private long _releaseAt = Never;
    private long _waitingSince;
    private long _heardAt;
    private long _dataAt = -AcknowledgementDelay;
    private long _probedAt;
    private long _repeatedAt;
    private long _orphanedAt;
    private long _timedPlace = -1;
    private long _timedSince;

    /// <summary>Gets or sets whether an acknowledgement waits for an answer that can carry it (pingpong).</summary>
    public bool IsInteractive { get; set; }

    /// <summary>Gets the number of unanswered probes of keep-alive.</summary>
    public int Probes { get; private set; }

    public int Retransmissions { get; private set; }

    /// <summary>Gets the time since the last segment arrived.</summary>
    public long Silence => _stack.Now - _heardAt;

    /// <summary>Gets how long the connection waits for an acknowledgement before it gives up.</summary>
    private long Patience => Options.UserTimeout > TimeSpan.Zero ? Options.UserTimeout.Ticks : State switch
    {
        SynSent => Options.OpenTimeout.Ticks,
        SynRecv => AcceptTimeout,
        _ => _isOrphan ? Math.Min(OrphanTimeout, Options.GiveUpAfter.Ticks) : Options.GiveUpAfter.Ticks,
    };

    /// <summary>Gets when a connection without data in flight acts.</summary>
    /// <remarks>Over loopback every probe would be answered, and probes for ever would hide a deadlock.</remarks>
    private long IdleUntil =>
        _retransmitAt != Never ? Never
        : _isOrphan ? Math.Max(_orphanedAt, _heardAt) + EndTimeout
        : !Options.KeepsAlive || _isLoopback ? Never
        : Probes == 0 ? _heardAt + Options.KeepIdle.Ticks
        : _probedAt + Options.KeepInterval.Ticks;

    private void BeginToWait()
    {
        _waitingSince = _stack.Now;
        WaitAgain();
    }

    private void WaitAgain() => _retransmitAt = Math.Min(_stack.Now + RoundTrip.Timeout, _waitingSince + Patience);

    /// <summary>
    /// Later bytes have arrived. The missing ones get a round trip, in case they were overtaken (RACK).
    /// </summary>
    private void SuspectLoss()
    {
        var trip = Math.Max(RoundTrip.Smoothed, TimeSpan.TicksPerMillisecond);
        _repairAt = Math.Min(_repairAt, Math.Max(_stack.Now + trip, _repeatedAt + (2 * trip)));
    }

    private void SetTimer()
    {
        if (State is TcpState.Close or TimeWait) return;
        var due = Math.Min(Math.Min(_retransmitAt, _repairAt), Math.Min(_acknowledgeAt, _releaseAt));
        due = Math.Max(Math.Min(due, IdleUntil), _stack.Now);
        if (due >= (_scheduled.TryPeek(out var next) ? next : Never)) return;
        _scheduled.Push(due);
        _stack.At(due, _timer);
    }

    private void Ring()
    {
        var now = _scheduled.Pop();
        Invariant.Holds(now == _stack.Now, $"the timers of a connection ring in order: {now} at {_stack.Now}");
        if (State is TcpState.Close or TimeWait) return;
        var available = Inbound.Available;
        if (now >= _releaseAt) (Inbound.Withheld, _releaseAt) = (0, Never);
        if (now >= _retransmitAt) TimeOut();
        else if (now >= _repairAt) Retransmit(hasTimedOut: false);
        else if (now >= IdleUntil) KeepAlive();
        if (now >= _acknowledgeAt && State != TcpState.Close)
        {
            IsInteractive = false;
            Acknowledge();
        }

        SetTimer();
        if (State == TcpState.Close || Inbound.Available != available) Owner?.Changed?.Invoke();
        _stack.Flush();
    }

    private void TimeOut()
    {
        if (_stack.Now - _waitingSince >= Patience)
        {
            Finish(TcpError.ETIMEDOUT);
            return;
        }

        RoundTrip.BackOff();
        WaitAgain();
        if (!_isOrphan && Outbound.IsInFlight) _stack.Backoffs.Add(_stack.Now, _retransmitAt);
        if (State is SynSent or SynRecv) Transmit(State == SynSent ? SegmentKind.Open : SegmentKind.Accept, 0);
        else if (Outbound.IsInFlight) Retransmit(hasTimedOut: true);
        else Transmit(SegmentKind.Probe, Outbound.Next);
    }

    private void KeepAlive()
    {
        var isDead = Options.UserTimeout > TimeSpan.Zero
            ? Probes > 0 && Silence >= Options.UserTimeout.Ticks
            : Probes >= Options.KeepCount;
        if (_isOrphan)
        {
            Finish(TcpError.None);
        }
        else if (isDead)
        {
            Abort(TcpError.ETIMEDOUT);
        }
        else
        {
            (Probes, _probedAt) = (Probes + 1, _stack.Now);
            Transmit(SegmentKind.Probe, Outbound.Next);
        }
    }
}
