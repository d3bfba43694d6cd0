using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.RegularExpressions;

namespace Faultline.Programs.Http;

/// <summary>A request or a response of HTTP/1 (RFC 9112), which is read as its bytes arrive.</summary>
/// <remarks>No input makes it throw. A response skips the interim ones before it, such as 100 Continue.</remarks>
internal sealed partial class HttpMessage
{
    public const int SwitchingProtocols = 101, NoContent = 204, NotModified = 304;

    private const int MaxLine = 64 << 10, MaxFields = 200;

    private readonly List<byte> _line = [], _body = [];
    private readonly List<(string Name, string Value)> _fields = [];
    private readonly bool _isResponse;
    private readonly int _maxBody;
    private Part _part;
    private bool _isChunked, _isCut, _isOfOldVersion;

    /// <summary>The bytes that the body or its chunk still has; null if the end of the connection ends it.</summary>
    private long? _left;

    private HttpMessage(bool isResponse, int maxBody)
    {
        _isResponse = isResponse;
        _maxBody = maxBody;
    }

    private enum Part { StartLine, Fields, ChunkSize, Content, ChunkEnd, Trailers, End }

    /// <summary>Gets the method of the request, or of the request to which it responds.</summary>
    public string Method { get; private set; } = "";

    /// <summary>Gets the path and the query of a request.</summary>
    public string Target { get; private set; } = "";

    /// <summary>Gets the status of a response; null until the first line of the final one has come.</summary>
    public int? Status { get; private set; }

    /// <summary>Gets whether it is the last request on its connection.</summary>
    public bool IsLast => _isOfOldVersion || AreSame(this["Connection"] ?? "", "close");

    /// <summary>Gets whether the next bytes belong to a first line.</summary>
    public bool IsAtStart => _part == Part.StartLine;

    /// <summary>Gets whether all header fields have come.</summary>
    public bool HasHead => _part > Part.Fields;

    /// <summary>Gets whether the whole body has come.</summary>
    public bool IsComplete => _part >= Part.Trailers;

    /// <summary>Gets whether further bytes belong to the next message.</summary>
    public bool HasEnded => _part == Part.End;

    /// <summary>Gets whether it has announced more of its body than has come.</summary>
    public bool OwesBytes => HasHead && !IsComplete && (_isChunked || _left is not null);

    /// <summary>Gets whether its sender has written something that is no HTTP.</summary>
    public bool IsForeign { get; private set; }

    /// <summary>Gets whether the body has more bytes than are kept.</summary>
    public bool IsTooLong => _isCut || (IsComplete && Coding is not null && Content.Length > _maxBody);

    /// <summary>Gets the decompressed body, as far as it has come and is kept.</summary>
    public string Body => Encoding.UTF8.GetString(Content);

    /// <summary>Gets all header fields, in their order.</summary>
    public IReadOnlyList<(string Name, string Value)> Fields => _fields;

    /// <summary>Gets the bytes of the <see cref="Body"/>.</summary>
    public ReadOnlySpan<byte> Content => Coding is { } coding
        ? Compression.Decode([.. _body], coding, _maxBody + 1L)
        : CollectionsMarshal.AsSpan(_body);

    private string? Coding => this["Content-Encoding"];

    /// <summary>Gets the last value of a header field; null for none.</summary>
    public string? this[string name] => _fields.FindLast(field => AreSame(field.Name, name)).Value;

    /// <summary>Prepares for a request, and keeps at most some bytes of its body.</summary>
    public static HttpMessage Request(int maxBody) => new(isResponse: false, maxBody);

    /// <summary>Prepares for the response to a method, and keeps at most some bytes of its body.</summary>
    public static HttpMessage ResponseTo(string method, int maxBody) =>
        new(isResponse: true, maxBody) { Method = method };

    public static bool IsRequestLine(string line) => RequestLine.IsMatch(line);

    /// <summary>Gets the method and target, or the status and reason, of a first line; null for other lines.</summary>
    public static string? StartOf(string line)
    {
        var match = IsRequestLine(line) ? RequestLine.Match(line) : StatusLine.Match(line);
        return match.Success ? match.Groups["start"].Value : null;
    }

    /// <summary>Takes bytes, and ignores those after its end.</summary>
    public void Add(ReadOnlySpan<byte> bytes)
    {
        while (!bytes.IsEmpty && !HasEnded && !IsForeign) bytes = bytes[Take(bytes)..];
    }

    /// <summary>Takes at most one line, or one piece of the body.</summary>
    /// <returns>The number of bytes that it has used.</returns>
    public int Take(ReadOnlySpan<byte> bytes) => _part == Part.Content ? TakeContent(bytes) : TakeLine(bytes);

