using System.Runtime.InteropServices;
using Faultline.Testing.Driving;
using Faultline.Testing.Interposition;
using Microsoft.Win32.SafeHandles;
using Part = Faultline.Testing.Networks.Sockets.Message.Part;

namespace Faultline.Testing.Files;

/// <summary>
/// The system calls for open files in which <see cref="FileStream"/>, <see cref="RandomAccess"/> and memory maps end. Numbers of real files
/// reach the machine.
/// </summary>
/// <remarks>On Linux only.</remarks>
internal static unsafe class DescriptorCalls
{
    private const int FromCurrent = 1;
    private const int FromEnd = 2;
    private const int SharedLock = 1;
    private const int ExclusiveLock = 2;
    private const int Unlock = 8;
    private const int SharedMap = 1;

    /// <summary>The number of the file system ext4.</summary>
    private const long TypeOfDisk = 0xEF53;

    /// <summary>Takes them over, in this process.</summary>
    public static bool TryTake() => Interception.Put("FStat", (delegate* unmanaged<nint, FileStatus*, long>)&Look)
        & Interception.Put("Read", (delegate* unmanaged<nint, byte*, int, long>)&Read)
        & Interception.Put("PRead", (delegate* unmanaged<nint, byte*, int, long, long>)&ReadAt)
        & Interception.Put("PReadV", (delegate* unmanaged<nint, Part*, int, long, long>)&ReadBlocks)
        & Interception.Put("Write", (delegate* unmanaged<nint, byte*, int, long>)&Write)
        & Interception.Put("PWrite", (delegate* unmanaged<nint, byte*, int, long, long>)&WriteAt)
        & Interception.Put("PWriteV", (delegate* unmanaged<nint, Part*, int, long, long>)&WriteBlocks)
        & Interception.Put("LSeek", (delegate* unmanaged<nint, long, int, long>)&Seek)
        & Interception.Put("FTruncate", (delegate* unmanaged<nint, long, long>)&Resize)
        & Interception.Put("FAllocate", (delegate* unmanaged<nint, long, long, long>)&Allocate)
        & Interception.Put("FSync", (delegate* unmanaged<nint, long>)&Sync)
        & Interception.Put("FLock", (delegate* unmanaged<nint, int, long>)&Share)
        & Interception.Put("LockFileRegion", (delegate* unmanaged<nint, long>)&Accept)
        & Interception.Put("PosixFAdvise", (delegate* unmanaged<nint, long>)&Accept)
        & Interception.Put("FChMod", (delegate* unmanaged<nint, int, long>)&Permit)
        & Interception.Put("FUTimens", (delegate* unmanaged<nint, FileStatus.Moment*, long>)&SetTimes)
        & Interception.Put("CopyFile", (delegate* unmanaged<nint, nint, long, long>)&Copy)
        & Interception.Put("GetFileSystemType", (delegate* unmanaged<nint, long>)&GetTypeOfDisk)
        & Interception.Put("FcntlGetIsNonBlocking", (delegate* unmanaged<nint, int*, long>)&GetNonBlocking)
        & Interception.Put("MMap", (delegate* unmanaged<nint, long, int, int, nint, long, long>)&Map)
        & Interception.Put("MSync", (delegate* unmanaged<nint, long>)&SaveMap)
        & Interception.Put("MUnmap", (delegate* unmanaged<nint, long>)&RemoveMap);

    [UnmanagedCallersOnly]
    private static long Look(nint number, FileStatus* status) => On(number, (nint)status, static (file, status) =>
    {
        *(FileStatus*)status = file.Describe();
        return 0;
    });

    [UnmanagedCallersOnly]
    private static long Read(nint number, byte* bytes, int count)
    {
        if (FileTable.Find<FileWatch>(number) is { } watch) return Read(watch, (nint)bytes, count);
        return On(number, (Bytes: (nint)bytes, count), static (file, call) =>
        {
            var read = file.Read(file.Position, new Span<byte>((void*)call.Bytes, call.count));
            file.Position += Math.Max(0, read);
            return read;
        });
    }

    /// <summary>Reads the changes in watched folders, and waits for some.</summary>
    private static long Read(FileWatch watch, nint bytes, int count) => BlockingCalls.Do((watch, bytes, count), static (me, call) =>
        BlockingCalls.Wait(me, Timeout.Infinite, () => call.watch.IsReadable)
            ? call.watch.Read(new Span<byte>((void*)call.bytes, call.count))
            : 0);

    [UnmanagedCallersOnly]
    private static long ReadAt(nint number, byte* bytes, int count, long offset) => On(
        number, (Bytes: (nint)bytes, count, offset), static (file, call) =>
            file.Read(call.offset, new Span<byte>((void*)call.Bytes, call.count)));

    [UnmanagedCallersOnly]
    private static long ReadBlocks(nint number, Part* blocks, int count, long offset) => On(
        number, (Blocks: (nint)blocks, count, offset), static (file, call) =>
        {
            var total = 0L;
            foreach (var block in new ReadOnlySpan<Part>((void*)call.Blocks, call.count))
            {
                var read = file.Read(call.offset + total, block.Bytes);
                if (read < 0) return read;
                total += read;
                if (read < block.Bytes.Length) break;
            }

            return total;
        });

