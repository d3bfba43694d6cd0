using System.Text;

namespace Faultline.Programs.Protocols;

/// <summary>Finds the commands of SMTP (RFC 5321). Only the mail itself has an effect; the rest is setup.</summary>
/// <param name="conversation">Takes the calls.</param>
internal sealed class SmtpReader(Conversation conversation) : ProtocolReader
{
    private static readonly string[] Verbs =
        ["EHLO", "HELO", "STARTTLS", "MAIL", "RCPT", "DATA", "RSET", "NOOP", "QUIT"];

    private readonly Queue<RemoteCall> _waiting = [];
    private bool _isInMail;

    public override int Remembered => _waiting.Count;

    public override long ReadRequest(ReadOnlySpan<byte> bytes)
    {
        var length = bytes.IndexOf((byte)'\n') + 1;
        if (length == 0) return More;
        var line = Encoding.UTF8.GetString(bytes[..length]).TrimEnd('\r', '\n');
        if (_isInMail)
        {
            _isInMail = line != ".";
            if (!_isInMail) _waiting.Enqueue(conversation.Request(Names.Caption("send mail")));
            return length;
        }

        var verb = line.Split(' ')[0].ToUpperInvariant();
        var caption = Verbs.Contains(verb) ? Names.Caption(verb, line, isSetup: true) : Names.Secret("AUTH");
        _waiting.Enqueue(conversation.Request(caption));
        return length;
    }

    public override long ReadResponse(ReadOnlySpan<byte> bytes)
    {
        var length = bytes.IndexOf((byte)'\n') + 1;
        if (length == 0) return More;
        if (!_waiting.TryPeek(out var call)) return length;
        conversation.Respond(call);
        var hasMoreLines = length > 3 && bytes[3] == '-';
        if (!hasMoreLines) _waiting.Dequeue();
        _isInMail = bytes.StartsWith("354"u8);
        return call.Name == "STARTTLS" && bytes.StartsWith("220"u8) ? Encrypted : length;
    }
}
