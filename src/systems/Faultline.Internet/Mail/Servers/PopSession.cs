using System.Globalization;
using System.Text;
using Faultline.Internet.Mail.Content;
using Faultline.Internet.Mail.Store;
using Faultline.Internet.Mail.Wire;

namespace Faultline.Internet.Mail.Servers;

/// <summary>
/// Serves a mailbox over POP3 (RFC 1939). Any password is accepted. Each mail begins with the sender of its envelope, which the last server
/// has to add (RFC 5321, section 4.4).
/// </summary>
internal sealed class PopSession(MailStore store)
{
    private string? _user;
    private (StoredMail Mail, int Place)[]? _mails;
    private bool[] _deleted = [];

    public PopAnswer Answer(NodeContext context, long connection, string line)
    {
        var words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var verb = words.Length > 0 ? words[0].ToUpperInvariant() : "";
        return verb switch
        {
            "CAPA" => Say("+OK", "USER\r\nUIDL\r\nTOP\r\n"),
            "QUIT" => Quit(context, connection),
            "USER" when words.Length == 2 => Login(words[1]),
            "PASS" when _user is not null && _mails is null => Open(_user),
            "NOOP" => Say("+OK"),
            _ when _mails is null => Say("-ERR First say USER and the address of a mailbox, then PASS and anything"),
            "STAT" => Say(Text($"+OK {Left.Count()} {Left.Sum(Length)}")),
            "LIST" when words.Length == 1 => Say("+OK", Lines(place => Text($"{place + 1} {Length(place)}"))),
            "UIDL" when words.Length == 1 => Say("+OK", Lines(place => Text($"{place + 1} {IdOf(_mails[place].Mail)}"))),
            "RSET" => Restore(),
            "LIST" or "UIDL" or "RETR" or "DELE" or "TOP" => AnswerFor(verb, words),
            _ => Say("-ERR Unknown command"),
        };

        PopAnswer Say(string first, string? rest = null) =>
            new(connection, first, rest is null ? (ReadOnlyMemory<byte>?)null : Encoding.ASCII.GetBytes(rest));

        PopAnswer Login(string user)
        {
            if (_mails is null) _user = user.ToLowerInvariant();
            return Say("+OK Any password will do");
        }

        PopAnswer Open(string user)
        {
            _mails = [.. store.Mails.Values.SelectMany(mail => Enumerable.Range(0, mail.Recipients.Length)
                .Where(place => mail.States[place] == RecipientState.InMailbox && mail.Recipients[place].Mailbox == user)
                .Select(place => (mail, place)))];
            _deleted = new bool[_mails.Length];
            return Say(Text($"+OK {_mails.Length} mails"));
        }

        PopAnswer Restore()
        {
            Array.Clear(_deleted);
            return Say("+OK");
        }

        PopAnswer AnswerFor(string verb, string[] words)
        {
            if (words.Length < 2 || !int.TryParse(words[1], NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                || number < 1 || number > _mails!.Length || _deleted[number - 1])
            {
                return Say("-ERR There is no such mail");
            }

            var mail = _mails[number - 1].Mail;
            switch (verb)
            {
                case "RETR":
                    return new PopAnswer(connection, Text($"+OK {Length(number - 1)} bytes"), ContentOf(mail));
                case "TOP":
                    return new PopAnswer(connection, "+OK", Top(ContentOf(mail), words));
                case "DELE":
                    _deleted[number - 1] = true;
                    return Say("+OK");
                default:
                    return Say(Text($"+OK {number} {(verb == "LIST" ? Length(number - 1) : IdOf(mail))}"));
            }
        }
    }

    /// <summary>The places of the mails that are not deleted.</summary>
    private IEnumerable<int> Left => Enumerable.Range(0, _deleted.Length).Where(place => !_deleted[place]);

    private static string Text(FormattableString text) => FormattableString.Invariant(text);

    private static string ReturnPathOf(StoredMail mail) => $"Return-Path: <{mail.Envelope.Sender}>\r\n";

    private static ReadOnlyMemory<byte> ContentOf(StoredMail mail) =>
        (byte[])[.. Encoding.ASCII.GetBytes(ReturnPathOf(mail)), .. mail.Content.Span];

    /// <summary>
    /// The unique id of a mail. Its number begins again at 1 where a server begins without its mails, and mail programs skip ids that they
    /// know. So the id depends on the mail as well, which has the time of its arrival.
    /// </summary>
    private static string IdOf(StoredMail mail) => Text($"{mail.Number}-{StableHash.Of(mail.Bytes.Span):x16}");

    /// <summary>The headers, and the requested number of lines of the text.</summary>
    private static ReadOnlyMemory<byte> Top(ReadOnlyMemory<byte> content, string[] words)
    {
        _ = int.TryParse(words.ElementAtOrDefault(2), NumberStyles.None, CultureInfo.InvariantCulture, out var lines);
        var length = Math.Min(MailHeaders.Read(content.Span).Length + 2, content.Length);
        for (; lines > 0 && length < content.Length; lines--) length += content.Span[length..].IndexOf((byte)'\n') + 1;
        return content[..length];
    }

    private int Length(int place) => ReturnPathOf(_mails![place].Mail).Length + _mails[place].Mail.Content.Length;

    private string Lines(Func<int, string> lineOf) => string.Concat(Left.Select(place => lineOf(place) + "\r\n"));

    /// <summary>Deletes the marked mails. They are deleted only on QUIT, so that a broken connection loses nothing.</summary>
    private PopAnswer Quit(NodeContext context, long connection)
    {
        for (var place = 0; place < _deleted.Length; place++)
            if (_deleted[place])
                store.Delete(context, _mails![place].Mail, _mails[place].Place);
        return new PopAnswer(connection, "+OK Bye", IsLast: true);
    }
}
