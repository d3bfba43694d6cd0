using Faultline.Internet.Dns.Wire;
using Faultline.Internet.Mail.Content;
using Faultline.Internet.Mail.Store;
using Faultline.Internet.Mail.Wire;

namespace Faultline.Internet.Mail.Delivery;

/// <summary>
/// Sends the mails of a server on: to the first server of each domain that answers, again and again until it works or their lifetime ends.
/// </summary>
internal sealed class DeliveryAgent
{
    /// <summary>The most connections to one domain.</summary>
    private const int MaxForDomain = 20;

    private const int MaxConnections = 100;

    /// <summary>The most recipients in one transfer.</summary>
    private const int MaxRecipients = 50;

    private static readonly TimerKind Retry = new("deliver again");
    private static readonly TimerKind Next = new("next mail to a domain");

    private readonly MailWorld _world;
    private readonly MailStore _store;
    private readonly NodeId _self;
    private readonly MailRoutes _routes;
    private readonly SmtpClient _client;
    private readonly Dictionary<string, Destination> _destinations = [];
    private readonly Dictionary<long, Destination> _byNumber = [];
    private readonly Queue<Destination> _waiting = new();
    private readonly Dictionary<long, Job> _later = [];
    private readonly Dictionary<MailTransfer, Attempt> _attempts = [];
    private long _last;

    public DeliveryAgent(MailWorld world, MailStore store, NodeId self)
    {
        (_world, _store, _self) = (world, store, self);
        _routes = new MailRoutes(world, self);
        _client = new SmtpClient(world.Settings, MailWorld.HostOf(self), OnEnded);
    }

    private MailSettings Settings => _world.Settings;

    private bool IsFull => _attempts.Count >= MaxConnections;

    /// <summary>See <see cref="Node.CheckInvariants"/>.</summary>
    public void CheckInvariants() =>
        Invariant.Holds(_attempts.Count <= MaxConnections, $"a server opens at most {MaxConnections} connections: {_attempts.Count}");

    /// <summary>Starts to send a mail to its remaining recipients.</summary>
    public void Add(NodeContext context, StoredMail mail)
    {
        Invariant.Holds(_store.Mails.ContainsKey(mail.Number), $"a mail is stored before it is sent on: {mail.Number} is not");
        var places = Enumerable.Range(0, mail.Recipients.Length).Where(place => mail.States[place] == RecipientState.Queued);
        foreach (var domain in places.GroupBy(place => mail.Recipients[place].Domain).ToArray())
            foreach (var part in domain.Chunk(MaxRecipients))
                Enqueue(context, new Job(mail, domain.Key, part));
    }

    public bool OnMessage(NodeContext context, NodeId from, SmtpMessage message) => _client.OnMessage(context, from, message);

    public void OnAnswer(NodeContext context, DnsMessage answer)
    {
        if (_routes.OnAnswer(context, answer) is { } domain) Pump(context, _destinations[domain]);
    }

    public void OnTimer(NodeContext context, TimerKey timer)
    {
        if (_client.OnTimer(context, timer)) return;
        if (_routes.OnTimer(context, timer, out var domain))
        {
            if (domain is not null) Pump(context, _destinations[domain]);
        }
        else if (timer.Kind == Retry)
        {
            if (!_later.Remove(timer.Id, out var job)) return;
            if (Settings.Mistake == MailSettings.ForgottenRecipients) SendAgain(context, job.Mail);
            Enqueue(context, job);
        }
        else if (timer.Kind == Next)
        {
            Pump(context, _byNumber[timer.Id]);
        }
    }

    private void Enqueue(NodeContext context, Job job)
    {
        if (_world.IsHome(_self, job.Domain))
        {
            // Taken without a look at the recipient.
            Finish(context, job, new SmtpReply(550, "5.1.1 There is no such user"));
            return;
        }

        if (!_destinations.TryGetValue(job.Domain, out var destination))
        {
            destination = new Destination(job.Domain, ++_last);
            _destinations.Add(job.Domain, destination);
            _byNumber.Add(destination.Number, destination);
        }

        destination.Due.Enqueue(job);
        Pump(context, destination);
    }

    /// <summary>Sends the due mails for a domain, as far as there are connections for them.</summary>
    private void Pump(NodeContext context, Destination destination)
    {
        while (TryTake(context, destination) is { } attempt) Send(context, attempt);
    }

    /// <summary>Takes the next job of a domain, and a connection for it; null if there is none, or if it must wait.</summary>
    private Attempt? TryTake(NodeContext context, Destination destination)
    {
        while (destination.Due.Count > 0)
        {
            var now = context.Clock.GetTimestamp();
            if (IsFull || (Settings.HasLimits && destination.Open >= MaxForDomain))
            {
                if (!destination.IsWaiting && IsFull) _waiting.Enqueue(destination);
                destination.IsWaiting = IsFull;
                return null;
            }

            if (Settings.HasLimits && now < destination.DeadUntil)
            {
                Defer(context, destination.Due.Dequeue(), new SmtpReply(451, "4.4.1 No server of the domain has answered lately"));
                continue;
            }

            if (Settings.Rate > 0 && now < destination.NextAt)
            {
                context.SetTimer(Next, new TimeSpan(destination.NextAt - now), destination.Number);
                return null;
            }

            if (_routes.Find(context, destination.Name) is not { } route) return null;
            var job = destination.Due.Dequeue();
            if (route.Failure is { } failure)
            {
                if (failure.IsFinal) Finish(context, job, failure);
                else Defer(context, job, failure);
                continue;
            }

            if (Settings.Rate > 0) destination.NextAt = Math.Max(now, destination.NextAt) + (TimeSpan.TicksPerSecond / Settings.Rate);
            destination.Open++;
            return new Attempt(job, Order(context, route));
        }

        return null;
    }

