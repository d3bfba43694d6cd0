using System.Globalization;
using System.Text;
using Faultline.Simulation.Transport;

namespace Faultline.Programs;

/// <summary>What a program sends to another host at once, as traces show it.</summary>
public sealed class ProgramMessage
{
    private const int MaxShown = 400;
    private const int LongestName = 30;

    private static readonly ProgramMessage Connect = new("connect", isControl: true);
    private static readonly ProgramMessage Accept = new("accept", isControl: true);
    private static readonly ProgramMessage Close = new("close", isControl: true);
    private static readonly ProgramMessage Refuse = new("refuse the connection", isControl: false);
    private static readonly ProgramMessage Unreachable = new("refuse the datagram", isControl: false);
    private static readonly ProgramMessage Reset = new("reset the connection", isControl: false);

    private readonly byte[] _start;
    private readonly int _length;

    private ProgramMessage(ReadOnlySpan<byte> content) =>
        (_start, _length) = (content[..Math.Min(content.Length, MaxShown)].ToArray(), content.Length);

    private ProgramMessage(string words, bool isControl)
        : this(Encoding.UTF8.GetBytes(words)) => IsControl = isControl;

    /// <summary>Gets a short name: the beginning of a text, such as <c>POST /copy</c>, or the number of bytes.</summary>
    public string Name
    {
        get
        {
            var line = ToString().Split('\n', 2)[0].TrimEnd();
            return line.Length <= LongestName ? line : line[..(LongestName - 1)] + "…";
        }
    }

    /// <summary>Gets whether it only serves the connection. Traces show it if it is lost.</summary>
    internal bool IsControl { get; }

    /// <summary>Gets what a packet shows; null for an acknowledgement or a probe.</summary>
    internal static ProgramMessage? Of(IpPacket packet) => packet is not Segment { Bytes.IsEmpty: true } segment
        ? packet is Datagram { IsRefusal: true } ? Unreachable : new ProgramMessage(packet.Bytes.Span)
        : segment.Kind switch
        {
            SegmentKind.Open => Connect,
            SegmentKind.Accept => Accept,
            SegmentKind.End => Close,
            SegmentKind.Reset => segment is { Sequence: 0, Window: 0 } ? Refuse : Reset,
            _ => null,
        };

    /// <summary>Returns the beginning of a text, with HTTP and RESP in words, or the number of bytes.</summary>
    public override string ToString()
    {
        var text = Encoding.UTF8.GetString(_start);
        var isText = text.Length > 0 && !text.Any(static letter => char.IsControl(letter) && letter is not ('\r' or '\n' or '\t'));
        return isText ? MessageWords.Of(text) : string.Create(CultureInfo.InvariantCulture, $"{_length:#,0} bytes");
    }
}
