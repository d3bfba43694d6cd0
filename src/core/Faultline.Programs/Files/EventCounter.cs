using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Files;

/// <summary>A counter with which threads wake each other (<c>eventfd</c>).</summary>
/// <param name="machine">The machine on which it was opened.</param>
/// <param name="count">Its first value.</param>
/// <param name="isSemaphore">Whether a reading takes one, and not all.</param>
internal sealed class EventCounter(Machine machine, ulong count, bool isSemaphore) : OpenFile(machine)
{
    private const ulong MaxCount = ulong.MaxValue - 1;

    private ulong _count = count;

    public override Readiness Readiness =>
        (_count > 0 ? POLLIN : Readiness.Nothing) | (_count < MaxCount ? POLLOUT : Readiness.Nothing);

    /// <summary>Counts an event of the kernel.</summary>
    public void Add(ulong added)
    {
        _count += Math.Min(added, MaxCount - _count);
        Notify();
    }

    public override long Read(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags)
    {
        if (Length(memory) < sizeof(ulong)) return -EINVAL;
        if (_count == 0) return -EAGAIN;
        var taken = isSemaphore ? 1 : _count;
        _count -= taken;
        Notify(POLLOUT);
        return thread.Tracee.Scatter(memory, BitConverter.GetBytes(taken)) ? sizeof(ulong) : -EFAULT;
    }

    public override long Write(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags)
    {
        if (memory is not [{ Length: sizeof(ulong) }, ..]) return -EINVAL;
        Span<byte> bytes = stackalloc byte[sizeof(ulong)];
        if (thread.Tracee.Gather(memory, bytes) < bytes.Length) return -EFAULT;
        var added = BitConverter.ToUInt64(bytes);
        if (added == ulong.MaxValue) return -EINVAL;
        if (added > MaxCount - _count) return -EAGAIN;
        _count += added;
        Notify(POLLIN);
        return sizeof(ulong);
    }
}
