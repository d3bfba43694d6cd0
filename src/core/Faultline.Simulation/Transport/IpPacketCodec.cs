using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using static System.Buffers.Binary.BinaryPrimitives;

namespace Faultline.Simulation.Transport;

/// <summary>Encodes a packet: its kind, ports and addresses, the other fields of its kind, and the payload.</summary>
internal sealed class IpPacketCodec : MessageCodec
{
    private const byte DatagramKind = 0xFF;
    private const int DatagramHead = 40;
    private const int SegmentHead = 73;

    public override bool Knows(Message message) => message is IpPacket;

    public override void Encode(Message message, ArrayBufferWriter<byte> output)
    {
        var packet = (IpPacket)message;
        var segment = packet as Segment;
        var length = segment is null ? DatagramHead : SegmentHead;
        var head = output.GetSpan(length);
        head[0] = segment is null ? DatagramKind : (byte)segment.Kind;
        WriteUInt16LittleEndian(head[1..], (ushort)(packet.FromPort & ushort.MaxValue));
        WriteUInt16LittleEndian(head[3..], (ushort)(packet.ToPort & ushort.MaxValue));
        WriteUInt128LittleEndian(head[5..], packet.FromAddress);
        WriteUInt128LittleEndian(head[21..], packet.ToAddress);
        if (segment is not null)
        {
            WriteUInt64LittleEndian(head[37..], segment.Connection);
            WriteInt64LittleEndian(head[45..], segment.Sequence);
            WriteInt64LittleEndian(head[53..], segment.Acknowledged);
            WriteInt32LittleEndian(head[61..], segment.Window);
            WriteInt64LittleEndian(head[65..], segment.Urgent);
        }
        else if (packet is Datagram datagram)
        {
            (head[37], head[38]) = (datagram.HopLimit, datagram.TrafficClass);
            head[39] = (byte)(datagram.IsRefusal ? 1 : 0);
        }

        output.Advance(length);
        output.Write(packet.Bytes.Span);
    }

    public override bool TryDecode(ReadOnlySpan<byte> bytes, [NotNullWhen(true)] out Message? message)
    {
        message = null;
        if (bytes.IsEmpty || bytes.Length < (bytes[0] == DatagramKind ? DatagramHead : SegmentHead)) return false;
        var (fromPort, toPort) = (ReadUInt16LittleEndian(bytes[1..]), ReadUInt16LittleEndian(bytes[3..]));
        IpPacket packet = bytes[0] == DatagramKind
            ? new Datagram(fromPort, toPort, bytes[DatagramHead..].ToArray())
            {
                HopLimit = bytes[37],
                TrafficClass = bytes[38],
                IsRefusal = bytes[39] != 0,
            }
            : new Segment(
                fromPort, toPort, ReadUInt64LittleEndian(bytes[37..]), (SegmentKind)bytes[0],
                ReadInt64LittleEndian(bytes[45..]), ReadInt64LittleEndian(bytes[53..]),
                ReadInt32LittleEndian(bytes[61..]), bytes[SegmentHead..].ToArray())
            {
                Urgent = ReadInt64LittleEndian(bytes[65..]),
            };
        message = packet with
        {
            FromAddress = ReadUInt128LittleEndian(bytes[5..]),
            ToAddress = ReadUInt128LittleEndian(bytes[21..]),
        };
        return true;
    }
}