    /// <summary>A part of its body cannot be read.</summary>
    public void Cut() => _isCut = true;

    /// <summary>Its sender has closed the connection without an error.</summary>
    public void End()
    {
        if (_part == Part.Content && _left is null) _part = Part.End;
    }

    private static bool AreSame(string name, string other) => name.Equals(other, StringComparison.OrdinalIgnoreCase);

    private int TakeContent(ReadOnlySpan<byte> bytes)
    {
        var count = (int)Math.Min(bytes.Length, _left ?? long.MaxValue);
        var kept = Math.Min(count, _maxBody - _body.Count);
        _body.AddRange(bytes[..kept]);
        _isCut |= kept < count;
        _left -= count;
        if (_left == 0) _part = _isChunked ? Part.ChunkEnd : Part.End;
        return count;
    }

    private int TakeLine(ReadOnlySpan<byte> bytes)
    {
        var end = bytes.IndexOf((byte)'\n');
        _line.AddRange(end < 0 ? bytes : bytes[..end]);
        var line = CollectionsMarshal.AsSpan(_line);
        var start = "HTTP/1."u8;
        var mayBeStatusLine = line.CommonPrefixLength(start) == Math.Min(line.Length, start.Length);
        IsForeign = line.Length > MaxLine || (_isResponse && IsAtStart && !mayBeStatusLine);
        if (IsForeign)
        {
            _line.Clear();
            _line.TrimExcess();
        }

        if (end < 0 || IsForeign) return bytes.Length;
        IsForeign = !TryRead(Encoding.UTF8.GetString(line).TrimEnd('\r'));
        _line.Clear();
        return end + 1;
    }

    private bool TryRead(string line)
    {
        switch (_part)
        {
            case Part.StartLine:
                return _isResponse ? TryReadStatusLine(line) : TryReadRequestLine(line);
            case Part.Fields when line is "":
                _part = PartAfterHead();
                return true;
            case Part.Fields:
                return TryReadField(line);
            case Part.ChunkSize:
                return TryReadChunkSize(line);
            case Part.ChunkEnd:
                _part = Part.ChunkSize;
                return line is "";
            default:
                if (line is "") _part = Part.End;
                return true;
        }
    }

    /// <summary>Some clients send an empty line after a body.</summary>
    private bool TryReadRequestLine(string line)
    {
        var match = RequestLine.Match(line);
        if (!match.Success) return line is "";
        Method = match.Groups["method"].Value;
        Target = match.Groups["target"].Value;
        _isOfOldVersion = line.EndsWith('0');
        _left = 0;
        _part = Part.Fields;
        return true;
    }

    private bool TryReadStatusLine(string line)
    {
        var match = StatusLine.Match(line);
        if (!match.Success) return false;
        var status = int.Parse(match.Groups["status"].ValueSpan, CultureInfo.InvariantCulture);
        Status = status is >= 200 or SwitchingProtocols ? status : null;
        _fields.Clear();
        _left = null;
        _isChunked = false;
        _part = Part.Fields;
        return true;
    }

    private bool TryReadField(string line)
    {
        if (line.Split(':', 2, StringSplitOptions.TrimEntries) is not [var name, var value]) return true;
        if (_fields.Count < MaxFields) _fields.Add((name, value));
        if (AreSame(name, "Transfer-Encoding"))
            _isChunked = value.EndsWith("chunked", StringComparison.OrdinalIgnoreCase);
        if (!AreSame(name, "Content-Length")) return true;

        // Proxies can join equal fields with commas.
        var isValid = long.TryParse(value.Split(',')[0], NumberStyles.None, CultureInfo.InvariantCulture, out var size);
        _left = size;
        return isValid;
    }

    private bool TryReadChunkSize(string line)
    {
        var digits = line.Split(';')[0];
        if (!uint.TryParse(digits, NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var size)) return false;
        _left = size;
        _part = size == 0 ? Part.Trailers : Part.Content;
        return true;
    }

    private Part PartAfterHead()
    {
        if (_isResponse && Status is null) return Part.StartLine;
        if (_isResponse && (Method == "HEAD" || Status is NoContent or NotModified)) return Part.End;
        if (_isChunked) return Part.ChunkSize;
        return _left == 0 ? Part.End : Part.Content;
    }

    [GeneratedRegex(@"^(?<start>(?<method>[A-Z]+) (?<target>[^ ]+)) HTTP/1\.[01]$")]
    private static partial Regex RequestLine { get; }

    [GeneratedRegex(@"^HTTP/1\.[0-9] +(?<start>(?<status>[1-9][0-9][0-9])(?![0-9]).*)")]
    private static partial Regex StatusLine { get; }
}
