using Faultline.Internet.Dns.Wire;

namespace Faultline.Internet.Dns.Resolving;

/// <summary>The lookups of a resolver in progress.</summary>
internal sealed class LookupTable(DnsWorld world, DnsCache cache)
{
    /// <summary>The maximum nesting of lookups for server addresses.</summary>
    private const int MaxDepth = 7;

    /// <summary>The maximum number of times that the servers of one zone are asked for a name.</summary>
    private const int MaxTries = 7;

    private const int MaxLookups = 4096;
    private const int MaxZones = 20_000;

    private static readonly TimerKind Retry = new("ask another server");
    private static readonly TimerKind Stale = new("answer with what has expired");
    private static readonly TimerKind Deadline = new("give up");

    /// <summary>The time after which waiting users get an expired answer.</summary>
    private static readonly TimeSpan StaleAfter = TimeSpan.FromMilliseconds(1800);

    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(10);

    private readonly Delegations _delegations = new(world, MaxZones);
    private readonly ServerTable _servers = new(world.Settings.AvoidsBadServers);
    private readonly Dictionary<long, Lookup> _lookups = [];
    private readonly Dictionary<(int Port, int Id), Lookup> _open = [];

    /// <summary>For each question, the first open lookup and the number of open lookups.</summary>
    private readonly Dictionary<DnsKey, (Lookup First, int Count)> _same = [];

    private AnswerReader? _reader;
    private long _last;

    private DnsSettings Settings => world.Settings;

    private AnswerReader Reader => _reader ??= new AnswerReader(cache, _delegations, Settings.Mistake == DnsSettings.NoBailiwick);

    /// <summary>See <see cref="Node.CheckInvariants"/>.</summary>
    public void CheckInvariants()
    {
        Invariant.Holds(_open.Count <= _lookups.Count, $"a lookup has one query at a time: {_open.Count} for {_lookups.Count} lookups");
        Invariant.Holds(
            _lookups.Count > 0 ? _same.Count > 0 : _same.Count == 0,
            $"each question is looked up: {_same.Count} by {_lookups.Count} lookups");
    }

    /// <summary>Looks something up for a user.</summary>
    public void Resolve(NodeContext context, DnsKey key, NodeId user, DnsMessage query)
    {
        if (Settings.JoinsLookups && _same.TryGetValue(key, out var same))
        {
            Invariant.Holds(!same.First.HasEnded, $"users wait only for open lookups: that of {key.Name} has ended");
            same.First.Users.Add((user, query));
        }
        else if (_lookups.Count >= MaxLookups)
        {
            CacheAnswer.Failure.Send(context, user, query);
        }
        else
        {
            var lookup = Start(context, new Lookup(++_last, key, context.Clock.GetTimestamp()));
            lookup.Users.Add((user, query));
            if (Settings.StaleLimit > TimeSpan.Zero) context.SetTimer(Stale, StaleAfter, lookup.Number);
            Advance(context, lookup);
        }
    }

    /// <summary>Refreshes a cached answer that is about to expire, while users still get it.</summary>
    public void Renew(NodeContext context, DnsKey key, long margin)
    {
        if (_same.ContainsKey(key) || _lookups.Count >= MaxLookups) return;
        Advance(context, Start(context, new Lookup(++_last, key, context.Clock.GetTimestamp()) { Margin = margin }));
    }

    /// <summary>Takes the answer of a server, if it is one.</summary>
    public void OnAnswer(NodeContext context, NodeId from, DnsMessage answer)
    {
        var now = context.Clock.GetTimestamp();
        if (!_open.TryGetValue((answer.Port, answer.Id), out var lookup) || !lookup.Open!.Accepts(from, answer, now)) return;
        Invariant.Holds(!lookup.HasEnded, $"a query ends with its lookup: not that for {lookup.Key.Name}");
        var attempt = Close(context, lookup)!;
        _servers.Answered(attempt.Server, new TimeSpan(now - attempt.SentAt));
        if (answer.Flags.HasFlag(DnsFlags.Truncated) && !attempt.IsStream)
        {
            Ask(context, lookup, attempt.Server, isStream: true);
            return;
        }

        if (!Reader.Read(context, answer, new DnsKey(lookup.Name!, lookup.Key.Type), lookup.At!.Zone))
            _servers.MarkLame(attempt.Server, lookup.At.Zone, now);
        Advance(context, lookup);
    }

