using System.Buffers.Binary;

namespace Faultline.Internet.Dns.Wire;

/// <summary>Writes a message. Names that it has written before become pointers to them.</summary>
/// <param name="buffer">Takes the message.</param>
/// <param name="names">Room for the places of names; more room finds more repetitions.</param>
internal ref struct DnsWriter(Span<byte> buffer, Span<ushort> names)
{
    /// <summary>The bits of a pointer in place of a label's length.</summary>
    public const int Pointer = 0xC0;

    /// <summary>Pointers have 14 bits.</summary>
    private const int Reach = 1 << 14;

    private readonly Span<byte> _buffer = buffer;

    /// <summary>The positions of all names and name suffixes.</summary>
    private readonly Span<ushort> _names = names;
    private int _known;

    public int Length { get; private set; }

    /// <summary>Whether something did not fit. The message is then useless.</summary>
    public bool IsFull { get; private set; }

    public void Write8(int value)
    {
        if (TryTake(1, out var place)) place[0] = unchecked((byte)value);
    }

    public void Write16(int value)
    {
        if (TryTake(sizeof(ushort), out var place)) BinaryPrimitives.WriteUInt16BigEndian(place, unchecked((ushort)value));
    }

    public void Write32(long value)
    {
        if (TryTake(sizeof(uint), out var place)) BinaryPrimitives.WriteUInt32BigEndian(place, unchecked((uint)value));
    }

    public void Write(ReadOnlySpan<byte> bytes)
    {
        if (TryTake(bytes.Length, out var place)) bytes.CopyTo(place);
    }

    public void Write(DnsName name)
    {
        // Only names that are complete: of this one, only the beginning is in the buffer.
        var complete = _known;
        var rest = name.Bytes;
        while (!IsFull && rest[0] != 0)
        {
            if (Find(rest, complete) is >= 0 and var written)
            {
                Write16((Pointer << 8) | written);
                return;
            }

            if (Length < Reach && _known < _names.Length) _names[_known++] = (ushort)Length;
            var label = rest[0] + 1;
            Write(rest[..label]);
            rest = rest[label..];
        }

        Write8(0);
    }

    public void Write(DnsRecord record)
    {
        Write(record.Name);
        Write16((int)record.Type);
        Write16((int)DnsClass.Internet);
        Write32(record.Ttl);
        var length = Length;
        Write16(0);
        record.Data.Write(ref this);
        if (!IsFull) BinaryPrimitives.WriteUInt16BigEndian(_buffer[length..], unchecked((ushort)(Length - length - sizeof(ushort))));
    }

    /// <summary>The position of a name among the first known ones; -1 if it was not written.</summary>
    private readonly int Find(ReadOnlySpan<byte> name, int known)
    {
        foreach (var place in _names[..known])
            if (IsAt(place, name))
                return place;
        return -1;
    }

    private readonly bool IsAt(int place, ReadOnlySpan<byte> name)
    {
        while (true)
        {
            var length = _buffer[place];
            if ((length & Pointer) == Pointer)
            {
                place = BinaryPrimitives.ReadUInt16BigEndian(_buffer[place..]) & (Reach - 1);
                continue;
            }

            if (length != name[0]) return false;
            if (length == 0) return true;
            if (!DnsName.Same(_buffer.Slice(place + 1, length), name.Slice(1, length))) return false;
            place += length + 1;
            name = name[(length + 1)..];
        }
    }

    private bool TryTake(int bytes, out Span<byte> place)
    {
        place = default;
        if (IsFull || Length + bytes > _buffer.Length)
        {
            IsFull = true;
            return false;
        }

        place = _buffer.Slice(Length, bytes);
        Length += bytes;
        return true;
    }
}
