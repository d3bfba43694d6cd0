using System.Globalization;
using System.Text;

namespace Faultline.Programs.Protocols;

/// <summary>The text of an SQL call, with the values that were bound to it.</summary>
/// <param name="Text">The text, as far as its reader has read it.</param>
/// <param name="IsOfPostgres">Whether its values are in PostgreSQL's format, and not in MySQL's.</param>
internal sealed record SqlStatement(string Text, bool IsOfPostgres)
{
    /// <summary>Gets the part of the message that has the values. Most calls never need them.</summary>
    public byte[] Bound { get; init; } = [];

    /// <summary>Gets the values as texts that can be compared; null for one that is NULL or unknown.</summary>
    /// <param name="count">The number of placeholders, which MySQL does not send.</param>
    public List<string?> ValuesFor(int count) => IsOfPostgres ? OfPostgres(new(Bound)) : OfMySql(new(Bound), count);

    private static List<string?> OfPostgres(Fields bind)
    {
        const long isNull = uint.MaxValue;
        var formats = new long[Math.Min(bind.BigEndian(2), bind.Rest.Length)];
        for (var index = 0; index < formats.Length; index++) formats[index] = bind.BigEndian(2);

        var (values, count) = (new List<string?>(), bind.BigEndian(2));
        while (values.Count < count && !bind.Rest.IsEmpty)
        {
            var isBinary = formats.ElementAtOrDefault(formats.Length == 1 ? 0 : values.Count) == 1;
            var length = bind.BigEndian(4);
            values.Add(length == isNull ? null : TextOf(bind.Take(length), isBinary));
        }

        return values;
    }

    /// <summary>The message has no types. A small number begins with a zero, which no text does.</summary>
    private static string TextOf(ReadOnlySpan<byte> value, bool isBinary)
    {
        if (isBinary && value is [0, ..] && value.Length is 2 or 4 or 8)
            return Text(new Fields(value).BigEndian(value.Length));
        return Ascii.IsValid(value) || !isBinary ? Encoding.UTF8.GetString(value) : Convert.ToHexString(value);

        static string Text(long number) => number.ToString(CultureInfo.InvariantCulture);
    }

    private static List<string?> OfMySql(Fields execute, int count)
    {
        const int flagsAndRepetitions = 5;
        execute.Take(flagsAndRepetitions);
        var nulls = execute.Take((count + 7) / 8);
        var hasTypes = execute.Byte() == 1;
        var types = execute.Take(2 * count);
        var values = new List<string?>();
        for (var index = 0; hasTypes && 2 * index < types.Length; index++)
        {
            var isNull = (nulls[index / 8] & (1 << (index % 8))) != 0;
            values.Add(isNull ? null : ReadValue(ref execute, types[2 * index]));
        }

        return values;
    }

    private static string ReadValue(ref Fields execute, int type)
    {
        const int tiny = 1, small = 2, usual = 3, single = 4, precise = 5, big = 8, medium = 9, year = 13;
        var size = type switch
        {
            tiny => 1,
            small or year => 2,
            usual or single or medium => 4,
            precise or big => 8,
            _ => 0,
        };
        return size == 0
            ? execute.Text(execute.LengthEncoded())
            : execute.LittleEndian(size).ToString(CultureInfo.InvariantCulture);
    }
}
