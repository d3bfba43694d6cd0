using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sockets;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Calls;

/// <summary>Reads and writes of simulated files that wait: for all of their bytes, or until a timeout.</summary>
/// <remarks>Each try of a call goes on after <see cref="ProgramThread.Transferred"/> bytes.</remarks>
internal static class Transfers
{
    /// <summary>
    /// Reads. Only with <c>MSG_WAITALL</c> or <c>SO_RCVLOWAT</c> does it wait for more than the first byte.
    /// </summary>
    public static Answer Read(
        ProgramThread thread, OpenFile file, Block[] memory, MessageFlags flags, Envelope? envelope = null) =>
        file is InternetStream stream && thread.Transferred == 0 && stream.IsTooFew(OpenFile.Length(memory), flags)
            && Waits(thread, file, flags)
            ? thread.OrWait(file, -EAGAIN, flags)
            : Move(thread, file, memory, flags, envelope, writes: false);

    /// <summary>Writes. Unless the program does not want to wait, a stream takes all bytes.</summary>
    public static Answer Write(
        ProgramThread thread, OpenFile file, Block[] memory, MessageFlags flags, Envelope? envelope = null) =>
        Move(thread, file, memory, flags, envelope, writes: true);

    /// <summary>Waits for a file if there was nothing to do and the program wants to wait.</summary>
    /// <param name="thread">The thread.</param>
    /// <param name="file">The file.</param>
    /// <param name="result">The result of this try.</param>
    /// <param name="flags">The flags of the call.</param>
    /// <param name="writes">Whether <c>SO_SNDTIMEO</c> limits the wait, and not <c>SO_RCVTIMEO</c>.</param>
    public static Answer OrWait(
        this ProgramThread thread, OpenFile file, long result, MessageFlags flags = MessageFlags.None,
        bool writes = false)
    {
        if (result != -EAGAIN || !Waits(thread, file, flags))
            return thread.Transferred > 0 ? thread.Transferred : result;
        var timeout = file.TimeoutOf(writes);
        return thread.Wait(RunState.AwaitsFile, timeout > 0 ? thread.Machine.Now + timeout : 0, file);
    }

    private static bool Waits(ProgramThread thread, OpenFile file, MessageFlags flags) =>
        !file.IsNonblocking && !flags.HasFlag(MSG_DONTWAIT)
        && (thread.Deadline == 0 || thread.Machine.Now < thread.Deadline);

    private static Answer Move(
        ProgramThread thread, OpenFile file, Block[] memory, MessageFlags flags, Envelope? envelope, bool writes)
    {
        var isWhole = file.IsStream && (writes || (flags & (MSG_WAITALL | MSG_PEEK)) == MSG_WAITALL);
        var total = OpenFile.Length(memory);
        while (true)
        {
            // After some bytes, an error waits for the next call.
            if (thread.Transferred > 0 && file.Readiness.HasFlag(POLLERR) && file.Available == 0)
                return thread.Transferred;
            var rest = After(memory, (ulong)thread.Transferred);
            var result = envelope is not null && file is SimulatedSocket socket
                ? writes ? socket.Send(thread, rest, flags, envelope) : socket.Receive(thread, rest, flags, envelope)
                : writes ? file.Write(thread, rest, flags) : file.Read(thread, rest, flags);
            if (result <= 0) return thread.OrWait(file, result, flags, writes);
            thread.Transferred += result;
            if (!isWhole || thread.Transferred >= total || envelope is { EndsRead: true }) return thread.Transferred;
        }
    }

    private static ReadOnlySpan<Block> After(Block[] memory, ulong count)
    {
        if (count == 0) return memory;
        var first = 0;
        for (; count >= memory[first].Length; first++) count -= memory[first].Length;
        var rest = memory[first..];
        rest[0] = new Block(rest[0].Address + count, rest[0].Length - count);
        return rest;
    }
}
