using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Files;

/// <summary>Random bytes that follow from the seed (<c>/dev/urandom</c>).</summary>
/// <param name="machine">The machine on which it was opened.</param>
internal sealed class RandomDevice(Machine machine) : OpenFile(machine)
{
    private const int MaxAtOnce = 1 << 20;

    public override Readiness Readiness => POLLIN | POLLOUT;

    /// <summary>Fills memory of a program with random bytes.</summary>
    /// <returns>Their number, or a negative error number.</returns>
    public static long Fill(ProgramThread thread, ReadOnlySpan<Block> memory)
    {
        var total = 0L;
        foreach (var (address, length) in memory)
        {
            for (var done = 0UL; done < length && total < MaxTransfer; done += MaxAtOnce)
            {
                var count = (int)Math.Min((long)Math.Min(length - done, MaxAtOnce), MaxTransfer - total);
                if (!thread.Tracee.Write(address + done, thread.Machine.RandomBytes(count)))
                    return total > 0 ? total : -EFAULT;
                total += count;
            }
        }

        return total;
    }

    public override long Read(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags) =>
        Fill(thread, memory);

    public override long Write(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags) => Length(memory);
}
