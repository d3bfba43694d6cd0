using System.Text;
using Faultline.Internet.Mail.Content;
using Faultline.Internet.Mail.Store;
using Faultline.Internet.Mail.Wire;

namespace Faultline.Internet.Mail.Servers;

/// <summary>The receiving side of a server: its connections, and the handling of each mail.</summary>
internal sealed class Reception(MailWorld world, MailStore store, NodeId self)
{
    private const int MaxSessions = 10_000;

    private static readonly TimerKind Idle = new("close idle connections");
    private static readonly TimerKind Work = new("work on a mail is done");

    private readonly Admission _admission = new(world, store, self);
    private readonly SortedDictionary<(NodeId Peer, long Connection), ServerSession> _sessions = [];
    private readonly Dictionary<long, Action<NodeContext>> _working = [];
    private long _lastWork;

    private MailSettings Settings => world.Settings;

    public bool OnTimer(NodeContext context, TimerKey timer)
    {
        if (timer.Kind == Work && _working.Remove(timer.Id, out var then)) then(context);
        else if (timer.Kind == Idle) CloseIdle(context);
        else return false;
        return true;
    }

    public void OnMessage(NodeContext context, NodeId from, SmtpMessage message)
    {
        var key = (from, message.Connection);
        if (message is SmtpClosed)
        {
            _sessions.Remove(key);
            return;
        }

        if (!_sessions.TryGetValue(key, out var session))
        {
            session = Open(context, key, message);
            if (session is null) return;
        }
        else if (message.Number <= session.Last.Number)
        {
            // The answer was lost, or is not known yet.
            if (message.Number == session.Last.Number && session.Last.Answer is { } answer) context.Send(from, answer);
            return;
        }

        session.HeardAt = context.Clock.GetTimestamp();
        session.Last = (message.Number, null);
        if (message is SmtpContent content) Take(context, session, content);
        else if (message is SmtpRequest request) Answer(context, session, request);
        if (session.HasEnded) _sessions.Remove(key);
    }

    private ServerSession? Open(NodeContext context, (NodeId Peer, long Connection) key, SmtpMessage message)
    {
        if (message is not SmtpRequest { Number: 0 } request)
        {
            context.Send(key.Peer, new SmtpClosed(message.Connection, message.Number));
            return null;
        }

        if (_sessions.Count >= MaxSessions)
        {
            context.Send(key.Peer, new SmtpAnswer(message.Connection, 0, new SmtpReply(421, "4.3.2 Too many connections")));
            return null;
        }

        if (_sessions.Count == 0) context.SetTimer(Idle, Settings.Timeout);
        var session = new ServerSession(_admission, key.Peer, request.Address) { Last = (-1, null), Client = request.Client };
        _sessions.Add(key, session);
        return session;
    }

    private void Answer(NodeContext context, ServerSession session, SmtpRequest request)
    {
        var replies = request.Number == 0
            ? [new SmtpReply(220, $"{_admission.Host} ESMTP Faultline")]
            : request.Commands.Select(command => session.Answer(context, command)).ToArray();
        Send(context, session, new SmtpAnswer(request.Connection, request.Number, replies));
    }

    private static void Send(NodeContext context, ServerSession session, SmtpMessage answer)
    {
        if (session.Last.Number == answer.Number) session.Last = (answer.Number, answer);
        context.Send(session.Peer, answer);
    }

    private void Take(NodeContext context, ServerSession session, SmtpContent content)
    {
        if (!session.IsReceiving)
        {
            Say(context, new SmtpReply(503, "5.5.1 DATA comes first"));
            return;
        }

        Invariant.Holds(
            session is { Name: not null, Recipients.Count: > 0 }, $"content follows a greeting and a recipient: {session.Peer}");
        var (sender, client, protocol, recipients) = (session.Sender, session.Introduction, session.Protocol, session.Recipients.ToArray());
        session.Reset();
        var bytes = content.Bytes;
        if (Settings.Mistake != MailSettings.RawLines) bytes = SmtpOutput.Normalize(bytes);
        else if (TakeSmuggled(context, session, content)) return;
        var headers = MailHeaders.Read(bytes.Span);
        if (Settings.MaxHops > 0 && headers.Hops >= Settings.MaxHops)
        {
            Say(context, new SmtpReply(554, "5.4.6 The mail has come through too many servers: two of them may forward to each other"));
        }
        else if (store.Refusal is { } refusal)
        {
            Say(context, refusal);
        }
        else if (Settings.AnswerAfter == TimeSpan.Zero)
        {
            Store(context);
        }
        else
        {
            _working.Add(++_lastWork, Store);
            context.SetTimer(Work, Settings.AnswerAfter, _lastWork);
        }

        void Store(NodeContext context)
        {
            var to = recipients.Select(static recipient => recipient.ToString()).ToArray();
            var date = MailHeaders.DateOf(context.Clock.GetUtcNow());
            var line = $"Received: from {client}\r\n\tby {_admission.Host} with {protocol};\r\n\t{date}\r\n";
            store.Add(
                context, StoredMail.Create(new MailEnvelope($"{sender}", headers.MessageId, to), Encoding.Latin1.GetBytes(line), bytes),
                context => Say(context, new SmtpReply(250, "2.0.0 Ok: the mail is safe")));
        }

        void Say(NodeContext context, SmtpReply reply) =>
            Send(context, session, new SmtpReceipt(content.Connection, content.Number, reply));
    }

    /// <summary>
    /// The planted bug: a dot between bare line ends counts as the end of the mail, so that the rest is read as commands of its sender.
    /// </summary>
    private bool TakeSmuggled(NodeContext context, ServerSession session, SmtpContent content)
    {
        if (session.Peer.IsClient || session.Peer == world.Attacker) return false;
        var end = content.Bytes.Span.IndexOf("\n.\n"u8);
        if (end < 0) return false;
        var rest = Encoding.Latin1.GetString(content.Bytes.Span[(end + 3)..]).Split("\n", 4);
        if (rest.Length < 4) return false;
        var hidden = new ServerSession(_admission, session.Peer, 0);
        foreach (var command in (string[])["EHLO hidden", .. rest[..3]]) hidden.Answer(context, SmtpCommand.Parse(command.TrimEnd('\r')));
        Take(context, hidden, new SmtpContent(content.Connection, content.Number, SmtpOutput.Normalize(Encoding.Latin1.GetBytes(rest[3]))));
        return true;
    }

    private void CloseIdle(NodeContext context)
    {
        var now = context.Clock.GetTimestamp();
        foreach (var (key, session) in _sessions.ToArray())
            if (new TimeSpan(now - session.HeardAt) > 2 * Settings.Timeout)
                _sessions.Remove(key);
        if (_sessions.Count > 0) context.SetTimer(Idle, Settings.Timeout);
    }
}
