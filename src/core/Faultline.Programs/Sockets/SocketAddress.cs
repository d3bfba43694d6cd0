using System.Buffers.Binary;
using System.Text;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Sockets;

/// <summary>The address of a socket: a port of an IPv4 or IPv6 address, or a path.</summary>
/// <param name="Family">The family of addresses.</param>
/// <param name="Ip">
/// The IPv4 address, the first byte highest; 0 for any. IPv6 addresses are mapped ones, or the loopback address.
/// </param>
/// <param name="Port">The port.</param>
/// <param name="Path">The path of a Unix socket; an abstract name begins with a zero character.</param>
/// <param name="IsSixLoopback">Whether it is <c>::1</c>, which no IPv4 address means.</param>
internal readonly record struct SocketAddress(AddressFamily Family, uint Ip, int Port, string? Path = null, bool IsSixLoopback = false)
{
    public const uint Loopback = 0x7f000001;

    /// <summary>The sizes of <c>sockaddr_storage</c> and <c>sockaddr_un</c>.</summary>
    public const int MaxBytes = 128, MaxUnixBytes = 110;

    private const int FourSize = 16;
    private const int SixSize = 28;
    private const int RouteSize = 12;

    /// <summary>The file to which the path leads, by which others find a Unix socket; null if there is none.</summary>
    public FileNumber? File { get; init; }

    /// <summary>The error for a Unix address at which nobody listens.</summary>
    public int Refusal => File is null && Path is not ['\0', ..] ? ENOENT : ECONNREFUSED;

    /// <summary>Whether the address is this host's own, which no other host can reach.</summary>
    public bool IsLoopback => Ip >> 24 == 127;

    /// <summary>Gets an address of the network as a socket of a family shows it.</summary>
    public static SocketAddress Of(Endpoint endpoint, AddressFamily family) => endpoint.Address == UInt128.One
        ? new(family, Loopback, endpoint.Port, IsSixLoopback: true)
        : new(family, endpoint.V4, endpoint.Port);

    /// <summary>Gets it as an address of the network.</summary>
    public Endpoint ToEndpoint() =>
        IsSixLoopback ? new(1, Port) : Ip == 0 && Family == AF_INET6 ? new(0, Port) : Endpoint.OfV4(Ip, Port);

    /// <summary>Reads an address from a program's memory, and finds the file that it names.</summary>
    public static SocketAddress Read(ProgramThread thread, ulong address, ulong length)
    {
        var read = Read(thread.Tracee, address, length);
        if (read.Path is not [not '\0', ..]) return read;
        var path = thread.Sandbox.Files.FullPath(thread.Tracee, Encoding.UTF8.GetString(Encoding.Latin1.GetBytes(read.Path)));
        return read with { File = thread.Sandbox.Files.StateAt(path)?.Id };
    }

    private static SocketAddress Read(Tracee thread, ulong address, ulong length)
    {
        Span<byte> bytes = stackalloc byte[MaxBytes];
        bytes.Clear();
        bytes = bytes[..thread.Read(address, bytes[..(int)Math.Min(length, MaxBytes)])];
        if (bytes.Length < 2) return default;
        var family = (AddressFamily)BinaryPrimitives.ReadUInt16LittleEndian(bytes);
        var rest = bytes[2..];
        switch (family)
        {
            case AF_INET when rest.Length >= 6:
                var four = BinaryPrimitives.ReadUInt32BigEndian(rest[2..]);
                return new SocketAddress(family, four, BinaryPrimitives.ReadUInt16BigEndian(rest));
            case AF_INET6 when rest.Length >= 22:
                var six = rest.Slice(6, 16);
                var isLoopback = !six[..15].ContainsAnyExcept((byte)0) && six[15] == 1;
                var ip = isLoopback ? Loopback : BinaryPrimitives.ReadUInt32BigEndian(six[12..]);
                return new SocketAddress(family, ip, BinaryPrimitives.ReadUInt16BigEndian(rest), IsSixLoopback: isLoopback);
            case AF_UNIX:
                var end = rest.IsEmpty || rest[0] == 0 ? -1 : rest.IndexOf((byte)0);
                var path = rest.IsEmpty ? null : Encoding.Latin1.GetString(end < 0 ? rest : rest[..end]);
                return new SocketAddress(family, 0, 0, path);
            default:
                return new SocketAddress(family, 0, 0);
        }
    }

    /// <summary>Writes the address where a call wants it: as far as there is room, with its full length.</summary>
    public void Write(Tracee thread, ulong address, ulong lengthAddress)
    {
        if (address == 0 || lengthAddress == 0) return;
        Span<byte> bytes = stackalloc byte[MaxBytes];
        bytes.Clear();
        var length = Write(bytes);
        var room = thread.Read<int>(lengthAddress);
        thread.Write(address, bytes[..Math.Clamp(room, 0, length)]);
        thread.Write(lengthAddress, length);
    }

    /// <summary>Gets the same address in the form that a socket of a family shows.</summary>
    public SocketAddress As(AddressFamily family) => this with { Family = family };

    private int Write(Span<byte> bytes)
    {
        BinaryPrimitives.WriteUInt16LittleEndian(bytes, (ushort)Family);
        BinaryPrimitives.WriteUInt16BigEndian(bytes[2..], (ushort)Port);
        switch (Family)
        {
            case AF_INET:
                BinaryPrimitives.WriteUInt32BigEndian(bytes[4..], Ip);
                return FourSize;
            case AF_INET6:
                if (IsSixLoopback) bytes[23] = 1;
                if (IsSixLoopback || Ip == 0) return SixSize;
                (bytes[18], bytes[19]) = (255, 255);
                BinaryPrimitives.WriteUInt32BigEndian(bytes[20..], Ip);
                return SixSize;
            case AF_NETLINK:
                BinaryPrimitives.WriteUInt32LittleEndian(bytes[4..], Ip);
                return RouteSize;
            default:
                // Only a path ends with a zero.
                return 2 + Encoding.Latin1.GetBytes(Path ?? "", bytes[2..]) + (Path is [not '\0', ..] ? 1 : 0);
        }
    }
}
