namespace Faultline.Programs.Files;

/// <summary>The bytes in a pipe, or in one direction of a connection within a host.</summary>
internal sealed class ByteQueue
{
    private const int Capacity = 256 * 1024;

    private readonly Queue<Segment> _arrived = [];
    private int _read;

    /// <summary>Gets or sets the end that reads.</summary>
    public OpenFile? Reader { get; set; }

    /// <summary>Gets or sets the end that writes.</summary>
    public OpenFile? Writer { get; set; }

    /// <summary>Gets the number of bytes that can be read.</summary>
    public int Available { get; private set; }

    /// <summary>Gets whether the writer has closed, and the reader knows.</summary>
    public bool HasEnded { get; private set; }

    /// <summary>Gets whether nobody reads.</summary>
    public bool IsBroken => Reader is null;

    /// <summary>Gets whether the writer can write.</summary>
    public bool HasSpace => Available < Capacity;

    /// <summary>Gets the files that come with the next bytes, if any.</summary>
    public IReadOnlyList<OpenFile?>? Passed => _arrived.TryPeek(out var first) ? first.Files : null;

    /// <summary>Writes bytes.</summary>
    /// <param name="content">The bytes.</param>
    /// <param name="files">Files that go along.</param>
    public void Send(byte[] content, IReadOnlyList<OpenFile?>? files = null)
    {
        Available += content.Length;
        _arrived.Enqueue(new Segment(content, files));
        Reader?.Notify();
    }

    /// <summary>Says that nothing more comes.</summary>
    public void End()
    {
        HasEnded = true;
        Reader?.Notify();
    }

    /// <summary>Takes back that nothing more comes: a named pipe has got another writer.</summary>
    public void Reopen() => HasEnded = false;

    /// <summary>Takes bytes that have arrived.</summary>
    /// <param name="content">Where they go.</param>
    /// <param name="isPeek">Whether they can be read again.</param>
    /// <returns>The number of bytes.</returns>
    public int Take(Span<byte> content, bool isPeek)
    {
        var (taken, at) = (0, _read);
        foreach (var segment in _arrived)
        {
            // What comes with files is read by itself.
            if (taken == content.Length || (taken > 0 && segment.Files is not null)) break;
            var part = segment.Content.AsSpan(at, Math.Min(segment.Content.Length - at, content.Length - taken));
            part.CopyTo(content[taken..]);
            taken += part.Length;
            at = 0;
        }

        if (!isPeek) Remove(taken);
        return taken;
    }

    /// <summary>Removes bytes that have been read.</summary>
    public void Remove(int count)
    {
        var wasFull = !HasSpace;
        Available -= count;
        _read += count;
        while (_arrived.TryPeek(out var first) && _read >= first.Content.Length)
        {
            _read -= first.Content.Length;
            _arrived.Dequeue();
            if (_read == 0) break;
        }

        if (wasFull && HasSpace && Writer is { } writer) writer.Notify();
    }

    /// <summary>Bytes that were written at once.</summary>
    private readonly record struct Segment(byte[] Content, IReadOnlyList<OpenFile?>? Files);
}
