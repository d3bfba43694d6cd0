using Faultline.Programs.Files;

namespace Faultline.Programs.Sockets;

/// <summary>What one end of a Unix connection has sent and the other has not read, write by write.</summary>
internal sealed class UnixQueue
{
    private readonly Queue<Piece> _pieces = [];

    /// <summary>Gets the number of unread bytes.</summary>
    public int Available { get; private set; }

    /// <summary>Gets how much of the sender's buffer it takes.</summary>
    public int Cost { get; private set; }

    /// <summary>Gets the oldest write; null if all is read.</summary>
    public Piece? First => _pieces.TryPeek(out var first) ? first : null;

    public void Add(byte[] bytes, OpenFile?[]? files = null)
    {
        _pieces.Enqueue(new Piece(bytes) { Files = files });
        (Available, Cost) = (Available + bytes.Length, Cost + SimulatedSocket.CostOf(bytes.Length));
    }

    /// <summary>Gets the next bytes of a stream, up to a write that has passed descriptors.</summary>
    public byte[] Peek(long most)
    {
        var (bytes, count) = (new byte[Math.Min(most, Available)], 0);
        foreach (var piece in _pieces)
        {
            if (count == bytes.Length || piece.Files is not null) break;
            var part = piece.Rest.Span[..Math.Min(piece.Rest.Length, bytes.Length - count)];
            part.CopyTo(bytes.AsSpan(count));
            count += part.Length;
        }

        return count == bytes.Length ? bytes : bytes[..count];
    }

    /// <summary>Removes bytes, and at least an empty write. Passed files go with the first byte of theirs.</summary>
    public void Remove(int count)
    {
        do
        {
            var piece = _pieces.Peek();
            var (taken, files) = (Math.Min(count, piece.Rest.Length), piece.Files);
            (piece.Rest, piece.Files, Available, count) = (piece.Rest[taken..], null, Available - taken, count - taken);
            if (piece.Rest.IsEmpty) Cost -= _pieces.Dequeue().Cost;
            foreach (var file in files ?? []) file?.RemoveReference();
        }
        while (count > 0);
    }

    /// <summary>One write.</summary>
    /// <param name="bytes">Its bytes.</param>
    internal sealed class Piece(byte[] bytes)
    {
        public int Cost { get; } = SimulatedSocket.CostOf(bytes.Length);

        /// <summary>Gets or sets the unread bytes.</summary>
        public ReadOnlyMemory<byte> Rest { get; set; } = bytes;

        /// <summary>Gets or sets the simulated file behind each descriptor that it passes; null if it passes none.</summary>
        public OpenFile?[]? Files { get; set; }
    }
}
