using Faultline.Simulation.Transport;

namespace Faultline.Programs.Protocols;

/// <summary>What one end of a connection writes: how far it is read, and what its messages are called.</summary>
/// <param name="conversation">Reads it.</param>
internal sealed class Direction(Conversation conversation) : IStreamTap
{
    /// <summary>The maximum number of bytes that a reader sees at once, and that are kept for it.</summary>
    public const int Window = 65_536;

    private const int MaxCaptions = 1_024, MaxCaptionsOfSegment = 16;

    private readonly Queue<(long Position, Caption Caption)> _captions = [];
    private byte[] _held = [];
    private long _writeStart;

    /// <summary>Gets the number of bytes so far, with those of the present write.</summary>
    public long Written { get; private set; }

    /// <summary>Gets the position of the next byte to read. It is ahead while a body is skipped.</summary>
    public long Position { get; private set; }

    /// <summary>Gets or sets the encrypted stream that carries this one; null for none.</summary>
    public Direction? Carrier { get; set; }

    /// <summary>Gets where the bytes that are being read begin on the wire.</summary>
    public long WirePosition => Carrier?._writeStart ?? Position;

    public void Take(ReadOnlySpan<byte> bytes, long acknowledged)
    {
        while (_captions.TryPeek(out var oldest) && oldest.Position < acknowledged) _captions.Dequeue();
        (_writeStart, Written) = (Written, Written + bytes.Length);
        conversation.Take(this, bytes);
    }

    public IReadOnlyList<Caption>? CaptionsOf(long position, int count)
    {
        List<Caption>? found = null;
        foreach (var (start, caption) in _captions)
        {
            if (start >= position + count || found?.Count == MaxCaptionsOfSegment) break;
            if (start >= position) (found ??= []).Add(caption);
        }

        return found;
    }

    public void End() => conversation.End(this);

    /// <summary>Names the message that is being read, at its first byte that has not been sent yet.</summary>
    public void Mark(Caption caption)
    {
        if (Carrier is not null) Carrier.Mark(caption);
        else if (_captions.Count < MaxCaptions) _captions.Enqueue((Math.Max(Position, _writeStart), caption));
    }

    /// <summary>Names a message that is neither a request nor a response.</summary>
    public void Mark(string words, bool isSetup = false) => Mark(Names.Caption(words, isSetup: isSetup));

    /// <summary>Gets the bytes that were held back, followed by new ones.</summary>
    public ReadOnlySpan<byte> HeldAnd(ReadOnlySpan<byte> bytes) =>
        _held.Length == 0 ? bytes : (byte[])[.. _held, .. bytes];

    /// <summary>Gets the part of the latest bytes that lies after <see cref="Position"/>.</summary>
    public ReadOnlySpan<byte> Unread(ReadOnlySpan<byte> latest) => latest[^(int)Math.Max(0, Written - Position)..];

    /// <summary>Keeps all unread bytes until more are written, unless they fill the window.</summary>
    public bool TryHold(ReadOnlySpan<byte> unread)
    {
        if (unread.Length >= Window) return false;
        _held = [.. unread];
        return true;
    }

    /// <summary>Passes over bytes, which need not have been written yet.</summary>
    public void Skip(long count) => (Position, _held) = (Position + count, []);

    /// <summary>Nobody reads it any more: captions go to the beginning of each write.</summary>
    public void GiveUp() => (Position, _held) = (0, []);
}
