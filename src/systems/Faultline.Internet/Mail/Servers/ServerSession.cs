using System.Net;
using System.Net.Sockets;
using Faultline.Internet.Mail.Wire;

namespace Faultline.Internet.Mail.Servers;

/// <summary>The state of an SMTP session at the server (RFC 5321, section 4).</summary>
/// <param name="admission">The rules for accepting mail.</param>
/// <param name="peer">The client.</param>
/// <param name="address">The index of the client's source address.</param>
internal sealed class ServerSession(Admission admission, NodeId peer, byte address)
{
    /// <summary>The largest mail.</summary>
    public const int MaxBytes = 10_240_000;

    private const int MaxRecipients = 1000;

    private bool _hasSender;

    public NodeId Peer => peer;

    /// <summary>The name that the client gives itself; null before it has.</summary>
    public string? Name { get; private set; }

    /// <summary>The protocol that its greeting has chosen, as <c>Received</c> headers name it (RFC 3848).</summary>
    public string Protocol { get; private set; } = "SMTP";

    /// <summary>The client's IP address, where a real network carries the connection.</summary>
    public IPAddress? Client { get; init; }

    /// <summary>The client as <c>Received</c> headers show it: its own name for itself, and its address (RFC 5321, section 4.4).</summary>
    public string Introduction =>
        string.Concat(Name!.Take(255).Select(static letter => letter is > ' ' and <= '~' ? letter : '?'))
        + (Client is null ? "" : $" ([{(Client.AddressFamily == AddressFamily.InterNetworkV6 ? "IPv6:" : "")}{Client}])");

    /// <summary>The sender of the mail; null for none.</summary>
    public MailAddress? Sender { get; private set; }

    public List<MailAddress> Recipients { get; } = [];

    /// <summary>Whether a mail comes next, and no command.</summary>
    public bool IsReceiving { get; private set; }

    /// <summary>Whether the client has said goodbye.</summary>
    public bool HasEnded { get; private set; }

    /// <summary>The client's last turn, and the answer to it; null until it is known.</summary>
    public (int Number, SmtpMessage? Answer) Last { get; set; }

    /// <summary>The time of the client's last message.</summary>
    public long HeardAt { get; set; }

    public SmtpReply Answer(NodeContext context, SmtpCommand command)
    {
        if (command.Refusal is { } refusal) return refusal;
        switch (command.Verb)
        {
            case SmtpVerb.Ehlo or SmtpVerb.Helo:
                Reset();
                (Name, Protocol) = (command.Name, command.Verb == SmtpVerb.Helo ? "SMTP" : "ESMTP");
                return command.Verb == SmtpVerb.Helo
                    ? new SmtpReply(250, admission.Host)
                    : new SmtpReply(250, admission.Host, "PIPELINING", $"SIZE {MaxBytes}", "8BITMIME", "ENHANCEDSTATUSCODES");
            case SmtpVerb.Mail:
                return From(command);
            case SmtpVerb.Rcpt:
                return To(context, command.Address!.Value);
            case SmtpVerb.Data:
                if (!_hasSender) return new SmtpReply(503, "5.5.1 MAIL comes first");
                if (Recipients.Count == 0) return new SmtpReply(554, "5.5.1 No valid recipients");
                IsReceiving = true;
                return new SmtpReply(354, "End the mail with a dot on a line of its own");
            case SmtpVerb.Rset:
                Reset();
                return SmtpReply.Ok;
            case SmtpVerb.Quit:
                HasEnded = true;
                return new SmtpReply(221, "2.0.0 Bye");
            case SmtpVerb.Vrfy:
                return new SmtpReply(252, "2.1.5 Send a mail, and it will be tried");
            case SmtpVerb.Help:
                return new SmtpReply(214, "2.0.0 EHLO, MAIL FROM:<you>, RCPT TO:<somebody>, DATA, QUIT");
            default:
                return SmtpReply.Ok;
        }
    }

    /// <summary>The mail has come, or is given up.</summary>
    public void Reset()
    {
        (Sender, _hasSender, IsReceiving) = (null, false, false);
        Recipients.Clear();
    }

    private SmtpReply From(SmtpCommand command)
    {
        if (Name is null) return new SmtpReply(503, "5.5.1 EHLO comes first");
        if (_hasSender) return new SmtpReply(503, "5.5.1 There is a sender already");
        if (command.Size > MaxBytes) return new SmtpReply(552, $"5.3.4 A mail has at most {MaxBytes} bytes");
        if (admission.Refusal is { } refusal) return refusal;
        Invariant.Holds(Recipients.Count == 0 && !IsReceiving, $"a mail inherits nothing from the last: {Recipients.Count} recipients");
        (Sender, _hasSender) = (command.Address, true);
        return new SmtpReply(250, "2.1.0 Ok");
    }

    private SmtpReply To(NodeContext context, MailAddress recipient)
    {
        if (!_hasSender) return new SmtpReply(503, "5.5.1 MAIL comes first");
        if (Recipients.Count >= MaxRecipients) return new SmtpReply(452, "4.5.3 Too many recipients");
        if (admission.Refuse(context, peer, address, Sender, recipient) is { } refusal) return refusal;
        var next = admission.NextOf(recipient);
        if (!Recipients.Contains(next)) Recipients.Add(next);
        return new SmtpReply(250, "2.1.5 Ok");
    }
}
