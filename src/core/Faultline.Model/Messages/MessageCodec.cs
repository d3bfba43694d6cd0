using System.Buffers;
using System.Diagnostics.CodeAnalysis;

namespace Faultline.Model.Messages;

/// <summary>Serializes and deserializes the messages of a system.</summary>
/// <remarks>Thread-safe: a codec has no state.</remarks>
public abstract class MessageCodec
{
    /// <summary>Creates a codec for one family of messages: a base record marked with <c>MemoryPackUnion</c>.</summary>
    /// <typeparam name="TFamily">The base record.</typeparam>
    /// <returns>The codec.</returns>
    public static MessageCodec For<[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.All)] TFamily>()
        where TFamily : Message => new FamilyCodec<TFamily>();

    /// <summary>Creates a codec for several families. The first byte of a message identifies the family.</summary>
    /// <param name="families">The codecs of the families. Their order is part of the format.</param>
    /// <returns>The codec.</returns>
    public static MessageCodec Combine(params MessageCodec[] families) => new CombinedCodec(families);

    /// <summary>Whether the codec supports a message.</summary>
    /// <param name="message">The message.</param>
    /// <returns>True if <see cref="Encode"/> accepts it.</returns>
    public abstract bool Knows(Message message);

    /// <summary>Appends the encoded message to the output.</summary>
    /// <param name="message">A message that the codec <see cref="Knows"/>.</param>
    /// <param name="output">The output buffer.</param>
    public abstract void Encode(Message message, ArrayBufferWriter<byte> output);

    /// <summary>Decodes a message. Invalid bytes are expected input and do not throw.</summary>
    /// <param name="bytes">One encoded message.</param>
    /// <param name="message">The message, if the bytes are valid.</param>
    /// <returns>True if the bytes are valid.</returns>
    public abstract bool TryDecode(ReadOnlySpan<byte> bytes, [NotNullWhen(true)] out Message? message);

    private sealed class FamilyCodec<[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.All)] TFamily>
        : MessageCodec where TFamily : Message
    {
        public override bool Knows(Message message) => message is TFamily;

        public override void Encode(Message message, ArrayBufferWriter<byte> output) => PackedBytes.Write((TFamily)message, output);

        public override bool TryDecode(ReadOnlySpan<byte> bytes, [NotNullWhen(true)] out Message? message)
        {
            var isOne = StrangeBytes.TryRead<TFamily>(bytes, out var decoded);
            message = decoded;
            return isOne;
        }
    }

    private sealed class CombinedCodec(MessageCodec[] families) : MessageCodec
    {
        public override bool Knows(Message message) => IndexOf(message) >= 0;

        public override void Encode(Message message, ArrayBufferWriter<byte> output)
        {
            var index = IndexOf(message);
            if (index < 0) throw new ArgumentException($"no family of this codec has {message.GetType().Name}", nameof(message));
            output.GetSpan(1)[0] = (byte)index;
            output.Advance(1);
            families[index].Encode(message, output);
        }

        public override bool TryDecode(ReadOnlySpan<byte> bytes, [NotNullWhen(true)] out Message? message)
        {
            message = null;
            return bytes.Length > 0 && bytes[0] < families.Length
                && families[bytes[0]].TryDecode(bytes[1..], out message);
        }

        private int IndexOf(Message message)
        {
            for (var i = 0; i < families.Length; i++)
                if (families[i].Knows(message))
                    return i;
            return -1;
        }
    }
}
