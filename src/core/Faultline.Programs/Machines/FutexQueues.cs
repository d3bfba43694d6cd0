using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Machines;

/// <summary>The threads that wait at futexes.</summary>
/// <param name="machine">The simulation.</param>
internal sealed class FutexQueues(Machine machine) : IRenumbered
{
    /// <summary>Who waits for each futex, in the order in which they came.</summary>
    /// <remarks>A time limit or a signal leaves an outdated entry.</remarks>
    private Dictionary<FutexKey, List<Waiter>> _queues = [];

    public void Renumber(Relocation moves)
    {
        var spaces = moves.Maps.ToDictionary(
            static one => FutexKey.SpaceOf(one.Key), static one => FutexKey.SpaceOf(one.Value));
        _queues = _queues.Where(static one => one.Value.Exists(static waiter => !waiter.IsOutdated)).ToDictionary(
            one => one.Key with { Space = spaces.GetValueOrDefault(one.Key.Space, one.Key.Space) },
            static one => one.Value);
    }

    /// <summary>Puts a thread that is about to wait at the end of a queue.</summary>
    public void Add(FutexKey key, ProgramThread thread, uint bits, int result = 0) =>
        Add(key, new Waiter(thread, bits, thread.Waits, result));

    /// <summary>Wakes threads that wait for a futex, in the order in which they came.</summary>
    /// <returns>Their number.</returns>
    public int Wake(FutexKey key, int count = int.MaxValue, uint bits = FUTEX_BITSET_MATCH_ANY)
    {
        var woken = 0;
        for (; woken < count && TakeFirst(key, bits) is { Thread: var thread, Result: var result }; woken++)
        {
            Invariant.Holds(thread.State == RunState.AwaitsFutex, $"a futex wakes only those who wait at it: {thread}");
            machine.Log.Add(machine.Now, thread.Index, LogEvent.Result, result);
            thread.Complete(result);
        }

        return woken;
    }

    /// <summary>Gets the thread that a futex would wake next; null if none waits.</summary>
    public ProgramThread? First(FutexKey key) =>
        _queues.GetValueOrDefault(key)?.Find(static waiter => !waiter.IsOutdated)?.Thread;

    /// <summary>Lets threads wait at another futex.</summary>
    /// <returns>Their number.</returns>
    public int Move(FutexKey from, FutexKey to, int count)
    {
        if (from == to)
            return Math.Min(count, _queues.GetValueOrDefault(from)?.Count(static waiter => !waiter.IsOutdated) ?? 0);
        var moved = 0;
        for (; moved < count && TakeFirst(from, FUTEX_BITSET_MATCH_ANY) is { } waiter; moved++)
            Add(to, waiter);
        return moved;
    }

    private void Add(FutexKey key, Waiter waiter)
    {
        if (!_queues.TryGetValue(key, out var queue)) _queues.Add(key, queue = []);
        queue.RemoveAll(static other => other.IsOutdated);
        queue.Add(waiter);
    }

    private Waiter? TakeFirst(FutexKey key, uint bits)
    {
        if (!_queues.TryGetValue(key, out var queue)) return null;
        queue.RemoveAll(static other => other.IsOutdated);
        var first = queue.Find(waiter => (waiter.Bits & bits) != 0);
        if (first is not null) queue.Remove(first);
        if (queue.Count == 0) _queues.Remove(key);
        return first;
    }

    /// <summary>A thread at a futex.</summary>
    /// <param name="Thread">The thread.</param>
    /// <param name="Bits">The groups of wakers whom it hears.</param>
    /// <param name="Waits">The number of its waits that had ended before.</param>
    /// <param name="Result">What its call returns if this futex wakes it.</param>
    private sealed record Waiter(ProgramThread Thread, uint Bits, int Waits, int Result)
    {
        public bool IsOutdated => !Thread.IsStillIn(Waits);
    }
}

/// <summary>Identifies a futex: an address in a process, or a place in a file that processes share.</summary>
/// <param name="Space">The process's memory, or the file.</param>
/// <param name="Place">The address or position.</param>
internal readonly record struct FutexKey(ulong Space, ulong Place)
{
    /// <summary>Gets the futex that a thread means. In shared memory the place in the file counts.</summary>
    public static FutexKey Of(ProgramThread thread, ulong address, bool isPrivate)
    {
        var region = isPrivate ? null : MemoryRegion.Of(thread.Tracee).FirstOrDefault(one => one.Contains(address));
        return region is { IsShared: true }
            ? new FutexKey(SpaceOf(region.File), region.Offset + address - region.Memory.Address)
            : new FutexKey(thread.Process.Memory, address);
    }

    /// <summary>Gets the space of a file that is named as in <see cref="MemoryRegion.File"/>.</summary>
    public static ulong SpaceOf(string file) => StableHash.Of(file) | (1UL << 63);
}
