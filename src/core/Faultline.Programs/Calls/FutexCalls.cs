using System.Runtime.InteropServices;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Calls;

/// <summary>The call with which threads wait for each other: locks, conditions and joins rest on it.</summary>
internal static class FutexCalls
{
    /// <summary>The flag of <c>futex_waitv</c> for a word of 32 bits, which is the only size that Linux has.</summary>
    private const uint WordOf32Bits = 2;

    /// <summary>Gets the operation of a thread's present call, without its flags.</summary>
    public static int CommandOf(ProgramThread thread) => thread.Int(1) & ~(FUTEX_PRIVATE_FLAG | FUTEX_CLOCK_REALTIME);

    /// <summary>Gets the futex at an address, which is private or shared as a thread's present call says.</summary>
    public static FutexKey KeyOf(ProgramThread thread, ulong address) =>
        FutexKey.Of(thread, address, isPrivate: (thread.Int(1) & FUTEX_PRIVATE_FLAG) != 0);

    public static Answer Futex(ProgramThread thread)
    {
        // Where an operation has no timeout, that argument is the number of threads for the second futex.
        (ulong address, int operation, int value, int others, ulong second, uint third) = thread.Arguments;
        var (queues, command) = (thread.Machine.Futexes, CommandOf(thread));
        var mayTakeDate = command is FUTEX_WAIT_BITSET or FUTEX_WAIT_REQUEUE_PI or FUTEX_LOCK_PI2;
        if ((operation & FUTEX_CLOCK_REALTIME) != 0 && !mayTakeDate) return -ENOSYS;
        if (address % sizeof(int) != 0) return -EINVAL;
        var hasSecond = command is FUTEX_REQUEUE or FUTEX_CMP_REQUEUE or FUTEX_WAKE_OP
            or FUTEX_WAIT_REQUEUE_PI or FUTEX_CMP_REQUEUE_PI;
        if (hasSecond && second % sizeof(int) != 0) return -EINVAL;

        // A private futex is only an address, which need not have memory.
        if ((operation & FUTEX_PRIVATE_FLAG) == 0 && !(Exists(address) && (!hasSecond || Exists(second))))
            return -EFAULT;
        var key = KeyOf(thread, address);
        switch (command)
        {
            case FUTEX_WAIT_BITSET or FUTEX_WAKE_BITSET when third == 0:
            case FUTEX_REQUEUE or FUTEX_CMP_REQUEUE or FUTEX_CMP_REQUEUE_PI when value < 0 || others < 0:
            case FUTEX_CMP_REQUEUE_PI when value != 1:
            case FUTEX_WAIT_REQUEUE_PI or FUTEX_CMP_REQUEUE_PI when address == second:
                return -EINVAL;
            case FUTEX_WAIT or FUTEX_WAIT_BITSET or FUTEX_WAIT_REQUEUE_PI:
                var end = Deadline(thread);
                if (end < 0) return end;
                if (!thread.Tracee.TryRead(address, out int found)) return -EFAULT;
                if (found != value) return -EAGAIN;
                queues.Add(key, thread, command == FUTEX_WAIT_BITSET ? third : FUTEX_BITSET_MATCH_ANY);
                return thread.Wait(RunState.AwaitsFutex, end);
            case FUTEX_WAKE or FUTEX_WAKE_BITSET:
                return queues.Wake(key, Math.Max(1, value), command == FUTEX_WAKE ? FUTEX_BITSET_MATCH_ANY : third);
            case FUTEX_CMP_REQUEUE or FUTEX_CMP_REQUEUE_PI when !Exists(address):
            case FUTEX_WAKE_OP when !Exists(second):
                return -EFAULT;
            case FUTEX_CMP_REQUEUE or FUTEX_CMP_REQUEUE_PI when thread.Tracee.Read<uint>(address) != third:
                return -EAGAIN;
            case FUTEX_REQUEUE or FUTEX_CMP_REQUEUE:
                return queues.Wake(key, value) + queues.Move(key, KeyOf(thread, second), others);
            case FUTEX_WAKE_OP:
                var isMet = Change(thread.Tracee, second, code: third);
                var woken = queues.Wake(key, Math.Max(1, value));
                return isMet ? woken + queues.Wake(KeyOf(thread, second), Math.Max(1, others)) : woken;
            case FUTEX_LOCK_PI or FUTEX_LOCK_PI2:
                return (end = Deadline(thread)) < 0 ? end : FutexOwners.Lock(thread, key, address, end);
            case FUTEX_TRYLOCK_PI:
                return FutexOwners.Lock(thread, key, address, deadline: null);
            case FUTEX_UNLOCK_PI:
                return FutexOwners.Unlock(thread, key, address);
            case FUTEX_CMP_REQUEUE_PI:
                return FutexOwners.Requeue(thread, key, second, others);
            default:
                return -ENOSYS;
        }

        bool Exists(ulong word) => thread.Tracee.TryRead(word, out int _);
    }

