using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Text;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Sockets;

/// <summary>Numbers, names and addresses as the structures of the kernel have them.</summary>
internal static class KernelBytes
{
    public static byte[] Bytes<T>(params ReadOnlySpan<T> values)
        where T : unmanaged => MemoryMarshal.AsBytes(values).ToArray();

    /// <summary>Gets an <c>in_addr</c>.</summary>
    public static byte[] Four(Endpoint endpoint) => Bytes(BinaryPrimitives.ReverseEndianness(endpoint.V4));

    /// <summary>Gets an <c>in6_addr</c>.</summary>
    public static byte[] Six(Endpoint endpoint) => Bytes(BinaryPrimitives.ReverseEndianness(endpoint.Address));

    /// <summary>Gets a name in a field of a fixed size.</summary>
    public static byte[] Field(string name, int size) => Encoding.Latin1.GetBytes(name.PadRight(size, '\0'));

    public static int ReadInt(ReadOnlySpan<byte> bytes) => MemoryMarshal.Read<int>(bytes);

    /// <summary>Reads an <c>in_addr</c>.</summary>
    public static Endpoint ReadFour(ReadOnlySpan<byte> bytes) =>
        Endpoint.OfV4(BinaryPrimitives.ReadUInt32BigEndian(bytes), 0);

    /// <summary>Reads an <c>in6_addr</c>.</summary>
    public static Endpoint ReadSix(ReadOnlySpan<byte> bytes) => new(BinaryPrimitives.ReadUInt128BigEndian(bytes), 0);

    /// <summary>Reads a name that ends with a zero or with its field.</summary>
    public static string ReadName(ReadOnlySpan<byte> bytes) =>
        Encoding.Latin1.GetString(bytes.IndexOf((byte)0) is var end and >= 0 ? bytes[..end] : bytes);
}
