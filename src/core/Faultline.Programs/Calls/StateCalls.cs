using System.Runtime.InteropServices;
using Faultline.Programs.Assertions;
using Faultline.Programs.Machines;
using Faultline.Programs.Processors;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Sandboxes.Containers;

namespace Faultline.Programs.Calls;

/// <summary>
/// Calls that ask about a file or a disk. The kernel answers, and what differs from run to run is replaced.
/// </summary>
internal static class StateCalls
{
    private const int BlockSize = 4096, SectorSize = 512;

    /// <summary>The mask with which <c>statx</c> begins if it has all that <c>stat</c> has.</summary>
    private static ReadOnlySpan<byte> BasicStats => [0xff, 0x07];

    /// <summary>Answers <c>stat</c>, <c>lstat</c>, <c>fstat</c> and <c>newfstatat</c>.</summary>
    public static Answer Stat(ProgramThread thread)
    {
        const int size = 120, sizeAt = 48, blockSizeAt = 56, blocksAt = 64, accessedAt = 72, changedAt = 88,
            touchedAt = 104;
        Span<byte> state = stackalloc byte[size];
        var place = thread.Arguments[thread.Call == SystemCall.newfstatat ? 2 : 1];
        var result = thread.RunInKernel();
        if (result == -ENOENT && SdkCalls.NamesLibrary(thread, thread.Call == SystemCall.newfstatat ? 1 : 0))
        {
            var layout = Processor.Own.Layout;
            return DescribeLibrary(thread, place, new byte[size], layout.ModeAt, layout.LinksAt, sizeAt);
        }

        if (result != 0 || thread.Tracee.Read(place, state) < size) return Answer.Done;
        At<ulong>(state, 8) = thread.Sandbox.NumberFor(At<FileNumber>(state, 0));
        At<ulong>(state, 0) = thread.Sandbox.DeviceFor(DeviceNumber.Of(At<ulong>(state, 0))).Joined;
        var (ownerAt, linksAt) = (Processor.Own.Layout.OwnerAt, Processor.Own.Layout.LinksAt);
        if (ShowInContainer(thread, state, ownerAt, linksAt, numberAt: 8, sizeAt, blockSizeAt, blocksAt) is { } disk)
            At<ulong>(state, 0) = disk.Joined;
        if (IsFolderOnDisk(At<int>(state, Processor.Own.Layout.ModeAt), At<int>(state, blockSizeAt)))
        {
            (At<long>(state, sizeAt), At<long>(state, blocksAt)) = (BlockSize, BlockSize / SectorSize);
            At<int>(state, linksAt) = 1;
        }

        SetTimes(thread, state, accessedAt, changedAt, touchedAt);
        thread.Tracee.Write(place, state);
        return Answer.Done;
    }

    public static Answer Statx(ProgramThread thread)
    {
        const int size = 152, blockSizeAt = 4, linksAt = 16, modeAt = 28, sizeAt = 40, deviceAt = 136, mountAt = 144;
        const int numberAt = 32, accessedAt = 64, createdAt = 80, touchedAt = 96, changedAt = 112;
        const int ownerAt = 20, blocksAt = 48;

        // The bits that say that the number of the mount is there. The kernel counts those for the whole machine.
        const uint hasMount = 0x1000 | 0x4000;
        Span<byte> state = stackalloc byte[size];
        var place = thread.Arguments[4];
        var result = thread.RunInKernel();
        if (result == -ENOENT && SdkCalls.NamesLibrary(thread, argument: 1))
            return DescribeLibrary(thread, place, [.. BasicStats, .. new byte[size]], modeAt, linksAt, sizeAt);
        if (result != 0 || thread.Tracee.Read(place, state) < size) return Answer.Done;
        var real = new FileNumber(At<DeviceNumber>(state, deviceAt).Joined, At<ulong>(state, numberAt));
        At<ulong>(state, numberAt) = thread.Sandbox.NumberFor(real);
        At<DeviceNumber>(state, deviceAt) = thread.Sandbox.DeviceFor(At<DeviceNumber>(state, deviceAt));
        if (ShowInContainer(thread, state, ownerAt, linksAt, numberAt, sizeAt, blockSizeAt, blocksAt) is { } disk)
            At<DeviceNumber>(state, deviceAt) = disk;
        if (IsFolderOnDisk(At<ushort>(state, modeAt), At<int>(state, blockSizeAt)))
            (At<(long, long)>(state, sizeAt), At<int>(state, linksAt)) = ((BlockSize, BlockSize / SectorSize), 1);
        SetTimes(thread, state, accessedAt, changedAt, touchedAt);
        At<TimeValue>(state, createdAt) = At<TimeValue>(state, changedAt);
        (At<uint>(state, 0), At<long>(state, mountAt)) = (At<uint>(state, 0) & ~hasMount, 0);
        thread.Tracee.Write(place, state);
        return Answer.Done;
    }

