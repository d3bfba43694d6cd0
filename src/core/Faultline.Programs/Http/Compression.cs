using System.IO.Compression;

namespace Faultline.Programs.Http;

/// <summary>Decodes the content codings of HTTP: gzip, deflate and br.</summary>
internal static class Compression
{
    private const int ZlibMethod = 8;

    /// <summary>Decodes a body up to a size, or up to its first error. An unknown coding leaves it unchanged.</summary>
    public static byte[] Decode(byte[] body, string codings, long maxSize)
    {
        foreach (var coding in Enumerable.Reverse(codings.Split(',', 3, StringSplitOptions.TrimEntries)))
        {
            using var decoder = Open(body, coding);
            body = Read(decoder, maxSize);
        }

        return body;
    }

    private static Stream Open(byte[] body, string coding)
    {
        var source = new MemoryStream(body);
        var hasZlibHeader = body.Length > 0 && (body[0] & 0xf) == ZlibMethod;
        return coding.ToLowerInvariant() switch
        {
            "gzip" or "x-gzip" => new GZipStream(source, CompressionMode.Decompress),
            "deflate" when hasZlibHeader => new ZLibStream(source, CompressionMode.Decompress),
            "deflate" => new DeflateStream(source, CompressionMode.Decompress),
            "br" => new BrotliStream(source, CompressionMode.Decompress),
            _ => source,
        };
    }

    private static byte[] Read(Stream decoder, long maxSize)
    {
        var content = new List<byte>();
        Span<byte> piece = stackalloc byte[4096];
        try
        {
            while (content.Count < maxSize && decoder.Read(piece) is > 0 and var count)
                content.AddRange(piece[..(int)Math.Min(count, maxSize - content.Count)]);
        }
        catch (Exception error) when (error is InvalidDataException or InvalidOperationException or IOException)
        {
            // A damaged body counts as far as it can be read, like an incomplete one.
        }

        return [.. content];
    }
}
