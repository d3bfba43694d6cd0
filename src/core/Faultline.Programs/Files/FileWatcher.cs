using System.Runtime.InteropServices;
using System.Text;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes.Tables;
using Faultline.Programs.Tracing;
using Microsoft.Win32.SafeHandles;

namespace Faultline.Programs.Files;

/// <summary>
/// Learns from the kernel what happens to the files of a host, and tells each <see cref="WatchList"/>.
/// </summary>
/// <remarks>
/// The tracer has one real <c>inotify</c> for all of them, so it can look without the help of a program.
/// </remarks>
internal sealed unsafe class FileWatcher : IDisposable
{
    private const int MaxAtOnce = 4096;

    private readonly List<Watch> _watches = [];

    /// <summary>The events that have been read from the kernel, and not passed on yet.</summary>
    private readonly List<(WatchEvent Head, byte[] Name)> _fetched = [];

    private SafeFileHandle? _real;

    /// <summary>The kernel numbers renamings for the whole machine. The two events of one follow each other.</summary>
    private (uint Real, uint Own) _renaming;

    /// <summary>Forgets the kernel's side, which belongs to the run of which this is a copy.</summary>
    public void LetGo() => _real = null;

    /// <summary>Adds a watch, or changes the one that a list has for a file.</summary>
    /// <returns>Its number in the list, or a negative error number.</returns>
    public long Add(WatchList list, SafeFileHandle file, WatchedFile known, uint mask)
    {
        Collect();
        var real = AddReal(file, mask);
        if (real < 0) return real;
        var watch = _watches.Find(watch => watch.List == list && watch.Real == real);
        if (watch is not null && (mask & IN_MASK_CREATE) != 0) return -EEXIST;
        if (watch is null) _watches.Add(watch = new Watch(list, list.CountWatch(), known) { Real = real });
        watch.Mask = (mask & IN_MASK_ADD) != 0 ? watch.Mask | mask : mask;
        return watch.Number;
    }

    /// <summary>Watches the files of a restored sandbox. <see cref="Discard"/> must follow the restore.</summary>
    /// <param name="open">Opens the place of a file; null if it is gone.</param>
    /// <exception cref="IOException">A file cannot be watched.</exception>
    public void WatchAgain(Func<WatchedFile, SafeFileHandle?> open)
    {
        var numbers = new Dictionary<int, int>();
        foreach (var watch in _watches)
        {
            if (_fetched.Exists(one => one.Head.Watch == watch.Real && one.Head.Mask == IN_IGNORED)) continue;
            using var file = open(watch.File);
            var real = numbers[watch.Real] = file is null ? -ENOENT : AddReal(file, watch.Mask);
            if (real < 0) throw new IOException($"{watch.File.Path} cannot be watched again");
        }

        // A watch that has ended gets a number that the kernel will not give out.
        int Renumber(int former) => former < 0 ? former : numbers.GetValueOrDefault(former, ~former);
        foreach (var watch in _watches) watch.Real = Renumber(watch.Real);
        foreach (ref var one in CollectionsMarshal.AsSpan(_fetched))
            one.Head = one.Head with { Watch = Renumber(one.Head.Watch) };
    }

    /// <summary>Removes a watch.</summary>
    /// <returns>Whether the list had it.</returns>
    public bool Remove(WatchList list, int number)
    {
        Collect();
        if (_watches.Find(watch => watch.List == list && watch.Number == number) is not { } found) return false;
        End(found);
        return true;
    }

    /// <summary>Removes all watches of a list.</summary>
    public void Remove(WatchList list) => _watches.FindAll(watch => watch.List == list).ForEach(End);

    /// <summary>Passes on what has happened since the last time.</summary>
    public void Collect()
    {
        Fetch();
        if (_fetched.Count == 0) return;
        var events = _fetched.ToArray();
        _fetched.Clear();
        foreach (var (head, name) in events) Tell(head, name);
    }

    /// <summary>Takes the kernel's events, and keeps them for <see cref="Collect"/>. That wakes no thread.</summary>
    public void Fetch() => Read(isOfPrograms: true);

    /// <summary>Drops the events that the simulator has caused since the last <see cref="Fetch"/>.</summary>
    public void Discard() => Read(isOfPrograms: false);

    /// <summary>Lets the simulator use files, of which programs learn nothing.</summary>
    public void Hide(Action use)
    {
        Fetch();
        use();
        Discard();
    }

    public void Dispose()
    {
        _watches.Clear();
        _real?.Dispose();
    }

    /// <returns>The kernel's number of the watch, or a negative error number.</returns>
    private int AddReal(SafeFileHandle file, uint mask)
    {
        if (_real is null)
        {
            var descriptor = Libc.Call(SystemCall.inotify_init1, O_NONBLOCK | O_CLOEXEC);
            _real = descriptor >= 0
                ? new SafeFileHandle((nint)descriptor, ownsHandle: true)
                : throw new ProgramException("no more files can be watched: raise fs.inotify.max_user_instances");
        }

        // IN_UNMOUNT comes in any case, and the kernel refuses an empty mask.
        var wanted = (mask & (IN_ALL_EVENTS | IN_ONLYDIR | IN_EXCL_UNLINK)) | IN_MASK_ADD | IN_UNMOUNT;
        fixed (byte* link = Encoding.UTF8.GetBytes(FormattableString.Invariant($"/proc/self/fd/{file.Number}\0")))
            return (int)OwnCalls.Try(SystemCall.inotify_add_watch, _real.Number, (long)link, wanted);
    }

