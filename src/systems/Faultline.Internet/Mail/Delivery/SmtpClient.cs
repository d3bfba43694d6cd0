using Faultline.Internet.Mail.Store;
using Faultline.Internet.Mail.Wire;

namespace Faultline.Internet.Mail.Delivery;

/// <summary>Sends mails to servers, each over a connection of its own or over one that has just served another.</summary>
/// <remarks>
/// A lost part of a connection is sent again, as TCP does it. Where a real network carries the mail, that is its work, and the option
/// <c>resend</c> is 0.
/// </remarks>
/// <param name="settings">The timeouts and other options.</param>
/// <param name="name">The client's own host name.</param>
/// <param name="ended">Called at the end of a transfer; returns the next mail for the same connection, or null for none.</param>
internal sealed class SmtpClient(MailSettings settings, string name, Func<NodeContext, MailTransfer, MailTransfer?> ended)
{
    /// <summary>The maximum number of mails over one connection.</summary>
    private const int MaxMails = 100;

    private static readonly TimerKind Patience = new("no answer to a client");
    private static readonly TimerKind Resend = new("send a lost part again");

    private readonly Dictionary<long, Link> _links = [];

    /// <summary>Sends a mail over a new connection.</summary>
    public void Send(NodeContext context, MailTransfer transfer)
    {
        long id;
        do id = context.Random.Below(long.MaxValue);
        while (_links.ContainsKey(id));
        var link = new Link(id, transfer) { Address = (byte)context.Random.Below(settings.Addresses) };
        _links.Add(id, link);

        // If the network itself reports unreachable hosts, the greeting may take as long as any answer.
        var patience = settings.Resend == TimeSpan.Zero ? settings.Timeout : settings.ConnectTimeout;
        Say(context, link, new SmtpRequest(id, 0) { Address = link.Address }, patience);
    }

    /// <summary>Takes a message if it is about a connection of this client.</summary>
    public bool OnMessage(NodeContext context, NodeId from, SmtpMessage message)
    {
        if (message is SmtpRequest or SmtpContent) return false;
        if (!_links.TryGetValue(message.Connection, out var link) || link.Transfer.Host != from) return message is not SmtpClosed;
        if (message.Number != link.Number) return true;
        StopTimers(context, link);
        if (message is SmtpReceipt receipt) End(context, link, receipt.Reply);
        else if (message is SmtpAnswer answer && answer.Replies.Length == link.Said.Length) Read(context, link, answer.Replies);
        else Break(context, link, "4.4.2 The server has closed the connection");
        return true;
    }

    public bool OnTimer(NodeContext context, TimerKey timer)
    {
        if (timer.Kind != Patience && timer.Kind != Resend) return false;
        if (!_links.TryGetValue(timer.Id, out var link)) return true;
        if (timer.Kind == Resend)
        {
            context.Send(link.Transfer.Host, link.Last!);
            link.Pause += link.Pause;
            context.SetTimer(Resend, link.Pause, link.Id);
        }
        else
        {
            StopTimers(context, link);
            context.Send(link.Transfer.Host, new SmtpClosed(link.Id, link.Number));
            Break(context, link, "4.4.2 The server has not answered in time");
        }

        return true;
    }

    private void Say(NodeContext context, Link link, SmtpMessage message, TimeSpan patience)
    {
        Invariant.Holds(message.Number == (link.Last is null ? 0 : link.Number + 1), $"turns have no gaps: {message.Number} is not next");
        (link.Last, link.Pause) = (message, settings.Resend);
        link.Said = message is SmtpRequest { Number: > 0 } request ? request.Commands : [SmtpCommand.Data];
        context.Send(link.Transfer.Host, message);
        context.SetTimer(Patience, patience, link.Id);
        if (link.Pause > TimeSpan.Zero) context.SetTimer(Resend, link.Pause, link.Id);
    }

    private void StopTimers(NodeContext context, Link link)
    {
        context.CancelTimer(Patience, link.Id);
        if (settings.Resend > TimeSpan.Zero) context.CancelTimer(Resend, link.Id);
    }

    private void Read(NodeContext context, Link link, SmtpReply[] replies)
    {
        if (link.Number == 0)
        {
            if (replies[0].IsDone) Say(context, link, new SmtpRequest(link.Id, 1, SmtpCommand.Hello(name)), settings.Timeout);
            else End(context, link, replies[0]);
            return;
        }

        var transfer = link.Transfer;
        SmtpReply? ending = null;
        var mayGoOn = false;
        for (var i = 0; i < replies.Length; i++)
        {
            var (command, reply) = (link.Said[i], replies[i]);
            if (command.Verb == SmtpVerb.Mail && !reply.IsDone)
            {
                // The commands after it make no sense then, and neither do their answers.
                End(context, link, reply);
                return;
            }

            if (command.Verb == SmtpVerb.Rcpt)
            {
                transfer[link.Asked++] = reply;
            }
            else if (command.Verb == SmtpVerb.Ehlo && reply.IsFinal)
            {
                // An old server, or one that knows the old greeting only.
                Say(context, link, new SmtpRequest(link.Id, link.Number + 1, SmtpCommand.Hello(name, isExtended: false)), settings.Timeout);
                return;
            }
            else if (command.Verb is SmtpVerb.Ehlo or SmtpVerb.Helo && reply.IsDone)
            {
                transfer.HasConnected = true;
                link.HasPipelining = reply.Lines.Contains("PIPELINING", StringComparer.OrdinalIgnoreCase);
                link.HasEightBit = reply.Lines.Contains("8BITMIME", StringComparer.OrdinalIgnoreCase);
                if (link.Takes(transfer)) Begin(link);
                else ending = new SmtpReply(554, "5.6.3 The mail has bytes beyond ASCII, and the server takes only 7-bit mail");
            }
            else if (command.Verb == SmtpVerb.Data && reply.Code == 354)
            {
                mayGoOn = true;
            }
            else if (!reply.IsDone)
            {
                ending ??= reply;
            }
        }

        if (mayGoOn && transfer.HasRecipient)
        {
            Invariant.Holds(link.Asked == transfer.Recipients.Count, $"content follows the replies to all recipients: {link.Asked} came");
            transfer.MayHaveArrived = true;
            Say(context, link, new SmtpContent(link.Id, link.Number + 1, transfer.Content), 2 * settings.Timeout);
        }
        else if (ending is null && link.ToSay.Count > 0 && (link.ToSay.Peek().Verb != SmtpVerb.Data || transfer.HasRecipient))
        {
            SayNext(context, link);
        }
        else
        {
            End(context, link, ending, isWaitedFor: mayGoOn);
        }
    }

