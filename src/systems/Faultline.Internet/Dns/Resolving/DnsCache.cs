using Faultline.Internet.Dns.Wire;
using Faultline.Internet.Dns.Zones;
using Faultline.Internet.Shared;

namespace Faultline.Internet.Dns.Resolving;

/// <summary>The cache of a resolver, with expiry (RFC 1034, 2181, 2308, 9520).</summary>
/// <param name="capacity">The largest number of names and types.</param>
internal sealed class DnsCache(int capacity)
{
    /// <summary>The time in seconds for which a failure is cached. It is short, because the servers may be back soon.</summary>
    public const int FailureTtl = 5;

    /// <summary>The longest time for which anything is remembered.</summary>
    private const int MaxTtl = 7 * 86_400;

    /// <summary>The longest time for which it is remembered that something does not exist.</summary>
    private const int MaxNegativeTtl = 3 * 3600;

    /// <summary>The time to live of an answer that has expired.</summary>
    private const int StaleTtl = 30;

    private readonly BoundedCache<DnsKey, CachedSet> _sets = new(capacity);

    /// <summary>For each question that no server could answer, the time until which the failure is cached.</summary>
    private readonly BoundedCache<DnsKey, long> _failures = new(capacity / 10);

    public int Count => _sets.Count;

    /// <summary>Remembers the records of one name and type.</summary>
    public void Add(DnsRecord[] set, long now)
    {
        var ttl = Math.Min(set.Min(static record => record.Ttl), MaxTtl);
        _sets.Set(new DnsKey(set[0].Name, set[0].Type), new CachedSet(DnsCode.NoError, set, null, now, ttl));
    }

    /// <summary>Caches a negative answer. Without an SOA record, only the open lookup may use it.</summary>
    /// <param name="name">The name.</param>
    /// <param name="type">The missing type. If the name itself does not exist, the answer holds for every type.</param>
    /// <param name="code">The response code: whether the name exists.</param>
    /// <param name="start">The SOA record; null if there was none.</param>
    /// <param name="now">The time.</param>
    public void AddNothing(DnsName name, DnsType type, DnsCode code, DnsRecord? start, long now)
    {
        var ttl = start is { Data: SoaData soa } ? Math.Min(Math.Min(soa.Minimum, start.Ttl), MaxNegativeTtl) : 0;
        _sets.Set(new DnsKey(name, code == DnsCode.NxDomain ? DnsType.None : type), new CachedSet(code, [], start, now, ttl));
    }

    /// <summary>Remembers that no server could answer. Earlier records stay, for use as stale answers.</summary>
    public void AddFailure(DnsName name, DnsType type, long now) =>
        _failures.Set(new DnsKey(name, type), now + (FailureTtl * TimeSpan.TicksPerSecond));

    /// <summary>Whether no server could answer a moment ago.</summary>
    public bool HasFailed(DnsName name, DnsType type, long now) => _failures.TryGet(new DnsKey(name, type), out var until) && until > now;

    /// <summary>Answers a question as far as it can.</summary>
    public CacheAnswer Find(DnsName name, DnsType type, in Freshness freshness)
    {
        List<DnsRecord>? aliases = null;
        var (left, ttl) = (long.MaxValue, 0);
        for (var links = 0; ; links++)
        {
            if ((Get(name, type, freshness) ?? Get(name, DnsType.None, freshness)) is { } set)
            {
                Note(set, freshness);
                var answers = Aged(set.Records, set, freshness);
                if (aliases is not null) answers = [.. aliases, .. answers];
                return new CacheAnswer(null, set.Code, answers, set.Start is null ? [] : Aged([set.Start], set, freshness), left, ttl);
            }

            if (type == DnsType.Cname || Get(name, DnsType.Cname, freshness) is not { Records: [{ Data: HostData target }] } alias)
                return new CacheAnswer(name, DnsCode.NoError, [], []);
            if (links == Zone.MaxAliases) return CacheAnswer.Failure;
            Note(alias, freshness);
            (aliases ??= []).AddRange(Aged(alias.Records, alias, freshness));
            name = target.Host;
        }

        void Note(CachedSet set, in Freshness freshness)
        {
            if (set.ExpiresAt - freshness.Now < left) (left, ttl) = (set.ExpiresAt - freshness.Now, set.Ttl);
        }
    }

    /// <summary>The expired answer, if it is not too old; otherwise a failure.</summary>
    /// <param name="name">The name.</param>
    /// <param name="type">The type.</param>
    /// <param name="now">The time.</param>
    /// <param name="limit">The maximum time since its expiry; zero for no expired answers.</param>
    public CacheAnswer FindStale(DnsName name, DnsType type, long now, TimeSpan limit) =>
        limit > TimeSpan.Zero && Find(name, type, new Freshness(now, -limit.Ticks)) is { Missing: null } stale
            ? stale
            : CacheAnswer.Failure;

    private CachedSet? Get(DnsName name, DnsType type, in Freshness freshness) =>
        _sets.TryGet(new DnsKey(name, type), out var set) && freshness.Accepts(set) ? set : null;

    /// <summary>The records with the time that is left of their own.</summary>
    private static DnsRecord[] Aged(DnsRecord[] records, CachedSet set, in Freshness freshness)
    {
        if (records.Length == 0) return records;
        var left = set.ExpiresAt - freshness.Now;
        var ttl = left > 0 ? (int)(left / TimeSpan.TicksPerSecond) : set.StoredAt >= freshness.Since ? 0 : StaleTtl;
        Invariant.Holds(left <= 0 || ttl <= set.Ttl, $"a cache never extends a time to live: {ttl} s of {set.Ttl} s are left");
        var aged = new DnsRecord[records.Length];
        for (var i = 0; i < aged.Length; i++) aged[i] = records[i] with { Ttl = ttl };
        return aged;
    }
}
