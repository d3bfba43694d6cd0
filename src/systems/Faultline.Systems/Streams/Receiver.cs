namespace Faultline.Systems.Streams;

/// <summary>The receiving half of a connection: puts segments in order and advertises the receive window.</summary>
/// <remarks>
/// Guarantees: 1. The application reads each byte once, in the order in which it was sent. 2. Buffered data, in order or not, never exceeds
/// the window. 3. The right edge of the window never moves back.
/// </remarks>
internal sealed class Receiver(StreamSettings settings)
{
    private readonly ByteQueue _bytes = new(settings.Window);
    private readonly SortedDictionary<long, byte[]> _outOfOrder = [];
    private int _held;
    private long _announcedEdge;
    private long? _finish;

    /// <summary>RCV.NXT: the sequence number that is expected next.</summary>
    public long Next { get; private set; }

    /// <summary>The number of bytes that the application can read.</summary>
    public int Available => _bytes.Count;

    /// <summary>Whether the peer has finished and all of its bytes have arrived.</summary>
    public bool Finished => _finish < Next;

    /// <summary>The first sequence number that does not fit into the buffer.</summary>
    private long Edge => Next + _bytes.Room;

    /// <summary>
    /// Gets RCV.WND to advertise. It grows only by a whole segment or half of the window, so that the peer does not send tiny segments
    /// (silly window syndrome; RFC 9293, section 3.8.6.2.2).
    /// </summary>
    public int AnnounceWindow()
    {
        if (OpensWindow) _announcedEdge = Edge;
        return (int)Math.Max(_announcedEdge - Next, 0);
    }

    /// <summary>Whether the window can grow by enough to tell the peer.</summary>
    public bool OpensWindow => Edge - _announcedEdge >= Math.Min(settings.MaximumSegmentSize, settings.Window / 2);

    /// <summary>See <see cref="Node.CheckInvariants"/>.</summary>
    public void CheckInvariants()
    {
        Invariant.Holds(Edge >= _announcedEdge, $"a window never shrinks: it ends at {Edge}, and {_announcedEdge} was announced");
        Invariant.Holds(
            _outOfOrder.Count > 0 ? _held <= settings.Window : _held == 0,
            $"bytes out of order are within the window: {_held} in {_outOfOrder.Count} segments");
    }

    /// <summary>Handles the peer's SYN.</summary>
    public void Synchronize(long initialSequenceNumber) => Next = _announcedEdge = initialSequenceNumber + 1;

    /// <summary>Whether a segment overlaps the window (RFC 9293, section 3.10.7.4).</summary>
    public bool Accepts(Segment segment)
    {
        var end = segment.SequenceNumber + segment.Length;
        return segment.Length == 0
            ? segment.SequenceNumber >= Next && segment.SequenceNumber <= Edge
            : end > Next && segment.SequenceNumber <= Edge;
    }

    /// <summary>Stores the new bytes of an acceptable segment, and its FIN.</summary>
    public void Take(Segment segment)
    {
        Invariant.Holds(!Finished, $"nothing follows the end of a stream: {segment.SequenceNumber} after {_finish}");
        if (segment.Has(SegmentControl.Finish)) _finish ??= segment.SequenceNumber + segment.Payload.Length;
        if (settings.Mistake == StreamSettings.AnyOrder)
        {
            Next += _bytes.Write(segment.Payload);
        }
        else if (segment.SequenceNumber <= Next)
        {
            Append(segment.SequenceNumber, segment.Payload);
            AppendHeld();
        }
        else
        {
            Hold(segment.SequenceNumber, segment.Payload);
        }

        if (Next == _finish || (settings.Mistake == StreamSettings.EarlyFinish && _finish > Next)) Next = _finish.Value + 1;
    }

    /// <summary>Reads bytes for the application.</summary>
    public byte[] Read(int most)
    {
        var read = _bytes.Copy(0, Math.Min(most, _bytes.Count));
        _bytes.Drop(read.Length);
        return read;
    }

    /// <summary>Appends the new part of bytes that leave no gap, as far as they fit.</summary>
    private void Append(long sequence, byte[] bytes)
    {
        var known = Next - sequence;
        if (known >= bytes.Length) return;
        Next += _bytes.Write(bytes.AsSpan(settings.Mistake == StreamSettings.KeptOverlap ? 0 : (int)known));
    }

    private void AppendHeld()
    {
        while (_outOfOrder.Count > 0)
        {
            var (sequence, bytes) = _outOfOrder.First();
            if (sequence > Next) return;
            _outOfOrder.Remove(sequence);
            _held -= bytes.Length;
            Append(sequence, bytes);
        }
    }

    /// <summary>Buffers bytes that arrived out of order, unless they would exceed the window.</summary>
    private void Hold(long sequence, byte[] bytes)
    {
        if (bytes.Length == 0 || sequence + bytes.Length > Edge || _held + bytes.Length > settings.Window) return;
        if (_outOfOrder.TryGetValue(sequence, out var held))
        {
            if (held.Length >= bytes.Length) return;
            _held -= held.Length;
        }

        _outOfOrder[sequence] = bytes;
        _held += bytes.Length;
    }
}
