using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Points;

/// <summary>A program's handler for <c>SIGTRAP</c>, as the kernel's <c>sigaction</c>; zeros if none is known.</summary>
/// <remarks>
/// If a thread comes to a breakpoint while it blocks that signal, the kernel unblocks it and forgets the handler.
/// Nothing says so afterwards. But whoever blocks it blocks all signals, so <c>SIGILL</c> stands witness.
/// </remarks>
internal readonly record struct TrapHandler(ulong Function, ulong Flags, ulong Restorer, ulong Mask)
{
    /// <summary>Undoes what the kernel has done at a breakpoint, or learns what it would have to undo.</summary>
    /// <param name="thread">The thread, which is in no call.</param>
    /// <returns>The handler as far as it is known now.</returns>
    public TrapHandler Keep(Tracee thread)
    {
        var blocked = thread.Blocked;
        if ((blocked & Signals.Bit(SIGILL)) == 0)
        {
            var isNew = Function == 0 && (SignalMasks.Read(thread).Caught & Signals.Bit(SIGTRAP)) != 0;
            return isNew ? Exchange(thread, sets: false) : this;
        }

        if (Function != 0) Exchange(thread, sets: true);
        thread.Blocked = blocked | Signals.Bit(SIGTRAP);
        return this;
    }

    private TrapHandler Exchange(Tracee thread, bool sets)
    {
        var address = ClockPage.Scratch;
        if (!thread.TryWrite(address, this)) return this;
        thread.Inject(
            SystemCall.rt_sigaction, SIGTRAP, sets ? (long)address : 0, sets ? 0 : (long)address, sizeof(ulong));
        return thread.Read<TrapHandler>(address);
    }
}