    /// <summary>
    /// Answers <c>statfs</c> and <c>fstatfs</c>: each disk has 4 GiB, all free unless a fault fills it.
    /// </summary>
    public static Answer Statfs(ProgramThread thread)
    {
        // The size of a block is followed by all, free and available blocks, and by all and free files.
        const ulong sizesAt = 8, blocksAt = 16, idAt = 56, fragmentAt = 72;
        const long blocks = 1 << 20;
        var (tracee, place) = (thread.Tracee, thread.Arguments[1]);
        if (thread.RunInKernel() != 0) return Answer.Done;
        tracee.Write(place + idAt, 0L);
        if (tracee.Read<long>(place + blocksAt) == 0) return Answer.Done;
        var free = Math.Min(blocks, thread.Process.Host.Host.Disk.Room / BlockSize ?? blocks);
        tracee.Write(place + sizesAt, ((long)BlockSize, blocks, free, free, blocks, blocks));
        tracee.Write(place + fragmentAt, (long)BlockSize);
        thread.Differs("statfs", "has fixed numbers");
        return Answer.Done;
    }

    /// <summary>The library of the SDKs is on no disk, and yet they must find it.</summary>
    private static Answer DescribeLibrary(
        ProgramThread thread, ulong place, byte[] state, int modeAt, int linksAt, int sizeAt)
    {
        const int readAndRun = 0b101_101_101;
        (At<int>(state, modeAt), At<int>(state, linksAt)) = (S_IFREG | readAndRun, 1);
        At<long>(state, sizeAt) = VoidstarLibrary.Own.Length;
        return thread.Tracee.Write(place, state) ? 0 : -EFAULT;
    }

    /// <summary>
    /// Gives the file of a container its owner, and replaces all that depends on the disk of the cache.
    /// </summary>
    /// <returns>Its disk; null if the kernel's is right.</returns>
    private static DeviceNumber? ShowInContainer(
        ProgramThread thread, Span<byte> state, int ownerAt, int linksAt, int numberAt, int sizeAt, int blockSizeAt,
        int blocksAt)
    {
        if (thread.Sandbox.Container is not { } container) return null;
        (At<(int, int)>(state, ownerAt), var id) = OwnerCalls.Describe(thread, container, At<ulong>(state, numberAt));
        if (id is not var (disk, number, isOfCache)) return null;

        // The images of a cache share the files of their layers through hard links.
        if (isOfCache) At<int>(state, linksAt) = Math.Min(At<int>(state, linksAt), 1);
        (At<ulong>(state, numberAt), At<int>(state, blockSizeAt)) = (number, BlockSize);
        At<long>(state, blocksAt) = (At<long>(state, sizeAt) + BlockSize - 1) / BlockSize * (BlockSize / SectorSize);
        return disk;
    }

    /// <summary>
    /// The size of a folder and its count of links would show its hidden entries, so it has one block and one link, as
    /// on Btrfs. Those in <c>/proc</c> have smaller blocks.
    /// </summary>
    private static bool IsFolderOnDisk(int mode, int blockSize) =>
        (mode & S_IFMT) == S_IFDIR && blockSize >= BlockSize;

    /// <summary>
    /// <see cref="Files.FileTimes"/> has corrected what calls have changed. A real time that is left, as of a pipe or a
    /// memory map, becomes the start of the run. Nobody can correct <c>ctime</c>, and others read this machine's files,
    /// as they do those of images.
    /// </summary>
    private static void SetTimes(ProgramThread thread, Span<byte> state, int accessedAt, int changedAt, int touchedAt)
    {
        var run = thread.Machine.RealPeriod;
        ref var changed = ref At<TimeValue>(state, changedAt);
        if (run.Contains(changed)) changed = TimeValue.Nanoseconds(thread.Machine.Epoch);
        if (thread.Sandbox.Container is not null || !run.Contains(At<TimeValue>(state, touchedAt))
            || run.Contains(At<TimeValue>(state, accessedAt)))
            At<TimeValue>(state, accessedAt) = changed;
        At<TimeValue>(state, touchedAt) = changed;
    }

    private static ref T At<T>(Span<byte> state, int place)
        where T : struct => ref MemoryMarshal.AsRef<T>(state[place..]);
}
