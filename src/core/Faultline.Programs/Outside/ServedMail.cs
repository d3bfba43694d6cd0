using System.Text;
using Faultline.Programs.Http;

namespace Faultline.Programs.Outside;

/// <summary>Accepts every login and every mail on a connection of SMTP (RFC 5321).</summary>
/// <param name="channel">The connection.</param>
/// <param name="name">The name of the server.</param>
/// <param name="deliver">Takes the recipients and the text of a mail.</param>
internal sealed class ServedMail(Channel channel, string name, Action<string, string> deliver)
    : ServedConnection(channel)
{
    private const int MaxKept = HttpExchange.UsualBody;

    /// <summary>The prompts "Username:" and "Password:".</summary>
    private const string AskUser = "334 VXNlcm5hbWU6", AskPassword = "334 UGFzc3dvcmQ6";

    private const string Ok = "250 OK", LoggedIn = "235 Accepted";

    private readonly List<byte> _line = [];
    private readonly List<string> _recipients = [];

    /// <summary>The replies to the next lines of a login.</summary>
    private Queue<string> _login = [];

    private StringBuilder? _mail;
    private bool _hasGreeted;

    protected override void BeforeSending()
    {
        if (_hasGreeted || !Channel.CanWrite) return;
        _hasGreeted = true;
        Reply($"220 {name} ESMTP");
    }

    protected override void Take(ReadOnlySpan<byte> data)
    {
        foreach (var next in data)
        {
            if (_line.Count < MaxKept) _line.Add(next);
            if (next != '\n') continue;
            var line = Encoding.UTF8.GetString([.. _line]).TrimEnd('\r', '\n');
            _line.Clear();
            if (_mail is not null) TakeMail(_mail, line);
            else if (_login.TryDequeue(out var reply)) Reply(reply);
            else if (line.Equals("STARTTLS", StringComparison.OrdinalIgnoreCase) && !Channel.HasTls) StartTls();
            else Reply(Execute(line));
        }
    }

    private void StartTls()
    {
        Reply("220 Ready");
        Channel.AcceptTls(name);
    }

    private void TakeMail(StringBuilder mail, string line)
    {
        if (line != ".")
        {
            if (mail.Length < MaxKept) mail.Append(line.StartsWith('.') ? line[1..] : line).Append('\n');
            return;
        }

        deliver(string.Join(", ", _recipients), mail.ToString());
        _mail = null;
        _recipients.Clear();
        Reply(Ok);
    }

    private string Execute(string line)
    {
        switch (line.ToUpperInvariant().Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            case ["EHLO", ..]:
                var tls = Channel.HasTls ? "" : "250-STARTTLS\r\n";
                return $"250-{name}\r\n{tls}250-AUTH PLAIN LOGIN\r\n250-8BITMIME\r\n250 SMTPUTF8";
            case ["AUTH", .. var words]:
                _login = new(RepliesToLogin(words));
                return _login.Dequeue();
            case ["HELO" or "MAIL" or "RSET", ..]:
                _recipients.Clear();
                return Ok;
            case ["RCPT", ..]:
                _recipients.Add(line.Split(':', 2)[^1].Split('>')[0].Trim(' ', '<'));
                return Ok;
            case ["DATA"] when _recipients.Count == 0:
                return "503 No recipients";
            case ["DATA"]:
                _mail = new StringBuilder();
                return "354 Continue";
            case ["NOOP", ..]:
                return Ok;
            case ["QUIT"]:
                IsEnding = true;
                return "221 Bye";
            default:
                return "502 Not implemented";
        }
    }

    private static string[] RepliesToLogin(string[] words) => words switch
    {
        ["LOGIN"] => [AskUser, AskPassword, LoggedIn],
        ["LOGIN", _] => [AskPassword, LoggedIn],
        [_] => ["334 ", LoggedIn],
        _ => [LoggedIn],
    };

    private void Reply(string text) => Channel.Write(Encoding.UTF8.GetBytes(text + "\r\n"));
}
