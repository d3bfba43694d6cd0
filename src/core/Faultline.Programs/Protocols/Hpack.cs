using System.Text;

namespace Faultline.Programs.Protocols;

/// <summary>Decodes the headers that one side of HTTP/2 sends (RFC 7541).</summary>
internal sealed class Hpack
{
    private const int EntryOverhead = 32, MaxCapacity = 1 << 18;

    /// <summary>Appendix A. A name's length counts when the dynamic table is full, so all are needed.</summary>
    private static readonly (string Name, string Value)[] Static =
    [
        .. """
            :authority :method=GET :method=POST :path=/ :path=/index.html :scheme=http :scheme=https :status=200
            :status=204 :status=206 :status=304 :status=400 :status=404 :status=500 accept-charset accept-encoding
            accept-language accept-ranges accept access-control-allow-origin age allow authorization cache-control
            content-disposition content-encoding content-language content-length content-location content-range
            content-type cookie date etag expect expires from host if-match if-modified-since if-none-match if-range
            if-unmodified-since last-modified link location max-forwards proxy-authenticate proxy-authorization range
            referer refresh retry-after server set-cookie strict-transport-security transfer-encoding user-agent vary
            via www-authenticate
            """.Split(' ', '\n')
            .Select(static entry => (entry + "=").Split('=')).Select(static pair => (pair[0], pair[1])),
    ];

    /// <summary>The newest entry is the last.</summary>
    private readonly List<(string Name, string Value)> _dynamic = [];

    private long _capacity = 4_096;
    private long _size;

    /// <summary>Decodes the next block.</summary>
    /// <returns>
    /// The last value of each header, with all cookies, and a line for each that is set; null if the block is invalid.
    /// </returns>
    public Dictionary<string, string>? Decode(ReadOnlySpan<byte> block)
    {
        var headers = new Dictionary<string, string>();
        for (var fields = new Fields(block); fields.Rest is [var first, ..];)
        {
            var (isIndexed, isAdded, isResize) = (first >= 0x80, first >> 6 == 1, first >> 5 == 1);
            var number = Integer(ref fields, isIndexed ? 7 : isAdded ? 6 : isResize ? 5 : 4);
            if (number > (isResize ? MaxCapacity : Static.Length + _dynamic.Count)) return null;
            if (isResize)
            {
                _capacity = number;
            }
            else
            {
                var (name, value) = number > 0 ? EntryAt((int)number) : (isIndexed ? null : Literal(ref fields), null);
                if (!isIndexed) value = Literal(ref fields);
                if (name is null || value is null) return null;
                var isRepeated = name is "cookie" or "set-cookie" && headers.ContainsKey(name);
                headers[name] = isRepeated ? headers[name] + (name == "cookie" ? "; " : "\n") + value : value;
                if (isAdded) _dynamic.Add((name, value));
                if (isAdded) _size += SizeOf(_dynamic[^1]);
            }

            for (; _size > _capacity; _dynamic.RemoveAt(0)) _size -= SizeOf(_dynamic[0]);
        }

        return headers;
    }

    private static int SizeOf((string Name, string Value) entry) =>
        entry.Name.Length + entry.Value.Length + EntryOverhead;

    /// <summary>Reads a number that begins in the low bits of a byte (section 5.1).</summary>
    private static long Integer(ref Fields fields, int bits)
    {
        var full = (1 << bits) - 1;
        long number = fields.Byte() & full;
        for (var (shift, hasMore) = (0, number == full); hasMore; shift += 7)
        {
            if (shift > 28) return long.MaxValue;
            var next = fields.Byte();
            (number, hasMore) = (number + ((long)(next & 0x7F) << shift), next >= 0x80);
        }

        return number;
    }

    /// <returns>A character for each byte; null if it is invalid.</returns>
    private static string? Literal(ref Fields fields)
    {
        if (fields.Rest is not [var first, ..]) return null;
        var length = Integer(ref fields, 7);
        if (length > fields.Rest.Length) return null;
        return first >= 0x80 ? Huffman.Decode(fields.Take(length)) : Encoding.Latin1.GetString(fields.Take(length));
    }

    private (string? Name, string? Value) EntryAt(int index) =>
        index <= Static.Length ? Static[index - 1] : _dynamic[^(index - Static.Length)];
}
