using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text;

namespace Faultline.Internet.Phone.Wire;

/// <summary>Reads and writes messages as they are on the wire. Bytes of strangers are no error: they are no message.</summary>
internal static class SipText
{
    public const int MaxLength = 65_507;

    private const string Version = "SIP/2.0";

    private static readonly Dictionary<string, string> LongNames = new(StringComparer.Ordinal)
    {
        ["v"] = "via",
        ["f"] = "from",
        ["t"] = "to",
        ["i"] = "call-id",
        ["m"] = "contact",
        ["l"] = "content-length",
        ["c"] = "content-type",
        ["k"] = "supported",
        ["x"] = "session-expires",
        ["s"] = "subject",
        ["e"] = "content-encoding",
    };

    public static byte[] Write(SipMessage message)
    {
        var text = new StringBuilder();
        if (message is SipRequest request) text.Append(request.Method).Append(' ').Append(request.Uri).Append(' ').Append(Version);
        else if (message is SipResponse response) text.Append(CultureInfo.InvariantCulture, $"{Version} {response.Code} {response.Reason}");
        text.Append("\r\n");
        foreach (var via in message.Vias) Add("Via", via.ToString());
        if (message is SipRequest { Hops: var hops }) Add("Max-Forwards", hops.ToString(CultureInfo.InvariantCulture));
        Add("From", message.From.ToString());
        Add("To", message.To.ToString());
        Add("Call-ID", message.CallId);
        Add("CSeq", string.Create(CultureInfo.InvariantCulture, $"{message.Sequence} {message.Method}"));
        foreach (var header in message.Others) Add(header.Name, header.Value);
        Add("Content-Length", Encoding.UTF8.GetByteCount(message.Body).ToString(CultureInfo.InvariantCulture));
        return Encoding.UTF8.GetBytes(text.Append("\r\n").Append(message.Body).ToString());

        void Add(string name, string value) => text.Append(name).Append(": ").Append(value).Append("\r\n");
    }

    /// <summary>The length of the first message of a stream, according to its headers.</summary>
    /// <returns>The length; 0 if the headers are incomplete; -1 if it is too long or invalid.</returns>
    public static int LengthOf(ReadOnlySpan<byte> bytes)
    {
        var end = bytes.IndexOf("\r\n\r\n"u8);
        if (end < 0) return bytes.Length > MaxLength ? -1 : 0;
        var length = end + 4;
        foreach (var line in Encoding.UTF8.GetString(bytes[..end]).Split("\r\n"))
        {
            var colon = line.IndexOf(':', StringComparison.Ordinal);
            if (colon < 0 || line[..colon].Trim().ToLowerInvariant() is not ("content-length" or "l")) continue;
            if (!int.TryParse(line.AsSpan(colon + 1).Trim(), NumberStyles.None, CultureInfo.InvariantCulture, out var body)) return -1;
            return body <= MaxLength - length ? length + body : -1;
        }

        return length <= MaxLength ? length : -1;
    }

    public static bool TryRead(ReadOnlySpan<byte> bytes, [NotNullWhen(true)] out SipMessage? message)
    {
        message = null;
        if (bytes.Length > MaxLength) return false;
        var end = bytes.IndexOf("\r\n\r\n"u8);
        if (end < 0) return false;
        var lines = Unfold(Encoding.UTF8.GetString(bytes[..end]));
        if (lines is null) return false;
        var (vias, others) = (new List<SipVia>(), new List<SipHeader>());
        var (from, to, callId, sequence, length, hops) =
            ((string?)null, (string?)null, (string?)null, (string?)null, (string?)null, (string?)null);
        foreach (var line in lines.Skip(1))
        {
            var colon = line.IndexOf(':', StringComparison.Ordinal);
            if (colon <= 0) return false;
            var name = line[..colon].Trim().ToLowerInvariant();
            var value = line[(colon + 1)..].Trim();
            switch (LongNames.GetValueOrDefault(name, name))
            {
                case "via":
                    foreach (var one in value.Split(',', StringSplitOptions.TrimEntries))
                    {
                        if (SipVia.Parse(one) is not { } via) return false;
                        vias.Add(via);
                    }

                    break;
                case "from": from = value; break;
                case "to": to = value; break;
                case "call-id": callId = value; break;
                case "cseq": sequence = value; break;
                case "content-length": length = value; break;
                case "max-forwards": hops = value; break;
                case var other: others.Add(new SipHeader(other, value)); break;
            }
        }

        if (vias.Count == 0 || from is null || to is null || string.IsNullOrEmpty(callId)) return false;
        if (sequence?.Split(' ', StringSplitOptions.RemoveEmptyEntries) is not [var digits, var method]) return false;
        if (!int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number)) return false;
        if (ReadStart(lines[0], method) is not { } start) return false;
        var body = bytes[(end + 4)..];
        var flaw = start is SipRequest { Flaw: { } wrong } ? wrong : null;
        if (length is not null)
        {
            if (!int.TryParse(length, NumberStyles.None, CultureInfo.InvariantCulture, out var count) || count > body.Length)
                flaw ??= "Content-Length";
            else
                body = body[..count];
        }