    private void Read(bool isOfPrograms)
    {
        if (_watches.Count == 0 || _real is null) return;
        var buffer = stackalloc byte[MaxAtOnce];
        while (Libc.Call(SystemCall.read, _real.DangerousGetHandle(), (long)buffer, MaxAtOnce) is var length and > 0)
        {
            for (var rest = new ReadOnlySpan<byte>(buffer, (int)length); !rest.IsEmpty;)
            {
                var head = MemoryMarshal.Read<WatchEvent>(rest);
                if (isOfPrograms || (head.Mask & IN_IGNORED) != 0)
                    _fetched.Add((head, rest.Slice(sizeof(WatchEvent), head.Length).ToArray()));
                rest = rest[(sizeof(WatchEvent) + head.Length)..];
            }
        }
    }

    private void Tell(WatchEvent head, ReadOnlySpan<byte> name)
    {
        if (head.Cookie != 0 && head.Cookie != _renaming.Real) _renaming = (head.Cookie, _renaming.Own + 1);
        var cookie = head.Cookie == 0 ? 0 : _renaming.Own;
        foreach (var watch in _watches.FindAll(watch => watch.Real == head.Watch || head.Mask == IN_Q_OVERFLOW))
        {
            var isWanted = (head.Mask & ((watch.Mask & IN_ALL_EVENTS) | IN_UNMOUNT)) != 0;
            if (isWanted) watch.List.Add(head with { Watch = watch.Number, Cookie = cookie }, name);
            if (head.Mask == IN_Q_OVERFLOW) watch.List.Add(head, []);
            if ((head.Mask & IN_IGNORED) != 0 || (isWanted && (watch.Mask & IN_ONESHOT) != 0)) End(watch);
        }
    }

    private void End(Watch watch)
    {
        _watches.Remove(watch);
        watch.List.Add(new WatchEvent(watch.Number, IN_IGNORED, 0, 0), []);
        if (_real is not null && !_watches.Exists(other => other.Real == watch.Real))
            _ = Libc.Call(SystemCall.inotify_rm_watch, _real.DangerousGetHandle(), watch.Real);
    }

    /// <summary>A watched file, with its number in its list and its number in the kernel.</summary>
    private sealed class Watch(WatchList list, int number, WatchedFile file)
    {
        public WatchList List { get; } = list;

        public int Number { get; } = number;

        public WatchedFile File { get; } = file;

        public int Real { get; set; }

        public uint Mask { get; set; }
    }
}

/// <summary>Identifies a watched file. To hold it open would delay the event of its removal.</summary>
/// <param name="Path">Its path without links when the watch began.</param>
/// <param name="Inode">The file, which may have been renamed or removed since.</param>
internal sealed record WatchedFile(string Path, Inode Inode);

/// <summary>A program's own <c>inotify</c>: the events of its watches that it has not read yet.</summary>
/// <param name="machine">The machine on which it was opened.</param>
/// <param name="watcher">Has the watches.</param>
internal sealed class WatchList(Machine machine, FileWatcher watcher) : OpenFile(machine)
{
    private const int MaxEvents = 16_384;

    private readonly Queue<byte[]> _events = [];
    private byte[] _last = [];
    private int _watches;

    public override Readiness Readiness => _events.Count > 0 ? POLLIN : Readiness.Nothing;

    public override int Available
    {
        get
        {
            watcher.Collect();
            return _events.Sum(static bytes => bytes.Length);
        }
    }

    /// <summary>Gets the number for a new watch.</summary>
    public int CountWatch() => ++_watches;

    /// <summary>Adds an event, unless the last unread one is the same.</summary>
    public void Add(WatchEvent head, ReadOnlySpan<byte> name)
    {
        var isFull = _events.Count >= MaxEvents;
        if (isFull) head = new WatchEvent(-1, IN_Q_OVERFLOW, 0, 0);
        byte[] bytes = [.. MemoryMarshal.AsBytes(new ReadOnlySpan<WatchEvent>(in head)), .. name[..head.Length]];
        if (_events.Count > 0 && bytes.AsSpan().SequenceEqual(_last)) return;
        _events.Enqueue(_last = bytes);
        Notify();
    }

    public override long Read(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags)
    {
        watcher.Collect();
        if (_events.Count == 0) return -EAGAIN;
        var (room, content) = (Length(memory), new List<byte>());
        while (_events.TryPeek(out var next) && content.Count + next.Length <= room)
            content.AddRange(_events.Dequeue());
        Machine.Log.Add(CollectionsMarshal.AsSpan(content));
        return content.Count == 0 ? -EINVAL : Give(thread, memory, CollectionsMarshal.AsSpan(content));
    }

    public override long Write(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags) => -EBADF;

    protected override void Close() => watcher.Remove(this);
}

/// <summary>The kernel's <c>inotify_event</c>, after which a name of <paramref name="Length"/> bytes follows.</summary>
internal readonly record struct WatchEvent(int Watch, uint Mask, uint Cookie, int Length);
