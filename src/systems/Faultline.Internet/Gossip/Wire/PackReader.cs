using System.Buffers.Binary;

namespace Faultline.Internet.Gossip.Wire;

/// <summary>Reads untrusted MessagePack data. Errors set <see cref="HasFailed"/>, and never throw.</summary>
internal ref struct PackReader(ReadOnlySpan<byte> bytes)
{
    private readonly ReadOnlySpan<byte> _bytes = bytes;

    public int Position { get; private set; }

    public bool HasFailed { get; private set; }

    public readonly int Left => _bytes.Length - Position;

    /// <summary>Takes bytes; none if there are too few.</summary>
    public ReadOnlySpan<byte> Take(long count)
    {
        if (HasFailed || count > Left)
        {
            HasFailed = true;
            return default;
        }

        var taken = _bytes.Slice(Position, (int)count);
        Position += (int)count;
        return taken;
    }

    public byte Read8() => Take(1) is [var value] ? value : (byte)0;

    public uint Read16() => Take(sizeof(ushort)) is { Length: > 0 } taken ? BinaryPrimitives.ReadUInt16BigEndian(taken) : 0u;

    public uint Read32() => Take(sizeof(uint)) is { Length: > 0 } taken ? BinaryPrimitives.ReadUInt32BigEndian(taken) : 0u;

    /// <summary>Reads the beginning of a map.</summary>
    /// <returns>The number of fields.</returns>
    public uint ReadMap()
    {
        const byte map16 = 0xDE, fixMapMask = 0xF0, countMask = 0x0F;
        var head = Read8();
        if ((head & fixMapMask) == PackWriter.FixMap) return (uint)(head & countMask);
        return head == map16 ? Read16() : Fail();
    }

    /// <summary>Reads a text or bytes; nothing if the value is nil.</summary>
    public ReadOnlySpan<byte> ReadRaw()
    {
        var head = Read8();
        return head == PackWriter.Nil ? default : Take(RawLength(head));
    }

    /// <summary>Reads a number from 0 to 2^32 - 1, or a truth value as 0 or 1.</summary>
    public uint ReadNumber() => Read8() switch
    {
        <= 0x7F and var small => small,
        PackWriter.False or PackWriter.Nil => 0,
        PackWriter.True => 1,
        PackWriter.UInt8 => Read8(),
        PackWriter.UInt16 => Read16(),
        PackWriter.UInt32 => Read32(),
        0xCF or 0xD3 when Read32() == 0 => Read32(),
        _ => Fail(),
    };

    /// <summary>Skips a value of any kind, with all values inside it.</summary>
    public void Skip()
    {
        for (var values = 1L; values > 0 && !HasFailed; values--) values += SkipOne();
    }

    /// <summary>Skips a value without the values inside it.</summary>
    /// <returns>The number of values inside it, which come next.</returns>
    public uint SkipOne()
    {
        var head = Read8();
        switch (head)
        {
            case <= 0x7F or >= 0xE0 or 0xC0 or 0xC2 or 0xC3:
                return 0;
            case < 0x90:
                return 2 * (head & 0x0Fu);
            case < 0xA0:
                return head & 0x0Fu;
            case 0xDC:
                return Read16();
            case 0xDE:
                return 2 * Read16();
            default:
                Take(ContentLength(head));
                return 0;
        }
    }

    /// <summary>Reads the length of a number, of a text or of bytes.</summary>
    private uint ContentLength(byte head) => head switch
    {
        0xCC or 0xD0 => 1,
        0xCD or 0xD1 => 2,
        0xCE or 0xD2 or 0xCA => 4,
        0xCF or 0xD3 or 0xCB => 8,
        _ => RawLength(head),
    };

    /// <summary>Reads the length of a text or of bytes.</summary>
    private uint RawLength(byte head) => head switch
    {
        >= PackWriter.FixRaw and < PackWriter.Nil => head & 0x1Fu,
        0xC4 or 0xD9 => Read8(),
        0xC5 or PackWriter.Raw16 => Read16(),
        0xC6 or 0xDB => Read32(),
        _ => Fail(),
    };

    private uint Fail()
    {
        HasFailed = true;
        return 0;
    }
}
