using System.Buffers.Binary;
using Faultline.Internet.Dns.Wire;
using Faultline.Internet.Dns.Zones;

namespace Faultline.Internet.Dns.Authorities;

/// <summary>
/// Answers from copies of the primary's zones. A newer version is on the disk before it answers from it, so that it never goes back.
/// </summary>
internal sealed class SecondaryNode(DnsWorld world, NodeId self) : AuthorityNode(world)
{
    private static readonly TimerKind Look = new("look for a newer version");
    private static readonly TimerKind Load = new("read again");
    private static readonly TimeSpan LoadAfter = TimeSpan.FromMilliseconds(100);

    private readonly Copy[] _copies = [.. world.Origins.Select(static (origin, place) => new Copy(place, origin))];
    private readonly SiteHealth _health = new(world, self);

    protected override bool IsAnnounced => _health.IsAnnounced;

    public override bool CanServe(NodeContext context) => Zones.Count > 0;

    public override void OnStart(NodeContext context)
    {
        foreach (var copy in _copies) context.Read(copy.File, copy.Place);
        _health.OnStart(context);
    }

    public override void OnTimer(NodeContext context, TimerKey timer)
    {
        if (timer.Kind == Load) context.Read(_copies[timer.Id].File, timer.Id);
        else if (timer.Kind == Look) Ask(context, _copies[timer.Id], DnsType.Soa);
        else _health.OnTimer(context);
    }

    public override void OnStorage(NodeContext context, in StorageCompletion completion)
    {
        var copy = _copies[completion.Token];
        if (completion.Request == StorageRequest.Read)
        {
            if (completion.Status == StorageStatus.Failed)
            {
                context.SetTimer(Load, LoadAfter, copy.Place);
                return;
            }

            Invariant.Holds(!copy.IsRead, $"a zone is recovered once: {copy.Origin} again");
            copy.IsRead = true;

            // Without a copy, or with a damaged one, the primary has another.
            if (Copy.Decode(completion.Bytes.Span, copy.Origin) is { } saved) Serve(context, copy, saved);
            context.SetTimer(Look, TimeSpan.Zero, copy.Place);
            return;
        }

        Invariant.Holds(copy.Next is not null, $"one version of a zone is written at a time: a second write of {copy.Origin} ends");
        if (completion.Status == StorageStatus.Ok) Serve(context, copy, copy.Next);
        copy.Next = null;
    }

    protected override bool IsExpired(NodeContext context, Zone zone)
    {
        var copy = Array.Find(_copies, copy => copy.Origin.Equals(zone.Origin))!;
        var soa = zone.Soa;

        // A zone that expired before the next check would be gone half of the time.
        var expire = Math.Max(soa.Expire, (long)soa.Refresh + soa.Retry);
        return context.Clock.GetElapsedTime(copy.ConfirmedAt) > TimeSpan.FromSeconds(expire);
    }

    /// <summary>The time until the next question to the primary. A zone may say 0, which would be a question without a pause.</summary>
    private static TimeSpan PauseOf(int seconds) => TimeSpan.FromSeconds(Math.Max(1, seconds));

    protected override DnsMessage? AnswerSpecial(NodeContext context, DnsMessage query) => _health.Answer(query);

    protected override void OnNotice(NodeContext context, NodeId from, DnsMessage notice)
    {
        if (from != World.Primary || Array.Find(_copies, copy => copy.Origin.Equals(notice.Question!.Name)) is not { } copy)
        {
            context.Send(from, notice.Reply(DnsCode.Refused));
            return;
        }

        context.Send(from, notice.Reply(DnsCode.NoError, DnsFlags.Authoritative));

        // A version fetched before the copy on the disk is read would be read back before it is durable.
        if (copy.IsRead) context.SetTimer(Look, TimeSpan.Zero, copy.Place);
    }

    protected override void OnResponse(NodeContext context, NodeId from, DnsMessage response)
    {
        if (_health.OnResponse(context, from, response)) return;
        if (from != World.Primary || Array.Find(_copies, copy => copy.Asked == (response.Port, response.Id)) is not { } copy) return;
        copy.Asked = default;
        if (response.Code != DnsCode.NoError || response.Answers is not [{ Data: SoaData newest }, ..]) return;
        copy.ConfirmedAt = context.Clock.GetTimestamp();
        var current = Zones.GetValueOrDefault(copy.Origin);
        if (current is not null && !SerialNumber.IsAfter(newest.Serial, current.Soa.Serial))
        {
            context.SetTimer(Look, PauseOf(newest.Refresh), copy.Place);
        }
        else if (response.Answers.Length == 1)
        {
            Ask(context, copy, current is null ? DnsType.Axfr : DnsType.Ixfr);
        }
        else if (Copy.Apply(current, copy.Origin, response.Answers) is not { } next || next.Soa.Serial != newest.Serial)
        {
            Ask(context, copy, DnsType.Axfr);
        }
        else if (copy.Next is null)
        {
            copy.Next = next;
            context.Replace(copy.File, Copy.Encode(next), copy.Place);
            context.SetTimer(Look, PauseOf(newest.Refresh), copy.Place);
        }
    }

