using System.Buffers.Binary;
using System.IO.Hashing;
using System.Text;

namespace Faultline.Internet.Gossip.Wire;

/// <summary>Messages as the bytes that HashiCorp's memberlist, and so Serf and Consul, exchange.</summary>
internal static class GossipWire
{
    /// <summary>Marks data that only our own nodes understand; other programs ignore it.</summary>
    private const byte Ours = 0xFA;

    /// <summary>Marks messages between peers of an overlay.</summary>
    private const byte OurPeers = 0xFB;

    /// <summary>The highest valid incarnation: a member must always be able to refute a claim with a higher one.</summary>
    private const uint MaxIncarnation = int.MaxValue;

    /// <summary>The length of our nodes' addition to a comparison: the mark, the step and the digest.</summary>
    private const int OursInSync = 1 + 1 + sizeof(ulong);

    private enum Kind : byte
    {
        Ping,
        IndirectPing,
        Ack,
        Suspect,
        Alive,
        Dead,
        Sync,
        Compound,
        User,
        Compressed,
        Encrypted,
        Nack,
        Checked,
        Labelled = 244,
    }

    /// <summary>Writes a message.</summary>
    /// <param name="message">The message.</param>
    /// <param name="buffer">Room for its <see cref="GossipMessage.MaxLength"/>.</param>
    /// <param name="names">The names of members.</param>
    /// <returns>The length of the message, in bytes.</returns>
    public static int Write(GossipMessage message, Span<byte> buffer, MemberNames names)
    {
        var writer = new PackWriter(buffer);
        if (message is Sync sync)
        {
            WriteSync(ref writer, sync, names, isForOurs: true);
            return writer.Length;
        }

        writer.Write8((byte)Kind.Checked);
        var checksum = writer.Reserve(sizeof(uint));
        var start = writer.Length;
        var hasOwn = message is not News;
        var parts = message.Claims.Length + (hasOwn ? 1 : 0);
        Span<byte> lengths = default;
        if (parts != 1)
        {
            writer.Write8((byte)Kind.Compound);
            writer.Write8(checked((byte)parts));
            lengths = writer.Reserve(parts * sizeof(ushort));
        }

        for (var part = 0; part < parts; part++)
        {
            var before = writer.Length;
            if (hasOwn && part == 0) WriteOwn(ref writer, message, names);
            else WriteClaim(ref writer, message.Claims[part - (hasOwn ? 1 : 0)], names);
            if (parts != 1) BinaryPrimitives.WriteUInt16BigEndian(lengths[(part * sizeof(ushort))..], (ushort)(writer.Length - before));
        }

        BinaryPrimitives.WriteUInt32BigEndian(checksum, Crc32.HashToUInt32(buffer[start..writer.Length]));
        return writer.Length;
    }

    /// <summary>Writes a comparison for other programs, which expect the whole state and nothing else.</summary>
    public static int WriteForOthers(Sync message, Span<byte> buffer, MemberNames names)
    {
        var writer = new PackWriter(buffer);
        WriteSync(ref writer, message, names, isForOurs: false);
        return writer.Length;
    }

    /// <summary>
    /// What keeps a program from talking to our nodes, by the first byte that it sends over a connection; null for nothing.
    /// </summary>
    public static string? ObstacleIn(byte first) => (Kind)first switch
    {
        Kind.Encrypted => "it encrypts its messages: start it without a key",
        Kind.Labelled => "it labels its messages: start it without a label",
        _ => null,
    };

    /// <summary>What follows the first value of a message over a connection.</summary>
    /// <param name="bytes">The kind and the first value.</param>
    /// <returns>The number of further values, and the number of bytes after them.</returns>
    public static (uint Values, uint Bytes) FollowingIn(ReadOnlySpan<byte> bytes)
    {
        if (bytes[0] != (byte)Kind.Sync) return (0, 0);
        var reader = new PackReader(bytes[1..]);
        var header = Fields.Read(ref reader);
        return (header.Members, header.MoreBytes);
    }

