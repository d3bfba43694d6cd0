using System.Buffers.Binary;
using Faultline.Programs.Machines;
using Faultline.Programs.Processors;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Files;

/// <summary>A list of files whose readiness a program awaits (<c>epoll</c>).</summary>
/// <remarks>
/// As in Linux, a file that changes joins a queue. One that is reported and stays ready goes to its end, so all get
/// their turn.
/// </remarks>
/// <param name="machine">The machine on which it was opened.</param>
internal sealed class ReadinessList(Machine machine) : OpenFile(machine)
{
    /// <summary>The most lists that can lie below one.</summary>
    private const int MaxNesting = 4;

    private const int MaxOnStack = 64;
    private const uint AllowedIfExclusive =
        (uint)(POLLIN | POLLOUT | Readiness.Always) | EPOLLWAKEUP | EPOLLET | EPOLLEXCLUSIVE;

    private readonly List<ReadinessEntry> _entries = [];
    private readonly Queue<ReadinessEntry> _changed = [];

    public override Readiness Readiness
    {
        get
        {
            while (_changed.TryPeek(out var first) && first.Current == 0) _changed.Dequeue().IsQueued = false;
            return _changed.Count > 0 ? POLLIN : Readiness.Nothing;
        }
    }

    /// <summary>Gets whether a thread waits for its events.</summary>
    public bool IsAwaited => Waiters.Exists(thread => thread.State == RunState.AwaitsFile
        && thread.Call is SystemCall.epoll_wait or SystemCall.epoll_pwait or SystemCall.epoll_pwait2
        && thread.FileAt(thread.Int(0)) == this);

    private IEnumerable<ReadinessList> Inner => _entries.Select(static entry => entry.File).OfType<ReadinessList>();

    private int ListsBelow => Inner.Select(static list => list.ListsBelow + 1).DefaultIfEmpty().Max();

    private int ListsAbove => Watchers.Select(static entry => entry.List.ListsAbove + 1).DefaultIfEmpty().Max();

    /// <summary>Adds, changes or removes an entry.</summary>
    /// <returns>Zero, or a negative error number.</returns>
    public long Control(int operation, int descriptor, OpenFile file, EpollEvent wanted)
    {
        var isExclusive = operation != EPOLL_CTL_DEL && (wanted.Events & EPOLLEXCLUSIVE) != 0;
        var mayBeExclusive = operation == EPOLL_CTL_ADD && file is not ReadinessList
            && (wanted.Events & ~AllowedIfExclusive) == 0;
        if (file == this || (isExclusive && !mayBeExclusive)) return -EINVAL;
        var entry = file.Watchers.Find(entry => entry.List == this && entry.Descriptor == descriptor);
        switch (operation)
        {
            case EPOLL_CTL_ADD when file is ReadinessList inner
                && (inner.Contains(this) || inner.ListsBelow + 1 + ListsAbove > MaxNesting):
                return -ELOOP;
            case EPOLL_CTL_ADD when entry is not null:
                return -EEXIST;
            case EPOLL_CTL_ADD:
                _entries.Add(entry = new ReadinessEntry(this, file, descriptor));
                file.Watchers.Add(entry);
                break;
            case EPOLL_CTL_MOD or EPOLL_CTL_DEL when entry is null:
                return -ENOENT;
            case EPOLL_CTL_DEL:
                file.Watchers.Remove(entry!);
                Remove(entry!);
                return 0;
            case EPOLL_CTL_MOD when !entry!.IsExclusive:
                break;
            default:
                return -EINVAL;
        }

        entry!.Wanted = wanted with { Events = wanted.Events | (uint)Readiness.Always };
        if (entry.Current != 0) Add(entry);
        return 0;
    }

    /// <summary>Queues an entry whose file may have become ready.</summary>
    public void Add(ReadinessEntry entry)
    {
        Enqueue(entry);
        Notify();
    }

    /// <summary>Removes an entry. In the queue it stays until its turn, but is never ready.</summary>
    public void Remove(ReadinessEntry entry)
    {
        _entries.Remove(entry);
        entry.Wanted = default;
    }

