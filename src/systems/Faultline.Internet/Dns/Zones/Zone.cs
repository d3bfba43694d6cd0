using Faultline.Internet.Dns.Wire;

namespace Faultline.Internet.Dns.Zones;

/// <summary>The records of one zone, and its answers (RFC 1034, section 4.3.2; wildcards as in RFC 4592, DNAME as in RFC 6672).</summary>
internal sealed class Zone
{
    /// <summary>The maximum number of aliases followed.</summary>
    public const int MaxAliases = 11;

    /// <summary>The number of changes kept for incremental transfers.</summary>
    private const int MaxChanges = 100;

    private readonly Dictionary<DnsKey, DnsRecord[]> _sets = [];

    /// <summary>The number of record sets at or below each name. Names between others exist as well.</summary>
    private readonly Dictionary<DnsName, int> _names = [];

    /// <summary>The last changes, each as in a transfer: the start before it, removed records, the start after it, added ones.</summary>
    private readonly Queue<DnsRecord[]> _changes = [];

    /// <summary>The full transfer of this version, once somebody has asked for it.</summary>
    private DnsRecord[]? _transfer;

    /// <summary>Whether any name moves all names below it elsewhere. Most zones have none.</summary>
    private bool _hasMoves;

    /// <summary>A zone with the records of one version.</summary>
    /// <exception cref="FormatException">They are no zone; the message says why.</exception>
    public Zone(DnsName origin, IEnumerable<DnsRecord> records)
    {
        Origin = origin;
        foreach (var record in records)
        {
            if (!record.Name.IsWithin(origin)) throw new FormatException($"{record.Name} does not belong to the zone {origin}");
            Add(record);
        }

        if (Find(origin, DnsType.Soa) is not [{ Data: SoaData }])
            throw new FormatException($"the zone {origin} needs exactly one SOA record, at its own name");
        CheckAliases();
    }

    public DnsName Origin { get; }

    /// <summary>The record that starts the zone.</summary>
    public DnsRecord Start => _sets[new DnsKey(Origin, DnsType.Soa)][0];

    public SoaData Soa => (SoaData)Start.Data;

    /// <summary>All records but the start, always in the same order.</summary>
    public IEnumerable<DnsRecord> Records => _sets.Where(static set => set.Key.Type != DnsType.Soa)
        .OrderBy(static set => set.Key.Name).ThenBy(static set => set.Key.Type).SelectMany(static set => set.Value);

    /// <summary>The zone as a full transfer has it: it begins and ends with the start.</summary>
    public DnsRecord[] Transfer() => _transfer ??= [Start, .. Records, Start];

    /// <summary>The changes since a version; null if that is too long ago.</summary>
    public DnsRecord[]? TransferSince(uint serial)
    {
        var changes = _changes.SkipWhile(change => SerialOf(change[0]) != serial).ToArray();
        if (changes.Length == 0) return null;
        return [Start, .. changes.SelectMany(static change => change), Start];
    }

    /// <summary>The version after an incremental transfer.</summary>
    /// <exception cref="FormatException">It does not fit this version.</exception>
    public Zone With(DnsRecord[] transfer)
    {
        var records = Records.ToHashSet();
        var (start, isAdding) = (Start, true);
        foreach (var record in transfer[1..^1])
        {
            if (record.Type == DnsType.Soa)
            {
                isAdding = !isAdding;
                if (!isAdding && SerialOf(record) != SerialOf(start)) throw new FormatException($"changes of {Origin} are missing");
                start = record;
            }
            else if (isAdding ? !records.Add(record) : !records.Remove(record))
            {
                throw new FormatException($"a change of {Origin} does not fit");
            }
        }

        return new Zone(Origin, [start, .. records.OrderBy(static record => record.Name)]);
    }

    /// <summary>Replaces records, and counts the version up.</summary>
    public void Change(DnsRecord[] removed, DnsRecord[] added)
    {
        var before = Start;
        foreach (var record in removed) Remove(record);
        foreach (var record in added) Add(record);
        Remove(before);
        Add(before with { Data = Soa(before) with { Serial = SerialNumber.Add(Soa(before).Serial, 1) } });
        _changes.Enqueue([before, .. removed, Start, .. added]);
        if (_changes.Count > MaxChanges) _changes.Dequeue();

        static SoaData Soa(DnsRecord start) => (SoaData)start.Data;
    }

    /// <summary>The records of a type at a name; none if there are none.</summary>
    public DnsRecord[] Find(DnsName name, DnsType type) => _sets.GetValueOrDefault(new DnsKey(name, type), []);

