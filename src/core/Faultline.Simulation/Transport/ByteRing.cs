namespace Faultline.Simulation.Transport;

/// <summary>Bytes that wait, first in first out.</summary>
internal sealed class ByteRing
{
    private const int FirstSize = 256;

    private byte[] _bytes = [];
    private int _first;

    public int Count { get; private set; }

    public void Add(ReadOnlySpan<byte> bytes)
    {
        if (bytes.IsEmpty) return;
        if (Count + bytes.Length > _bytes.Length) Grow(Count + bytes.Length);
        var at = (_first + Count) % _bytes.Length;
        var part = Math.Min(bytes.Length, _bytes.Length - at);
        bytes[..part].CopyTo(_bytes.AsSpan(at));
        bytes[part..].CopyTo(_bytes);
        Count += bytes.Length;
    }

    /// <summary>Fills a target with bytes that wait, and leaves them.</summary>
    public void CopyTo(int offset, Span<byte> target)
    {
        if (target.IsEmpty) return;
        var at = (_first + offset) % _bytes.Length;
        var part = Math.Min(target.Length, _bytes.Length - at);
        _bytes.AsSpan(at, part).CopyTo(target);
        _bytes.AsSpan(0, target.Length - part).CopyTo(target[part..]);
    }

    /// <summary>Takes the first ones away.</summary>
    public void Discard(int count)
    {
        Count -= count;
        _first = Count == 0 ? 0 : (_first + count) % _bytes.Length;
    }

    /// <summary>Takes all away, and frees their memory.</summary>
    public void Clear() => (_bytes, _first, Count) = ([], 0, 0);

    private void Grow(int least)
    {
        var larger = new byte[Math.Max(least, Math.Max(FirstSize, 2 * _bytes.Length))];
        CopyTo(0, larger.AsSpan(0, Count));
        (_bytes, _first) = (larger, 0);
    }
}
