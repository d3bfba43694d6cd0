using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using MemoryPack;

namespace Faultline.Model.Messages;

/// <summary>Serializes messages and records with MemoryPack, where it happens in nearly every step.</summary>
public static class PackedBytes
{
    /// <summary>Appends the bytes of a value to a buffer.</summary>
    /// <typeparam name="T">The type as which the value is read again, such as the base record of its family.</typeparam>
    /// <param name="value">The value.</param>
    /// <param name="output">The buffer.</param>
    public static void Write<[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.All)] T>(T value, ArrayBufferWriter<byte> output) =>
        MemoryPackSerializer.Serialize(new Output(output), value);

    /// <summary>
    /// A structure, so that .NET compiles the generic formatters for it alone. The code that classes share looks up types at each member.
    /// </summary>
    private readonly struct Output(ArrayBufferWriter<byte> buffer) : IBufferWriter<byte>
    {
        public void Advance(int count) => buffer.Advance(count);

        public Memory<byte> GetMemory(int sizeHint = 0) => buffer.GetMemory(sizeHint);

        public Span<byte> GetSpan(int sizeHint = 0) => buffer.GetSpan(sizeHint);
    }
}