    /// <summary>Answers a question for a name in this zone.</summary>
    public ZoneAnswer Answer(DnsName name, DnsType type)
    {
        List<DnsRecord>? aliases = null;
        for (var links = 0; ; links++)
        {
            var move = _hasMoves ? FindMove(name) : null;
            if (FindCut(name, type) is { } cut && move?.Name.IsWithin(cut) != false)
            {
                // The zone below may know more than the records that lead to it.
                var servers = Find(cut, DnsType.Ns);
                return new ZoneAnswer(DnsCode.NoError, aliases is not null, [.. aliases ?? []], servers, AddressesOf(servers));
            }

            if (move is not null)
            {
                (aliases ??= []).Add(move);
                if (name.Moved(move.Name, DnsName.FromBytes(((RawData)move.Data).Bytes)) is not { } moved)
                    return new ZoneAnswer(DnsCode.YxDomain, true, [.. aliases], [], []);

                // Resolvers need not know DNAME: the alias says the same of this name alone.
                aliases.Add(new DnsRecord(name, DnsType.Cname, move.Ttl, new HostData(moved)));
                name = moved;
                if (links < MaxAliases && type != DnsType.Cname && name.IsWithin(Origin)) continue;
                return new ZoneAnswer(DnsCode.NoError, true, [.. aliases], [], []);
            }

            var (set, exists) = Look(name, type);
            if (set.Length > 0)
            {
                if (aliases is null) return new ZoneAnswer(DnsCode.NoError, true, set, [], []);
                return new ZoneAnswer(DnsCode.NoError, true, [.. aliases, .. set], [], []);
            }

            if (type != DnsType.Cname && Look(name, DnsType.Cname).Set is [{ Data: HostData target } alias])
            {
                (aliases ??= []).Add(alias);
                name = target.Host;
                if (links < MaxAliases && name.IsWithin(Origin)) continue;
                return new ZoneAnswer(DnsCode.NoError, true, [.. aliases], [], []);
            }

            // The start says for how long it may be remembered that there is nothing (RFC 2308, section 3).
            var start = Start with { Ttl = Math.Min(Start.Ttl, Soa.Minimum) };
            return new ZoneAnswer(exists ? DnsCode.NoError : DnsCode.NxDomain, true, [.. aliases ?? []], [start], []);
        }
    }

    private static uint SerialOf(DnsRecord start) => ((SoaData)start.Data).Serial;

    /// <summary>An alias has no other data (RFC 2181, section 10.1) than its signatures, and leads to one name.</summary>
    private void CheckAliases()
    {
        var wrong = _sets.Where(set => set.Key.Type is DnsType.Cname or DnsType.Dname ? set.Value.Length > 1
            : _sets.ContainsKey(set.Key with { Type = DnsType.Cname }) && !SignsAliases(set.Key.Type)).Min(static set => set.Key.Name);
        if (wrong is not null)
            throw new FormatException($"{wrong} has a CNAME or DNAME record beside others: keep either that one or the others");

        // KEY, SIG, NXT, RRSIG and NSEC.
        static bool SignsAliases(DnsType type) => (int)type is 24 or 25 or 30 or 46 or 47;
    }

    /// <summary>The DNAME record above a name that moves it elsewhere; null if there is none.</summary>
    private DnsRecord? FindMove(DnsName name)
    {
        DnsRecord? highest = null;
        while (!name.Equals(Origin))
        {
            name = name.Parent;
            if (Find(name, DnsType.Dname) is [var move]) highest = move;
        }

        return highest;
    }

    /// <summary>
    /// The name above or at another from which on others are in charge; null if this zone is. It is for the DS record of a zone below (RFC
    /// 4035, section 3.1.4.1).
    /// </summary>
    private DnsName? FindCut(DnsName name, DnsType type)
    {
        DnsName? cut = null;
        if (type == DnsType.Ds && !name.Equals(Origin)) name = name.Parent;
        for (; !name.Equals(Origin); name = name.Parent)
            if (_sets.ContainsKey(new DnsKey(name, DnsType.Ns)))
                cut = name;
        return cut;
    }

    /// <summary>The records at a name, or of the wildcard that stands for it; and whether there is anything at all.</summary>
    private (DnsRecord[] Set, bool Exists) Look(DnsName name, DnsType type)
    {
        if (_names.ContainsKey(name)) return (Find(name, type), true);
        var above = name;
        while (!_names.ContainsKey(above)) above = above.Parent;
        if (above.Bytes.Length + 2 > DnsName.MaxBytes) return ([], false);
        var wildcard = above.Child("*");
        if (!_names.ContainsKey(wildcard)) return ([], false);
        return ([.. Find(wildcard, type).Select(record => record with { Name = name })], true);
    }

    private DnsRecord[] AddressesOf(DnsRecord[] servers) =>
    [
        .. servers.Select(static server => ((HostData)server.Data).Host).Where(host => host.IsWithin(Origin))
            .SelectMany(host => (DnsRecord[])[.. Find(host, DnsType.A), .. Find(host, DnsType.Aaaa)]),
    ];

    private void Add(DnsRecord record)
    {
        var key = new DnsKey(record.Name, record.Type);
        var set = _sets.GetValueOrDefault(key, []);
        if (set.Contains(record)) return;
        if (set.Length == 0) Count(record.Name, 1);
        _hasMoves |= record.Type == DnsType.Dname;
        _transfer = null;
        _sets[key] = [.. set, record];
    }

    private void Remove(DnsRecord record)
    {
        _transfer = null;
        var key = new DnsKey(record.Name, record.Type);
        var rest = Find(record.Name, record.Type).Where(other => other != record).ToArray();
        if (rest.Length > 0) _sets[key] = rest;
        else if (_sets.Remove(key)) Count(record.Name, -1);
    }

    private void Count(DnsName name, int change)
    {
        for (; ; name = name.Parent)
        {
            var count = _names.GetValueOrDefault(name) + change;
            if (count == 0) _names.Remove(name);
            else _names[name] = count;
            if (name.Equals(Origin)) return;
        }
    }
}
