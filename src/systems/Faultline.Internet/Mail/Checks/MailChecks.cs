using System.Globalization;
using Faultline.Checking.Verdicts;
using Faultline.Internet.Mail.Store;
using Faultline.Internet.Mail.Wire;
using Faultline.Internet.Shared;
using Faultline.Model.Operations;

namespace Faultline.Internet.Mail.Checks;

/// <summary>Compares the mails that users have sent with those that arrived in mailboxes.</summary>
internal abstract class MailCheck(MailWorld world) : RunCheck
{
    protected MailWorld World => world;

    protected MailLog Log { get; } = new();

    public override void Observe(NodeId node, TimeSpan time, in NodeEvent nodeEvent) => Log.Observe(node, time, nodeEvent);

    /// <summary>The mails that servers have accepted, with each accepted recipient.</summary>
    protected IEnumerable<TakenMail> Taken(History history)
    {
        foreach (var entry in history.Entries)
        {
            if (entry.Operation is not SendMail mail || entry.Result is not MailTaken taken) continue;
            var ends = mail.To.Select(recipient => world.WayTo(MailAddress.Parse(recipient), out _)[^1]).ToArray();
            foreach (var recipient in mail.To.Except(taken.Refused))
            {
                var way = world.WayTo(MailAddress.Parse(recipient), out var hasMailbox);
                var copies = hasMailbox ? Log.Copies(mail.Id, way[^1].Mailbox).ToArray() : [];
                var reports = Log.Reports(mail.Id, [.. way.Select(static address => address.ToString())]).ToArray();
                yield return new TakenMail(entry, mail.Id, recipient, hasMailbox, copies, reports)
                {
                    HasTwoWays = ends.Count(end => end == way[^1]) > 1,
                };
            }
        }
    }

    /// <summary>A mail for one recipient, with its copies and the reports about it.</summary>
    protected sealed record TakenMail(
        HistoryEntry Entry, string Id, string Recipient, bool HasMailbox, SeenMail[] Copies, SeenMail[] Reports)
    {
        /// <summary>Whether another recipient forwards to the same mailbox, so that one may be reported and the other not.</summary>
        public bool HasTwoWays { get; init; }
    }
}

/// <summary>
/// Checks that no accepted mail is lost. Also reports the delivery times, and the numbers of duplicates and returned mails.
/// </summary>
internal sealed class MailArrives(MailWorld world, FaultTimes times) : MailCheck(world)
{
    public override CheckResult Conclude(History history)
    {
        var (delays, judged, doubles, returned) = (new List<TimeSpan>(), 0, 0, 0);
        foreach (var mail in Taken(history))
        {
            if (mail.Copies.Length > 0) delays.Add(mail.Copies[0].Time - mail.Entry.Scheduled);
            else if (mail.HasMailbox && mail.Reports.Length > 0) returned++;
            if (mail.Copies.Length > 1) doubles++;
            var since = mail.Entry.Completed.Time > times.Healed ? mail.Entry.Completed.Time : times.Healed;
            if (times.End - since < World.Settings.Bound) continue;
            judged++;
            if (mail.Copies.Length > 0 || mail.Reports.Length > 0) continue;
            Violations.Add(
                since + World.Settings.Bound,
                () => $"a server took {mail.Id} for {mail.Recipient}, who did not get it, and its sender was not told",
                mail.Entry);
        }

        delays.Sort();
        var all = delays.Count + returned;
        var sli = delays.Count == 0 ? "" : string.Create(
            CultureInfo.InvariantCulture,
            $"; to the mailbox p50 {At(0.5):0.###} s, p99 {At(0.99):0.###} s; "
                + $"of 1,000 to right addresses, {1000.0 * doubles / all:0.#} came twice and {1000.0 * returned / all:0.#} came back");
        return Violations.Conclude(judged, "mails for a recipient arrived or came back" + sli);

        double At(double share) => delays[(int)(share * (delays.Count - 1))].TotalSeconds;
    }
}

/// <summary>
/// A mail arrives or comes back, and not both. If the answer to a mail is lost it is sent again, and one copy may arrive while the other
/// one comes back: no protocol can prevent that.
/// </summary>
internal sealed class ArrivesOrComesBack(MailWorld world) : MailCheck(world)
{
    public override CheckResult Conclude(History history)
    {
        var looked = 0;
        foreach (var mail in Taken(history))
        {
            looked++;
            if (mail.Reports is not [var report, ..]) continue;
            var status = report.Arrival.Failure!.Value.Status;
            if (mail.Copies.Length > 0 && !mail.HasTwoWays && !Log.Doubtful.Contains(mail.Id))
            {
                Violations.Add(
                    report.Time,
                    () => $"{mail.Id} is in the mailbox of {mail.Recipient}, and its sender was told that it did not arrive", mail.Entry);
            }
            else if (mail.Copies.Length == 0 && mail.HasMailbox && status != "4.4.7")
            {
                Violations.Add(
                    report.Time,
                    () => $"{mail.Id} for {mail.Recipient} came back with {status}, although that address is right", mail.Entry);
            }
        }

        return Violations.Conclude(looked, "mails for a recipient");
    }
}

/// <summary>No mailbox has a mail twice.</summary>
internal sealed class NoDoubles(MailWorld world) : MailCheck(world)
{
    public override CheckResult Conclude(History history)
    {
        foreach (var copies in Log.All.Where(static seen => seen.Arrival is { Failure: null, MessageId.Length: > 0 })
            .GroupBy(static seen => (seen.Arrival.MessageId, seen.Arrival.Mailbox)).Where(static copies => copies.Count() > 1))
        {
            Violations.Add(copies.ElementAt(1).Time, () => $"{copies.Key.Mailbox} has {copies.Key.MessageId} {copies.Count()} times");
        }

        return Violations.Conclude(Log.All.Count, "mails in mailboxes");
    }
}

/// <summary>
/// Checks that no mailbox gets mail under the name of a user who did not send it, or a report about a mail that its user did not send.
/// </summary>
internal sealed class GenuineMail(MailWorld world) : MailCheck(world)
{
    public override CheckResult Conclude(History history)
    {
        var sent = history.Entries.Select(static entry => entry.Operation).OfType<SendMail>().Select(static mail => mail.Id).ToHashSet();
        foreach (var seen in Log.All)
        {
            var (id, sender, mailbox) = (seen.Arrival.MessageId, seen.Arrival.Sender, seen.Arrival.Mailbox);
            if (sent.Contains(id)) continue;
            if (seen.Arrival.Failure is { } failure)
                Violations.Add(seen.Time, () => $"{mailbox} was told that a mail to {failure.Recipient} did not arrive, and has sent none");
            else if (!World.ServerOf(MailAddress.Parse(sender).Domain).IsNone)
                Violations.Add(seen.Time, () => $"{mailbox} got a mail in the name of {sender}, who did not send it");
        }

        return Violations.Conclude(Log.All.Count, "mails in mailboxes");
    }
}

/// <summary>Checks that no more mails wait in a server than its limit.</summary>
internal sealed class BoundedQueue(MailWorld world) : RunCheck
{
    private long _looked;

    protected override void OnCounted(NodeId node, TimeSpan time, string text, in NodeEvent nodeEvent)
    {
        if (text != MailEvents.Waiting) return;
        var count = nodeEvent.Index;
        _looked++;

        // For each mail, one report may wait as well.
        if (count > 2L * world.Settings.MaxQueued)
            Violations.Add(time, () => $"{count} mails wait in {node}; {world.Settings.MaxQueued} may");
    }

    public override CheckResult Conclude(History history) => Violations.Conclude(_looked, "mails to send on");
}
