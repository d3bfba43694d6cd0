using System.Buffers.Binary;
using Faultline.Internet.Dns.Wire;
using Faultline.Internet.Dns.Zones;

namespace Faultline.Internet.Dns.Authorities;

/// <summary>
/// The primary server, on which the owners of zones change them. A change is durable before it is published, so that no serial number
/// decreases.
/// </summary>
internal sealed class PrimaryNode(DnsWorld world) : AuthorityNode(world)
{
    private const int MaxNotices = 5;

    private static readonly StorageFile Changes = new("changes");
    private static readonly TimerKind Change = new("next change");
    private static readonly TimerKind Load = new("read again");
    private static readonly TimerKind Repeat = new("notify again");
    private static readonly TimeSpan RepeatAfter = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan LoadAfter = TimeSpan.FromMilliseconds(100);

    /// <summary>The secondaries that have not confirmed a notice yet, with the number of notices sent.</summary>
    private readonly SortedDictionary<(int Zone, NodeId Node), int> _unconfirmed = [];

    /// <summary>The changes of all zones together, which take turns.</summary>
    private long _changes;

    private IReadOnlyList<DnsName> Origins => World.Origins;

    /// <summary>The content of a new primary's disk. A disk without it belongs to something else.</summary>
    public static InitialFile Format => new(Changes, Encode(0));

    public override bool CanServe(NodeContext context) => Zones.Count > 0;

    public override void OnStart(NodeContext context) => context.Read(Changes, 0);

    public override void OnTimer(NodeContext context, TimerKey timer)
    {
        if (timer.Kind == Load)
        {
            context.Read(Changes, 0);
        }
        else if (timer.Kind == Change)
        {
            Invariant.Holds(Zones.Count > 0, $"zones change only after recovery: change {_changes + 1} comes before");
            var next = _changes + 1;
            context.Replace(Changes, Encode(next), next);
            if (World.Settings.Mistake == DnsSettings.EarlySerial) Publish(context, next);
        }
        else
        {
            RepeatNotices(context);
        }
    }

    public override void OnStorage(NodeContext context, in StorageCompletion completion)
    {
        if (completion.Request == StorageRequest.Read)
        {
            OnLoaded(context, completion);
            return;
        }

        Invariant.Holds(
            completion.Token > _changes || World.Settings.Mistake == DnsSettings.EarlySerial,
            $"a change is durable before it is published: {_changes} is published while {completion.Token} is written");
        context.SetTimer(Change, World.Settings.ChangeEvery);
        if (completion.Status == StorageStatus.Ok && completion.Token > _changes) Publish(context, completion.Token);
    }

    /// <summary>Reports the zone version that a server answers from.</summary>
    public static void Tell(NodeContext context, DnsWorld world, int zone, Zone records)
    {
        if (world.Generated is not { } generated) return;
        var version = unchecked(records.Soa.Serial - GeneratedZones.FirstSerial) + 1L;
        var digest = unchecked((ulong)generated.Origins[zone].Digest);
        context.Emit(new NodeEvent(NodeEventKind.Stored, version, digest, string.Join<NodeId>(' ', world.Replicas)));
    }

    protected override void OnNotice(NodeContext context, NodeId from, DnsMessage notice) =>
        context.Send(from, notice.Reply(DnsCode.Refused));

    protected override void OnResponse(NodeContext context, NodeId from, DnsMessage response)
    {
        if (response is not { Opcode: DnsOpcode.Notify, Question.Name: { } name }) return;
        for (var zone = 0; zone < Origins.Count; zone++)
            if (Origins[zone].Equals(name))
                _unconfirmed.Remove((zone, from));
    }

    /// <summary>The count of changes, then its complement: recovery repeats each change, so it must not trust a damaged count.</summary>
    private static byte[] Encode(long changes)
    {
        var bytes = new byte[2 * sizeof(int)];
        BinaryPrimitives.WriteInt32LittleEndian(bytes, (int)changes);
        BinaryPrimitives.WriteInt32LittleEndian(bytes.AsSpan(sizeof(int)), ~(int)changes);
        return bytes;
    }

    /// <summary>The count of changes; null if it is damaged. Earlier releases stored zero in place of the complement.</summary>
    private static long? Decode(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length != 2 * sizeof(int)) return null;
        var changes = BinaryPrimitives.ReadInt32LittleEndian(bytes);
        var complement = BinaryPrimitives.ReadInt32LittleEndian(bytes[sizeof(int)..]);
        return complement == ~changes || complement == 0 ? changes : null;
    }

    private void OnLoaded(NodeContext context, in StorageCompletion completion)
    {
        Invariant.Holds(Zones.Count == 0, $"a primary serves nothing before recovery: it has {Zones.Count} zones");
        if (completion.Status == StorageStatus.Failed)
        {
            context.SetTimer(Load, LoadAfter);
            return;
        }

        if (Decode(completion.Bytes.Span) is not { } changes)
        {
            context.Emit(new NodeEvent(NodeEventKind.Damaged, Text: "how often its zones have changed; it serves them no more"));
            return;
        }

        for (var zone = 0; zone < Origins.Count; zone++) Zones[Origins[zone]] = World.CreateZone(zone);
        while (_changes < changes) Apply(_changes + 1);
        for (var zone = 0; zone < Origins.Count; zone++) Tell(context, World, zone, Zones[Origins[zone]]);
        if (World.Settings.ChangeEvery > TimeSpan.Zero) context.SetTimer(Change, World.Settings.ChangeEvery);
    }

    /// <summary>Makes the next change, and notifies all secondaries.</summary>
    private void Publish(NodeContext context, long change)
    {
        var zone = Apply(change);
        Tell(context, World, zone, Zones[Origins[zone]]);
        if (!World.Settings.Notifies) return;
        foreach (var node in World.Secondaries)
        {
            _unconfirmed[(zone, node)] = 1;
            Notify(context, zone, node);
        }

        context.SetTimer(Repeat, RepeatAfter);
    }

    /// <summary>Makes the next change.</summary>
    /// <returns>The zone that has changed.</returns>
    private int Apply(long change)
    {
        Invariant.Holds(change == _changes + 1, $"changes apply in order, without gaps: {change} after {_changes}");
        _changes = change;
        var zone = (int)((change - 1) % Origins.Count);
        World.Generated?.Change(zone, Zones[Origins[zone]], (int)((change - 1) / Origins.Count) + 1);
        return zone;
    }

    private void Notify(NodeContext context, int zone, NodeId node) => context.Send(node, new DnsMessage
    {
        Id = context.Random.Below(1 << 16),
        Opcode = DnsOpcode.Notify,
        Flags = DnsFlags.Authoritative,
        Question = new DnsQuestion(Origins[zone], DnsType.Soa),
        Answers = [Zones[Origins[zone]].Start],
        Port = SourcePort.Draw(context.Random),
    });

    private void RepeatNotices(NodeContext context)
    {
        foreach (var (key, sent) in _unconfirmed.ToArray())
        {
            if (sent == MaxNotices)
            {
                _unconfirmed.Remove(key);
                continue;
            }

            _unconfirmed[key] = sent + 1;
            Notify(context, key.Zone, key.Node);
        }

        if (_unconfirmed.Count > 0) context.SetTimer(Repeat, RepeatAfter);
    }
}
