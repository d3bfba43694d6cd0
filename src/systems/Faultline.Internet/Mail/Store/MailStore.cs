using System.Globalization;
using Faultline.Internet.Mail.Content;
using Faultline.Internet.Mail.Wire;
using Faultline.Internet.Shared;

namespace Faultline.Internet.Mail.Store;

/// <summary>The mails of a server: those in its mailboxes, and those to forward. No mail is reported before it is durable.</summary>
internal sealed class MailStore(MailWorld world, NodeId self)
{
    /// <summary>All mails are in memory, and their file is read as one piece.</summary>
    private const long MaxBytes = 500_000_000;

    /// <summary>The number of mails remembered to detect duplicates.</summary>
    private const int MaxRemembered = 200_000;

    private static readonly StorageFile First = new("mail");
    private static readonly StorageFile Second = new("mail-2");

    private readonly DurableItems<StoredMail> _items = new(First, Second, world.Settings.RewriteAfter, StoredMail.Read);
    private readonly BoundedCache<(string MessageId, string Mailbox), bool> _known = new(MaxRemembered);
    private long _last;

    /// <summary>The content of a disk before the first start.</summary>
    public static InitialFile Format => DurableItems<StoredMail>.Format(First);

    /// <summary>Called for each mail to forward, once it is durable.</summary>
    public required Action<NodeContext, StoredMail> Queued { get; init; }

    /// <summary>The number of mails to deliver.</summary>
    public int Waiting { get; private set; }

    /// <summary>The total size of the mails in bytes.</summary>
    public long Bytes => _items.Bytes;

    private MailSettings Settings => world.Settings;

    /// <summary>Whether mails can be taken, and were read if there are any.</summary>
    public bool IsReady => _items.IsReady;

    /// <summary>The mails by their numbers.</summary>
    public IReadOnlyDictionary<long, StoredMail> Mails => _items.Items;

    /// <summary>
    /// The reason why no mail can be accepted now; null if it can. It is always a temporary error: after a permanent one, senders would
    /// return their mail.
    /// </summary>
    public SmtpReply? Refusal =>
        !IsReady ? new SmtpReply(451, "4.3.0 The server is starting")
        : _items.Trouble == StorageStatus.Full || _items.Bytes > MaxBytes ? Refuse(452, "4.3.1 The disk is full")
        : _items.Trouble != StorageStatus.Ok ? Refuse(451, "4.3.0 The disk fails at the moment")
        : Waiting >= Settings.MaxQueued && Settings.Mistake != MailSettings.EndlessQueue ? new SmtpReply(452, "4.3.1 Too many mails wait")
        : null;

    /// <summary>See <see cref="Node.CheckInvariants"/>.</summary>
    public void CheckInvariants()
    {
        _items.CheckInvariants();
        Invariant.Holds(
            (Waiting >= 0 && Waiting <= Mails.Count) || Settings.Mistake == MailSettings.ForgottenRecipients,
            $"only stored mails wait: {Waiting} of {Mails.Count}");
    }

    public void OnStart(NodeContext context) => _items.Load(context);

    public bool OnTimer(NodeContext context, TimerKey timer) => _items.OnTimer(context, timer);

    public void OnStorage(NodeContext context, in StorageCompletion completion)
    {
        var wasReady = IsReady;
        _items.OnStorage(context, completion);
        if (!wasReady && IsReady) Recover(context);
        else if (_items.Damage is { } damage && completion.Request == StorageRequest.Read)
            context.Emit(new NodeEvent(NodeEventKind.Damaged, Text: damage + "; it takes no mail"));
    }

    /// <summary>Accepts a mail.</summary>
    /// <param name="context">The node's context.</param>
    /// <param name="mail">The mail.</param>
    /// <param name="answer">Called when the mail is durable, or the earlier mail of which it is a copy.</param>
    public void Add(NodeContext context, StoredMail mail, Action<NodeContext> answer)
    {
        Prepare(context, mail);
        if (Settings.Mistake == MailSettings.EarlyAnswer)
        {
            answer(context);
            answer = static _ => { };
        }

        if (mail.States.All(static state => state == RecipientState.Gone)) _items.WhenDurable(context, answer);
        else Put(context, mail, answer);
    }

    /// <summary>Completes a mail for some recipients: they have it, or its sender gets a report.</summary>
    /// <param name="context">The node's context.</param>
    /// <param name="mail">The mail.</param>
    /// <param name="done">The places of those recipients.</param>
    /// <param name="failures">The failed deliveries among them.</param>
    public void Finish(NodeContext context, StoredMail mail, IEnumerable<int> done, IReadOnlyList<DeliveryFailure> failures)
    {
        foreach (var place in done)
        {
            Invariant.Holds(
                mail.States[place] == RecipientState.Queued || Settings.Mistake == MailSettings.ForgottenRecipients,
                $"a mail ends once for each recipient: {mail.Recipients[place]} is {mail.States[place]}");
            mail.States[place] = RecipientState.Gone;
        }

        mail.UpdateAge(context.Clock.GetTimestamp());
        if (!mail.IsQueued) Waiting--;
        if (mail.States.All(static state => state == RecipientState.Gone)) _items.Remove(mail.Number);
        else _items.Update(mail.Number);

        // The report is durable together with the end of the mail, so that a sender gets no second one.
        if (failures.Count == 0)
        {
            _items.Commit(context);
            return;
        }

        var report = CreateReport(context, mail, failures);
        Prepare(context, report);
        Put(context, report, static _ => { });
    }