    /// <summary>The lowest preference first, and equal ones at random.</summary>
    private static NodeId[] Order(NodeContext context, MailRoute route)
    {
        var servers = route.Servers.ToArray();
        context.Random.Shuffle<(int Preference, NodeId Server)>(servers);
        return [.. servers.OrderBy(static server => server.Preference).Select(static server => server.Server).Take(Attempt.MaxServers)];
    }

    private void Send(NodeContext context, Attempt attempt) => _client.Send(context, CreateTransfer(attempt));

    private MailTransfer CreateTransfer(Attempt attempt)
    {
        var mail = attempt.Job.Mail;
        Invariant.Holds(mail.States[attempt.Job.Places[0]] == RecipientState.Queued, $"only queued mail is sent: {mail.Number} is not");
        var server = attempt.Servers[attempt.Place];
        var transfer = new MailTransfer(server, mail.Envelope.MessageId, mail.Sender, attempt.Job.Recipients, mail.Content);
        _attempts.Add(transfer, attempt);
        return transfer;
    }

    /// <summary>Called at the end of a transfer. Returns the next one for its server.</summary>
    private MailTransfer? OnEnded(NodeContext context, MailTransfer transfer)
    {
        _attempts.Remove(transfer, out var attempt);
        var (job, destination) = (attempt!.Job, _destinations[attempt.Job.Domain]);
        if (transfer.HasConnected) attempt.Sessions++;
        var isSettled = transfer.Ending is not { IsDone: false } || transfer.MayHaveArrived
            || (transfer.HasConnected && transfer.Ending.IsFinal);
        if (!isSettled && ++attempt.Place < attempt.Servers.Length && attempt.Sessions < Attempt.MaxSessions)
        {
            Send(context, attempt);
            return null;
        }

        Invariant.Holds(destination.Open > 0, $"each connection counts for its domain: {destination.Name} has {destination.Open}");
        destination.Open--;
        job.Mail.MayHaveArrived |= transfer.MayHaveArrived;
        if (attempt.Sessions > 0) destination.DeadUntil = 0;
        else destination.DeadUntil = context.Clock.GetTimestamp() + Settings.Retries.First.Ticks;
        Settle(context, job, transfer);

        var next = transfer.Ending?.IsDone == true ? TryTake(context, destination) : null;
        if (next is not null)
        {
            if (next.Servers[0] == transfer.Host) return CreateTransfer(next);
            Send(context, next);
        }

        Pump(context, destination);
        while (!IsFull && _waiting.TryDequeue(out var waiting))
        {
            waiting.IsWaiting = false;
            Pump(context, waiting);
        }

        return null;
    }

    /// <summary>Completes the mail for recipients that have it or never will, and retries the others later.</summary>
    private void Settle(NodeContext context, Job job, MailTransfer transfer)
    {
        var (ended, later, last) = (new List<int>(), new List<int>(), transfer.Ending);
        var failures = new List<DeliveryFailure>();
        for (var i = 0; i < job.Places.Length; i++)
        {
            var reply = transfer[i];
            if (reply.IsDone || (reply.IsFinal && transfer.HasConnected))
            {
                ended.Add(job.Places[i]);
                if (!reply.IsDone) failures.Add(new DeliveryFailure(job.Mail.Recipients[job.Places[i]], reply, job.Mail.MayHaveArrived));
            }
            else
            {
                later.Add(job.Places[i]);
                last = reply;
            }
        }

        if (ended.Count > 0) _store.Finish(context, job.Mail, ended, failures);
        if (later.Count > 0) Defer(context, job with { Places = [.. later] }, last!);
    }

    private void Finish(NodeContext context, Job job, SmtpReply reply) => _store.Finish(
        context, job.Mail, job.Places,
        [.. job.Recipients.Select(recipient => new DeliveryFailure(recipient, reply, job.Mail.MayHaveArrived))]);

    /// <summary>The planted bug: recipients that have the mail get it again together with the others.</summary>
    private void SendAgain(NodeContext context, StoredMail mail)
    {
        for (var place = 0; place < mail.Recipients.Length; place++)
        {
            if (mail.States[place] != RecipientState.Gone || _world.IsHome(_self, mail.Recipients[place].Domain)) continue;
            mail.States[place] = RecipientState.Queued;
            Enqueue(context, new Job(mail, mail.Recipients[place].Domain, [place]));
        }
    }

    /// <summary>Tries again later, unless the mail is too old for that.</summary>
    private void Defer(NodeContext context, Job job, SmtpReply reply)
    {
        var age = job.Mail.UpdateAge(context.Clock.GetTimestamp());
        if (age >= Settings.Lifetime)
        {
            Finish(context, job, new SmtpReply(554, $"4.4.7 It could not be delivered in time. The last answer was: {reply}"));
            return;
        }

        _store.SaveAge(context, job.Mail);
        var pause = Settings.BacksOff ? Settings.Retries.AtAge(age) : Settings.Retries.First;
        if (Settings.HasJitter) pause += new TimeSpan(context.Random.Below((pause.Ticks / 4) + 1));
        _later.Add(++_last, job);
        context.SetTimer(Retry, pause, _last);
    }
}
