using System.Globalization;

namespace Faultline.Internet.Mail.Wire;

/// <summary>The command of a client.</summary>
internal enum SmtpVerb : byte
{
    Unknown,
    Helo,
    Ehlo,
    Mail,
    Rcpt,
    Data,
    Rset,
    Noop,
    Quit,
    Vrfy,
    Help,
}

/// <summary>A line of a client (RFC 5321, section 4.1).</summary>
internal sealed class SmtpCommand
{
    private SmtpCommand(string line) => Line = line;

    public static SmtpCommand Data { get; } = new("DATA") { Verb = SmtpVerb.Data };

    public static SmtpCommand Quit { get; } = new("QUIT") { Verb = SmtpVerb.Quit };

    /// <summary>The line without its end.</summary>
    public string Line { get; }

    public SmtpVerb Verb { get; private init; }

    /// <summary>The argument of a greeting.</summary>
    public string Name { get; private init; } = "";

    /// <summary>The sender or recipient; null for the null reverse-path, as in reports.</summary>
    public MailAddress? Address { get; private init; }

    /// <summary>The announced size of the mail in bytes, if any.</summary>
    public long? Size { get; private init; }

    /// <summary>The reason why the command is rejected; null if it is valid.</summary>
    public SmtpReply? Refusal { get; private init; }

    public static SmtpCommand Hello(string name, bool isExtended = true) => Parse($"{(isExtended ? "EHLO" : "HELO")} {name}");

    public static SmtpCommand From(MailAddress? sender, bool isEightBit = false) =>
        new($"MAIL FROM:<{sender}>" + (isEightBit ? " BODY=8BITMIME" : "")) { Verb = SmtpVerb.Mail, Address = sender };

    public static SmtpCommand To(MailAddress recipient) => new($"RCPT TO:<{recipient}>") { Verb = SmtpVerb.Rcpt, Address = recipient };

    /// <summary>A line that cannot even be read as a command.</summary>
    public static SmtpCommand Refused(SmtpReply refusal) => new("") { Refusal = refusal };

    /// <summary>Reads a line.</summary>
    public static SmtpCommand Parse(string line)
    {
        var end = line.IndexOf(' ');
        var (word, rest) = end < 0 ? (line.TrimEnd(), "") : (line[..end], line[(end + 1)..].Trim());
        var verb = word.Length == 4 && char.IsAsciiLetter(word[0]) && Enum.TryParse<SmtpVerb>(word, ignoreCase: true, out var known)
            ? known
            : SmtpVerb.Unknown;
        return verb switch
        {
            SmtpVerb.Unknown => new SmtpCommand(line) { Refusal = SmtpReply.Unknown },
            SmtpVerb.Helo or SmtpVerb.Ehlo => new SmtpCommand(line)
            {
                Verb = verb,
                Name = rest,
                Refusal = rest.Length == 0 ? new SmtpReply(501, $"5.5.4 {word.ToUpperInvariant()} needs the name of your host") : null,
            },
            SmtpVerb.Mail => ParsePath(line, verb, "FROM:", rest),
            SmtpVerb.Rcpt => ParsePath(line, verb, "TO:", rest),
            SmtpVerb.Data or SmtpVerb.Rset or SmtpVerb.Quit when rest.Length > 0 =>
                new SmtpCommand(line)
                {
                    Verb = verb,
                    Refusal = new SmtpReply(501, $"5.5.4 {word.ToUpperInvariant()} takes nothing behind it"),
                },
            _ => new SmtpCommand(line) { Verb = verb },
        };
    }

    public override string ToString() => Line;

    private static SmtpCommand ParsePath(string line, SmtpVerb verb, string keyword, string rest)
    {
        // Some clients misplace the colon or put blanks around it; the meaning is clear.
        var colon = rest.IndexOf(':');
        if (colon < 0 || !(rest[..colon].TrimEnd() + ':').Equals(keyword, StringComparison.OrdinalIgnoreCase))
        {
            var example = verb == SmtpVerb.Mail ? "MAIL FROM:<you@example.org>" : "RCPT TO:<somebody@example.org>";
            return new SmtpCommand(line) { Verb = verb, Refusal = new SmtpReply(501, $"5.5.4 Write {example}") };
        }

        var path = SplitPath(rest[(colon + 1)..].Trim(), out var parameters);
        var (size, objection) = ReadParameters(verb, parameters);
        MailAddress? address = null;
        if (path.Length > 0 || verb == SmtpVerb.Rcpt)
        {
            if (MailAddress.TryParse(path, out var read, out var problem)) address = read;
            else objection ??= new SmtpReply(501, $"{(verb == SmtpVerb.Mail ? "5.1.7" : "5.1.3")} Bad address: {problem}");
        }

        return new SmtpCommand(line) { Verb = verb, Address = address, Size = size, Refusal = objection };
    }

    /// <summary>Takes the address out of its brackets, without a name before it or a route in it (RFC 5321, appendix C).</summary>
    private static string SplitPath(string text, out string parameters)
    {
        var (open, close, isQuoted) = (-1, -1, false);
        for (var i = 0; i < text.Length && close < 0; i++)
        {
            if (isQuoted && text[i] == '\\') i++;
            else if (text[i] == '"') isQuoted = !isQuoted;
            else if (isQuoted) continue;
            else if (text[i] == '<') open = i;
            else if (text[i] == '>' || (open < 0 && text[i] == ' ' && !text.AsSpan(i).Contains('<'))) close = i;
        }

        if (close < 0) close = text.Length;
        parameters = text[Math.Min(close + 1, text.Length)..];
        var path = text[(open + 1)..close].Trim();
        var route = path.StartsWith('@') ? path.IndexOf(':') : -1;
        return path[(route + 1)..];
    }

    private static (long? Size, SmtpReply? Objection) ReadParameters(SmtpVerb verb, string parameters)
    {
        long? size = null;
        foreach (var parameter in parameters.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            var upper = parameter.ToUpperInvariant();
            if (verb == SmtpVerb.Mail && upper is "BODY=7BIT" or "BODY=8BITMIME") continue;
            if (verb == SmtpVerb.Mail && upper.StartsWith("SIZE=", StringComparison.Ordinal)
                && long.TryParse(upper.AsSpan(5), NumberStyles.None, CultureInfo.InvariantCulture, out var bytes))
            {
                size = bytes;
                continue;
            }

            return (size, new SmtpReply(555, "5.5.4 This server does not know a parameter of that command"));
        }

        return (size, null);
    }
}
