namespace Faultline.Simulation.Transport;

/// <summary>A packet between the kernels of hosts.</summary>
/// <param name="FromPort">The sender's port.</param>
/// <param name="ToPort">The receiver's port.</param>
/// <param name="Bytes">The payload.</param>
internal abstract record IpPacket(int FromPort, int ToPort, ReadOnlyMemory<byte> Bytes) : Message
{
    /// <summary>Gets the codec of a world whose hosts exchange such packets.</summary>
    public static MessageCodec Codec { get; } = new IpPacketCodec();

    public UInt128 FromAddress { get; init; }

    public UInt128 ToAddress { get; init; }

    /// <summary>Gets the packet as a real kernel has sent it; null for a simulated one. It is not encoded.</summary>
    public byte[]? Frame { get; init; }

    public Endpoint From() => new(FromAddress, FromPort);

    public Endpoint To() => new(ToAddress, ToPort);
}

/// <summary>A datagram of UDP.</summary>
internal sealed record Datagram(int FromPort, int ToPort, ReadOnlyMemory<byte> Bytes)
    : IpPacket(FromPort, ToPort, Bytes)
{
    /// <summary>Gets its time to live. No router takes from it.</summary>
    public byte HopLimit { get; init; } = 64;

    /// <summary>Gets its type of service.</summary>
    public byte TrafficClass { get; init; }

    /// <summary>Gets whether it is "port unreachable" of ICMP, with the beginning of the refused datagram.</summary>
    public bool IsRefusal { get; init; }

    /// <summary>Creates a datagram to its sender.</summary>
    public Datagram Reply(ReadOnlyMemory<byte> bytes) =>
        new(ToPort, FromPort, bytes) { FromAddress = ToAddress, ToAddress = FromAddress };

    public override string ToString() =>
        $"{(IsRefusal ? "refusal of a " : "")}datagram {FromPort} -> {ToPort}, {Bytes.Length} bytes";
}

/// <summary>The control flags of a segment.</summary>
[Flags]
internal enum SegmentKind : byte
{
    None = 0,

    /// <summary>SYN: asks for a connection.</summary>
    Open = 1,

    /// <summary>SYN and ACK: agrees to one.</summary>
    Accept = 2,

    /// <summary>FIN: the stream ends after the segment's bytes.</summary>
    End = 4,

    /// <summary>RST: the connection does not exist.</summary>
    Reset = 8,

    /// <summary>Asks for an acknowledgement, as the probes of keep-alive and of a closed window do.</summary>
    Probe = 16,

    /// <summary>SACK without its ranges: later bytes than the acknowledged ones have arrived.</summary>
    Gap = 32,
}

/// <summary>A segment of TCP (RFC 9293), with sequence numbers from 0 and of 64 bits.</summary>
/// <param name="FromPort">The sender's port.</param>
/// <param name="ToPort">The receiver's port.</param>
/// <param name="Connection">Drawn by the opener: tells a connection from an earlier one between the same ports.</param>
/// <param name="Kind">The kind of segment.</param>
/// <param name="Sequence">The place in the stream of the first byte that it carries.</param>
/// <param name="Acknowledged">How many bytes the sender has received without a gap, and one more for the end.</param>
/// <param name="Window">The number of bytes after these for which the sender has room.</param>
/// <param name="Bytes">The payload.</param>
internal sealed record Segment(
    int FromPort, int ToPort, ulong Connection, SegmentKind Kind, long Sequence, long Acknowledged, int Window,
    ReadOnlyMemory<byte> Bytes) : IpPacket(FromPort, ToPort, Bytes)
{
    /// <summary>Gets the urgent pointer: the place behind a byte that is out of band; 0 for none.</summary>
    public long Urgent { get; init; }

    /// <summary>Gets what the messages that begin in it are called; null if none is known. It is not encoded.</summary>
    public IReadOnlyList<Caption>? Captions { get; init; }

    /// <summary>Gets whether it only contains an acknowledgement and a window.</summary>
    public bool IsBare => Kind is SegmentKind.None or SegmentKind.Gap && Bytes.IsEmpty;

    /// <summary>Creates the reply to a segment without a connection.</summary>
    public Segment Refusal() => new(ToPort, FromPort, Connection, SegmentKind.Reset, Acknowledged, 0, 0, default)
    {
        FromAddress = ToAddress,
        ToAddress = FromAddress,
    };

    public override string ToString()
    {
        var kind = Kind == SegmentKind.None ? "" : $" {Kind.ToString().ToLowerInvariant()}";
        var place = $"{Bytes.Length} bytes from {Sequence}";
        return $"segment{kind} {FromPort} -> {ToPort}, {place}, acknowledges {Acknowledged}";
    }
}
