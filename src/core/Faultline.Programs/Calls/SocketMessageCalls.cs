using System.Runtime.InteropServices;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sockets;
using Faultline.Programs.Tracing;
using static Faultline.Programs.Sockets.KernelBytes;

namespace Faultline.Programs.Calls;

/// <summary>Calls that send and receive over sockets.</summary>
internal static class SocketMessageCalls
{
    /// <summary><c>optmem_max</c>, and <c>UIO_MAXIOV</c>.</summary>
    private const int MaxControl = 131_072, MaxMessages = 1024;

    public static Answer Sendto(ProgramThread thread, SimulatedSocket socket)
    {
        (_, ulong buffer, ulong length, MessageFlags flags, ulong name, int nameLength) = thread.Arguments;
        if (ReadName(thread, name, nameLength, out var to) is < 0 and var error) return error;
        var envelope = to is null ? null : new Envelope { Address = to };
        return Transfers.Write(thread, socket, [new Block(buffer, Math.Min(length, MaxTransfer))], flags, envelope);
    }

    public static Answer Recvfrom(ProgramThread thread, SimulatedSocket socket)
    {
        (_, ulong buffer, ulong length, MessageFlags flags, ulong name, ulong nameLength) = thread.Arguments;
        var envelope = name == 0 ? null : new Envelope();
        var answer = Receive(thread, socket, [new Block(buffer, Math.Min(length, MaxTransfer))], flags, envelope);
        if (envelope is null || answer is not { Kind: AnswerKind.Value, Value: >= 0 }) return answer;
        return SocketAddress.Write(thread.Tracee, envelope.Address, name, nameLength) is < 0 and var error
            ? error
            : answer;
    }

    public static Answer Sendmsg(ProgramThread thread, SimulatedSocket socket)
    {
        (_, ulong message, MessageFlags flags) = thread.Arguments;
        return SendMessage(thread, socket, message, flags, out _);
    }

    public static Answer Recvmsg(ProgramThread thread, SimulatedSocket socket)
    {
        (_, ulong message, MessageFlags flags) = thread.Arguments;
        return ReceiveMessage(thread, socket, message, flags);
    }

    /// <summary>
    /// Answers <c>sendmmsg</c> and <c>recvmmsg</c>. <see cref="ProgramThread.Transferred"/> counts messages.
    /// </summary>
    public static Answer Many(ProgramThread thread, SimulatedSocket socket)
    {
        (_, ulong messages, uint count, MessageFlags flags, ulong timeout) = thread.Arguments;
        var writes = thread.Call == SystemCall.sendmmsg;
        var limit = writes ? default : TimeLimit.Read(thread, timeout);
        if (limit.Error != 0) return -limit.Error;

        // Linux looks at the timeout only after a message.
        count = Math.Min(count, limit.Duration == 0 ? 1u : writes ? MaxMessages : uint.MaxValue);
        var (done, result, length) = (thread.Transferred, 0L, 0L);
        while (done < count && result >= length)
        {
            // After some messages, an error waits for the next call.
            if (done > 0 && socket.Readiness.HasFlag(POLLERR) && !flags.HasFlag(MSG_ERRQUEUE)) break;
            var message = messages + ((ulong)done * MessageHeader.SizeWithLength);
            thread.Transferred = 0;
            result = writes
                ? SendMessage(thread, socket, message, flags | MSG_DONTWAIT, out length).Value
                : ReceiveMessage(thread, socket, message, flags | MSG_DONTWAIT).Value;
            if (result >= 0 && !thread.Tracee.TryWrite(message + MessageHeader.LengthAt, (int)result)) result = -EFAULT;
            if (result >= 0) done++;
        }

        thread.Transferred = done;
        var isEnough = (done > 0 && flags.HasFlag(MSG_WAITFORONE)) || flags.HasFlag(MSG_ERRQUEUE);
        var answer = thread.OrWait(socket, result, isEnough ? MSG_DONTWAIT : flags, writes);
        if (answer.Kind == AnswerKind.Wait && limit.Duration > 0)
            thread.Differs("the timeout of recvmmsg", "has no effect");
        return answer;
    }