    [UnmanagedCallersOnly]
    private static long Write(nint number, byte* bytes, int count) => On(number, (Bytes: (nint)bytes, count), static (file, call) =>
    {
        var written = file.Write(file.Position, new ReadOnlySpan<byte>((void*)call.Bytes, call.count));
        file.Position += Math.Max(0, written);
        return written;
    });

    [UnmanagedCallersOnly]
    private static long WriteAt(nint number, byte* bytes, int count, long offset) => On(
        number, (Bytes: (nint)bytes, count, offset), static (file, call) =>
            file.Write(call.offset, new ReadOnlySpan<byte>((void*)call.Bytes, call.count)));

    [UnmanagedCallersOnly]
    private static long WriteBlocks(nint number, Part* blocks, int count, long offset) => On(
        number, (Blocks: (nint)blocks, count, offset), static (file, call) =>
        {
            var total = 0L;
            foreach (var block in new ReadOnlySpan<Part>((void*)call.Blocks, call.count))
            {
                var written = file.Write(call.offset + total, block.Bytes);
                if (written < 0) return written;
                total += written;
            }

            return total;
        });

    [UnmanagedCallersOnly]
    private static long Seek(nint number, long offset, int from) => On(number, (offset, from), static (file, call) =>
    {
        var start = call.from switch
        {
            FromCurrent => file.Position,
            FromEnd => file.Length,
            _ => 0,
        };
        return start + call.offset < 0 ? FileError.Invalid : file.Position = start + call.offset;
    });

    [UnmanagedCallersOnly]
    private static long Resize(nint number, long length) => On(number, length, static (file, length) => file.Resize(length));

    [UnmanagedCallersOnly]
    private static long Allocate(nint number, long offset, long length) => On(
        number, offset + length, static (file, length) => length > file.Length ? file.Resize(length) : 0);

    [UnmanagedCallersOnly]
    private static long Sync(nint number) => On(number, 0, static (file, _) => file.Sync());

    [UnmanagedCallersOnly]
    private static long Share(nint number, int operation) => On(number, operation, static (file, operation) => file.Share(
        (operation & Unlock) != 0 ? FileSharing.Any
        : (operation & ExclusiveLock) != 0 ? FileSharing.Exclusive
        : (operation & SharedLock) != 0 ? FileSharing.Shared : FileSharing.Any));

    [UnmanagedCallersOnly]
    private static long Accept(nint number) => On(number, 0, static (_, _) => 0);

    [UnmanagedCallersOnly]
    private static long Permit(nint number, int permissions) => On(number, permissions, static (file, permissions) =>
        file.Set(facts => facts with { Permissions = permissions }));

    [UnmanagedCallersOnly]
    private static long SetTimes(nint number, FileStatus.Moment* times) => On(number, times[1].Time, static (file, time) =>
        file.Set(facts => facts with { Written = time }));

    /// <summary>Copies between two files, of which one may be the machine's.</summary>
    [UnmanagedCallersOnly]
    private static long Copy(nint from, nint to, long length)
    {
        if (!FileTable.IsSimulated(from) && !FileTable.IsSimulated(to)) return Interception.GoOn;
        using var source = new SafeFileHandle(from, ownsHandle: false);
        using var target = new SafeFileHandle(to, ownsHandle: false);
        return PathCalls.Answer((source, target), static call =>
        {
            var bytes = new byte[RandomAccess.GetLength(call.source)];
            RandomAccess.Read(call.source, bytes, 0);
            RandomAccess.Write(call.target, bytes, 0);
            return 0;
        });
    }

    [UnmanagedCallersOnly]
    private static long GetTypeOfDisk(nint number) => On(number, 0, static (_, _) => TypeOfDisk);

    [UnmanagedCallersOnly]
    private static long GetNonBlocking(nint number, int* isNonBlocking) => On(number, (nint)isNonBlocking, static (_, isNonBlocking) =>
    {
        *(int*)isNonBlocking = 0;
        return 0;
    });

    [UnmanagedCallersOnly]
    private static long Map(nint wish, long length, int protection, int flags, nint number, long offset) => On(
        number, (length, flags, offset), static (file, call) =>
            FileMap.Add(file, call.offset, call.length, isShared: (call.flags & SharedMap) != 0));

    [UnmanagedCallersOnly]
    private static long SaveMap(nint address) => FileMap.Find(address) is { } map
        ? PathCalls.Answer(map, static map => map.Sync())
        : Interception.GoOn;

    [UnmanagedCallersOnly]
    private static long RemoveMap(nint address) => FileMap.Find(address) is { } map
        ? PathCalls.Answer(map, static map =>
        {
            map.Remove();
            return 0;
        })
        : Interception.GoOn;

    private static long On<T>(nint number, T call, Func<OpenPath, T, long> answer) => !FileTable.IsSimulated(number)
        ? Interception.GoOn
        : PathCalls.Answer((number, call, answer), static all =>
            FileTable.Find<OpenPath>(all.number) is { } file ? all.answer(file, all.call) : FileError.BadNumber);
}