    private void Serve(NodeContext context, Copy copy, Zone records)
    {
        Invariant.Holds(
            !Zones.TryGetValue(copy.Origin, out var current) || !SerialNumber.IsAfter(current.Soa.Serial, records.Soa.Serial),
            $"a server never goes back to an older zone: {copy.Origin} to {records.Soa.Serial}");
        Zones[copy.Origin] = records;
        if (copy.ConfirmedAt == 0) copy.ConfirmedAt = context.Clock.GetTimestamp();
        PrimaryNode.Tell(context, World, copy.Place, records);
    }

    /// <summary>Asks the primary for the version or the contents of a zone; again after a while if nothing comes.</summary>
    private void Ask(NodeContext context, Copy copy, DnsType type)
    {
        copy.Asked = (SourcePort.Draw(context.Random), context.Random.Below(1 << 16));
        context.Send(World.Primary, new DnsMessage
        {
            Id = copy.Asked.Id,
            Port = copy.Asked.Port,
            IsStream = type != DnsType.Soa,
            Question = new DnsQuestion(copy.Origin, type),
            Authorities = type == DnsType.Ixfr ? [Zones[copy.Origin].Start] : [],
        });
        var retry = Zones.TryGetValue(copy.Origin, out var current) ? current.Soa.Retry : 1;
        context.SetTimer(Look, PauseOf(retry), copy.Place);
    }

    /// <summary>One zone, as far as this server has it.</summary>
    private sealed class Copy(int place, DnsName origin)
    {
        public int Place => place;

        public DnsName Origin => origin;

        public StorageFile File { get; } = new(FormattableString.Invariant($"zone-{place}"));

        /// <summary>Whether the copy on the disk was read. Then the server looks for a newer version anyway.</summary>
        public bool IsRead { get; set; }

        /// <summary>Port and number of the open question to the primary.</summary>
        public (int Port, int Id) Asked { get; set; }

        /// <summary>The time at which the primary last confirmed the newest version.</summary>
        public long ConfirmedAt { get; set; }

        /// <summary>The version that is on its way to the disk.</summary>
        public Zone? Next { get; set; }

        /// <summary>The version after a transfer; null if the transfer does not fit the current version.</summary>
        public static Zone? Apply(Zone? current, DnsName origin, DnsRecord[] transfer)
        {
            try
            {
                // An incremental transfer begins with the version from which its changes start.
                if (transfer is [_, { Data: SoaData first }, ..] && transfer.Length > 2)
                    return current is null || first.Serial != current.Soa.Serial ? null : current.With(transfer);
                return new Zone(origin, transfer[..^1]);
            }
            catch (FormatException)
            {
                return null;
            }
        }

        public static byte[] Encode(Zone zone)
        {
            var message = new DnsMessage { Flags = DnsFlags.IsResponse, Answers = [zone.Start, .. zone.Records] };
            var bytes = new byte[sizeof(ulong) + message.MaxLength];
            if (!DnsWire.TryWrite(message, bytes.AsSpan(sizeof(ulong)), out var length))
                throw new InvalidOperationException("the zone is longer than it can be");
            BinaryPrimitives.WriteUInt64LittleEndian(bytes, StableHash.Of(bytes.AsSpan(sizeof(ulong), length)));
            return bytes[..(sizeof(ulong) + length)];
        }

        /// <summary>Reads a saved copy; null if there is none, or if it is damaged.</summary>
        public static Zone? Decode(ReadOnlySpan<byte> bytes, DnsName origin)
        {
            if (bytes.Length < sizeof(ulong)) return null;
            var content = bytes[sizeof(ulong)..];
            if (BinaryPrimitives.ReadUInt64LittleEndian(bytes) != StableHash.Of(content)) return null;
            return DnsWire.TryRead(content, out var message) ? new Zone(origin, message.Answers) : null;
        }
    }
}
