namespace Faultline.Simulation.Transport;

/// <summary>The receiving side of a connection: keeps bytes in order, without gaps, until they are read.</summary>
internal sealed class Inbound
{
    private readonly ByteRing _unread = new();
    private SortedList<long, ReadOnlyMemory<byte>>? _early;
    private long _end = long.MaxValue;

    /// <summary>The place up to which the sender was promised room. It never moves back.</summary>
    private long _edge;

    /// <summary>Gets the number of bytes that were received without a gap.</summary>
    public long Received { get; private set; }

    /// <summary>Gets whether the stream has arrived up to its end.</summary>
    public bool IsComplete => Received == _end;

    /// <summary>Gets the place to acknowledge. The end of the stream counts as a byte.</summary>
    public long Acknowledged => Received + (IsComplete ? 1 : 0);

    /// <summary>Gets whether bytes wait for earlier ones.</summary>
    public bool HasGap => _early is { Count: > 0 } || (_end != long.MaxValue && !IsComplete);

    public int Unread => _unread.Count;

    /// <summary>
    /// Gets or sets how many of the last bytes cannot be read yet, as if they came in a later packet.
    /// </summary>
    public int Withheld { get; set; }

    /// <summary>Gets the number of bytes that a read can get.</summary>
    public int Available => Unread - Withheld;

    /// <summary>Gets the room that the sender knows of.</summary>
    public int Promised => (int)(_edge - Received);

    /// <summary>Promises the free room of a buffer.</summary>
    /// <returns>The window.</returns>
    public int Advertise(int capacity)
    {
        _edge = Math.Max(_edge, Received + capacity - Unread);
        return Promised;
    }

    /// <summary>Takes a segment's bytes, unless they are old or have no room.</summary>
    /// <returns>By how many bytes the stream has grown.</returns>
    public int Take(Segment segment)
    {
        var (before, end) = (Received, segment.Sequence + segment.Bytes.Length);
        if (IsComplete || end < Received || end > Math.Min(_edge, _end)) return 0;
        if (segment.Kind.HasFlag(SegmentKind.End)) _end = end;
        if (segment.Sequence > Received)
        {
            _early ??= [];
            if (segment.Bytes.Length > _early.GetValueOrDefault(segment.Sequence).Length)
                _early[segment.Sequence] = segment.Bytes;
            return 0;
        }

        Append(segment.Sequence, segment.Bytes.Span);
        for (; _early is { Count: > 0 } && _early.GetKeyAtIndex(0) <= Received; _early.RemoveAt(0))
            Append(_early.GetKeyAtIndex(0), _early.GetValueAtIndex(0).Span);
        return (int)(Received - before);
    }

    /// <returns>The number of bytes.</returns>
    public int Read(Span<byte> target, bool peeks)
    {
        var count = Math.Min(target.Length, Available);
        _unread.CopyTo(0, target[..count]);
        if (!peeks) _unread.Discard(count);
        return count;
    }

    /// <summary>Drops all that was not read.</summary>
    public void Clear()
    {
        _unread.Clear();
        (_early, Withheld) = (null, 0);
    }

    private void Append(long sequence, ReadOnlySpan<byte> bytes)
    {
        if (sequence + bytes.Length <= Received) return;
        bytes = bytes[(int)(Received - sequence)..];
        _unread.Add(bytes);
        Received += bytes.Length;
        if (Withheld > 0) Withheld += bytes.Length;
    }
}