    public void OnTimer(NodeContext context, TimerKey timer)
    {
        if (!_lookups.TryGetValue(timer.Id, out var lookup)) return;
        var now = context.Clock.GetTimestamp();
        if (timer.Kind == Deadline)
        {
            Fail(context, lookup);
        }
        else if (timer.Kind == Retry)
        {
            Invariant.Holds(lookup.Open is not null, $"only an open query times out: there is none for {lookup.Key.Name}");
            _servers.TimedOut(Close(context, lookup)!.Server, now);
            Advance(context, lookup);
        }
        else if (cache.FindStale(lookup.Key.Name, lookup.Key.Type, now, Settings.StaleLimit) is { Code: not DnsCode.ServFail } stale)
        {
            // The lookup continues, for later queries.
            AnswerUsers(context, lookup, stale);
        }
    }

    private Lookup Start(NodeContext context, Lookup lookup)
    {
        _lookups.Add(lookup.Number, lookup);
        var (first, count) = _same.GetValueOrDefault(lookup.Key, (lookup, 0));
        Invariant.Holds(count == 0 || !Settings.JoinsLookups, $"equal questions share one lookup: {count + 1} for {lookup.Key.Name}");
        _same[lookup.Key] = (first, count + 1);
        if (count > 0) context.Emit(new NodeEvent(NodeEventKind.Counted, count + 1, Text: $"lookups of {lookup.Key.Name} at once"));
        context.SetTimer(Deadline, Longest, lookup.Number);
        return lookup;
    }

    /// <summary>Takes the next step: answers if everything is cached, and otherwise asks the nearest server that may know more.</summary>
    private void Advance(NodeContext context, Lookup lookup)
    {
        if (lookup.HasEnded) return;
        var now = context.Clock.GetTimestamp();
        var known = cache.Find(lookup.Key.Name, lookup.Key.Type, new Freshness(now, lookup.Margin, lookup.Began));
        if (known.Missing is not { } name)
        {
            End(context, lookup, known);
            return;
        }

        // The servers above a zone have its DS record.
        var zone = _delegations.Nearest(lookup.Key.Type == DnsType.Ds ? name.Parent : name, now);
        if (lookup.At?.Zone.Equals(zone.Zone) != true || !name.Equals(lookup.Name)) (lookup.Name, lookup.Tries) = (name, 0);
        lookup.At = zone;
        var servers = zone.Servers.Length > 0 ? zone.Servers : AddressesOf(zone.Names, lookup, now);
        if (servers.Length == 0)
        {
            if (!TryFindServer(context, lookup, zone)) Fail(context, lookup);
        }
        else if (Settings.Mistake != DnsSettings.NoLimits && (lookup.Tries >= MaxTries || lookup.Budget.Used >= QueryBudget.Max))
        {
            Fail(context, lookup);
        }
        else
        {
            lookup.Tries++;
            lookup.Last = _servers.Choose(servers, zone.Zone, lookup.Last, now, context.Random);
            Ask(context, lookup, lookup.Last, isStream: false);
        }
    }

