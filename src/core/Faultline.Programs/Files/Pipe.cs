using System.Numerics;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Files;

/// <summary>The bytes in a pipe. As in Linux it has a number of pages, and is full when each is in use.</summary>
internal sealed class Pipe
{
    private const int PageSize = PIPE_BUF;

    /// <summary>The largest size for all but root.</summary>
    private const int UsualMaxSize = 1 << 20;

    private readonly List<Page> _pages = [];
    private int _maxPages = 16;

    /// <summary>Gets or sets the inode number of both ends; null until a program asks for it.</summary>
    public ulong? Number { get; set; }

    /// <summary>Gets the open ends.</summary>
    public List<PipeEnd> Ends { get; } = [];

    /// <summary>
    /// Gets the threads that may still wait in <c>open</c> for the other end. They count as its users.
    /// </summary>
    public List<PipeOpener> Openers { get; } = [];

    /// <summary>Gets or sets how often it has been opened for reading, and for writing.</summary>
    public (int Readers, int Writers) Opened { get; set; }

    /// <summary>Gets whether the simulator writes to it, so that it never ends.</summary>
    public bool IsFed { get; init; }

    /// <summary>Gets or sets what takes the bytes in its place, because its reader has a real pipe.</summary>
    public Action<ReadOnlyMemory<byte>>? Diversion { get; set; }

    /// <summary>Gets whether programs open it by a path.</summary>
    public bool HasName { get; init; }

    public bool HasReader => HasUser(static end => end.Reads);

    public bool HasWriter => IsFed || HasUser(static end => end.Writes);

    public int Available { get; private set; }

    public int Size => _maxPages * PageSize;

    /// <summary>Gets the number of bytes that fit into the unused pages.</summary>
    public int Room => Math.Max(0, _maxPages - _pages.Count) * PageSize;

    /// <summary>Gets how many bytes of a write go into the last page: all that exceed whole pages, or none.</summary>
    public int RoomInLastPage(long length) =>
        _pages is [.., var last] && length % PageSize <= last.Room ? (int)(length % PageSize) : 0;

    /// <summary>Adds bytes, whether they have room or not.</summary>
    /// <param name="content">The bytes.</param>
    /// <param name="inLastPage">How many of them go into the last page.</param>
    /// <param name="isPacket">Whether each page is read by itself.</param>
    public void Add(ReadOnlyMemory<byte> content, int inLastPage = 0, bool isPacket = false)
    {
        if (Diversion is { } real)
        {
            real(content);
            return;
        }

        if (inLastPage > 0)
        {
            byte[] joined = [.. _pages[^1].Content.Span, .. content.Span[..inLastPage]];
            _pages[^1] = new Page(joined, _pages[^1].Room - inLastPage, IsPacket: false);
        }

        for (var at = inLastPage; at < content.Length; at += PageSize)
        {
            var part = content.Slice(at, Math.Min(PageSize, content.Length - at));
            _pages.Add(new Page(part, isPacket ? 0 : PageSize - part.Length, isPacket));
        }

        Available += content.Length;
        Notify(POLLIN);
    }

    /// <summary>Gets the next bytes, at most up to the end of a packet.</summary>
    public byte[] Peek(long most)
    {
        var (content, taken) = (new byte[Math.Min(most, Available)], 0);
        foreach (var page in _pages)
        {
            var part = page.Content.Span[..Math.Min(page.Content.Length, content.Length - taken)];
            part.CopyTo(content.AsSpan(taken));
            taken += part.Length;
            if (taken == content.Length) break;
            if (page.IsPacket) return content[..taken];
        }

        return content;
    }

    /// <summary>Removes bytes that have been read, and the rest of their packet.</summary>
    public void Remove(int count)
    {
        var (wasFull, pages) = (Room == 0, 0);
        for (; count > 0 && (count >= _pages[pages].Content.Length || _pages[pages].IsPacket); pages++)
            (count, Available) = (count - _pages[pages].Content.Length, Available - _pages[pages].Content.Length);
        _pages.RemoveRange(0, pages);
        if (count > 0)
            (_pages[0], Available) = (_pages[0] with { Content = _pages[0].Content[count..] }, Available - count);
        if (wasFull && Room > 0) Notify(POLLOUT);
    }

    /// <summary>Answers <c>F_SETPIPE_SZ</c>.</summary>
    public long Resize(ProgramThread thread, uint size)
    {
        if (size > 1 << 30) return -EINVAL;
        var rounded = (int)BitOperations.RoundUpToPowerOf2(Math.Max(size, PageSize));
        if (rounded > Math.Max(Size, UsualMaxSize) && !Ipc.Rights.IsRoot(thread)) return -EPERM;
        if (rounded / PageSize < _pages.Count) return -EBUSY;
        _maxPages = rounded / PageSize;
        Notify(POLLOUT);
        return Size;
    }

