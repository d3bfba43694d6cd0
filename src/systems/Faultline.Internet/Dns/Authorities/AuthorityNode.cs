using Faultline.Internet.Dns.Wire;
using Faultline.Internet.Dns.Zones;

namespace Faultline.Internet.Dns.Authorities;

/// <summary>An authoritative server that asks no other: a server of the root or of a top-level domain.</summary>
internal class AuthorityNode(DnsWorld world, params IEnumerable<Zone> zones) : Node
{
    /// <summary>The data of the HINFO record that answers queries of type ANY (RFC 8482).</summary>
    private static readonly RawData Hint = new([7, .. "RFC8482"u8, 0]);

    /// <summary>The zones that it can answer for at the moment.</summary>
    protected Dictionary<DnsName, Zone> Zones { get; } = zones.ToDictionary(static zone => zone.Origin);

    protected DnsWorld World => world;

    /// <summary>Whether it answers users at all.</summary>
    protected virtual bool IsAnnounced => true;

    public override void OnMessage(NodeContext context, NodeId from, Message message)
    {
        if (message is not DnsMessage dns) return;
        if (dns.IsResponse) OnResponse(context, from, dns);
        else if (dns.Opcode == DnsOpcode.Notify && dns.Question is not null) OnNotice(context, from, dns);
        else if (AnswerOf(context, dns) is { } answer) context.Send(from, answer.FitFor(dns));
    }

    protected virtual void OnResponse(NodeContext context, NodeId from, DnsMessage response)
    {
    }

    protected virtual void OnNotice(NodeContext context, NodeId from, DnsMessage notice) =>
        context.Send(from, notice.Reply(DnsCode.NotImp));

    /// <summary>Answers a special query; null for an ordinary one.</summary>
    protected virtual DnsMessage? AnswerSpecial(NodeContext context, DnsMessage query) => null;

    /// <summary>Whether a zone has expired, so that queries for it fail. Default: false.</summary>
    protected virtual bool IsExpired(NodeContext context, Zone zone) => false;

    private DnsMessage? AnswerOf(NodeContext context, DnsMessage query)
    {
        if (Objection(query) is { } code) return query.Reply(code);
        if (AnswerSpecial(context, query) is { } special) return special;
        if (!IsAnnounced) return null;
        var question = query.Question!;
        if (question.Class != DnsClass.Internet || FindZone(question) is not { } zone) return query.Reply(DnsCode.Refused);
        if (IsExpired(context, zone)) return query.Reply(DnsCode.ServFail);
        if (question.Type is DnsType.Axfr or DnsType.Ixfr) return TransferOf(zone, query);
        var answer = question.Type == DnsType.Any ? AnswerAny(zone, question.Name) : zone.Answer(question.Name, question.Type);
        return query.Reply(answer.Code, answer.IsAuthoritative ? DnsFlags.Authoritative : DnsFlags.None) with
        {
            Answers = question.Type == DnsType.A ? WithForeign(zone, answer.Answers) : answer.Answers,
            Authorities = answer.Authorities,
            Additionals = answer.Additionals,
        };
    }

    /// <summary>The error of an invalid request; null if it is valid.</summary>
    public static DnsCode? Objection(DnsMessage query) =>
        query.Question is null ? query.Opcode == DnsOpcode.Query ? DnsCode.FormErr : DnsCode.NotImp
        : query.Edns?.Version > 0 ? DnsCode.BadVers
        : query.Opcode != DnsOpcode.Query ? DnsCode.NotImp
        : null;

    /// <summary>
    /// Answers a query for all records of a name with one that says nothing (RFC 8482, section 4.2). An alias is answered with itself, and
    /// other names as for any type: they may not exist, or belong to a zone below.
    /// </summary>
    private static ZoneAnswer AnswerAny(Zone zone, DnsName name) => zone.Answer(name, DnsType.Cname) switch
    {
        { Code: DnsCode.NoError, IsAuthoritative: true, Answers: [] } => new(
            DnsCode.NoError, true, [new DnsRecord(name, DnsType.Hinfo, 3600, Hint)], [], []),
        var answer => answer,
    };

    /// <summary>The zone nearest to a name. The DS record of a zone is in the one above it, if that is here as well.</summary>
    private Zone? FindZone(DnsQuestion question) =>
        (question.Type == DnsType.Ds ? FindZone(question.Name.Parent) : null) ?? FindZone(question.Name);

    private Zone? FindZone(DnsName name)
    {
        while (true)
        {
            if (Zones.TryGetValue(name, out var zone)) return zone;
            if (name.IsRoot) return null;
            name = name.Parent;
        }
    }

    private static DnsMessage TransferOf(Zone zone, DnsMessage query)
    {
        if (!query.Question!.Name.Equals(zone.Origin)) return query.Reply(DnsCode.Refused);
        var reply = query.Reply(DnsCode.NoError, DnsFlags.Authoritative) with { Answers = [zone.Start] };

        // A transfer needs TCP; over UDP the start says whether it is worth it.
        if (!query.IsStream) return reply;
        if (query.Question.Type != DnsType.Ixfr || query.Authorities is not [{ Data: SoaData known }, ..])
            return reply with { Answers = zone.Transfer() };

        // A secondary with this version or a newer one gets only the SOA record, and one that is too far behind gets the whole zone.
        if (!SerialNumber.IsAfter(zone.Soa.Serial, known.Serial)) return reply;
        return reply with { Answers = zone.TransferSince(known.Serial) ?? zone.Transfer() };
    }

    /// <summary>The planted attack: the owner of the last zone also says where the most popular name of the first one is.</summary>
    private DnsRecord[] WithForeign(Zone zone, DnsRecord[] answers)
    {
        if (world.Settings.Attack != DnsSettings.ForeignRecords || world.Generated is not { } generated) return answers;
        if (!zone.Origin.Equals(generated.Origins[^1])) return answers;
        return [.. answers, new DnsRecord(generated.NameOf(0), DnsType.A, 86_400, new RawData(AttackerNode.Trap))];
    }
}
