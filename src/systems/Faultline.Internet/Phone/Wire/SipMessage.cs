namespace Faultline.Internet.Phone.Wire;

/// <summary>A message of the Session Initiation Protocol (RFC 3261).</summary>
internal abstract record SipMessage : Message
{
    /// <summary>The size of the IPv4 and UDP headers.</summary>
    private const int PacketHeaders = 28;

    /// <summary>The hops back to the sender, the last one first.</summary>
    public SipVia[] Vias { get; init; } = [];

    public required SipParty From { get; init; }

    public required SipParty To { get; init; }

    public required string CallId { get; init; }

    /// <summary>The number of the request within its call.</summary>
    public required int Sequence { get; init; }

    /// <summary>The method of the request, such as <c>INVITE</c>.</summary>
    public required string Method { get; init; }

    /// <summary>All other headers, with their names in lower case.</summary>
    public SipHeader[] Others { get; init; } = [];

    public string Body { get; init; } = "";

    /// <summary>The first value of another header; null if there is none.</summary>
    public string? this[string name] => Array.Find(Others, header => header.Name == name)?.Value;

    /// <summary>All values of another header, which may be on one line or on several.</summary>
    public IEnumerable<string> All(string name) => Others.Where(header => header.Name == name).SelectMany(static header => header.Values);

    public override int BytesBesides() => PacketHeaders;
}

/// <summary>A request.</summary>
internal sealed record SipRequest(string Uri) : SipMessage
{
    /// <summary>The number of hops for a new request.</summary>
    public const int MaxHops = 70;

    /// <summary>The error of an invalid request, which determines its response; null for none.</summary>
    public string? Flaw { get; init; }

    /// <summary>The number of further hops that it may take: Max-Forwards.</summary>
    public int Hops { get; init; } = MaxHops;

    /// <summary>An answer, which has the same hops, parties and numbers.</summary>
    /// <param name="code">The code.</param>
    /// <param name="tag">This end's tag.</param>
    /// <param name="others">Additional headers.</param>
    public SipResponse Reply(int code, string tag, params SipHeader[] others) => new(code, SipCodes.ReasonOf(code))
    {
        Vias = Vias,
        From = From,
        To = To.Tag.Length > 0 || code == SipCodes.Trying ? To : To with { Tag = tag },
        CallId = CallId,
        Sequence = Sequence,
        Method = Method,
        Others = [.. Array.FindAll(Others, static header => header.Name == "record-route"), .. others],
    };

    public override string ToString() => $"{Method} {SipParty.UserOf(Uri)} ({CallId})";
}

/// <summary>An answer to a request.</summary>
internal sealed record SipResponse(int Code, string Reason) : SipMessage
{
    /// <summary>Its acknowledgement, which has the same parties and numbers.</summary>
    public SipRequest Ack(string uri, params SipVia[] vias) => new(uri)
    {
        Vias = vias,
        From = From,
        To = To,
        CallId = CallId,
        Sequence = Sequence,
        Method = "ACK",
    };

    public override string ToString() => $"{Code} {Reason} to {Method} ({CallId})";
}

/// <summary>A header that only its reader understands.</summary>
/// <param name="Name">The name in lower case.</param>
/// <param name="Value">The value as it was written.</param>
internal sealed record SipHeader(string Name, string Value)
{
    /// <summary>The values between commas. A comma in quotes or in an address belongs to its value.</summary>
    public IEnumerable<string> Values
    {
        get
        {
            var (start, isQuoted, isInAddress) = (0, false, false);
            for (var i = 0; i < Value.Length; i++)
            {
                if (isQuoted && Value[i] == '\\') i++;
                else if (Value[i] == '"') isQuoted = !isQuoted;
                else if (!isQuoted && Value[i] is '<' or '>') isInAddress = Value[i] == '<';
                if (i >= Value.Length || Value[i] != ',' || isQuoted || isInAddress) continue;
                if (Value[start..i].Trim() is { Length: > 0 } value) yield return value;
                start = i + 1;
            }

            if (Value[start..].Trim() is { Length: > 0 } last) yield return last;
        }
    }
}