    /// <summary>Reads an untrusted message; null if it is invalid.</summary>
    /// <param name="bytes">The bytes of a datagram, or all of a connection.</param>
    /// <param name="names">The names of members.</param>
    public static GossipMessage? Read(ReadOnlySpan<byte> bytes, MemberNames names)
    {
        const int maxUnpacked = 16 << 20;
        var claims = new List<Claim>();
        GossipMessage? own = null;
        if (bytes is [(byte)Kind.Checked, _, _, _, _, .. var content])
        {
            if (Crc32.HashToUInt32(content) != BinaryPrimitives.ReadUInt32BigEndian(bytes[1..])) return null;
            bytes = content;
        }

        if (bytes is [(byte)Kind.Compressed, .. var packed])
        {
            var reader = new PackReader(packed);
            var fields = Fields.Read(ref reader);
            if (reader.HasFailed || Lzw.Unpack(fields.Content, maxUnpacked) is not { } unpacked) return null;
            bytes = unpacked;
        }

        if (bytes is [(byte)Kind.Sync, .. var state]) return ReadSync(state, names);
        if (bytes is not [(byte)Kind.Compound, var parts, .. var all])
            return ReadPart(bytes, names, claims, ref own) ? Whole(own, claims) : null;
        var lengths = new PackReader(all);
        var rest = new PackReader(all);
        rest.Take(parts * sizeof(ushort));
        for (var part = 0; part < parts; part++)
            if (!ReadPart(rest.Take(lengths.Read16()), names, claims, ref own))
                return null;
        return rest.HasFailed ? null : Whole(own, claims);
    }

    private static GossipMessage? Whole(GossipMessage? own, List<Claim> claims) =>
        own is null && claims.Count == 0 ? null : (own ?? new News()) with { Claims = [.. claims] };

    private static void WriteOwn(ref PackWriter writer, GossipMessage message, MemberNames names)
    {
        Span<byte> name = stackalloc byte[MemberNames.MaxName];
        switch (message)
        {
            case Ping ping:
                writer.Write8((byte)Kind.Ping);
                writer.Map(2);
                writer.Field("SeqNo"u8, ping.Number);
                writer.Field("Node"u8, name[..names.Write(ping.Target, name)]);
                break;
            case IndirectPing ping:
                writer.Write8((byte)Kind.IndirectPing);
                writer.Map(5);
                writer.Field("SeqNo"u8, ping.Number);
                WriteAddress(ref writer, "Target"u8, ping.Target, names);
                writer.Field("Node"u8, name[..names.Write(ping.Target, name)]);
                writer.Field("Nack"u8, true);
                break;
            case Ack ack:
                writer.Write8((byte)Kind.Ack);
                writer.Map(1);
                writer.Field("SeqNo"u8, ack.Number);
                break;
            case Nack nack:
                writer.Write8((byte)Kind.Nack);
                writer.Map(1);
                writer.Field("SeqNo"u8, nack.Number);
                break;
            case Seen seen:
                writer.Write8((byte)Kind.User);
                writer.Write8(Ours);
                writer.Write32(seen.Incarnation);
                break;
            case PeerMessage peer:
                writer.Write8((byte)Kind.User);
                writer.Write8(OurPeers);
                WritePeer(ref writer, peer);
                break;
            default:
                throw new InvalidOperationException($"{message} has no form on the wire");
        }
    }

    private static void WritePeer(ref PackWriter writer, PeerMessage peer)
    {
        writer.Write8((byte)peer.Kind);
        writer.Write32(peer.Number);
        writer.Write32((uint)peer.Subject.Number);
        writer.Write8(peer.Hops);
        WriteText(ref writer, peer.Text);
        writer.Write8(peer.Value is null ? (byte)0 : (byte)1);
        WriteText(ref writer, peer.Value ?? "");
        writer.Write16(peer.Members.Length);
        foreach (var member in peer.Members) writer.Write32((uint)member.Number);
    }

    private static void WriteText(ref PackWriter writer, string text)
    {
        var length = Encoding.UTF8.GetByteCount(text);
        writer.Write16(length);
        Encoding.UTF8.GetBytes(text, writer.Reserve(length));
    }

    private static PeerMessage? ReadPeer(ReadOnlySpan<byte> bytes)
    {
        var reader = new PackReader(bytes);
        var kind = (PeerKind)reader.Read8();
        var (number, subject, hops) = (reader.Read32(), reader.Read32(), reader.Read8());
        var text = Encoding.UTF8.GetString(reader.Take(reader.Read16()));
        var hasValue = reader.Read8() != 0;
        var value = Encoding.UTF8.GetString(reader.Take(reader.Read16()));
        var members = reader.Read16();
        if (reader.HasFailed || reader.Left != members * sizeof(uint)) return null;
        if (kind > PeerKind.Store || subject > MemberNames.MaxNumber) return null;
        var peers = new NodeId[members];
        for (var i = 0; i < members; i++)
            if (reader.Read32() is > 0 and <= MemberNames.MaxNumber and var peer) peers[i] = NodeId.Node((int)peer);
            else return null;
        return new PeerMessage(kind)
        {
            Number = number,
            Subject = new NodeId((int)subject),
            Hops = hops,
            Text = text,
            Value = hasValue ? value : null,
            Members = peers,
        };
    }

