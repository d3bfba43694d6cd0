using System.Buffers.Binary;
using System.Text;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Transport;
using static Faultline.Programs.Sockets.KernelBytes;

namespace Faultline.Programs.Sockets;

/// <summary>The address of a socket: a port of an IPv4 or IPv6 address, or a path.</summary>
/// <param name="Family">The family of addresses.</param>
/// <param name="Endpoint">The address and port. Netlink has its groups and its number there.</param>
/// <param name="Path">The path of a Unix socket; an abstract name begins with a zero character.</param>
internal readonly record struct SocketAddress(AddressFamily Family, Endpoint Endpoint = default, string? Path = null)
{
    /// <summary>The size of <c>sockaddr_storage</c>.</summary>
    public const int MaxBytes = 128;

    /// <summary>The sizes of <c>sockaddr_in</c>, <c>sockaddr_in6</c> without a scope, and the other two.</summary>
    private const int FourSize = 16, SixSize = 24, RouteSize = 12, UnixSize = 110;

    public int Port => Endpoint.Port;

    /// <summary>Gets the address of a socket that is not bound.</summary>
    public static SocketAddress Any(AddressFamily family) =>
        new(family, family == AF_INET ? Endpoint.OfV4(0, 0) : default);

    /// <summary>Reads an address from a program's memory.</summary>
    /// <returns>Zero, or a negative error number.</returns>
    public static long Read(Tracee thread, ulong place, int length, out SocketAddress address)
    {
        address = default;
        if (length is < 0 or > MaxBytes) return -EINVAL;
        Span<byte> bytes = stackalloc byte[length];
        if (thread.Read(place, bytes) < length) return -EFAULT;
        address = Parse(bytes) ?? default;
        return Parse(bytes) is null ? -EINVAL : 0;
    }

    /// <summary>Reads a <c>sockaddr</c>; null if it has a wrong size for its family.</summary>
    public static SocketAddress? Parse(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length < sizeof(ushort)) return null;
        var family = (AddressFamily)BinaryPrimitives.ReadUInt16LittleEndian(bytes);
        var port = bytes.Length < FourSize ? 0 : BinaryPrimitives.ReadUInt16BigEndian(bytes[2..]);
        return (family, bytes.Length) switch
        {
            (AF_INET, < FourSize) or (AF_INET6, < SixSize) or (AF_NETLINK, < RouteSize) => null,
            (AF_UNIX, > UnixSize) => null,
            (AF_INET or AF_UNSPEC, >= FourSize) => new(family, ReadFour(bytes[4..]) with { Port = port }),
            (AF_INET6, _) => new(family, ReadSix(bytes[8..]) with { Port = port }),
            (AF_NETLINK, _) => new(family, new Endpoint((uint)ReadInt(bytes[8..]), ReadInt(bytes[4..]))),
            (AF_UNIX, > 2) when bytes[2] == 0 => new(family, Path: Encoding.Latin1.GetString(bytes[2..])),
            (AF_UNIX, > 2) => new(family, Path: ReadName(bytes[2..])),
            _ => new(family),
        };
    }

    /// <summary>Writes an address where a call wants it: as far as there is room, with its full length.</summary>
    /// <returns>Zero, or a negative error number.</returns>
    public static long Write(Tracee thread, SocketAddress? address, ulong place, ulong lengthPlace)
    {
        if (!thread.TryRead(lengthPlace, out int room)) return -EFAULT;
        if (room < 0) return -EINVAL;
        var bytes = address?.ToBytes() ?? [];
        var isWritten = thread.Write(place, bytes.AsSpan(0, Math.Min(room, bytes.Length)));
        return isWritten && thread.TryWrite(lengthPlace, bytes.Length) ? 0 : -EFAULT;
    }

    /// <summary>Gets its <c>sockaddr</c>.</summary>
    public byte[] ToBytes() => Family switch
    {
        AF_INET => [(byte)Family, 0, (byte)(Port >> 8), (byte)Port, .. Four(Endpoint), .. Bytes(0L)],
        AF_INET6 => [(byte)Family, 0, (byte)(Port >> 8), (byte)Port, .. Bytes(0), .. Six(Endpoint), .. Bytes(0)],
        AF_NETLINK => Bytes((int)Family, Port, (int)Endpoint.V4),

        // Only a path ends with a zero.
        _ => [(byte)Family, 0, .. Encoding.Latin1.GetBytes(Path is [not '\0', ..] ? Path + '\0' : Path ?? "")],
    };
}
