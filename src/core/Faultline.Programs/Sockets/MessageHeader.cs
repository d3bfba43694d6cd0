using System.Runtime.InteropServices;

namespace Faultline.Programs.Sockets;

/// <summary>The kernel's <c>msghdr</c>.</summary>
[StructLayout(LayoutKind.Sequential)]
internal readonly record struct MessageHeader(
    ulong Name, int NameLength, ulong Blocks, ulong BlockCount, ulong Control, ulong ControlLength, MessageFlags Flags)
{
    /// <summary>The places of the fields that <c>recvmsg</c> writes. The flags follow the second one.</summary>
    public const int NameLengthAt = 8, ControlLengthAt = 40;

    /// <summary>In an <c>mmsghdr</c>, the number of bytes follows.</summary>
    public const int LengthAt = 56, SizeWithLength = 64;
}