    private void Ask(NodeContext context, Lookup lookup, NodeId server, bool isStream)
    {
        Invariant.Holds(lookup.Open is null, $"a lookup has one query at a time: a second for {lookup.Key.Name}");
        Invariant.Holds(lookup.Name!.IsWithin(lookup.At!.Zone), $"servers are asked only about their zone: not {lookup.Name}");
        lookup.Budget.Used++;
        var random = context.Random;
        (int Port, int Id) key;
        do key = (Settings.HasRandomPorts ? SourcePort.Draw(random) : SourcePort.Fixed, random.Below(1 << 16));
        while (_open.ContainsKey(key));
        var question = new DnsQuestion(Settings.HasRandomCase ? lookup.Name!.WithRandomCase(random) : lookup.Name!, lookup.Key.Type);
        var timeout = _servers.TimeoutOf(server);
        lookup.Open = new Attempt(server, question, key.Port, key.Id, isStream, context.Clock.GetTimestamp(), timeout);
        _open.Add(key, lookup);
        context.SetTimer(Retry, timeout, lookup.Number);
        context.Send(server, new DnsMessage
        {
            Id = key.Id,
            Port = key.Port,
            IsStream = isStream,
            Question = question,
            Edns = new Edns(DnsMessage.MaxUdpSize),
        });
    }

    private Attempt? Close(NodeContext context, Lookup lookup)
    {
        if (lookup.Open is not { } attempt) return null;
        lookup.Open = null;
        _open.Remove((attempt.Port, attempt.Id));
        context.CancelTimer(Retry, lookup.Number);
        return attempt;
    }

    private NodeId[] AddressesOf(DnsName[] names, Lookup lookup, long now) =>
        DnsWorld.NodesAt(names.SelectMany(name => cache.Find(name, DnsType.A, new Freshness(now, Since: lookup.Began)).Answers));

    /// <summary>Looks up the address of a server with a known name; false if there is none left to try.</summary>
    private bool TryFindServer(NodeContext context, Lookup lookup, Delegation zone)
    {
        foreach (var name in zone.Names)
        {
            var key = new DnsKey(name, DnsType.A);
            if (!lookup.Unknown.Add(name) || lookup.Depth >= MaxDepth || Needs(lookup, key)) continue;
            if (Settings.JoinsLookups && _same.TryGetValue(key, out var same))
            {
                same.First.Dependents.Add(lookup);
                return true;
            }

            var child = new Lookup(++_last, key, lookup.Began) { Parent = lookup, Budget = lookup.Budget };
            Start(context, child).Dependents.Add(lookup);
            Advance(context, child);
            return true;
        }

        return false;
    }

    /// <summary>Whether a lookup is a part of another one, which then cannot be a part of it.</summary>
    private static bool Needs(Lookup? lookup, DnsKey key)
    {
        for (; lookup is not null; lookup = lookup.Parent)
            if (lookup.Key == key)
                return true;
        return false;
    }

    private void Fail(NodeContext context, Lookup lookup)
    {
        var (key, now) = (lookup.Key, context.Clock.GetTimestamp());
        cache.AddFailure(key.Name, key.Type, now);
        End(context, lookup, cache.FindStale(key.Name, key.Type, now, Settings.StaleLimit));
    }

    private void End(NodeContext context, Lookup lookup, in CacheAnswer answer)
    {
        Invariant.Holds(!lookup.HasEnded, $"a lookup ends once: not that of {lookup.Key.Name}");
        lookup.HasEnded = true;
        Close(context, lookup);
        context.CancelTimer(Deadline, lookup.Number);
        if (Settings.StaleLimit > TimeSpan.Zero) context.CancelTimer(Stale, lookup.Number);
        _lookups.Remove(lookup.Number);
        var (first, count) = _same[lookup.Key];
        if (count == 1) _same.Remove(lookup.Key);
        else _same[lookup.Key] = (first, count - 1);
        if (lookup.Parent is null)
            context.Emit(new NodeEvent(NodeEventKind.Counted, lookup.Budget.Used, Text: $"queries for {lookup.Key.Name}"));
        AnswerUsers(context, lookup, answer);
        foreach (var dependent in lookup.Dependents) Advance(context, dependent);
    }

    private static void AnswerUsers(NodeContext context, Lookup lookup, in CacheAnswer answer)
    {
        foreach (var (user, query) in lookup.Users) answer.Send(context, user, query);
        lookup.Users.Clear();
    }
}