    private static Answer SendMessage(
        ProgramThread thread, SimulatedSocket socket, ulong message, MessageFlags flags, out long length)
    {
        length = 0;
        if (ReadHeader(thread, message, out var header, out var memory) is < 0 and var error) return error;
        var nameLength = Math.Min(header.NameLength, SocketAddress.MaxBytes);
        if (ReadName(thread, header.Name, nameLength, out var to) is < 0 and var wrongName) return wrongName;
        if (header.ControlLength >= MaxControl) return -ENOBUFS;
        var control = new byte[header.ControlLength];
        if (thread.Tracee.Read(header.Control, control) < control.Length) return -EFAULT;
        if (Envelope.Parse(control) is not { } given) return -EINVAL;
        length = OpenFile.Length(memory);
        return Transfers.Write(thread, socket, memory, flags, new Envelope { Address = to, Given = given });
    }

    private static Answer ReceiveMessage(
        ProgramThread thread, SimulatedSocket socket, ulong message, MessageFlags flags)
    {
        if (ReadHeader(thread, message, out var header, out var memory) is < 0 and var error) return error;
        var envelope = new Envelope(header.Control == 0 ? 0 : (int)Math.Min(header.ControlLength, MaxControl));
        var answer = Receive(thread, socket, memory, flags, envelope);
        if (answer is not { Kind: AnswerKind.Value, Value: >= 0 }) return answer;
        var tracee = thread.Tracee;
        if (header.Name != 0
            && SocketAddress.Write(tracee, envelope.Address, header.Name, message + MessageHeader.NameLengthAt) < 0)
            return -EFAULT;
        var told = envelope.Flags | (flags & MSG_CMSG_CLOEXEC);
        var isWritten = tracee.Write(header.Control, envelope.Control)
            && tracee.Write(message + MessageHeader.ControlLengthAt, Bytes(envelope.Control.Length, 0, (int)told));
        return isWritten ? answer : -EFAULT;
    }

    /// <summary>
    /// Nobody waits for an urgent byte, or for the queue of errors, which a Unix socket does not have.
    /// </summary>
    private static Answer Receive(
        ProgramThread thread, SimulatedSocket socket, Block[] memory, MessageFlags flags, Envelope? envelope)
    {
        if ((flags.HasFlag(MSG_ERRQUEUE) && socket.Family != AF_UNIX) || (flags.HasFlag(MSG_OOB) && socket.IsStream))
            flags = (flags | MSG_DONTWAIT) & ~MSG_WAITALL;
        return Transfers.Read(thread, socket, memory, flags, envelope);
    }

    private static long ReadName(ProgramThread thread, ulong name, int length, out SocketAddress? address)
    {
        address = null;
        if (name == 0 || length == 0) return 0;
        var result = SocketAddress.Read(thread.Tracee, name, length, out var read);
        address = read;
        return result;
    }

    private static long ReadHeader(ProgramThread thread, ulong message, out MessageHeader header, out Block[] memory)
    {
        memory = [];
        if (!thread.Tracee.TryRead(message, out header)) return -EFAULT;
        if (header is { Name: not 0, NameLength: < 0 }) return -EINVAL;
        if (header.BlockCount > CallExtensions.MaxBlocks) return -EMSGSIZE;
        memory = new Block[header.BlockCount];
        var bytes = MemoryMarshal.AsBytes(memory.AsSpan());
        if (thread.Tracee.Read(header.Blocks, bytes) < bytes.Length) return -EFAULT;
        foreach (ref var block in memory.AsSpan())
        {
            if ((long)block.Length < 0) return -EINVAL;
            block = block with { Length = Math.Min(block.Length, MaxTransfer) };
        }

        return 0;
    }
}
