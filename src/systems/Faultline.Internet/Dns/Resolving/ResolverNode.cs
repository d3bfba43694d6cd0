using Faultline.Internet.Dns.Authorities;
using Faultline.Internet.Dns.Wire;

namespace Faultline.Internet.Dns.Resolving;

/// <summary>A recursive resolver: it answers users from its cache, and looks up the rest from the root downwards.</summary>
internal sealed class ResolverNode : Node
{
    private const int MaxNames = 200_000;

    /// <summary>The approximate memory for a cached name, in bytes.</summary>
    private const int BytesPerName = 300;

    /// <summary>The time before the expiry of a name, in ticks, within which a query refreshes it.</summary>
    private static readonly long PrefetchWithin = TimeSpan.FromSeconds(2).Ticks;

    /// <summary>Names that expire sooner than this are not renewed in advance, in seconds.</summary>
    private const int MinPrefetched = 9;

    private readonly DnsWorld _world;
    private readonly DnsCache _cache = new(MaxNames);
    private readonly LookupTable _lookups;

    /// <summary>The remaining validity that a cached answer needs: zero, but with the planted mistake it may have expired long
    /// ago.</summary>
    private readonly long _margin;

    public ResolverNode(DnsWorld world)
    {
        _world = world;
        _margin = world.Settings.Mistake == DnsSettings.NoExpiry ? -TimeSpan.FromDays(1).Ticks : 0;
        _lookups = new LookupTable(world, _cache);
    }

    public override long MemoryInUse => _cache.Count * BytesPerName;

    public override void CheckInvariants() => _lookups.CheckInvariants();

    public override void OnTimer(NodeContext context, TimerKey timer) => _lookups.OnTimer(context, timer);

    public override void OnMessage(NodeContext context, NodeId from, Message message)
    {
        if (message is not DnsMessage dns) return;
        if (dns.IsResponse)
        {
            _lookups.OnAnswer(context, from, dns);
            return;
        }

        if ((AuthorityNode.Objection(dns) ?? Refusal(dns)) is { } code)
        {
            context.Send(from, dns.Reply(code, DnsFlags.RecursionAvailable));
            return;
        }

        var (name, type) = (dns.Question!.Name, dns.Question.Type);
        var now = context.Clock.GetTimestamp();
        var known = _cache.Find(name, type, new Freshness(now, _margin));
        if (known.Missing is null)
        {
            known.Send(context, from, dns);
            if (_world.Settings.Prefetches && known.Left <= PrefetchWithin && known.Ttl >= MinPrefetched)
                _lookups.Renew(context, new DnsKey(name, type), PrefetchWithin);
        }
        else if (_cache.HasFailed(name, type, now))
        {
            _cache.FindStale(name, type, now, _world.Settings.StaleLimit).Send(context, from, dns);
        }
        else
        {
            _lookups.Resolve(context, new DnsKey(name, type), from, dns);
        }
    }

    /// <summary>The response code for a rejected query; null if the query is accepted.</summary>
    private static DnsCode? Refusal(DnsMessage query) =>
        !query.Flags.HasFlag(DnsFlags.RecursionDesired) || query.Question!.Class != DnsClass.Internet
            || query.Question.Type is DnsType.Axfr or DnsType.Ixfr or DnsType.Opt or DnsType.None
            ? DnsCode.Refused
            : query.Question.Type == DnsType.Any ? DnsCode.NotImp : null;
}
