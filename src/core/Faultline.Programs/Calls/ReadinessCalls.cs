using System.Numerics;
using System.Runtime.InteropServices;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;

namespace Faultline.Programs.Calls;

/// <summary>Calls that wait until one of several files is ready.</summary>
internal static class ReadinessCalls
{
    private const int BitsInWord = 64;

    /// <summary>
    /// Up to these sizes nobody asks the kernel for the limits of the process, which would take time.
    /// </summary>
    private const int UsualEntries = 16, UsualBits = 1024;

    /// <summary>The events that count for each set of <c>select</c>.</summary>
    private static readonly uint[] EventsOfSets =
        [(uint)(POLLIN | Readiness.Always), (uint)(POLLOUT | POLLERR), EPOLLPRI];

    public static Answer EpollCreate(ProgramThread thread) => thread.Open(() => new ReadinessList(thread.Machine));

    public static Answer EpollCtl(ProgramThread thread)
    {
        (int epoll, int operation, int fd, ulong address) = thread.Arguments;
        var given = operation == EPOLL_CTL_DEL ? default(EpollEvent) : EpollEvent.Read(thread.Tracee, address);
        if (given is not { } wanted) return -EFAULT;
        if (thread.Process.Files[fd] is not { } file) return RefuseRealFile(thread);
        if (thread.Process.Files[epoll] is not ReadinessList list) return thread.WrongKind(epoll, EINVAL);
        thread.Process.Host.RealFiles.Refresh(thread);
        return list.Control(operation, fd, file, wanted);
    }

    /// <summary>Answers <c>epoll_wait</c>, <c>epoll_pwait</c> and <c>epoll_pwait2</c>.</summary>
    public static Answer EpollWait(ProgramThread thread)
    {
        (int epoll, ulong events, int maxEvents, ulong timeout, ulong mask, ulong maskSize) = thread.Arguments;
        var limit = thread.Call == SystemCall.epoll_pwait2
            ? TimeLimit.Read(thread, timeout)
            : TimeLimit.OfMilliseconds((int)timeout);
        if (limit.Error != 0) return -limit.Error;
        if (thread.Call != SystemCall.epoll_wait && CheckMask(thread, mask, maskSize) is var error and < 0)
            return error;
        if (maxEvents <= 0 || maxEvents > int.MaxValue / EpollEvent.Size) return -EINVAL;
        if (thread.FileAt(epoll) is not ReadinessList list) return thread.WrongKind(epoll, EINVAL);
        if (limit.Duration == 0 && thread.Call == SystemCall.epoll_pwait) thread.Process.PolledList = epoll;
        thread.Process.Host.RealFiles.Refresh(thread);
        var found = list.Take(thread, events, maxEvents);
        return found != 0 || limit.HasPassed(thread) ? found : limit.Wait(thread, list);
    }

    /// <summary>Answers <c>poll</c> and <c>ppoll</c>.</summary>
    public static Answer Poll(ProgramThread thread)
    {
        (ulong fds, uint count, ulong timeout, ulong mask, ulong maskSize) = thread.Arguments;
        var isPlain = thread.Call == SystemCall.poll;
        var limit = isPlain ? TimeLimit.OfMilliseconds((int)timeout) : TimeLimit.Read(thread, timeout);
        if (limit.Error != 0) return -limit.Error;
        if (!isPlain && CheckMask(thread, mask, maskSize) is var error and < 0) return error;
        if (count > UsualEntries && count > thread.Process.Limits.OpenFiles.Soft) return -EINVAL;
        var entries = new PollEntry[count];
        var bytes = MemoryMarshal.AsBytes(entries.AsSpan());
        if (thread.Tracee.Read(fds, bytes) < bytes.Length) return -EFAULT;
        thread.Process.Host.RealFiles.Refresh(thread);
        var (ready, files) = (0, new List<OpenFile>());
        foreach (ref var entry in entries.AsSpan())
        {
            var events = entry.Descriptor < 0 ? 0 : EventsOf(thread, entry.Descriptor, files);
            entry = entry with { Found = (ushort)(events & (entry.Wanted | (uint)Readiness.Always | POLLNVAL)) };
            if (entry.Found != 0) ready++;
        }

        if (ready == 0 && !limit.HasPassed(thread)) return limit.Wait(thread, CollectionsMarshal.AsSpan(files));
        Interruptions.WriteRest(thread);
        return thread.Tracee.Write(fds, bytes) ? ready : -EFAULT;
    }

