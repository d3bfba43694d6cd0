using System.Runtime.InteropServices;
using Faultline.Programs.Calls;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;

namespace Faultline.Programs.Ipc;

/// <summary>A message queue of POSIX (<c>mq_overview(7)</c>), and the calls on it.</summary>
/// <param name="rights">Who may open it.</param>
/// <param name="capacity">The number of messages that it holds.</param>
/// <param name="maxMessage">The size of the largest message.</param>
internal sealed class NamedQueue(Rights rights, long capacity, long maxMessage)
{
    /// <summary>The sizes that Linux has by default, and the largest ones that root may ask for.</summary>
    private static readonly Attributes Usual = new(0, 10, 8192), Largest = new(0, 65_536, 16 << 20);

    private const int MaxName = 255;

    private readonly Rights _rights = rights;
    private readonly long _capacity = capacity, _maxMessage = maxMessage;
    private readonly List<(uint Priority, byte[] Content)> _messages = [];
    private readonly List<OpenQueue> _users = [];

    public static Answer Open(ProgramThread thread)
    {
        (ulong address, int flags, int mode, ulong wishes) = thread.Arguments;
        var (queues, name, access) =
            (thread.Process.Host.Ipc.Queues, thread.Tracee.ReadText(address), flags & O_ACCMODE);
        if (CheckName(name) is var error and < 0) return error;
        if (queues.TryGetValue(name, out var queue))
        {
            if ((~flags & (O_CREAT | O_EXCL)) == 0) return -EEXIST;
            if (access == O_ACCMODE) return -EINVAL;
            var wanted = (access == O_WRONLY ? 0 : Rights.Read) | (access == O_RDONLY ? 0 : Rights.Write);
            if (!queue._rights.Allow(thread, wanted)) return -EACCES;
        }
        else
        {
            if ((flags & O_CREAT) == 0) return -ENOENT;
            var size = wishes == 0 ? Usual : thread.Tracee.Read<Attributes>(wishes);
            var most = Rights.IsRoot(thread) ? Largest : Usual;
            if (size.Capacity <= 0 || size.Capacity > most.Capacity) return -EINVAL;
            if (size.MaxMessage <= 0 || size.MaxMessage > most.MaxMessage) return -EINVAL;
            var mask = (int)thread.Ask(SystemCall.umask, 0);
            _ = thread.Ask(SystemCall.umask, mask);
            queues[name] = queue = new NamedQueue(Rights.For(thread, 0, mode & ~mask), size.Capacity, size.MaxMessage);
        }

        return thread.OpenStandIn(flags | O_CLOEXEC, new OpenQueue(thread.Machine, queue, access));
    }

    public static Answer Unlink(ProgramThread thread)
    {
        var (queues, name) = (thread.Process.Host.Ipc.Queues, thread.Tracee.ReadText(thread.Arguments[0]));
        if (CheckName(name) is var error and < 0) return error;
        if (!queues.TryGetValue(name, out var queue)) return -ENOENT;
        return queue._rights.BelongTo(thread) && queues.Remove(name) ? 0 : -EACCES;
    }

    public static Answer Send(ProgramThread thread)
    {
        (int fd, ulong address, ulong length, uint priority, ulong timeout) = thread.Arguments;
        var limit = TimeLimit.Read(thread, timeout);
        if (limit.Error != 0) return -limit.Error;
        if (priority >= MQ_PRIO_MAX) return -EINVAL;
        if (thread.FileAt(fd) is not OpenQueue { Access: not O_RDONLY, Queue: var queue } file) return -EBADF;
        if (length > (ulong)queue._maxMessage) return -EMSGSIZE;
        var content = new byte[length];
        if (thread.Tracee.Read(address, content) < content.Length) return -EFAULT;
        if (queue._messages.Count == queue._capacity) return Await(thread, file, limit);
        thread.Machine.Log.Add(content);
        queue._messages.Insert(
            queue._messages.FindLastIndex(other => other.Priority >= priority) + 1, (priority, content));
        queue._users.ForEach(static user => user.Notify(POLLIN));
        return 0;
    }

    public static Answer Receive(ProgramThread thread)
    {
        (int fd, ulong address, ulong room, ulong priorityAddress, ulong timeout) = thread.Arguments;
        var limit = TimeLimit.Read(thread, timeout);
        if (limit.Error != 0) return -limit.Error;
        if (thread.FileAt(fd) is not OpenQueue { Access: not O_WRONLY, Queue: var queue } file) return -EBADF;
        if (room < (ulong)queue._maxMessage) return -EMSGSIZE;
        if (queue._messages is not [var (priority, content), ..]) return Await(thread, file, limit);
        queue._messages.RemoveAt(0);
        queue._users.ForEach(static user => user.Notify(POLLOUT));
        thread.Tracee.Write(priorityAddress, priority);
        return thread.Tracee.Write(address, content) ? content.Length : -EFAULT;
    }

    public static Answer GetAndSetAttributes(ProgramThread thread)
    {
        (int fd, ulong wishes, ulong former) = thread.Arguments;
        var flags = thread.Tracee.Read<long>(wishes);
        if ((flags & ~O_NONBLOCK) != 0) return -EINVAL;
        if (thread.Process.Files[fd] is not OpenQueue { Queue: var queue } file) return -EBADF;
        var before = file.IsNonblocking ? O_NONBLOCK : 0;
        thread.Tracee.Write(former, new Attributes(before, queue._capacity, queue._maxMessage, queue._messages.Count));
        if (wishes == 0) return 0;
        file.IsNonblocking = flags != 0;
        return thread.Ask(SystemCall.fcntl, fd, F_SETFL, flags);
    }

    private static long CheckName(string name) =>
        name.Length == 0 ? -ENOENT
        : name is "." or ".." || name.Contains('/', StringComparison.Ordinal) ? -EACCES
        : name.Length > MaxName ? -ENAMETOOLONG
        : 0;

    private static Answer Await(ProgramThread thread, OpenQueue file, TimeLimit date)
    {
        var limit = date.UntilDate(thread.Clock);
        return file.IsNonblocking ? -EAGAIN : limit.HasPassed(thread) ? -ETIMEDOUT : limit.Wait(thread, file);
    }

    /// <summary>The kernel's <c>mq_attr</c>.</summary>
    [StructLayout(LayoutKind.Sequential, Size = 64)]
    private readonly record struct Attributes(long Flags, long Capacity, long MaxMessage, long Count = 0);

    /// <summary>A queue as one call of <c>mq_open</c> has opened it.</summary>
    private sealed class OpenQueue : OpenFile
    {
        public OpenQueue(Machine machine, NamedQueue queue, int access)
            : base(machine)
        {
            (Queue, Access) = (queue, access);
            queue._users.Add(this);
        }

        public NamedQueue Queue { get; }

        public int Access { get; }

        public override Readiness Readiness => (Queue._messages.Count > 0 ? POLLIN : Readiness.Nothing)
            | (Queue._messages.Count < Queue._capacity ? POLLOUT : Readiness.Nothing);

        protected override void Close() => Queue._users.Remove(this);
    }
}
