using System.Runtime.InteropServices;
using Faultline.Programs.Machines;

namespace Faultline.Programs.Ipc;

/// <summary>A message queue of System V, and the calls on it.</summary>
internal sealed class MessageQueue : KeyedObject
{
    /// <summary>The limits that Linux has by default.</summary>
    private const int MaxMessage = 8192, UsualCapacity = 16_384;

    /// <summary>Where the kernel's <c>msqid64_ds</c> has the capacity.</summary>
    private const ulong CapacityAt = 88;

    /// <summary>Each begins with its type, as in the program's memory.</summary>
    private readonly List<byte[]> _messages = [];
    private long _capacity = UsualCapacity;
    private long _bytes;
    private (long Time, int Process) _sent;
    private (long Time, int Process) _received;

    public static Answer Msgget(ProgramThread thread)
    {
        (int key, int flags) = thread.Arguments;
        return thread.Process.Host.Ipc.Messages.Get(thread, key, flags, static () => new MessageQueue());
    }

    public static Answer Msgsnd(ProgramThread thread)
    {
        (int number, ulong address, ulong length, int flags) = thread.Arguments;
        if (length > MaxMessage) return -EINVAL;
        var message = new byte[sizeof(long) + length];
        if (thread.Tracee.Read(address, message) < message.Length) return -EFAULT;
        if (TypeOf(message) < 1 || thread.Process.Host.Ipc.Messages[number] is not { } queue) return -EINVAL;
        if (!queue.Rights.Allow(thread, Rights.Write)) return -EACCES;
        if (queue._bytes + (long)length > queue._capacity || queue._messages.Count >= queue._capacity)
            return (flags & IPC_NOWAIT) != 0 ? -EAGAIN : queue.Await(thread);
        thread.Machine.Log.Add(message);
        queue._messages.Add(message);
        (queue._bytes, queue._sent) = (queue._bytes + (long)length, (Now(thread), thread.Process.OwnId));
        queue.WakeAll();
        return 0;
    }

    public static Answer Msgrcv(ProgramThread thread)
    {
        (int number, ulong address, ulong room, ulong type, int flags) = thread.Arguments;
        if ((long)room < 0 || thread.Process.Host.Ipc.Messages[number] is not { } queue) return -EINVAL;
        if ((flags & MSG_COPY) != 0)
        {
            thread.Differs("MSG_COPY", "fails with ENOSYS");
            return -ENOSYS;
        }

        if (!queue.Rights.Allow(thread, Rights.Read)) return -EACCES;
        if (queue.Find((long)type, isOther: (flags & MSG_EXCEPT) != 0) is not { } message)
            return (flags & IPC_NOWAIT) != 0 ? -ENOMSG : queue.Await(thread);
        var length = message.Length - sizeof(long);
        if (length > (long)room && (flags & MSG_NOERROR) == 0) return -E2BIG;
        queue._messages.Remove(message);
        (queue._bytes, queue._received) = (queue._bytes - length, (Now(thread), thread.Process.OwnId));
        queue.WakeAll();
        length = (int)Math.Min(length, (long)room);
        return thread.Tracee.Write(address, message.AsSpan(0, sizeof(long) + length)) ? length : -EFAULT;
    }

    public static unsafe Answer Msgctl(ProgramThread thread)
    {
        (int number, int command, ulong address) = thread.Arguments;
        var queues = thread.Process.Host.Ipc.Messages;
        if (command != IPC_STAT) return queues.Control(thread, number, command, address);
        if (queues[number] is not { } queue) return -EINVAL;
        if (!queue.Rights.Allow(thread, Rights.Read)) return -EACCES;
        long[] rest =
        [
            queue._sent.Time, queue._received.Time, queue.Changed, queue._bytes, queue._messages.Count, queue._capacity,
            (uint)queue._sent.Process | ((long)queue._received.Process << 32), 0, 0,
        ];
        thread.Tracee.Write(address, queue.Rights);
        return thread.Tracee.Write(address + (ulong)sizeof(Rights), MemoryMarshal.AsBytes<long>(rest)) ? 0 : -EFAULT;
    }

    public override long Set(ProgramThread thread, ulong address)
    {
        var capacity = thread.Tracee.Read<long>(address + CapacityAt);
        if (capacity > UsualCapacity && !Rights.IsRoot(thread)) return -EPERM;
        if (base.Set(thread, address) is var error and < 0) return error;
        _capacity = capacity;
        WakeAll();
        return 0;
    }

    private static long TypeOf(byte[] message) => BitConverter.ToInt64(message);

    /// <summary>0 means the first message, and less the lowest type up to that amount.</summary>
    private byte[]? Find(long type, bool isOther) => type < 0
        ? _messages.Where(message => -TypeOf(message) >= type).MinBy(TypeOf)
        : _messages.Find(message => type == 0 || (TypeOf(message) == type) != isOther);

    private Answer Await(ProgramThread thread)
    {
        AddWaiter(thread);
        return thread.Wait(RunState.AwaitsFile);
    }

    private void WakeAll()
    {
        foreach (var waiter in Waiters) waiter.Wake(RunState.AwaitsFile);
    }
}
