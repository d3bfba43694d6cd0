using System.Runtime.InteropServices;
using static Faultline.Programs.Sockets.KernelBytes;

namespace Faultline.Programs.Sockets;

/// <summary>What goes with the bytes of a message: an address, flags, and control messages (<c>cmsg(3)</c>).</summary>
/// <param name="room">The number of bytes that a receiver has for control messages.</param>
internal sealed class Envelope(int room = 0)
{
    /// <summary>The size of <c>cmsghdr</c>.</summary>
    public const int HeaderSize = 16;

    private readonly List<byte> _control = [];

    /// <summary>Gets or sets where it goes, or where it comes from.</summary>
    public SocketAddress? Address { get; set; }

    /// <summary>Gets the control messages of a sender.</summary>
    public IReadOnlyList<ControlMessage> Given { get; init; } = [];

    /// <summary>Gets or sets what a receiver learns about it.</summary>
    public MessageFlags Flags { get; set; }

    /// <summary>Gets or sets whether descriptors came with it, after which even <c>MSG_WAITALL</c> returns.</summary>
    public bool EndsRead { get; set; }

    /// <summary>Gets the control messages for a receiver.</summary>
    public ReadOnlySpan<byte> Control => CollectionsMarshal.AsSpan(_control);

    /// <summary>Gets the room for the content of another one.</summary>
    public int Room => Math.Max(0, room - _control.Count - HeaderSize);

    /// <summary>Reads control messages; null if one has a wrong length.</summary>
    public static List<ControlMessage>? Parse(ReadOnlySpan<byte> bytes)
    {
        var messages = new List<ControlMessage>();
        while (bytes.Length >= HeaderSize)
        {
            var length = MemoryMarshal.Read<long>(bytes);
            if (length < HeaderSize || length > bytes.Length) return null;
            messages.Add(new(ReadInt(bytes[8..]), ReadInt(bytes[12..]), bytes[HeaderSize..(int)length].ToArray()));
            bytes = bytes[Math.Min(bytes.Length, Aligned((int)length))..];
        }

        return messages;
    }

    /// <summary>Adds as much of a control message for the receiver as there is room for.</summary>
    public void Add(int level, int type, ReadOnlySpan<byte> content)
    {
        var hasHeader = room - _control.Count >= HeaderSize;
        if (!hasHeader || content.Length > Room) Flags |= MSG_CTRUNC;
        if (!hasHeader) return;
        content = content[..Math.Min(content.Length, Room)];
        _control.AddRange([.. Bytes((long)(HeaderSize + content.Length)), .. Bytes(level, type), .. content]);
        _control.AddRange(new byte[Math.Min(room, Aligned(_control.Count)) - _control.Count]);
    }

    /// <summary>Forgets the control messages of an earlier part of a stream.</summary>
    public void Clear() => _control.Clear();

    private static int Aligned(int length) => (length + 7) & ~7;
}

/// <summary>A control message.</summary>
/// <param name="Level">The protocol that it is for.</param>
/// <param name="Type">Its kind.</param>
/// <param name="Content">Its bytes.</param>
internal sealed record ControlMessage(int Level, int Type, byte[] Content)
{
    /// <summary>Gets its name in a result.</summary>
    public string Name => FormattableString.Invariant($"control message {Type} of level {Level}");
}