    /// <summary>Lines up the commands for a mail.</summary>
    private static void Begin(Link link)
    {
        link.Asked = 0;
        link.ToSay.Clear();
        link.ToSay.Enqueue(SmtpCommand.From(link.Transfer.Sender, isEightBit: link.Transfer.IsEightBit));
        foreach (var recipient in link.Transfer.Recipients) link.ToSay.Enqueue(SmtpCommand.To(recipient));
        link.ToSay.Enqueue(SmtpCommand.Data);
    }

    /// <summary>Sends all commands at once if the server supports pipelining, otherwise the next one.</summary>
    private void SayNext(NodeContext context, Link link)
    {
        SmtpCommand[] commands = link.HasPipelining ? [.. link.ToSay] : [link.ToSay.Peek()];
        for (var i = 0; i < commands.Length; i++) link.ToSay.Dequeue();

        // RFC 5321, section 4.5.3.2: five minutes for most answers, two for that to DATA.
        var patience = commands[0].Verb == SmtpVerb.Data ? 2 * settings.Timeout / 5 : settings.Timeout;
        Say(context, link, new SmtpRequest(link.Id, link.Number + 1, commands), patience);
    }

    private void Break(NodeContext context, Link link, string reason)
    {
        Invariant.Holds(link.Transfer.Ending is null, $"a transfer ends once: it breaks after {link.Transfer.Ending}");
        _links.Remove(link.Id);
        link.Transfer.Ending = new SmtpReply(421, reason);
        if (link.Transfer.MayHaveArrived) MailEvents.TellDoubt(context, link.Transfer.MessageId);
        ended(context, link.Transfer);
    }

    /// <summary>Completes a mail: the connection takes the next one, or ends.</summary>
    /// <param name="context">The node's context.</param>
    /// <param name="link">The connection.</param>
    /// <param name="ending">The answer that ended the mail; null if each recipient has one.</param>
    /// <param name="isWaitedFor">Whether the server expects a mail that will not come, and would take QUIT for its text.</param>
    private void End(NodeContext context, Link link, SmtpReply? ending, bool isWaitedFor = false)
    {
        var transfer = link.Transfer;
        Invariant.Holds(transfer.Ending is null, $"a transfer ends once: with {ending} after {transfer.Ending}");
        var isUsable = transfer.MayHaveArrived && link.Mails < MaxMails && ending?.Code != 421;
        (transfer.Ending, transfer.MayHaveArrived) = (ending, false);
        _links.Remove(link.Id);
        var next = ended(context, transfer);
        if (next is not null && isUsable && link.Takes(next))
        {
            _links.Add(link.Id, link);
            link.Mails++;
            next.HasConnected = true;
            link.Transfer = next;
            Begin(link);
            SayNext(context, link);
            return;
        }

        if (next is not null) Send(context, next);
        context.Send(transfer.Host, isWaitedFor
            ? new SmtpClosed(link.Id, link.Number + 1)
            : new SmtpRequest(link.Id, link.Number + 1, SmtpCommand.Quit));
    }

    private sealed class Link(long id, MailTransfer transfer)
    {
        public long Id => id;

        public byte Address { get; init; }

        public MailTransfer Transfer { get; set; } = transfer;

        /// <summary>The number of the client's turn.</summary>
        public int Number => Last!.Number;

        /// <summary>The last message sent.</summary>
        public SmtpMessage? Last { get; set; }

        /// <summary>The commands in that message, each of which gets an answer.</summary>
        public SmtpCommand[] Said { get; set; } = [];

        /// <summary>The commands to send before the mail's content.</summary>
        public Queue<SmtpCommand> ToSay { get; } = new();

        /// <summary>The number of recipients with a reply.</summary>
        public int Asked { get; set; }

        public bool HasPipelining { get; set; }

        /// <summary>Whether the server takes mails with bytes beyond ASCII (RFC 6152).</summary>
        public bool HasEightBit { get; set; }

        public int Mails { get; set; } = 1;

        /// <summary>The time until the turn is sent again.</summary>
        public TimeSpan Pause { get; set; }

        /// <summary>Whether the server can take a mail as it is.</summary>
        public bool Takes(MailTransfer transfer) => HasEightBit || !transfer.IsEightBit;
    }
}