        message = start with
        {
            Vias = [.. vias],
            From = SipParty.Parse(from),
            To = SipParty.Parse(to),
            CallId = callId,
            Sequence = number,
            Others = [.. others],
            Body = Encoding.UTF8.GetString(body),
        };

        flaw ??= FlawInAddresses(message);
        if (message is not SipRequest request) return flaw is null;
        if (hops is not null)
        {
            if (byte.TryParse(hops, NumberStyles.None, CultureInfo.InvariantCulture, out var left)) request = request with { Hops = left };
            else flaw ??= "Max-Forwards";
        }

        message = request with { Flaw = flaw };
        return true;
    }

    /// <summary>
    /// The header whose address cannot stand in the first line of a request: later requests of the call begin with these addresses. An
    /// error only repeats those of its request, whatever they are.
    /// </summary>
    private static string? FlawInAddresses(SipMessage message)
    {
        if (message is SipResponse { Code: >= 300 }) return null;
        if (!IsAddress(message.From.Text)) return "From";
        if (!IsAddress(message.To.Text)) return "To";
        if (message["contact"] is { } contact && !IsAddress(contact)) return "Contact";
        return message.All("record-route").All(IsAddress) ? null : "Record-Route";

        static bool IsAddress(string text) =>
            SipParty.UriIn(text) is { Length: > 0 } uri && !uri.Any(static letter => char.IsWhiteSpace(letter) || letter is '<' or '>');
    }

    /// <summary>Creates a message from its first line.</summary>
    private static SipMessage? ReadStart(string line, string method)
    {
        var nobody = new SipParty("");
        if (line.StartsWith(Version + " ", StringComparison.Ordinal))
        {
            var words = line.Split(' ', 3);
            return int.TryParse(words[1], NumberStyles.None, CultureInfo.InvariantCulture, out var code) && code is >= 100 and < 700
                ? new SipResponse(code, words.Length < 3 ? "" : words[2])
                { From = nobody, To = nobody, CallId = "", Sequence = 0, Method = method }
                : null;
        }

        if (line.Split(' ') is not [var asked, { Length: > 0 } uri, Version]) return null;
        return new SipRequest(uri)
        { From = nobody, To = nobody, CallId = "", Sequence = 0, Method = method, Flaw = asked == method ? null : "CSeq" };
    }

    /// <summary>
    /// The lines of a head, with continuation lines joined; null if there are characters that would break a line when written.
    /// </summary>
    private static List<string>? Unfold(string head)
    {
        var lines = head.Split("\r\n");
        if (Array.Exists(lines, static line =>
            line.AsSpan().ContainsAnyInRange('\0', '\b') || line.AsSpan().ContainsAnyInRange('\n', '\u001f')))
            return null;
        var whole = new List<string>(lines.Length);
        for (int at = 0, next; at < lines.Length; at = next)
        {
            // The first line has no continuation.
            for (next = at + 1; at > 0 && next < lines.Length && lines[next] is [' ' or '\t', ..]; next++) lines[next] = lines[next].Trim();
            whole.Add(next == at + 1 ? lines[at] : string.Join(' ', lines[at..next]));
        }

        return whole;
    }
}
