using System.Buffers.Binary;
using System.Net;

namespace Faultline.Simulation.Transport;

/// <summary>An address and a port.</summary>
/// <param name="Address">The IPv6 address. An IPv4 address is mapped, as in <c>::ffff:10.0.0.1</c>.</param>
/// <param name="Port">The port; 0 for any.</param>
internal readonly record struct Endpoint(UInt128 Address, int Port)
{
    private const ulong Mapped = 0xFFFF_0000_0000;

    public bool IsV4 => Address >> 32 == Mapped >> 32;

    /// <summary>Gets the last four bytes of the address, the first of them highest.</summary>
    public uint V4 => (uint)(Address & uint.MaxValue);

    /// <summary>Gets whether the address is <c>0.0.0.0</c> or <c>::</c>.</summary>
    public bool IsAny => Address == 0 || Address == Mapped;

    public static Endpoint OfV4(uint address, int port) => new(Mapped | address, port);

    public static Endpoint Of(IPAddress address, int port) =>
        new(BinaryPrimitives.ReadUInt128BigEndian(address.MapToIPv6().GetAddressBytes()), port);

    public IPEndPoint ToIPEndPoint()
    {
        Span<byte> bytes = stackalloc byte[16];
        BinaryPrimitives.WriteUInt128BigEndian(bytes, Address);
        return new IPEndPoint(new IPAddress(IsV4 ? bytes[12..] : bytes), Port);
    }

    /// <summary>Gets whether a socket that is bound here receives what is sent to another address.</summary>
    /// <param name="other">The other address; its port does not count.</param>
    /// <param name="isV6Only">Whether the socket has <c>IPV6_V6ONLY</c>.</param>
    public bool Covers(Endpoint other, bool isV6Only) =>
        Address == other.Address || (IsAny && (other.IsV4 ? IsV4 || !isV6Only : !IsV4));
}
