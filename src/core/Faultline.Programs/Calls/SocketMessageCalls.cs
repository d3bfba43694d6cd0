using System.Runtime.InteropServices;
using Faultline.Programs.Machines;
using Faultline.Programs.Sockets;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Calls;

/// <summary>Calls that send and receive over sockets.</summary>
internal static class SocketMessageCalls
{
    private const int MaxControl = 20_480, MaxMessages = 1024;

    public static Answer Sendto(ProgramThread thread, SimulatedSocket socket)
    {
        (_, ulong buffer, ulong length, MessageFlags flags, ulong address, ulong addressLength) = thread.Arguments;
        return Send(thread, socket, [new Block(buffer, length)], flags, address, (uint)addressLength);
    }

    public static Answer Recvfrom(ProgramThread thread, SimulatedSocket socket)
    {
        (_, ulong buffer, ulong length, MessageFlags flags, ulong address, ulong addressLength) = thread.Arguments;
        var answer = Receive(thread, socket, [new Block(buffer, length)], flags);
        if (answer is not { Kind: AnswerKind.Value, Value: >= 0 }) return answer;
        if (socket.LastSender is { } sender) sender.Write(thread.Tracee, address, addressLength);
        else if (address != 0) thread.Tracee.Write(addressLength, 0);
        return answer;
    }

    public static Answer Sendmsg(ProgramThread thread, SimulatedSocket socket)
    {
        (_, ulong message, MessageFlags flags) = thread.Arguments;
        var header = thread.Tracee.Read<MessageHeader>(message);
        if (socket is not UnixSocket { IsRealPair: true } pair
            || Descriptors(thread, header) is not { Length: > 0 } descriptors)
            return SendMessage(thread, socket, message, flags);

        // Descriptors go over the real pair, and what is behind them over the simulated one.
        var sent = thread.RunInKernel();
        if (sent > 0 || (sent == 0 && !pair.IsStream))
            pair.Pass((int)sent, [.. descriptors.Select(descriptor => thread.Process.Files[descriptor])]);
        return Answer.Done;
    }

    public static Answer Recvmsg(ProgramThread thread, SimulatedSocket socket)
    {
        (_, ulong message, MessageFlags flags) = thread.Arguments;
        if (socket is not UnixSocket { Passed: { } files } pair) return ReceiveMessage(thread, socket, message, flags);
        if (thread.Transferred > 0) return thread.Transferred;
        var received = thread.RunInKernel();
        if (received < 0) return Answer.Done;
        var descriptors = Descriptors(thread, thread.Tracee.Read<MessageHeader>(message));
        foreach (var (descriptor, file) in descriptors.Zip(files)) thread.Process.Files[descriptor] = file;
        if (!flags.HasFlag(MSG_PEEK)) pair.RemovePassed((int)received);
        return Answer.Done;
    }

    /// <summary>Answers <c>sendmmsg</c> and <c>recvmmsg</c>. <see cref="ProgramThread.Transferred"/> counts messages.</summary>
    public static Answer Many(ProgramThread thread, SimulatedSocket socket)
    {
        (_, ulong messages, uint count, MessageFlags flags, ulong timeout) = thread.Arguments;
        var writes = thread.Call == SystemCall.sendmmsg;
        if (!writes && timeout != 0) thread.Differs("the timeout of recvmmsg", "has no effect");
        var (done, result) = (thread.Transferred, 0L);
        for (; done < Math.Min(count, MaxMessages); done++)
        {
            // After some messages, an error waits for the next call.
            if (done > 0 && socket.Readiness.HasFlag(POLLERR)) break;
            var message = messages + ((ulong)done * MessageHeader.SizeWithLength);
            thread.Transferred = 0;
            var move = writes ? SendMessage : (Func<ProgramThread, SimulatedSocket, ulong, MessageFlags, Answer>)ReceiveMessage;
            result = move(thread, socket, message, flags | MSG_DONTWAIT).Value;
            if (result < 0) break;
            thread.Tracee.Write(message + MessageHeader.LengthAt, (int)result);

            // The next message must not follow a part of this one.
            if (writes && socket.IsStream) return done + 1;
        }

        thread.Transferred = done;
        return thread.OrWait(socket, result, done > 0 && flags.HasFlag(MSG_WAITFORONE) ? MSG_DONTWAIT : flags, writes);
    }