    /// <summary>Waits at several futexes. The result is the index of the one that has woken the thread.</summary>
    public static Answer FutexWaitv(ProgramThread thread)
    {
        (ulong address, uint count, int flags, ulong timeout, int clock) = thread.Arguments;
        if (flags != 0 || count is 0 or > FUTEX_WAITV_MAX || address == 0) return -EINVAL;
        if (timeout != 0 && clock is not (CLOCK_REALTIME or CLOCK_MONOTONIC)) return -EINVAL;
        var time = timeout == 0 ? 0 : thread.ReadValidTime(timeout);
        if (time < 0) return time;
        var words = new AwaitedWord[count];
        var bytes = MemoryMarshal.AsBytes(words.AsSpan());
        if (thread.Tracee.Read(address, bytes) < bytes.Length) return -EFAULT;
        if (!Array.TrueForAll(words, static word => word.IsValid)) return -EINVAL;
        foreach (var word in words)
        {
            if (!thread.Tracee.TryRead(word.Address, out uint found)) return -EFAULT;
            if (found != word.Value) return -EAGAIN;
        }

        foreach (var (index, word) in words.Index())
        {
            var key = FutexKey.Of(thread, word.Address, isPrivate: (word.Flags & FUTEX_PRIVATE_FLAG) != 0);
            thread.Machine.Futexes.Add(key, thread, FUTEX_BITSET_MATCH_ANY, result: index);
        }

        thread.FollowsDate = clock == CLOCK_REALTIME;
        var end = timeout == 0 ? 0 : new ProgramClock(thread.Process.Host, thread.FollowsDate).Due(time, true);
        return thread.Wait(RunState.AwaitsFutex, end);
    }

    /// <summary>Gets when the present call gives up; 0 for never, or a negative error number.</summary>
    private static long Deadline(ProgramThread thread)
    {
        (_, int operation, _, ulong timeout) = thread.Arguments;
        if (timeout == 0) return 0;
        var (time, command) = (thread.ReadValidTime(timeout), CommandOf(thread));
        if (time < 0) return time;
        thread.FollowsDate = command == FUTEX_LOCK_PI || (operation & FUTEX_CLOCK_REALTIME) != 0;
        return new ProgramClock(thread.Process.Host, thread.FollowsDate).Due(time, isAbsolute: command != FUTEX_WAIT);
    }

    /// <summary>Changes a futex as the code of <c>FUTEX_WAKE_OP</c> says.</summary>
    /// <returns>Whether its old value meets the code's condition.</returns>
    private static bool Change(Tracee thread, ulong address, uint code)
    {
        // From the highest bit: 4 for the change, 4 for the condition, and 12 with a sign for the value of each.
        var (change, condition) = ((int)(code >> 28), (code >> 24) & 15);
        var (operand, compared) = ((int)(code << 8) >> 20, (int)(code << 20) >> 20);
        if ((change & FUTEX_OP_OPARG_SHIFT) != 0) operand = 1 << operand;
        var old = thread.Read<int>(address);
        thread.Write(address, (change & ~FUTEX_OP_OPARG_SHIFT) switch
        {
            FUTEX_OP_SET => operand,
            FUTEX_OP_ADD => old + operand,
            FUTEX_OP_OR => old | operand,
            FUTEX_OP_ANDN => old & ~operand,
            _ => old ^ operand,
        });
        return condition switch
        {
            FUTEX_OP_CMP_EQ => old == compared,
            FUTEX_OP_CMP_NE => old != compared,
            FUTEX_OP_CMP_LT => old < compared,
            FUTEX_OP_CMP_LE => old <= compared,
            FUTEX_OP_CMP_GT => old > compared,
            _ => old >= compared,
        };
    }

    /// <summary>The kernel's <c>futex_waitv</c>.</summary>
    private readonly record struct AwaitedWord(ulong Value, ulong Address, uint Flags, uint Reserved)
    {
        public bool IsValid => (Flags & ~FUTEX_PRIVATE_FLAG) == WordOf32Bits && Reserved == 0
            && Value <= uint.MaxValue && Address % sizeof(int) == 0;
    }
}
