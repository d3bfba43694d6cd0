using System.Runtime.InteropServices;
using Faultline.Programs.Machines;
using Faultline.Programs.Sockets;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Calls;

/// <summary>Calls that send and receive over sockets.</summary>
internal static class SocketMessageCalls
{
    private const int MaxPassed = 512;

    public static Answer Sendto(ProgramThread thread, SimulatedSocket socket)
    {
        (_, ulong buffer, ulong length, MessageFlags flags, ulong address, ulong addressLength) = thread.Arguments;
        return Send(thread, socket, [new Block(buffer, length)], flags, address, addressLength);
    }

    public static Answer Recvfrom(ProgramThread thread, SimulatedSocket socket)
    {
        (_, ulong buffer, ulong length, MessageFlags flags, ulong address, ulong addressLength) = thread.Arguments;
        var answer = Transfers.Read(thread, socket, [new Block(buffer, length)], flags);
        if (answer is not { Kind: AnswerKind.Value, Value: >= 0 }) return answer;
        if (socket.LastSender is { } sender) sender.Write(thread.Tracee, address, addressLength);
        else if (address != 0) thread.Tracee.Write(addressLength, 0);
        return answer;
    }

    public static Answer Sendmsg(ProgramThread thread, SimulatedSocket socket)
    {
        (_, ulong message, MessageFlags flags) = thread.Arguments;
        var header = thread.Tracee.Read<MessageHeader>(message);

        // Descriptors go over the real pair, and what is behind them over the simulated one.
        if (socket is UnixSocket { IsRealPair: true } pair
            && Descriptors(thread, header) is { Length: > 0 } descriptors)
        {
            var sent = thread.RunInKernel();
            if (sent < 0) return Answer.Done;
            var files = descriptors.Select(descriptor => thread.Process.Files[descriptor]).ToArray();
            foreach (var file in files) file?.AddReference();
            pair.Pass((int)sent, files);
            return Answer.Done;
        }

        var memory = thread.ReadBlocks(header.Blocks, header.BlockCount);
        return Send(thread, socket, memory, flags, header.Name, header.NameLength);
    }

    public static Answer Recvmsg(ProgramThread thread, SimulatedSocket socket)
    {
        (_, ulong message, MessageFlags flags) = thread.Arguments;
        if (socket is UnixSocket { Passed: { } files } pair)
        {
            var received = thread.RunInKernel();
            if (received < 0) return Answer.Done;
            var descriptors = Descriptors(thread, thread.Tracee.Read<MessageHeader>(message));
            for (var i = 0; i < files.Count; i++)
            {
                if (i < descriptors.Length) thread.Process.Files[descriptors[i]] = files[i];
                files[i]?.RemoveReference();
            }

            pair.RemovePassed((int)received);
            return Answer.Done;
        }

        var header = thread.Tracee.Read<MessageHeader>(message);
        var result = Transfers.Read(thread, socket, thread.ReadBlocks(header.Blocks, header.BlockCount), flags);
        if (result is not { Kind: AnswerKind.Value, Value: >= 0 }) return result;
        var nameLength = message + MessageHeader.NameLengthAt;
        if (socket.LastSender is { } sender) sender.Write(thread.Tracee, header.Name, nameLength);
        else thread.Tracee.Write(nameLength, 0);
        thread.Tracee.Write(message + MessageHeader.ControlLengthAt, 0L);
        thread.Tracee.Write(message + MessageHeader.FlagsAt, 0);
        return result;
    }

    private static Answer Send(
        ProgramThread thread, SimulatedSocket socket, Block[] memory, MessageFlags flags, ulong address, ulong length) =>
        address != 0 && socket is DatagramSocket datagram
            ? datagram.Send(thread, memory, SocketAddress.Read(thread, address, length))
            : Transfers.Write(thread, socket, memory, flags);

    /// <summary>Reads the descriptors that a message passes to another process.</summary>
    private static int[] Descriptors(ProgramThread thread, MessageHeader header)
    {
        if (header.ControlLength is < ControlHeader.Size or > MaxPassed) return [];
        Span<byte> control = stackalloc byte[(int)header.ControlLength];
        thread.Tracee.Read(header.Control, control);
        var (length, level, type) = MemoryMarshal.Read<ControlHeader>(control);
        if (level != SOL_SOCKET || type != SCM_RIGHTS) return [];
        if (length <= ControlHeader.Size || length > control.Length) return [];
        return MemoryMarshal.Cast<byte, int>(control[ControlHeader.Size..(int)length]).ToArray();
    }

    /// <summary>The kernel's <c>cmsghdr</c>.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct ControlHeader(long Length, int Level, int Type)
    {
        public const int Size = 16;
    }

    /// <summary>The kernel's <c>msghdr</c>.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct MessageHeader(
        ulong Name, ulong NameLength, ulong Blocks, ulong BlockCount, ulong Control, ulong ControlLength, ulong Flags)
    {
        public const int NameLengthAt = 8;
        public const int ControlLengthAt = 40;
        public const int FlagsAt = 48;
    }
}
