using System.Runtime.InteropServices;
using Faultline.Programs.Calls;
using Faultline.Programs.Machines;
using Faultline.Programs.Processors;

namespace Faultline.Programs.Ipc;

/// <summary>Semaphores of System V, and the calls on them.</summary>
/// <remarks>As in Linux, whoever changes one also makes the operations that have waited for that.</remarks>
/// <param name="count">Their number.</param>
internal sealed class SemaphoreSet(int count) : KeyedObject
{
    /// <summary>The limits that Linux has by default.</summary>
    private const int MaxSemaphores = 32_000, MaxOperations = 500, MaxValue = 32_767;

    private readonly ushort[] _values = new ushort[count];
    private readonly int[] _lastUsers = new int[count];

    /// <summary>What the end of a process adds to the values (<c>SEM_UNDO</c>).</summary>
    private readonly List<(ProgramProcess Process, int[] Amounts)> _undos = [];
    private long _used;

    public static Answer Semget(ProgramThread thread)
    {
        (int key, int count, int flags) = thread.Arguments;
        if (count is < 0 or > MaxSemaphores) return -EINVAL;
        var sets = thread.Process.Host.Ipc.Semaphores;
        var number = sets.Get(thread, key, flags, () => count == 0 ? null : new SemaphoreSet(count));
        return sets[number]?._values.Length < count ? -EINVAL : number;
    }

    /// <summary>Answers <c>semop</c> and <c>semtimedop</c>.</summary>
    public static Answer Semop(ProgramThread thread)
    {
        (int number, _, uint count, ulong timeout) = thread.Arguments;
        if (count > MaxOperations) return -E2BIG;
        if (count == 0) return -EINVAL;
        if (OperationsOf(thread) is not { } operations) return -EFAULT;
        var limit = thread.Call == SystemCall.semop ? default : TimeLimit.Read(thread, timeout);
        if (limit.Error != 0) return -limit.Error;
        if (thread.Process.Host.Ipc.Semaphores[number] is not { } set) return -EINVAL;
        if (Array.Exists(operations, operation => operation.Index >= set._values.Length)) return -EFBIG;
        var changes = Array.Exists(operations, static operation => operation.Amount != 0);
        if (!set.Rights.Allow(thread, changes ? Rights.Write : Rights.Read)) return -EACCES;
        if (thread.State == RunState.TimedOut) return -EAGAIN;
        if (set.Try(thread, operations).Result is { } result)
        {
            if (result == 0 && changes) set.ServeWaiters(except: thread);
            return result;
        }

        if (limit.HasPassed(thread)) return -EAGAIN;
        set.AddWaiter(thread);
        return limit.Wait(thread);
    }

    public static Answer Semctl(ProgramThread thread)
    {
        (int number, int index, int command, ulong value) = thread.Arguments;
        var sets = thread.Process.Host.Ipc.Semaphores;
        if (command is not (IPC_STAT or (>= GETPID and <= SETALL))) return sets.Control(thread, number, command, value);
        if (command == SETVAL && (int)value is < 0 or > MaxValue) return -ERANGE;
        if (sets[number] is not { } set) return -EINVAL;
        if (!set.Rights.Allow(thread, command is SETVAL or SETALL ? Rights.Write : Rights.Read)) return -EACCES;
        return command switch
        {
            IPC_STAT => set.Describe(thread, value),
            GETALL => thread.Tracee.Write(value, MemoryMarshal.AsBytes<ushort>(set._values)) ? 0 : -EFAULT,
            SETALL => set.SetAll(thread, value),
            _ when (uint)index >= set._values.Length => -EINVAL,
            GETPID => set._lastUsers[index],
            GETVAL => set._values[index],
            SETVAL => set.SetValues(thread, index, [(ushort)value]),
            _ => set.Waiters.Count(waiter => set.Try(waiter, OperationsOf(waiter) ?? [], isTest: true).Obstacle
                is { } obstacle && obstacle.Index == index && (obstacle.Amount == 0) == (command == GETZCNT)),
        };
    }

