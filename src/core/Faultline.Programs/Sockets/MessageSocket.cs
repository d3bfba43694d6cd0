using Faultline.Programs.Calls;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;
using static Faultline.Programs.Sockets.KernelBytes;

namespace Faultline.Programs.Sockets;

/// <summary>A socket that keeps each write that arrives by itself: any but one of TCP.</summary>
/// <param name="machine">The simulation in which it was opened.</param>
/// <param name="host">Its host.</param>
/// <param name="family">Its family of addresses.</param>
/// <param name="kind">Its type.</param>
internal abstract class MessageSocket(Machine machine, ProgramHost host, AddressFamily family, int kind)
    : SimulatedSocket(machine, host, family, kind)
{
    /// <summary>Gets or sets the error that the program has not been told yet.</summary>
    protected int Error { get; set; }

    protected bool IsReadShut { get; private set; }

    protected bool IsWriteShut { get; private set; }

    /// <summary>Gets the events that follow from an error or from <c>shutdown</c>.</summary>
    protected Readiness Endings => (Error != 0 ? POLLERR : 0) | (IsReadShut ? POLLIN | POLLRDHUP : 0)
        | (IsReadShut && IsWriteShut ? POLLHUP : 0);

    /// <summary>Gets about how much of a buffer a message takes, with the kernel's bookkeeping.</summary>
    public static int CostOf(int length) => Math.Max(768, length + 576);

    public override int TakeError()
    {
        (var error, Error) = (Error, 0);
        return error;
    }

    /// <summary>Stops one or both directions of this end alone.</summary>
    protected void Stop(bool reading, bool writing)
    {
        (IsReadShut, IsWriteShut) = (IsReadShut || reading, IsWriteShut || writing);
        Notify();
    }

    /// <summary>Gets the result of a read of datagrams while there is none.</summary>
    protected long NoDatagram(MessageFlags flags) =>
        IsReadShut && !IsNonblocking && !flags.HasFlag(MSG_DONTWAIT) ? 0 : -EAGAIN;

    /// <summary>Tells the date at which a message has arrived, if the program has asked for that.</summary>
    protected void AddDate(Envelope envelope, long date)
    {
        if (Option(SOL_SOCKET, SO_TIMESTAMPNS) != 0)
            envelope.Add(SOL_SOCKET, SO_TIMESTAMPNS, Bytes(TimeValue.Nanoseconds(date)));
        else if (Option(SOL_SOCKET, SO_TIMESTAMP) != 0)
            envelope.Add(SOL_SOCKET, SO_TIMESTAMP, Bytes(TimeValue.Microseconds(date)));
    }

    /// <summary>Writes as much of a message to the program's memory as there is room for.</summary>
    /// <returns>The result of the call.</returns>
    protected static long GiveMessage(
        ProgramThread thread, ReadOnlySpan<Block> memory, ReadOnlySpan<byte> content, MessageFlags flags,
        Envelope? envelope)
    {
        var count = (int)Math.Min(content.Length, Length(memory));
        if (count < content.Length) envelope?.Flags |= MSG_TRUNC;
        if (!thread.Tracee.Scatter(memory, content[..count])) return -EFAULT;
        return flags.HasFlag(MSG_TRUNC) ? content.Length : count;
    }

    /// <summary>Reads the first bytes of a program's memory; null if it has no such memory.</summary>
    protected static byte[]? TakeMessage(ProgramThread thread, ReadOnlySpan<Block> memory, long length)
    {
        var content = new byte[length];
        return thread.Tracee.Gather(memory, content) == length ? content : null;
    }
}