    /// <summary>Deletes a mail that a recipient has read.</summary>
    public void Delete(NodeContext context, StoredMail mail, int place)
    {
        Invariant.Holds(mail.States[place] != RecipientState.Queued, $"readers delete only delivered mail: {mail.Number} is queued");
        mail.States[place] = RecipientState.Gone;
        if (mail.States.All(static state => state == RecipientState.Gone)) _items.Remove(mail.Number);
        else _items.Update(mail.Number);
        _items.Commit(context);
    }

    /// <summary>Saves the time for which a mail has waited.</summary>
    public void SaveAge(NodeContext context, StoredMail mail)
    {
        Invariant.Holds(mail.IsQueued, $"only a mail with recipients left is deferred: {mail.Number} has none");
        _items.Update(mail.Number);
        _items.Commit(context);
    }

    private SmtpReply Refuse(int code, string text) =>
        Settings.Mistake == MailSettings.FinalErrors ? new SmtpReply(554, "5.3.0 The server has a problem") : new SmtpReply(code, text);

    private void Put(NodeContext context, StoredMail mail, Action<NodeContext> answer)
    {
        _items.Put(mail.Number, mail);
        _items.Commit(context);
        _items.WhenDurable(context, context =>
        {
            MailEvents.Tell(context, mail);
            answer(context);
            if (mail.IsQueued) Queued(context, mail);
        });
    }

    /// <summary>Numbers a mail, and decides for each recipient what to do with it.</summary>
    private void Prepare(NodeContext context, StoredMail mail)
    {
        mail.Number = ++_last;
        mail.Begin(context.Clock.GetTimestamp());
        for (var i = 0; i < mail.Recipients.Length; i++)
        {
            if (!world.IsHome(self, mail.Recipients[i].Domain) || !world.HasUser(mail.Recipients[i])) continue;
            var isKnown = !Remember(mail, mail.Recipients[i]) && Settings.DropsDoubles;
            mail.States[i] = isKnown ? RecipientState.Gone : RecipientState.InMailbox;
        }

        if (!mail.IsQueued) return;
        Waiting++;
        MailEvents.TellWaiting(context, Waiting);
    }

    /// <returns>Whether the mail is new to the mailbox.</returns>
    private bool Remember(StoredMail mail, MailAddress recipient)
    {
        if (mail.Envelope.MessageId.Length == 0) return true;
        var key = (mail.Envelope.MessageId, recipient.Mailbox);
        if (_known.TryGet(key, out _)) return false;
        _known.Set(key, true);
        return true;
    }

    /// <summary>
    /// Creates a report for the sender of an undeliverable mail. If the mail is a report itself, or its sender does not exist, the local
    /// postmaster gets it.
    /// </summary>
    private StoredMail CreateReport(NodeContext context, StoredMail mail, IReadOnlyList<DeliveryFailure> failures)
    {
        var host = MailWorld.HostOf(self);
        var postmaster = MailAddress.PostmasterOf(host);
        if (mail.Sender is not { } sender)
            return StoredMail.Create(new MailEnvelope("", "", [postmaster.ToString()]), mail.Content);
        var recipient = world.NextOf(self, sender);
        if (world.IsHome(self, recipient.Domain) && !world.HasUser(recipient)) recipient = postmaster;
        var id = string.Create(CultureInfo.InvariantCulture, $"{mail.Number}.{context.Random.NextUInt64():x}@{host}");
        var report = DeliveryReport.Write(host, id, context.Clock.GetUtcNow(), sender, failures, mail.Content.Span);
        return StoredMail.Create(new MailEnvelope("", id, [recipient.ToString()]), report);
    }

    private void Recover(NodeContext context)
    {
        Invariant.Holds(_last == 0, $"no mail is accepted before recovery: {_last} were");
        context.Emit(new NodeEvent(NodeEventKind.Recovered, _items.Items.Count));

        // A mail may be returned at once, and its report needs a number that no later mail has.
        _last = Mails.Keys.LastOrDefault();
        foreach (var (number, mail) in _items.Items.ToArray())
        {
            mail.Number = number;
            mail.Begin(context.Clock.GetTimestamp());
            for (var i = 0; i < mail.Recipients.Length; i++)
                if (mail.States[i] == RecipientState.InMailbox)
                    Remember(mail, mail.Recipients[i]);
            MailEvents.Tell(context, mail);
            if (!mail.IsQueued) continue;

            // The process may have ended just behind the mail's last byte.
            mail.MayHaveArrived = true;
            MailEvents.TellDoubt(context, mail.Envelope.MessageId);
            Waiting++;
            Queued(context, mail);
        }
    }
}
