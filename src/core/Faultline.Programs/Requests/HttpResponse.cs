using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.RegularExpressions;

namespace Faultline.Programs.Requests;

/// <summary>Reads the final response to a request of HTTP/1, as its bytes arrive.</summary>
/// <param name="isToHead">Whether the method was <c>HEAD</c>, so that no body follows.</param>
/// <param name="maxBody">The most bytes of the body that are kept.</param>
internal sealed partial class HttpResponse(bool isToHead, int maxBody)
{
    private const int MaxLine = 64 << 10, NoContent = 204, NotModified = 304;

    private readonly List<byte> _line = [], _body = [];
    private Part _part;
    private int _code;
    private bool _isChunked;

    /// <summary>The bytes that the body or its chunk still has; null if the end of the connection ends it.</summary>
    private long? _left;

    private enum Part { StatusLine, Fields, ChunkSize, Content, ChunkEnd, End }

    /// <summary>Gets the status; null until the whole head has come.</summary>
    public int? Status { get; private set; }

    /// <summary>Gets the field <c>Location</c>; null for none.</summary>
    public string? Location { get; private set; }

    /// <summary>Gets whether the server has sent something that is no HTTP.</summary>
    public bool IsForeign { get; private set; }

    /// <summary>Gets whether the body has more bytes than are kept.</summary>
    public bool IsTooLong { get; private set; }

    public bool IsComplete => _part == Part.End;

    /// <summary>Gets the body so far.</summary>
    public string Body => Encoding.UTF8.GetString(CollectionsMarshal.AsSpan(_body));

    public void Add(ReadOnlySpan<byte> bytes)
    {
        while (!bytes.IsEmpty && !IsComplete && !IsForeign)
            bytes = bytes[(_part == Part.Content ? TakeContent(bytes) : TakeLine(bytes))..];
    }

    /// <summary>The server has ended the connection without an error.</summary>
    public void End()
    {
        if (_part == Part.Content && _left is null) _part = Part.End;
    }

    private int TakeContent(ReadOnlySpan<byte> bytes)
    {
        var count = (int)Math.Min(bytes.Length, _left ?? long.MaxValue);
        IsTooLong |= count > maxBody - _body.Count;
        if (!IsTooLong) _body.AddRange(bytes[..count]);
        if ((_left -= count) == 0) _part = _isChunked ? Part.ChunkEnd : Part.End;
        return count;
    }

    private int TakeLine(ReadOnlySpan<byte> bytes)
    {
        var end = bytes.IndexOf((byte)'\n');
        _line.AddRange(end < 0 ? bytes : bytes[..end]);
        var line = CollectionsMarshal.AsSpan(_line);
        var start = "HTTP/1."u8;
        IsForeign = line.Length > MaxLine
            || (_part == Part.StatusLine && line.CommonPrefixLength(start) < Math.Min(line.Length, start.Length));
        if (end < 0 || IsForeign) return bytes.Length;
        IsForeign = !TryRead(Encoding.Latin1.GetString(line).TrimEnd('\r'));
        _line.Clear();
        return end + 1;
    }

    private bool TryRead(string line)
    {
        switch (_part)
        {
            case Part.StatusLine:
                (_part, _left, _isChunked, Location) = (Part.Fields, null, false, null);
                return int.TryParse(
                    StatusLine.Match(line).Groups[1].ValueSpan, CultureInfo.InvariantCulture, out _code);
            case Part.Fields when line is not "":
                ReadField(line.Split(':', 2, StringSplitOptions.TrimEntries));
                return true;
            case Part.Fields:
                Status = _code < 200 ? null : _code;
                _part = Status is null ? Part.StatusLine
                    : isToHead || _code is NoContent or NotModified ? Part.End
                    : _isChunked ? Part.ChunkSize
                    : _left == 0 ? Part.End
                    : Part.Content;
                return true;
            case Part.ChunkSize:
                var digits = line.Split(';')[0];
                if (!uint.TryParse(digits, NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var size))
                    return false;
                (_left, _part) = (size, size == 0 ? Part.End : Part.Content);
                return true;
            default:
                _part = Part.ChunkSize;
                return line is "";
        }
    }

    private void ReadField(string[] field)
    {
        if (field is not [var name, var value]) return;
        bool Is(string wanted) => name.Equals(wanted, StringComparison.OrdinalIgnoreCase);
        if (Is("Location")) Location = value;
        if (Is("Transfer-Encoding")) _isChunked = value.EndsWith("chunked", StringComparison.OrdinalIgnoreCase);
        if (Is("Content-Length")
            && long.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out var length))
            _left = length;
    }

    [GeneratedRegex(@"^HTTP/1\.[0-9] +([1-9][0-9][0-9])(?![0-9])")]
    private static partial Regex StatusLine { get; }
}
