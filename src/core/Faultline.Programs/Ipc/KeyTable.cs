using Faultline.Programs.Machines;

namespace Faultline.Programs.Ipc;

/// <summary>What the processes of a host share by key or by name, and wait for.</summary>
/// <remarks>
/// All of it is simulated. The kernel's own would show real times, and without namespaces all hosts would share it.
/// </remarks>
internal sealed class HostIpc
{
    public KeyTable<SemaphoreSet> Semaphores { get; } = new();

    public KeyTable<MessageQueue> Messages { get; } = new();

    /// <summary>Gets the queues of POSIX, by name.</summary>
    public Dictionary<string, NamedQueue> Queues { get; } = [];
}

/// <summary>The objects of System V of one kind. No number is given twice.</summary>
internal sealed class KeyTable<T>
    where T : KeyedObject
{
    /// <summary>As many as Linux allows by default.</summary>
    private const int MaxObjects = 32_000;

    private readonly Dictionary<int, T> _objects = [];
    private readonly Dictionary<int, int> _numbers = [];
    private int _created;

    /// <summary>Gets the object with a number; null if there is none.</summary>
    public T? this[int number] => _objects.GetValueOrDefault(number);

    /// <summary>Finds or creates the object with a key, as <c>semget</c> and <c>msgget</c> do.</summary>
    /// <param name="thread">Who asks.</param>
    /// <param name="key">The key.</param>
    /// <param name="flags">The flags and the mode.</param>
    /// <param name="create">Gets a new object; null if the program's wishes are invalid.</param>
    /// <returns>Its number, or a negative error number.</returns>
    public int Get(ProgramThread thread, int key, int flags, Func<T?> create)
    {
        if (_numbers.TryGetValue(key, out var number))
        {
            if ((~flags & (IPC_CREAT | IPC_EXCL)) == 0) return -EEXIST;
            var wanted = (flags | (flags >> 3) | (flags >> 6)) & (Rights.Read | Rights.Write);
            return _objects[number].Rights.Allow(thread, wanted) ? number : -EACCES;
        }

        if (key != IPC_PRIVATE && (flags & IPC_CREAT) == 0) return -ENOENT;
        if (create() is not { } created) return -EINVAL;
        if (_objects.Count == MaxObjects) return -ENOSPC;
        (created.Rights, created.Changed) = (Rights.For(thread, key, flags), KeyedObject.Now(thread));
        if (key != IPC_PRIVATE) _numbers[key] = _created;
        _objects[_created] = created;
        return _created++;
    }

    /// <summary>Answers <c>IPC_RMID</c> and <c>IPC_SET</c>, and refuses the commands that list all objects.</summary>
    public long Control(ProgramThread thread, int number, int command, ulong address)
    {
        if (command is not (IPC_RMID or IPC_SET))
        {
            thread.Differs(FormattableString.Invariant($"command {command} of {thread.Call}"), "fails with EINVAL");
            return -EINVAL;
        }

        if (this[number] is not { } found) return -EINVAL;
        if (!found.Rights.BelongTo(thread)) return -EPERM;
        if (command == IPC_SET) return found.Set(thread, address);
        _numbers.Remove(found.Rights.Key);
        _objects.Remove(number);
        foreach (var waiter in found.Waiters) waiter.Complete(-EIDRM);
        return 0;
    }
}

/// <summary>A set of semaphores or a queue of System V.</summary>
internal abstract class KeyedObject
{
    private readonly List<(ProgramThread Thread, int Wait)> _waiters = [];

    public Rights Rights { get; set; }

    /// <summary>Gets or sets when its settings were changed last, in seconds since 1970.</summary>
    public long Changed { get; set; }

    /// <summary>Gets the threads that wait for it, in the order in which they came.</summary>
    public ProgramThread[] Waiters
    {
        get
        {
            _waiters.RemoveAll(static waiter => !waiter.Thread.IsStillIn(waiter.Wait));
            return [.. _waiters.Select(static waiter => waiter.Thread)];
        }
    }

    /// <summary>Gets the date on a thread's host, in seconds since 1970.</summary>
    public static long Now(ProgramThread thread) => thread.Clock.Date / Machine.Second;

    /// <summary>Adds a thread that is about to wait.</summary>
    public void AddWaiter(ProgramThread thread)
    {
        if (thread.IsFirstTry) _waiters.Add((thread, thread.Waits));
    }

    /// <summary>Answers <c>IPC_SET</c>.</summary>
    public virtual long Set(ProgramThread thread, ulong address)
    {
        if (!thread.Tracee.TryRead(address, out Rights given)) return -EFAULT;
        (Rights, Changed) = (Rights.With(given), Now(thread));
        return 0;
    }
}
