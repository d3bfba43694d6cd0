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
    private readonly IReadOnlyList<Caption> _captions;

    private ProgramMessage(ReadOnlySpan<byte> content, IReadOnlyList<Caption>? captions = null)
    {
        (_start, _length) = (content[..Math.Min(content.Length, MaxShown)].ToArray(), content.Length);
        _captions = captions ?? [];
    }

    private ProgramMessage(string words, bool isControl)
        : this(Encoding.UTF8.GetBytes(words)) => IsControl = isControl;

    /// <summary>
    /// Gets a short name: the beginning of a text (<c>POST /copy</c>), the name of a call (<c>INSERT INTO orders</c>,
    /// <c>response to COMMIT</c>), or the number of bytes.
    /// </summary>
    public string Name
    {
        get
        {
            if (ShowsCaptions) return _captions.MinBy(static caption => caption.IsSetup)!.Name;
            var line = ToString().Split('\n', 2)[0].TrimEnd();
            return line.Length <= LongestName ? line : line[..(LongestName - 1)] + "…";
        }
    }

    /// <summary>Gets the number of its bytes.</summary>
    internal int Length => _length;

    /// <summary>Gets whether it only serves the connection. Traces show it if it is lost.</summary>
    internal bool IsControl { get; }

    private bool IsText => _start.Length > 0 && !Encoding.UTF8.GetString(_start)
        .Any(static letter => char.IsControl(letter) && letter is not ('\r' or '\n' or '\t'));

    /// <summary>Gets whether the bytes are unreadable, or must not be shown.</summary>
    private bool ShowsCaptions => _captions.Count > 0 && (!IsText || _captions.Any(static one => one.HidesSecret));

    /// <summary>Gets what a packet shows; null for an acknowledgement or a probe.</summary>
    internal static ProgramMessage? Of(IpPacket packet) => packet is not Segment { Bytes.IsEmpty: true } segment
        ? packet is Datagram { IsRefusal: true }
            ? Unreachable
            : new ProgramMessage(packet.Bytes.Span, (packet as Segment)?.Captions)
        : segment.Kind switch
        {
            SegmentKind.Open => Connect,
            SegmentKind.Accept => Accept,
            SegmentKind.End => Close,
            SegmentKind.Reset => segment is { Sequence: 0, Window: 0 } ? Refuse : Reset,
            _ => null,
        };

    /// <summary>
    /// Returns the beginning of a text, with HTTP and RESP in words, or a line for each call, or the number of bytes.
    /// </summary>
    public override string ToString()
    {
        var size = string.Create(CultureInfo.InvariantCulture, $"{_length:#,0} bytes");
        if (!ShowsCaptions) return !IsText ? size : MessageWords.Of(_start) + (_length > MaxShown ? "…" : "");
        var lines = string.Join('\n', _captions.Select(static caption => caption.Text));
        return lines == Name ? $"{lines}, {size}" : lines;
    }
}