    /// <summary>Answers <c>select</c> and <c>pselect6</c>.</summary>
    public static Answer Select(ProgramThread thread)
    {
        (int count, ulong readable, ulong writable, ulong exceptional, ulong timeout, ulong masks) = thread.Arguments;
        ReadOnlySpan<ulong> addresses = [readable, writable, exceptional];
        var limit = TimeLimit.Read(thread, timeout, isInMicroseconds: thread.Call == SystemCall.select);
        if (limit.Error != 0) return -limit.Error;
        var (mask, maskSize) = thread.Call == SystemCall.select ? default : thread.Tracee.Read<(ulong, ulong)>(masks);
        if (CheckMask(thread, mask, maskSize) is var error and < 0) return error;
        if (count < 0) return -EINVAL;

        // Linux does not look behind the process's table of descriptors, so the sets may end there.
        if (count > UsualBits) count = Math.Min(count, TableSize(thread));
        thread.Process.Host.RealFiles.Refresh(thread);
        var words = (count + BitsInWord - 1) / BitsInWord;
        var (ready, files, sets) = (0, new List<OpenFile>(), new ulong[addresses.Length * words]);
        for (var set = 0; set < addresses.Length; set++)
        {
            var bits = sets.AsSpan(set * words, words);
            if (addresses[set] == 0) continue;
            if (thread.Tracee.Read(addresses[set], MemoryMarshal.AsBytes(bits)) < words * sizeof(ulong)) return -EFAULT;
            if (KeepReady(thread, bits, count, EventsOfSets[set], files) is not { } found) return -EBADF;
            ready += found;
        }

        if (ready == 0 && !limit.HasPassed(thread)) return limit.Wait(thread, CollectionsMarshal.AsSpan(files));
        Interruptions.WriteRest(thread);
        for (var set = 0; set < addresses.Length; set++)
        {
            var bytes = MemoryMarshal.AsBytes(sets.AsSpan(set * words, words));
            if (addresses[set] != 0 && !thread.Tracee.Write(addresses[set], bytes)) return -EFAULT;
        }

        return ready;
    }

    /// <summary>Clears the bits of the descriptors that are not ready.</summary>
    /// <returns>The number of the others; null if one is not open.</returns>
    private static int? KeepReady(ProgramThread thread, Span<ulong> bits, int count, uint wanted, List<OpenFile> files)
    {
        var ready = 0;
        for (var word = 0; word < bits.Length; word++)
        {
            for (var rest = bits[word]; rest != 0; rest &= rest - 1)
            {
                var bit = BitOperations.TrailingZeroCount(rest);
                var fd = (word * BitsInWord) + bit;
                var events = fd < count ? EventsOf(thread, fd, files) : 0;
                if (events == POLLNVAL && fd < TableSize(thread)) return null;
                if ((events & wanted) != 0) ready++;
                else bits[word] &= ~(1UL << bit);
            }
        }

        return ready;
    }

    /// <summary>Gets the events of a descriptor, and adds its file to those that can be awaited.</summary>
    private static uint EventsOf(ProgramThread thread, int descriptor, List<OpenFile> files)
    {
        if (thread.Process.Files[descriptor] is { } file)
        {
            files.Add(file);
            return PollEntry.EventsOf(file.Readiness);
        }

        // Files on disk are always ready.
        if (SandboxFiles.PathOf(thread.Tracee, descriptor) is not { } path) return POLLNVAL;
        if (path is not ['/', ..]) thread.Differs($"poll of {KindOf(path)}", "says that it is ready");
        return PollEntry.EventsOf(POLLIN | POLLOUT);
    }

    /// <summary>The kernel refuses a file on disk, and knows which error comes first.</summary>
    private static Answer RefuseRealFile(ProgramThread thread)
    {
        var path = SandboxFiles.PathOf(thread.Tracee, thread.Int(2));
        if (path is null || (path is ['/', ..] && thread.Sandbox.Files.IsOnDisk(path))) return Answer.Kernel;
        if (path is not ['/', ..]) thread.Differs($"epoll_ctl of {KindOf(path)}", "fails with EPERM");
        return thread.WrongKind(thread.Int(0), EPERM);
    }

    /// <summary>Takes the real number out of a name such as <c>net:[4026531840]</c>.</summary>
    private static string KindOf(string link) => string.Concat(link.Where(static letter => !char.IsAsciiDigit(letter)));

    private static long CheckMask(ProgramThread thread, ulong mask, ulong size) =>
        mask == 0 ? 0
        : size != sizeof(ulong) ? -EINVAL
        : thread.Tracee.TryRead(mask, out ulong _) ? 0
        : -EFAULT;

    private static int TableSize(ProgramThread thread) => thread.Tracee.ReadOwnNumber("FDSize:");
}