    /// <summary>Gives a program the files that are ready.</summary>
    /// <returns>Their number, or a negative error number.</returns>
    public int Take(ProgramThread thread, ulong address, int limit)
    {
        var (size, count, most) = (EpollEvent.Size, 0, Math.Min(limit, _changed.Count));
        var events = most <= MaxOnStack ? stackalloc byte[most * size] : new byte[most * size];
        foreach (var entry in _changed)
        {
            if (count == most) break;
            if (entry.Current is var current and not 0)
                (entry.Wanted with { Events = current }).Write(events.Slice(count++ * size, size));
        }

        // Events that the program has not got stay in the queue.
        if (!thread.Tracee.Write(address, events[..(count * size)])) return -EFAULT;
        for (var (left, reported) = (_changed.Count, 0); left > 0 && reported < limit; left--)
        {
            var entry = _changed.Dequeue();
            entry.IsQueued = false;
            if (entry.Current == 0) continue;
            reported++;
            if ((entry.Wanted.Events & EPOLLONESHOT) != 0) entry.Wanted = entry.Wanted with { Events = 0 };
            else if ((entry.Wanted.Events & EPOLLET) == 0) Enqueue(entry);
        }

        return count;
    }

    protected override void Close()
    {
        foreach (var entry in _entries) entry.File.Watchers.Remove(entry);
        _entries.Clear();
        _changed.Clear();
    }

    private bool Contains(ReadinessList other) => Inner.Any(list => list == other || list.Contains(other));

    private void Enqueue(ReadinessEntry entry)
    {
        if (!entry.IsQueued) _changed.Enqueue(entry);
        entry.IsQueued = true;
    }
}

/// <summary>A file in a readiness list.</summary>
/// <param name="list">The list.</param>
/// <param name="file">The file.</param>
/// <param name="descriptor">The descriptor with which it was added.</param>
internal sealed class ReadinessEntry(ReadinessList list, OpenFile file, int descriptor)
{
    public ReadinessList List { get; } = list;

    public OpenFile File { get; } = file;

    public int Descriptor { get; } = descriptor;

    /// <summary>Gets or sets what the program waits for, and the value that it gets then.</summary>
    public EpollEvent Wanted { get; set; }

    /// <summary>Gets or sets whether it is in the queue of its list.</summary>
    public bool IsQueued { get; set; }

    /// <summary>Gets whether a change of the file wakes only one of the lists with such an entry.</summary>
    public bool IsExclusive => (Wanted.Events & EPOLLEXCLUSIVE) != 0;

    /// <summary>Gets the wanted events that the file has now.</summary>
    public uint Current => Wanted.Events == 0 ? 0 : PollEntry.EventsOf(File.Readiness) & Wanted.Events;

    /// <summary>Tells the lists that watch a file of a change.</summary>
    /// <param name="entries">Their entries for the file.</param>
    /// <param name="change">What may have become possible.</param>
    public static void Notify(List<ReadinessEntry> entries, Readiness change)
    {
        var isTaken = false;
        foreach (var entry in entries)
        {
            if ((PollEntry.EventsOf(change) & entry.Wanted.Events) == 0 || (isTaken && entry.IsExclusive)) continue;
            isTaken |= entry.IsExclusive && entry.List.IsAwaited && (entry.Current & (uint)(POLLIN | POLLOUT)) != 0;
            entry.List.Add(entry);
        }
    }
}

/// <summary>The kernel's <c>pollfd</c>.</summary>
internal readonly record struct PollEntry(int Descriptor, ushort Wanted, ushort Found)
{
    /// <summary>Gets the events of a file, of which two have a second name.</summary>
    public static uint EventsOf(Readiness readiness) =>
        (uint)readiness | ((readiness & POLLIN) != 0 ? POLLRDNORM : 0u) | ((readiness & POLLOUT) != 0 ? POLLWRNORM
            : 0u);
}

/// <summary>The kernel's <c>epoll_event</c>.</summary>
/// <param name="Events">What is wanted or has happened.</param>
/// <param name="Data">The program's own value.</param>
internal readonly record struct EpollEvent(uint Events, ulong Data)
{
    public static int Size => Processor.Own.Layout.EventSize;

    /// <returns>Null if the program has no such memory.</returns>
    public static EpollEvent? Read(Tracee thread, ulong address)
    {
        Span<byte> bytes = stackalloc byte[Size];
        if (thread.Read(address, bytes) < Size) return null;
        return new EpollEvent(BitConverter.ToUInt32(bytes), BitConverter.ToUInt64(bytes[^sizeof(ulong)..]));
    }

    public void Write(Span<byte> bytes)
    {
        BinaryPrimitives.WriteUInt64LittleEndian(bytes, Events);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes[^sizeof(ulong)..], Data);
    }
}