    /// <summary>Tells the ends what may have become possible.</summary>
    public void Notify(Readiness change)
    {
        foreach (var end in Ends)
        {
            if (change == POLLIN ? end.Reads : change != POLLOUT || end.Writes) end.Notify(change);
        }
    }

    private bool HasUser(Predicate<PipeEnd> isMeant)
    {
        if (Ends.Exists(isMeant)) return true;
        foreach (var opener in Openers)
        {
            if (opener.Thread.IsStillIn(opener.Wait) && isMeant(opener.End)) return true;
        }

        return false;
    }

    /// <summary>The unread bytes of a page, and how many more a write can add.</summary>
    private readonly record struct Page(ReadOnlyMemory<byte> Content, int Room, bool IsPacket);
}

/// <summary>A thread that opens a named pipe.</summary>
/// <param name="Thread">The thread.</param>
/// <param name="Wait">Tells this wait from its others.</param>
/// <param name="End">What it will get.</param>
internal sealed record PipeOpener(ProgramThread Thread, int Wait, PipeEnd End);

/// <summary>An end of a pipe. Scripts open a named one for both directions, to keep it alive.</summary>
internal sealed class PipeEnd : OpenFile
{
    /// <summary>How often the pipe had been opened before, unless the other end was there.</summary>
    private readonly (int Readers, int Writers) _before;

    /// <summary>Creates an end that is not <see cref="Attach"/>ed yet.</summary>
    /// <param name="machine">The machine on which it is opened.</param>
    /// <param name="pipe">The pipe.</param>
    /// <param name="flags">The flags of <c>open</c>.</param>
    public PipeEnd(Machine machine, Pipe pipe, int flags)
        : base(machine)
    {
        (Pipe, Access, IsNonblocking) = (pipe, flags & O_ACCMODE, (flags & O_NONBLOCK) != 0);
        _before = (pipe.HasReader ? -1 : pipe.Opened.Readers, pipe.HasWriter ? -1 : pipe.Opened.Writers);
        pipe.Opened = (pipe.Opened.Readers + (Reads ? 1 : 0), pipe.Opened.Writers + (Writes ? 1 : 0));
    }

    public Pipe Pipe { get; }

    public int Access { get; }

    public bool Reads => Access != O_WRONLY;

    public bool Writes => Access != O_RDONLY;

    /// <summary>Gets or sets whether what it writes is read in the same pieces (<c>O_DIRECT</c>).</summary>
    public bool WritesPackets { get; set; }

    /// <summary>Gets whether the other end has been open since this one was created.</summary>
    public bool HasMetOtherEnd =>
        Reads ? _before.Writers != Pipe.Opened.Writers : _before.Readers != Pipe.Opened.Readers;

    public override bool IsStream => true;

    public override ulong Number => Pipe.Number ??= base.Number;

    public override int Available => Pipe.Available;

    public override Readiness Readiness =>
        (Reads && Pipe.Available > 0 ? POLLIN : 0) | (Reads && !Pipe.HasWriter && HasMetOtherEnd ? POLLHUP : 0)
        | (Writes && Pipe.Room > 0 ? POLLOUT : 0) | (Writes && !Pipe.HasReader ? POLLERR : 0);

    /// <summary>Makes it one of the open ends.</summary>
    public PipeEnd Attach()
    {
        Pipe.Ends.Add(this);
        return this;
    }

    public override long Read(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags)
    {
        if (!Reads) return -EBADF;
        if (Length(memory) == 0) return 0;
        if (Pipe.Available == 0) return Pipe.HasWriter ? -EAGAIN : 0;
        var content = Pipe.Peek(Length(memory));
        if (!thread.Tracee.Scatter(memory, content)) return -EFAULT;
        if (!flags.HasFlag(MSG_PEEK)) Pipe.Remove(content.Length);
        return content.Length;
    }

    public override long Write(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags)
    {
        if (!Writes) return -EBADF;
        if (Length(memory) == 0) return 0;
        if (!Pipe.HasReader) return BreakPipe(thread, flags);
        var inLastPage = Pipe.RoomInLastPage(Length(memory));
        var content = new byte[Math.Min(Length(memory), inLastPage + Pipe.Room)];
        if (content.Length == 0) return -EAGAIN;
        if (thread.Tracee.Gather(memory, content) < content.Length) return -EFAULT;
        Machine.Log.Add(content);
        Pipe.Add(content, inLastPage, WritesPackets);
        return content.Length;
    }

    protected override void Close()
    {
        Pipe.Ends.Remove(this);
        if (Pipe.HasReader != Pipe.HasWriter) Pipe.Notify(Readiness.Always);
    }
}
