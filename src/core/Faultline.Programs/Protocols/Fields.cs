using System.Text;

namespace Faultline.Programs.Protocols;

/// <summary>Reads the fields of a binary message in turn. Those after its end are zero or empty.</summary>
/// <param name="bytes">The message.</param>
internal ref struct Fields(ReadOnlySpan<byte> bytes)
{
    /// <summary>Gets the bytes that have not been read.</summary>
    public ReadOnlySpan<byte> Rest { get; private set; } = bytes;

    public ReadOnlySpan<byte> Take(long count)
    {
        var taken = Rest[..(int)Math.Clamp(count, 0, Rest.Length)];
        Rest = Rest[taken.Length..];
        return taken;
    }

    public int Byte() => (int)BigEndian(1);

    public long BigEndian(int size)
    {
        var number = 0L;
        foreach (var part in Take(size)) number = (number << 8) | part;
        return number;
    }

    public long LittleEndian(int size)
    {
        var (number, shift) = (0L, 0);
        foreach (var part in Take(size)) (number, shift) = (number | ((long)part << shift), shift + 8);
        return number;
    }

    /// <summary>Reads an integer of MySQL, whose first byte tells its length.</summary>
    public long LengthEncoded() => Byte() switch
    {
        0xFC => LittleEndian(2),
        0xFD => LittleEndian(3),
        0xFE => LittleEndian(8),
        var small => small,
    };

    public string Text(long length) => Encoding.UTF8.GetString(Take(length));

    /// <summary>Reads a text that ends with a zero.</summary>
    public string Terminated()
    {
        var text = Text(Rest.IndexOf((byte)0) is >= 0 and var end ? end : Rest.Length);
        Take(1);
        return text;
    }
}
