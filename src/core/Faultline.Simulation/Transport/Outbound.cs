namespace Faultline.Simulation.Transport;

/// <summary>
/// The sending side of a connection: keeps bytes until they are acknowledged, and says which to send.
/// </summary>
/// <remarks>The receiver's window and the congestion window (Reno, RFC 5681) limit the bytes in flight.</remarks>
/// <param name="segmentBytes">The maximum segment size.</param>
internal sealed class Outbound(int segmentBytes)
{
    /// <summary>RFC 6928.</summary>
    private const int FirstSegments = 10;

    private const int MaxCongestionWindow = 1 << 24;

    private readonly ByteRing _kept = new();
    private long _end = long.MaxValue;
    private long _edge;
    private long _lastSmall;
    private long _recoveredAt;
    private int _threshold = MaxCongestionWindow;
    private bool _isStalled;

    /// <summary>Gets the place up to which the receiver has all. The end of the stream counts as a byte.</summary>
    public long Acknowledged { get; private set; }

    /// <summary>Gets the place of the next byte to send. It moves back after a timeout.</summary>
    public long Next { get; private set; }

    /// <summary>Gets the place up to which bytes were ever sent.</summary>
    public long Highest { get; private set; }

    public int CongestionWindow { get; private set; } = FirstSegments * segmentBytes;

    /// <summary>Gets the number of bytes that were written and not acknowledged.</summary>
    public int Kept => _kept.Count;

    /// <summary>Gets whether something was sent and not acknowledged.</summary>
    public bool IsInFlight => Highest > Acknowledged;

    /// <summary>Gets whether the end of the stream was acknowledged.</summary>
    public bool IsFinished => Acknowledged > _end;

    /// <summary>Gets whether bytes that were sent before the last loss are not acknowledged.</summary>
    public bool IsRecovering => Acknowledged < _recoveredAt;

    public void Write(ReadOnlySpan<byte> bytes) => _kept.Add(bytes);

    /// <summary>Ends the stream after the bytes that were written.</summary>
    public void End() => _end = Acknowledged + Kept;

    /// <summary>Drops all that was not acknowledged.</summary>
    public void Clear() => _kept.Clear();

    /// <summary>Takes the next bytes that may be sent now.</summary>
    /// <param name="most">The maximum number of bytes.</param>
    /// <param name="delaysSmall">Whether a small segment waits while another one is in flight (Nagle).</param>
    /// <returns>The piece; null if there is none.</returns>
    public Piece? Take(int most, bool delaysSmall)
    {
        if (_isStalled || Next > _end) return null;
        var room = Math.Min(_edge, Acknowledged + CongestionWindow) - Next;
        var count = (int)Math.Clamp(Math.Min(room, Acknowledged + Kept - Next), 0, most);
        if (Next + count != _end)
        {
            var mustWait = delaysSmall && Next >= Highest && _lastSmall > Acknowledged;
            if (count == 0 || (count < segmentBytes && mustWait)) return null;
        }

        var piece = PieceAt(Next, count);
        Next = piece.Until;
        Highest = Math.Max(Highest, Next);
        if (count < segmentBytes) _lastSmall = Next;
        return piece;
    }

    /// <summary>Gets the oldest segment in flight, which counts as lost.</summary>
    /// <param name="hasTimedOut">Whether nothing has answered. No more is sent then until something does.</param>
    public Piece TakeLost(bool hasTimedOut)
    {
        var piece = PieceAt(Acknowledged, (int)Math.Min(Math.Min(Kept, segmentBytes), Highest - Acknowledged));
        if (!IsRecovering) CongestionWindow = _threshold = Math.Max(CongestionWindow / 2, 2 * segmentBytes);
        if (!IsRecovering || hasTimedOut) _recoveredAt = Highest;
        if (hasTimedOut) (CongestionWindow, Next, _isStalled) = (segmentBytes, piece.Until, true);
        return piece;
    }

    /// <summary>Takes an acknowledgement and a window.</summary>
    /// <returns>Whether there is progress: more has arrived, or a closed window has opened.</returns>
    public bool Acknowledge(long place, int window)
    {
        if (place > Highest || place < Acknowledged) return false;
        var opens = !IsInFlight && _edge <= Next && place + window > Next;
        _edge = Math.Max(_edge, place + window);
        if (place == Acknowledged) return opens;
        var (count, wasUsed) = ((int)Math.Min(place - Acknowledged, Kept), 2L * Kept >= CongestionWindow);
        _kept.Discard(count);
        (Acknowledged, Next, _isStalled) = (place, Math.Max(Next, place), false);
        var growth = CongestionWindow < _threshold ? count : (long)count * segmentBytes / CongestionWindow;
        if (wasUsed) CongestionWindow = (int)Math.Min(CongestionWindow + growth, MaxCongestionWindow);
        return true;
    }

    private Piece PieceAt(long sequence, int count)
    {
        var bytes = count == 0 ? [] : new byte[count];
        _kept.CopyTo((int)(sequence - Acknowledged), bytes);
        return new Piece(sequence, bytes, IsLast: sequence + count == _end);
    }

    /// <summary>The content of a segment.</summary>
    /// <param name="Sequence">The place of its first byte.</param>
    /// <param name="Bytes">The bytes.</param>
    /// <param name="IsLast">Whether the stream ends with it.</param>
    public readonly record struct Piece(long Sequence, byte[] Bytes, bool IsLast)
    {
        public long Until => Sequence + Bytes.Length + (IsLast ? 1 : 0);
    }
}
