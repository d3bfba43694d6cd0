using System.Runtime.InteropServices;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sandboxes.Emulation;

/// <summary>The shared memory of System V, with keys and numbers of the sandbox's own. PostgreSQL needs it.</summary>
/// <remarks>Each real segment has no key and is removed at once. It lives while the tracer has it attached, so none is ever left.</remarks>
internal sealed class Segments : IDisposable
{
    private const int OwnersOnly = 0b110_000_000;

    /// <summary>Where the kernel's <c>shmid_ds</c> has the owner and the number of processes that use the segment.</summary>
    private const ulong OwnerAt = 4;
    private const ulong UsersAt = 88;

    private readonly List<Segment?> _segments = [];

    /// <summary>Gets the kernel's numbers of the segments.</summary>
    public IEnumerable<long> Real => _segments.OfType<Segment>().Select(static segment => segment.Real);

    public long Shmget(KernelCall call)
    {
        (int key, ulong size, int flags) = call.Arguments;
        if (key != IPC_PRIVATE && _segments.FindIndex(segment => segment?.Key == key) is var number and >= 0)
            return (flags & (IPC_CREAT | IPC_EXCL)) == (IPC_CREAT | IPC_EXCL) ? -EEXIST : number;
        if (key != IPC_PRIVATE && (flags & IPC_CREAT) == 0) return -ENOENT;
        if (Create(key, size) is not { } created) return -Marshal.GetLastSystemError();
        _segments.Add(created);
        return _segments.Count - 1;
    }

    /// <summary>Replaces each segment by an empty one, because it belongs to the run of which this is a copy.</summary>
    public void Renew()
    {
        for (var number = 0; number < _segments.Count; number++)
            if (_segments[number] is var (key, real, size, _, _))
                _segments[number] = Create(key, size) is { } own ? own with { Former = real } : null;
    }

    /// <summary>Gets the kernel's number of the segment that has replaced another; -1 for none.</summary>
    public long InPlaceOf(long former) => _segments.Find(segment => segment?.Former == former)?.Real ?? -1;

    public long Shmat(KernelCall call, AddressSpace addresses)
    {
        (int id, ulong address) = call.Arguments;
        if (Translate(call, id) is not { } segment) return -EINVAL;
        return address == 0 ? addresses.Place(call, argument: 1, segment.Size) : call.Run();
    }

    public long Shmctl(KernelCall call, Identity identity)
    {
        (int id, int command, ulong state) = call.Arguments;
        if (Translate(call, id) is null) return -EINVAL;
        if (command == IPC_RMID) Release(id);
        if (command != IPC_STAT) return 0;
        var result = call.Run();
        call.Tracee.Write(state + OwnerAt, identity.Owner.User);
        call.Tracee.Write(state + UsersAt, call.Tracee.Read<long>(state + UsersAt) - 1);
        return result;
    }

    public void Dispose()
    {
        for (var number = 0; number < _segments.Count; number++) Release(number);
    }

    private static Segment? Create(int key, ulong size)
    {
        var real = Libc.Call(SystemCall.shmget, IPC_PRIVATE, (long)size, IPC_CREAT | OwnersOnly);
        if (real < 0) return null;
        var segment = new Segment(key, real, size, Libc.Call(SystemCall.shmat, real));
        _ = Libc.Call(SystemCall.shmctl, real, IPC_RMID);
        return segment;
    }

    /// <summary>Finds a segment, and gives the call the kernel's number for it.</summary>
    private Segment? Translate(KernelCall call, int id)
    {
        var segment = _segments.ElementAtOrDefault(id);
        if (segment is not null) call.Arguments[0] = (ulong)segment.Real;
        return segment;
    }

    private void Release(int number)
    {
        if (_segments[number] is { } segment) _ = Libc.Call(SystemCall.shmdt, segment.Address);
        _segments[number] = null;
    }

    /// <summary>A segment with the program's key, the kernel's number, its size, and its address in the tracer.</summary>
    private sealed record Segment(int Key, long Real, ulong Size, long Address, long Former = -1);
}