    private static Answer SendMessage(ProgramThread thread, SimulatedSocket socket, ulong message, MessageFlags flags)
    {
        if (!thread.Tracee.TryRead(message, out MessageHeader header)) return -EFAULT;
        if (header.BlockCount > MaxMessages) return -EMSGSIZE;
        if (header.ControlLength >= ControlHeader.Size)
        {
            var passes = socket.Family == AF_UNIX && Descriptors(thread, header).Length > 0;
            if (passes) return Refuse(thread, "SCM_RIGHTS outside a socket pair");
            thread.Differs("a control message of sendmsg", "has no effect");
        }

        var memory = thread.ReadBlocks(header.Blocks, header.BlockCount);
        return Send(thread, socket, memory, flags, header.Name, (uint)header.NameLength);
    }

    private static Answer ReceiveMessage(ProgramThread thread, SimulatedSocket socket, ulong message, MessageFlags flags)
    {
        if (!thread.Tracee.TryRead(message, out MessageHeader header)) return -EFAULT;
        if (header.BlockCount > MaxMessages) return -EMSGSIZE;
        var result = Receive(thread, socket, thread.ReadBlocks(header.Blocks, header.BlockCount), flags);
        if (result is not { Kind: AnswerKind.Value, Value: >= 0 }) return result;
        var nameLength = message + MessageHeader.NameLengthAt;
        if (socket.LastSender is { } sender) sender.Write(thread.Tracee, header.Name, nameLength);
        else thread.Tracee.Write(nameLength, 0);
        thread.Tracee.Write(message + MessageHeader.ControlLengthAt, 0L);
        thread.Tracee.Write(message + MessageHeader.FlagsAt, socket.WasCut ? MSG_TRUNC : MessageFlags.None);
        return result;
    }

    private static Answer Send(
        ProgramThread thread, SimulatedSocket socket, Block[] memory, MessageFlags flags, ulong address, uint length)
    {
        if (flags.HasFlag(MSG_OOB)) return Refuse(thread, nameof(MSG_OOB));
        if (flags.HasFlag(MSG_FASTOPEN) && socket is InternetStream) return Refuse(thread, nameof(MSG_FASTOPEN));
        return address != 0 && length != 0 && socket is DatagramSocket datagram
            ? datagram.Send(thread, memory, SocketAddress.Read(thread, address, length))
            : Transfers.Write(thread, socket, memory, flags);
    }

    /// <summary>There is never urgent data, and no error is queued.</summary>
    private static Answer Receive(ProgramThread thread, SimulatedSocket socket, Block[] memory, MessageFlags flags)
    {
        if (flags.HasFlag(MSG_OOB) && socket.IsStream) return -EINVAL;
        if (!flags.HasFlag(MSG_ERRQUEUE) || socket.Family == AF_UNIX) return Transfers.Read(thread, socket, memory, flags);
        if (!socket.IsStream) thread.Differs(nameof(MSG_ERRQUEUE), "finds no error");
        return -EAGAIN;
    }

    private static Answer Refuse(ProgramThread thread, string what)
    {
        thread.Differs(what, "fails with EOPNOTSUPP");
        return -EOPNOTSUPP;
    }

    /// <summary>Reads the descriptors that a message passes to another process.</summary>
    private static int[] Descriptors(ProgramThread thread, MessageHeader header)
    {
        if (header.ControlLength is < ControlHeader.Size or > MaxControl) return [];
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

        /// <summary>In an <c>mmsghdr</c>, the number of bytes follows.</summary>
        public const int LengthAt = 56, SizeWithLength = 64;
    }
}
