using Faultline.Internet.Dns;
using Faultline.Internet.Dns.Wire;
using Faultline.Internet.Mail.Wire;

namespace Faultline.Internet.Mail.Delivery;

/// <summary>The mail servers of a domain.</summary>
/// <param name="Servers">The servers with their preference: the lowest is tried first.</param>
/// <param name="Failure">The reason why there is none; null if there is one.</param>
internal sealed record MailRoute((int Preference, NodeId Server)[] Servers, SmtpReply? Failure = null);

/// <summary>Asks the name server which servers take the mail of a domain (RFC 5321, section 5).</summary>
internal sealed class MailRoutes(MailWorld world, NodeId self)
{
    private const int MaxTries = 3;

    private static readonly TimerKind Retry = new("ask for the servers of a domain again");
    private static readonly TimeSpan RetryAfter = TimeSpan.FromSeconds(1);

    /// <summary>The time for which it is cached that no server answers.</summary>
    private static readonly TimeSpan FailureFor = TimeSpan.FromSeconds(2);

    private readonly Dictionary<string, Entry> _entries = [];
    private readonly List<Entry> _byNumber = [];
    private readonly Dictionary<int, Entry> _open = [];

    /// <summary>Finds the servers of a domain; null while they are looked up. <see cref="OnAnswer"/> says when they are known.</summary>
    public MailRoute? Find(NodeContext context, string domain)
    {
        if (world.Transports.TryGetValue(domain, out var transport)) return new MailRoute([(0, transport)]);
        if (!_entries.TryGetValue(domain, out var entry))
        {
            _entries.Add(domain, entry = new Entry(domain, _byNumber.Count));
            _byNumber.Add(entry);
        }

        if (entry.IsOpen) return null;
        if (entry.Route is { } known && context.Clock.GetTimestamp() < entry.Until) return known;
        (entry.Type, entry.Tries) = (DnsType.Mx, 0);
        Ask(context, entry);
        return null;
    }

    /// <summary>Takes an answer of the name server.</summary>
    /// <returns>The domain whose servers are known now; null if more answers are needed.</returns>
    public string? OnAnswer(NodeContext context, DnsMessage answer)
    {
        if (!_open.TryGetValue(answer.Id, out var entry) || !entry.Question.Equals(answer.Question)) return null;
        if (entry.Type == DnsType.Mx && answer is { Code: DnsCode.NoError, Answers: [] })
        {
            // Without a record for mail the domain's own address counts.
            (entry.Type, entry.Tries) = (DnsType.A, 0);
            Ask(context, entry);
            return null;
        }

        var ttl = answer.Answers.Length > 0 ? TimeSpan.FromSeconds(Math.Max(1, answer.Answers[0].Ttl)) : FailureFor;
        return Close(context, entry, Read(answer), ttl);
    }

    /// <summary>Asks again if an answer was lost.</summary>
    /// <param name="context">The node's context.</param>
    /// <param name="timer">The timer.</param>
    /// <param name="domain">The domain that is given up for now; null if there is none.</param>
    /// <returns>Whether the timer was for this.</returns>
    public bool OnTimer(NodeContext context, TimerKey timer, out string? domain)
    {
        domain = null;
        if (timer.Kind != Retry) return false;
        var entry = _byNumber[(int)timer.Id];
        Invariant.Holds(entry.IsOpen, $"only an open query times out: there is none for {entry.Domain}");
        if (entry.Tries < MaxTries) Ask(context, entry);
        else domain = Close(context, entry, new MailRoute([], new SmtpReply(451, "4.4.3 The name server does not answer")), FailureFor);
        return true;
    }

    private void Ask(NodeContext context, Entry entry)
    {
        _open.Remove(entry.Id);
        do entry.Id = context.Random.Below(1 << 16);
        while (!_open.TryAdd(entry.Id, entry));
        entry.Tries++;
        entry.IsOpen = true;
        context.Send(world.Names, new DnsMessage { Id = entry.Id, Port = SourcePort.Draw(context.Random), Question = entry.Question });
        context.SetTimer(Retry, RetryAfter, entry.Number);
    }

    private string Close(NodeContext context, Entry entry, MailRoute route, TimeSpan ttl)
    {
        Invariant.Holds(entry.IsOpen, $"a lookup ends once: not that of {entry.Domain}");
        context.CancelTimer(Retry, entry.Number);
        _open.Remove(entry.Id);
        entry.IsOpen = false;
        (entry.Route, entry.Until) = (route, context.Clock.GetTimestamp() + ttl.Ticks);
        return entry.Domain;
    }

    private MailRoute Read(DnsMessage answer)
    {
        if (answer.Code == DnsCode.NxDomain) return new MailRoute([], new SmtpReply(550, "5.1.2 There is no such domain"));
        if (answer.Code != DnsCode.NoError) return new MailRoute([], new SmtpReply(451, "4.4.3 The name server has a problem"));
        var servers = new List<(int Preference, NodeId Server)>();
        foreach (var record in answer.Answers)
        {
            if (record.Type == DnsType.A) servers.AddRange(DnsWorld.NodesAt([record]).Select(static node => (0, node)));
            if (record.Data is not MailData mail) continue;
            if (mail.Host.IsRoot) return new MailRoute([], new SmtpReply(556, "5.1.10 The domain takes no mail"));
            var addresses = answer.Additionals.Where(other => other.Name.Equals(mail.Host));
            servers.AddRange(DnsWorld.NodesAt(addresses).Select(node => (mail.Preference, node)));
        }

        // A server on the list is responsible itself: it must not send the mail back to those behind it, or in a circle.
        var own = servers.Find(server => server.Server == self);
        if (own.Server == self) servers.RemoveAll(server => server.Preference >= own.Preference);
        return servers.Count > 0
            ? new MailRoute([.. servers])
            : new MailRoute([], new SmtpReply(550, "5.4.4 No server takes the mail of the domain"));
    }

    private sealed class Entry(string domain, int number)
    {
        private readonly DnsName _name = DnsName.Parse(domain + ".");

        public string Domain => domain;

        public int Number => number;

        public DnsType Type { get; set; }

        public DnsQuestion Question => new(_name, Type);

        public int Id { get; set; }

        public int Tries { get; set; }

        public bool IsOpen { get; set; }

        public MailRoute? Route { get; set; }

        public long Until { get; set; }
    }
}