    /// <summary>Writes an address and its port: two fields.</summary>
    private static void WriteAddress(ref PackWriter writer, scoped ReadOnlySpan<byte> field, NodeId member, MemberNames names)
    {
        var (address, port) = names.AddressOf(member);
        Span<byte> bytes = stackalloc byte[sizeof(uint)];
        BinaryPrimitives.WriteUInt32BigEndian(bytes, address);
        writer.Field(field, bytes);
        writer.Field("Port"u8, (uint)port);
    }

    private static void WriteClaim(ref PackWriter writer, in Claim claim, MemberNames names)
    {
        Span<byte> name = stackalloc byte[MemberNames.MaxName];
        Span<byte> by = stackalloc byte[MemberNames.MaxName];
        name = name[..names.Write(claim.Member, name)];
        writer.Write8((byte)(claim.State switch
        {
            MemberState.Alive => Kind.Alive,
            MemberState.Suspect => Kind.Suspect,
            _ => Kind.Dead,
        }));
        writer.Map(claim.State == MemberState.Alive ? 6 : 3);
        writer.Field("Incarnation"u8, claim.Incarnation);
        writer.Field("Node"u8, name);
        if (claim.State == MemberState.Alive) WriteDetails(ref writer, claim, names);
        else writer.Field("From"u8, claim.State == MemberState.Left ? name : by[..names.Write(claim.By, by)]);
    }

    /// <summary>Writes address, port, note and versions: four fields.</summary>
    private static void WriteDetails(ref PackWriter writer, in Claim claim, MemberNames names)
    {
        Span<byte> note = stackalloc byte[Claim.MaxNote];
        WriteAddress(ref writer, "Addr"u8, claim.Member, names);
        writer.Field("Meta"u8, note[..Encoding.Latin1.GetBytes(claim.Note, note)]);
        writer.Field("Vsn"u8, names.VersionsOf(claim.Member));
    }

    private static void WriteSync(ref PackWriter writer, Sync sync, MemberNames names, bool isForOurs)
    {
        Span<byte> name = stackalloc byte[MemberNames.MaxName];
        writer.Write8((byte)Kind.Sync);
        writer.Map(3);
        writer.Field("Nodes"u8, (uint)sync.Claims.Length);
        writer.Field("UserStateLen"u8, isForOurs ? OursInSync : 0u);
        writer.Field("Join"u8, sync.Step == SyncStep.Join);
        foreach (ref readonly var claim in sync.Claims.AsSpan())
        {
            writer.Map(7);
            writer.Field("Name"u8, name[..names.Write(claim.Member, name)]);
            writer.Field("Incarnation"u8, claim.Incarnation);
            writer.Field("State"u8, (uint)claim.State);
            WriteDetails(ref writer, claim, names);
        }

        if (!isForOurs) return;
        writer.Write8(Ours);
        writer.Write8((byte)sync.Step);
        BinaryPrimitives.WriteUInt64BigEndian(writer.Reserve(sizeof(ulong)), sync.Digest);
    }

    /// <summary>Reads one message of a packet; false if it is damaged.</summary>
    private static bool ReadPart(ReadOnlySpan<byte> bytes, MemberNames names, List<Claim> claims, ref GossipMessage? own)
    {
        if (bytes.IsEmpty) return false;
        var kind = (Kind)bytes[0];
        if (kind == Kind.User)
        {
            if (bytes is [_, OurPeers, .. var peer])
            {
                own ??= ReadPeer(peer);
                return own is not null;
            }

            // Ignore the messages of other programs.
            if (bytes is [_, Ours, _, _, _, _]) own ??= new Seen(BinaryPrimitives.ReadUInt32BigEndian(bytes[2..]));
            return true;
        }

        var reader = new PackReader(bytes[1..]);
        var fields = Fields.Read(ref reader);
        if (reader.HasFailed || fields.Incarnation > MaxIncarnation) return false;
        switch (kind)
        {
            case Kind.Ping:
                own ??= new Ping(fields.Number, names.Find(fields.Name));
                return true;
            case Kind.IndirectPing:
                own ??= new IndirectPing(fields.Number, names.Register(fields.Name, fields.Address, fields.Port, fields.Versions));
                return true;
            case Kind.Ack:
                own ??= new Ack(fields.Number);
                return true;
            case Kind.Nack:
                own ??= new Nack(fields.Number);
                return true;
            case Kind.Alive:
                return TryReadAlive(fields, MemberState.Alive, names, claims);
            case Kind.Suspect or Kind.Dead:
                // Ignore claims about members that were never introduced.
                if (names.Find(fields.Name) is not { IsNone: false } member) return true;
                var hasLeft = kind == Kind.Dead && fields.Name.SequenceEqual(fields.From);
                var state = kind == Kind.Suspect ? MemberState.Suspect : hasLeft ? MemberState.Left : MemberState.Dead;
                claims.Add(new Claim(member, state, fields.Incarnation, names.Find(fields.From)));
                return true;
            default:
                return false;
        }
    }

