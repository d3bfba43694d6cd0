using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Files;

/// <summary>
/// Something that a program has opened and the simulation answers for: a pipe, a socket, a timer. Files on disk are the kernel's own.
/// </summary>
/// <remarks>Behind each one is a real descriptor, so that the kernel chooses numbers and passes them on to new processes.</remarks>
/// <param name="machine">The machine on which it was opened.</param>
internal abstract class OpenFile(Machine machine)
{
    /// <summary>Gets or sets whether calls return at once where they would wait.</summary>
    public bool IsNonblocking { get; set; }

    /// <summary>Gets or sets its access mode, if the real file behind it is of another kind.</summary>
    public int? StandInAccess { get; set; }

    /// <summary>Gets the entries of readiness lists that watch this file.</summary>
    public List<ReadinessEntry> Watchers { get; } = [];

    /// <summary>Gets the threads that have begun to wait for it since it last changed.</summary>
    public List<ProgramThread> Waiters { get; } = [];

    /// <summary>Gets or sets what is called when a program can do something with the file that it could not do before.</summary>
    public Action? Changed { get; set; }

    /// <summary>Gets or sets who gets a signal when it becomes ready; null until a program asks for that.</summary>
    public SignalOwner? Owner { get; set; }

    /// <summary>Gets or sets the terminal that it answers for; null for none.</summary>
    public Teletype? Teletype { get; set; }

    /// <summary>Gets what a program can do without waiting.</summary>
    public abstract Readiness Readiness { get; }

    /// <summary>Gets the number of bytes that can be read.</summary>
    public virtual int Available => 0;

    /// <summary>
    /// Gets whether its bytes have no borders, so that a call can go on where its last try has ended.
    /// </summary>
    public virtual bool IsStream => false;

    /// <summary>Gets whether only one descriptor refers to it.</summary>
    public bool HasOneReference => _references == 1;

    /// <summary>Gets its inode number. The real one differs between runs, and changes with a snapshot.</summary>
    public virtual ulong Number => _number ??= Machine.CountFile();

    protected Machine Machine { get; } = machine;

    private int _references;
    private ulong? _number;

    /// <summary>Lets everybody who waits for the file look at it again.</summary>
    public void Notify() => Notify(~Readiness.Nothing);

    /// <summary>The same, if only some things may have become possible: a list reports no edge for others.</summary>
    public void Notify(Readiness change)
    {
        ReadinessEntry.Notify(Watchers, change);
        foreach (var thread in Waiters) thread.Wake(RunState.AwaitsFile);
        Waiters.Clear();
        if (Owner is not null && _references > 0 && (Readiness & change) != Readiness.Nothing) Owner.Tell();
    }

    /// <summary>Adds a descriptor that refers to the file.</summary>
    public void AddReference() => _references++;

    /// <summary>Removes a descriptor; the last one closes the file.</summary>
    public void RemoveReference()
    {
        if (--_references > 0) return;
        Close();
        foreach (var watcher in Watchers) watcher.List.Remove(watcher);
        Watchers.Clear();
    }

    /// <summary>Reads into memory of the program.</summary>
    public virtual long Read(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags) => -EINVAL;

    /// <summary>Writes from memory of the program.</summary>
    /// <returns>The number of bytes, or a negative error number.</returns>
    public virtual long Write(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags) => -EINVAL;

    /// <summary>Gets for how many nanoseconds a read or a write waits; 0 for no limit.</summary>
    public virtual long TimeoutOf(bool writes) => 0;

    /// <summary>Begins to close the file, if <c>close</c> has to wait for that (<c>SO_LINGER</c>).</summary>
    /// <returns>For how many nanoseconds at most; 0 if it need not wait any more.</returns>
    public virtual long Linger() => 0;

    /// <summary>Fails a write that nobody will read, with the signal that ends most programs.</summary>
    protected static long BreakPipe(ProgramThread thread, MessageFlags flags)
    {
        if (!flags.HasFlag(MSG_NOSIGNAL)) _ = Libc.Call(SystemCall.tkill, thread.Tracee.Id, SIGPIPE);
        return -EPIPE;
    }

    /// <summary>Called when no descriptor refers to the file any more.</summary>
    protected virtual void Close()
    {
    }

    /// <summary>Writes bytes to the program's memory.</summary>
    /// <returns>The number of bytes that had room.</returns>
    protected static long Give(ProgramThread thread, ReadOnlySpan<Block> memory, ReadOnlySpan<byte> content)
    {
        content = content[..(int)Math.Min(content.Length, Length(memory))];
        thread.Tracee.Scatter(memory, content);
        return content.Length;
    }

    /// <summary>Gets the number of bytes in blocks of memory.</summary>
    public static long Length(ReadOnlySpan<Block> memory)
    {
        var length = 0L;
        foreach (var block in memory) length += (long)block.Length;
        return length;
    }
}