    private static Operation[]? OperationsOf(ProgramThread thread)
    {
        var operations = new Operation[thread.Int(2)];
        var bytes = MemoryMarshal.AsBytes(operations.AsSpan());
        return thread.Tracee.Read(thread.Arguments[1], bytes) == bytes.Length ? operations : null;
    }

    /// <summary>Makes all operations of a call, or none.</summary>
    /// <returns>The result of the call, or the operation for which it has to wait.</returns>
    private (long? Result, Operation? Obstacle) Try(ProgramThread thread, Operation[] operations, bool isTest = false)
    {
        for (var i = 0; i < operations.Length; i++)
        {
            var operation = operations[i];
            var value = _values[operation.Index]
                + operations.Take(i + 1).Where(other => other.Index == operation.Index)
                    .Sum(static other => other.Amount);
            if (value > MaxValue) return (-ERANGE, null);
            if (operation.Amount == 0 ? value != 0 : value < 0)
                return (operation.Flags & IPC_NOWAIT) != 0 ? (-EAGAIN, null) : (null, operation);
        }

        if (isTest) return (0, null);
        foreach (var (index, amount, flags) in operations)
        {
            (_values[index], _lastUsers[index]) = ((ushort)(_values[index] + amount), thread.Process.OwnId);
            if ((flags & SEM_UNDO) != 0) UndoOf(thread.Process)[index] -= amount;
        }

        _used = Now(thread);
        return (0, null);
    }

    private void ServeWaiters(ProgramThread? except = null)
    {
        // Each that goes on may have made room for an earlier one.
        while (Waiters.Any(waiter => waiter != except && TryServe(waiter))) continue;

        bool TryServe(ProgramThread waiter)
        {
            var result = OperationsOf(waiter) is { } operations ? Try(waiter, operations).Result : null;
            if (result is not null) waiter.Complete(result.Value);
            return result is not null;
        }
    }

    private int[] UndoOf(ProgramProcess process)
    {
        if (_undos.Find(undo => undo.Process == process).Amounts is { } known) return known;
        var amounts = new int[_values.Length];
        _undos.Add((process, amounts));
        process.Ended += () =>
        {
            _undos.Remove((process, amounts));
            for (var i = 0; i < amounts.Length; i++)
            {
                if (amounts[i] == 0) continue;
                (_values[i], _lastUsers[i]) = ((ushort)Math.Clamp(_values[i] + amounts[i], 0, MaxValue), process.OwnId);
            }

            ServeWaiters();
        };
        return amounts;
    }

    private long SetAll(ProgramThread thread, ulong address)
    {
        var values = new ushort[_values.Length];
        if (thread.Tracee.Read(address, MemoryMarshal.AsBytes(values.AsSpan())) < values.Length * sizeof(ushort))
            return -EFAULT;
        return Array.Exists(values, static value => value > MaxValue) ? -ERANGE : SetValues(thread, 0, values);
    }

    private long SetValues(ProgramThread thread, int first, ReadOnlySpan<ushort> values)
    {
        values.CopyTo(_values.AsSpan(first));
        _lastUsers.AsSpan(first, values.Length).Fill(thread.Process.OwnId);
        foreach (var (_, amounts) in _undos) Array.Clear(amounts, first, values.Length);
        Changed = Now(thread);
        ServeWaiters();
        return 0;
    }

    /// <summary>Writes the kernel's <c>semid64_ds</c>, which has a gap after each time on x64.</summary>
    private unsafe long Describe(ProgramThread thread, ulong address)
    {
        long[] rest = Processor.Own is X64Processor
            ? [_used, 0, Changed, 0, _values.Length, 0, 0]
            : [_used, Changed, _values.Length, 0, 0];
        thread.Tracee.Write(address, Rights);
        return thread.Tracee.Write(address + (ulong)sizeof(Rights), MemoryMarshal.AsBytes<long>(rest)) ? 0 : -EFAULT;
    }

    /// <summary>The kernel's <c>sembuf</c>.</summary>
    private readonly record struct Operation(ushort Index, short Amount, short Flags);
}