    private static bool TryReadAlive(in Fields fields, MemberState state, MemberNames names, List<Claim> claims)
    {
        if (fields.Note.Length > Claim.MaxNote) return false;
        var member = names.Register(fields.Name, fields.Address, fields.Port, fields.Versions);
        if (member.IsNone) return true;
        var note = fields.Note.IsEmpty ? "" : Encoding.Latin1.GetString(fields.Note);
        claims.Add(new Claim(member, state, fields.Incarnation, state == MemberState.Alive ? member : default, note));
        return true;
    }

    private static Sync? ReadSync(ReadOnlySpan<byte> bytes, MemberNames names)
    {
        var reader = new PackReader(bytes);
        var header = Fields.Read(ref reader);
        var claims = new List<Claim>();
        for (var i = 0u; i < header.Members && !reader.HasFailed; i++)
        {
            var fields = Fields.Read(ref reader);
            if (reader.HasFailed || fields.State > (uint)MemberState.Left || fields.Incarnation > MaxIncarnation) return null;
            if (!TryReadAlive(fields, (MemberState)fields.State, names, claims)) return null;
        }

        var more = reader.Take(header.MoreBytes);
        if (reader.HasFailed) return null;
        var isOurs = more.Length == OursInSync && more[0] == Ours && more[1] <= (byte)SyncStep.Rest;
        var step = isOurs ? (SyncStep)more[1] : SyncStep.Join;
        return new Sync(step, isOurs ? BinaryPrimitives.ReadUInt64BigEndian(more[2..]) : 0) { Claims = [.. claims] };
    }

    /// <summary>The fields that any kind of message has. Unknown ones are passed over.</summary>
    private ref struct Fields
    {
        public uint Number;
        public uint Incarnation;
        public uint State;
        public uint Port;
        public uint Members;
        public uint MoreBytes;
        public ReadOnlySpan<byte> Name;
        public ReadOnlySpan<byte> From;
        public ReadOnlySpan<byte> Address;
        public ReadOnlySpan<byte> Note;
        public ReadOnlySpan<byte> Versions;
        public ReadOnlySpan<byte> Content;

        public static Fields Read(ref PackReader reader)
        {
            var fields = default(Fields);
            var count = reader.ReadMap();
            for (var i = 0u; i < count && !reader.HasFailed; i++)
            {
                var name = reader.ReadRaw();
                if (name.SequenceEqual("SeqNo"u8)) fields.Number = reader.ReadNumber();
                else if (name.SequenceEqual("Node"u8) || name.SequenceEqual("Name"u8)) fields.Name = reader.ReadRaw();
                else if (name.SequenceEqual("From"u8)) fields.From = reader.ReadRaw();
                else if (name.SequenceEqual("Incarnation"u8)) fields.Incarnation = reader.ReadNumber();
                else if (name.SequenceEqual("State"u8)) fields.State = reader.ReadNumber();
                else if (name.SequenceEqual("Addr"u8) || name.SequenceEqual("Target"u8)) fields.Address = reader.ReadRaw();
                else if (name.SequenceEqual("Port"u8)) fields.Port = reader.ReadNumber();
                else if (name.SequenceEqual("Meta"u8)) fields.Note = reader.ReadRaw();
                else if (name.SequenceEqual("Vsn"u8)) fields.Versions = reader.ReadRaw();
                else if (name.SequenceEqual("Nodes"u8)) fields.Members = reader.ReadNumber();
                else if (name.SequenceEqual("UserStateLen"u8)) fields.MoreBytes = reader.ReadNumber();
                else if (name.SequenceEqual("Buf"u8)) fields.Content = reader.ReadRaw();
                else reader.Skip();
            }

            return fields;
        }
    }
}
