using System.Buffers.Binary;
using System.Globalization;
using System.Text;
using Faultline.Simulation.Transport;

namespace Faultline.Testing.Recording;

/// <summary>Short names for packets on arrows, in the words of a user.</summary>
internal static class PacketWords
{
    private const int MaxLineLength = 32;

    private const int FrameHead = 9;

    /// <summary>The types of frames of HTTP/2 (RFC 9113, section 6), by their numbers.</summary>
    private static readonly string[] Frames =
        ["data", "headers", "priority", "reset", "settings", "push", "ping", "go away", "window", "headers"];

    public static string NameOf(IpPacket packet)
    {
        if (packet is Datagram { IsRefusal: true }) return "refused";
        var bytes = packet.Bytes.Span;
        if (bytes.IsEmpty && packet is Segment segment) return segment.Kind.ToString().ToLowerInvariant();
        return FirstLineOfHttp(bytes) ?? FramesOfHttp2(bytes) ?? string.Create(CultureInfo.InvariantCulture, $"{bytes.Length} bytes");
    }

    /// <summary>The first line of an HTTP message, such as <c>GET /visit</c> or <c>200 OK</c>.</summary>
    private static string? FirstLineOfHttp(ReadOnlySpan<byte> bytes)
    {
        var end = bytes.IndexOf("\r\n"u8);
        if (end < 0) return null;
        var line = bytes[..end];
        if (line.StartsWith("HTTP/1."u8)) line = line[(line.IndexOf((byte)' ') + 1)..];
        else if (line.EndsWith(" HTTP/1.1"u8) || line.EndsWith(" HTTP/1.0"u8) || line.EndsWith(" HTTP/2.0"u8)) line = line[..^9];
        else return null;
        var words = Encoding.ASCII.GetString(line);
        return words.Length <= MaxLineLength ? words : words[..(MaxLineLength - 1)] + "…";
    }

    /// <summary>The types of HTTP/2 frames, such as <c>headers, data</c>, if the bytes are complete frames.</summary>
    private static string? FramesOfHttp2(ReadOnlySpan<byte> bytes)
    {
        var names = new List<string>();
        while (bytes.Length >= FrameHead)
        {
            var length = FrameHead + (BinaryPrimitives.ReadInt32BigEndian(bytes) >>> 8);
            if (bytes[3] >= Frames.Length || length > bytes.Length) return null;
            if (!names.Contains(Frames[bytes[3]])) names.Add(Frames[bytes[3]]);
            bytes = bytes[length..];
        }

        return bytes.IsEmpty && names.Count > 0 ? string.Join(", ", names) : null;
    }
}
